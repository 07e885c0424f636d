internal import Assembly
internal import Crypto
internal import NativeClient
internal import Platform
internal import World

/// Makes the creation of a cluster safe against crashes.
///
/// A marker is the first file written, and one atomic rename turns it into `node.json`. A folder
/// with the marker has therefore never served a request, and its contents can be discarded.
extension DataFolder {
    private static let marker = "initializing"
    /// The entries that a data folder may have and still count as empty. An interrupted attempt
    /// to fill it may have left a keyring, or temporary files.
    static let ignoredNames = [
        "LOCK", "lost+found", marker + ".new", keyringName, keyringName + ".rewriting",
        StandbyStatus.fileName + ".new",
    ]

    /// Requires an empty folder, or the remains of an interrupted attempt, which it deletes.
    func beginInitialization() throws {
        let names = try SmallFile.names(in: path).filter { !Self.ignoredNames.contains($0) }
        let files = [LocalAdminAccess.tokenName, SetupLink.fileName]
        let own = [Self.marker, "tls", "replicas"] + files + files.map { $0 + ".new" }
        if names.contains(Self.marker), names.allSatisfy({ own.contains($0) }) {
            let root = try OSFileSystem(root: path)
            for name in names where name != Self.marker { try Self.removeTree(name, in: root) }
            try resetKeyring()
        } else {
            try requireEmpty()
        }
        try SmallFile.write("", to: path + "/" + Self.marker)
    }

    func finishInitialization(with record: NodeRecord) throws {
        try SmallFile.write(text(of: record), to: path + "/" + Self.marker)
        try SmallFile.rename(path + "/" + Self.marker, to: path + "/node.json")
    }

    /// Symbolic links are removed, not followed.
    static func removeTree(_ path: String, in root: OSFileSystem) throws(FileError) {
        do throws(FileError) { try root.remove(path) } catch {
            guard error.kind == .folderNotEmpty else { throw error }
            for name in try root.list(path) { try removeTree(path + "/" + name, in: root) }
            try root.remove(path)
        }
    }

    /// Copies a file or a folder durably.
    static func copyTree(_ path: String, from source: some FileSystem, to target: OSFileSystem)
        throws(FileError)
    {
        // If a folder can't be listed, reading it as a file fails too.
        if let names = try? source.list(path) {
            try target.makeFolder(path)
            for name in names { try copyTree("\(path)/\(name)", from: source, to: target) }
            return try target.syncFolder(path)
        }
        let original = try source.open(path, OpenMode(.mustExist, isReadOnly: true))
        let copy = try target.open(path, OpenMode(.mustBeNew))
        let (buffer, byteCount) = (AlignedBuffer(capacity: 4 << 20), try original.byteCount())
        for offset in stride(from: 0, to: byteCount, by: buffer.capacity) {
            buffer.removeAll()
            try original.read(into: buffer, at: offset)
            try copy.write([buffer], at: offset)
        }
        try copy.truncate(byteCount: byteCount)
        try copy.syncData()
    }

    /// The SHA-256 fingerprint of the cluster's CA certificate, as `cairn login` shows it.
    package func readFingerprint() throws -> String {
        let pem = try readCertificates().authority
        return try unsafe Certificate(pem: Array(pem.utf8).span.bytes).fingerprint.hex
    }
}
