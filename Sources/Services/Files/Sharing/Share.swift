internal import Crypto
package import Identity
internal import Schema
package import World

/// Identifies a share by its item and its recipient.
package struct ShareID: Equatable, Sendable, CustomStringConvertible {
    enum Target: Equatable {
        case principal(Principal)
        /// The hash of the link's secret.
        case link(FixedBytes<32>)
    }

    package let item: ItemID
    let target: Target

    init(_ item: ItemID, _ target: Target) {
        self.item = item
        self.target = target
    }

    /// Parses the part of `description` that follows the item's id and the dot.
    package init?(_ item: ItemID, recipient text: Substring) {
        let value = String(text.dropFirst())
        switch text.first {
        case "u", "g":
            guard let number = UInt64(value) else { return nil }
            target = .principal(Principal(kind: text.first == "u" ? .user : .group, number: number))
        case "d" where value.utf8.count <= 253:
            target = .principal(Principal(kind: .domain, domain: value))
        case "a": target = .principal(Principal(kind: .link))
        case "l":
            guard let digest = Digest(hex: value) else { return nil }
            target = .link(FixedBytes(bytes: digest.bytes))
        default: return nil
        }
        self.item = item
    }

    package var description: String {
        switch target {
        case .link(let token): "\(item).l\(Digest(bytes: token.bytes))"
        case .principal(let principal):
            switch principal.kind {
            case .user: "\(item).u\(principal.number ?? 0)"
            case .group: "\(item).g\(principal.number ?? 0)"
            case .domain: "\(item).d\(principal.domain ?? "")"
            case .link: "\(item).a"
            }
        }
    }
}

/// What a share allows.
package enum ShareAccess: Equatable, Sendable {
    case role(Role)
    /// The link lets guests add files to a folder, but not see any.
    case uploadOnly

    init(_ link: LinkRow) {
        self = link.isUploadOnly == true ? .uploadOnly : .role(Role(link.role))
    }

    /// The role that a link's row stores.
    var storedRole: AccessRole {
        if case .role(let role) = self { role.stored } else { .viewer }
    }
}

/// A grant to a user, group or domain, or a public link.
package struct Share: Sendable {
    package enum Recipient: Equatable, Sendable {
        case user(AccountID)
        case group
        case domain
        case link

        init(_ principal: Principal) {
            self =
                switch principal.kind {
                case .user: .user(AccountID(rawValue: principal.number ?? 0))
                case .group: .group
                case .domain: .domain
                case .link: .link
                }
        }
    }

    package struct Link: Sendable {
        /// Nil unless the caller has created the link or owns its item, and may write.
        package let code: String?
        package let hasPassword: Bool
        package let downloadLimit: UInt64?
        package let downloadCount: UInt64
        package let isDisabled: Bool
        /// The limits on bytes and files uploaded through the link. Nil means the drive's default.
        package let uploadLimit: UInt64?
        package let uploadFileLimit: UInt64?
        package let uploadedByteCount: UInt64
        package let uploadedFileCount: UInt64
        /// The name of the policy that keeps the link from working.
        package let blockedBy: String?
    }

    package let id: ShareID
    /// The name of the item that the share is on. Nil if the share is inherited from a folder that
    /// the caller can't see.
    package let itemName: String?
    package let recipient: Recipient
    package let recipientName: String
    package let access: ShareAccess
    /// The role that results from all grants to this recipient. Nil for a link.
    package let effectiveRole: Role?
    package let link: Link?
    package let expires: WallTime?
    package let grantedByName: String
    package let granted: WallTime
    /// The share gives no access, because its creator has lost theirs.
    package let isEnded: Bool
}

/// The settings of a new share, or a change to a share. Nil keeps a setting, or chooses its default,
/// and `.some(nil)` removes it. Only links have a password, limits and `isDisabled`.
package struct ShareSettings: Sendable {
    package var access: ShareAccess?
    package var expires: WallTime??
    package var password: String??
    package var downloadLimit: UInt64??
    package var isDisabled: Bool?
    package var uploadLimit: UInt64??
    package var uploadFileLimit: UInt64??
    /// Makes the caller the creator, so that the share no longer depends on the former one.
    package var adopts = false

    package init(
        access: ShareAccess? = nil, expires: WallTime?? = nil, password: String?? = nil,
        downloadLimit: UInt64?? = nil, isDisabled: Bool? = nil, uploadLimit: UInt64?? = nil,
        uploadFileLimit: UInt64?? = nil
    ) {
        self.access = access
        self.expires = expires
        self.password = password
        self.downloadLimit = downloadLimit
        self.isDisabled = isDisabled
        self.uploadLimit = uploadLimit
        self.uploadFileLimit = uploadFileLimit
    }
}

