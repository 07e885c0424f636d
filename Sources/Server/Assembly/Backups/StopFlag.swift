internal import Backup
internal import Synchronization
internal import World

/// Stops work that blocks, and that therefore doesn't notice the cancellation of its task.
final class StopFlag: Sendable {
    private let isSet = Atomic(false)

    func set() { isSet.store(true, ordering: .relaxed) }

    fileprivate func check(_ name: String) throws(FileError) {
        guard isSet.load(ordering: .relaxed) else { return }
        throw FileError(
            kind: .other(code: 0), operation: "use", path: name,
            reason: "this node no longer makes the backups")
    }
}

private struct StoppableStore: BackupStore {
    let store: any BackupStore
    let stop: StopFlag

    var threads: (any BackupThreads)? { store.threads }

    private func store(for name: String) throws(FileError) -> any BackupStore {
        try stop.check(name)
        return store
    }

    func names(in folder: String) throws(FileError) -> [String] {
        try store(for: folder).names(in: folder)
    }

    func forEachName(in folder: String, _ body: (String) -> Void) throws(FileError) {
        try store(for: folder).forEachName(in: folder, body)
    }

    func contains(_ name: String) throws(FileError) -> Bool { try store(for: name).contains(name) }
    func read(_ name: String) throws(FileError) -> [UInt8] { try store(for: name).read(name) }

    func write(_ name: String, _ bytes: [UInt8]) throws(FileError) {
        try store(for: name).write(name, bytes)
    }

    func rename(_ name: String, to other: String) throws(FileError) {
        try store(for: name).rename(name, to: other)
    }

    func remove(_ name: String) throws(FileError) { try store(for: name).remove(name) }
    func sync() throws(FileError) { try store.sync() }
    func sweep() throws(FileError) { try store.sweep() }
}

extension ScheduledArchive {
    /// Opens the archive, whose calls fail once `stop` is set.
    func open(until stop: StopFlag) throws -> BackupArchive {
        BackupArchive(StoppableStore(store: try open().store, stop: stop))
    }
}
