internal import World

/// A group's term, vote and other durable state. Each record replaces the previous one completely.
package struct HardState: Equatable, Sendable {
    package var group: UInt64
    package var term: UInt64
    /// The vote, as the runtime encodes it. The journal doesn't interpret it.
    package var vote: UInt64
    /// The incarnation of this replica's store. Writing a new incarnation makes the group's state
    /// trusted again.
    package var incarnation: UInt64
    /// Extra state that the journal doesn't interpret, of at most `Batch.opaqueByteCountMax` bytes.
    package var opaque: [UInt8]

    package init(
        group: UInt64, term: UInt64, vote: UInt64, incarnation: UInt64, opaque: [UInt8] = []
    ) {
        self.group = group
        self.term = term
        self.vote = vote
        self.incarnation = incarnation
        self.opaque = opaque
    }
}

/// Records that become durable together, or not at all. The runtime fills a batch and
/// `Journal.write` empties it. Batches are reused, so that adding a record allocates nothing and
/// copies each payload once.
///
/// `@unchecked Sendable`: a batch has one user at a time, and may be handed over to another lane.
/// One batch can be filled while another is written.
package final class Batch: @unchecked Sendable {
    package static let opaqueByteCountMax = 4096
    /// The size limit of an entry's payload: the largest number that fits into 24 bits.
    static let entryByteCountMax = 1 << 24 - 1
    /// The maximum size of a journal record, excluding opaque bytes: a tag, a kind and five
    /// numbers.
    private static let recordByteCountMax = 2 + 5 * 10
    private static let bufferByteCount = 64 << 10

    let sectorCountMax: Int
    /// The batch's buffers. Those in use come first; the others are empty, and kept for reuse.
    private(set) var buffers: [AlignedBuffer] = []
    private var bufferCount = 0
    /// The free bytes in the sector that is being filled.
    private var byteCountFreeInSector = 0
    private var records: [UInt8] = []
    private var recordCount = 0
    /// A run of similar log entries that isn't recorded in the batch's directory yet, because more
    /// entries may extend it.
    private var pending: ConsecutiveEntries?
    /// The last run of log entries that was recorded in the batch's directory. An entry that
    /// continues it needn't repeat the group and term.
    private var described: ConsecutiveEntries?
    private var isFinished = false

    private(set) var payloadByteCount = 0
    package private(set) var entryCount = 0

    /// `byteCountMax` must match the batch size limit in the journal's settings.
    package init(byteCountMax: Int = Settings().batchByteCountMax) {
        sectorCountMax =
            min(byteCountMax / Sector.byteCount, Sector.countInBatchMax)
            / Sector.countInBlock * Sector.countInBlock
        precondition(sectorCountMax > 0, "a batch needs a block")
    }

    package var isEmpty: Bool { recordCount == 0 && pending == nil }

    /// An upper bound on the batch's size on disk.
    package var byteCount: Int {
        Sector.wholeBlocks(sectorCount(adding: 0, records: 0)) * Sector.byteCount
    }

    /// Adds an entry. A group's entries must be in order, also across batches. An entry at an
    /// existing index replaces that entry and all later ones.
    package func append(group: UInt64, term: UInt64, index: UInt64, kind: UInt8, payload: RawSpan)
        throws(JournalError)
    {
        try makeSpace(payload: payload.byteCount, opaque: 0)
        if var run = pending, run.group == group, run.term == term, run.indexNext == index,
            run.kind == kind, run.byteCount == payload.byteCount
        {
            run.count += 1
            pending = run
        } else {
            describePending()
            pending = ConsecutiveEntries(
                group: group, term: term, index: index, kind: kind, byteCount: payload.byteCount,
                count: 1)
        }
        add(payload)
    }

    /// Restores a log entry's lost payload with a copy from a peer. The rest of the log is
    /// unchanged.
    package func repair(group: UInt64, term: UInt64, index: UInt64, kind: UInt8, payload: RawSpan)
        throws(JournalError)
    {
        try makeSpace(payload: payload.byteCount, opaque: 0)
        describePending()
        records.append(
            ConsecutiveEntries(
                group: group, term: term, index: index, kind: kind, byteCount: payload.byteCount,
                count: 1), tag: Record.Tag.restated)
        closeRecord()
        add(payload)
    }

    package func set(_ state: HardState) throws(JournalError) {
        guard state.opaque.count <= Self.opaqueByteCountMax else {
            throw .opaqueTooLarge(byteCount: state.opaque.count, max: Self.opaqueByteCountMax)
        }
        try makeSpace(payload: 0, opaque: state.opaque.count)
        describePending()
        records.append(Record.Tag.hardState)
        records.append(number: state.group)
        records.append(body: state)
        closeRecord()
    }

    /// Empties the group's log, as after a snapshot. Its next entry follows `index`.
    package func reset(group: UInt64, index: UInt64, term: UInt64) throws(JournalError) {
        try addRecord(Record.Tag.reset, group, index, term)
    }

    /// Removes the entries from `index` on.
    package func truncate(group: UInt64, from index: UInt64) throws(JournalError) {
        try addRecord(Record.Tag.truncate, group, index)
    }

    /// Releases the entries below `index`, whose effects the state machine has flushed.
    package func release(group: UInt64, below index: UInt64) throws(JournalError) {
        try addRecord(Record.Tag.release, group, index)
    }

    package func remove(group: UInt64) throws(JournalError) {
        try addRecord(Record.Tag.removed, group)
    }

    package func removeAll() {
        for buffer in buffers[0..<bufferCount] { buffer.removeAll() }
        bufferCount = 0
        byteCountFreeInSector = 0
        records.removeAll(keepingCapacity: true)
        recordCount = 0
        pending = nil
        described = nil
        isFinished = false
        payloadByteCount = 0
        entryCount = 0
    }

    /// Adds a checkpoint that lists the state of all groups. The caller limits its size; the
    /// batch's size limit doesn't apply.
    func addCheckpoint(of groups: [GroupCheckpoint]) {
        for group in groups {
            records.append(Record.Tag.group)
            records.append(number: group.hardState.group)
            records.append(group.isTrusted ? 1 : 0)
            records.append(body: group.hardState)
            records.append(number: group.baseIndex)
            records.append(number: group.baseTerm)
            records.append(number: UInt64(group.runs.count))
            for run in group.runs {
                records.append(number: UInt64(run.count))
                records.append(number: run.term)
            }
            closeRecord()
        }
        records.append(Record.Tag.checkpointEnd)
        records.append(number: UInt64(groups.count))
        closeRecord()
    }

    // MARK: Filling

    private func addRecord(
        _ tag: UInt8, _ first: UInt64, _ second: UInt64? = nil,
        _ third: UInt64? = nil
    ) throws(JournalError) {
        try makeSpace(payload: 0, opaque: 0)
        describePending()
        records.append(tag)
        records.append(number: first)
        if let second { records.append(number: second) }
        if let third { records.append(number: third) }
        closeRecord()
    }

    private func closeRecord() {
        recordCount += 1
        described = nil
    }

    private func describePending() {
        guard let run = pending else { return }
        if let last = described, last.group == run.group, last.term == run.term,
            last.indexNext == run.index
        {
            records.append(Record.Tag.more)
            records.append(run.kind)
            records.append(number: UInt64(run.byteCount))
            records.append(number: UInt64(run.count))
        } else {
            records.append(run, tag: Record.Tag.entries)
        }
        closeRecord()
        described = run
        pending = nil
    }

    private func makeSpace(payload: Int, opaque: Int) throws(JournalError) {
        precondition(!isFinished, "a batch that is being written takes no more records")
        let needed = sectorCount(
            adding: payload, records: opaque + Self.recordByteCountMax)
        guard Sector.wholeBlocks(needed) <= sectorCountMax, payload <= Self.entryByteCountMax else {
            let byteCountMax = sectorCountMax * Sector.byteCount
            guard isEmpty else { throw .batchFull(byteCountMax: byteCountMax) }
            throw .entryTooLarge(byteCount: payload + opaque, byteCountMax: byteCountMax)
        }
    }

    private func sectorCount(adding payload: Int, records added: Int) -> Int {
        let undescribed = pending == nil ? 0 : Self.recordByteCountMax
        return Sector.count(for: payloadByteCount + payload) + 2
            * Sector.count(for: BatchDirectory.fixedByteCount + records.count + undescribed + added)
    }

    private func add(_ payload: RawSpan) {
        payloadByteCount += payload.byteCount
        entryCount += 1
        copyIntoSectors(payload)
    }

    /// Copies bytes into sectors, leaving space for each sector's header.
    private func copyIntoSectors(_ bytes: RawSpan) {
        var offset = 0
        while offset < bytes.byteCount {
            if byteCountFreeInSector == 0 { openSector() }
            // Fetching the buffer costs as much as copying a sector, so its sectors share one fetch.
            let buffer = buffers[bufferCount - 1]
            var free = byteCountFreeInSector
            repeat {
                if free == 0 {
                    buffer.appendZeros(byteCount: SectorHeader.byteCount)
                    free = Sector.payloadByteCount
                }
                let piece = min(free, bytes.byteCount - offset)
                let taken = buffer.append(bytes.extracting(offset..<offset + piece))
                precondition(taken == piece, "buffers hold whole sectors")
                offset += piece
                free -= piece
            } while offset < bytes.byteCount && buffer.byteCountFree > 0
            byteCountFreeInSector = free
        }
    }

    private func openSector() {
        if bufferCount == 0 || buffers[bufferCount - 1].byteCountFree == 0 {
            if bufferCount == buffers.count {
                buffers.append(AlignedBuffer(capacity: Self.bufferByteCount))
            }
            bufferCount += 1
        }
        buffers[bufferCount - 1].appendZeros(byteCount: SectorHeader.byteCount)
        byteCountFreeInSector = Sector.payloadByteCount
    }

    private func closeSector() {
        guard byteCountFreeInSector > 0 else { return }
        buffers[bufferCount - 1].appendZeros(byteCount: byteCountFreeInSector)
        byteCountFreeInSector = 0
    }

    // MARK: Writing

    /// The batch's directory (its records without the entries' payloads), as a reader will find it
    /// on disk.
    var directory: BatchDirectory {
        precondition(isFinished)
        return BatchDirectory(
            records: records, recordCount: recordCount, payloadByteCount: payloadByteCount)
    }

    /// Appends the batch's list of records (its directory) twice, for redundancy, and returns the
    /// batch's sector count. The copies are added only once, even if the batch is written again.
    func finish() -> Int {
        guard !isFinished else { return shape.sectorCount }
        describePending()
        closeSector()
        isFinished = true
        let (payloadSectorCount, directorySectorCount, sectorCount) = shape
        for _ in payloadSectorCount..<sectorCount - 2 * directorySectorCount {
            openSector()
            closeSector()
        }
        let fixed = BatchDirectory.fixedPart(
            recordByteCount: records.count, recordCount: recordCount,
            payloadByteCount: payloadByteCount)
        for _ in 0..<2 {
            copyIntoSectors(unsafe fixed.span.bytes)
            copyIntoSectors(unsafe records.span.bytes)
            closeSector()
        }
        return sectorCount
    }

    private var shape: (payloadSectors: Int, directorySectors: Int, sectorCount: Int) {
        let payload = Sector.count(for: payloadByteCount)
        let directory = Sector.count(for: BatchDirectory.fixedByteCount + records.count)
        return (payload, directory, Sector.wholeBlocks(payload + 2 * directory))
    }

    /// The position of a batch in the journal, and its predecessor.
    struct BatchPosition {
        var sequence: UInt64
        var sequenceBefore: UInt64
        var segment: UInt32
        var sector: Int
        var seeds: SectorChecksumSeeds
    }

    /// Fills in the fields that depend on the batch's position: its predecessor, and the sector
    /// headers and checksums.
    func stamp(_ place: BatchPosition) {
        precondition(isFinished)
        let (_, directorySectorCount, sectorCount) = shape
        let directories = [
            sectorCount - 2 * directorySectorCount, sectorCount - directorySectorCount,
        ]
        var header = SectorHeader(
            sequence: place.sequence, position: 0, sectorCount: sectorCount,
            directorySectorCount: directorySectorCount)
        for buffer in buffers[0..<bufferCount] {
            buffer.withMutableBytes { bytes in
                for start in stride(from: 0, to: bytes.byteCount, by: Sector.byteCount) {
                    if directories[0] == header.position || directories[1] == header.position {
                        let directory = start + SectorHeader.byteCount
                        bytes.store(
                            place.sequenceBefore,
                            at: directory + BatchDirectory.sequenceBeforeOffset)
                        bytes.store(
                            UInt64(place.segment), at: directory + BatchDirectory.segmentOffset)
                    }
                    let seed = place.seeds.seed(of: place.sector + header.position)
                    header.stamp(&bytes, at: start, seed: seed)
                    header.position += 1
                }
            }
        }
        precondition(header.position == sectorCount)
    }
}
