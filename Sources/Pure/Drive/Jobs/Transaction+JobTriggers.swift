internal import KeyValue
internal import Schema

// The jobs of files.
//
// 1. Only drives in which a kind is enabled get such jobs.
// 2. A file that needs a job gets it from the command that writes its entry, or from the backfill.
//    The backfill walks the drive's items, a few with each lease that finds no job due.
// 3. Jobs never make a save fail. If the queue is full or the transaction is large, the backfill
//    returns to the file instead.
extension Transaction {
    /// Whether the file's current version still lacks the result of a job of this kind.
    private func needsJob(_ kind: JobKind, _ entry: EntryRow, name: String) -> Bool {
        guard kind == .scan || entry.scan != .infected else { return false }
        return switch kind {
        case .scan: entry.wantsScan
        // Only images and videos get their thumbnails in advance, because galleries show them.
        case .thumbnail: entry.isMedia && entry.blurHash == nil
        case .text: entry.wantsText(name: name)
        case .ocr: entry.wantsOCR(name: name)
        case .embed: entry.wantsVectors(of: queue(of: kind).generation, name: name)
        case .edit, .mail, .push, .alert, .maintenance: false
        }
    }

    func isJobNeeded(_ kind: JobKind, ofFile number: UInt64) throws(Failure) -> Bool {
        guard queue(of: kind).isEnabled else { return false }
        let walk = try walk(from: number)
        guard !walk.isDoomed else { return false }
        return try needsJob(kind, entry(of: walk), name: walk.item.name)
    }

    /// Brings a file's jobs up to date with its entry, which has just been written.
    func updateJobs(of entry: EntryRow, _ item: ItemRow) throws(Failure) {
        guard let version = entry.version else { return }
        for queue in drive.jobQueues {
            let kind = queue.kind
            let isNeeded = queue.isEnabled && needsJob(kind, entry, name: item.name)
            guard isNeeded || version > 1 && queue.count > 0 else { continue }
            if let old = try job(kind, entry.item) {
                guard old.version != nil, old.version != version else { continue }
                try replaceJob(kind, entry.item, old, with: isNeeded ? newJob(for: version) : nil)
                if !isNeeded { try requeue(kind) }
            } else if isNeeded, queue.liveCount < limits.jobs.countMax, hasSweepBudget {
                try replaceJob(kind, entry.item, nil, with: newJob(for: version))
            } else if isNeeded {
                changeQueue(kind) {
                    $0.backfill = min($0.backfill ?? .max, entry.item)
                    $0.due = min($0.due ?? .max, time)
                }
            }
        }
    }

    /// Replaces a file's job whose result is outdated on arrival, so that finishing doesn't remove it.
    func restartJobIfNeeded(_ kind: JobKind, of entry: EntryRow) throws(Failure) {
        guard let version = entry.version, let old = try job(kind, entry.item),
            try isJobNeeded(kind, ofFile: entry.item)
        else { return }
        try replaceJob(kind, entry.item, old, with: newJob(for: version))
    }

    /// Removes the jobs of an item that is being removed.
    func removeJobs(of item: UInt64) throws(Failure) {
        for queue in drive.jobQueues where queue.count > 0 {
            guard let old = try job(queue.kind, item), old.version != nil else { continue }
            try replaceJob(queue.kind, item, old, with: nil)
            try requeue(queue.kind)
        }
    }

    /// The jobs of a disabled kind are dropped when they are due.
    func enable(_ kind: JobKind, _ wanted: EnableJobs) throws(Failure) {
        let (old, isEnabled) = (queue(of: kind), wanted.isEnabled)
        guard old.isEnabled != isEnabled || old.generation != wanted.generation else { return }
        let sendsNotices = kind == .mail || kind == .push
        changeQueue(kind) {
            ($0.isEnabled, $0.generation) = (isEnabled, wanted.generation)
            $0.backfill = isEnabled && !sendsNotices ? 0 : nil
        }
        if isEnabled, sendsNotices { try catchUpOnNotices(kind) }
        try backfill(kind)
        try requeue(kind)
    }

    /// Adds the missing jobs of the next few files. It adds few, because new uploads wait for them.
    func backfill(_ kind: JobKind) throws(Failure) {
        let queue = queue(of: kind)
        guard let first = queue.backfill, queue.liveCount < limits.jobs.countMax else { return }
        let prefix = keys.table(.item)
        var items: [(number: UInt64, row: ItemRow)] = []
        let start = first == 0 ? nil : keys.item(first - 1)[prefix.count...]
        try scan(prefix, after: start) { (rest, value) throws(Failure) in
            var reader = KeyReader(rest)
            guard let number = reader.ordered() else { throw damaged("an item", prefix + rest) }
            items.append((number, try decode(ItemRow.self, value, at: prefix + rest)))
            return items.count <= limits.jobs.backfillItemCount
        }
        var next = items.count > limits.jobs.backfillItemCount ? items.popLast()?.number : nil
        var room = min(limits.jobs.backfillJobCount, limits.jobs.countMax - queue.liveCount)
        for (number, item) in items {
            let entry = try entry(of: number, item)
            guard let version = entry.version, needsJob(kind, entry, name: item.name),
                try job(kind, number) == nil
            else { continue }
            guard room > 0 else {
                next = number
                break
            }
            room -= 1
            try replaceJob(kind, number, nil, with: newJob(for: version))
        }
        changeQueue(kind) { $0.backfill = next }
    }

    private func newJob(for version: UInt64) -> JobRow {
        JobRow(created: time, due: time, attemptCount: 0, version: version)
    }
}
