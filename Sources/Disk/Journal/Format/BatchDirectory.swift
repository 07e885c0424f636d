/// The contents of a batch, except for the entries' payloads. The directory is stored twice at the
/// end of the batch. So one damaged sector loses at most the payloads in it. The identities of
/// those entries, and every term and vote, survive.
///
///      0           4               8            16        24          28     32
///      +-----------+---------------+------------+---------+-----------+------+---------
///      | byteCount | payload bytes | sequence   | segment | records   | 0    | records
///      | u32       | u32           | before u64 | u64     | count u32 | u32  |
///      +-----------+---------------+------------+---------+-----------+------+---------
///
/// Integers are little-endian. `byteCount` counts from offset 0. "Sequence before" is the sequence
/// number of the previous durable batch. So batches form a chain, and a missing batch is detected.
/// Each record is a tag byte and then unsigned LEB128 numbers, except for opaque bytes, which
/// follow their length unencoded:
///
///      1 entries     group term index kind byteCount count   `count` entries of equal size
///      2 more        kind byteCount count                    continues the previous group and term
///      3 restated    group term index kind byteCount count   existing entries at a new location
///      4 hard state  group term vote incarnation length bytes
///      5 reset       group index term                        the log is empty and restarts here
///      6 truncate    group index                             entries from index on are gone
///      7 release     group index                             entries below index aren't needed
///      8 removed     group
///      9 group       group trusted term vote incarnation length bytes
///                    base-index base-term count runs, per run: entries term
///     10 checkpoint  groups                                  ends the list of all groups
///
/// Payloads are stored at the start of the batch in the order of their records.
struct BatchDirectory {
    static let fixedByteCount = 32
    static let sequenceBeforeOffset = 8
    static let segmentOffset = 16

    let payloadByteCount: Int
    let sequenceBefore: UInt64
    let segment: UInt64
    private let recordCount: Int
    private let bytes: [UInt8]

    /// Parses a directory from the payloads of its sectors, including the zero padding.
    init(_ bytes: [UInt8]) throws(CorruptBatchDirectory) {
        let span = unsafe bytes.span.bytes
        guard span.byteCount >= Self.fixedByteCount, Int(span.uint32(at: 0)) <= span.byteCount,
            span.uint32(at: 0) >= Self.fixedByteCount
        else { throw CorruptBatchDirectory() }
        payloadByteCount = Int(span.uint32(at: 4))
        sequenceBefore = span.uint64(at: 8)
        segment = span.uint64(at: 16)
        recordCount = Int(span.uint32(at: 24))
        self.bytes = Array(bytes[Self.fixedByteCount..<Int(span.uint32(at: 0))])
    }

    /// Creates the directory (list of records) of a batch that is still in memory, whose
    /// predecessor isn't known yet.
    init(records: [UInt8], recordCount: Int, payloadByteCount: Int) {
        self.payloadByteCount = payloadByteCount
        self.recordCount = recordCount
        sequenceBefore = 0
        segment = 0
        bytes = records
    }

    /// Encodes the directory's fixed-size header. The previous batch's sequence number and the
    /// segment are filled in when the batch is written.
    static func fixedPart(recordByteCount: Int, recordCount: Int, payloadByteCount: Int) -> [UInt8]
    {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(fixedByteCount)
        bytes.append(fixed: UInt32(fixedByteCount + recordByteCount))
        bytes.append(fixed: UInt32(payloadByteCount))
        bytes.append(fixed: UInt64(0))
        bytes.append(fixed: UInt64(0))
        bytes.append(fixed: UInt32(recordCount))
        bytes.append(fixed: UInt32(0))
        return bytes
    }

    /// Whether the batch has no records. Such a batch is a seal: it proves that all earlier batches
    /// are complete.
    var isEmpty: Bool { recordCount == 0 }

    func forEach<Failure: Error>(
        _ body: (Record) throws(Failure) -> Void,
        onDamage: (CorruptBatchDirectory) throws(Failure) -> Void
    ) throws(Failure) {
        var reader = RecordReader(bytes: bytes)
        for _ in 0..<recordCount {
            let record: Record
            do { record = try reader.next() } catch { return try onDamage(error) }
            try body(record)
        }
        if !reader.isAtEnd { try onDamage(CorruptBatchDirectory()) }
    }
}

/// The error for a batch whose sectors pass their checksums, but whose directory can't be parsed.
struct CorruptBatchDirectory: Error, Equatable {}

enum Record: Equatable {
    case entries(ConsecutiveEntries)
    case restated(ConsecutiveEntries)
    case hardState(HardState)
    case reset(group: UInt64, index: UInt64, term: UInt64)
    case truncate(group: UInt64, from: UInt64)
    case release(group: UInt64, below: UInt64)
    case removed(group: UInt64)
    case group(GroupCheckpoint)
    case checkpointEnd(groupCount: Int)

    enum Tag {
        static let entries: UInt8 = 1
        static let more: UInt8 = 2
        static let restated: UInt8 = 3
        static let hardState: UInt8 = 4
        static let reset: UInt8 = 5
        static let truncate: UInt8 = 6
        static let release: UInt8 = 7
        static let removed: UInt8 = 8
        static let group: UInt8 = 9
        static let checkpointEnd: UInt8 = 10
    }
}

