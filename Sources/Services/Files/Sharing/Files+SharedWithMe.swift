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
extension Files {
    /// Lists the items that other drives share with the caller, each once, with its highest role.
    package func sharedWithMe(_ page: PageRequest, for caller: Caller) async throws -> ResultPage<
        IncomingShare
    > {
        let scope = CursorScope("shared-with-me", [], for: caller)
        let found = try await incomingShares(
            after: position(of: page.cursor, in: scope), countMax: page.limit, for: caller)
        // A deleted team keeps its grants, because it may be restored.
        let drives = Set(found.shares.map(\.item.drive)).sorted { $0.rawValue < $1.rawValue }
        let areDeleted = try await concurrently(drives) {
            try await authenticator.isOwnerDeleted(of: $0)
        }
        let deleted = Set(zip(drives, areDeleted).filter(\.1).map(\.0))
        return ResultPage(
            elements: found.shares.filter { !deleted.contains($0.item.drive) },
            cursor: try await cursor(at: found.next, in: scope))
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
        after position: [UInt8]? = nil, countMax: Int = 1_000, for caller: Caller
    ) async throws -> (shares: [IncomingShare], next: [UInt8]?) {
        guard caller.account != .guest else { return ([], nil) }
        let lists = Self.shareLists(of: caller)
        // Each of the caller's groups has its own list of shares. With many lists, read less of
        // each, to bound the memory of a page.
        let count = max(1, min(countMax, 8_000 / lists.count))
        let question = SharedQuery(countMax: UInt32(count), cursor: position)
        let pages = try await concurrently(lists) { list in
            let answer = try await query(.shared(question), in: list, caller)
            guard case .shared(let page) = answer else { throw ServiceError.unexpectedAnswer }
            return page
        }
        // The merged list is complete only up to the earliest position at which one source list's
        // page ends.
        let end = pages.compactMap(\.cursor).min { $0.lexicographicallyPrecedes($1) }
        var byPosition: [[UInt8]: IncomingShare] = [:]
        for share in pages.flatMap(\.items).map({ IncomingShare($0) })
        where share.item.drive != caller.drive {
            let key = share.position
            guard end?.lexicographicallyPrecedes(key) != true else { continue }
            if byPosition[key].map({ $0.role < share.role }) ?? true { byPosition[key] = share }
        }
        let shares = byPosition.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map(\.value)
        guard shares.count > countMax else { return (shares, end) }
        let kept = Array(shares.prefix(countMax))
        return (kept, kept.last?.position)
    }
}
