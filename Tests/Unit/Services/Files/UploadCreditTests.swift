@testable import Files
import Identity
import Testing
import VirtualWorld
import World

@Suite struct UploadCreditTests {
    @Test func `unpaid loans are limited for each account and in total, until the interval ends`()
        throws
    {
        let credit = UploadCredit()
        var limits = Files.UploadLimits()
        limits.creditByteCount = 400
        var now = Instant(nanoseconds: 1)
        func borrow(_ byteCount: Int, _ account: UInt64) -> UploadCredit.Loan? {
            credit.borrow(byteCount, for: AccountID(rawValue: account), at: now, limits)
        }
        for _ in 0..<10 { credit.repay(try #require(borrow(100, 1))) }
        let old = try #require(borrow(100, 1))
        #expect(borrow(1, 1) == nil)
        for account in 2...4 as ClosedRange<UInt64> { #expect(borrow(100, account) != nil) }
        #expect(borrow(1, 5) == nil)
        now = now + limits.creditInterval
        #expect(borrow(100, 1) != nil)
        credit.repay(old)
        #expect(borrow(1, 1) == nil)
    }

    /// The node has no storage, so each upload waits for its chunk's replicas and then fails.
    @Test func `a file of one chunk reserves space only after failures have used up the credit`()
        throws
    {
        let node = try VirtualFiles()
        let root = try node.addUser("root")
        let anna = Caller(account: root.account, name: "root", drive: root.drive, quota: 150_000)
        @Sendable func upload(_ files: Files) async throws {
            var files = files
            files.settings.uploads.creditByteCount = 400_000
            files.settings.chunkTime = .seconds(5)
            var file = UploadRequest(.name("a", in: .root(of: anna.drive)))
            file.byteCount = 100_000
            let source = InMemoryByteSource([UInt8](repeating: 1, count: 100_000))
            _ = try await files.uploads.upload(file, from: source, for: anna)
        }
        func isSpaceReserved() throws -> Bool {
            let call = try node.begin(upload)
            node.simulator.run(for: .seconds(2))
            #expect(call.result == nil)
            defer { node.simulator.run(for: .seconds(10)) }
            return node.refusal { files in
                var file = UploadRequest(.name("b", in: .root(of: anna.drive)))
                file.byteCount = 100_000
                let stream = try StreamedUpload(
                    files, file.beginning, in: anna.drive, anna, chargingMemoryTo: nil)
                try await stream.checkMayBegin()
            } != nil
        }
        #expect(try !isSpaceReserved())
        #expect(try isSpaceReserved())
    }
}
