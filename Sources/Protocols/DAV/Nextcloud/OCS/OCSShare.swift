internal import Coding
internal import Files
internal import HTTP
internal import Identity
internal import JSON
internal import World

/// A share in the form of OCS.
struct OCSShare {
    enum Kind: Int {
        case user = 0
        case group = 1
        case link = 3

        init(_ recipient: Share.Recipient) {
            switch recipient {
            case .user: self = .user
            case .group, .domain: self = .group
            case .link: self = .link
            }
        }
    }

    struct Party {
        let id: String
        let displayName: String
    }

    let id: Int
    let kind: Kind
    let item: Item
    let path: [String]
    let access: ShareAccess
    let owner: Party
    let recipient: Party?
    let created: WallTime
    let expires: WallTime?
    var hasPassword = false
    /// Whether the caller owns the item.
    var isOwn = true
    /// A link's secret and its address, if the caller may see them.
    var link: (code: String, url: String)?

    /// Stands for a link's password. The apps send it back with any other change.
    static let hiddenPassword = "hidden"

    /// The apps need a share's id to be a positive number of 32 bits, so it is a hash.
    static func id(of name: some CustomStringConvertible) -> Int {
        let bytes = Array(name.description.utf8)
        return max(1, Int(unsafe CRC32C.checksum(of: bytes.span.bytes) >> 1))
    }

    var json: JSONValue.Content {
        let path = JSONValue.Content.string("/" + path.joined(separator: "/"))
        var permissions = SharePermissions(access, isFolder: item.isFolder)
        // Editors may share. Without the bit, Android shows their role as "Custom permissions".
        if kind != .link, permissions.contains(.update) { permissions.insert(.share) }
        // The apps only check whether a link has a password.
        let password = hasPassword ? Self.hiddenPassword : nil
        let expiry = expires.map { $0.text.prefix(10) + " 00:00:00" }
        // Android takes any share that has a `url` for a link.
        let address: [JSONMember] =
            kind == .link ? [JSONMember("url", JSONValue(.optional(link?.url)))] : []
        return .members(
            adding: address,
            [
                "id": .string("\(id)"), "share_type": number(kind.rawValue),
                "permissions": number(permissions.rawValue),
                "stime": number(created.secondsSince1970),
                "expiration": .optional(expiry.map { String($0) }),
                "uid_owner": .string(owner.id), "displayname_owner": .string(owner.displayName),
                "uid_file_owner": .string(owner.id),
                "displayname_file_owner": .string(owner.displayName),
                "share_with": .optional(recipient?.id ?? password),
                "share_with_displayname": .optional(recipient?.displayName),
                "password": .optional(password),
                "token": .optional(link?.code),
                "attributes": .string(#"[{"scope":"permissions","key":"download","value":true}]"#),
                "path": path, "file_target": path,
                "item_type": .string(item.isFolder ? "folder" : "file"),
                "mimetype": .string(item.file?.mediaType ?? "httpd/unix-directory"),
                "item_source": number(item.id.number), "file_source": number(item.id.number),
                "can_edit": .boolean(isOwn), "can_delete": .boolean(isOwn),
                "note": .string(""), "label": .string(""), "hide_download": number(0),
                "mail_send": number(0),
            ])
    }
}

extension DAVService {
    /// Converts a share of an item in the caller's own drive.
    func ocsShare(_ share: Share, of item: Item, at path: [String], _ call: DAVCall) async
        -> OCSShare
    {
        var recipient: OCSShare.Party?
        switch share.recipient {
        case .user(let account):
            recipient = await party(account)
        case .group, .domain:
            // The name of a domain's share ends in the domain.
            let domain = share.recipientName.split(separator: " ").last ?? ""
            recipient = OCSShare.Party(
                id: share.recipient == .group ? share.recipientName : "domain:\(domain)",
                displayName: share.recipientName)
        case .link: break
        }
        return OCSShare(
            id: OCSShare.id(of: share.id), kind: OCSShare.Kind(share.recipient), item: item,
            path: path,
            access: share.access, owner: await party(item.id.drive.owner), recipient: recipient,
            created: share.granted, expires: share.expires,
            hasPassword: share.link?.hasPassword ?? false,
            link: share.link?.code.map { ($0, "\(call.origin.url)/s/\($0)") })
    }

    func ocsShare(_ share: IncomingShare, of entry: TreeEntry, at path: [String], _ caller: Caller)
        async -> OCSShare
    {
        OCSShare(
            id: OCSShare.id(of: share.item), kind: .user, item: entry.item, path: path,
            access: .role(entry.role), owner: await party(share.item.drive.owner),
            recipient: await party(caller.account), created: share.shared, expires: share.expires,
            isOwn: false)
    }

    private func party(_ account: AccountID) async -> OCSShare.Party {
        let directory = authenticator.directory
        return OCSShare.Party(
            id: await directory.userName(of: account) ?? "user:\(account)",
            displayName: await directory.name(of: account))
    }
}
