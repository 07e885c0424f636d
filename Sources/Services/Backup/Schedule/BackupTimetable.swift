package import Schema

/// Decides which scheduled work is due, and keeps the history of what was done. It does no I/O.
///
/// 1. A backup is good only if it is whole. After a backup has missed some content, the log-only
///    backups that continue it aren't good either.
/// 2. After damage was found, a full backup stores the damaged parts again, and is verified.
/// 3. A time far in the future makes work due, so that a clock that ran ahead can't stop backups.
/// 4. Old backups are pruned only while nothing is known against the newest ones.
package struct BackupTimetable: Sendable {
    package enum Kind: Sendable { case full, logOnly }

    package private(set) var schedule: BackupScheduleAnswer

    /// How many intervals pass before an incomplete backup is tried again in full.
    private static let incompleteIntervalCount: UInt64 = 10

    package init(_ schedule: BackupScheduleAnswer) {
        self.schedule = schedule
    }

    private var policy: BackupPolicy { schedule.policy }
    package var history: BackupHistory {
        get { schedule.row.history }
        set { schedule.row.history = newValue }
    }

    /// Takes over new settings and requests. The history stays, because it may be newer.
    package mutating func follow(_ latest: BackupScheduleAnswer) {
        let history = history
        schedule = latest
        self.history = history
    }

    package func backupDue(at now: UInt64) -> Kind? {
        if schedule.row.backupRequest > history.backupRequest ?? 0 { return .full }
        let interval = min(policy.interval, policy.fullInterval)
        guard Self.hasPassed(interval, since: history.attempted, now) else { return nil }
        var fullInterval = policy.fullInterval
        if history.incomplete != nil {
            fullInterval = min(fullInterval, interval * Self.incompleteIntervalCount)
        }
        return Self.hasPassed(fullInterval, since: history.full, now) ? .full : .logOnly
    }

    /// The name of the backup to verify.
    package func verificationDue(at now: UInt64) -> String? {
        let name = history.backup?.text
        if schedule.row.verificationRequest > history.verificationRequest ?? 0 { return name }
        // A store that is down would look like a failed verification.
        guard history.backupError == nil else { return nil }
        guard let error = history.verificationError else {
            return Self.hasPassed(policy.verifyInterval, since: history.verification?.time, now)
                ? name : nil
        }
        // A verification reads everything, so it isn't repeated at once.
        let pause = min(policy.verifyInterval, policy.fullInterval)
        return history.full != nil && Self.hasPassed(pause, since: error.time, now) ? name : nil
    }

    /// Invariant 4.
    package var mayPrune: Bool {
        history.backup != nil && history.backupError == nil && history.incomplete == nil
            && history.verificationError == nil
    }

    /// Records a published backup. `lostCount` is the number of chunks that it lacks.
    package mutating func backedUp(
        _ name: String, _ kind: Kind, lostCount: Int, from start: UInt64, to end: UInt64
    ) {
        (history.attempted, history.backupError) = (start, nil)
        if kind == .full { (history.full, history.incomplete) = (start, nil) }
        if lostCount > 0 {
            history.incomplete = BackupOutcome(
                time: end,
                text: "\(lostCount) chunks couldn't be read on any node; see `cairn admin storage "
                    + "lost-file list`, and then run `cairn admin backup schedule run`")
        }
        if history.incomplete == nil { history.backup = BackupOutcome(time: end, text: name) }
    }

    package mutating func backupFailed(_ reason: String, from start: UInt64, to end: UInt64) {
        (history.attempted, history.backupError) = (start, BackupOutcome(reason, at: end))
    }

    package mutating func verified(_ name: String, at time: UInt64) {
        history.verification = BackupOutcome(time: time, text: name)
        history.verificationError = nil
    }

    /// Makes the next backup a full one (invariant 2).
    package mutating func verificationFailed(_ reason: String, at time: UInt64) {
        (history.verificationError, history.full) = (BackupOutcome(reason, at: time), nil)
    }

    private static func hasPassed(_ interval: UInt64, since time: UInt64?, _ now: UInt64) -> Bool {
        guard let time else { return true }
        return (now > time ? now - time : time - now) >= interval
    }
}

extension BackupOutcome {
    /// Shortens a reason that is too long for the control group.
    package init(_ reason: String, at time: UInt64) {
        self.init(time: time, text: String(decoding: reason.utf8.prefix(1000), as: UTF8.self))
    }
}
