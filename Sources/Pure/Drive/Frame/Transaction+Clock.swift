internal import KeyValue
internal import Schema

// Surviving a wrong clock (`ClockState`).
//
// 1. Sweeps are due, and data is deleted for its age, by the proven date.
// 2. Rows keep their dates when the date is set back, because cursors and ETags contain them. Searches
//    by time correct them as they read, so that the feed and the audit trails stay in order.
// 3. Sweeps correct the rows that would wait for the wrong date, or last until then.
extension Transaction {
    var provenTime: UInt64 { time - min(time, limits.dateContext.unprovenTime) }

    /// The date by which uploads end. An abandoned one holds quota, so ordinary downtime counts.
    var uploadDate: UInt64 { time - provenTime > ClockState.downtimeMax ? provenTime : time }

    /// The proven time at which `uploadDate` reaches a date.
    func sweepTime(forUploadsAt date: UInt64) -> UInt64 {
        date - min(date, uploadDate - provenTime)
    }

    func noteClockJump(at sequence: UInt64) {
        let (unproven, before) = (time - provenTime, drive.clockJump?.unprovenTime ?? 0)
        guard unproven > 0 else { return drive.clockJump = nil }
        drive.clockJump?.unprovenTime = unproven
        guard unproven > before + ClockState.tolerance else { return }
        drive.clockJump = ClockJump(
            sequence: sequence, size: unproven - before, unprovenTime: unproven)
    }

    /// Records that the date was set back since the drive's last command.
    func noteClockReset() throws(Failure) {
        let offset = limits.dateContext.offset
        guard offset > drive.clockResets.offset, drive.isCreated, drive.deleted == nil else {
            return
        }
        let step = offset - drive.clockResets.offset
        var firstWrong = try firstChange(since: time + 1)
        // If the clock was wrong for longer than its error, the first wrong dates have passed by now.
        if let jump = drive.clockJump.take(), firstWrong < drive.changeNext,
            jump.size + ClockState.tolerance >= step
        {
            firstWrong = min(firstWrong, jump.sequence)
        }
        drive.clockResets.add(
            ClockReset(
                time: time, offset: offset, step: step,
                auditNext: drive.auditNext ?? 1, downloadNext: drive.downloadNext,
                changeNext: drive.changeNext, firstWrong: firstWrong,
                lastGoodTime: firstWrong > 1 ? try dateOfChange(firstWrong - 1) : nil))
        if drive.retention?.purgedThrough ?? 0 > time { drive.retention?.purgedCorrected = time }
        if drive.retention?.evicted ?? 0 > time { drive.retention?.evicted = nil }
        drive.digestTime = drive.digestTime.map { min($0, time) }
        drive.rewindDue = drive.rewindDue.map { min($0, provenTime) }
        drive.alertTallies.removeAll { $0.since > time }
        (drive.abandonedByOwner, drive.abandonedByOthers) = (nil, nil)
        drive.dateCheck = []
    }

    /// When a change was really made, as far as that is known (invariant 2).
    func dateOfChange(_ sequence: UInt64) throws(Failure) -> UInt64? {
        try timeOfChange(sequence).map { corrected($0, ofChange: sequence) }
    }

