import Foundation
import Reconcile
import Sync
import SyncDisk
import Synchronization
import TestSupport
import Testing

private func eventually(_ condition: () -> Bool) async throws -> Bool {
    for _ in 0..<2000 where !condition() { try await Task.sleep(for: .milliseconds(10)) }
    return condition()
}

@Suite struct WatchTests {
    @Test func `a watch follows its folder, and reports each name once`() async throws {
        let disk = try Disk()
        try disk.shell("mkdir d")
        try disk.folder.watch(path("d"))
        let calls = Atomic(0)
        disk.folder.onEvents { calls.add(1, ordering: .relaxed) }
        try disk.shell("mv d e; echo 1 > e/f; echo 2 >> e/f")
        #expect(try await eventually { calls.load(ordering: .relaxed) == 1 })
        let events = disk.folder.takeEvents()
        #expect(events.changes.map(\.name) == [[102]])
        #expect(try events.changes.first?.folder == disk.status("e").identity)
        #expect(!events.hasOverflowed)
    }

    @Test func `too many events are an overflow`() throws {
        let disk = try Disk { $0.eventCountMax = 10 }
        try disk.folder.watch(.top)
        try disk.shell("touch $(seq 50)")
        let events = disk.folder.takeEvents()
        #expect(events.hasOverflowed && events.changes.count <= 10)
        #expect(!disk.folder.takeEvents().hasOverflowed)
    }

    @Test func `folders that are deleted or moved away lose their watches`() async throws {
        let disk = try Disk { $0.watchGracePeriod = .milliseconds(20) }
        try disk.shell("mkdir -p deleted away/below stays")
        for name in ["", "deleted", "away", "away/below", "stays"] {
            try disk.folder.watch(path(name))
        }
        try disk.shell("rmdir deleted; mv away ../outside; mkdir unwatched; mv stays unwatched")
        #expect(try await eventually { disk.folder.watchCount == 2 })
        _ = disk.folder.takeEvents()
        try disk.shell("touch unwatched/stays/f")
        #expect(disk.folder.takeEvents().changes.map(\.name) == [[102]])
    }

    @Test(.enabled(if: SmallDisk.isAvailable, "mounting needs root"))
    func `a watched disk can be unmounted, which is an overflow`() async throws {
        let disk = try Disk { $0.checkInterval = .seconds(5) }
        let mount = try #require(SmallDisk(at: disk.scratch("top"), byteCount: 1 << 16))
        defer { withExtendedLifetime(mount) {} }
        try disk.folder.watch(.top)
        // A child that another test is starting holds this process's descriptors for a moment.
        #expect(try await eventually { unsafe umount(disk.scratch("top")) == 0 || errno == EINVAL })
        #expect(disk.folder.takeEvents().hasOverflowed)
        #expect(failure { try disk.folder.list(.top) } == .other)
    }
}
