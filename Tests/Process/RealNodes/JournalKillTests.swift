import Journal
import Platform
import RandomDraws
import TestSupport
import Testing
import World
import victim

/// Repeatedly kills, at random moments, a process that writes to a real journal on a real file
/// system. Every batch that it reported must survive, and its last batch must not be partial.
@Suite struct JournalKillTests {
    @Test func `batches that a killed process had reported survive`() throws {
        try withFolder { try killAndCheck(in: $0, roundCount: 25) }
    }
}

@Suite struct JournalKillSlowTests {
    @Test func `batches that a killed process had reported survive hundreds of kills`() throws {
        try withFolder { try killAndCheck(in: $0, roundCount: 400) }
    }
}

private func killAndCheck(in folder: String, roundCount: Int) throws {
    let files = try OSFileSystem(root: folder)
    var draws = SeededRandom(seed: 1)
    var reported: UInt64 = 0
    for round in 0..<roundCount {
        let child = try Child("victim", ["journal", folder])
        let lineCount = draws.below(60)
        for _ in 0..<lineCount { reported = try #require(child.readLine().flatMap { UInt64($0) }) }
        // Spin, so that the kill comes in the middle of the process's next operation.
        for _ in 0..<draws.below(200_000) { _ = draws.next() }
        reported = child.kill().last.flatMap { UInt64($0) } ?? reported
        let last = try check(files, round)
        #expect(reported <= last, "round \(round)")
        #expect(last <= reported + 1, "round \(round): one batch is written at a time")
        reported = last
    }
    #expect(reported > 0)
}

/// Checks the journal, and returns the number of its last batch.
private func check(_ files: OSFileSystem, _ round: Int) throws -> UInt64 {
    // If the process was killed before it created the journal, this creates it, and there is
    // nothing to check.
    let (journal, recovery) = try JournalScript.open(files)
    let last = JournalScript.lastNumber(in: recovery)
    #expect(!recovery.findings.contains { $0.isAlarming }, "round \(round): \(recovery.findings)")
    guard last > 0 else { return 0 }
    #expect(recovery.groups.map(\.hardState.group) == Array(JournalScript.groups))
    for group in recovery.groups {
        #expect(group.isTrusted && group.lost.isEmpty && group.lastIndex == last)
        #expect(group.hardState.vote == last)
        let kept = JournalScript.keptCount
        #expect(group.baseIndex == (last > kept ? last - kept - 1 : 0))
        var index = group.baseIndex + 1
        while index <= last {
            let read = try journal.read(
                group: group.hardState.group, from: index, byteCountMax: 64 << 10)
            for entry in read.entries {
                #expect(entry.term == entry.index / 10 && UInt64(entry.kind) == entry.index % 5)
                let payload = JournalScript.payload(group.hardState.group, entry.index)
                #expect(entry.payload == payload, "round \(round), entry \(entry.index)")
            }
            try #require(!read.entries.isEmpty)
            index += UInt64(read.entries.count)
        }
    }
    return last
}
