internal import Cluster
internal import Coding
internal import Control
internal import Crypto
internal import Drive
internal import Files
internal import HTTP
internal import JSON
internal import Schema
internal import World

// Handlers for sharing. A share is either a grant to a user, group or domain, or a link.
extension API {
    /// `GET shares?resource_id=ID` lists an item's own shares and its inherited shares.
    func listShares(_ call: APICall) async throws -> Response {
        let id = try call.item(call.query("resource_id") ?? "root")
        let stat = try await files.stat(id.number, in: id.drive, call.person)
        let access = try await access(to: id, call)
        return .json(
            object([
                ("owner", await person(access.owner).content),
                ("permission", .string(stat.role.permission)),
                (
                    "items",
                    array(await shares(in: access, id.drive, names(in: access, id.drive, call)))
                ),
            ]))
    }

    private func access(to id: ItemID, _ call: APICall) async throws -> AccessAnswer {
        let query = AccessQuery(item: id.number)
        guard
            case .access(let found) = try await files.ask(.access(query), in: id.drive, call.person)
        else { throw DriveError(code: .malformed) }
        return found
    }

    func person(_ account: UInt64) async -> JSONValue {
        object([
            ("user_id", .string("\(account)")),
            ("name", .string(await directory.name(of: account))),
        ])
    }

    /// Returns the names of the shared items: the requested item and its ancestors.
    private func names(
        in access: AccessAnswer, _ drive: UInt64, _ call: APICall
    ) async -> [UInt64: String] {
        var names: [UInt64: String] = [:]
        for item in Set(access.grants.map(\.item) + access.links.map(\.link.item)) {
            names[item] = try? await files.stat(item, in: drive, call.person).info.name
        }
        return names
    }

    func shares(
        in access: AccessAnswer, _ drive: UInt64, _ names: [UInt64: String]
    ) async -> [JSONValue] {
        var shares: [JSONValue] = []
        for info in access.grants {
            let grant = info.grant
            let id = ShareID(
                item: ItemID(drive: drive, number: info.item), .person(grant.principal))
            var members: [(String, JSONValue.Content)] = [
                ("kind", .string(grant.principal.kind.name)),
                ("name", .string(await directory.name(of: grant.principal))),
                ("permission", .string(grant.role.permission)),
                ("effective_permission", .string((info.role ?? .denied).permission)),
            ]
            if grant.principal.kind == .user, let number = grant.principal.number {
                members.append(("user_id", .string("\(number)")))
            }
            let given = (grant.grantedBy, grant.granted, grant.expires)
            shares.append(await share(id, names[info.item], members, given))
        }
        for info in access.links {
            let link = info.link
            let id = ShareID(item: ItemID(drive: drive, number: link.item), .link(info.token))
            let members: [(String, JSONValue.Content)] = [
                ("kind", .string("link")), ("name", .string("anyone with the link")),
                (
                    "permission",
                    .string(link.isUploadOnly == true ? "upload" : link.role.permission)
                ),
                ("has_password", .boolean(link.password != nil)),
                ("download_limit", link.downloadCountMax.map { number($0) } ?? .null),
                ("download_count", number(link.downloadCount)),
                ("is_disabled", .boolean(link.isDisabled)),
            ]
            let given = (link.grantedBy, link.granted, link.expires)
            shares.append(await share(id, names[link.item], members, given))
        }
        return shares
    }

    private func share(
        _ id: ShareID, _ name: String?, _ members: [(String, JSONValue.Content)],
        _ given: (by: UInt64, at: UInt64, expires: UInt64?)
    ) async -> JSONValue {
        object(
            [
                ("share_id", .string(id.text)), ("resource_id", .string(id.item.text)),
                ("resource_name", name.map { .string($0) } ?? .null),
            ] + members + [
                ("expires_at", given.expires.map { .string(time($0)) } ?? .null),
                ("granted_by", .string(await directory.name(of: given.by))),
                ("granted_at", .string(time(given.at))),
            ])
    }

    private func share(_ id: ShareID, _ call: APICall) async throws -> JSONValue {
        let access = try await access(to: id.item, call)
        var found = access
        found.grants = access.grants.filter {
            $0.item == id.item.number && id.target == .person($0.grant.principal)
        }
        found.links = access.links.filter { id.target == .link($0.token) }
        let names = await names(in: found, id.item.drive, call)
        guard let share = await shares(in: found, id.item.drive, names).first else {
            throw HTTPError(
                status: 404, code: "no_share", message: "nothing is shared under this id any more")
        }
        return share
    }

    /// Returns the shares as a command left them, one for each operation. The list is never empty.
    private func shares(madeBy answer: DriveAnswer, _ drive: UInt64) async throws -> [JSONValue] {
        var items: [JSONValue] = []
        for result in answer.results {
            guard let access = result.access, let item = result.item else { continue }
            items += await shares(in: access, drive, [item: result.name ?? ""])
        }
        guard !items.isEmpty else { throw DriveError(code: .malformed) }
        return items
    }

