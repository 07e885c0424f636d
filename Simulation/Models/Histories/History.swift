/// The operations on a register or a text, each reduced to the value that it requires and the value
/// that it writes.
///
/// Values are numbered; 0 is the initial one.
struct History {
    struct Operation {
        /// The operation's index in the observed history.
        let index: Int
        let calledAt: UInt64
        let answeredAt: UInt64?
        /// The value that the register must hold before the operation; nil if any will do.
        var required: Int?
        /// A value that the register did not hold before the operation. Set for a failed
        /// compare-and-set.
        var excluded: Int?
        /// The value after the operation; nil if the value is unchanged.
        var written: Int?
        /// Exceptions to `written`: maps the value before the operation to the value after it.
        var successors: [Int: Int] = [:]
        /// Whether the operation certainly took effect: it was answered, or only it can have
        /// written a value that was seen.
        var hasHappened: Bool

        init<Observed>(_ observation: ObservedOperation<Observed>, index: Int) {
            self.index = index
            calledAt = observation.calledAt
            answeredAt = observation.answeredAt
            hasHappened = answeredAt != nil
        }
    }

    /// The operations, in the order of their calls.
    private(set) var operations: [Operation]
    let valueCount: Int
    /// For each value, whether it is unknown which operation wrote it.
    private var isUncertain: [Bool]

    init(_ operations: [Operation], valueCount: Int) {
        self.operations =
            operations
            // An unanswered operation that writes nothing carries no information.
            .filter { $0.hasHappened || $0.written != nil }
            .sorted { $0.calledAt < $1.calledAt }
        self.valueCount = valueCount
        isUncertain = Array(repeating: false, count: valueCount)
        var writers: [Int?] = Array(repeating: nil, count: valueCount)
        for (number, operation) in self.operations.enumerated() {
            if let value = operation.written {
                if value == 0 || writers[value] != nil { isUncertain[value] = true }
                writers[value] = number
            }
            for value in operation.successors.values { isUncertain[value] = true }
        }
        markEffectiveOperations(writers)
    }

    private mutating func markEffectiveOperations(_ writers: [Int?]) {
        var numbers = operations.indices.filter { operations[$0].hasHappened }
        while let number = numbers.popLast() {
            guard let value = operations[number].required, !isUncertain[value],
                let writer = writers[value], !operations[writer].hasHappened
            else { continue }
            operations[writer].hasHappened = true
            numbers.append(writer)
        }
    }

    /// Whether this history is already relaxed: `relaxed` would drop none of its constraints.
    var isRelaxed: Bool {
        operations.allSatisfy {
            !$0.hasHappened
                || $0.excluded == nil && $0.successors.isEmpty
                    && !($0.required.map { isUncertain[$0] } ?? false)
        }
    }

    /// The same history with fewer constraints: without failed compare-and-sets, and without the
    /// need for values that more than one operation may have written. An order that explains the
    /// history explains the relaxed one too.
    var relaxed: History {
        var relaxed = self
        relaxed.operations = operations.compactMap { operation in
            var operation = operation
            operation.excluded = nil
            operation.successors = [:]
            if let value = operation.required, isUncertain[value] { operation.required = nil }
            let isEmpty = operation.required == nil && operation.written == nil
            return isEmpty || !operation.hasHappened ? nil : operation
        }
        return relaxed
    }
}
