package import Crypto
package import Placement
package import World

/// A node's view of the placement: the current table, and during a change also the next one.
package struct PlacementView: Sendable {
    /// The epoch of the latest placement table.
    package var epoch: UInt64
    package var current: PlacementTable
    package var next: PlacementTable?
    /// Where storage nodes listen for chunks.
    package var addresses: [UInt64: Endpoint]
    /// The addresses of other regions' nodes, for reports and searches. They get no chunks.
    package var foreignAddresses: [UInt64: Endpoint] = [:]
    /// The code of the warm tier, in the latest placement. Nil if coding is off.
    package var code: ErasureCode?
    /// The current table of each code that has ever been on.
    package var fragmentTables: [ErasureCode: FragmentTable] = [:]
    /// Empty unless the placement is changing. A code without a current table has no fragments yet.
    package var nextFragmentTables: [ErasureCode: FragmentTable] = [:]
    /// Whether the table of `code` survives the losses that the operator has accepted.
    package var mayCode = true
    /// The zones of the nodes that have one.
    package var zones: [UInt64: String] = [:]
    package var coldStore: ColdStore?

    package init(
        epoch: UInt64, current: PlacementTable, next: PlacementTable?,
        addresses: [UInt64: Endpoint]
    ) {
        self.epoch = epoch
        self.current = current
        self.next = next
        self.addresses = addresses
    }

    func address(of node: UInt64) -> Endpoint? { addresses[node] ?? foreignAddresses[node] }

    /// All nodes that should hold a replica of the chunk.
    package func owners(of chunk: Digest) -> [UInt64] {
        Set(owners(of: chunk.partition).joined()).sorted()
    }

    /// The nodes that own a partition, in the current placement table and in the next one, if any.
    /// A new chunk needs two replicas in each table.
    func owners(of partition: Int) -> [[UInt64]] {
        [current, next].compactMap { $0?.owners(of: partition) }
    }

    /// Whether both views have the same placement tables. Comparing epochs isn't enough, because
    /// the epoch stays the same when a placement change finishes.
    func hasSameTables(as other: PlacementView) -> Bool {
        epoch == other.epoch && (next == nil) == (other.next == nil)
    }

    /// The next placement table, if it has more replicas of each chunk than the current one.
    var largerTable: PlacementTable? {
        next.flatMap { $0.copyCount > current.copyCount ? $0 : nil }
    }

    /// Nodes that own no partition in the next placement table.
    var leavingNodes: Set<UInt64> {
        Set(current.members.map(\.node)).subtracting((next ?? current).members.map(\.node))
    }

    /// Whether the node owns the partition in the next placement table, but not in the current one.
    func isGaining(_ node: UInt64, _ partition: Int) -> Bool {
        next?.includes(node, in: partition) == true && !current.includes(node, in: partition)
    }

    /// The fragments of the partition that the node holds in the next tables, but not in the current
    /// ones.
    package func gainedFragments(_ node: UInt64, _ partition: Int) -> [PieceKind] {
        guard !nextFragmentTables.isEmpty else { return [] }
        return ErasureCode.allCases.flatMap { code -> [PieceKind] in
            guard let old = fragmentTables[code], let new = nextFragmentTables[code] else {
                return []
            }
            return (0..<code.fragmentCount).filter {
                new.newHolder(of: partition, index: $0, after: old) == node
            }.map { .fragment(code, index: $0) }
        }
    }

    /// Whether the node has to confirm the partition before the change can finish. One confirmation
    /// covers replicas and fragments.
    func mustConfirm(_ node: UInt64, _ partition: Int) -> Bool {
        mustConfirmReplicas(node, partition) || !gainedFragments(node, partition).isEmpty
    }

    /// Whether the node has to fetch the partition's replicas. If there will be fewer replicas, the
    /// owners that stay may lack chunks too.
    func mustConfirmReplicas(_ node: UInt64, _ partition: Int) -> Bool {
        guard let next, next.copyCount < current.copyCount else {
            return isGaining(node, partition)
        }
        return next.includes(node, in: partition)
    }

    /// The node that collects the partition's garbage: the first owner that still owns it in the
    /// next placement, if any does.
    func collector(of partition: Int) -> UInt64? {
        let owners = current.owners(of: partition)
        return owners.first(where: (next ?? current).owners(of: partition).contains) ?? owners.first
    }

    /// The write quorum: how many of these owners must store a chunk.
    static func writeQuorum(of owners: [UInt64]) -> Int { min(2, owners.count) }
}

extension PlacementTable {
    /// The partition's first owner that satisfies the predicate. Unlike `owners(of:)`, this doesn't
    /// allocate, which matters in loops over all partitions.
    func firstOwner(of partition: Int, where isWanted: (UInt64) -> Bool) -> UInt64? {
        for copy in 0..<copyCount {
            let node = owner(of: partition, copy: copy)
            if isWanted(node) { return node }
        }
        return nil
    }

    /// The nodes that own at least one of the partitions.
    func owners(ofAny partitions: [Int]) -> Set<UInt64> {
        Set(members.map(\.node).filter { node in partitions.contains { includes(node, in: $0) } })
    }

    /// Whether the node is an owner of the partition.
    func includes(_ node: UInt64, in partition: Int) -> Bool {
        firstOwner(of: partition) { $0 == node } != nil
    }
}
