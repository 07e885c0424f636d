internal import Files
internal import Identity
internal import JSON
internal import World

// Shares and links of the items in the caller's own drive. OCS has no pages, so its lists are limited.
extension DAVService {
    private static let listedShareCountMax = 2_000
    private static let listedPathsByteCountMax = 1 << 20
    /// Limits the pages that are read for a list, or to find a share by its id.
    private static let sharePageCountMax = 50
    private static let tooManyShares = DAVError(
        403, "too_many_shares", "you have too many shares for this app; use the web page")

    // MARK: Reading

    func listShares(_ call: DAVCall) async throws -> JSONValue.Content {
        let fields = try await readFields(call)
        let path = fields.path("path")
        var target: Item?
        if let path { target = try await files.entry(at: path, for: call.caller).item }
        var shares: [OCSShare] = []
        if fields.flag("shared_with_me") == true {
            shares = try await incomingShares(call) { target == nil || target?.id == $0.item }
        } else if let path, let target, fields.flag("subfiles") != true {
            guard target.id.drive == call.caller.drive, target.isShared else { return .array([]) }
            for share in try await files.sharing.accessList(of: target.id, for: call.caller).shares
            where share.id.item == target.id && share.access != .role(.denied) && !share.isEnded {
                shares.append(await ocsShare(share, of: target, at: path, call))
            }
        } else {
            shares = try await outgoingShares(call) { item, _ in
                target == nil || target?.id == item.parent
            }.map(\.converted)
        }
        return .list(shares.map(\.json))
    }

    func getShare(_ call: DAVCall) async throws -> JSONValue.Content {
        .list([try await namedShare(call).converted.json])
    }

    /// Finds the share whose id is the last segment of the URL.
    private func namedShare(_ call: DAVCall) async throws -> (id: ShareID, converted: OCSShare) {
        let id = Int(call.names.last ?? "")
        let found = try await outgoingShares(call) { OCSShare.id(of: $1.id) == id }
        guard let share = found.first else {
            throw DAVError(404, "no_share", "none of your items has a share with this id")
        }
        guard found.count == 1 else {
            throw DAVError(
                409, "ambiguous_share", "this app can't tell two shares apart; use the web page")
        }
        return share
    }

    /// Leaves out denials, which OCS can't express, and the shares of items in the trash.
    private func outgoingShares(_ call: DAVCall, where isWanted: (Item, Share) -> Bool)
        async throws -> [(id: ShareID, converted: OCSShare)]
    {
        let pages = Pages { [files] in try await files.sharing.sharedByMe($0, for: call.caller) }
        return try await collect(pages, call) { shared in
            shared.shares.filter {
                $0.access != .role(.denied) && !$0.isEnded && isWanted(shared.item, $0)
            }
            .map { (shared.item.id, $0) }
        } convert: { share, path, entry in
            (share.id, await ocsShare(share, of: entry.item, at: path, call))
        }
    }

    private func incomingShares(_ call: DAVCall, where isWanted: (IncomingShare) -> Bool)
        async throws -> [OCSShare]
    {
        let pages = Pages { [files] in try await files.sharing.sharedWithMe($0, for: call.caller) }
        return try await collect(pages, call) {
            isWanted($0) ? [($0.item, $0)] : []
        } convert: { share, path, entry in
            await ocsShare(share, of: entry, at: path, call.caller)
        }
    }

    /// Selects shares from all pages, and converts those whose items are in the caller's tree.
    private func collect<Element, Selected, Converted>(
        _ pages: Pages<Element>, _ call: DAVCall, select: (Element) -> [(ItemID, Selected)],
        convert: (Selected, [String], TreeEntry) async -> Converted
    ) async throws -> [Converted] {
        var all: [Converted] = []
        var pathsByteCount = 0
        for _ in 0...Self.sharePageCountMax {
            guard let selected = try await pages.next()?.flatMap(select) else { return all }
            let ids = Array(Set(selected.map { $0.0 }))
            let found = try await files.entries(of: ids, for: call.caller)
            let places = Dictionary(found.map { ($0.entry.item.id, $0) }) { first, _ in first }
            for (id, share) in selected {
                guard let (path, entry) = places[id] else { continue }
                pathsByteCount += path.reduce(0) { $0 + $1.utf8.count }
                guard all.count < Self.listedShareCountMax,
                    pathsByteCount < Self.listedPathsByteCountMax
                else { throw Self.tooManyShares }
                all.append(await convert(share, path, entry))
            }
        }
        throw Self.tooManyShares
    }

