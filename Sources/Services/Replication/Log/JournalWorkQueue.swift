internal import Raft

/// The work that waits for the journal, which gets one batch at a time.
struct JournalWorkQueue {
    struct Batch: Sendable {
        var writes: [GroupLogWrite] = []
        var reads: [(group: UInt64, read: LogRead)] = []
        var reopenings: [(group: UInt64, found: GroupStartupState)] = []
        var tasks: [GroupLifecycleTask] = []
        var exports: [LogExport] = []
    }

    private var next = Batch()
    private(set) var isBusy = false
    /// Whether the journal ran out of space in its last batch.
    private(set) var isFull = false
    /// When the journal received its current batch.
    private var submitTick = 0
    /// When the journal last finished a batch without leaving writes undone.
    private var lastWriteTick = 0

    var hasWritesOrReads: Bool { !next.writes.isEmpty || !next.reads.isEmpty }

    var hasWork: Bool {
        hasWritesOrReads || !next.reopenings.isEmpty || !next.tasks.isEmpty || !next.exports.isEmpty
    }

    /// Whether the host's timer may pause. Queued tasks and exports don't prevent that.
    var isIdle: Bool { !hasWritesOrReads && next.reopenings.isEmpty && !isBusy && !isFull }

    /// How long the journal has worked on its current batch. Nil if it has none.
    func busyTicks(at tick: Int) -> Int? { isBusy ? tick - submitTick : nil }

    func ticksSinceWrite(at tick: Int) -> Int { tick - lastWriteTick }

    // MARK: Queueing

    mutating func append(_ write: GroupLogWrite) { next.writes.append(write) }

    mutating func append(_ task: GroupLifecycleTask) { next.tasks.append(task) }

    mutating func append(_ export: LogExport) { next.exports.append(export) }

    mutating func append(_ read: LogRead, of group: UInt64) { next.reads.append((group, read)) }

    mutating func reopen(_ group: UInt64, _ found: GroupStartupState) {
        next.reopenings.append((group, found))
    }

    /// Puts writes that the journal has left undone before all newer ones.
    mutating func retry(_ writes: [GroupLogWrite]) { next.writes.insert(contentsOf: writes, at: 0) }

    mutating func dropWritesAndReads(of group: UInt64) {
        next.writes.removeAll { $0.group == group }
        next.reads.removeAll { $0.group == group }
    }

    var exports: [LogExport] { next.exports }

    mutating func dropExports() { next.exports = [] }

    // MARK: Batches

    /// Hands out all queued work. The journal is busy until `endBatch`.
    mutating func beginBatch(at tick: Int) -> Batch {
        isBusy = true
        submitTick = tick
        defer { next = Batch() }
        return next
    }

    mutating func endBatch(isWritten: Bool, hasSpace: Bool, at tick: Int) {
        isBusy = false
        isFull = !isWritten || !hasSpace
        if isWritten { lastWriteTick = tick }
    }
}
