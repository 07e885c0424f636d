import Foundation
import MountStore
import Reconcile
import Sync
import Testing

@Suite struct CacheTests {
    private let bytes = pattern(mebibyte)

    @Test func aRescuedFileOutlivesItsSourceAndIsNeverEvicted() async throws {
        try await withMount { mount in
            let items = try [mount.place(bytes, at: "a"), mount.place([], at: "empty")]
            try mount.place(bytes, at: "other")
            try mount.killAndRestart()
            try mount.store.rename(name("a"), in: root, to: name("a.log"), in: root, mode: .replace)
            mount.folder.beginRescues(from: items.map(\.id)) { _, _ in false }
            #expect(mount.folder.rescues.map(\.path) == ["a.log", "empty"])
            try mount.waitUntil { mount.folder.rescues.isEmpty }
            mount.server[\.files] = [:]
            try mount.store.setKeepMode(.online, of: root)
            try mount.killAndRestart()
            #expect(try mount.hasCached("a.log", bytes) && mount.hasCached("empty", []))
            #expect(try mount.isSynced("other"))
        }
    }

    @Test func aRescueThatComesTooLateIsReportedUntilTheFileIsDeleted() async throws {
        try await withMount { mount in
            try mount.place(pattern(10), at: "a")
            mount.server[\.files] = [:]
            mount.folder.beginRescues(from: nil) { _, _ in false }
            try mount.waitUntil { mount.folder.rescues.first?.isLost == true }
            try mount.store.remove(name("a"), in: root, isFolder: false)
            #expect(mount.folder.rescues.isEmpty)
        }
    }

    @Test func theLeastRecentlyUsedFileIsEvicted() async throws {
        try await withMount(cache: 5 * mebibyte / 2) { mount in
            for name in ["a", "b", "c"] { try mount.place(bytes, at: name) }
            for name in ["a", "b", "a", "c"] { _ = try mount.read(name) }
            #expect(try mount.hasCached("a", bytes))
            #expect(try mount.hasCached("c", bytes))
            #expect(try !mount.hasCached("b", bytes))
        }
    }

    @Test func aFileLargerThanTheCacheCanBeRead() async throws {
        try await withMount(cache: 2 * mebibyte) { mount in
            let large = pattern(12 * mebibyte)
            try mount.place(large, at: "a")
            var peak = 0
            #expect(
                try mount.read("a") { peak = max(peak, try mount.diskByteCount()) } == Data(large))
            #expect(peak < 4 * mebibyte)
            try mount.store.maintain()
            try mount.killAndRestart()
            #expect(try mount.read("a") == Data(large))
        }
    }

    @Test func aFullDiskEvictsEverythingExceptUnsyncedAndKeptFiles() async throws {
        try await withMount(freeByteCountMin: 1 << 60) { mount in
            for name in ["kept", "read"] { try mount.place(bytes, at: name) }
            for name in ["unsynced", "uploaded"] { try mount.create(name, bytes) }
            try mount.store.setKeepMode(.always, of: mount.number("kept"))
            for name in ["kept", "read"] { _ = try mount.read(name) }
            try mount.upload("uploaded")
            try mount.store.maintain()
            for name in ["kept", "unsynced"] { #expect(try mount.hasCached(name, bytes)) }
            for name in ["read", "uploaded"] { #expect(try !mount.hasCached(name, bytes)) }
        }
    }

    @Test func cachedBytesAreTrustedOnlyIfTheyWereDurable() async throws {
        try await withMount { mount in
            try mount.place(bytes, at: "a")
            _ = try mount.read("a")
            try mount.killAndRestart { folder in
                for file in try files(in: folder + "/cache") {
                    try Data(count: mebibyte).write(to: URL(fileURLWithPath: file))
                }
            }
            #expect(try mount.read("a") == Data(bytes))
            try mount.store.maintain()
            try mount.killAndRestart()
            #expect(try mount.hasCached("a", bytes))
        }
    }

    @Test func alwaysAppliesToLaterFilesAndVersions() async throws {
        try await withMount(cache: 1000) { mount in
            try mount.folder.createFolder(path("d"), mode: 0o755)
            for name in ["d/old", "own", "other"] { try mount.place(bytes, at: name) }
            for name in ["d", "own"] {
                try mount.store.setKeepMode(.always, of: mount.number(name))
            }
            try mount.killAndRestart()
            for name in ["d/new", "own"] { try mount.place(bytes, at: name) }
            try mount.waitUntil { try mount.store.keepProgress(of: root).missingCount == 0 }
            try mount.killAndRestart()
            for name in ["d/old", "d/new", "own"] { #expect(try mount.hasCached(name, bytes)) }
            #expect(try !mount.hasCached("other", bytes))
        }
    }

    @Test func onlineFilesAreEvictedAfterUseAndAfterTheirUpload() async throws {
        try await withMount { mount in
            try mount.store.setKeepMode(.online, of: root)
            try mount.place(bytes, at: "a")
            #expect(try mount.read("a") == Data(bytes))
            try mount.store.maintain()
            #expect(try mount.diskByteCount() == 0)
            try mount.create("b", bytes)
            try mount.store.maintain()
            #expect(try mount.hasCached("b", bytes))
            try mount.upload("b")
            try mount.store.maintain()
            #expect(try mount.diskByteCount() == 0)
            #expect(try mount.read("b") == Data(bytes))
        }
    }

    @Test func readersAndAWriterSeeTheRightBytesWhileTheCacheEvicts() async throws {
        try await withMount(cache: mebibyte) { mount in
            let large = pattern(3 * mebibyte)
            try mount.place(large, at: "a")
            DispatchQueue.concurrentPerform(iterations: 4) { worker in
                #expect(throws: Never.self) {
                    for step in 0..<60 {
                        let offset = (step * 7 + worker * 5) % 23 * 130_000
                        let file = try mount.open("a", O_RDWR)
                        defer { mount.store.close(file) }
                        let part = try mount.read(file, at: offset)
                        #expect(Data(part) == Data(large[offset...].prefix(128 << 10)))
                        guard worker == 0, step % 10 == 0 else { continue }
                        try mount.write(file, part, at: offset)
                        try mount.upload("a")
                        try mount.store.maintain()
                    }
                }
            }
        }
    }
}
