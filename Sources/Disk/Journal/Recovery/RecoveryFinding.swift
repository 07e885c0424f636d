/// A problem that was found while opening a journal, for the operator. `RecoveredGroup` has the
/// consequences for each group. Damaged data is never returned as good.
package enum RecoveryFinding: Equatable, Sendable, CustomStringConvertible {
    /// The end of a batch that a crash interrupted. It was never acknowledged.
    case tornTail(file: String, sector: Int)
    case damagedSectors(file: String, sector: Int, count: Int)
    /// A batch's list of records is unreadable. Any group may have lost data, unless a later
    /// checkpoint lists the state of all groups again.
    case lostBatch(file: String, sector: Int)
    /// A later batch shows that batches were written here, but they are missing.
    case missingBatches(file: String, sector: Int)
    case missingSegments(first: UInt32, last: UInt32)
    case damagedHeader(file: String)
    case emptyFile(file: String)
    case wrongSize(file: String, byteCount: Int, expected: Int)
    case damagedSpare(file: String)
    case unknownFile(name: String)

    package var description: String {
        switch self {
        case .tornTail(let file, let sector):
            "\(file): a crash interrupted the batch at sector \(sector); it was discarded, and "
                + "had never been acknowledged"
        case .damagedSectors(let file, let sector, let count):
            "\(file): the batch at sector \(sector) has \(count) damaged sectors; "
                + "check the disk (dmesg, smartctl)"
        case .lostBatch(let file, let sector):
            "\(file): a batch at sector \(sector) is damaged and its contents are unknown; check "
                + "the disk (dmesg, smartctl)"
        case .missingBatches(let file, let sector):
            "\(file): batches before sector \(sector) are missing; check the disk"
        case .missingSegments(let first, let last):
            "segments \(first) to \(last) are missing; if they were moved, stop the node and put "
                + "them back"
        case .damagedHeader(let file): "\(file): the header is damaged; check the disk"
        case .emptyFile(let file): "\(file) is empty; something outside the node emptied it"
        case .wrongSize(let file, let byteCount, let expected):
            "\(file) has \(byteCount) bytes instead of \(expected); something outside the node "
                + "changed its size"
        case .damagedSpare(let file): "\(file) was not usable as a spare, and was removed"
        case .unknownFile(let name): "\(name) does not belong here, and is left alone"
        }
    }

    /// Whether an operator should investigate. A torn tail is normal after a power cut.
    package var isAlarming: Bool {
        if case .tornTail = self { false } else { true }
    }
}

/// A run of entries whose payloads are lost. Only their indexes and term are known.
package struct LostEntries: Equatable, Sendable {
    package var index: UInt64
    package var count: UInt64
    /// The entries' term, or 0 if it is unknown too. That happens only in groups that may have lost
    /// whole records.
    package var term: UInt64
}

/// Entries from `index` on, up to the next run, have this term.
package struct TermRun: Equatable, Sendable {
    package var index: UInt64
    package var term: UInt64

    package init(index: UInt64, term: UInt64) {
        self.index = index
        self.term = term
    }
}

/// A group's state, as recovered by opening the journal.
package struct RecoveredGroup: Equatable, Sendable {
    package var hardState: HardState
    /// Whether the state is trusted. If false, the hard state and entries may be older than what
    /// this node has promised. The replica must not vote or acknowledge with this store. It gets a
    /// new incarnation, and fetches its log from its peers.
    package var isTrusted: Bool
    /// The log begins after this index. Entries up to it were released or are in a snapshot.
    package var baseIndex: UInt64
    package var baseTerm: UInt64
    package var lastIndex: UInt64
    /// The terms of the entries, run by run.
    package var terms: [TermRun]
    /// The lost entries, which must be fetched from peers and passed to `Batch.repair`.
    package var lost: [LostEntries]
}

/// The state that was recovered by opening the journal. A group that isn't listed has no state: it
/// is new, or its data is lost. Either way its replica begins without a vote.
package struct Recovery: Equatable, Sendable {
    package var groups: [RecoveredGroup]
    /// False if the journal may have lost whole groups, or newer records of known groups. Also
    /// false before the first batch is durable.
    package var isTrusted: Bool
    /// The sequence of the last batch that was found; 0 if there is none.
    package var sequenceLast: UInt64
    package var findings: [RecoveryFinding]
}

extension GroupLog {
    var recovered: RecoveredGroup {
        RecoveredGroup(
            hardState: hardState, isTrusted: isTrusted, baseIndex: baseIndex, baseTerm: baseTerm,
            lastIndex: lastIndex, terms: runs,
            lost: lostCount == 0 ? [] : lost)
    }

    private var lost: [LostEntries] {
        var lost: [LostEntries] = []
        var index = baseIndex + 1
        while index <= lastIndex {
            defer { index += 1 }
            guard location(at: index)?.isLost == true, let term = term(at: index) else { continue }
            if let last = lost.last, last.term == term, last.index + last.count == index {
                lost[lost.count - 1].count += 1
            } else {
                lost.append(LostEntries(index: index, count: 1, term: term))
            }
        }
        return lost
    }
}
