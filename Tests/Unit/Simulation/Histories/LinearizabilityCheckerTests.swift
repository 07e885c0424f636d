import Histories
import RandomDraws
import Testing

@Suite struct LinearizabilityCheckerTests {
    struct Story: CustomTestStringConvertible, Sendable {
        let testDescription: String
        /// A line for each operation: `|` at call and answer, time from left to right; `?` in place
        /// of the second `|` if no answer came.
        let history: [(String, RegisterOperation)]
        let isLinearizable: Bool

        var observations: [ObservedOperation<RegisterOperation>] {
            history.map { line, operation in
                let marks = line.enumerated().filter { $0.element != " " && $0.element != "-" }
                let end = marks[1]
                return ObservedOperation(
                    operation, calledAt: UInt64(marks[0].offset),
                    answeredAt: end.element == "?" ? nil : UInt64(end.offset))
            }
        }
    }

    static let stories = [
        Story(
            testDescription: "nothing happened", history: [], isLinearizable: true),
        Story(
            testDescription: "a read sees the write before it",
            history: [("|-|", .write(1)), ("    |-|", .read(seen: 1))], isLinearizable: true),
        Story(
            testDescription: "a read misses the write before it",
            history: [("|-|", .write(1)), ("    |-|", .read(seen: nil))], isLinearizable: false),
        Story(
            testDescription: "a read sees a write that overlaps it, or does not",
            history: [
                ("|-------|", .write(1)), (" |-|", .read(seen: nil)), ("     |-|", .read(seen: 1)),
            ], isLinearizable: true),
        Story(
            testDescription: "a later read sees an older value",
            history: [
                ("|--------|", .write(1)), (" |-|", .read(seen: 1)), ("     |-|", .read(seen: nil)),
            ], isLinearizable: false),
        Story(
            testDescription: "a write without an answer happens late",
            history: [
                ("|-?", .write(1)), ("    |-|", .read(seen: nil)), ("        |-|", .read(seen: 1)),
            ], isLinearizable: true),
        Story(
            testDescription: "a write without an answer never happens",
            history: [("|-?", .write(1)), ("    |-|", .read(seen: nil))], isLinearizable: true),
        Story(
            testDescription: "a write without an answer happens twice",
            history: [
                ("|-?", .write(1)), ("    |-|", .read(seen: 1)), ("        |-|", .write(2)),
                ("            |-|", .read(seen: 1)),
            ], isLinearizable: false),
        Story(
            testDescription: "nothing is seen before it was called",
            history: [("|-|", .read(seen: 1)), ("    |-?", .write(1))], isLinearizable: false),
        Story(
            testDescription: "a failed compare-and-set says what was not there",
            history: [
                ("|-|", .write(1)), ("    |-|", .compareAndSet(from: 1, to: 2, succeeded: false)),
            ], isLinearizable: false),
        Story(
            testDescription: "only one of two compare-and-sets from the same value succeeds",
            history: [
                ("|-|", .write(1)),
                ("    |----|", .compareAndSet(from: 1, to: 2, succeeded: true)),
                ("     |--|", .compareAndSet(from: 1, to: 3, succeeded: true)),
            ], isLinearizable: false),
        Story(
            testDescription: "an operation that ends when another begins overlaps it",
            history: [("|-|", .write(1)), ("  |-|", .read(seen: nil))], isLinearizable: true),
    ]

    @Test(arguments: stories) func `gives the expected verdict`(_ story: Story) {
        let verdict = LinearizabilityChecker().check(story.observations)
        #expect((verdict == .linearizable) == story.isLinearizable, "\(verdict)")
    }

    /// Tries every order of every choice of unanswered operations. `next` is the value after an
    /// operation, or nil if that can't have been its answer.
    static func naive<Operation, Value>(
        _ history: [ObservedOperation<Operation>], _ initial: Value,
        next: (Operation, Value) -> Value?
    ) -> Bool {
        func explains(_ left: [ObservedOperation<Operation>], _ value: Value) -> Bool {
            if left.allSatisfy({ $0.answeredAt == nil }) { return true }
            return left.indices.contains { index in
                let first = left[index]
                let isLate = left.contains { ($0.answeredAt ?? .max) < first.calledAt }
                guard !isLate, let next = next(first.operation, value) else { return false }
                var rest = left
                rest.remove(at: index)
                return explains(rest, next)
            }
        }
        return explains(history, initial)
    }

    static func next(_ operation: RegisterOperation, _ value: Int?) -> Int?? {
        switch operation {
        case .read(let seen): seen == value ? .some(value) : nil
        case .write(let value): .some(value)
        case .compareAndSet(let expected, let new, let succeeded):
            switch (value == expected, succeeded) {
            case (true, nil), (true, true): .some(new)
            case (false, nil), (false, false): .some(value)
            case (true, false), (false, true): nil
            }
        }
    }

