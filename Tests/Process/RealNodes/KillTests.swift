import TestSupport
import Testing
import victim

/// Kills real nodes, with journal, RocksDB and connections, at random moments of their startup and
/// their work, and restarts them on the same files. Each start recomputes every state's digest, and
/// reads the writes that were acknowledged before.
@Suite struct KillTests {
    @Test func `writes that a killed node had acknowledged survive`() throws {
        try withFolder { try killAndCheck(in: $0, nodeCount: 3, roundCount: 25) }
    }
}

@Suite struct KillSlowTests {
    @Test(arguments: [1, 3])
    func `acknowledged writes survive hundreds of kills`(nodeCount: Int) throws {
        try withFolder { try killAndCheck(in: $0, nodeCount: nodeCount, roundCount: 200) }
    }
}

private func killAndCheck(in folder: String, nodeCount: Int, roundCount: Int) throws {
    var random = SystemRandomNumberGenerator()
    var acknowledged = [UInt64](repeating: 0, count: WriterWorkload.callerCount)
    var foundCount = 0
    for round in 0..<roundCount {
        let child = try Child("victim", ["cluster", folder, String(nodeCount), String(round)])
        func take(_ line: String) throws {
            let words = line.split(separator: " ")
            if words[0] == "leaves" { return }
            let numbers = words.dropFirst().compactMap { UInt64($0) }
            try #require(numbers.count == 2 && words[0] != "wrong:", "round \(round): \(line)")
            let caller = Int(numbers[0])
            switch words[0] {
            case "done": acknowledged[caller] = numbers[1]
            case "found":
                foundCount += 1
                #expect(
                    numbers[1] >= acknowledged[caller],
                    "round \(round): \(line) is before \(acknowledged[caller])")
            default: Issue.record("round \(round): \(line)")
            }
        }
        // Sometimes kill the process before its first output, but usually in the middle of its
        // work.
        for _ in 0..<Int.random(in: 0..<400, using: &random) {
            guard let line = child.readLine() else { break }
            try take(line)
        }
        for _ in 0..<Int.random(in: 0..<200_000, using: &random) { _ = random.next() }
        for line in child.kill() { try take(line) }
    }
    #expect(acknowledged.allSatisfy { $0 > 0 })
    #expect(foundCount > roundCount)
}
