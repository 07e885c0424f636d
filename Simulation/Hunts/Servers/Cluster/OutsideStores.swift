internal import Assembly
internal import Backup
internal import Storage
internal import Supervisor
internal import VirtualWorld
internal import World

/// The cold store. It never fails; the hunt `tiers` has one that does.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class Bucket: ObjectStore, @unchecked Sendable {
    private(set) var objects: [String: [UInt8]] = [ColdBucket.marker: []]

    func put(_ name: String, _ bytes: [UInt8], until deadline: Instant) { objects[name] = bytes }
    func get(_ name: String, until deadline: Instant) -> [UInt8]? { objects[name] }
    func delete(_ name: String, until deadline: Instant) { objects[name] = nil }

    func list(prefix: String, after: String?, until deadline: Instant) -> Storage.ObjectPage {
        let found = objects.filter { $0.key.hasPrefix(prefix) && $0.key > after ?? "" }
        return Storage.ObjectPage(
            objects: found.map { ($0.key, $0.value.count) }.sorted(by: <), hasMore: false)
    }
}

/// A folder of backups that all machines have mounted. Its lock ends with the holder's process.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SharedArchive: @unchecked Sendable {
    struct Access: ScheduledArchive {
        let archive: SharedArchive
        let process: Process
        let lane: any Lane

        func open() -> BackupArchive { archive.contents }
        func prepare(isNew: Bool) {}

        func lock(within time: Duration) async throws -> () -> Void {
            let deadline = lane.clock.now() + time
            while archive.isLocked {
                guard lane.clock.now() < deadline, !Task.isCancelled else {
                    throw UnusableArchive(description: "another node has locked the archive")
                }
                await lane.wait(.milliseconds(500))
            }
            archive.holder = process
            return { archive.holder = nil }
        }
    }

    var contents: BackupArchive { BackupArchive(FolderBackupStore(machine.files)) }
    /// How often a call to the archive fails.
    var errorRate = 0.0
    var isLocked: Bool { holder.map { $0.endedAt == nil } ?? false }
    private let machine: Machine
    private var holder: Process?

    init(_ simulator: Simulator) {
        machine = Machine(name: "archive", simulator: simulator)
        var random = simulator.draws(for: "errors of the archive")
        machine.disk.injectedError = { [unowned self] _ in
            random.chance(errorRate) ? .inputOutput : nil
        }
    }
}