    // MARK: With people

    func makeShare(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let id = try call.item(fields.required("resource_id"))
        let role = try AccessRole(permission: fields.text("permission") ?? "read")
        let expires = try fields.time("expiry")
        guard let names = try fields.texts("share_with"), !names.isEmpty, names.count <= 100 else {
            throw HTTPError(
                status: 400, code: "bad_field",
                message: "the field `share_with` has to name 1 to 100 people or groups")
        }
        let answer = try await files.change(in: id.drive, call.person, request: call.requestID) {
            var operations: [DriveOperation] = []
            for name in names {
                let (principal, drive) = try await directory.principal(name)
                let grant = GrantAccess(
                    item: ItemReference(number: id.number), principal: principal, role: role,
                    expires: expires, tell: drive == id.drive ? nil : drive)
                operations.append(DriveOperation(wantsOutcome: true, action: .grantAccess(grant)))
            }
            return operations
        }
        let items = try await shares(madeBy: answer, id.drive)
        guard case .object(let first) = items[0].content else { preconditionFailure("an object") }
        let members = first + [JSONMember("items", JSONValue(array(items)))]
        return .json(JSONValue(.object(members)), status: 201)
    }

    func showShare(_ call: APICall) async throws -> Response {
        .json(try await share(ShareID(call.names[1], call), call))
    }

    func removeShare(_ call: APICall) async throws -> Response {
        let id = try ShareID(call.names[1], call)
        let action: DriveOperationAction =
            switch id.target {
            case .link(let token): .removeLink(RemoveLink(token: token))
            case .person(let principal):
                .revokeAccess(
                    RevokeAccess(
                        item: ItemReference(number: id.item.number), principal: principal))
            }
        _ = try await files.change(action, in: id.item.drive, call.person, request: call.requestID)
        return .noContent
    }

    func changeShare(_ call: APICall) async throws -> Response {
        let id = try ShareID(call.names[1], call)
        let fields = try await call.body()
        let drive = id.item.drive
        let answer = try await files.change(in: drive, call.person, request: call.requestID) {
            [
                DriveOperation(
                    wantsOutcome: true, action: try await action(changing: id, fields, call))
            ]
        }
        return .json(try await shares(madeBy: answer, drive)[0])
    }

    private func action(
        changing id: ShareID, _ fields: JSONObjectReader, _ call: APICall
    ) async throws -> DriveOperationAction {
        let access = try await access(to: id.item, call)
        switch id.target {
        case .person(let principal):
            let known = access.grants.first {
                $0.item == id.item.number && $0.grant.principal == principal
            }
            guard let grant = known?.grant else { throw DriveError(code: .noGrant) }
            let role = try fields.text("permission").map { try AccessRole(permission: $0) }
            let expires = fields.has("expiry") ? try fields.time("expiry") : grant.expires
            return .grantAccess(
                GrantAccess(
                    item: ItemReference(number: id.item.number), principal: principal,
                    role: role ?? grant.role, expires: expires, tell: grant.told))
        case .link(let token):
            guard let link = access.links.first(where: { $0.token == token })?.link else {
                throw DriveError(code: .noLink)
            }
            // Answers never contain a link's password hash, so the link is looked up.
            let stored = try await logins.row(ofLink: token, in: id.item.drive).password
            return .putLink(
                try await putLink(link, token, password: stored, changedBy: fields))
        }
    }

    // MARK: With anyone

    func makeLink(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let id = try call.item(fields.required("resource_id"))
        let code = try PublicLinkSecret(for: id.drive)
        let request = try call.requestID(keeping: code.text)
        let answer = try await files.change(in: id.drive, call.person, request: request) {
            guard try await logins.allowsLinks else {
                throw HTTPError(
                    status: 403, code: "links_disabled",
                    message:
                        "public links are disabled in this cluster; share with users instead")
            }
            let empty = LinkRow(
                item: id.number, role: .viewer, downloadCount: 0, isDisabled: false, grantedBy: 0,
                granted: 0)
            let put = try await putLink(empty, code.token, password: nil, changedBy: fields)
            return [DriveOperation(wantsOutcome: true, action: .putLink(put))]
        }
        let text = try call.secret(in: answer.memo) ?? code.text
        let share = try await shares(madeBy: answer, id.drive)[0]
        guard case .object(let members) = share.content else { preconditionFailure("an object") }
        let link = [
            JSONMember("share_link", JSONValue(.string("\(call.page)/s/\(text)"))),
            JSONMember("short_code", JSONValue(.string(text))),
        ]
        return .json(JSONValue(.object(members + link)), status: 201)
    }

