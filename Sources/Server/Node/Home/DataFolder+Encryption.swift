internal import Assembly
internal import Crypto
internal import Encryption
internal import KeyValue
package import NativeClient
internal import Placement
internal import Platform
internal import Replication
internal import RocksDB
internal import Storage
internal import Synchronization
package import Telemetry
package import World

/// The keys of an encrypted data folder, and the progress of its conversion.
final class FolderEncryption: Sendable {
    /// The keyring as it was when the folder was opened. A new one isn't on the disk yet.
    let keyring: Keyring
    /// The keys of the keyring, followed by the retired ones.
    let keys: DataKeys
    /// For each disk's path, the volumes that are plain or use an older key. Nil unless the folder is
    /// being converted.
    let outdatedVolumes = Mutex<[String: Result<Set<String>, any Error>]?>(nil)
    /// The headers of volumes that could not be rewritten, by path.
    let unrepairedHeaders = Mutex<[String: FileError]>([:])
    fileprivate let logger = Mutex<Logger?>(nil)

    init(_ keyring: Keyring, _ key: UnlockKey, in path: String) throws(KeyError) {
        self.keyring = keyring
        let own = try keyring.unlock(with: key)
        let retired = DataFolder.retiredKeys(in: path, under: own).filter { own[$0.id] == nil }
        keys = DataKeys(current: own.current, older: own.older + retired)
    }

    var isConverting: Bool { outdatedVolumes.withLock { $0 != nil } }

    /// Throws if the start could not convert the disk, which must then stay out of service.
    func outdatedVolumes(on disk: ChunkDisk) throws -> Set<String> {
        try outdatedVolumes.withLock { $0?[disk.path] }?.get() ?? []
    }

    fileprivate func noteRepair(ofHeader path: String, _ failure: FileError?) {
        // A volume that was removed meanwhile needs no header.
        unrepairedHeaders.withLock { $0[path] = failure?.kind == .notFound ? nil : failure }
        guard failure == nil else { return }
        logger.withLock { $0 }?.warning(
            "rewrote a damaged or missing encryption header", ["file": .text(path)])
    }
}

/// Encryption at rest. A **conversion** brings all files under the current data key:
///
/// 1. The first key writes the marker `converting`, then the keyring, then a `node.json` that says
///    so. `cairn admin key renew` only changes the keyring.
/// 2. Each start rewrites the files that need it, except volumes. Storage maintenance retires those.
/// 3. Then the older data keys leave the keyring, and the marker is removed. A disk may have been
///    unmounted all the while, so these keys are **retired**: kept in a file that is encrypted.
///
/// Files pass for plain only while the marker exists. A crash at any step repeats the steps.
extension DataFolder {
    static let keyringName = LocalAdminAccess.keyringName
    private static let markerName = "converting"
    private static let retiredName = "retired-keys"
    private static let retiredCountMax = 32
    /// The secrets outside the folders that are converted whole.
    private static let secretNames = [
        "tls/authority.key", "tls/node.key", LocalAdminAccess.tokenName, SetupLink.fileName,
    ]

    /// Returns nil for a plain folder without a key. This changes nothing on the disk.
    static func unlock(_ path: String, with key: UnlockKey?) throws -> FolderEncryption? {
        let names = try SmallFile.names(in: path)
        // The keyring of an interrupted attempt to fill the folder protects nothing.
        let text = try SpareCopies(in: path).text(of: "node.json")
        let isInUse = text != nil || names.contains(StandbyStatus.fileName)
        guard isInUse, let keyring = try KeyringFile(in: path).read() else {
            let record = text.flatMap(NodeRecord.init)
            // Only a node can be converted.
            if record?.isEncrypted == true || isInUse && text == nil && key != nil {
                throw UnusableFolder.noKeyring(path)
            }
            return try key.map { try FolderEncryption(Keyring(unlockKey: $0), $0, in: path) }
        }
        guard let key else { throw UnusableFolder.needsKey(path) }
        do { return try FolderEncryption(keyring, key, in: path) } catch {
            throw UnusableFolder.locked(path, error)
        }
    }

    /// Damage to this file must not stop the node. A file that needs a lost key says so itself.
    fileprivate static func retiredKeys(in path: String, under keys: DataKeys) -> [DataKey] {
        guard let root = try? OSFileSystem(root: path),
            let text = try? text(
                of: retiredName, in: EncryptedFileSystem(root, keys: keys, random: SystemRandom()))
        else { return [] }
        return text.split(separator: "\n").compactMap { line in
            Digest(hex: String(line)).map { DataKey($0.withBytes { SecretBytes(copying: $0) }) }
        }
    }

    /// Gives an empty folder its keyring, or removes the one that an interrupted attempt has left.
    func resetKeyring() throws {
        if let encryption { return try KeyringFile(in: path).write(encryption.keyring) }
        try removeIfPresent(Self.keyringName)
    }

