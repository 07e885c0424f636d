/// A member's log as the core sees it: all terms, the latest entries, the memberships, and the
/// durable index.
///
/// Invariants:
/// 1. `base.index <= durable <= last`.
/// 2. Entries that are not durable are in the window.
/// 3. A completed write makes only those entries count as durable that have stayed in the log since
///    the write began. So truncation also shortens the outstanding writes.
struct Log: Hashable, Sendable {
    private(set) var base: LogBase
    private(set) var terms: TermRuns
    private(set) var window: EntryWindow
    /// The memberships from the base on, in ascending order. Never empty, because the base has one.
    private(set) var memberships: [IndexedMembership]
    /// Every entry up to this index survives a crash, in this member's log or in its state.
    private(set) var durable: LogIndex
    private var outstanding: [PendingWrite] = []
    private var sizes: LogSizeEstimator

    private struct PendingWrite: Hashable, Sendable {
        let number: WriteSequenceNumber
        /// The last index that this write makes durable.
        var last: LogIndex
        let startedAtTick: Int
    }

    init(_ restart: InitialState) {
        base = restart.base
        terms = TermRuns(
            baseIndex: restart.base.index, baseTerm: restart.base.term, runs: restart.runs,
            lastIndex: restart.lastIndex)
        window = EntryWindow(first: restart.lastIndex + 1)
        memberships =
            [
                IndexedMembership(
                    index: restart.base.membershipIndex, membership: restart.base.membership)
            ] + restart.memberships
        durable = restart.lastIndex
        sizes = LogSizeEstimator(
            first: restart.base.index, last: restart.lastIndex, byteCount: restart.logByteCount,
            spacing: max(1, restart.settings.keptByteCount / 16))
    }

    var last: LogIndex { terms.lastIndex }
    var lastTerm: Term { terms.lastTerm }
    var membership: IndexedMembership { memberships[memberships.count - 1] }
    var byteCount: Int { sizes.byteCount(after: base.index) }

    func term(at index: LogIndex) -> Term? { terms.term(at: index) }

    func contains(_ index: LogIndex, _ term: Term) -> Bool { terms.term(at: index) == term }

    func membership(asOf index: LogIndex) -> IndexedMembership {
        // The first membership is the base's, and indexes before the base are never looked up.
        memberships.last { $0.index <= index } ?? memberships[0]
    }

    /// The index, term and membership at which the log would begin if it were compacted through
    /// `index`.
    func base(at index: LogIndex) -> LogBase? {
        guard let term = term(at: index) else { return nil }
        let placed = membership(asOf: index)
        return LogBase(
            index: index, term: term, membership: placed.membership, membershipIndex: placed.index)
    }

    /// The index that is followed by about `byteCount` bytes of the log.
    func index(leaving byteCount: Int) -> LogIndex { sizes.index(leaving: byteCount) }

    func byteCount(after index: LogIndex) -> Int { sizes.byteCount(after: index) }

    /// Records the log's size about every `byteCount` bytes from now on. This spacing is the
    /// precision with which `index(leaving:)` converts a size to a log index.
    mutating func measure(every byteCount: Int) { sizes.spacing = max(1, byteCount) }

    // MARK: Changes

    /// Appends entries and returns their size in bytes. They must follow the last entry, and their
    /// terms must not descend.
    @discardableResult
    mutating func append(_ entries: Entries) -> Int {
        guard let first = entries.first, let last = entries.last else { return 0 }
        precondition(first.index == self.last + 1, "\(first.index) does not follow \(self.last)")
        precondition(first.term >= lastTerm, "term \(first.term) after \(lastTerm)")
        var byteCount = 0
        if first.term == last.term {
            terms.append(through: last.index, term: last.term)
            for entry in entries { byteCount += note(entry) }
        } else {
            for entry in entries {
                terms.append(through: entry.index, term: entry.term)
                byteCount += note(entry)
            }
        }
        window.append(entries, byteCount: byteCount)
        sizes.append(through: last.index, byteCount: byteCount)
        return byteCount
    }

    private mutating func note(_ entry: Entry) -> Int {
        if case .membership(let membership) = entry.payload {
            memberships.append(IndexedMembership(index: entry.index, membership: membership))
        }
        return entry.byteCount
    }

    /// Removes `first` and all later entries. Membership changes among them are undone.
    mutating func truncate(from first: LogIndex) {
        precondition(first > base.index, "truncation from \(first) into base \(base.index)")
        terms.truncate(from: first)
        sizes.truncate(from: first, byteCount: window.truncate(from: first))
        while memberships.count > 1, let placed = memberships.last, placed.index >= first {
            memberships.removeLast()
        }
        durable = min(durable, first - 1)
        for position in outstanding.indices {  // Invariant 3: truncation shortens pending writes.
            outstanding[position].last = min(outstanding[position].last, first - 1)
        }
    }