    func corrected(_ stored: UInt64, ofChange sequence: UInt64) -> UInt64 {
        drive.clockResets.reduce(stored) { date, reset in
            guard date > reset.time || sequence >= reset.firstWrong ?? .max,
                sequence < reset.changeNext ?? 0
            else { return date }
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

    // MARK: Sweeping

    /// Invariant 3. Each step returns whether it is finished.
    func sweepWrongDates() throws(Failure) {
        guard drive.dateCheck != nil, try correctJobs(), try correctLocksAndUploads(),
            try correctRetained(), try correctShares()
        else { return }
        drive.dateCheck = nil
    }

    /// A job that runs early finds nothing to do, or waits again.
    private func correctJobs() throws(Failure) -> Bool {
        for kind in drive.jobQueues.map(\.kind) {
            let late = (time + limits.jobs.leaseTime + 1)...(.max - 1)
            while let subject = try subjects(kind, dueIn: late, countMax: 1).first {
                guard hasSweepBudget else { return false }
                let old = try queuedJob(kind, subject)
                var job = old
                (job.created, job.due) = (min(old.created, time), time)
                try replaceJob(kind, subject, old, with: job)
                guard kind == .edit, var session = try editingSession(of: subject) else { continue }
                (session.active, session.replacesUntil, session.editors) = (time, nil, [])
                session.unsaved?.first = time
                session.unsaved?.last = time
                try put(session, at: keys.editing(subject))
            }
            try requeue(kind)
        }
        return true
    }

    private func correctLocksAndUploads() throws(Failure) -> Bool {
        for var lock in try storedLocks(keys.table(.lock))
        where lock.row.expires > time + limits.lockTimeMax {
            guard hasSweepBudget else { return false }
            lock.row.expires = time + limits.lockTimeMax
            try put(lock, isNew: false)
        }
        let latest = time + max(limits.uploadTime, limits.multipartTime)
        for (due, number) in try timed(keys.table(.expiring), countMax: .max, before: .max)
        where due > latest {
            guard hasSweepBudget else { return false }
            let manifest = try manifest(number)
            guard var mark = manifest.upload else { continue }
            (mark.expires, mark.lapses) = (time + limits.uploadTime, mark.lapses.map { _ in time })
            try put(upload: number, manifest, mark, dueBefore: due)
        }
        return true
    }

    /// Otherwise neither a purge nor a full disk would drop these rows.
    private func correctRetained() throws(Failure) -> Bool {
        let (table, date) = (
            keys.table(.retainedOrder), min(drive.clockResets.last?.time ?? time, time)
        )
        while let order = try rows(behind: table, after: [UInt8](fixed: time + 1), countMax: 1)
            .first
        {
            guard hasSweepBudget else { return false }
            let key = keys.table(.retained) + order.value
            guard var row = try row(RetainedRow.self, at: key) else {
                throw damaged("a retained row", key)
            }
            row.deleted = date
            try remove(table + order.key)
            try put(row, at: key)
            try put(bytes: order.value, at: keys.retainedOrder(row))
            if drive.retention?.oldest ?? 0 > date { drive.retention?.oldest = date }
        }
        return true
    }

    /// Grants and links keep their lifetimes. A link's date also decides whether an intruder may have
    /// made it.
    private func correctShares() throws(Failure) -> Bool {
        func correct(_ granted: UInt64, _ expires: UInt64?) -> (UInt64, UInt64?) {
            let error = min(granted, max(drive.clockResets.last?.step ?? 0, granted - time))
            return (granted - error, expires.map { $0 - min($0, error) })
        }
        // The position is an item while grants are corrected, and then a link's token.
        let (position, firstToken) = (drive.dateCheck ?? [], [UInt8](repeating: 0, count: 32))
        let table = keys.table(position.count == firstToken.count ? .link : .grant)
        var batch = try rows(behind: table, after: position, countMax: limits.sweptItemCount)
        if position.count == firstToken.count {
            for pair in batch {
                drive.dateCheck = pair.key
                var link = try decode(LinkRow.self, pair.value, at: table + pair.key)
                guard link.granted > time else { continue }
                (link.granted, link.expires) = correct(link.granted, link.expires)
                try put(link, at: table + pair.key)
            }
            return batch.isEmpty
        }
        drive.dateCheck = firstToken
        if let last = batch.last?.key {
            var (reader, item) = (KeyReader(last[...]), [UInt8]())
            item.append(ordered: reader.ordered() ?? .max)
            batch += try rows(
                behind: table + item, after: Array(reader.remainder()), countMax: .max
            ).map { Pair(key: item + $0.key, value: $0.value) }
            drive.dateCheck = item + [.max]
        }
        for pair in batch {
            var grant = try decode(GrantRow.self, pair.value, at: table + pair.key)
            guard grant.granted > time else { continue }
            (grant.granted, grant.expires) = correct(grant.granted, grant.expires)
            try put(grant, at: table + pair.key)
        }
        return false
    }
}
