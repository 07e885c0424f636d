internal import Schema

// Surviving a wrong clock (`ClockState`).
//
// 1. Sweeps are due, and data is deleted for its age, by the proven date.
// 2. Rows keep their dates when the date is set back, because cursors and ETags contain them. Searches
//    by time correct them as they read, so that the feed and the audit trails stay in order.
// 3. Jobs and locks that would wait for the wrong date are rescheduled.
extension Transaction {
    var provenTime: UInt64 { time - min(time, limits.dateContext.unprovenTime) }

    /// Records that the date was set back since the drive's last command.
    func noteClockReset() throws(Failure) {
        let offset = limits.dateContext.offset
        guard offset > drive.clockResets.offset, drive.isCreated, drive.deleted == nil else {
            return
        }
        let firstWrong = try firstChange(since: time + 1)
        drive.clockResets.add(
            ClockReset(
                time: time, offset: offset, step: offset - drive.clockResets.offset,
                auditNext: drive.auditNext ?? 1, downloadNext: drive.downloadNext,
                changeNext: drive.changeNext,
                lastGoodTime: firstWrong > 1 ? try dateOfChange(firstWrong - 1) : nil))
        if drive.retention?.purgedThrough ?? 0 > time { drive.retention?.purgedCorrected = time }
        if drive.retention?.evicted ?? 0 > time { drive.retention?.evicted = nil }
        drive.digestTime = drive.digestTime.map { min($0, time) }
        drive.rewindDue = drive.rewindDue.map { min($0, provenTime) }
        drive.alertTallies.removeAll { $0.since > time }
        (drive.abandonedByOwner, drive.abandonedByOthers) = (nil, nil)
        drive.isRescheduling = true
    }

    /// When a change was really made, as far as that is known (invariant 2).
    func dateOfChange(_ sequence: UInt64) throws(Failure) -> UInt64? {
        try timeOfChange(sequence).map { corrected($0, ofChange: sequence) }
    }

    func corrected(_ stored: UInt64, ofChange sequence: UInt64) -> UInt64 {
        drive.clockResets.reduce(stored) { date, reset in
            guard date > reset.time, sequence < reset.changeNext ?? 0 else { return date }
            return min(reset.time, max(date - min(date, reset.step), reset.lastGoodTime ?? 0))
        }
    }

    /// Invariant 2.
    func auditRow(_ sequence: UInt64, in table: DriveKeys.Table) throws(Failure) -> DriveAuditRow {
        let key = keys.audit(sequence, in: table)
        guard var row = try row(DriveAuditRow.self, at: key) else {
            throw damaged("an audit row", key)
        }
        for reset in drive.clockResets
        where sequence < (table == .download ? reset.downloadNext ?? 0 : reset.auditNext) {
            row.time = min(row.time, reset.time)
        }
        return row
    }

    /// Invariant 3. A job that runs early finds nothing to do, or waits again.
    func sweepWrongDates() throws(Failure) {
        guard drive.isRescheduling == true else { return }
        var isDone = true
        for kind in drive.jobQueues.map(\.kind) {
            let late = (time + limits.jobs.leaseTime + 1)...(.max - 1)
            for subject in try subjects(kind, dueIn: late, countMax: JobLimits.batchCount) {
                guard hasSweepBudget else { return }
                let old = try queuedJob(kind, subject)
                var job = old
                (job.created, job.due) = (min(old.created, time), time)
                try replaceJob(kind, subject, old, with: job)
                isDone = false
            }
            try requeue(kind)
        }
        for var lock in try storedLocks(keys.table(.lock))
        where lock.row.expires > time + limits.lockTimeMax {
            guard hasSweepBudget else { return }
            lock.row.expires = time + limits.lockTimeMax
            try put(lock, isNew: false)
        }
        if isDone { drive.isRescheduling = nil }
    }
}
