internal import KeyValue
package import Schema

// The rows of jobs. Each job has a row, and a key in its drive's queue. The drive's row summarises
// each queue, and the shard has an index of these summaries, in which workers look for work.
extension Transaction {
    func job(_ kind: JobKind, _ subject: UInt64) throws(Failure) -> JobRow? {
        try row(at: keys.job(kind, subject))
    }

    func queuedJob(_ kind: JobKind, _ subject: UInt64) throws(Failure) -> JobRow {
        guard let row = try job(kind, subject) else {
            throw damaged("a queued job", keys.job(kind, subject))
        }
        return row
    }

    /// The subjects of the first jobs that are due in a range of time.
    func subjects(
        _ kind: JobKind, dueIn range: ClosedRange<UInt64>, countMax: Int
    ) throws(Failure) -> [UInt64] {
        try queued(kind, dueIn: range, countMax: countMax).map(\.subject)
    }

    private func queued(
        _ kind: JobKind, dueIn range: ClosedRange<UInt64>, countMax: Int
    ) throws(Failure) -> [(due: UInt64, subject: UInt64)] {
        let prefix = keys.jobQueue(kind)
        var found: [(UInt64, UInt64)] = []
        try scan(prefix, after: [UInt8](fixed: range.lowerBound)[...]) {
            (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let due = reader.fixed(), let subject = reader.ordered() else {
                throw damaged("a queued job", prefix + rest)
            }
            guard due <= range.upperBound else { return false }
            found.append((due, subject))
            return found.count < countMax
        }
        return found
    }

    /// Adds, changes or removes a job. This can only advance the queue's turn, so a caller that
    /// delays or removes a job calls `requeue` afterwards.
    func replaceJob(
        _ kind: JobKind, _ subject: UInt64, _ old: JobRow?, with new: JobRow?
    ) throws(Failure) {
        if let old { try remove(keys.queuedJob(kind, due: old.due, subject)) }
        if let new {
            try put(new, at: keys.job(kind, subject), isNew: old == nil)
            try put(bytes: [], at: keys.queuedJob(kind, due: new.due, subject))
        } else {
            try remove(keys.job(kind, subject))
        }
        changeQueue(kind) { queue in
            func adjust(_ count: inout UInt64, _ isCounted: (JobRow) -> Bool) {
                if let old, isCounted(old) { count -= min(count, 1) }
                if let new, isCounted(new) { count &+= 1 }
            }
            adjust(&queue.count) { _ in true }
            adjust(&queue.deadCount) { $0.isDead }
            adjust(&queue.scheduleCount) { $0.schedule != nil && !$0.isDead }
            if let new { queue.due = min(queue.due ?? .max, new.due) }
        }
    }

    /// Computes when the queue is due, which is after all queues that are due already.
    func requeue(_ kind: JobKind) throws(Failure) {
        let first = try queued(kind, dueIn: 0 ... .max, countMax: 1).first
        changeQueue(kind) { queue in
            let canBackfill = queue.backfill != nil && queue.liveCount < limits.jobs.countMax
            queue.due = canBackfill ? time : first.map { max($0.due, time) }
        }
    }

    func queue(of kind: JobKind) -> JobQueue {
        drive.jobQueues.first { $0.kind == kind }
            ?? JobQueue(
                kind: kind, isEnabled: false, count: 0, deadCount: 0, scheduleCount: 0, changed: 0)
    }

    func changeQueue(_ kind: JobKind, _ body: (inout JobQueue) -> Void) {
        let old = queue(of: kind)
        var queue = old
        body(&queue)
        guard queue != old else { return }
        queue.changed = time
        drive.jobQueues.removeAll { $0.kind == kind }
        guard queue.isEnabled || queue.count > 0 else { return }
        let place = drive.jobQueues.count { $0.kind.rawValue < kind.rawValue }
        drive.jobQueues.insert(queue, at: place)
    }

    /// Updates the shard's index of queues at the end of a command.
    func indexJobQueues(before: [JobQueue]) {
        guard before != drive.jobQueues else { return }
        let (old, new) = (keys.index(of: before), keys.index(of: drive.jobQueues))
        for key in old where !new.contains(key) { changes.remove(key) }
        for key in new where !old.contains(key) { changes.put(key, []) }
    }
}

extension JobRow {
    package var isDead: Bool { due == .max }
}

extension JobQueue {
    /// The number of jobs that aren't dead.
    package var liveCount: UInt64 { count - min(count, deadCount) }
}

extension DriveKeys {
    static let jobSpace: UInt8 = 7

    func jobs(_ kind: JobKind) -> [UInt8] { table(.job) + [kind.keyByte] }

    func job(_ kind: JobKind, _ subject: UInt64) -> [UInt8] {
        var key = jobs(kind)
        key.append(ordered: subject)
        return key
    }

    func jobQueue(_ kind: JobKind) -> [UInt8] { table(.queuedJob) + [kind.keyByte] }

    func queuedJob(_ kind: JobKind, due: UInt64, _ subject: UInt64) -> [UInt8] {
        var key = jobQueue(kind)
        key.append(fixed: due)
        key.append(ordered: subject)
        return key
    }

    static func jobQueues(_ kind: JobKind) -> [UInt8] { [jobSpace, kind.keyByte] }

    /// The keys of the drive's queues in the shard's index.
    func index(of queues: [JobQueue]) -> [[UInt8]] {
        queues.compactMap { queue in
            queue.due.map { Self.jobQueues(queue.kind) + [UInt8](fixed: $0) + [UInt8](fixed: id) }
        }
    }
}

extension JobKind {
    fileprivate var keyByte: UInt8 { UInt8(truncatingIfNeeded: rawValue) }
}
