package import Identity
internal import Schema
package import World

/// Who has access to an item.
package struct AccessList: Sendable {
    package let owner: AccountID
    /// The caller's own role.
    package let role: Role
    /// The item's own shares and those of its ancestors, nearest first.
    package let shares: [Share]
    /// Whether the shares of the most distant ancestors were left out, because there are too many.
    package let isTruncated: Bool
}

/// An item of the caller's drive with its own shares.
package struct OutgoingShare: Sendable {
    package let item: Item
    package let shares: [Share]
}

// Listing, creating, changing and revoking shares.
extension Sharing {
    package static let recipientCountMax = 100

    // MARK: Reading

    package func accessList(of id: ItemID, for caller: Caller) async throws -> AccessList {
        let access = try await access(to: id, caller)
        let found = try await files.item(id, for: caller)
        let sharedItems = Set(access.grants.map(\.item) + access.links.map(\.link.item))
        let ancestors = sharedItems.subtracting([id.number]).sorted()
        let ancestorNames = try await concurrently(ancestors) { number -> String? in
            do {
                return try await files.item(ItemID(drive: id.drive, number: number), for: caller)
                    .name
            } catch let error as DriveError where error.code == .noItem { return nil }
        }
        var itemNames = [id.number: found.name]
        for (number, name) in zip(ancestors, ancestorNames) { itemNames[number] = name }
        let names = try await files.names(in: access.grants, access.links, for: caller)
        return AccessList(
            owner: AccountID(rawValue: access.owner), role: found.details?.role ?? .viewer,
            shares: files.shares(
                access.grants, access.links, in: id.drive, itemNames: itemNames, names),
            isTruncated: access.isCut)
    }

    /// The shares of the items themselves, for their marks in a listing. Links come without codes.
    package func ownShares(of ids: [ItemID], for caller: Caller) async throws -> [ItemID: [Share]] {
        let shares = try await concurrently(ids) { id -> [Share] in
            let found: AccessAnswer
            do { found = try await access(to: id, caller) } catch let error as DriveError
                where error.code == .noItem
            { return [] }
            let grants = found.grants.filter { $0.item == id.number }
            let links = found.links.filter { $0.link.item == id.number }
            let names = try await files.names(in: grants, links, for: nil)
            return files.shares(grants, links, in: id.drive, itemNames: [:], names)
        }
        return Dictionary(zip(ids, shares)) { first, _ in first }
    }

    package func share(_ id: ShareID, for caller: Caller) async throws -> Share {
        let (access, number) = (try await access(to: id.item, caller), id.item.number)
        let grants = access.grants.filter {
            $0.item == number && id.target == .principal($0.grant.principal)
        }
        let links = access.links.filter { $0.link.item == number && id.target == .link($0.token) }
        let itemNames = [number: try await files.item(id.item, for: caller).name]
        let names = try await files.names(in: grants, links, for: caller)
        guard
            let share = files.shares(grants, links, in: id.item.drive, itemNames: itemNames, names)
                .first
        else {
            throw ServiceError(.notFound, "no_share", "nothing is shared under this id any more")
        }
        return share
    }

    private func access(to id: ItemID, _ caller: Caller) async throws -> AccessAnswer {
        try await files.query(AccessQuery(item: id.number), in: id.drive, caller)
    }

    /// Lists the shared items of the caller's drive, newest first. The limit counts shares, and the
    /// last item of a page always comes with all of its shares.
    package func sharedByMe(_ page: PageRequest, for caller: Caller) async throws -> ResultPage<
        OutgoingShare
    > {
        let scope = CursorScope("shared-by-me", [], for: caller)
        let before = try await files.number(of: page.cursor, in: scope)
        let found = try await sharedItems(in: caller.drive, before: before, page.limit, caller)
        let names = try await files.names(
            in: found.items.flatMap(\.grants), found.items.flatMap(\.links), for: caller)
        let elements = found.items.map { shared in
            OutgoingShare(
                item: Item(shared.info, in: caller.drive),
                shares: files.shares(
                    shared.grants, shared.links, in: caller.drive,
                    itemNames: [shared.info.entry.item: shared.info.name], names))
        }
        return ResultPage(
            elements: elements, cursor: try await files.cursor(atNumber: found.before, in: scope))
    }

    /// The names of a group's first members, for the owner of an item that is shared with it.
    package func members(of share: Share) async throws -> [String]? {
        guard case .principal(let principal) = share.id.target, principal.kind == .group else {
            return nil
        }
        let question = MembersQuery(group: principal.number ?? 0, after: 0, countMax: 1_000)
        guard case .accounts(let page) = try await files.directory.ask(.members(question)) else {
            return []
        }
        return page.accounts.map(\.row.name) + (page.hasMore ? ["…"] : [])
    }

    func sharedItems(in drive: DriveID, before: UInt64?, _ limit: Int, _ caller: Caller)
        async throws -> SharesAnswer
    {
        let question = SharesQuery(before: before, countMax: UInt32(clamping: limit))
        return try await files.query(question, in: drive, caller)
    }

    // MARK: Changing

