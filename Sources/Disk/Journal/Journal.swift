internal import World

/// The log of one node: the entries, terms and votes of all its Raft groups in one sequence of
/// batches. One write and one sync make many groups' records durable.
///
/// **Using it.** An actor on a blocking lane owns the journal. `create` initializes a journal, once
/// in a store's life; `open` reads an existing one. The owner collects records in a `Batch` and
/// calls `write`. When that returns, the whole batch is durable and may be acknowledged. One batch
/// is written at a time, and others can be filled meanwhile.
///
/// `seal` records that all earlier batches are complete. Call it when nothing is written for a
/// while, and before a clean stop. Call `prepare` when idle, to create new files ahead of time.
///
/// **Errors.** After `failed` the process must exit. After `full` and `diskFull` no part of the
/// batch was applied: it can be written again later, or emptied. All other errors say what to do. A
/// gap in a log, or a release of absent entries, is a bug of the owner, and traps.
///
/// **Invariants**
/// 1. Every later `open` finds each batch that `write` acknowledged, or reports its loss: as lost
///    entries with index and term, or as groups whose state isn't trusted. Damaged records are
///    never returned as good.
/// 2. A batch that a crash interrupted is recovered completely or not at all. The next `open`
///    decides which, permanently.
/// 3. After a power cut alone, every group's state is trusted.
/// 4. (group, index, term) identifies one payload forever. The owner ensures that by never reusing
///    the id of a removed group.
///
/// **On disk.** Segments have a fixed size. A new segment is filled with zeros first, because
/// overwriting blocks needs no change of metadata and is twice as fast. Segments are reused under a
/// new number when no group needs their content. `SegmentHeader` and `SegmentName` describe the
/// files, `SectorHeader` how each 512 bytes are protected, and `BatchDirectory` what a batch holds.
/// Batches begin and end at blocks of 4096 bytes:
///
///      segment   [ header | checkpoint | batch | batch | … | seal ]
///      batch     [ payloads | padding | directory | directory again ]
///
/// The checkpoint lists every group with hard state, terms and range. So each segment can be the
/// first one, and damage in an older segment costs payloads only. The last block of a segment is
/// kept for a seal. `JournalReplay` distinguishes torn writes from corruption.
package final class Journal {
    let files: any FileSystem
    let folder: String
    let store: StoreID
    let settings: Settings
    private let clock: any Clock

    /// The segments, sorted by number. New batches go to the last segment.
    var segments: [Segment] = []
    var spares: [SpareSegment] = []
    /// The calls of `prepare` since the last segment began.
    var idleCount = 0
    var fileIDNext: UInt32 = 1
    var catalog = GroupCatalog()

    /// The sector of the last segment at which the next batch is written.
    var tail = Sector.first
    /// The last segment has no checkpoint yet. The checkpoint must be written before any other
    /// batch.
    var needsCheckpoint = false
    /// Whether the space after the last durable batch may hold parts of a failed batch. They are
    /// overwritten by a batch with a higher sequence number before writing moves to another
    /// segment.
    var isTailDirty = false
    private var isSealed = false
    private var sequenceIssued: UInt64 = 0
    private var sequenceDurable: UInt64 = 0
    /// The error that stopped the journal. Set only once.
    private var failure: FileError?
    /// An upper bound on the size of a checkpoint of all groups. It is recomputed exactly when it
    /// gets near the size limit.
    private var checkpointByteCount = 0

    /// The reusable batch for the journal's own writes: checkpoints, and the empty batches (seals)
    /// that confirm earlier ones.
    private let control: Batch
    let copies: Batch
    let window = AlignedBuffer(capacity: 1 << 20)
    let windowForReads = AlignedBuffer(capacity: 128 << 10)
    let block = AlignedBuffer(capacity: SegmentHeader.byteCount)
    var copying: SegmentCompactionProgress?
    var scrubbing: ScrubProgress?
    /// The number of the segment that was scrubbed last.
    var scrubbedLast: UInt32 = 0
    var counters = Statistics()

    init(
        files: any FileSystem, folder: String, store: StoreID, settings: Settings, clock: any Clock
    ) {
        settings.check()
        self.files = files
        self.folder = folder
        self.store = store
        self.settings = settings
        self.clock = clock
        control = Batch(byteCountMax: settings.batchByteCountMax)
        copies = Batch(byteCountMax: settings.batchByteCountMax)
    }

    // MARK: Writing

    /// Makes a batch durable, and empties it. After an error it can only be written again or
    /// emptied.
    package func write(_ batch: Batch) throws(JournalError) {
        try checkUsable()
        precondition(!batch.isEmpty, "nothing to write")
        let sectorCount = batch.finish()
        try admit(BatchValidator(batch.directory, over: catalog), entryCount: batch.entryCount)
        if batch.entryCount > 0, isReserveInUse {
            // Try to free segments now, because otherwise only successful writes free them.
            reclaimSegments(byteCountWritten: 0)
            if isReserveInUse { throw full }
        }
        try makeSpace(for: sectorCount, holdsEntries: batch.entryCount > 0)
        try put(batch)
        batch.removeAll()
        reclaimSegments(byteCountWritten: sectorCount * Sector.byteCount)
    }

    /// Records durably that all earlier batches are complete. Does nothing if nothing was written
    /// since the last call.
    package func seal() throws(JournalError) {
        try checkUsable()
        if needsCheckpoint { try writeCheckpoint() }
        if !isSealed || isTailDirty { try putSeal() }
    }

    private func admit(_ preview: BatchValidator, entryCount: Int) throws(JournalError) {
        guard entryCount == 0 || catalog.live.total.entries + entryCount <= settings.entryCountMax
        else { throw .tooManyEntries(max: settings.entryCountMax) }
        let max = checkpointByteCountMax(for: preview, entryCount: entryCount)
        if checkpointByteCount + preview.checkpointByteCount > max {
            checkpointByteCount = catalog.checkpointByteCountMax
            let needed = checkpointByteCount + preview.checkpointByteCount
            guard needed <= max else {
                throw entryCount > 0 && !preview.createsGroups
                    ? .checkpointFull(byteCount: needed, max: max)
                    : .checkpointTooLarge(byteCount: needed, max: max)
            }
        }
        checkpointByteCount += preview.checkpointByteCount
    }

    private func checkpointByteCountMax(for preview: BatchValidator, entryCount: Int) -> Int {
        // A batch that creates groups must keep the checkpoint of all groups within the strictest
        // size limit, unless it doesn't grow the checkpoint.
        if preview.createsGroups && preview.checkpointByteCount > 0 {
            return settings.checkpointByteCountMax
        }
        return entryCount > 0
            ? settings.checkpointByteCountWithEntries : settings.checkpointByteCountHeld
    }

    func makeSpace(for sectorCount: Int, holdsEntries: Bool) throws(JournalError) {
        while true {
            if needsCheckpoint {
                try writeCheckpoint()
            } else if tail + sectorCount > segments[segments.count - 1].sectorCountForBatches {
                precondition(2 * sectorCount <= settings.sectorCountInSegment)
                try roll(holdsEntries: holdsEntries)
            } else {
                return
            }
        }
    }

    func writeCheckpoint() throws(JournalError) {
        control.removeAll()
        control.addCheckpoint(of: catalog.checkpoint)
        defer { control.removeAll() }
        try put(control)
        needsCheckpoint = false
    }

    func putSeal() throws(JournalError) {
        control.removeAll()
        defer { control.removeAll() }
        try put(control)
    }

    /// Writes a batch at the end of the current segment, where it must fit. Applies it to the
    /// in-memory state once it is durable.
    func put(_ batch: Batch) throws(JournalError) {
        let segment = segments[segments.count - 1]
        let sectorCount = batch.finish()
        precondition(tail + sectorCount <= segment.sectorCount)
        sequenceIssued += 1
        batch.stamp(
            Batch.BatchPosition(
                sequence: sequenceIssued, sequenceBefore: sequenceDurable, segment: segment.number,
                sector: tail, seeds: segment.seeds))
        do {
            try segment.file.write(batch.buffers, at: tail * Sector.byteCount)
        } catch {
            isTailDirty = true
            throw error.kind == .full ? .diskFull(error) : fail(error)
        }
        try sync(segment.file)
        let outcome = catalog.apply(
            batch.directory,
            at: GroupCatalog.BatchPlacement(
                segment: segment.number, sector: tail, sequence: sequenceIssued))
        precondition(outcome.damage == nil)
        sequenceDurable = sequenceIssued
        tail += sectorCount
        isSealed = batch.isEmpty
        isTailDirty = false
        counters.batchCount += 1
        counters.byteCountWritten += sectorCount * Sector.byteCount
    }

    func sync(_ file: any File) throws(JournalError) {
        let start = clock.now()
        do { try file.syncData() } catch { throw fail(error) }
        counters.syncDurationLast = clock.now() - start
    }

    /// The sequence of the last durable batch. It never decreases, unless the disk is rolled back.
    package var sequenceLast: UInt64 { sequenceDurable }

    /// Call this when a peer knows of a batch that this journal has lost. All groups are then
    /// marked as possibly having lost data, and later batches get higher sequence numbers than the
    /// lost one.
    package func disown(through sequence: UInt64) throws(JournalError) {
        try checkUsable()
        catalog.distrustAllGroups()
        sequenceIssued = max(sequenceIssued, sequence)
        try roll(holdsEntries: false)
        try seal()
    }

    /// The sequence that the next batch will have.
    var sequenceNext: UInt64 { sequenceIssued + 1 }

    // MARK: State

    func checkUsable() throws(JournalError) {
        if let failure { throw .failed(failure) }
    }

    /// Stops the journal permanently, because the contents of the disk are now unknown.
    func fail(_ error: FileError) -> JournalError {
        if failure == nil { failure = error }
        return .failed(error)
    }

    /// Takes over the state that replaying the segments has recovered, so that writing can
    /// continue.
    func resume(_ replay: JournalReplay) {
        catalog = replay.catalog
        tail = replay.tail
        isTailDirty = replay.isTailDirty
        isSealed = replay.lastBatch?.isSeal ?? false
        sequenceDurable = replay.sequenceLast ?? 0
        sequenceIssued = max(replay.sequenceSeen, sequenceDurable)
        needsCheckpoint = !replay.hasCheckpoint
        checkpointByteCount = catalog.checkpointByteCountMax
    }

    /// The term of a log entry, or of the index just before the log's first entry; nil outside the
    /// log.
    package func term(group: UInt64, index: UInt64) -> UInt64? {
        catalog.groups[group]?.term(at: index)
    }

    package func state(of group: UInt64) -> RecoveredGroup? {
        catalog.groups[group]?.recovered
    }

    package var statistics: Statistics {
        var statistics = counters
        statistics.segmentCount = segments.count
        statistics.spareCount = spares.count
        statistics.segmentCountMax = settings.segmentCountMax
        statistics.entryCount = catalog.live.total.entries
        statistics.byteCountLive = catalog.live.total.bytes
        return statistics
    }
}

/// The journal's counters and gauges, for metrics.
package struct Statistics: Sendable, Equatable {
    package fileprivate(set) var batchCount = 0
    package fileprivate(set) var byteCountWritten = 0
    package fileprivate(set) var syncDurationLast: Duration = .zero
    package internal(set) var byteCountCopied = 0
    /// The number of entries that were intact when the journal was opened, but damaged when read
    /// later.
    package internal(set) var corruptEntryCount = 0
    package fileprivate(set) var segmentCount = 0
    package fileprivate(set) var spareCount = 0
    package fileprivate(set) var segmentCountMax = 0
    /// The number of log entries that the groups haven't released for compaction yet.
    package fileprivate(set) var entryCount = 0
    package fileprivate(set) var byteCountLive = 0
}
