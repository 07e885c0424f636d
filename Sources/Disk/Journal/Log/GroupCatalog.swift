/// The in-memory state of all groups. A batch is applied to it once it is durable, and again, by
/// the same code, when the journal is opened.
struct GroupCatalog {
    /// The maximum number of consecutive lost entries that a group's log tracks. After a longer
    /// gap, the log restarts after the gap. This happens only if whole batches were lost, and then
    /// the groups are already marked as having lost data.
    private static let gapMax: UInt64 = 1 << 20

    private(set) var groups: [UInt64: GroupLog] = [:]
    private(set) var live = SegmentUsage()

    /// Where the batch was found, and which of its sectors are unreadable.
    struct BatchPlacement {
        var segment: UInt32
        var sector: Int
        var sequence: UInt64
        /// The positions of the damaged sectors in the batch, in ascending order.
        var damaged: [Int] = []

        /// Whether the sectors that hold `byteCount` bytes of payload at `offset` are all readable.
        func isIntact(offset: Int, byteCount: Int) -> Bool {
            guard !damaged.isEmpty, byteCount > 0 else { return true }
            let first = offset / Sector.payloadByteCount
            let last = (offset + byteCount - 1) / Sector.payloadByteCount
            return !damaged.contains { first <= $0 && $0 <= last }
        }
    }

    /// The result of applying a batch: whether it held a complete checkpoint, and whether its
    /// directory was malformed.
    struct Outcome {
        var isCheckpoint = false
        var damage: CorruptBatchDirectory?
    }

    mutating func apply(_ directory: BatchDirectory, at placement: BatchPlacement) -> Outcome {
        var outcome = Outcome()
        var offset = 0
        var listed: Set<UInt64> = []
        directory.forEach { record in
            switch record {
            case .entries(let run):
                append(run, at: offset, placement)
                offset += run.count * run.byteCount
            case .restated(let run):
                restate(run, at: offset, placement)
                offset += run.count * run.byteCount
            case .group(let checkpoint):
                listed.insert(checkpoint.hardState.group)
                update(checkpoint.hardState.group) { $0.reconcile(with: checkpoint, &$1) }
            case .checkpointEnd(let groupCount):
                outcome.isCheckpoint = groupCount == listed.count
                for group in groups.keys where !listed.contains(group) { remove(group) }
            default: applyWithoutPayload(record)
            }
        } onDamage: {
            outcome.damage = $0
        }
        return outcome
    }

    private mutating func applyWithoutPayload(_ record: Record) {
        switch record {
        case .hardState(let state):
            update(state.group) { log, _ in
                if log.hardState.incarnation != state.incarnation { log.isTrusted = true }
                log.hardState = state
            }
        case .reset(let group, let index, let term):
            update(group) { $0.reset(index: index, term: term, &$1) }
        case .truncate(let group, let index) where groups[group] != nil:
            update(group) { $0.truncate(from: index, &$1) }
        case .release(let group, let index) where groups[group] != nil:
            update(group) { $0.release(below: index, &$1) }
        // Ignore truncations and releases for a group that doesn't exist.
        case .truncate, .release: break
        case .removed(let group): remove(group)
        case .entries, .restated, .group, .checkpointEnd:
            preconditionFailure("applied where the payload's offset is known")
        }
    }

    private mutating func append(
        _ run: ConsecutiveEntries, at offset: Int, _ placement: BatchPlacement
    ) {
        update(run.group) { log, live in
            if run.index <= log.lastIndex { log.truncate(from: run.index, &live) }
            // A gap in a group's log occurs only after a whole batch was lost.
            if run.index > log.lastIndex + 1 {
                if run.index - log.lastIndex > Self.gapMax {
                    log.reset(index: run.index - 1, term: 0, &live)
                }
                while log.lastIndex + 1 < run.index { log.append(term: 0, .lost, &live) }
            }
            for step in 0..<run.count where run.index + UInt64(step) > log.baseIndex {
                let location = Self.location(of: run, step, at: offset, placement)
                log.append(term: run.term, location, &live)
            }
        }
    }

    private mutating func restate(
        _ run: ConsecutiveEntries, at offset: Int, _ placement: BatchPlacement
    ) {
        update(run.group) { log, live in
            for step in 0..<run.count {
                let index = run.index + UInt64(step)
                let location = Self.location(of: run, step, at: offset, placement)
                guard index > log.baseIndex, log.term(at: index) == run.term, !location.isLost
                else { continue }
                log.relocate(index, to: location, &live)
            }
        }
    }