    /// Removes all entries through `base`, which must be in the log, and durable in the log or in
    /// the state.
    mutating func compact(to base: LogBase) {
        self.base = base
        // Invariant 1: the durable index is never below the start of the log.
        durable = max(durable, base.index)
        terms.compact(through: base.index, term: base.term)
        window.evict(through: base.index, keeping: 0)
        sizes.compact(through: base.index)
        compactMemberships()
    }

    /// Restarts the log after a snapshot whose last entry is not in the log.
    mutating func replace(by base: LogBase) {
        self.base = base
        terms = TermRuns(baseIndex: base.index, baseTerm: base.term, lastIndex: base.index)
        window.removeAll(next: base.index + 1)
        memberships = [IndexedMembership(index: base.membershipIndex, membership: base.membership)]
        // The snapshot's last entry counts as durable, because a restart finds the installed state.
        durable = base.index
        // Invariant 3: a pending write covers no entry of the new log.
        for position in outstanding.indices { outstanding[position].last = .zero }
        sizes = LogSizeEstimator(
            first: base.index, last: base.index, byteCount: 0, spacing: sizes.spacing)
    }

    private mutating func compactMemberships() {
        let placed = IndexedMembership(index: base.membershipIndex, membership: base.membership)
        memberships.removeAll { $0.index <= base.index }
        memberships.insert(placed, at: 0)
    }

    // MARK: Durability

    /// Records a write that was handed out. Once it completes, the current log is durable.
    mutating func wrote(_ number: WriteSequenceNumber, atTick tick: Int) {
        outstanding.append(PendingWrite(number: number, last: last, startedAtTick: tick))
    }

    /// Returns whether more of the log is durable than before.
    mutating func persisted(through number: WriteSequenceNumber) -> Bool {
        let before = durable
        let done = outstanding.firstIndex { $0.number > number } ?? outstanding.count
        if done > 0 { durable = max(durable, outstanding[done - 1].last) }
        outstanding.removeFirst(done)
        return durable > before
    }

    var oldestOutstandingTick: Int? { outstanding.first?.startedAtTick }

    /// Evicts durable entries from memory down to `byteCountMax`. Other entries stay in addition.
    mutating func trimCache(toByteCount byteCountMax: Int) {
        guard window.byteCount > byteCountMax else { return }
        window.evict(through: durable, keeping: byteCountMax)
    }
}

/// Estimates how many bytes of the log follow an index, for compaction. Keeps one mark for every
/// `spacing` bytes, and is exact to within that.
private struct LogSizeEstimator: Hashable, Sendable {
    private struct CumulativeSizeSample: Hashable, Sendable {
        var index: LogIndex
        /// The size of all entries ever appended through `index`.
        var total: Int
    }

    var spacing: Int
    /// Samples of the log's cumulative size, in ascending order. The first is at or before the
    /// start of the log.
    private var marks: [CumulativeSizeSample]
    private var end: CumulativeSizeSample

    init(first: LogIndex, last: LogIndex, byteCount: Int, spacing: Int) {
        self.spacing = spacing
        marks = [CumulativeSizeSample(index: first, total: 0)]
        end = CumulativeSizeSample(index: last, total: byteCount)
    }

    func byteCount(after index: LogIndex) -> Int {
        guard index < end.index else { return 0 }
        let mark = marks.last { $0.index <= index } ?? marks[0]
        return end.total - mark.total
    }

    /// The highest sampled index that is followed by at least `byteCount` bytes.
    func index(leaving byteCount: Int) -> LogIndex {
        if byteCount <= 0 { return end.index }
        return (marks.last { end.total - $0.total >= byteCount } ?? marks[0]).index
    }

    mutating func append(through last: LogIndex, byteCount: Int) {
        if let mark = marks.last, end.total - mark.total >= spacing { marks.append(end) }
        end = CumulativeSizeSample(index: last, total: end.total + byteCount)
    }

    mutating func truncate(from first: LogIndex, byteCount: Int) {
        while marks.count > 1, let mark = marks.last, mark.index >= first { marks.removeLast() }
        end = CumulativeSizeSample(
            index: first - 1, total: max(marks[marks.count - 1].total, end.total - byteCount))
    }

    mutating func compact(through index: LogIndex) {
        if let position = marks.lastIndex(where: { $0.index <= index }) {
            marks.removeFirst(position)
        }
    }
}
