internal import Crypto
internal import Reconcile

/// A local operation that may have started. The names of its files in `.cairn/` follow from it.
struct LocalIntent: StateValue {
    /// The key of the row that holds the intents of the current batch.
    static let key = Array("local".utf8)

    var operation: SyncOperation
    /// The new file or folder, if the operation has one.
    var staged: FileIdentity?
    /// Makes the names of displaced files unique.
    var token: UInt64

    init(_ operation: SyncOperation, staged: FileIdentity? = nil, token: UInt64) {
        self.operation = operation
        self.staged = staged
        self.token = token
    }

    init(from reader: inout StateReader) throws {
        try self.init(reader.take(), staged: reader.take(), token: reader.takeNumber())
    }

    func write(to writer: inout StateWriter) {
        writer.put(operation)
        writer.put(staged)
        writer.put(number: token)
    }

    var partPath: FolderPath { .part(of: operation.id, operation.target.content) }
    /// Holds the new file just before the exchange, and the displaced file after it.
    var swapPath: FolderPath { swapPath(token) }
    /// Holds the displaced file on a file system that can't exchange two files.
    var asidePath: FolderPath { swapPath(token &+ 1) }

    private func swapPath(_ token: UInt64) -> FolderPath {
        let items = [operation.local?.item ?? operation.target, operation.target]
        return SwapName.path(
            of: operation.id, token: token, expendable: items.map(\.content.digest))
    }
}

/// What the name of a displaced file says. It is enough to examine the file without any state.
struct SwapName {
    static let prefix = "swap-"

    var id: SyncID?
    /// The file may be removed if it has one of these digests, since the server had that content.
    var expendable: [Digest]

    static func path(of id: SyncID, token: UInt64, expendable: [Digest]) -> FolderPath {
        let fields = [String(id.rawValue), token.paddedHex] + expendable.map(\.hex)
        return FolderPath.privateFolder.appending(prefix + fields.joined(separator: "-"))
    }

    init?(_ name: [UInt8]) {
        guard name.starts(with: Self.prefix.utf8) else { return nil }
        let fields = String(decoding: name, as: UTF8.self).split(separator: "-").map(String.init)
        id = fields.dropFirst().first.flatMap { UInt64($0) }.map(SyncID.init)
        expendable = fields.dropFirst(3).compactMap(Digest.init(hex:))
    }
}

extension FolderPath {
    static let partPrefix = "part-"

    /// Whether the engine builds a new item at this path.
    package var isPart: Bool { name.starts(with: Self.partPrefix.utf8) && parent == .privateFolder }

    /// A path for a file of unknown content, which the engine returns to the user if it stays there.
    package static func displacedFile(token: UInt64) -> FolderPath {
        SwapName.path(of: .firstProvisional, token: token, expendable: [])
    }

    /// Where an item is built. The name is the same in each run, so that downloads resume.
    static func part(of id: SyncID, _ content: SyncItem.Content) -> FolderPath {
        privateFolder.appending("\(partPrefix)\(id.rawValue)-\(content.digest.hex.prefix(16))")
    }
}
