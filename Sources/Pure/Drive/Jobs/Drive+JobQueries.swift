internal import KeyValue
internal import Schema

// The queries with which workers find jobs, and operators inspect them. They include the drives of
// slots that are arriving, so a drive that moves is listed by one shard or by both.
extension Drive {
    func jobs(_ query: JobsQuery, in state: some StoreReader) throws(Failure) -> JobsAnswer {
        switch query.question {
        case .queues(let query): try queues(query, in: state)
        case .drives(let query): try drives(query, in: state)
        case .dead(let query):
            try Transaction(
                drive: query.drive, actor: Actor(user: 0), time: 0, limits, on: state, nil
            )
            .deadJobs(query)
        case .quarantine(let query):
            try Transaction(
                drive: query.drive, actor: Actor(user: 0), time: 0, limits, on: state, nil
            )
            .quarantine(query)
        }
    }

    private func pageCount(_ countMax: UInt32) -> Int {
        min(max(1, Int(countMax)), limits.pageCountMax)
    }

    private func queues(
        _ query: JobQueuesQuery, in state: some StoreReader
    ) throws(Failure) -> JobsAnswer {
        let space = KeyRange(prefix: DriveKeys.jobQueues(query.kind))
        var answer = JobsAnswer(cursor: query.cursor)
        for _ in 0..<limits.pageCountMax where answer.drives.count < pageCount(query.countMax) {
            let start = answer.cursor.map { space.lower + $0 + [0] } ?? space.lower
            guard let key = try firstKey(in: KeyRange(from: start, to: space.upper), state) else {
                answer.cursor = nil
                break
            }
            var reader = KeyReader(key[space.lower.count...])
            guard reader.fixed() != nil, let drive = reader.fixed() else {
                throw damaged("a queue of jobs", key)
            }
            answer.cursor = Array(key[space.lower.count...])
            guard var found = try queues(of: drive, in: state) else { continue }
            found.queues.removeAll { $0.kind != query.kind }
            answer.drives.append(found)
        }
        return answer
    }

    private func drives(
        _ query: JobDrivesQuery, in state: some StoreReader
    ) throws(Failure) -> JobsAnswer {
        var answer = JobsAnswer(next: query.first)
        for _ in 0..<pageCount(query.countMax) {
            guard let first = answer.next.take() else { break }
            let range = KeyRange(from: DriveKeys(drive: first).drive, to: [DriveKeys.space + 1])
            guard let key = try firstKey(in: range, state) else { break }
            var reader = KeyReader(key[1...])
            guard let drive = reader.fixed() else { throw damaged("a drive", key) }
            if let found = try queues(of: drive, in: state) { answer.drives.append(found) }
            if drive < .max { answer.next = drive + 1 }
        }
        return answer
    }

    /// Returns nil for a drive that isn't created, was deleted, or has left this shard.
    private func queues(
        of drive: UInt64, in state: some StoreReader
    ) throws(Failure) -> DriveJobQueues? {
        let slot = try slotRow(HashSlots.slot(of: drive), in: state, nil)
        guard slot?.state != .clearing else { return nil }
        let row = try Transaction(
            drive: drive, actor: Actor(user: 0), time: 0, limits, on: state, nil,
            even: [.notServed, .unmade, .deleted]
        ).drive
        guard row.isCreated, row.deleted == nil else { return nil }
        return DriveJobQueues(
            drive: drive, owner: row.owner,
            retainedSince: row.retention.flatMap { $0.isOnHold ? nil : $0.oldest },
            queues: row.jobQueues, infectedCount: row.infectedCount)
    }

    func firstKey(in range: KeyRange, _ state: some StoreReader) throws(Failure) -> [UInt8]? {
        var first: [UInt8]?
        try Failure.rethrowing { () throws(StoreError) in
            try state.scan(range) { key, _ in
                first = [UInt8](copying: key)
                return false
            }
        }
        return first
    }
}

extension Transaction {
    fileprivate func deadJobs(_ query: DeadJobsQuery) throws(Failure) -> JobsAnswer {
        let prefix = keys.jobQueue(query.kind) + [UInt8](fixed: .max)
        let start = query.after.map { keys.queuedJob(query.kind, due: .max, $0)[prefix.count...] }
        var answer = JobsAnswer()
        try scan(prefix, after: start) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let subject = reader.ordered() else { throw damaged("a job", prefix + rest) }
            var row = try queuedJob(query.kind, subject)
            row.payload = nil
            answer.dead.append(JobInfo(subject: subject, row: row))
            return answer.dead.count < limits.pageCountMax
        }
        return answer
    }
}