    private func putLink(
        _ link: LinkRow, _ token: FixedBytes<32>, password stored: [UInt8]?,
        changedBy fields: JSONObjectReader
    ) async throws -> PutLink {
        var put = PutLink(
            item: ItemReference(number: link.item), token: token, role: link.role,
            expires: fields.has("expiry") ? try fields.time("expiry") : link.expires,
            password: stored, downloadCountMax: link.downloadCountMax, isDisabled: link.isDisabled,
            isUploadOnly: link.isUploadOnly)
        if let permission = try fields.text("permission") {
            put.isUploadOnly = permission == "upload" ? true : nil
            put.role = permission == "upload" ? .viewer : try AccessRole(permission: permission)
        }
        if fields.has("password") {
            let password = try fields.text("password") ?? ""
            put.password =
                password.isEmpty ? nil : try await logins.stored(linkPassword: password)
        }
        if fields.has("download_limit") {
            put.downloadCountMax = try fields.integer("download_limit").map { UInt64(max(0, $0)) }
        }
        if let isDisabled = try fields.flag("is_disabled") { put.isDisabled = isDisabled }
        return put
    }

    /// `GET links/CODE` describes a link. It needs no account.
    func showLink(_ call: APICall) async throws -> Response {
        let (code, row) = try await logins.link(call.names[1], from: call.request.remote.host)
        var members: [(String, JSONValue.Content)] = [
            ("needs_password", .boolean(row.password != nil)),
            ("permission", .string(row.isUploadOnly == true ? "upload" : row.role.permission)),
            ("expires_at", row.expires.map { .string(time($0)) } ?? .null),
        ]
        // Names are revealed only to guests who know the password.
        let link = try await logins.link(code, row, for: call.request)
        if let link {
            let info = try await linkedItem(link, from: call.request.remote.host)
            members += [
                ("file_id", .string(ItemID(drive: code.drive, number: row.item).text)),
                ("type", .string(info.entry.kind == .folder ? "folder" : "file")),
                ("name", .string(info.name)),
                ("shared_by", .string(await directory.name(of: row.grantedBy))),
            ]
        }
        return .json(object(members))
    }

    private func linkedItem(_ link: Authenticator.Link, from address: String) async throws
        -> ItemInfo
    {
        let (item, drive) = (link.row.item, link.code.drive)
        var reader = Requester(guestFrom: address)
        guard link.row.isUploadOnly == true else {
            reader.actor.link = link.actor
            return try await files.stat(item, in: drive, reader).info
        }
        // An upload-only link can't read, so its folder is looked up with the rights that back the
        // link.
        reader.actor = Schema.Actor(
            user: link.row.isFirm == true
                ? SharedWithMeDrives.account(ofDrive: drive) : link.row.grantedBy,
            groups: link.actor.groups, domain: link.actor.domain)
        let stat = try await files.stat(item, in: drive, reader)
        guard stat.role == .editor || stat.role == .owner else { throw Authenticator.noLink }
        return stat.info
    }

    func openLink(_ call: APICall) async throws -> Response {
        let password = try await call.body().required("password")
        let key = try await logins.openLink(
            call.names[1], password: password, from: call.request.remote.host)
        return .json(object([("key", .string(key))]))
    }

    // MARK: By me

    func listSharedByMe(_ call: APICall) async throws -> Response {
        let drive = call.person.drive
        let before = try call.count("cursor")
        let query = SharesQuery(before: before, countMax: try call.limit(100))
        guard case .shares(let page) = try await files.ask(.shares(query), in: drive, call.person)
        else { throw DriveError(code: .malformed) }
        var items: [JSONValue] = []
        for item in page.items {
            let access = AccessAnswer(
                owner: call.person.account, grants: item.grants, links: item.links, isCut: false)
            let name = [item.info.entry.item: item.info.name]
            let given = item.grants.map(\.grant.granted) + item.links.map(\.link.granted)
            let members = [
                JSONMember("shared_at", JSONValue(.string(time(given.max() ?? 0)))),
                JSONMember("shares", JSONValue(array(await shares(in: access, drive, name)))),
            ]
            items.append(JSONValue(.object(info(item.info, drive) + members)))
        }
        return .page(items, cursor: page.before.map { "\($0)" })
    }

    // MARK: With me