/// The display names of many principals, which are looked up together.
struct PrincipalNames {
    private var names: [String: String] = [:]
    /// The codes of links, by their hash.
    var codes: [FixedBytes<32>: String] = [:]

    init(_ principals: [Principal], _ directory: UserDirectory) async throws {
        var seen: Set<String> = []
        let distinct = principals.filter { seen.insert(Self.key(of: $0)).inserted }
        let found = try await concurrently(distinct) { await directory.name(of: $0) }
        for (principal, name) in zip(distinct, found) { names[Self.key(of: principal)] = name }
    }

    subscript(principal: Principal) -> String { names[Self.key(of: principal)] ?? "" }

    private static func key(of principal: Principal) -> String {
        "\(principal.kind.rawValue) \(principal.number ?? 0) \(principal.domain ?? "")"
    }
}

extension Principal {
    init(account: UInt64) { self.init(kind: .user, number: account) }
}

extension Files {
    /// Looks up the display names of the principals in these grants and links. A caller who could
    /// create links also gets the codes that the drive has handed out.
    func names(in grants: [GrantInfo], _ links: [ShareLinkInfo], for caller: Caller?) async throws
        -> PrincipalNames
    {
        let sharers = grants.map(\.grant.grantedBy) + links.map(\.link.grantedBy)
        var names = try await PrincipalNames(
            grants.map(\.grant.principal) + sharers.map { Principal(account: $0) } + [
                Principal(kind: .link)
            ], directory)
        for info in links where caller.map({ !$0.isReadOnly && !$0.isDevice }) == true {
            guard let sealed = info.link.sealedCode else { continue }
            names.codes[info.token] = try await authenticator.sealer().code(
                ofLink: info.token, sealed: sealed)
        }
        return names
    }

    func shares(
        _ grants: [GrantInfo], _ links: [ShareLinkInfo], in drive: DriveID,
        itemNames: [UInt64: String], _ names: PrincipalNames
    ) -> [Share] {
        let grantShares = grants.map { info in
            let grant = info.grant
            return Share(
                id: ShareID(ItemID(drive: drive, number: info.item), .principal(grant.principal)),
                itemName: itemNames[info.item], recipient: Share.Recipient(grant.principal),
                recipientName: names[grant.principal], access: .role(Role(grant.role)),
                effectiveRole: Role(info.role ?? .denied), link: nil,
                expires: grant.expires.map { WallTime(stored: $0) },
                grantedByName: names[Principal(account: grant.grantedBy)],
                granted: WallTime(stored: grant.granted), isEnded: grant.isEnded == true)
        }
        let linkShares = links.map { info in
            let link = info.link
            return Share(
                id: ShareID(ItemID(drive: drive, number: link.item), .link(info.token)),
                itemName: itemNames[link.item], recipient: .link,
                recipientName: names[Principal(kind: .link)], access: ShareAccess(link),
                effectiveRole: nil,
                link: Share.Link(
                    code: names.codes[info.token], hasPassword: link.password != nil,
                    downloadLimit: link.downloadCountMax,
                    downloadCount: link.downloadCount, isDisabled: link.isDisabled,
                    uploadLimit: link.uploadByteCountMax, uploadFileLimit: link.uploadFileCountMax,
                    uploadedByteCount: link.uploadedByteCount ?? 0,
                    uploadedFileCount: link.uploadedFileCount ?? 0,
                    blockedBy: info.blockedBy?.settingName),
                expires: link.expires.map { WallTime(stored: $0) },
                grantedByName: names[Principal(account: link.grantedBy)],
                granted: WallTime(stored: link.granted), isEnded: info.isEnded == true)
        }
        return grantShares + linkShares
    }
}
