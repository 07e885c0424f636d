internal import Control
package import Identity
internal import KeyValue
internal import Schema
package import World

/// An item of another drive, as it was when it was shared with the caller. The item may have been
/// renamed or trashed since, and only its own drive decides about access.
package struct IncomingShare: Sendable {
    package let item: ItemID
    package let name: String
    package let isFolder: Bool
    /// The item is the root of a team drive, and `name` is the team's.
    package let isTeam: Bool
    package let role: Role
    package let sharedBy: AccountID
    package let shared: WallTime
    package let expires: WallTime?
    /// The name that the share has been given in the user's tree.
    var treeName: String?

    fileprivate init(_ found: SharedItem) {
        item = ItemID(drive: DriveID(rawValue: found.drive), number: found.item)
        name = found.shared.name
        isFolder = found.shared.kind == .folder
        isTeam = found.shared.isTeam == true
        role = Role(found.shared.role)
        sharedBy = AccountID(rawValue: found.shared.grantedBy)
        shared = WallTime(stored: found.shared.granted)
        expires = found.shared.expires.map { WallTime(stored: $0) }
    }

    /// The sort key of the share in a recipient's "shared with me" list.
    fileprivate var position: [UInt8] {
        var bytes = [UInt8](fixed: item.drive.rawValue)
        bytes.append(ordered: item.number)
        return bytes
    }
}

// The account, each of its groups and its domain have a list of the items that are shared with them.
// All lists have the same order, so one position serves to merge them.
extension Sharing {
    /// Lists the items that other drives share with the caller, each once, with its highest role.
    /// With `declined`, it lists those that the caller has declined instead.
    package func sharedWithMe(_ page: PageRequest, declined: Bool = false, for caller: Caller)
        async throws -> ResultPage<
            IncomingShare
        >
    {
        let scope = CursorScope("shared-with-me", [], for: caller)
        let found = try await incomingShares(
            after: files.position(of: page.cursor, in: scope), countMax: page.limit,
            declined: declined,
            for: caller)
        // A deleted team keeps its grants, because it may be restored.
        let drives = Set(found.shares.map(\.item.drive)).sorted { $0.rawValue < $1.rawValue }
        let areDeleted = try await concurrently(drives) {
            try await files.authenticator.isOwnerDeleted(of: $0)
        }
        let deleted = Set(zip(drives, areDeleted).filter(\.1).map(\.0))
        return ResultPage(
            elements: found.shares.filter { !deleted.contains($0.item.drive) },
            cursor: try await files.cursor(at: found.next, in: scope))
    }

    /// The drives that hold the "shared with me" lists of the caller's account, groups and domain.
    /// The first is the caller's own drive.
    static func shareLists(of caller: Caller) -> [DriveID] {
        var lists = [caller.drive.rawValue]
        lists += caller.actor.groups.map { SharedWithMeDrives.drive(ofGroup: $0.group) }
        if let domain = caller.actor.domain {
            lists.append(SharedWithMeDrives.drive(ofDomain: domain))
        }
        return lists.map { DriveID(rawValue: $0) }
    }

    /// One page of `sharedWithMe`, ordered by drive. `next` is nil on the last page.
    func incomingShares(
        after position: [UInt8]? = nil, countMax: Int = 1_000, declined: Bool = false,
        for caller: Caller
    ) async throws -> (shares: [IncomingShare], next: [UInt8]?, marks: [ShareMark]) {
        guard caller.account != .guest else { return ([], nil, []) }
        let lists = Self.shareLists(of: caller)
        // Each of the caller's groups has its own list of shares. With many lists, read less of
        // each, to bound the memory of a page.
        let count = max(1, min(countMax, 8_000 / lists.count))
        let question = SharedQuery(countMax: UInt32(count), cursor: position)
        let questions =
            lists.map { ($0, question) } + [
                (caller.drive, SharedQuery(countMax: 0, cursor: position, wantsMarks: true))
            ]
        let pages = try await concurrently(questions) { try await shared($1, in: $0, caller) }
        let blocked = Set(pages.flatMap(\.blocked).map { AccountID(rawValue: $0.user) })
        let marks = Dictionary(
            pages.flatMap(\.marks).map {
                (ItemID(drive: DriveID(rawValue: $0.drive), number: $0.item), $0)
            }
        ) { first, _ in first }
        // The merged list is complete only up to the earliest position at which one source list's
        // page ends.
        let end = pages.compactMap(\.cursor).min { $0.lexicographicallyPrecedes($1) }
        var byPosition: [[UInt8]: IncomingShare] = [:]
        for var share in pages.flatMap(\.items).map({ IncomingShare($0) })
        where share.item.drive != caller.drive {
            let key = share.position
            let mark = marks[share.item]
            guard end?.lexicographicallyPrecedes(key) != true,
                (mark?.isDeclined == true) == declined,
                share.isTeam || blocked.isDisjoint(with: [share.sharedBy, share.item.drive.owner])
            else { continue }
            share.treeName = mark?.name
            if byPosition[key].map({ $0.role < share.role }) ?? true { byPosition[key] = share }
        }
        let shares = byPosition.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map(\.value)
        guard shares.count > countMax else { return (shares, end, pages.flatMap(\.marks)) }
        let kept = Array(shares.prefix(countMax))
        return (kept, kept.last?.position, pages.flatMap(\.marks))
    }

    private func shared(_ question: SharedQuery, in list: DriveID, _ caller: Caller) async throws
        -> SharedAnswer
    {
        do { return try await files.query(question, in: list, caller) } catch let error
            as DriveError
            where error.code == .noDrive && caller.skippedRegions != nil
        { return SharedAnswer() }
    }

    // MARK: Declining

    /// Hides a share from the caller's lists, or shows it again.
    package func setDeclined(_ isDeclined: Bool, _ id: ItemID, for caller: Caller) async throws {
        guard id.drive != caller.drive || !isDeclined else {
            throw DriveError(code: .noGrant, item: id.number)
        }
        if isDeclined, id == .root(of: id.drive),
            await files.directory.userName(of: id.drive.owner)?.hasPrefix(TeamMark.prefix) == true
        {
            throw ServiceError(
                .conflict, "is_team", "a team drive can't be declined; leave the team instead")
        }
        // Only an item that the caller can see gets a mark.
        if isDeclined { _ = try await files.item(id, for: caller) }
        try await change(
            .decline(ShareMark(drive: id.drive.rawValue, item: id.number, isDeclined: isDeclined)),
            caller)
    }

    /// Hides all that a user shares with the caller, now and later, or ends that.
    package func setBlocked(_ isBlocked: Bool, _ user: AccountID, for caller: Caller) async throws {
        let sender = BlockedSender(user: user.rawValue)
        try await change(isBlocked ? .block(sender) : .unblock(sender), caller)
    }

    package func blockedUsers(for caller: Caller) async throws -> [AccountID] {
        let question = SharedQuery(
            countMax: 0, cursor: [UInt8](repeating: .max, count: 9), wantsMarks: true)
        return try await shared(question, in: caller.drive, caller).blocked.map {
            AccountID(rawValue: $0.user)
        }
    }

    private func change(_ step: ChangeIncomingSharesStep, _ caller: Caller) async throws {
        _ = try await files.change(
            .changeIncomingShares(ChangeIncomingShares(step: step)), in: caller.drive, caller,
            request: caller.request)
    }
}