    func listShared(_ call: APICall) async throws -> Response {
        var drives = [call.person.drive]
        drives += call.person.actor.groups.map { SharedWithMeDrives.drive(ofGroup: $0.group) }
        if let domain = call.person.actor.domain {
            drives.append(SharedWithMeDrives.drive(ofDomain: domain))
        }
        var seen: Set<String> = []
        var items: [JSONValue] = []
        for drive in drives {
            var cursor: [UInt8]?
            repeat {
                let query = SharedQuery(countMax: 200, cursor: cursor)
                guard
                    case .shared(let page)? = try? await files.ask(
                        .shared(query), in: drive, call.person)
                else { break }
                for info in page.items {
                    let id = ItemID(drive: info.drive, number: info.item)
                    guard seen.insert(id.text).inserted else { continue }
                    items.append(await described(info, id))
                }
                cursor = page.cursor
            } while cursor != nil && items.count < 1_000
        }
        return .page(items)
    }

    private func described(_ info: SharedItem, _ id: ItemID) async -> JSONValue {
        let shared = info.shared
        let user = await directory.userName(of: shared.grantedBy)
        return object([
            ("file_id", .string(id.text)),
            ("type", .string(shared.kind == .folder ? "folder" : "file")),
            ("name", .string(shared.name)), ("permission", .string(shared.role.permission)),
            ("shared_by", .string(await directory.name(of: shared.grantedBy))),
            ("shared_by_user", user.map { .string($0) } ?? .null),
            ("shared_at", .string(time(shared.granted))),
            ("expires_at", shared.expires.map { .string(time($0)) } ?? .null),
        ])
    }

    func listRecipients(_ call: APICall) async throws -> Response {
        let text = try call.query("q")?.lowercased() ?? ""
        let found = try await directory.accounts(matching: text, countMax: 20).accounts
        let groups = try await directory.allGroups().map { "group:\($0.row.name)" }
        let domains = try await directory.allDomains().map { "domain:\($0.name)" }
        let others = (groups + domains).filter { text.isEmpty || $0.contains(text) }.prefix(20)
        let items = found.map { info in
            object([
                ("user_id", .string("\(info.account)")), ("name", .string(info.row.name)),
                ("display_name", .string(info.row.visibleName)),
            ])
        }
        let names = others.map { JSONValue(.string($0)) }
        return .json(object([("items", array(items)), ("groups", array(names))]))
    }
}

extension Requester {
    /// Acts as the drive's owner, for the gateway's own queries. It never creates the drive, whose
    /// quota isn't known.
    init(ownerOf drive: UInt64) {
        self.init(
            account: SharedWithMeDrives.account(ofDrive: drive), name: "", drive: 0, byteCountMax: 0
        )
    }
}

/// Identifies a share by its item and its recipient.
struct ShareID {
    enum Target: Equatable {
        case person(Principal)
        case link(FixedBytes<32>)
    }

    let item: ItemID
    let target: Target

    init(item: ItemID, _ target: Target) {
        self.item = item
        self.target = target
    }

    var text: String {
        let suffix =
            switch target {
            case .link(let token): "l" + token.hex
            case .person(let principal):
                switch principal.kind {
                case .user: "u\(principal.number ?? 0)"
                case .group: "g\(principal.number ?? 0)"
                case .domain: "d" + (principal.domain ?? "")
                case .link: "a"
                }
            }
        return item.text + "." + suffix
    }

    init(_ text: String, _ call: APICall) throws(HTTPError) {
        let parts = text.split(separator: ".", maxSplits: 1)
        item = try call.item(String(parts.first ?? ""))
        let value = String(parts.last?.dropFirst() ?? "")
        switch parts.last?.first {
        case "u" where UInt64(value) != nil:
            target = .person(Principal(kind: .user, number: UInt64(value)))
        case "g" where UInt64(value) != nil:
            target = .person(Principal(kind: .group, number: UInt64(value)))
        case "d": target = .person(Principal(kind: .domain, domain: value))
        case "a": target = .person(Principal(kind: .link))
        case "l":
            guard let digest = Digest(hex: value) else { throw Self.unknown }
            target = .link(FixedBytes(bytes: digest.bytes))
        default: throw Self.unknown
        }
    }

    private static let unknown = HTTPError(
        status: 404, code: "no_share", message: "this is no id of a share")
}

extension AccessRole {
    /// The role's name in the REST API.
    var permission: String {
        switch self {
        case .denied: "none"
        case .viewer: "read"
        case .commenter: "comment"
        case .editor: "write"
        case .owner: "owner"
        }
    }

    init(permission: String) throws(HTTPError) {
        let roles: [String: AccessRole] = [
            "none": .denied, "read": .viewer, "viewer": .viewer, "comment": .commenter,
            "commenter": .commenter, "write": .editor, "editor": .editor, "owner": .owner,
        ]
        guard let role = roles[permission] else {
            throw HTTPError(
                status: 400, code: "bad_field",
                message: "`permission` is read, comment, write, owner or none")
        }
        self = role
    }
}

extension PrincipalKind {
    fileprivate var name: String {
        switch self {
        case .user: "user"
        case .group: "group"
        case .domain: "domain"
        case .link: "link"
        }
    }
}
