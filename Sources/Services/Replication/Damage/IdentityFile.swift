internal import Journal
internal import KeyValue
package import Raft
internal import World

/// The file that names the owner of a data folder. A node refuses a folder that was copied from
/// another node or mounted in the wrong place, because it would vote and acknowledge in the other
/// node's name.
///
/// The file holds the cluster ID (two numbers), node ID, incarnation and store ID (two numbers),
/// with the same meaning in every version. It is written once, when the node is created. A lost or
/// damaged file is rewritten from the store ID in each segment of the journal.
struct IdentityFile {
    static let name = "identity"
    private static let file = ChecksummedNumbersFile(name: name, magic: "cairn-id", wordCount: 6)

    /// The file's contents: cluster ID, node ID, incarnation and store ID.
    private let words: [UInt64]

    init(_ setup: NodeSetup) {
        let identity = setup.identity
        words = [
            identity.cluster.high, identity.cluster.low, identity.node.rawValue,
            identity.incarnation.rawValue, setup.store.high, setup.store.low,
        ]
    }

    /// Throws if the folder belongs to another node or store. Returns true if the file is missing
    /// or damaged.
    func isMissing(in files: any FileSystem) throws -> Bool {
        switch try Self.file.read(from: files) {
        case .nothing, .damaged: return true
        case .version(let version):
            throw IdentityError.unknownVersion(version, known: ChecksummedNumbersFile.versionKnown)
        case .words(let found):
            guard found[0..<2] == words[0..<2] else { throw IdentityError.otherCluster }
            guard found[2] == words[2] else {
                throw IdentityError.otherNode(NodeID(found[2]), own: NodeID(words[2]))
            }
            guard found == words else { throw IdentityError.otherStore }
            return false
        }
    }

    /// Reads the owner from the identity file. Returns nil if the file is missing, damaged, or has
    /// another version.
    static func owner(
        of files: any FileSystem
    ) throws(FileError) -> (incarnation: Incarnation, store: StoreID)? {
        guard case .words(let words) = try file.read(from: files) else { return nil }
        return (Incarnation(words[3]), StoreID(high: words[4], low: words[5]))
    }

    func write(to files: any FileSystem) throws(FileError) {
        try Self.file.write(words, to: files)
    }
}

/// The reason why a node refuses to start on a data folder.
package enum IdentityError: Error, Equatable, Sendable, CustomStringConvertible {
    case otherCluster
    case otherNode(NodeID, own: NodeID)
    case otherStore
    case unknownVersion(UInt32, known: UInt32)

    package var description: String {
        let file = IdentityFile.name
        return switch self {
        case .otherCluster:
            "this data folder belongs to a node of another cluster (see its file `\(file)`); use "
                + "the right folder, or an empty one to join as a new node"
        case .otherNode(let found, let own):
            "this data folder belongs to node \(found) (see its file `\(file)`), but this is node "
                + "\(own); use the right folder, or start node \(found) on it"
        case .otherStore:
            "this data folder belongs to this node (see its file `\(file)`), but is not the one it "
                + "last used: mount or specify that one. If it is lost, or if this disk was "
                + "mounted after the other nodes had continued without it, empty this folder, and "
                + "the node gets its groups from them"
        case .unknownVersion(let version, let known):
            "`\(file)` has format version \(version), but this release only supports \(known); "
                + "start the newer release that wrote it"
        }
    }
}
