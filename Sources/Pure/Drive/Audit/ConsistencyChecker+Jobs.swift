internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks that the shard's index of queues has exactly the keys that follow from its drives.
    static func jobIndexProblems(in state: some StoreReader) throws(StoreError) -> [String] {
        var indexed: Set<[UInt8]> = []
        try state.scan(KeyRange(prefix: [DriveKeys.jobSpace])) { key, _ in
            indexed.insert([UInt8](copying: key))
            return true
        }
        var problems: [String] = []
        for drive in try drives(in: state) {
            let keys = DriveKeys(drive: drive)
            let row = try state.read(keys.drive).flatMap { decoded(DriveRow.self, $0) }
            for key in keys.index(of: row?.jobQueues ?? []) where indexed.remove(key) == nil {
                problems.append("drive \(drive) has jobs that no worker would find")
            }
        }
        if !indexed.isEmpty { problems.append("\(indexed.count) indexed job queues don't exist") }
        return problems
    }

    /// Checks each job against its queue and its file. A deleted drive loses its queues first.
    func auditJobs() throws(Failure) {
        guard rows.drive.deleted == nil else { return }
        var unqueuedCount = 0
        try forEach(.queuedJob) { (_, _, _) throws(Failure) in unqueuedCount -= 1 }
        try forEach(.job) { (_, _, _) throws(Failure) in unqueuedCount += 1 }
        if unqueuedCount != 0 { report("jobs and their queues differ by \(unqueuedCount)") }
        for kind in JobKind.allCases { try auditJobs(kind) }
    }

    private func auditJobs(_ kind: JobKind) throws(Failure) {
        let (queue, prefix) = (rows.queue(of: kind), rows.keys.jobs(kind))
        var counts = (all: 0 as UInt64, dead: 0 as UInt64, schedules: 0 as UInt64)
        try rows.scan(prefix) { (rest, value) throws(Failure) in
            var reader = KeyReader(rest)
            guard let subject = reader.ordered() else { throw damaged("a job", prefix + rest) }
            let job = try rows.decode(JobRow.self, value, at: prefix + rest)
            counts.all += 1
            if job.isDead { counts.dead += 1 } else if job.schedule != nil { counts.schedules += 1 }
            if try rows.bytes(at: rows.keys.queuedJob(kind, due: job.due, subject)) == nil
                || queue.due.map({ $0 > max(job.due, queue.changed) }) ?? true
            {
                report("the \(kind) job of \(subject) wouldn't be leased in time")
            }
            guard let version = job.version else { return true }
            if let item = try rows.item(subject),
                try rows.entry(of: subject, item).version == version
            {
                return true
            }
            report("the \(kind) job of \(subject) isn't for the current version of a file")
            return true
        }
        if counts != (queue.count, queue.deadCount, queue.scheduleCount) {
            report("the \(kind) jobs are miscounted")
        }
    }
}