    /// Shares an item with all recipients, or with none. A recipient is an account's name, its email
    /// address, `user:ID`, `group:NAME` or `domain:NAME`. Returns one share for each recipient.
    /// A nil role or expiry keeps that of the recipient's nearest share. New shares are for viewers.
    package func share(
        _ id: ItemID, with recipients: [String], as role: Role?,
        until expires: WallTime?? = .some(nil),
        for caller: Caller
    ) async throws -> [Share] {
        guard (1...Self.recipientCountMax).contains(recipients.count) else {
            throw ServiceError(
                .invalid, "bad_field", "name 1 to \(Self.recipientCountMax) users or groups")
        }
        let answer = try await grant(in: id.drive, caller) {
            let grants =
                role == nil || expires == nil ? try await access(to: id, caller).grants : []
            let now = files.clock.wallTime().stored
            return try await concurrently(recipients) { name in
                let (principal, list) = try await files.directory.principal(name)
                var kept = grants.map(\.grant).first {
                    $0.principal == principal && $0.expires ?? .max > now
                }
                // A change from or to a denial keeps none of the previous share's settings.
                if kept?.role == .denied || kept?.isEnded == true && kept?.role == .owner
                    || role == .denied
                {
                    kept = nil
                }
                let grant = GrantAccess(
                    item: id.reference, principal: principal,
                    role: role?.stored ?? kept?.role ?? .viewer,
                    expires: expires.map { $0?.stored } ?? kept?.expires,
                    tell: list == id.drive.rawValue ? nil : list)
                return DriveOperation(wantsOutcome: true, action: .grantAccess(grant))
            }
        }
        return try await shares(changedBy: answer, in: id.drive, caller)
    }

    /// Changes the given settings, and keeps the others.
    package func updateShare(_ id: ShareID, _ settings: ShareSettings, for caller: Caller)
        async throws -> Share
    {
        let answer = try await files.change(in: id.item.drive, caller, request: caller.request) {
            [DriveOperation(wantsOutcome: true, action: try await update(of: id, settings, caller))]
        }
        return try await shares(changedBy: answer, in: id.item.drive, caller)[0]
    }

    private func update(of id: ShareID, _ settings: ShareSettings, _ caller: Caller) async throws
        -> DriveOperationAction
    {
        let expires = settings.expires.map { OptionalNumber(value: $0?.stored) }
        switch id.target {
        case .principal(let principal):
            guard settings.access != .uploadOnly, (settings.password ?? nil) == nil,
                (settings.downloadLimit ?? nil) == nil, settings.isDisabled != true,
                (settings.uploadLimit ?? nil) == nil, (settings.uploadFileLimit ?? nil) == nil
            else { throw ServiceError.onlyForLinks }
            return .updateGrant(
                UpdateGrant(
                    item: id.item.reference, principal: principal,
                    role: settings.access?.storedRole, expires: expires,
                    adopts: settings.adopts ? true : nil))
        case .link(let token):
            var checked = settings
            if settings.limitsUploads, settings.access == nil {
                checked.access = try await share(id, for: caller).access
            }
            try checked.checkForLink()
            var update = UpdateLink(
                item: id.item.reference, token: token, role: settings.access?.storedRole,
                expires: expires,
                downloadCountMax: settings.downloadLimit.map { OptionalNumber(value: $0) },
                isDisabled: settings.isDisabled,
                isUploadOnly: settings.access.map { $0 == .uploadOnly },
                uploadByteCountMax: settings.uploadLimit.map { OptionalNumber(value: $0) },
                uploadFileCountMax: settings.uploadFileLimit.map { OptionalNumber(value: $0) })
            if settings.adopts { update.adopts = true }
            if let password = settings.password {
                update.password = try await hash(ofLinkPassword: password, caller) ?? []
            }
            return .updateLink(update)
        }
    }

    /// Revokes a grant or removes a link. No request that starts after the return can use it.
    package func revokeShare(_ id: ShareID, for caller: Caller) async throws {
        let action: DriveOperationAction =
            switch id.target {
            case .link(let token): .removeLink(RemoveLink(token: token))
            case .principal(let principal):
                .revokeAccess(RevokeAccess(item: id.item.reference, principal: principal))
            }
        _ = try await files.change(action, in: id.item.drive, caller, request: caller.request)
    }

    /// Returns the shares as a command left them, one for each operation. The list is never empty.
    func shares(changedBy answer: DriveAnswer, in drive: DriveID, _ caller: Caller) async throws
        -> [Share]
    {
        let outcomes = answer.results.compactMap(\.access)
        let (grants, links) = (outcomes.flatMap(\.grants), outcomes.flatMap(\.links))
        guard let result = answer.results.first, let item = result.item,
            !grants.isEmpty || !links.isEmpty
        else { throw ServiceError.unexpectedAnswer }
        let names = try await files.names(in: grants, links, for: caller)
        return files.shares(grants, links, in: drive, itemNames: [item: result.name ?? ""], names)
    }
}

extension ShareSettings {
    fileprivate var limitsUploads: Bool {
        (uploadLimit ?? nil) != nil || (uploadFileLimit ?? nil) != nil
    }

    func checkForLink() throws {
        if access == .role(.owner) || access == .role(.denied) {
            throw ServiceError(
                .forbidden, "role_too_high",
                "a link can't have this permission; choose read, comment, write or upload")
        }
        if limitsUploads, access != .uploadOnly, access != .role(.editor) {
            throw ServiceError(
                .invalid, "bad_field",
                "this link can't upload, so it takes no upload limit; give it the permission "
                    + "upload or write")
        }
    }
}

extension ServiceError {
    package static let onlyForLinks = ServiceError(
        .invalid, "bad_field",
        "only a link can be upload-only, have a password or limits, or be disabled")
}
