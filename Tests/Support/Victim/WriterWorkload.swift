internal import Schema

/// The data that the callers of `victim cluster` write, shared by them and the test. Each caller
/// writes increasing numbers to its own key.
package enum WriterWorkload {
    package static let callerCount = 8

    /// Each round uses a separate range of numbers, so no number is written twice.
    static func first(of round: UInt64) -> UInt64 { round * 1_000_000 + 1 }

    static func key(of caller: Int) -> [UInt8] { Array("caller-\(caller)".utf8) }

    /// The value for a number: its digits, then padding that is derived from it.
    static func value(_ number: UInt64) -> [UInt8] {
        let filling = (0..<Int(number % 700)).map {
            UInt8(truncatingIfNeeded: number &+ UInt64($0))
        }
        return Array("\(number) ".utf8) + filling
    }

    /// The line that a caller reports for the answer to its first read.
    static func found(_ bytes: [UInt8], by caller: Int) -> String {
        guard let pairs = decoded(MapPairs.self, bytes) else {
            return "wrong: caller \(caller) read \(bytes)"
        }
        guard let found = pairs.pairs.first?.value else { return "found \(caller) 0" }
        let digits = found.prefix { $0 != UInt8(ascii: " ") }
        guard let number = UInt64(String(decoding: digits, as: UTF8.self)),
            found == value(number)
        else { return "wrong: caller \(caller) found \(found)" }
        return "found \(caller) \(number)"
    }
}
