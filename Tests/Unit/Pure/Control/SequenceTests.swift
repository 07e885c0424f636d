import CommandSequences
import Foundation
import TestSupport
import Testing

/// Runs the fuzzer's sequences of commands without the fuzzer.
@Suite struct SequenceTests {
    @Test(arguments: 0..<20 as Range<UInt64>)
    func `a random sequence of commands breaks no rule`(_ seed: UInt64) throws {
        try ControlSequence.run(Step.randomInput(seed: seed, stepCount: 60))
    }

    @Test func `no input of the fuzzer's corpus breaks a rule`() throws {
        let corpus = URL(filePath: checkout + "/Tests/Fuzz/Corpus/Control")
        for file in try FileManager.default.contentsOfDirectory(atPath: corpus.path()).sorted() {
            let input = Array(try Data(contentsOf: corpus.appending(path: file)))
            #expect(throws: Never.self, "\(file)") { try ControlSequence.run(input) }
        }
    }
}