    private func removeIfPresent(_ name: String) throws(FileError) {
        let root = try OSFileSystem(root: path)
        do { try root.remove(name) } catch {
            guard error.kind == .notFound else { throw error }
            return
        }
        try root.syncFolder(".")
    }

    // MARK: Files

    /// The files in a subfolder, which is created if it is missing. They are encrypted if the node
    /// is. All that a node stores must go through this, or use `storeSettings`. This call blocks.
    package func files(in subfolder: String) throws(FileError) -> any FileSystem {
        try SmallFile.makeFolder("\(path)/\(subfolder)")
        return try files(at: "\(path)/\(subfolder)")
    }

    func volumes(on disk: ChunkDisk, outdated: Set<String>) throws(FileError) -> any FileSystem {
        let plain = Self.hasMarker(path) ? outdated : []
        let root = disk.path + "/volumes"
        let spares = EncryptedFileSystem.SpareHeaders.maintained { [encryption] name, failure in
            encryption?.noteRepair(ofHeader: "\(root)/\(name)", failure)
        }
        return try files(at: root, spareHeaders: spares) { plain.contains($0) }
    }

    package func logRepairs(to logger: Logger) { encryption?.logger.withLock { $0 = logger } }

    /// The volumes of a disk, whether or not a conversion has reached them.
    func anyVolumes(on disk: ChunkDisk) throws(FileError) -> any FileSystem {
        let isConverting = Self.hasMarker(path)
        return try files(at: disk.path + "/volumes", spareHeaders: .read) { _ in isConverting }
    }

    func files(
        at root: String, spareHeaders: EncryptedFileSystem.SpareHeaders = .ignored,
        mayBePlain: @escaping @Sendable (String) -> Bool = { _ in false }
    ) throws(FileError) -> any FileSystem {
        let base = try OSFileSystem(root: root)
        guard let keys = encryption?.keys else { return base }
        return EncryptedFileSystem(
            base, keys: keys, random: SystemRandom(), spareHeaders: spareHeaders,
            mayBePlain: mayBePlain)
    }

    /// The settings from which those of each RocksDB store in this folder must start.
    var storeSettings: RocksStore.Settings {
        var settings = RocksStore.Settings()
        settings.keys = encryption?.keys
        return settings
    }

    /// Reads a small file that is encrypted if the node is.
    func readSecret(_ name: String) throws(FileError) -> String {
        guard encryption != nil else { return try SmallFile.text(at: "\(path)/\(name)") }
        return try Self.text(of: name, in: files(at: path))
    }

    private static func text(of name: String, in files: any FileSystem) throws(FileError) -> String
    {
        let buffer = AlignedBuffer(capacity: 16 * AlignedBuffer.alignment)
        try files.open(name, OpenMode(.mustExist, isReadOnly: true))
            .read(into: buffer, at: 0)
        return buffer.withBytes {
            unsafe $0.withUnsafeBytes { unsafe String(decoding: $0, as: UTF8.self) }
        }
    }

    /// Replaces such a file atomically and durably.
    func writeSecret(_ text: String, to name: String) throws(FileError) {
        guard encryption != nil else { return try SmallFile.write(text, to: "\(path)/\(name)") }
        let bytes = Array(text.utf8)
        let buffer = AlignedBuffer(
            capacity: (bytes.count / AlignedBuffer.alignment + 1) * AlignedBuffer.alignment)
        _ = unsafe buffer.append(bytes.span.bytes)
        let draft = name + ".new"
        try removeIfPresent(draft)
        let file = try files(at: path).open(draft, OpenMode(.mustBeNew))
        try file.write([buffer], at: 0)
        try file.syncData()
        try SmallFile.rename("\(path)/\(draft)", to: "\(path)/\(name)")
    }

    /// Lets `cairn admin --data` work without the key. Returns nil for a plain folder.
    package func openAdminSocket() throws -> AdminSocket? {
        guard encryption != nil else { return nil }
        let name = LocalAdminAccess.tokenName
        let admin = try SmallFile.names(in: path).contains(name) ? try readSecret(name) : nil
        return try AdminSocket(
            in: path,
            serving: AdminSocket.Tokens(
                admin: admin.map { String($0.prefix { !$0.isNewline }) },
                owner: try ownersToken()?.text))
    }

    // MARK: Conversion

    private static func hasMarker(_ path: String) -> Bool {
        (try? SmallFile.names(in: path))?.contains(markerName) == true
    }

    /// Lets the next start look for files that are plain or use an older key.
    static func requestConversion(in path: String) throws(FileError) {
        try SmallFile.write("", to: "\(path)/\(markerName)")
    }

