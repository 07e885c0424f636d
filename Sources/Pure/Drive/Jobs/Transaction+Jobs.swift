internal import Schema

// Background jobs: work that gateways do after a command, such as rendering a thumbnail.
//
// 1. A drive has at most one job for each kind and subject. The subject of most jobs is a file, and
//    such a job is always for the file's current version.
// 2. A worker leases a job, and one transaction stores the result and removes the job. Only the
//    latest lease can do that. So work may be repeated, but it takes effect once.
// 3. A failure or a lapsed lease delays the job, twice as long each time. After `attemptCountMax`
//    failures the job is dead, and waits for an operator.
// 4. A schedule is a job that stays when it is finished, and is due again in its next period. The
//    periods that were missed meanwhile are skipped.
// 5. A drive that has been served queues behind the drives that have waited longer.
extension Transaction {
    func execute(_ command: JobCommand) throws(Failure) -> JobAnswer {
        var answer = JobAnswer(owner: drive.owner, count: 0)
        let kind = command.kind
        switch command.step {
        case .enable(let wanted): try enable(kind, wanted)
        case .put(let put): try putJob(kind, put)
        case .lease(let lease): answer.jobs = try leaseJobs(kind, countMax: Int(lease.countMax))
        case .renew(let renew):
            try change(leased: renew.lease) { $0.due = time + limits.jobs.leaseTime }
        case .fail(let fail):
            try change(leased: fail.lease) { $0 = failed($0, because: fail.error) }
        case .release(let release):
            try change(leased: release.lease) {
                $0.lease = nil
                $0.due = time + min(release.delay, JobLimits.delayMax)
            }
        case .retry(let retry): answer.count = try retryJobs(kind, only: retry.subject)
        case .drop(let drop): answer.count = try dropJobs(kind, only: drop.subject)
        case .review(let review): try self.review(review)
        }
        return answer
    }

    /// Adds a job that belongs to no file.
    func putJob(_ kind: JobKind, _ put: PutJob) throws(Failure) {
        let old = try job(kind, put.subject)
        guard old != nil || queue(of: kind).liveCount < limits.jobs.countMax else {
            throw refusal(.tooManyJobs, limit: limits.jobs.countMax)
        }
        let due = time + min(put.delay, JobLimits.delayMax)
        var row = JobRow(created: time, due: due, attemptCount: 0, payload: put.payload)
        if let interval = put.interval.map({ min(max($0, JobLimits.second), JobLimits.delayMax) }) {
            // Putting the same schedule again, as a gateway may at each start, changes nothing.
            if old?.schedule?.interval == interval, old?.payload == put.payload { return }
            row.schedule = JobSchedule(planned: due, interval: interval)
        }
        try replaceJob(kind, put.subject, old, with: row)
    }

    // MARK: Leases

    private func leaseJobs(_ kind: JobKind, countMax: Int) throws(Failure) -> [JobInfo] {
        if try subjects(kind, dueIn: 0...time, countMax: 1).isEmpty { try backfill(kind) }
        var leased: [JobInfo] = []
        for subject in try subjects(kind, dueIn: 0...time, countMax: JobLimits.batchCount)
        where leased.count < countMax {
            let old = try queuedJob(kind, subject)
            var row: JobRow? = old
            if old.version != nil, try !isJobNeeded(kind, ofFile: subject) {
                row = nil
            } else if old.lease != nil {
                row = failed(old, because: "the worker stopped, or lost its connection")
            } else {
                row?.lease = takeNumber()
                row?.due = time + limits.jobs.leaseTime
            }
            try replaceJob(kind, subject, old, with: row)
            if let row, row.lease != nil { leased.append(JobInfo(subject: subject, row: row)) }
        }
        try requeue(kind)
        return leased
    }

    /// Refuses a lease that was replaced, or whose job is gone or has started over (invariant 2).
    func leasedJob(_ lease: JobLease) throws(Failure) -> JobRow {
        guard let row = try job(lease.kind, lease.subject), row.lease == lease.number else {
            throw refusal(.leaseLost)
        }
        return row
    }

    private func change(leased lease: JobLease, _ body: (inout JobRow) -> Void) throws(Failure) {
        let old = try leasedJob(lease)
        var row = old
        body(&row)
        try replaceJob(lease.kind, lease.subject, old, with: row)
        try requeue(lease.kind)
    }

    /// Ends a job after the transaction's operations have stored its result. If they have replaced
    /// the job, the new one stays.
    func finishJob(_ lease: JobLease) throws(Failure) {
        guard let old = try job(lease.kind, lease.subject), old.lease == lease.number else {
            return
        }
        let next = old.schedule.map { schedule in
            let interval = max(schedule.interval, 1)
            let due = time + interval - (time - min(schedule.planned, time)) % interval
            return JobRow(
                created: time, due: due, attemptCount: 0, payload: old.payload,
                schedule: JobSchedule(planned: due, interval: interval))
        }
        try replaceJob(lease.kind, lease.subject, old, with: next)
        try requeue(lease.kind)
    }

    /// Returns a leased job as it is after a failure (invariant 3).
    private func failed(_ job: JobRow, because error: String) -> JobRow {
        var row = job
        row.attemptCount = min(job.attemptCount, limits.jobs.attemptCountMax) + 1
        row.error = error
        row.lease = nil
        let delay = limits.jobs.retryTime << UInt64(min(row.attemptCount - 1, 16))
        // The jitter keeps jobs that have failed together from being retried together.
        let jitter = ((job.lease ?? 0) &* 0x9e37_79b9_7f4a_7c15) % (delay / 4 + 1)
        row.due = row.attemptCount < limits.jobs.attemptCountMax ? time + delay + jitter : .max
        return row
    }

    // MARK: Dead jobs

    /// The one subject that a command names, or else a batch of dead jobs.
    private func chosen(_ subject: UInt64?, _ kind: JobKind) throws(Failure) -> [UInt64] {
        if let subject { return [subject] }
        return try subjects(kind, dueIn: .max ... .max, countMax: JobLimits.batchCount)
    }

    private func retryJobs(_ kind: JobKind, only subject: UInt64?) throws(Failure) -> UInt32 {
        var count: UInt32 = 0
        for subject in try chosen(subject, kind) {
            guard let old = try job(kind, subject), old.isDead else { continue }
            var row = old
            (row.due, row.attemptCount) = (time, 0)
            try replaceJob(kind, subject, old, with: row)
            count += 1
        }
        return count
    }

    private func dropJobs(_ kind: JobKind, only subject: UInt64?) throws(Failure) -> UInt32 {
        var count: UInt32 = 0
        for subject in try chosen(subject, kind) {
            guard let old = try job(kind, subject) else { continue }
            try replaceJob(kind, subject, old, with: nil)
            count += 1
        }
        try requeue(kind)
        return count
    }
}
