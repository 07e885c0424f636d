internal import Client
internal import Crypto
internal import Glibc
internal import JSON
internal import Platform
internal import Sync
internal import SyncDisk
internal import World

/// The private folder with the state of one synced folder: `XDG_STATE_HOME/cairn/sync/KEY`, where
/// the key is a digest of the synced folder's real path.
package struct StateFolder: Sendable {
    package let path: String
    let key: String

    static var home: String { xdgFolder("XDG_STATE_HOME", default: ".local/state") }

    static func root() throws -> RealPath { try RealPath(home + "/cairn/sync") }

    init(of folder: RealPath) throws { try self.init(key: shortDigest(of: folder.description)) }

    private init(key: String) throws { self.init(path: "\(try Self.root())/\(key)", key: key) }

    init(path: String, key: String) { (self.path, self.key) = (path, key) }

    var databasePath: String { path + "/state.db" }
    var pairingPath: String { path + "/pairing.json" }

    /// Nil if the folder was never paired, or the record is damaged.
    package func pairing() throws -> Pairing? {
        do throws(FileError) { return Pairing(parsing: try SmallFile.text(at: pairingPath)) } catch
        {
            guard error.kind == .notFound else { throw error }
            return nil
        }
    }

    func save(_ pairing: Pairing) throws {
        try SmallFile.write(pairing.json.indentedText + "\n", to: pairingPath)
    }

    func shareNumbers() throws -> ShareNumbers {
        let file = path + "/shares"
        let text = try RealPath(resolved: file).exists ? SmallFile.text(at: file) : ""
        return ShareNumbers(text.split(separator: "\n").map(String.init)) {
            try SmallFile.write($0.joined(separator: "\n"), to: file)
        }
    }

    /// Creates the state folder if it is missing, and locks it. Nil if another process has the lock.
    func lock() throws -> FolderLock? {
        try RealPath(resolved: path).create(mode: 0o700)
        do throws(FileError) { return try FolderLock(folder: path) } catch {
            guard FolderLock.isTaken(error) else { throw error }
            return nil
        }
    }

    /// All of the user's synced folders, sorted by path.
    static func all() throws -> [(state: StateFolder, pairing: Pairing)] {
        let root = try root()
        guard root.exists else { return [] }
        return try SmallFile.names(in: root.description).compactMap { key in
            let state = try StateFolder(key: key)
            return (try? state.pairing()).map { (state: state, pairing: $0) }
        }
        .sorted { $0.pairing.path < $1.pairing.path }
    }

    /// Takes over the state of a synced folder that was moved to `folder`, which its marker reveals.
    /// A copy gets no state, because its original still needs it.
    @discardableResult func adopt(for folder: RealPath) throws -> Bool {
        guard ControlFolder(in: folder).hasMarker, try pairing() == nil else { return false }
        for (old, var pairing) in try Self.all() where pairing.kind == .sync {
            func isState(of path: String) -> Bool {
                SyncEngine.isState(
                    SQLiteStateStore(path: old.databasePath), of: LinuxFolder(path: path))
            }
            guard isState(of: folder.description), !isState(of: pairing.path) else { continue }
            guard let lock = try old.lock(),
                !(try SyncService(pairing.folder, kind: .sync).isInstalled)
            else {
                throw SyncClientError(
                    "\(folder) was moved from \(pairing.path), where it is still in use; end that "
                        + "`cairn sync`, or run `cairn sync service remove \(pairing.folder.quoted)`"
                )
            }
            defer { withExtendedLifetime(lock) {} }
            try Pairing.checkPlace(of: folder, movedFrom: pairing.folder)
            if RealPath(resolved: path).exists { try RealPath(resolved: path).removeAll() }
            guard unsafe rename(old.path, path) == 0 else {
                throw SyncClientError(cannot: "move \(old.path)")
            }
            pairing.path = folder.description
            try save(pairing)
            return true
        }
        return false
    }

    /// The synced folder that is or contains `path`, and the path relative to it.
    static func find(_ path: String) throws -> (state: StateFolder, pairing: Pairing, path: String)
    {
        let folders = try all()
        for item in [try RealPath(ofItem: path), try RealPath(path)] {
            for (state, pairing) in folders {
                if let below = item.relative(to: pairing.folder) { return (state, pairing, below) }
            }
        }
        let item = try RealPath(ofItem: path)
        for count in item.names.indices.reversed() {
            let folder = RealPath(resolved: item.names[...count].joined(separator: "/"))
            if try StateFolder(of: folder).adopt(for: folder) { return try find(path) }
            guard !ControlFolder(in: folder).hasMarker else {
                throw SyncClientError(
                    "\(folder) was synced before, but this device has no state for it; to rejoin, "
                        + "run `cairn sync \(folder.quoted)`")
            }
        }
        throw SyncClientError(
            "\(path) is not in a synced folder; `cairn sync status` lists the synced folders")
    }
}

/// The first 64 bits of the text's SHA-256 digest, in hexadecimal.
func shortDigest(of text: String) -> String {
    let bytes = Array(text.utf8)
    return String(unsafe SHA256.digest(of: bytes.span.bytes).description.prefix(16))
}
