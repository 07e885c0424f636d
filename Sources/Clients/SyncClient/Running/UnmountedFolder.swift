internal import CommandLine
internal import Glibc
internal import MountStore
package import Platform
internal import Sync

/// What a mount that isn't mounted has left in its cache.
struct UnmountedFolder {
    let status: SyncStatus
    /// The files whose content exists only in the cache, including ignored ones.
    private let unsentFileCount: Int

    /// Nil if another process has the store, as while it is being mounted.
    init?(_ pairing: Pairing, _ state: StateFolder, _ settings: Settings) async throws {
        guard let lock = try state.lockMountStore() else { return nil }
        defer { withExtendedLifetime(lock) {} }
        let session = try SyncSession(pairing, state, settings, locks: nil)
        let store = try MountStore(
            folder: state.path, server: session.server, clock: SystemClock.shared,
            settings: MountStore.Settings(cacheByteCountMax: .max))
        let engine = try session.makeEngine(folder: MountFolder(store))
        var status = try await session.onLane { await engine.inspect() }
        unsentFileCount = try store.unsentFileCount()
        try store.close()
        if unsentFileCount > 0 {
            status.warnings.append(
                "the cache holds the only copy of \(counted(unsentFileCount, "file"))")
        }
        self.status = status
    }

    var hasUnsentChanges: Bool {
        unsentFileCount > 0 || status.pendingCount > status.pending.count { $0.action.isIncoming }
    }
}

extension StateFolder {
    /// The right to open a mount's store. Unlike the folder's lock, `cairn sync status` takes it
    /// too, so a mount waits for it. Nil if another process has it.
    package func lockMountStore() throws -> FolderLock? {
        try StateFolder(path: path + "/store-lock", key: key).lock()
    }
}
