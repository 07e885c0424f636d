import Foundation
import MountStore
import Reconcile
import Sync
import Testing

@Suite struct ReadingTests {
    @Test func listingAndOpeningDownloadNothing() async throws {
        try await withMount { mount in
            try mount.place(pattern(mebibyte), at: "a")
            #expect(try mount.names().map(\.0) == ["a"])
            #expect(try mount.store.attributes(of: mount.number("a")).byteCount == mebibyte)
            mount.store.close(try mount.open("a", O_RDWR))
            #expect(try mount.isSynced("a"))
            #expect(mount.server[\.requestCount] == 0)
        }
    }

    @Test func randomReadsFetchOnlyTheirBytes() async throws {
        try await withMount { mount in
            let bytes = pattern(4 * mebibyte)
            try mount.place(bytes, at: "a")
            let file = try mount.open("a")
            for offset in [3 * mebibyte, 0, mebibyte - 100, 0] {
                #expect(
                    try mount.read(file, at: offset, count: 4096)[...]
                        == bytes[offset...].prefix(4096))
            }
            #expect(mount.server[\.sentByteCount] == 3 * 4096)
        }
    }

    @Test func sequentialReadsHaveSeveralRequestsInFlight() async throws {
        try await withMount { mount in
            let bytes = pattern(24 * mebibyte)
            try mount.place(bytes, at: "a", chunkByteCount: mebibyte)
            mount.server[\.delay] = .milliseconds(50)
            #expect(try mount.read("a") == Data(bytes))
            #expect(mount.server[\.activeCountMax] >= 3)
            #expect(mount.server[\.requestCount] < 24)
            #expect(mount.server[\.sentByteCount] <= bytes.count + mebibyte)
        }
    }

    @Test(arguments: [(100_000, 30_000), (7 * mebibyte, 6 * mebibyte)])
    func filesWithUnusualChunksCanBeRead(byteCount: Int, chunkByteCount: Int) async throws {
        try await withMount { mount in
            try mount.place(pattern(byteCount), at: "a", chunkByteCount: chunkByteCount)
            #expect(try mount.read("a") == Data(pattern(byteCount)))
        }
    }

    @Test(arguments: [1000, mebibyte])
    func otherContentUnderTheSameVersionIsNeverServed(byteCount: Int) async throws {
        try await withMount { mount in
            let item = try mount.place(pattern(byteCount), at: "a")
            let other = mount.server.add(pattern(byteCount, seed: 2))
            mount.server[\.files][item.id] = mount.server[\.files][other.id]
            #expect(throws: Errno(EIO)) { try mount.read(mount.open("a"), at: 10, count: 10) }
        }
    }

    @Test func aChunkWithTheWrongHashIsNeverServed() async throws {
        try await withMount { mount in
            let item = try mount.place(pattern(mebibyte), at: "a")
            mount.server[\.files][item.id]?.bytes[mebibyte - 1] = 0
            #expect(throws: Errno(EIO)) { try mount.read("a") }
        }
    }

    @Test(arguments: [FakeServer.Behavior.refuses, .hangs])
    func missingContentIsAnErrorUntilTheServerReturns(behavior: FakeServer.Behavior) async throws {
        try await withMount(timeout: .milliseconds(300)) { mount in
            try mount.place(pattern(1000), at: "a")
            mount.server[\.behavior] = behavior
            #expect(throws: Errno(EIO)) { try mount.read("a") }
            mount.server[\.behavior] = .answers
            try mount.waitUntil { (try? mount.read("a")) == Data(pattern(1000)) }
        }
    }

    @Test func aSlowConnectionIsNotMistakenForAMissingServer() async throws {
        try await withMount(timeout: .seconds(1)) { mount in
            try mount.place(pattern(1000), at: "a")
            mount.server[\.delay] = .milliseconds(1500)
            #expect(try mount.read("a") == Data(pattern(1000)))
        }
    }

    @Test func aWaitingReadBlocksNoOtherCall() async throws {
        try await withMount { mount in
            mount.server[\.stuck] = [try mount.place(pattern(1000), at: "slow").id]
            try mount.place(pattern(2000), at: "fast")
            Thread.detachNewThread { _ = try? mount.read("slow") }
            try mount.waitUntil { mount.server[\.activeCount] > 0 }
            #expect(try mount.read("fast") == Data(pattern(2000)))
            try mount.create("new", [1])
            #expect(mount.server[\.activeCount] > 0)
            mount.server[\.stuck] = []
        }
    }

    @Test func anOpenFileKeepsItsVersion() async throws {
        try await withMount { mount in
            try mount.place(pattern(1000), at: "a")
            let (number, old) = (try mount.number("a"), try mount.open("a"))
            try mount.place(pattern(500, seed: 2), at: "a")
            #expect(try mount.read(old) == pattern(1000))
            #expect(try mount.read("a") == Data(pattern(500, seed: 2)))
            // A write through the kernel's old entry would be lost.
            #expect(throws: Errno(ESTALE)) { try mount.store.open(number, flags: O_WRONLY) }
            let invalidations = mount.store.invalidations.take(waitingAtMost: .zero)
            #expect(invalidations.contains(.entry(folder: root, name: name("a"))))
        }
    }
}
