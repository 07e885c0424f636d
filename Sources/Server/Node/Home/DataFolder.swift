internal import Accounts
package import Assembly
package import Encryption
internal import Journal
package import NativeClient
package import Platform
package import Raft
package import Replication
package import World

/// The files of a node. One process uses them at a time.
///
///     node.json        the node's identity (`NodeRecord`)
///     tls/             its certificate and key, the CA's certificate and perhaps the CA's key
///     spare/           second copies of these files (`SpareCopies`)
///     admin-token      on the first node: the token for `cairn admin --data` (`LocalAdminAccess`)
///     admin-address    the address for those commands
///     setup-pending    present until the first password is set (`SetupLink`)
///     admin-socket     of an encrypted node: hands the token to those commands (`AdminSocket`)
///     keyring          of an encrypted node: its data keys, wrapped by the unlock keys
///     converting       present while an encrypted node has plain files
///     replicas/        journal, states and snapshots of its groups
///     chunks/          file contents, if the node stores any
///     disks.json       the folders with file contents, if there are others (`DiskList`)
///     pictures/        cached thumbnails, which can be rendered again
///     search/          search indexes, which can be built again
///
/// Only the user that runs the node can read them. Nodes with the metadata role have the CA's key,
/// so that each of them can admit nodes and renew certificates. They hold all metadata and
/// credentials of the cluster anyway, so the key gives an intruder nothing more. Other nodes never
/// get it.
package struct DataFolder: Sendable {
    package let path: String
    private let lock: FolderLock?
    /// Nil if the folder is plain.
    let encryption: FolderEncryption?
    /// Whether the file with the unlock key is on a device of this folder.
    package var isKeyBesideData = false
    /// The files that were damaged when the folder was opened, and were restored.
    package private(set) var repairedFiles: [String] = []

    /// Opens and locks the folder, and creates it if it is missing. An encrypted folder needs its
    /// `key`. With a key, an empty folder becomes encrypted, and a plain node must run `convert`.
    /// This call blocks.
    package init(_ path: String, key: UnlockKey? = nil, versions: FormatVersions = .program) throws
    {
        try Self.requireFormat(of: path, among: versions)
        self.path = path
        lock = try FolderLock(folder: path)
        repairedFiles = try SpareCopies(in: path).repair()
        encryption = try Self.unlock(path, with: key)
    }

    /// Like `init(_:key:)`, for reading from a disk that may accept no writes, and so no lock.
    init(salvaging path: String, key: UnlockKey?) throws {
        try Self.requireFormat(of: path, among: .program)
        self.path = path
        var lock: FolderLock?
        do throws(FileError) { lock = try FolderLock(folder: path) } catch {
            if FolderLock.isTaken(error) { throw error }
        }
        self.lock = lock
        encryption = try Self.unlock(path, with: key)
    }

    /// Opens the folder without a lock, to read immutable files while the node may be running.
    package init(reading path: String) {
        self.path = path
        lock = nil
        encryption = nil
    }

    package var replicas: String { path + "/replicas" }
    private var record: String { path + "/node.json" }
    private func tls(_ name: String) -> String { "\(path)/tls/\(name)" }

    /// The reason why a data folder can't be used.
    package enum UnusableFolder: Error, CustomStringConvertible {
        case inUse(String, [String])
        case noNode(String)
        case halfMade(String)
        case damaged(String)
        case belongsTo(String)
        case removed(String, NodeID)
        case lostAlone(String, NodeID)
        case signsNothing(String, NodeID)
        case needsKey(String)
        case locked(String, KeyError)
        case noKeyring(String)
        case noChunks(String)
        case standby(String)
        case noStandby(String)
        case noSnapshot(String, UInt32)
        case halfRolledBack(String)
        case otherFormat(String, found: Int?, supported: FormatVersions)

        /// Whether restarting the node is pointless.
        package var isPermanent: Bool {
            switch self {
            case .removed, .standby, .needsKey, .noKeyring, .otherFormat, .halfRolledBack,
                .locked(_, .wrongKey):
                true
            default: false
            }
        }

        package var description: String {
            switch self {
            case .inUse(let path, let names):
                "\(path) is not empty (\(names.prefix(3).joined(separator: ", "))) and is not "
                    + "a node's data folder; choose an empty folder"
                    + (names.contains("replicas")
                        ? ". If a restore was interrupted here, empty the folder and try again"
                        : "")
            case .noNode(let path):
                "\(path) belongs to no cluster yet; if a disk belongs there, mount it. "
                    + "`cairn init --data \(path)` creates a cluster, and "
                    + "`cairn server --data \(path) --join ADDRESS --token TOKEN` joins one. A node "
                    + "whose folder is lost can't return under its old ID: join it as a new node, "
                    + "then run `cairn admin node remove NODE --dead` for the old one"
            case .halfMade(let path):
                "\(path) has no node.json. If creating, restoring or joining a cluster was "
                    + "interrupted, delete the folder and try again"
            case .damaged(let path):
                "\(path) can't be parsed; restore it, or join this node to the cluster again "
                    + "with an empty folder"
            case .belongsTo(let path):
                "\(path) already belongs to a node; `cairn server --data \(path)` starts it"
            case .removed(let path, let node):
                "\(path) belongs to node \(node), which was removed from its cluster; delete the "
                    + "folder; to return, join as a new node with `--join ADDRESS --token TOKEN`"
            case .lostAlone(let path, let node):
                "\(path) has no data of node \(node)'s groups, and no other node is known to; "
                    + "if a disk belongs there, mount it and start again; if it is lost, restore a "
                    + "backup into a new cluster: `cairn admin backup restore`. "
                    + "`cairn admin backup export --data FOLDER` gets out the files that can be read"
            case .signsNothing(let path, let node):
                "\(path) belongs to node \(node), which lacks the cluster's CA key; run this "
                    + "on a node with the metadata role"
            case .needsKey(let path):
                "\(path) is encrypted; give its key with --key-file, --key-command or the systemd "
                    + "credential cairn.key"
            case .locked(let path, let error): "\(path) can't be unlocked: \(error)"
            case .noKeyring(let path):
                "\(path)/\(DataFolder.keyringName) is missing, and no key opens the folder without "
                    + "it; restore that file from a copy, or start again with an empty folder"
            case .noChunks(let path):
                "\(path) has no index, so its files can't get the new data key; if a disk belongs "
                    + "there, mount it; if it is lost, create the folder \(path)/index"
            case .standby(let path):
                "\(path) is a standby that has not been promoted; `cairn admin standby follow` keeps it "
                    + "current, and `cairn admin standby promote` turns it into a cluster"
            case .noStandby(let path):
                "\(path) is not a standby's folder; if a disk belongs there, mount it. `cairn "
                    + "admin standby follow` creates a standby"
            case .noSnapshot(let path, let version):
                "\(path) can't be rolled back: that works only for a single node, within a week "
                    + "of an upgrade that raised its format version. Start it with any release that supports "
                    + "format version \(version), or run `cairn admin backup restore`"
            case .halfRolledBack(let path):
                "a rollback was interrupted; run `cairn admin upgrade rollback --data \(path)` again"
            case .otherFormat(let path, let found, let supported):
                "\(path) has \(found.map { "format version \($0)" } ?? "an older format"), but "
                    + "this build supports only \(supported), and has left it unchanged; get its "
                    + "files out with the build that wrote it"
                    + (found ?? 0 > supported.max
                        ? ", or run `cairn admin upgrade rollback` with that build" : "")
            }
        }
    }

    /// Throws unless the folder is empty, and prepares it for its first files.
    package func requireEmpty() throws {
        try Self.requireEmpty(path)
        try resetKeyring()
    }

    /// Throws unless the folder is empty. A missing folder counts as empty and isn't created.
    package static func requireEmpty(_ path: String) throws {
        var names: [String] = []
        do throws(FileError) { names = try SmallFile.names(in: path) } catch {
            guard error.kind == .notFound else { throw error }
        }
        names.removeAll { ignoredNames.contains($0) }
        if names.contains("node.json") { throw UnusableFolder.belongsTo(path) }
        if names.contains(StandbyStatus.fileName) { throw UnusableFolder.standby(path) }
        guard names.isEmpty else { throw UnusableFolder.inUse(path, names) }
    }

    package var isNodes: Bool {
        get throws { try SmallFile.names(in: path).contains("node.json") }
    }

    package func readRecord() throws -> NodeRecord {
        guard let text = try SpareCopies(in: path).text(of: "node.json") else {
            let names = try SmallFile.names(in: path)
            if names.contains(StandbyStatus.fileName) { throw UnusableFolder.standby(path) }
            throw names.contains("tls") || names.contains("replicas")
                ? UnusableFolder.halfMade(path) : UnusableFolder.noNode(path)
        }
        guard let read = NodeRecord(text) else {
            throw UnusableFolder.damaged(record)
        }
        guard !read.isRemoved else { throw UnusableFolder.removed(path, read.node) }
        return read
    }

    /// Reads the node's `node.json`, and updates its peers' addresses from `peers`.
    func readRecord(peers: [String: Endpoint]) throws -> NodeRecord {
        let kept = try readRecord()
        var record = kept
        try record.updatePeers(at: peers)
        if record != kept { try write(record) }
        return record
    }

    package func write(_ record: NodeRecord) throws(FileError) {
        try SpareCopies(in: path).changing("node.json") { () throws(FileError) in
            try SmallFile.write(text(of: record), to: self.record)
        }
    }

    func text(of record: NodeRecord) -> String {
        var record = record
        record.isEncrypted = encryption != nil
        return record.text
    }

    // MARK: A lost disk

    /// Whether the node has run before but its journal is gone, as after replacing or wiping a
    /// disk.
    package func hasLostReplicas(of record: NodeRecord) throws -> Bool {
        guard record.hasStarted else { return false }
        guard try SmallFile.names(in: path).contains("replicas"),
            try SmallFile.names(in: replicas).contains(Node.journalFolder)
        else { return true }
        return try SmallFile.names(in: replicas + "/" + Node.journalFolder).allSatisfy {
            $0.hasPrefix("spare")
        }
    }

    /// Gives the node a new incarnation, after its replicas were lost. It remembers no vote and no
    /// acknowledgement, so other nodes must not rely on those of the lost store. Leftover files
    /// beside the journal are moved aside.
    ///
    /// Throws if no other node could have the groups: the disk may only be unmounted.
    package func startNewIncarnation(_ record: NodeRecord) throws -> NodeRecord {
        guard record.clientAddresses.keys.contains(where: { $0 != record.node }) else {
            throw UnusableFolder.lostAlone(replicas, record.node)
        }
        var record = record
        record.startAgain(
            as: Incarnation(try Secrets.word() | 1),
            store: StoreID(high: try Secrets.word(), low: try Secrets.word()))
        try SmallFile.makeFolder(replicas)
        try setAside()
        try write(record)
        return record
    }

    /// Moves the data folder's contents aside. The folder itself stays, since it may be a mount
    /// point.
    func setAside() throws(FileError) {
        let names = try replicaFiles()
        guard !names.isEmpty else { return }
        let seconds = SystemClock.shared.wallTime().nanosecondsSince1970 / 1_000_000_000
        let aside = "\(replicas)/\(Self.asidePrefix)\(seconds)"
        try SmallFile.makeFolder(aside)
        for name in names { try SmallFile.rename("\(replicas)/\(name)", to: "\(aside)/\(name)") }
    }

    /// The names in `replicas/` that the node uses.
    func replicaFiles() throws(FileError) -> [String] {
        try SmallFile.names(in: replicas).filter {
            !["lost+found", Self.asidePrefix, UpgradeSnapshot.prefix].contains(where: $0.hasPrefix)
        }
    }

    private static let asidePrefix = "set-aside-"

    /// Restores the node's former incarnation (the identity of its storage) when its missing disk
    /// is back. Returns nil if there is none, or if the node has since taken part in a Raft group:
    /// going back would lose its newer votes and acknowledgements.
    package func restoreFormerIncarnation(_ record: NodeRecord) throws -> NodeRecord? {
        guard !record.former.isEmpty, try SmallFile.names(in: path).contains("replicas"),
            let owner = try Node.owner(of: files(in: "replicas")),
            let place = record.former.firstIndex(where: {
                $0.store == owner.store && $0.incarnation == owner.incarnation
            })
        else { return nil }
        var record = record
        let former = record.former[place]
        (record.incarnation, record.store) = (former.incarnation, former.store)
        record.isFounder = former.isFounder
        record.hasStarted = true
        record.former.removeSubrange(place...)
        try write(record)
        return record
    }

    // MARK: Certificates

    /// The node's certificates and keys, all in PEM.
    package struct Certificates: Sendable {
        package var certificate: String
        package var key: String
        package var authority: String
        /// The CA's private key. Nil on nodes that don't sign certificates.
        package var authorityKey: String?

        package init(certificate: String, key: String, authority: String, authorityKey: String?) {
            self.certificate = certificate
            self.key = key
            self.authority = authority
            self.authorityKey = authorityKey
        }

        package var credentials: TLSCredentials {
            TLSCredentials(authority: authority, chain: certificate, key: key)
        }

        /// The chain ends with the CA's certificate, for clients that know only its fingerprint.
        package var credentialsForClients: TLSCredentials {
            TLSCredentials(authority: authority, chain: certificate + authority, key: key)
        }
    }

    package func write(_ certificates: Certificates) throws(FileError) {
        try SmallFile.makeFolder(path + "/tls")
        try SmallFile.makeFolder(replicas)
        try SmallFile.write(certificates.authority, to: tls("authority.crt"))
        if let key = certificates.authorityKey {
            try writeSecret(key, to: "tls/authority.key")
        }
        try writeSecret(certificates.key, to: "tls/node.key")
        try SmallFile.write(certificates.certificate, to: tls("node.crt"))
    }

    /// Replaces the current certificate. The key stays the same.
    package func write(certificate: String) throws(FileError) {
        try SpareCopies(in: path).changing("tls/node.crt") { () throws(FileError) in
            try SmallFile.write(certificate, to: tls("node.crt"))
        }
    }

    /// A token that authenticates the folder's owner to its node, as the cluster itself.
    package static func ownersToken(
        in path: String
    ) throws -> (node: PeerName, token: AccessToken) {
        let folder = DataFolder(reading: path)
        let record = try folder.readRecord()
        let token =
            record.isEncrypted
            ? try AdminSocket.tokens(in: path).owner.map { try AccessToken(parsing: $0) }
            : try folder.ownersToken()
        guard let token else { throw UnusableFolder.signsNothing(path, record.node) }
        return (record.cluster.peerName(of: record.node), token)
    }

    /// Nil on a node without the CA's key.
    func ownersToken() throws -> AccessToken? {
        let certificates = try readCertificates()
        guard let key = certificates.authorityKey else { return nil }
        return AccessToken(
            .admin, authority: try fingerprint(ofAuthority: certificates.authority),
            secret: Secrets.ofOwner(authorityKey: key, nodeKey: certificates.key))
    }

    package func readCertificates() throws(FileError) -> Certificates {
        let hasKey = try SmallFile.names(in: path + "/tls").contains("authority.key")
        return Certificates(
            certificate: try SmallFile.text(at: tls("node.crt")),
            key: try readSecret("tls/node.key"),
            authority: try SmallFile.text(at: tls("authority.crt")),
            authorityKey: hasKey ? try readSecret("tls/authority.key") : nil)
    }
}