    // MARK: Changing

    func createShare(_ call: DAVCall) async throws -> JSONValue.Content {
        let fields = try await readFields(call)
        guard let path = fields.path("path"),
            let kind = try fields.number("shareType").flatMap({ OCSShare.Kind(rawValue: $0) })
        else {
            throw DAVError(
                400, "bad_field", "give a path, and share it with a user, a group or by a link")
        }
        let entry = try await files.entry(at: path, for: call.caller)
        guard !entry.isSharedWithCaller else {
            throw DAVError(403, "forbidden", "use the web page to share another user's items")
        }
        let item = entry.item
        let settings = try ShareSettings(fields, isFolder: item.isFolder)
        if kind == .link {
            let share = try await files.sharing.createLink(to: item.id, settings, for: call.caller)
                .share
            return await ocsShare(share, of: item, at: path, call).json
        }
        guard case .role(let role) = settings.access ?? .role(.viewer),
            (settings.password ?? nil) == nil
        else { throw ServiceError.onlyForLinks }
        let name = try fields.required("shareWith")
        let recipient = kind == .group && !name.hasPrefix("domain:") ? "group:\(name)" : name
        let shares = try await files.sharing.share(
            item.id, with: [recipient], as: role, until: .some(settings.expires ?? nil),
            for: call.caller)
        return await ocsShare(shares[0], of: item, at: path, call).json
    }

    func updateShare(_ call: DAVCall) async throws -> JSONValue.Content {
        let fields = try await readFields(call)
        let (id, old) = try await namedShare(call)
        var settings = try ShareSettings(fields, isFolder: old.item.isFolder)
        // The apps send unchanged fields too, which can't express every role, time or password.
        let shown = SharePermissions(old.access, isFolder: old.item.isFolder)
        if let bits = try fields.number("permissions"), bits != -1 {
            if SharePermissions(rawValue: bits).subtracting(.share) == shown {
                settings.access = nil
            }
        } else if fields.flag("publicUpload") == !shown.isDisjoint(with: [.create, .update]) {
            settings.access = nil
        }
        if old.hasPassword, fields["password"] == OCSShare.hiddenPassword {
            settings.password = nil
        }
        if let day = fields["expireDate"]?.prefix(10), day == old.expires?.text.prefix(10) {
            settings.expires = nil
        }
        let share = try await files.sharing.updateShare(id, settings, for: call.caller)
        return await ocsShare(share, of: old.item, at: old.path, call).json
    }

    func deleteShare(_ call: DAVCall) async throws -> JSONValue.Content {
        try await files.sharing.revokeShare(try await namedShare(call).id, for: call.caller)
        return .array([])
    }

    // MARK: Recipients

    func findSharees(_ call: DAVCall) async throws -> JSONValue.Content {
        let text = try await readFields(call)["search"] ?? ""
        let found = try await authenticator.findRecipients(matching: text, for: call.caller)
        let users = found.users.filter { $0.id != call.caller.account }.map {
            OCSShare.Party(id: $0.name, displayName: $0.displayName)
        }
        let groups = found.groups.map { String($0.trimmingPrefix("group:")) }.map {
            OCSShare.Party(id: $0, displayName: $0)
        }
        func list(_ parties: [OCSShare.Party], _ kind: OCSShare.Kind, isExact: Bool)
            -> JSONValue.Content
        {
            .list(
                parties.filter { ($0.id == text.lowercased()) == isExact }.map { party in
                    let value: JSONValue.Content = .members([
                        "shareType": number(kind.rawValue), "shareWith": .string(party.id),
                    ])
                    return .members(["label": .string(party.displayName), "value": value])
                })
        }
        // Android's app needs each of these lists, even if it is empty.
        let none = JSONValue.Content.array([])
        return .members([
            "exact": .members([
                "users": list(users, .user, isExact: true),
                "groups": list(groups, .group, isExact: true), "remotes": none,
                "remote_groups": none, "emails": none, "circles": none, "rooms": none,
            ]),
            "users": list(users, .user, isExact: false),
            "groups": list(groups, .group, isExact: false), "remotes": none, "remote_groups": none,
            "emails": none, "circles": none, "rooms": none, "lookup": none,
        ])
    }
}