    /// Runs steps 1 and 2, before the node starts. `willRewrite` is called if there is work. Returns
    /// the files that no key can read, because their headers are damaged. This call blocks.
    package func convert(willRewrite: () -> Void) throws -> [String] {
        guard let encryption else { return [] }
        let record = try readRecord()
        if !record.isEncrypted {
            try Self.requestConversion(in: path)
            if try KeyringFile(in: path).read() == nil { try resetKeyring() }
            try write(record)
        }
        let names = try SmallFile.names(in: path)
        let mayBePlain = names.contains(Self.markerName)
        guard mayBePlain || !encryption.keyring.olderKeyIDs.isEmpty else { return [] }
        let list = try DiskList(in: path)
        let isUnmarked = list.disks[0].id == nil && names.contains("chunks")
        let chunks = isUnmarked ? try SmallFile.names(in: path + "/chunks") : nil
        // The conversion would end without a disk that only isn't mounted.
        if chunks?.contains("index") == false { throw UnusableFolder.noChunks(path + "/chunks") }
        willRewrite()
        let root = try OSFileSystem(root: path)
        let files = EncryptedFileSystem(root, keys: encryption.keys, random: SystemRandom()) { _ in
            mayBePlain
        }
        var damaged: [String] = []
        for name in Self.secretNames {
            try SpareCopies(in: path).remove(copiesOf: name)
            try removeIfPresent(name + ".new")
            do { try files.convert(name) } catch {
                guard error.kind == .notFound || error.kind == .corrupt else { throw error }
                if error.kind == .corrupt { damaged.append(name) }
            }
        }
        // Rendering thumbnails again on demand is cheaper than delaying the start for each of them.
        if names.contains("pictures") {
            for name in try root.list("pictures") where name != "lost+found" {
                try Self.removeTree("pictures/" + name, in: root)
            }
            try root.syncFolder("pictures")
        }
        for name in ["replicas", "search"] where names.contains(name) {
            damaged += try files.convertTree(name, mode: Self.cipherMode).damaged
        }
        var outdated: [String: Result<Set<String>, any Error>] = [:]
        for disk in list.disks where disk.id != nil || isUnmarked {
            outdated[disk.path] = Result {
                try list.requireMounted(disk)
                let files = EncryptedFileSystem(
                    try OSFileSystem(root: disk.path), keys: encryption.keys,
                    random: SystemRandom(), spareHeaders: .read
                ) { _ in mayBePlain }
                let isOwn = disk.path == list.ownPath
                damaged += try files.convertTree { Self.cipherMode(onDisk: $0, isOwn: isOwn) }
                    .damaged.map { "\(disk.path)/\($0)" }
                return try Self.outdatedVolumes(in: files)
            }
        }
        encryption.outdatedVolumes.withLock { [outdated] in $0 = outdated }
        return damaged
    }

    private static func outdatedVolumes(in disk: EncryptedFileSystem) throws -> Set<String> {
        guard try disk.list(".").contains("volumes") else { return [] }
        let folders = PieceKind.all.compactMap(\.folder)
        let volumes = try disk.list("volumes").filter { $0 != "lost+found" }.flatMap { name in
            folders.contains(name)
                ? try disk.list("volumes/" + name).map { "\(name)/\($0)" } : [name]
        }.filter { !$0.hasSuffix(EncryptedFileSystem.spareHeaderSuffix) }
        return Set(try volumes.filter { try !disk.isUnderCurrentKey("volumes/" + $0) })
    }

    /// A disk outside the data folder may have an operator's files, which are left alone.
    private static func cipherMode(onDisk path: String, isOwn: Bool) -> CipherMode? {
        let top = path.prefix { $0 != "/" }
        guard top == "index" || isOwn && top != "volumes" && top != ChunkDisk.markerName else {
            return nil
        }
        return cipherMode(of: "chunks/" + path)
    }

    /// Returns nil for the folders that the start doesn't convert.
    private static func cipherMode(of path: String) -> CipherMode? {
        if path.hasSuffix("/lost+found") { return nil }
        // This includes the stores that were set aside, which an operator may put back.
        let isRocksDB = path.split(separator: "/").dropLast().contains {
            $0 == "index" || $0.hasPrefix(Node.stateFolder)
        }
        return isRocksDB && !path.hasPrefix("search/") ? .ctr : .xts
    }

    /// Whether the data key was renewed since the node started. This call blocks.
    var isRenewalPending: Bool {
        guard let encryption, let keyring = try? KeyringFile(in: path).read() else { return false }
        return keyring.currentKeyID != encryption.keys.current.id
    }

    /// Runs step 3, once the outdated volumes are gone. Returns false while a missing disk with
    /// replicas may still come back. This call blocks.
    func finishConversion() throws -> Bool {
        guard let encryption else { return true }
        guard try readRecord().former.isEmpty else { return false }
        if !encryption.keys.older.isEmpty {
            let lines = encryption.keys.older.prefix(Self.retiredCountMax).map { key in
                Digest(array: key.secret.withBytes { [UInt8](copying: $0) }).hex + "\n"
            }
            try writeSecret(lines.joined(), to: Self.retiredName)
        }
        try KeyringFile(in: path).change { keyring in
            // If the key was renewed again since the start, all files use an older key.
            if keyring.currentKeyID == encryption.keys.current.id { keyring.removeOlderKeys() }
        }
        try removeIfPresent(Self.markerName)
        encryption.outdatedVolumes.withLock { $0 = nil }
        return true
    }
}
