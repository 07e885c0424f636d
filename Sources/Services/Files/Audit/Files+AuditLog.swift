internal import Cluster
package import Identity
internal import Schema
package import World

/// An entry of the audit log of the cluster and all drives. See `AuditLogEntry`.
package struct ClusterAuditEvent: Sendable {
    fileprivate let entry: AuditLogEntry

    package var id: String { "\(entry.position)" }
    package var time: WallTime { WallTime(stored: entry.position.time) }
    package var action: String { entry.action }
    package var user: AccountID { AccountID(rawValue: entry.account) }
    package var userName: String { entry.user }
    package var address: String? { entry.address }
    package var driveName: String? { entry.drive }
    package var subject: String? { entry.file ?? entry.subject?.description }
    package var name: String? { entry.name }
    package var details: String { entry.details }
}

extension Files {
    /// Adds a takeout to the caller's audit trail, even if the caller's token is read-only.
    func recordTakeout(for caller: Caller) async throws {
        _ = try await changeOnce(
            DriveTransaction(
                drive: caller.drive.rawValue, actor: caller.actor,
                operations: [DriveOperation(action: .recordTakeout(RecordTakeout()))]))
    }

    /// Lists the audit log, newest first. `user` has acted, and `owner` selects a drive.
    package func auditLog(
        user: String? = nil, owner: String? = nil, item: ItemID? = nil, since: WallTime? = nil,
        until: WallTime? = nil, _ page: PageRequest, for caller: Caller
    ) async throws -> ResultPage<ClusterAuditEvent> {
        try caller.requireAdministrator()
        let log = AuditLog(directory) {
            try await groups.query(drive: $0, by: $1, $2, until: deadline)
        }
        var filter = AuditLog.Filter()
        (filter.since, filter.until) = (since?.stored ?? 0, until?.stored ?? .max)
        if let user { filter.user = try await log.account(named: user) }
        if let owner {
            filter.drive = try await log.drive(named: owner)
        }
        if let item { (filter.drive, filter.item) = (item.drive.rawValue, item.number) }
        let end = page.cursor.flatMap { AuditLogEntry.Position($0) }
        guard end != nil || page.cursor ?? "" == "" else { throw DriveError(code: .cursorInvalid) }
        let found = try await log.entries(filter, before: end, countMax: page.limit + 1)
        let events = found.prefix(page.limit).map(ClusterAuditEvent.init)
        return ResultPage(
            elements: events, cursor: found.count > page.limit ? events.last?.id : nil)
    }
}
