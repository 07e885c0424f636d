internal import Journal
internal import KeyValue
package import Raft
internal import World

/// Names the owner of a data folder. A node refuses a folder that was copied from another node or
/// mounted in the wrong place, because it would vote and acknowledge in the other node's name.
///
/// It holds cluster (two numbers), node, incarnation and store (two), with the same meaning in
/// every version. It is written once, when the node is created. A lost or damaged file is written
/// again, from the store's name in each segment of the journal.
struct IdentityFile {
    static let name = "identity"
    private static let file = PageFile(name: name, magic: "cairn-id", wordCount: 6)

    /// Cluster, node, incarnation, store.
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
            throw IdentityError.unknownVersion(version, known: PageFile.versionKnown)
        case .words(let found):
            guard found[0..<2] == words[0..<2] else { throw IdentityError.otherCluster }
            guard found[2] == words[2] else {
                throw IdentityError.otherNode(NodeID(found[2]), own: NodeID(words[2]))
            }
            guard found == words else { throw IdentityError.otherStore }
            return false
        }
    }

    /// Nil if the file is missing, damaged, or of another version.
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

/// Why a node does not start on a folder.
package enum IdentityError: Error, Equatable, Sendable, CustomStringConvertible {
    case otherCluster
    case otherNode(NodeID, own: NodeID)
    case otherStore
    case unknownVersion(UInt32, known: UInt32)

    package var description: String {
        let file = IdentityFile.name
        return switch self {
        case .otherCluster:
            "this data folder belongs to a node of another cluster, by its file `\(file)`; name "
                + "the right folder, or an empty one for a node that joins anew"
        case .otherNode(let found, let own):
            "this data folder belongs to node \(found), by its file `\(file)`, and this is node "
                + "\(own); name the right folder, or start node \(found) on it"
        case .otherStore:
            "this data folder is another of this node, by its file `\(file)`, than the one that it "
                + "had last: mount or name that. If it is lost, or this one is of a disk that was "
                + "mounted after the others had gone on without it, empty this one, and the node "
                + "gets its groups from them"
        case .unknownVersion(let version, let known):
            "`\(file)` has format version \(version), and this program knows \(known) only; start "
                + "the newer program that wrote it"
        }
    }
}
