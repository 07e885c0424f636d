internal import RandomDraws

/// One step of a sequence: a few bytes of a fuzzer's input, read as a series of choices.
///
/// All steps have the same length, so a changed byte affects only its own step. Zeros choose
/// the most ordinary option. A step may be repeated while its `counter` counts or doubles. That
/// builds states which independent random commands never reach, such as a folder with the names
/// "a (1)", "a (2)", "a (4)" and so on.
package struct Step {
    package static let byteCount = 32
    /// The limit on the steps of one input, with their repetitions.
    private static let countMax = 400

    private var bytes: ArraySlice<UInt8>
    /// Changes with each repetition.
    private(set) var counter: UInt64 = 1
    /// Zero for the first run of a step.
    private(set) var repetition = 0

    /// An input of random steps, for tests without a fuzzer.
    package static func randomInput(seed: UInt64, stepCount: Int) -> [UInt8] {
        var draws = SeededRandom(seed: seed)
        return draws.bytes(stepCount * byteCount)
    }

    /// The steps of an input, with their repetitions.
    static func all(in input: ArraySlice<UInt8>) -> [Step] {
        var steps: [Step] = []
        var rest = input
        while !rest.isEmpty, steps.count < countMax {
            var step = Step(bytes: rest.prefix(byteCount))
            rest = rest.dropFirst(byteCount)
            let count = step.oneIn(8) ? step.pick([2, 3, 9, 33, 70]) : step.pick([1])
            let isDoubling = step.oneIn(2)
            for repetition in 0..<count {
                step.repetition = repetition
                steps.append(step)
                step.counter = isDoubling ? step.counter &* 2 : step.counter &+ 1
            }
        }
        return Array(steps.prefix(countMax))
    }

    // MARK: Choices

    /// Returns the step's next byte, or zero when its bytes are used up.
    mutating func byte() -> UInt8 { bytes.popFirst() ?? 0 }

    mutating func below(_ bound: Int) -> Int { Int(byte()) % bound }

    mutating func oneIn(_ count: Int) -> Bool { below(count) == count - 1 }

    mutating func pick<Element>(_ elements: [Element]) -> Element {
        elements[below(elements.count)]
    }

    /// The counter, a small number, or a neighbour of a power of two or of the type's maximum.
    mutating func number() -> UInt64 {
        let byte = UInt64(byte())
        switch byte {
        case 0..<64: return counter
        case 64..<128: return byte % 8
        case 128..<192: return 1 << (byte - 128)
        default:
            let powers: [UInt64] = [7, 8, 10, 12, 15, 16, 22, 24, 31, 32, 44, 52, 60, 62, 63, 64]
            return (1 as UInt64) << powers[Int(byte / 4 % 16)] &+ byte % 4 &- 2
        }
    }

    mutating func optionalNumber() -> UInt64? {
        guard let byte = bytes.first, byte % 3 != 0 else {
            bytes = bytes.dropFirst()
            return nil
        }
        return number()
    }

    /// Text with a special meaning, or text that changes its length when it is normalised or
    /// case-folded. It is repeated up to one of the schema's limits.
    mutating func text() -> String {
        let unit = pick([
            "a", "A", ".", "/", " ", "a.", "a ", "@", "é", "e\u{301}", "\u{301}", "\u{345}\u{301}",
            "ß", "İ", "\u{587}", "\u{958}", "\u{1d160}", "\u{600}", "\r\n", "\u{1100}\u{1161}",
            "\u{378}", "image/",
        ])
        let byteCount = pick([1, 1, 1, 0, 32, 48, 63, 64, 127, 250, 253, 255, 256, 1_024])
        return String(repeating: unit, count: byteCount == 1 ? 1 : byteCount / unit.utf8.count)
    }
}

/// A state machine broke one of its rules.
package struct Finding: Error, CustomStringConvertible {
    package let description: String
}

func require(_ condition: Bool, _ problem: @autoclosure () -> String) throws(Finding) {
    guard condition else { throw Finding(description: problem()) }
}
