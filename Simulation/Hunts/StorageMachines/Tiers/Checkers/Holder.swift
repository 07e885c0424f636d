internal import Crypto
internal import Placement
internal import Storage

/// A node, and the kind of piece that it holds.
struct Holder: Hashable, Comparable, CustomStringConvertible {
    let kind: PieceKind
    let node: UInt64

    init(_ kind: PieceKind, _ node: UInt64) { (self.kind, self.node) = (kind, node) }

    /// Nil for a replica.
    var code: ErasureCode? { if case .fragment(let code, _) = kind { code } else { nil } }

    var description: String {
        guard case .fragment(let code, let index) = kind else { return "s\(node):replica" }
        return "s\(node):\(code)#\(index)"
    }

    static func < (left: Self, right: Self) -> Bool {
        (left.kind, left.node) < (right.kind, right.node)
    }
}

extension PlacementView {
    /// The codes that have a table, and nil for replicas.
    var forms: [ErasureCode?] { [nil] + fragmentTables.keys.sorted() }

    /// The sorted holders of a chunk's replicas or fragments, found without the nodes' own code.
    func expectedHolders(of id: Digest, _ code: ErasureCode?, isNext: Bool = false) -> [Holder] {
        guard let code else {
            return ((isNext ? next : current)?.owners(of: id) ?? []).sorted().map {
                Holder(.replica, $0)
            }
        }
        let nodes = (isNext ? nextFragmentTables : fragmentTables)[code]?.holders(
            of: id.partitionNumber)
        return zip(code.kinds, nodes ?? []).compactMap { kind, node in node.map { Holder(kind, $0) }
        }
    }
}

extension Digest {
    /// The beginning of the hash, for traces.
    var short: Substring { "\(self)".prefix(8) }
}
