package import JSON
package import Schema

/// The state of scheduled backups, as `cairn admin status`, the web page and the metrics show it.
package struct BackupHealth: Sendable {
    package enum State: String, CaseIterable, Sendable {
        case off
        /// The first backup isn't finished.
        case starting
        case healthy
        /// Something has failed, and is tried again. The last good backup is recent.
        case failing
        /// The last verification has failed.
        case unverified
        case overdue
    }

    package let row: BackupScheduleRow
    package let state: State
    /// What is wrong, most important first.
    package let problems: [String]
    /// The nanoseconds since the last good backup.
    package let age: UInt64?

    /// Says that the node which makes the backups has left the cluster.
    package let end: String?

    /// - Parameter nodes: The cluster's nodes. Empty if they aren't known.
    package init(
        _ schedule: BackupScheduleAnswer, at now: UInt64, among nodes: [ClusterNodeInfo] = []
    ) {
        row = schedule.row
        end = row.destination?.node.flatMap { maker in
            nodes.isEmpty || nodes.contains { $0.node == maker && $0.row.state != .removed }
                ? nil : "backups have ended, because node \(maker) was removed"
        }
        let (history, policy) = (row.history, schedule.policy)
        // A backup that a wrong clock has dated far ahead must not count as new until then.
        func elapsed(_ time: UInt64) -> UInt64 { max(now, time) - min(now, time) }
        age = history.backup.map { elapsed($0.time) }
        guard let destination = row.destination else {
            (state, problems) = (.off, [])
            return
        }
        var problems = [
            history.verificationError.map { "the last verification failed: \($0.text)" },
            history.backupError.map { "the last backup failed: \($0.text)" },
            history.incomplete.map { "the newest backups are incomplete: \($0.text)" },
            history.pruneError.map { "old backups can't be removed: \($0.text)" },
        ].compactMap(\.self)
        let isOverdue = age ?? elapsed(row.since) > policy.interval + policy.grace
        if let end {
            problems.insert("\(end): run `cairn admin backup schedule set` for another node", at: 0)
        } else if isOverdue {
            let since = BackupTime.text(of: history.backup?.time ?? row.since)
            let runner = (destination.node ?? row.lease?.node).map { "; node \($0) makes them" }
            problems.insert(
                "backups are overdue: there is none since \(since)\(runner ?? "")", at: 0)
        } else if history.backup != nil, history.verificationError == nil,
            elapsed(history.verification?.time ?? row.since)
                > 2 * policy.verifyInterval + policy.grace
        {
            problems.append(
                "the verification of backups is overdue; try `cairn admin backup schedule run "
                    + "--verify`")
        }
        self.problems = problems
        state =
            if isOverdue || end != nil { .overdue } else if history.verificationError != nil {
                .unverified
            } else if !problems.isEmpty { .failing } else if age == nil { .starting } else {
                .healthy
            }
    }

    /// Whether a restore might disappoint. One failed attempt isn't enough for that.
    package var needsOperator: Bool { state == .overdue || state == .unverified }

    /// Why the cluster isn't healthy, if backups are the reason.
    package var alarm: String? {
        switch state {
        case .off, .starting, .healthy: nil
        case .failing: "backups are failing"
        case .unverified: "a backup has failed its verification"
        case .overdue: end ?? "backups are overdue"
        }
    }

    package var json: JSONValue {
        func json(_ outcome: BackupOutcome?, as name: String) -> JSONValue.Content {
            guard let outcome else { return .null }
            let time = BackupTime.text(of: outcome.time)
            return object([("at", .string(time)), (name, .string(outcome.text))]).content
        }
        let (destination, history) = (row.destination, row.history)
        let errors = [
            history.backupError, history.incomplete, history.verificationError, history.pruneError,
        ]
        return object([
            ("state", .string(state.rawValue)), ("needs_operator", .boolean(needsOperator)),
            ("destination", destination.map { .string($0.location) } ?? .null),
            ("endpoint", destination?.endpoint.map { .string($0) } ?? .null),
            ("encrypted", .boolean(destination?.isEncrypted == true)),
            ("node", (destination?.node ?? row.lease?.node).map { number($0) } ?? .null),
            ("last_backup", json(history.backup, as: "backup")),
            ("last_verification", json(history.verification, as: "backup")),
            ("last_error", json(errors.compactMap(\.self).max { $0.time < $1.time }, as: "reason")),
            ("problems", array(problems.map { JSONValue(.string($0)) })),
        ])
    }
}
