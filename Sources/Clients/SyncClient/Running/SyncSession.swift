internal import Client
package import CommandLine
internal import Commands
internal import Glibc
internal import Platform
package import Sync
package import SyncDisk
internal import Synchronization
package import Vault

/// A paired folder, with all that an engine needs except the folder itself. Only one session at a
/// time can change a folder.
package final class SyncSession: Sendable {
    private let currentPairing: Mutex<Pairing>
    private let settings: Settings
    package let state: StateFolder
    package let server: any SyncServer
    package let store: SQLiteStateStore
    let output: SyncOutput
    let lane: EventLoop
    private let engineSettings: SyncSettings
    private let locks: Locks?

    package var pairing: Pairing { currentPairing.withLock { $0 } }

    /// The real path of the folder.
    package var path: String { pairing.path }

    /// Locks the folder, and pairs it if this is its first run. `settings` must have the keys of
    /// `SyncOptions.pairing`. This call blocks.
    package convenience init(folder: String, kind: Pairing.Kind, _ settings: Settings) throws {
        let folder = try RealPath(folder)
        let state = try StateFolder(of: folder)
        if kind == .sync { try state.adopt(for: folder) }
        // A folder that is refused must not get the state folder inside it.
        if try state.pairing() == nil { try Pairing.checkPlace(of: folder) }
        let locks = try Locks(folder, state)
        let saved = try state.pairing()
        var pairing = try saved ?? Pairing(folder, kind: kind, settings, isDryRun: false)
        // A crash may have come between the two steps of `adopt`.
        pairing.path = folder.description
        try pairing.update(kind: kind, settings, isDryRun: false)
        // A database without a pairing may be of another remote folder.
        if saved == nil, kind == .sync { try SQLiteStateStore(path: state.databasePath).reset() }
        if pairing != saved { try state.save(pairing) }
        try self.init(pairing, state, settings, locks: locks, hasTimers: true)
    }

    /// Unless `locks` is set, the session's engine must not change anything.
    init(
        _ pairing: Pairing, _ state: StateFolder, _ settings: Settings, locks: Locks?,
        hasTimers: Bool = false
    ) throws {
        currentPairing = Mutex(pairing)
        (self.state, self.settings, self.locks) = (state, settings, locks)
        server =
            pairing.remoteID.isEmpty
            ? EmptyServer()
            : try LoginFollowingServer(
                pairing, shares: pairing.hasShares ? state.shareNumbers() : nil
            ) { try FileCommands.login(settings) }
        store = SQLiteStateStore(path: state.databasePath)
        lane = try EventLoop(name: "sync", mayBlock: true, isPreferred: true)
        let output = SyncOutput(
            pairing, isJSON: settings[Terminal.json],
            isQuiet: hasTimers && settings[FileCommands.quiet])
        self.output = output
        var engine = SyncSettings(
            device: SyncDevice(id: pairing.deviceID, name: pairing.deviceName))
        engine.mergesText = pairing.mergesText
        engine.isShare = RemotePath(pairing.currentRemote).root != .drive
        if !output.isQuiet { engine.onChange = { output.add($0) } }
        if hasTimers { SyncOptions.setTimers(of: &engine, from: settings) }
        engine.hashingLane = try EventLoop(name: "hashing", mayBlock: true)
        engineSettings = engine
    }

    /// Updates the remote folder's path, which is only for display. This call blocks.
    func locateRemote() {
        var located = pairing
        guard RemotePath(located.remote) != RemotePath("/"),
            let login = try? FileCommands.login(settings), login.digest == located.loginDigest
        else { return }
        located.locateRemote(login)
        guard located != pairing else { return }
        currentPairing.withLock { $0 = located }
        try? state.save(located)
    }

    /// The key of the remote folder, or nil if that is no vault that this machine knows. It needs no
    /// server. A folder that was a vault once never counts as plain again.
    package func vaultKey() throws -> VaultKey? {
        var pairing = pairing
        let path = RemotePath(pairing.currentRemote)
        if pairing.vault == nil {
            let login =
                (try? FileCommands.login(settings))
                ?? Login(gateway: pairing.gateway, token: "", name: nil, authority: nil)
            let vaults = try KnownVaults(login).entries
            pairing.vault = vaults.first { $0.path == path }?.fingerprint
            // A server that claims a move must not get the vault's files in plain.
            if pairing.vault == nil,
                vaults.contains(where: { $0.path == RemotePath(pairing.remote) })
            {
                throw SyncClientError(
                    "\(pairing.remote) is a vault, but the server says that this mount's folder has "
                        + "moved to \(path.text); mount the vault at another folder, or add "
                        + "--remote with the new path to mount that without encryption")
            }
        }
        guard let fingerprint = pairing.vault else { return nil }
        guard let key = try UnlockedKeys().key(withFingerprint: fingerprint) else {
            throw VaultAccessError.locked(path)
        }
        if pairing != self.pairing {
            try state.save(pairing)
            currentPairing.withLock { $0 = pairing }
        }
        return key
    }

    package var isVaultLocked: Bool {
        pairing.vault.map { (try? UnlockedKeys().key(withFingerprint: $0)) == nil } ?? false
    }

    package func makeEngine(folder: any SyncFolder) throws -> SyncEngine {
        SyncEngine(
            folder: folder, server: server, state: store, lane: lane, random: SystemRandom(),
            settings: engineSettings)
    }

    /// The exclusive right to change a folder and its state. The kernel releases it when the
    /// process ends.
    struct Locks: Sendable {
        private let state: FolderLock
        private let folder: UnixSocket

        init(_ path: RealPath, _ state: StateFolder) throws {
            let taken = SyncClientError(
                "another process is already syncing \(path); `cairn sync status \(path.quoted)` "
                    + "shows what it is doing")
            guard let lock = try state.lock() else { throw taken }
            self.state = lock
            // The same folder may be run with another XDG_STATE_HOME. A lock on the folder itself
            // would keep its disk from being unmounted, so an abstract socket stands in for it.
            // The name includes the inode of the root, which tells containers apart.
            var root = stat()
            _ = unsafe stat("/", &root)
            let name = "\0cairn-sync-\(geteuid())-\(root.st_dev)-\(root.st_ino)-\(state.key)"
            folder = try UnixSocket()
            guard folder.listen(at: name) == EADDRINUSE else { return }
            // Any user can take an abstract name, which must not keep this user from syncing.
            if folder.connect(to: name) == 0, folder.isPeerSameUser { throw taken }
        }
    }
}
