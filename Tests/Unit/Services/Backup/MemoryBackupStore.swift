import Backup
import Synchronization
import World

/// Keeps objects in memory, and counts its work: one for each call, and one for each listed blob.
final class MemoryBackupStore: BackupStore {
    let objects = Mutex<[String: [UInt8]]>([:])
    /// Names that are listed, although they have no object.
    let ghosts = Mutex<[String]>([])
    private let cost = Mutex(0)

    var all: [String: [UInt8]] { objects.withLock { $0 } }

    /// Returns the work since the last call.
    func takeCost() -> Int { cost.withLock { exchange(&$0, with: 0) } }

    private func charge(_ count: Int = 1) { cost.withLock { $0 += count } }

    func names(in folder: String) -> [String] {
        let names = (all.keys + ghosts.withLock { $0 }).filter { $0.hasPrefix(folder + "/") }
        charge(folder == BackupArchive.blobs ? 1 + names.count : 1)
        return names.sorted()
    }

    func read(_ name: String) throws(FileError) -> [UInt8] {
        charge()
        guard let bytes = all[name] else {
            throw FileError(kind: .notFound, operation: "read", path: name, reason: "not found")
        }
        return bytes
    }

    func write(_ name: String, _ bytes: [UInt8]) {
        charge()
        objects.withLock { $0[name] = bytes }
    }

    func rename(_ name: String, to other: String) throws(FileError) {
        write(other, try read(name))
        remove(name)
    }

    func remove(_ name: String) {
        charge()
        objects.withLock { $0[name] = nil }
    }

    func sync() { charge() }
    func sweep() { charge() }
}
