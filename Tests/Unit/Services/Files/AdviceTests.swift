import Files
import Identity
import Schema
import Testing
import VirtualWorld

@Suite struct AdviceTests {
    private static func page(_ files: (item: UInt64, size: UInt64, hash: UInt8)...)
        -> FileUsageAnswer
    {
        let files = files.map { item, size, hash in
            FileUsage(
                item: item, version: 1, byteCount: size, byteCountCharged: size,
                oldVersionCount: 0, oldByteCount: 0, digest: FixedBytes { _ in hash })
        }
        return FileUsageAnswer(files: files, trashedCount: 0, trashedByteCount: 0, isCut: false)
    }

    @Test func `duplicates have the same size and hash, and are different files`() {
        var tally = UsageTally(listedCountMax: 2, comparedCountMax: 100)
        tally.add(Self.page((9, 10, 1), (2, 11, 1), (3, 500, 2), (4, 0, 3), (5, 0, 3)))
        tally.add(Self.page((1, 10, 1), (3, 500, 2), (6, 10, 4), (7, 70, 5), (8, 70, 5)))
        #expect(tally.duplicates().map { $0.map(\.item) } == [[7, 8], [1, 9]])
        #expect(tally.largest.map(\.item) == [3, 7])
    }

    @Test func `with too many files, the smallest are no longer compared`() {
        var tally = UsageTally(listedCountMax: 1, comparedCountMax: 4)
        tally.add(Self.page((1, 1_000, 1), (2, 1_000, 1), (3, 2_000, 2), (4, 3_000, 3)))
        #expect(tally.byteCountMin == 1 && tally.duplicates().count == 1)
        tally.add(Self.page((5, 2_000, 2), (6, 1_000, 1), (7, 1_000, 1)))
        #expect(tally.duplicates().map { $0.map(\.item) } == [[3, 5]])
        #expect((1_001...1_032).contains(tally.byteCountMin))
    }

    @Test func `an account examines once at a time`() throws {
        let node = try VirtualFiles()
        _ = try node.addUser("root")
        let (anna, bob) = (try node.addUser("anna"), try node.addUser("bob"))
        try node.run { try await $0.storageAdvice(limit: 1, for: anna) }

        let calls = try [anna, anna, anna, anna, anna, bob].map { caller in
            try node.begin { files -> String in
                do { _ = try await files.storageAdvice(limit: 1, for: caller) } catch {
                    return ServiceError(error)?.code ?? "\(error)"
                }
                return "done"
            }
        }
        node.simulator.run(for: .seconds(5))
        let outcomes = try calls.map { try $0.result?.get() }
        #expect(outcomes == ["done"] + Array(repeating: "advice_busy", count: 4) + ["done"])
        #expect(node.refusal { try await $0.storageAdvice(limit: 1, for: anna) } == nil)
    }
}
