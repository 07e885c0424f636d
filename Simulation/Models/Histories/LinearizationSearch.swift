/// Searches for an order that explains a history.
///
/// This is the search of Wing and Gong (1993) with the memoization of Lowe (2017). It appends
/// pending operations to the order, earliest call first. If a response comes before any call that
/// can be appended, the search backtracks. It never tries the same set of operations with the same
/// value twice. An operation without an answer may stay pending.
///
/// Three rules keep the search short:
///
/// 1. An operation that fits and keeps the value is appended at once, without an alternative. A
///    valid order in which it comes later stays valid when it moves to this position.
/// 2. A value is not permanently overwritten while a pending operation that has happened requires
///    it.
/// 3. In a relaxed history, the order is final once no pending operation requires the current
///    value. By rule 2, no operation requires an earlier value either. In a valid order, pending
///    operations therefore depend on each other alone. The order stays valid when all other
///    operations move before these.
struct LinearizationSearch {
    private struct VisitedSearchState: Hashable {
        let ordered: UInt128
        let value: Int
    }

    private let operations: [History.Operation]
    private let isRelaxed: Bool
    /// Calls and answers of pending operations.
    private var events: CallReturnEventList
    private var order: [(call: Int, valueBefore: Int)] = []
    private var value = 0
    /// The set of operations in the order: a random number for each, combined by XOR. Two sets have
    /// the same number with a probability of 2^-128.
    private var ordered: UInt128 = 0
    private var orderedCount = 0
    private var tried: Set<VisitedSearchState> = []
    private var pendingAnswerCount = 0
    /// For each register value, the number of operations that require it, certainly took effect,
    /// and aren't ordered yet.
    private var pendingReaderCounts: [Int]
    /// For each value, the number of pending operations that may write it.
    private var pendingWriterCounts: [Int]
    /// For each value, the last operation that requires it.
    private var lastReaders: [Int]
    /// The length of the longest order so far, and the operation that did not fit after it.
    private var farthest = (orderedCount: 0, obstacle: 0)

    init(_ history: History) {
        operations = history.operations
        isRelaxed = history.isRelaxed
        var events: [CallReturnEventList.Event] = []
        lastReaders = Array(repeating: 0, count: history.valueCount)
        for (number, operation) in operations.enumerated() {
            events.append(.init(time: operation.calledAt, operation: number, isCall: true))
            if let time = operation.answeredAt {
                events.append(.init(time: time, operation: number, isCall: false))
            }
            if let value = operation.required { lastReaders[value] = number }
        }
        self.events = CallReturnEventList(events)
        pendingReaderCounts = Array(repeating: 0, count: history.valueCount)
        pendingWriterCounts = pendingReaderCounts
        for operation in operations { count(operation, 1) }
    }

    consuming func verdict(stepCountMax: Int) -> LinearizabilityResult {
        var stepCount = 0
        appendReaders()
        var position = events.first
        while pendingAnswerCount > 0 {
            stepCount += 1
            guard stepCount <= stepCountMax else { return .undecided(stepCount: stepCountMax) }
            guard let event = position else {
                preconditionFailure("the list lacks an answer that is pending")
            }
            if events.isCall(event) {
                guard appendWriter(event) else {
                    position = events.next(event)
                    continue
                }
                appendReaders()
                // Rule 3: no pending operation requires the current value, so the order so far is
                // final.
                if isRelaxed, pendingReaderCounts[value] == 0 {
                    order.removeAll(keepingCapacity: true)
                    tried.removeAll(keepingCapacity: true)
                }
                position = events.first
            } else {
                if orderedCount >= farthest.orderedCount {
                    farthest = (orderedCount, events.operation(event))
                }
                guard let writer = takeBackWriter() else {
                    return .notLinearizable(
                        explained: farthest.orderedCount,
                        stuckAt: operations[farthest.obstacle].index)
                }
                position = events.next(writer)
            }
        }
        return .linearizable
    }

    /// Rule 1: appends all operations that can come next and leave the value unchanged.
    private mutating func appendReaders() {
        var position = events.first
        while let event = position, events.isCall(event) {
            let operation = operations[events.operation(event)]
            if operation.written == nil, fits(operation) {
                append(event)
                position = events.first
            } else {
                position = events.next(event)
            }
        }
    }

    private func fits(_ operation: History.Operation) -> Bool {
        operation.excluded != value && (operation.required ?? value) == value
    }

    /// Tries to append a write. Returns false if the operation writes nothing, doesn't fit, or
    /// leads to a dead end.
    private mutating func appendWriter(_ call: Int) -> Bool {
        let operation = operations[events.operation(call)]
        guard let written = operation.successors[value] ?? operation.written, fits(operation)
        else { return false }
        let overwritten = value
        append(call)
        value = written
        // A text append that is ordered too early may leave no way to produce a text that a pending
        // read requires.
        if let lost = ([overwritten] + operation.successors.values.sorted()).first(where: isLost) {
            if orderedCount > farthest.orderedCount {
                farthest = (orderedCount, lastReaders[lost])
            }
        } else if tried.insert(VisitedSearchState(ordered: ordered, value: value)).inserted {
            return true
        }
        _ = takeBackWriter()
        return false
    }

    /// Rule 2: whether the value is still required, but was permanently overwritten.
    private func isLost(_ value: Int) -> Bool {
        value != self.value && pendingReaderCounts[value] > 0 && pendingWriterCounts[value] == 0
    }

    private mutating func append(_ call: Int) {
        let number = events.operation(call)
        order.append((call, value))
        events.takeOut(call)
        ordered ^= Self.random(number)
        orderedCount += 1
        count(operations[number], -1)
    }

    /// Undoes the last write and all operations after it. Returns the write's call.
    private mutating func takeBackWriter() -> Int? {
        while let last = order.popLast() {
            let number = events.operation(last.call)
            value = last.valueBefore
            events.putBack(last.call)
            ordered ^= Self.random(number)
            orderedCount -= 1
            count(operations[number], 1)
            if operations[number].written != nil { return last.call }
        }
        return nil
    }

    /// Updates the counts of pending readers and writers when an operation becomes pending (1) or
    /// is ordered (-1).
    private mutating func count(_ operation: History.Operation, _ change: Int) {
        if operation.answeredAt != nil { pendingAnswerCount += change }
        if let value = operation.required, operation.hasHappened {
            pendingReaderCounts[value] += change
        }
        if let value = operation.written { pendingWriterCounts[value] += change }
        for value in operation.successors.values { pendingWriterCounts[value] += change }
    }

    /// A pseudorandom number that is always the same for an operation: two outputs of SplitMix64.
    private static func random(_ number: Int) -> UInt128 {
        func mixed(_ number: Int) -> UInt128 {
            var bits = UInt64(number + 1) &* 0x9E37_79B9_7F4A_7C15
            bits = (bits ^ bits >> 30) &* 0xBF58_476D_1CE4_E5B9
            bits = (bits ^ bits >> 27) &* 0x94D0_49BB_1331_11EB
            return UInt128(bits ^ bits >> 31)
        }
        return mixed(2 * number) << 64 | mixed(2 * number + 1)
    }
}
