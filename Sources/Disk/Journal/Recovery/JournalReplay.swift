internal import World

/// Reads segments in order and rebuilds their state.
///
/// With `last` as the sequence of the last good batch, the next sector is one of these:
/// - **new**: intact, with a sequence above `last`;
/// - **old**: zeros, or intact with a sequence up to `last`. It was left by an earlier use of the
///   file, or by a batch that was torn in an earlier crash;
/// - **damaged**: anything else.
///
/// A batch is written only after the previous one is durable, so only the last batch can be
/// unfinished.
/// - If it has an old sector, it is *torn*: its sync never returned, so it wasn't acknowledged.
/// - If all its sectors are new or damaged, it is *damaged*, and may have been acknowledged.
///
/// A batch with a successor was durable, and is never torn. Opening the journal overwrites a torn
/// batch with a batch of a higher sequence, so its remains count as old.
struct JournalReplay {
    private let folder: String
    private let window: AlignedBuffer
    private let block = AlignedBuffer(capacity: SegmentHeader.byteCount)

    private(set) var catalog = GroupCatalog()
    var findings: [RecoveryFinding] = []
    /// The sequence of the last accepted batch. Nil before the first batch.
    private(set) var sequenceLast: UInt64?
    /// The highest batch sequence number in any sector that could be mistaken for newly written
    /// data.
    private(set) var sequenceSeen: UInt64 = 0
    /// Whether the replayed state is known to be complete. It is false after a whole batch was
    /// lost, until a checkpoint lists the state of all groups again.
    private(set) var isTrusted = false

    /// The damaged place where a batch may have been lost. A later batch can prove that none was.
    private var doubt: (file: String, sector: Int)?

    /// The sector for the next batch, in the segment that was read last.
    private(set) var tail = Sector.first
    private(set) var hasCheckpoint = false
    private var hasBatch = false
    /// Whether the space after the last good batch holds damaged sectors or the remains of a torn
    /// batch.
    private(set) var isTailDirty = false
    /// Damaged blocks after the last good batch. They hold no data. But if a batch ended right
    /// before one, the next `open` would mistake it for a damaged batch.
    private(set) var blocksToClear: Set<Int> = []
    /// Data was permanently lost in this file, so nothing more is written to it.
    private(set) var isDamaged = false
    /// The last batch, if it is complete: its position, and whether it is a seal (an empty batch
    /// that confirms the earlier ones).
    private(set) var lastBatch: (sector: Int, sectorCount: Int, isSeal: Bool)?

    init(folder: String, window: AlignedBuffer) {
        self.folder = folder
        self.window = window
    }

    mutating func read(_ segment: Segment, isNewest: Bool) throws(FileError) {
        var reader = SectorReader(segment, window: window, block: block)
        tail = Sector.first
        (hasCheckpoint, hasBatch, isTailDirty, isDamaged, lastBatch) = (
            false, false, false, false, nil
        )
        blocksToClear = []
        var isAtEnd = false
        while !isAtEnd && tail < segment.sectorCount {
            if let batch = try wholeBatch(at: tail, segment, &reader) {
                accept(batch, segment, damaged: [])
            } else {
                isAtEnd = try !skipDamage(segment, isNewest: isNewest, &reader)
            }
        }
        if !hasBatch && !segment.isReusable { doubt = (path(segment), tail) }
    }

    /// Finishes the replay. Call this after all segments are read.
    mutating func end() {
        guard let doubt else { return }
        findings.append(.lostBatch(file: doubt.file, sector: doubt.sector))
        isTrusted = false
        isDamaged = true
    }

    // MARK: Good batches

    private struct RecoveredBatch {
        var header: SectorHeader
        /// The batch's list of records. Nil if both of its copies on disk are damaged.
        var directory: BatchDirectory?
    }

    private func floor(of segment: Segment) -> UInt64 {
        max(sequenceLast ?? 0, segment.sequenceFirst - 1)
    }

    private mutating func wholeBatch(
        at sector: Int, _ segment: Segment, _ reader: inout SectorReader
    ) throws(FileError) -> RecoveredBatch? {
        guard case .intact(let first) = try reader.sector(at: sector),
            first.sequence > floor(of: segment), first.position == 0,
            sector + first.sectorCount <= segment.sectorCount
        else { return nil }
        var expected = first
        var bytes: [UInt8] = []
        for position in 0..<first.sectorCount {
            expected.position = position
            guard try reader.sector(at: sector + position) == .intact(expected) else { return nil }
            if position >= first.sectorCount - first.directorySectorCount {
                reader.appendPayload(
                    of: sector + position, 0..<Sector.payloadByteCount, to: &bytes)
            }
        }
        return RecoveredBatch(header: first, directory: readable(bytes, first, segment))
    }

    private func readable(_ bytes: [UInt8], _ header: SectorHeader, _ segment: Segment)
        -> BatchDirectory?
    {
        guard let directory = try? BatchDirectory(bytes),
            directory.segment == UInt64(segment.number),
            Sector.count(for: directory.payloadByteCount) + 2 * header.directorySectorCount
                <= header.sectorCount
        else { return nil }
        return directory
    }

