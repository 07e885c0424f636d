/// An item in a plaintext folder. The kernel knows it by the number of its payload, which stays the
/// same when the item is renamed.
struct VaultEntry {
    let kind: VaultLayout.Kind
    let payload: Inode
}

/// A plaintext folder. The store's lock protects it.
final class VaultDirectory {
    enum Origin {
        case root
        case entry
        /// No entry leads to the storage any more.
        case lost
    }

    /// Stale parents can form a circle, so walks have a limit.
    private static let depthMax = 1000

    /// The inode whose number the kernel knows: the root, a `dir.c9r`, or a lost storage.
    let anchor: Inode
    let origin: Origin
    /// Both are nil until the `dir.c9r` has been read. A lost folder may never have an id.
    var id: [UInt8]?
    var location: [UInt8]?
    weak var parent: VaultDirectory?
    var name: [UInt8] = []

    private(set) var entries: [[UInt8]: VaultEntry] = [:]
    /// The names in the order of their payloads' numbers, including some that were removed since.
    private var order: [(number: UInt64, name: [UInt8])]?
    /// Whether the storage may differ from `entries`.
    var isStale = true
    var wasListed = false
    /// The results of the last listing, by encrypted name. Nil means that it doesn't decrypt.
    var plainNames: [String: String?] = [:]
    /// The other Unicode spellings under which the kernel has looked names up.
    var spellings: [[UInt8]: Set<[UInt8]>] = [:]

    init(_ anchor: Inode, _ origin: Origin) { (self.anchor, self.origin) = (anchor, origin) }

    var number: UInt64 { anchor.number }
    var isLive: Bool { anchor.isLinked && !anchor.isHidden }

    /// This folder and those above it.
    var lineage: some Sequence<VaultDirectory> {
        sequence(first: self) { $0.parent }.prefix(Self.depthMax)
    }

    func path(of name: [UInt8]? = nil) -> String {
        let names = lineage.filter { $0.origin != .root }.map(\.name).reversed() + [name ?? []]
        let parts = names.filter { !$0.isEmpty }.map { String(decoding: $0, as: UTF8.self) }
        return parts.isEmpty ? "." : parts.joined(separator: "/")
    }

    func set(_ entry: VaultEntry?, for name: [UInt8]) {
        entries[name] = entry
        if entry != nil { order = nil }
    }

    func replaceEntries(with new: [[UInt8]: VaultEntry]) { (entries, order) = (new, nil) }

    /// Visits the entries whose numbers follow `number`, until `visit` returns false. So a listing
    /// can resume after any change, without skipping or repeating other items.
    func forEach(after number: UInt64, _ visit: ([UInt8], VaultEntry) -> Bool) {
        let order =
            order
            ?? entries.map { (number: $1.payload.number, name: $0) }
            .sorted { $0.number < $1.number }
        self.order = order
        for (number, name) in order[order.partitionPoint { $0.number > number }...] {
            guard let entry = entries[name], entry.payload.number == number else { continue }
            guard visit(name, entry) else { return }
        }
    }
}