/// Consecutive entries of one group that differ only in their payloads.
struct ConsecutiveEntries: Equatable {
    var group: UInt64
    var term: UInt64
    /// The index of the first entry.
    var index: UInt64
    var kind: UInt8
    /// The size of each payload.
    var byteCount: Int
    var count: Int

    var indexNext: UInt64 { index + UInt64(count) }
}

/// A group's state in a segment's checkpoint. With it, no earlier segment is needed to restore that
/// state.
struct GroupCheckpoint: Equatable {
    var isTrusted: Bool
    var hardState: HardState
    var baseIndex: UInt64
    var baseTerm: UInt64
    var runs: [(count: Int, term: UInt64)]

    static func == (left: Self, right: Self) -> Bool {
        left.isTrusted == right.isTrusted && left.hardState == right.hardState
            && left.baseIndex == right.baseIndex && left.baseTerm == right.baseTerm
            && left.runs.elementsEqual(right.runs, by: ==)
    }
}

private struct RecordReader {
    let bytes: [UInt8]
    private var offset = 0
    /// The previous run of log entries, whose group and term a `more` record reuses.
    private var last: ConsecutiveEntries?

    init(bytes: [UInt8]) {
        self.bytes = bytes
    }

    var isAtEnd: Bool { offset == bytes.count }

    mutating func next() throws(CorruptBatchDirectory) -> Record {
        switch try byte() {
        case Record.Tag.entries:
            let run = try entryRun()
            last = run
            return .entries(run)
        case Record.Tag.more:
            guard var run = last else { throw CorruptBatchDirectory() }
            run.index = run.indexNext
            run.kind = try byte()
            run.byteCount = try count()
            run.count = try count()
            last = run
            return .entries(run)
        case Record.Tag.restated: return .restated(try entryRun())
        case Record.Tag.hardState:
            return .hardState(try hardState(group: try number()))
        case Record.Tag.reset:
            return .reset(group: try number(), index: try number(), term: try number())
        case Record.Tag.truncate: return .truncate(group: try number(), from: try number())
        case Record.Tag.release: return .release(group: try number(), below: try number())
        case Record.Tag.removed: return .removed(group: try number())
        case Record.Tag.group: return .group(try group())
        case Record.Tag.checkpointEnd: return .checkpointEnd(groupCount: try count())
        default: throw CorruptBatchDirectory()
        }
    }

    private mutating func entryRun() throws(CorruptBatchDirectory) -> ConsecutiveEntries {
        ConsecutiveEntries(
            group: try number(), term: try number(), index: try number(), kind: try byte(),
            byteCount: try count(), count: try count())
    }

    private mutating func hardState(group: UInt64) throws(CorruptBatchDirectory) -> HardState {
        HardState(
            group: group, term: try number(), vote: try number(), incarnation: try number(),
            opaque: try opaque())
    }

    private mutating func group() throws(CorruptBatchDirectory) -> GroupCheckpoint {
        let group = try number()
        let isTrusted = try byte() == 1
        let hardState = try hardState(group: group)
        let (baseIndex, baseTerm) = (try number(), try number())
        let runCount = try count()
        var runs: [(count: Int, term: UInt64)] = []
        for _ in 0..<runCount { runs.append((count: try count(), term: try number())) }
        return GroupCheckpoint(
            isTrusted: isTrusted, hardState: hardState, baseIndex: baseIndex, baseTerm: baseTerm,
            runs: runs)
    }

    private mutating func byte() throws(CorruptBatchDirectory) -> UInt8 {
        guard offset < bytes.count else { throw CorruptBatchDirectory() }
        defer { offset += 1 }
        return bytes[offset]
    }

    private mutating func number() throws(CorruptBatchDirectory) -> UInt64 {
        var value: UInt64 = 0
        for shift in stride(from: 0, to: 64, by: 7) {
            let byte = try byte()
            let part = UInt64(byte & 0x7F)
            guard (part << shift) >> shift == part else { throw CorruptBatchDirectory() }
            value |= part << shift
            if byte < 0x80 { return value }
        }
        throw CorruptBatchDirectory()
    }

    /// Reads a number from the directory, and converts it to an `Int` count.
    private mutating func count() throws(CorruptBatchDirectory) -> Int {
        let value = try number()
        guard value <= UInt32.max else { throw CorruptBatchDirectory() }
        return Int(value)
    }

    private mutating func opaque() throws(CorruptBatchDirectory) -> [UInt8] {
        let length = try count()
        guard length <= bytes.count - offset else { throw CorruptBatchDirectory() }
        defer { offset += length }
        return Array(bytes[offset..<offset + length])
    }
}

extension [UInt8] {
    mutating func append(number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        append(UInt8(rest))
    }

    mutating func append(fixed value: some FixedWidthInteger & UnsignedInteger) {
        for shift in stride(from: 0, to: value.bitWidth, by: 8) {
            append(UInt8(truncatingIfNeeded: value >> shift))
        }
    }

    mutating func append(_ run: ConsecutiveEntries, tag: UInt8) {
        append(tag)
        append(number: run.group)
        append(number: run.term)
        append(number: run.index)
        append(run.kind)
        append(number: UInt64(run.byteCount))
        append(number: UInt64(run.count))
    }

    mutating func append(body state: HardState) {
        append(number: state.term)
        append(number: state.vote)
        append(number: state.incarnation)
        append(number: UInt64(state.opaque.count))
        append(contentsOf: state.opaque)
    }
}
