internal import Journal
internal import Raft
internal import Schema
internal import World

/// One write of a group's core, with its additional data for the journal.
package struct GroupLogWrite: Sendable {
    let group: UInt64
    let incarnation: Incarnation
    let loss: LostLogEntries
    let write: Write
}

/// Owns the journal, on its blocking lane. The writes of all groups since the last batch go into
/// one batch and are made durable by one sync.
package actor LogWriter {
    private let lane: any Lane
    let journal: Journal
    let batch: Batch
    let origin: RaftReplicaParameters
    /// The sequence number of the last batch when the journal was opened. `UInt64.max` if the
    /// journal knows that batches are missing.
    nonisolated let sequenceFound: UInt64
    let files: any FileSystem
    private let batchByteCountMax: Int
    /// The journal's maximum size.
    nonisolated let journalByteCount: Int
    var groups: [UInt64: LogTailBounds] = [:]
    /// The last term and vote that were made durable ahead of a group's entries, which didn't fit.
    /// Older writes that are retried later must not undo them.
    var promises: [UInt64: Raft.HardState] = [:]
    /// The groups' log bounds from before the current batch, for undoing a failed write.
    private var undo: [(group: UInt64, tail: LogTailBounds)] = []
    private var coder = Coder()
    private let probed = AlignedBuffer(capacity: AlignedBuffer.alignment)

    /// The bounds of a group's log in the journal, once the current batch is durable.
    struct LogTailBounds: Sendable {
        var base: LogBase
        var last: LogIndex
    }

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(
        journal: sending Journal, sequenceFound: UInt64, origin: RaftReplicaParameters,
        files: any FileSystem,
        settings: JournalSettings, lane: any Lane
    ) {
        self.lane = lane
        self.files = files
        self.journal = journal
        self.origin = origin
        self.sequenceFound = sequenceFound
        batchByteCountMax = settings.batchByteCountMax
        journalByteCount = settings.segmentByteCount * settings.segmentCountMax
        batch = Batch(byteCountMax: batchByteCountMax)
    }

    /// The part of a batch of writes that isn't durable.
    struct UnwrittenBatchRemainder: Sendable {
        /// The positions of the writes that have to be repeated.
        var places: [Int] = []
        /// For each group, the number of the write whose term and vote are durable, although its
        /// entries didn't fit.
        var promised: [(group: UInt64, number: WriteSequenceNumber)] = []
    }

    /// Writes a batch durably. Returns an empty remainder unless the journal is full. Then each
    /// group's writes are durable up to the first one with entries, and terms and votes of the
    /// others are durable as well. The journal is told which entries the groups no longer need. The
    /// rest has to be written again. A thrown error terminates the process.
    func write(_ writes: [GroupLogWrite]) throws(JournalError) -> UnwrittenBatchRemainder {
        var durableCount = 0
        for (place, write) in writes.enumerated() {
            if !batch.isEmpty, batch.byteCount + Self.byteCount(of: write) > batchByteCountMax {
                guard try commit() else { return try writeWithoutEntries(writes, durableCount) }
                durableCount = place
            }
            try add(write)
        }
        if !batch.isEmpty, try !commit() { return try writeWithoutEntries(writes, durableCount) }
        return UnwrittenBatchRemainder()
    }

    /// Writes the batch. Returns false if the journal is full; then none of the batch is written.
    func commit() throws(JournalError) -> Bool {
        do {
            try journal.write(batch)
            undo.removeAll(keepingCapacity: true)
            return true
        } catch {
            guard error.isOutOfSpace else { throw error }
            batch.removeAll()
            for (group, tail) in undo.reversed() { groups[group] = tail }
            undo.removeAll(keepingCapacity: true)
            return false
        }
    }

    /// A full journal still accepts writes without entries, so that a node can vote and follow.
    /// Releases free space, so they are written first, even if they are queued after writes that
    /// don't fit.
    private func writeWithoutEntries(_ writes: [GroupLogWrite], _ first: Int)
        throws(JournalError) -> UnwrittenBatchRemainder
    {
        var left: [Int] = []
        var blocked: Set<UInt64> = []
        for place in first..<writes.count {
            let write = writes[place]
            if !blocked.contains(write.group), write.write.entries.isEmpty {
                try add(write)
                if try commit() { continue }
            }
            left.append(place)
            blocked.insert(write.group)
        }
        let remaining = left.map { writes[$0] }
        try release(remaining)
        return UnwrittenBatchRemainder(places: left, promised: try promise(remaining))
    }

    /// Makes terms and votes of the remaining writes durable without their entries. The commit
    /// index and other data depend on the entries, and stay as they were.
    private func promise(_ writes: [GroupLogWrite])
        throws(JournalError) -> [(group: UInt64, number: WriteSequenceNumber)]
    {
        var latest: [UInt64: GroupLogWrite] = [:]
        for write in writes { latest[write.group] = write }
        var promised: [(group: UInt64, number: WriteSequenceNumber)] = []
        for (group, write) in latest.sorted(by: { $0.key < $1.key }) {
            guard let state = write.write.hardState,
                let known = journal.state(of: group)?.hardState
            else { continue }
            promised.append((group, write.write.number))
            promises[group] = state
            let stored = StoredHardState(
                group: group, term: state.term.rawValue, vote: state.storedVote,
                incarnation: known.incarnation, opaque: known.opaque)
            guard stored != known else { continue }
            // Thousands of groups don't fit in one batch.
            if batch.byteCount + 16 << 10 > batchByteCountMax, try !commit() { return [] }
            try batch.set(stored)
        }
        if !batch.isEmpty, try !commit() { return [] }
        return promised
    }

    private func release(_ writes: [GroupLogWrite]) throws(JournalError) {
        var truncated: Set<UInt64> = []
        for write in writes {
            // A group's writes after a pending truncation describe the truncated log, not the log
            // that is still on disk.
            if write.write.truncateFrom != nil { truncated.insert(write.group) }
            guard !truncated.contains(write.group), let base = write.write.base,
                let tail = groups[write.group], base.index > tail.base.index,
                base.index <= tail.last
            else { continue }
            try batch.release(group: write.group, below: base.index.rawValue + 1)
            // Stores the log's starting position with its membership, which tells a witness its
            // role after a crash.
            try amend(write.group) { $0.start = LogStart(base) }
        }
        if !batch.isEmpty { _ = try commit() }
    }

    /// An upper bound for the size of a write, including the sector headers around each entry.
    private static func byteCount(of write: GroupLogWrite) -> Int {
        write.write.entries.reduce(16 << 10) { $0 + $1.byteCount + $1.byteCount / 8 + 128 }
    }

    private func add(_ groupWrite: GroupLogWrite) throws(JournalError) {
        let (group, write) = (groupWrite.group, groupWrite.write)
        guard var tail = groups[group] else { preconditionFailure("no group \(group) here") }
        undo.append((group, tail))
        if let base = write.base {
            let replacesAll = write.truncateFrom == base.index + 1 || base.index > tail.last
            if replacesAll {
                try batch.reset(
                    group: group, index: base.index.rawValue, term: base.term.rawValue)
                tail.last = base.index
            } else if base.index > tail.base.index {
                try batch.release(group: group, below: base.index.rawValue + 1)
            }
            tail.base = base
        }
        if let from = write.truncateFrom, from <= tail.last {
            try batch.truncate(group: group, from: from.rawValue)
            tail.last = from - 1
        }
        for entry in write.entries {
            let (kind, payload) = entry.payload.stored
            try unsafe batch.append(
                group: group, term: entry.term.rawValue, index: entry.index.rawValue,
                kind: UInt8(truncatingIfNeeded: kind.rawValue), payload: payload.span.bytes)
            tail.last = entry.index
        }
        if var state = write.hardState {
            if let promise = promises[group] { state = state.keeping(promise) }
            try batch.set(
                StoredHardState(
                    group: group, term: state.term.rawValue, vote: state.storedVote,
                    incarnation: groupWrite.incarnation.rawValue,
                    opaque: opaque(state, groupWrite, tail.base)))
        }
        groups[group] = tail
    }

    private func opaque(_ state: Raft.HardState, _ write: GroupLogWrite, _ base: LogBase) -> [UInt8]
    {
        var bytes: [UInt8] = []
        let message = GroupHardState(commit: state.commit, base, write.loss)
        do { try coder.encode(message, into: &bytes) } catch {
            preconditionFailure("64 members fit: \(error)")
        }
        return bytes
    }

    /// The result of reading log entries from disk.
    struct ReadResult: Sendable {
        var entries: Entries = []
        /// True if the log entries after the returned ones are unreadable. If false, an empty
        /// result means that the entries were compacted away.
        var isLost = false
    }

    /// Reads log entries, and applies the byte limit again, because the journal counts only
    /// payloads. The core also counts an overhead per entry, and expects the result to be within
    /// its limit.
    func read(_ read: LogRead, of group: UInt64) throws(JournalError) -> ReadResult {
        let stored: StoredEntries
        do {
            stored = try journal.read(
                group: group, from: read.first.rawValue, byteCountMax: read.byteCountMax)
        } catch {
            if case .released = error { return ReadResult() }
            throw error
        }
        var reading = ReadResult(isLost: stored.lost != nil)
        var byteCount = 0
        for entry in stored.entries where entry.index <= read.last.rawValue {
            guard let kind = LogEntryKind(rawValue: UInt32(entry.kind)),
                let payload = Payload(kind, entry.payload)
            else {
                reading.isLost = true
                break
            }
            let entry = Raft.Entry(
                index: LogIndex(entry.index), term: Term(entry.term), payload: payload)
            byteCount += entry.byteCount
            if byteCount > read.byteCountMax && !reading.entries.isEmpty { break }
            reading.entries.append(entry)
        }
        return reading
    }

    /// Checks that the disk still accepts writes after a time without any. Returns false if the
    /// disk responds but has no space for future writes.
    func probe() throws(JournalError) -> Bool {
        do throws(FileError) {
            let file = try files.open("probe", OpenMode(.createIfMissing))
            probed.removeAll()
            _ = unsafe probed.append([UInt8(ascii: "p")].span.bytes)
            try file.write([probed], at: 0)
            try file.syncData()
        } catch {
            guard error.kind == .full else { throw .failed(error) }
            return false
        }
        // Uses the idle time to create files in advance, and to mark earlier batches as complete.
        do throws(JournalError) {
            try journal.prepare()
            try journal.seal()
        } catch {
            guard error.isOutOfSpace else { throw error }
            return false
        }
        return true
    }

    var clock: any Clock { lane.clock }

    func seal() throws(JournalError) {
        try journal.seal()
    }

    var sequenceLast: UInt64 { journal.sequenceLast }

    /// Checks the next part of the journal's old data. Returns the first lost entry of each
    /// affected group.
    func scrub(byteCountMax: Int) throws(JournalError) -> [(group: UInt64, index: LogIndex)] {
        var first: [UInt64: UInt64] = [:]
        for entry in try journal.scrub(byteCountMax: byteCountMax) {
            first[entry.group] = min(first[entry.group] ?? .max, entry.index)
        }
        return first.sorted { $0.key < $1.key }.map { ($0.key, LogIndex($0.value)) }
    }

    /// Records that the batches through `sequence` were lost in a rollback. Returns false if the
    /// journal is too full at the moment.
    func disown(through sequence: UInt64) throws(JournalError) -> Bool {
        do { try journal.disown(through: sequence) } catch {
            guard error.isOutOfSpace else { throw error }
            return false
        }
        return true
    }
}

extension Raft.HardState {
    /// The vote as the journal stores it: the node's number plus one, or 0 for no vote.
    var storedVote: UInt64 { vote.map { $0.rawValue + 1 } ?? 0 }
}
