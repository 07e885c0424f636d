import CommandSequences
import Foundation
import TestSupport
import Testing

/// Runs the fuzzer's sequences of commands without the fuzzer.
@Suite struct SequenceTests {
    @Test(arguments: 0..<60 as Range<UInt64>)
    func `a random sequence of commands breaks no rule`(_ seed: UInt64) throws {
        try DriveSequence.run(Step.randomInput(seed: seed, stepCount: 60))
    }

    @Test func `random sequences reach every change of a job`() throws {
        var effects: Set<DriveSequence.JobEffect> = []
        for seed in 0..<200 as Range<UInt64>
        where seed < 20 || effects.count < DriveSequence.JobEffect.allCases.count {
            // The first byte chooses low limits and many jobs.
            effects.formUnion(
                try DriveSequence.run([17] + Step.randomInput(seed: seed, stepCount: 100)))
        }
        #expect(effects == Set(DriveSequence.JobEffect.allCases))
    }

    @Test func `no input of the fuzzer's corpus breaks a rule`() throws {
        let corpus = URL(filePath: checkout + "/Tests/Fuzz/Corpus/Drive")
        for file in try FileManager.default.contentsOfDirectory(atPath: corpus.path()).sorted() {
            let input = Array(try Data(contentsOf: corpus.appending(path: file)))
            #expect(throws: Never.self, "\(file)") { try DriveSequence.run(input) }
        }
    }
}
