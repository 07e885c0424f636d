package import APIModel
internal import Cluster
package import Identity
internal import Schema
internal import World

// Security alerts, accounts that may have been taken over, and the audit log.
extension Administration {
    static let securityOperations: [any AdminOperation.Type] = [
        API.ListAlerts.self, API.ContainAccount.self, API.ListSuggestedRewinds.self,
        API.ListAuditLog.self,
    ]
}

extension API.ListAlerts: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.ResultPage<API.Alert> {
        var alerts: [API.Alert] = []
        for row in try await request.control.ask(AlertsQuery(after: 0)).alerts.reversed() {
            alerts.append(API.Alert(await request.authenticator.notifier.describe(row.alert)))
        }
        return API.ResultPage(alerts, total: alerts.count)
    }
}

extension API.ContainAccount: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            .containAccount(
                Schema.ContainAccount(
                    account: try await request.number(ofAccount: user),
                    since: await request.takeoverTime(since)))
        }
    }
}

extension API.ListSuggestedRewinds: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.ResultPage<API.SuggestedRewind> {
        let authenticator = request.authenticator
        let found = try await request.control.suggestedRewinds(
            for: request.number(ofAccount: user), since: request.takeoverTime(since)
        ) { try await authenticator.groups.query(group: $0, $1, until: authenticator.deadline) }
        let rewinds = found.map { rewind in
            API.SuggestedRewind {
                ($0.owner, $0.time, $0.command) = (rewind.owner, rewind.time, rewind.command)
                $0.changeCount = Int(clamping: rewind.changeCount)
            }
        }
        return API.ResultPage(rewinds, total: rewinds.count)
    }
}

extension API.ListAuditLog: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.ResultPage<API.AuditLogEntry> {
        let authenticator = request.authenticator
        let log = AuditLog(request.control) {
            try await authenticator.groups.query(
                drive: $0, by: $1, $2, until: authenticator.deadline)
        }
        var filter = AuditLog.Filter()
        (filter.since, filter.until) = (since?.stored ?? 0, until?.stored ?? .max)
        filter.includesDrives = !isClusterOnly
        if let user { filter.user = try await log.account(named: user) }
        if let drive { filter.drive = try await log.drive(named: drive) }
        if let item {
            let parts = item.split(separator: "-")
            guard parts.count == 2, let drive = UInt64(parts[0], radix: 16),
                let number = UInt64(parts[1])
            else {
                throw ServiceError.badField(
                    "\(item.prefix(100)) isn't an ID such as 9e3779b97f4a7c15-17")
            }
            (filter.drive, filter.item) = (drive, number)
        }
        let end = paging.cursor.flatMap { AuditLogEntry.Position($0) }
        guard end != nil || paging.cursor ?? "" == "" else { throw ServiceError.invalidCursor }
        let found = try await log.entries(filter, before: end, countMax: paging.limit + 1)
        let entries = found.prefix(paging.limit).map { API.AuditLogEntry($0) }
        return API.ResultPage(entries, cursor: found.count > paging.limit ? entries.last?.id : nil)
    }
}

extension AdminRequest {
    /// Without a time, the last day is suspect.
    fileprivate func takeoverTime(_ chosen: WallTime?) async -> UInt64 {
        let now = await authenticator.groups.timeAgreed()
        return chosen?.stored ?? now - min(now, 86_400 * 1_000_000_000)
    }
}

extension API.AuditLogEntry {
    fileprivate init(_ entry: Cluster.AuditLogEntry) {
        self.init()
        (id, time) = ("\(entry.position)", WallTime(stored: entry.position.time))
        (action, user, userName) = (entry.action, "\(entry.account)", entry.user)
        (address, drive) = (entry.address, entry.drive)
        (subject, name, details) = (
            entry.file ?? entry.subject?.description, entry.name, entry.details
        )
    }
}

extension API.Alert {
    package init(_ alert: SecurityAlert) {
        self.init()
        (kind, text, time, since) = (alert.kind, alert.text, alert.time, alert.since)
        (userID, user) = (alert.user?.id.description, alert.user?.name)
        count = alert.count.map { Int(clamping: $0) }
        item = alert.folder.map { "\(String($0.drive.rawValue, radix: 16))-\($0.number)" }
    }
}
