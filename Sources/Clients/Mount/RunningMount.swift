internal import CommandLine
internal import Glibc
internal import MountStore
internal import Platform
internal import Sync
internal import SyncClient
internal import Vault

/// One run of `cairn mount`: a store, the engine that syncs it, and the kernel's connection to it.
struct RunningMount {
    /// How long the command keeps uploading after the unmount.
    private static let finalSyncTime = Duration.seconds(10)

    private let session: SyncSession
    private let store: MountStore
    private let storeLock: FolderLock?
    /// Set if the remote folder is a vault.
    private let key: VaultKey?

    init(_ session: SyncSession, cacheByteCountMax: Int) throws {
        // Every open file of every program takes a descriptor here.
        FileDescriptorLimit.raiseLimit()
        var settings = MountStore.Settings(cacheByteCountMax: cacheByteCountMax)
        settings.log = Self.warn
        key = try session.vaultKey()
        settings.isVault = key != nil
        self.session = session
        let folder = session.state.path
        var lock = try session.state.lockMountStore()
        while lock == nil {
            usleep(50_000)
            lock = try session.state.lockMountStore()
        }
        storeLock = lock
        do {
            store = try MountStore(
                folder: folder, server: session.server, clock: SystemClock.shared,
                settings: settings)
            try store.setAsideUnfinishedSaves(deviceName: session.pairing.deviceName)
        } catch {
            throw SyncClientError(
                "cannot open the mount's state in \(folder): \(error). If it is damaged, move that "
                    + "folder away and mount again. Its subfolder `cache` has the content of files "
                    + "that weren't uploaded.")
        }
    }

    /// Serves the mount until a signal or an unmount.
    func run() async throws {
        let engine = try session.makeEngine(folder: MountFolder(store))
        if key == nil {
            try store.fillOnDemand()
        } else if store.isEmpty {
            _ = try await session.onLane { await engine.runOnce() }
        }
        let tree = try await makeTree(engine)
        let mountPoint = MountPoint(path: session.path)
        try mountPoint.checkEmpty()
        let kernel = try FUSESession(tree, at: mountPoint) {
            Task { try await session.onLane { await engine.stop() } }
        }
        defer { kernel.stopNotifying() }
        do {
            try startMaintenance(of: tree)
            if key != nil { try endWhenLocked(engine) }
            try await session.watch(engine)
        } catch {
            try? kernel.unmount()
            throw error
        }
        try kernel.unmount()
        try await finishUploads()
        try store.close()
        withExtendedLifetime(storeLock) {}
    }

    private func makeTree(_ engine: SyncEngine) async throws -> any MountedTree {
        guard let key else { return store }
        if let vault = try? MountedVault(store, key: key) { return vault }
        // The server may have been repaired since the last run.
        _ = try await session.onLane { await engine.runOnce() }
        do {
            return try MountedVault(store, key: key)
        } catch {
            throw SyncClientError("cannot open the vault: \(error)")
        }
    }

    /// `cairn vault lock` must not leave the plaintext readable.
    private func endWhenLocked(_ engine: SyncEngine) throws {
        try EventLoop(name: "vault-lock", mayBlock: true).run {
            while !session.isVaultLocked { usleep(500_000) }
            Self.warn("the vault was locked, so the mount ends")
            Task { try await session.onLane { await engine.stop() } }
        }
    }

    private func startMaintenance(of tree: any MountedTree) throws {
        try EventLoop(name: "cache", mayBlock: true).run {
            if key == nil, store.holdsVault {
                Self.warn(
                    "this is a vault, and its files are shown encrypted; to read them, run "
                        + "`cairn vault unlock` and mount again")
            }
            var lastCode: Int32 = 0
            while lastCode != ENOTCONN {
                do {
                    try tree.maintain()
                    lastCode = 0
                } catch {
                    let error = Errno(error)
                    if ![lastCode, ENOTCONN].contains(error.code) {
                        Self.warn("cannot write to \(session.state.path): \(error)")
                    }
                    lastCode = error.code
                }
                sleep(1)
            }
        }
    }

    /// Uploads the last changes, and says so if some remain.
    private func finishUploads() async throws {
        let engine = try session.makeEngine(folder: MountFolder(store))
        let (results, queue) = AsyncStream.makeStream(of: Bool.self)
        Task {
            let status = try await session.onLane { await engine.runOnce() }
            queue.yield(status.pendingCount == 0)
        }
        Task {
            try await Task.sleep(for: Self.finalSyncTime)
            queue.yield(false)
        }
        guard await results.first(where: { _ in true }) != true else { return }
        Self.warn("some changes may not be uploaded yet; they are kept until the next mount")
    }

    private static func warn(_ message: String) {
        Terminal.say("cairn mount: \(Terminal.escaped(message))\n")
    }
}