    private mutating func accept(_ batch: RecoveredBatch, _ segment: Segment, damaged: [Int]) {
        let header = batch.header
        sequenceSeen = max(sequenceSeen, header.sequence)
        hasBatch = true
        let sector = tail
        tail += header.sectorCount
        guard let directory = batch.directory else {
            sequenceLast = header.sequence
            lastBatch = nil
            return loseBatch(segment, at: sector)
        }
        if let sequenceLast, directory.sequenceBefore != sequenceLast {
            findings.append(.missingBatches(file: path(segment), sector: sector))
            isTrusted = false
        }
        sequenceLast = header.sequence
        doubt = nil
        let placement = GroupCatalog.BatchPlacement(
            segment: segment.number, sector: sector, sequence: header.sequence, damaged: damaged)
        let outcome = catalog.apply(directory, at: placement)
        if outcome.damage != nil { loseBatch(segment, at: sector) }
        if outcome.isCheckpoint {
            isTrusted = true
            hasCheckpoint = true
        }
        lastBatch = nil
        if damaged.isEmpty {
            lastBatch = (sector, header.sectorCount, isSeal: directory.isEmpty)
        }
    }

    private mutating func loseBatch(_ segment: Segment, at sector: Int) {
        findings.append(.lostBatch(file: path(segment), sector: sector))
        isTrusted = false
        isDamaged = true
    }

    private func path(_ segment: Segment) -> String { "\(folder)/\(segment.name)" }

    // MARK: Torn tails and damage

    /// The result of scanning a segment from the end of its last good batch to the end of the file.
    private struct TailScan {
        /// The sector header of the latest batch whose write began right after the last good batch.
        var begun: SectorHeader?
        /// The sector at which a later batch begins.
        var laterStart: Int?
        /// How many sectors in the first block after the last good batch are zeros or left from
        /// earlier writes.
        var oldCountInBlock = 0
        var damagedBlocks: Set<Int> = []
    }

    /// Skips the damaged sectors after the last good batch. Returns false at the end of the
    /// segment's batches.
    private mutating func skipDamage(
        _ segment: Segment, isNewest: Bool, _ reader: inout SectorReader
    ) throws(FileError) -> Bool {
        let survey = try survey(segment, &reader)
        let isTail = isNewest && survey.laterStart == nil
        if let begun = survey.begun {
            let missing = try missing(of: begun, &reader)
            if isTail && missing.hasOld {
                findings.append(.tornTail(file: path(segment), sector: tail))
                isTailDirty = true
                blocksToClear = survey.damagedBlocks
                return false
            }
            let directory = try directory(of: begun, segment, &reader)
            findings.append(
                .damagedSectors(
                    file: path(segment), sector: tail, count: missing.positions.count))
            accept(
                RecoveredBatch(header: begun, directory: directory), segment,
                damaged: missing.positions)
            return true
        }
        if let laterStart = survey.laterStart {
            // These sectors are unrecoverable. The next batch shows whether a batch was lost here.
            findings.append(
                .damagedSectors(file: path(segment), sector: tail, count: laterStart - tail))
            tail = laterStart
            return true
        }
        // A block whose sectors are all damaged may have been a batch.
        if survey.oldCountInBlock == 0 { doubt = (path(segment), tail) }
        blocksToClear = survey.damagedBlocks
        return false
    }

    private mutating func survey(_ segment: Segment, _ reader: inout SectorReader)
        throws(FileError) -> TailScan
    {
        let floor = floor(of: segment)
        var survey = TailScan()
        for sector in tail..<segment.sectorCount {
            switch try reader.sector(at: sector) {
            case .intact(let header) where header.sequence > floor:
                sequenceSeen = max(sequenceSeen, header.sequence)
                let start = sector - header.position
                if start == tail, start + header.sectorCount <= segment.sectorCount {
                    if header.sequence > survey.begun?.sequence ?? 0 { survey.begun = header }
                } else if start > tail {
                    survey.laterStart = min(survey.laterStart ?? start, start)
                }
            case .intact, .zero:
                if sector < tail + Sector.countInBlock { survey.oldCountInBlock += 1 }
            case .damaged: survey.damagedBlocks.insert(sector / Sector.countInBlock)
            }
        }
        survey.begun?.position = 0
        return survey
    }

    /// The missing sectors of the batch after the last good one, and whether any of them still
    /// holds older data, which shows a torn write.
    private mutating func missing(of batch: SectorHeader, _ reader: inout SectorReader)
        throws(FileError) -> (positions: [Int], hasOld: Bool)
    {
        var positions: [Int] = []
        var hasOld = false
        for position in 0..<batch.sectorCount {
            let sector = try reader.sector(at: tail + position)
            if case .intact(let header) = sector, header.sequence == batch.sequence { continue }
            positions.append(position)
            if sector != .damaged { hasOld = true }
        }
        return (positions, hasOld)
    }

    /// Assembles a batch's directory (its list of records) from the intact sectors of its two
    /// identical copies.
    private mutating func directory(
        of batch: SectorHeader, _ segment: Segment, _ reader: inout SectorReader
    ) throws(FileError) -> BatchDirectory? {
        var bytes: [UInt8] = []
        for part in 0..<batch.directorySectorCount {
            let last = tail + batch.sectorCount - batch.directorySectorCount + part
            var isFound = false
            for sector in [last, last - batch.directorySectorCount] where !isFound {
                guard case .intact(let header) = try reader.sector(at: sector),
                    header.sequence == batch.sequence
                else { continue }
                reader.appendPayload(of: sector, 0..<Sector.payloadByteCount, to: &bytes)
                isFound = true
            }
            guard isFound else { return nil }
        }
        return readable(bytes, batch, segment)
    }
}
