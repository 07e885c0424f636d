/// A set of members in ascending order. Unlike `Set`, it iterates in the same order on every
/// replica and in every replay.
package struct NodeSet: Hashable, Sendable {
    private var ids: [NodeID] = []

    package init() {}

    package init(_ ids: some Sequence<NodeID>) {
        for id in ids { insert(id) }
    }

    package mutating func insert(_ id: NodeID) {
        // Search from the end, because sets are mostly built in ascending order.
        let position = (ids.lastIndex { $0 <= id }.map { $0 + 1 }) ?? 0
        if position == 0 || ids[position - 1] != id { ids.insert(id, at: position) }
    }

    package mutating func remove(_ id: NodeID) {
        if let position = ids.firstIndex(of: id) { ids.remove(at: position) }
    }

    package func union(_ other: NodeSet) -> NodeSet {
        var result = self
        for id in other.ids { result.insert(id) }
        return result
    }

    package func subtracting(_ other: NodeSet) -> NodeSet {
        NodeSet(ids.filter { !other.contains($0) })
    }

    package func intersection(_ other: NodeSet) -> NodeSet {
        NodeSet(ids.filter(other.contains))
    }

    package func isSubset(of other: NodeSet) -> Bool {
        ids.allSatisfy(other.contains)
    }
}

extension NodeSet: RandomAccessCollection {
    package var startIndex: Int { 0 }
    package var endIndex: Int { ids.count }
    package subscript(position: Int) -> NodeID { ids[position] }
    // Uses a linear scan, which beats a binary search for the few members of a group.
    package func contains(_ id: NodeID) -> Bool { ids.contains(id) }
}

extension NodeSet: ExpressibleByArrayLiteral {
    package init(arrayLiteral ids: NodeID...) {
        self.init(ids)
    }
}

extension NodeSet: CustomStringConvertible {
    /// Formats as `(1 2 3)`.
    package var description: String {
        "(" + ids.map(\.description).joined(separator: " ") + ")"
    }
}
