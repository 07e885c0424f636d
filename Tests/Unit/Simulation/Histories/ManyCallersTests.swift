import Histories
import RandomDraws
import Testing

/// Generates a history for each key, as concurrent callers would observe it. `perform` applies an
/// operation to a key, and returns the operation with its answer.
func histories<Operation>(
    ofKeys keyCount: Int, callers: Int, operationsEach: Int, seed: UInt64,
    perform: (_ key: Int, _ name: (caller: Int, number: Int), inout SeededRandom) -> Operation
) -> [[ObservedOperation<Operation>]] {
    var draws = SeededRandom(seed: seed)
    var calls: [(name: (caller: Int, number: Int), at: Int, doneAt: Int, answeredAt: Int)] = []
    for caller in 0..<callers {
        var time = draws.below(100)
        for number in 0..<operationsEach {
            let doneAt = time + 1 + draws.below(100)
            let answeredAt = doneAt + 1 + draws.below(100)
            calls.append(((caller, number), time, doneAt, answeredAt))
            time = answeredAt + draws.below(20)
        }
    }
    var histories: [[ObservedOperation<Operation>]] = Array(repeating: [], count: keyCount)
    for call in calls.sorted(by: { $0.doneAt < $1.doneAt }) {
        let key = draws.below(keyCount)
        histories[key].append(
            ObservedOperation(
                perform(key, call.name, &draws), calledAt: UInt64(call.at),
                answeredAt: draws.chance(3) ? nil : UInt64(call.answeredAt)))
    }
    return histories
}

/// These histories must be decided in few steps. A search that tries many orders needs millions.
@Suite struct ManyCallersTests {
    static let checker = LinearizabilityChecker(stepCountMax: 20_000)

    /// Callers start to repeat their texts after `textCount` operations.
    @Test(arguments: [40, 15], 0..<5 as Range<UInt64>)
    func `finds the one of ten keys that is wrong, to which fifty callers appended`(
        _ textCount: Int, _ seed: UInt64
    ) {
        var texts = Array(repeating: "", count: 10)
        var histories = histories(ofKeys: 10, callers: 50, operationsEach: 40, seed: seed) {
            key, name, draws -> StringRegisterOperation in
            let text = "x \(name.caller) \(name.number % textCount) y"
            switch draws.below(100) {
            case 0..<5:
                texts[key] = text
                return .put(text)
            case 5..<55:
                texts[key] += text
                return .append(text)
            default: return .get(seen: texts[key])
            }
        }
        for key in 0..<10 {
            histories[key].append(
                ObservedOperation(
                    .get(seen: texts[key]), calledAt: 1_000_000, answeredAt: 1_000_001))
        }
        #expect(histories.map(Self.checker.check) == Array(repeating: .linearizable, count: 10))
        // Nothing more is written, yet the next get sees a shorter text.
        histories[7].append(
            ObservedOperation(
                .get(seen: String(texts[7].dropLast(8))), calledAt: 1_000_002,
                answeredAt: 1_000_003))
        for (key, history) in histories.enumerated() {
            switch Self.checker.check(history) {
            case .linearizable: #expect(key != 7)
            case .notLinearizable: #expect(key == 7)
            case .undecided: Issue.record("key \(key) is undecided")
            }
        }
    }

    @Test(arguments: 0..<10 as Range<UInt64>)
    func `finds a stale read among those of fifty callers of one register`(_ seed: UInt64) {
        var values: [Int?] = [nil]
        var history = histories(ofKeys: 1, callers: 50, operationsEach: 40, seed: seed) {
            _, name, draws -> RegisterOperation in
            let value = values[values.count - 1]
            let new = name.caller * 1000 + name.number
            switch draws.below(10) {
            case 0..<4:
                values.append(new)
                return .write(new)
            case 4..<6:
                // Most compare-and-sets expect a value that is slightly out of date.
                let seen = values[max(0, values.count - 1 - draws.below(4))]
                if seen == value { values.append(new) }
                return .compareAndSet(from: seen, to: new, succeeded: seen == value)
            default: return .read(seen: value)
            }
        }[0]
        #expect(Self.checker.check(history) == .linearizable)
        history.append(
            ObservedOperation(
                .read(seen: values[values.count / 2]), calledAt: 1_000_000, answeredAt: 1_000_001))
        let verdict = Self.checker.check(history)
        guard case .notLinearizable = verdict else {
            Issue.record("\(verdict)")
            return
        }
    }
}