    private static func location(
        of run: ConsecutiveEntries, _ step: Int, at offset: Int, _ placement: BatchPlacement
    ) -> EntryLocation {
        let offset = offset + step * run.byteCount
        guard placement.isIntact(offset: offset, byteCount: run.byteCount) else { return .lost }
        return EntryLocation(
            segment: placement.segment,
            offset: UInt32(placement.sector * Sector.payloadByteCount + offset),
            sequence: placement.sequence, kind: run.kind, byteCount: run.byteCount)
    }

    private mutating func remove(_ group: UInt64) {
        update(group) { $0.reset(index: 0, term: 0, &$1) }
        groups[group] = nil
    }

    private mutating func update(
        _ group: UInt64, _ body: (inout GroupLog, inout SegmentUsage) -> Void
    ) {
        body(&groups[group, default: GroupLog(group: group)], &live)
    }

    // MARK: Maintenance

    /// Marks an entry as lost because it has become unreadable.
    mutating func lose(group: UInt64, index: UInt64) {
        update(group) { $0.relocate(index, to: .lost, &$1) }
    }

    mutating func distrustAllGroups() {
        for group in groups.keys { groups[group]?.isTrusted = false }
    }

    mutating func forget(segment: UInt32) {
        live.forget(segment)
    }

    /// The checkpoint of all groups. It is sorted, so that the same state gives the same bytes.
    var checkpoint: [GroupCheckpoint] {
        groups.sorted { $0.key < $1.key }.map(\.value.checkpoint)
    }

    var checkpointByteCountMax: Int {
        groups.values.reduce(16) { $0 + $1.checkpointByteCountMax }
    }
}

/// Simulates a batch before it is written. A gap in a log is a bug, and is caught here before it
/// becomes durable.
struct BatchValidator {
    private struct LogIndexBounds {
        var base: UInt64
        var last: UInt64
    }

    private var bounds: [UInt64: LogIndexBounds] = [:]
    /// An upper bound on how much the batch grows the checkpoint of all groups.
    private(set) var checkpointByteCount = 0
    /// Whether the batch creates groups that the catalog doesn't know yet.
    private(set) var createsGroups = false

    init(_ directory: BatchDirectory, over catalog: GroupCatalog) {
        directory.forEach { record in
            switch record {
            case .entries(let run):
                update(run.group, catalog) {
                    precondition($0.base < run.index && run.index <= $0.last + 1, "no gap in a log")
                    $0.last = run.indexNext - 1
                }
                if catalog.groups[run.group]?.runs.last?.term != run.term {
                    checkpointByteCount += GroupLog.termByteCountMax
                }
            case .hardState(let state):
                update(state.group, catalog) { _ in }
                let before = catalog.groups[state.group]?.hardState.opaque.count ?? 0
                checkpointByteCount += max(0, state.opaque.count - before)
            case .reset(let group, let index, _):
                update(group, catalog) { $0 = LogIndexBounds(base: index, last: index) }
            case .truncate(let group, let index):
                update(group, catalog) {
                    precondition($0.base < index, "released entries can't be truncated")
                    $0.last = min($0.last, index - 1)
                }
            case .release(let group, let index):
                update(group, catalog) {
                    precondition(index <= $0.last + 1, "only existing entries can be released")
                    $0.base = max($0.base, index - min(index, 1))
                }
            case .removed(let group):
                bounds[group] = LogIndexBounds(base: 0, last: 0)
                checkpointByteCount -= catalog.groups[group]?.checkpointByteCountMax ?? 0
            case .restated, .group, .checkpointEnd: break
            }
        } onDamage: { _ in
            preconditionFailure("a batch that we built must be readable")
        }
    }

    private mutating func update(
        _ group: UInt64, _ catalog: GroupCatalog, _ body: (inout LogIndexBounds) -> Void
    ) {
        if bounds[group] == nil {
            let log = catalog.groups[group]
            if log == nil {
                checkpointByteCount += GroupLog.checkpointByteCountMin
                createsGroups = true
            }
            bounds[group] = LogIndexBounds(base: log?.baseIndex ?? 0, last: log?.lastIndex ?? 0)
        }
        body(&bounds[group, default: LogIndexBounds(base: 0, last: 0)])
    }
}
