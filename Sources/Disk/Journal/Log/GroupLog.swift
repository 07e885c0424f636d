/// The location of a log entry's payload on disk. It takes only 16 bytes, because one is kept in
/// memory for each entry.
struct EntryLocation: Equatable {
    /// The segment's number, or 0 for an entry whose payload is lost.
    var segment: UInt32
    /// The offset in the segment, not counting sector headers.
    var offset: UInt32
    /// The low 32 bits of the sequence number of the entry's batch. A sector with another sequence
    /// number is stale: the disk lost the write.
    var sequence: UInt32
    private var kindAndByteCount: UInt32

    init(segment: UInt32, offset: UInt32, sequence: UInt64, kind: UInt8, byteCount: Int) {
        self.segment = segment
        self.offset = offset
        self.sequence = UInt32(truncatingIfNeeded: sequence)
        kindAndByteCount = UInt32(kind) << 24 | UInt32(byteCount)
    }

    static let lost = EntryLocation(segment: 0, offset: 0, sequence: 0, kind: 0, byteCount: 0)

    var isLost: Bool { segment == 0 }
    var kind: UInt8 { UInt8(kindAndByteCount >> 24) }
    var byteCount: Int { Int(kindAndByteCount & 0xFF_FFFF) }
}

/// The amount of live data in each segment.
struct SegmentUsage {
    struct EntryAndByteCount: Equatable {
        var entries = 0
        var bytes = 0

        /// An estimate of the space that a copy of the entries takes, with its headers.
        var byteCountOnDisk: Int { bytes + bytes / 8 + 128 * entries }
    }

    private(set) var ofSegment: [UInt32: EntryAndByteCount] = [:]
    private(set) var total = EntryAndByteCount()

    mutating func add(_ location: EntryLocation, _ sign: Int = 1) {
        guard !location.isLost else { return }
        ofSegment[location.segment, default: EntryAndByteCount()].entries += sign
        ofSegment[location.segment, default: EntryAndByteCount()].bytes += sign * location.byteCount
        total.entries += sign
        total.bytes += sign * location.byteCount
    }

    mutating func remove(_ location: EntryLocation) {
        add(location, -1)
    }

    subscript(segment: UInt32) -> EntryAndByteCount {
        ofSegment[segment] ?? EntryAndByteCount()
    }

    mutating func forget(_ segment: UInt32) {
        let count = ofSegment.removeValue(forKey: segment)
        precondition(count?.entries ?? 0 == 0, "only an empty segment can be freed")
    }
}

/// The state of one group: its hard state, and each entry's term and location.
///
/// 1. There is a location for each index in `baseIndex + 1 ... lastIndex`.
/// 2. `runs` has the terms of the same indexes, ascending, each run once.
/// 3. Dropped entries are subtracted from the live counts.
struct GroupLog {
    var hardState: HardState
    /// Whether the group's state is trusted. If false, records may be lost, and the replica must
    /// not vote with this store.
    var isTrusted = true
    private(set) var baseIndex: UInt64 = 0
    private(set) var baseTerm: UInt64 = 0
    private(set) var runs: [TermRun] = []
    private(set) var lostCount = 0
    private var locations: [EntryLocation] = []
    /// The number of locations at the start of the array whose entries were dropped from the log.
    /// They are removed once there are many.
    private var droppedCount = 0

    init(group: UInt64) {
        hardState = HardState(group: group, term: 0, vote: 0, incarnation: 0)
    }

    var count: Int { locations.count - droppedCount }
    var lastIndex: UInt64 { baseIndex + UInt64(count) }

    /// The term of an entry, or nil outside the log. Term 0 means that the term is unknown.
    func term(at index: UInt64) -> UInt64? {
        if index == baseIndex { return baseTerm }
        guard index > baseIndex, index <= lastIndex else { return nil }
        // Binary search: the run of entries that contains the index is in `low..<high`.
        var (low, high) = (0, runs.count)
        while high - low > 1 {
            let middle = (low + high) / 2
            if runs[middle].index <= index { low = middle } else { high = middle }
        }
        return runs[low].term
    }

    func location(at index: UInt64) -> EntryLocation? {
        guard index > baseIndex, index <= lastIndex else { return nil }
        return locations[droppedCount + Int(index - baseIndex - 1)]
    }