    static func next(_ operation: StringRegisterOperation, _ text: String) -> String? {
        switch operation {
        case .get(let seen): seen == text ? text : nil
        case .put(let new): new
        case .append(let piece): text + piece
        }
    }

    @Test func `agrees with trying every order, over random histories`() {
        var generator = SystemRandomNumberGenerator()
        var verdicts: [Bool: Int] = [:]
        for _ in 0..<4000 {
            let history = (0..<Int.random(in: 1...7, using: &generator)).map { _ in
                let calledAt = UInt64.random(in: 0..<20, using: &generator)
                let length = UInt64.random(in: 1..<8, using: &generator)
                let isAnswered = Int.random(in: 0..<4, using: &generator) > 0
                let value = Int.random(in: 0..<3, using: &generator)
                let operation: RegisterOperation =
                    switch Int.random(in: 0..<3, using: &generator) {
                    case 0 where isAnswered: .read(seen: value == 0 ? nil : value)
                    case 1:
                        .compareAndSet(
                            from: value, to: (value + 1) % 3,
                            succeeded: isAnswered ? Bool.random(using: &generator) : nil)
                    default: .write(value)
                    }
                return ObservedOperation(
                    operation, calledAt: calledAt,
                    answeredAt: isAnswered ? calledAt + length : nil)
            }
            let expected = Self.naive(history, nil, next: Self.next)
            let verdict = LinearizabilityChecker().check(history)
            #expect((verdict == .linearizable) == expected, "\(history)")
            verdicts[expected, default: 0] += 1
        }
        #expect((verdicts[true] ?? 0) > 100 && (verdicts[false] ?? 0) > 100)
    }

    /// Some pieces are written twice, start with another piece, or are empty.
    @Test(arguments: [
        ["a", "b", "c", "d", "e", "f", "g", "h"], ["a", "b"], ["", "a", "ab", "b"],
    ])
    func `agrees with trying every order of operations on a text`(_ pieces: [String]) {
        var verdicts: [Bool: Int] = [:]
        for seed in 0..<1500 as Range<UInt64> {
            var texts = [""]
            let history = histories(ofKeys: 1, callers: 4, operationsEach: 2, seed: seed) {
                _, name, draws -> StringRegisterOperation in
                let text = texts[texts.count - 1]
                let piece = pieces[(name.caller * 2 + name.number) % pieces.count]
                switch draws.below(5) {
                case 0: texts.append(piece)
                case 1, 2: texts.append(text + piece)
                // Half of the gets return a text from a random time.
                default: return .get(seen: draws.chance(50) ? draws.pick(texts) : text)
                }
                return texts.last == piece ? .put(piece) : .append(piece)
            }[0]
            let expected = Self.naive(history, "", next: Self.next)
            let verdict = LinearizabilityChecker().check(history)
            #expect((verdict == .linearizable) == expected, "seed \(seed): \(history)")
            verdicts[expected, default: 0] += 1
        }
        #expect((verdicts[true] ?? 0) > 100 && (verdicts[false] ?? 0) > 100)
    }

    /// Builds a history of sixteen callers of a correct register. Answers come late, and some never
    /// come.
    static func history(operationCount: Int) -> [ObservedOperation<RegisterOperation>] {
        var value: Int?
        return (0..<operationCount).map { number in
            let calledAt = UInt64(number) * 10
            let isAnswered = number % 50 != 0
            let answeredAt = isAnswered ? calledAt + UInt64((number * 7) % 160) + 5 : nil
            switch number % 3 {
            case 0:
                value = number
                return ObservedOperation(.write(number), calledAt: calledAt, answeredAt: answeredAt)
            case 1 where value != nil:
                let from = value ?? 0
                value = number
                return ObservedOperation(
                    .compareAndSet(from: from, to: number, succeeded: isAnswered ? true : nil),
                    calledAt: calledAt, answeredAt: answeredAt)
            default:
                return ObservedOperation(
                    .read(seen: value), calledAt: calledAt, answeredAt: answeredAt ?? calledAt + 5)
            }
        }
    }

    @Test func `decides histories of thousands of operations`() {
        var history = Self.history(operationCount: 6000)
        let checker = LinearizabilityChecker()
        #expect(checker.check(history) == .linearizable)
        // Add a read of a long-overwritten value.
        history.append(ObservedOperation(.read(seen: 3), calledAt: 70_000, answeredAt: 70_001))
        guard case .notLinearizable = checker.check(history) else {
            Issue.record("a stale read was not noticed")
            return
        }
    }
}