    func forEachLocation(_ body: (_ index: UInt64, EntryLocation) -> Void) {
        var index = baseIndex
        for location in locations[droppedCount...] {
            index += 1
            body(index, location)
        }
    }

    /// Appends an entry to the log.
    mutating func append(term: UInt64, _ location: EntryLocation, _ live: inout SegmentUsage) {
        if runs.last?.term != term { runs.append(TermRun(index: lastIndex + 1, term: term)) }
        locations.append(location)
        if location.isLost { lostCount += 1 }
        live.add(location)
    }

    /// Changes a log entry's location on disk. Its index and term stay the same.
    mutating func relocate(_ index: UInt64, to location: EntryLocation, _ live: inout SegmentUsage)
    {
        let position = droppedCount + Int(index - baseIndex - 1)
        lostCount += (location.isLost ? 1 : 0) - (locations[position].isLost ? 1 : 0)
        live.remove(locations[position])
        live.add(location)
        locations[position] = location
    }

    mutating func truncate(from index: UInt64, _ live: inout SegmentUsage) {
        while lastIndex >= index, count > 0 {
            let location = locations.removeLast()
            if location.isLost { lostCount -= 1 }
            live.remove(location)
        }
        while let run = runs.last, run.index > lastIndex { runs.removeLast() }
    }

    mutating func release(below index: UInt64, _ live: inout SegmentUsage) {
        guard index > baseIndex + 1 else { return }
        let base = min(index - 1, lastIndex)
        baseTerm = term(at: base) ?? 0
        let dropped = Int(base - baseIndex)
        for location in locations[droppedCount..<droppedCount + dropped] {
            if location.isLost { lostCount -= 1 }
            live.remove(location)
        }
        droppedCount += dropped
        baseIndex = base
        let runsBelow = runs.firstIndex { $0.index > base + 1 } ?? runs.count
        runs.removeFirst(max(0, runsBelow - 1))
        if count == 0 { runs.removeAll() } else { runs[0].index = base + 1 }
        if droppedCount > 1024 && droppedCount > locations.count / 2 {
            locations.removeFirst(droppedCount)
            droppedCount = 0
        }
    }

    mutating func reset(index: UInt64, term: UInt64, _ live: inout SegmentUsage) {
        truncate(from: baseIndex + 1, &live)
        locations.removeAll()
        droppedCount = 0
        baseIndex = index
        baseTerm = term
    }

    var checkpoint: GroupCheckpoint {
        var ends = runs.dropFirst().map(\.index)
        ends.append(lastIndex + 1)
        return GroupCheckpoint(
            isTrusted: isTrusted, hardState: hardState, baseIndex: baseIndex, baseTerm: baseTerm,
            runs: zip(runs, ends).map { (count: Int($1 - $0.index), term: $0.term) })
    }

    /// The checkpoint space reserved for each group from its creation, enough for three members and
    /// some terms. So the groups that a journal has accepted can't outgrow the checkpoint later.
    static let checkpointByteCountMin = 384
    /// The most bytes that one more term in a group's log adds to a checkpoint.
    static let termByteCountMax = 20

    /// An upper bound on this group's size in a checkpoint.
    var checkpointByteCountMax: Int {
        max(
            Self.checkpointByteCountMin,
            96 + hardState.opaque.count + Self.termByteCountMax * runs.count)
    }

    /// Makes the log match a checkpoint. Entries with the same index and term keep their locations.
    /// The others count as lost, unless they are found elsewhere later.
    mutating func reconcile(with checkpoint: GroupCheckpoint, _ live: inout SegmentUsage) {
        hardState = checkpoint.hardState
        isTrusted = checkpoint.isTrusted
        guard self.checkpoint != checkpoint else { return }
        let before = self
        reset(index: checkpoint.baseIndex, term: checkpoint.baseTerm, &live)
        for run in checkpoint.runs {
            for _ in 0..<run.count {
                let index = lastIndex + 1
                let isSame = index > before.baseIndex && before.term(at: index) == run.term
                append(term: run.term, isSame ? before.location(at: index) ?? .lost : .lost, &live)
            }
        }
    }
}
