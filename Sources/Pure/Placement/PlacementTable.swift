/// A consistent-hash table that assigns each partition of chunks to storage nodes.
///
/// The first twelve bits of a chunk's hash give its partition. The table gives each partition three
/// owners, or as many as there are nodes:
///
/// 1. The owners of a partition are different nodes, in different zones as far as there are zones.
/// 2. Each node holds its share by weight, rounded to whole partitions. A zone holds at most one
///    replica of each partition, or two if there are only two zones. So the excess of a heavy zone
///    goes to other zones.
/// 3. The next table is computed from this one, and moves only the replicas that rules 1 and 2
///    require.
///
/// Computing a table from the members alone, by rendezvous hashing, would need no storage. But the
/// heaviest of 100 nodes would then be a quarter over its share.
package struct PlacementTable: Equatable, Sendable {
    package static let partitionCount = 4096
    package static let copyCountMax = 3
    static let noOwner = UInt16.max

    /// The members, sorted by node. Each node appears once, and has a weight above 0.
    package let members: [PlacementMember]
    /// Indexes into `members`, three for each partition. Missing owners come last, as `noOwner`.
    private(set) var places: [UInt16]

    init(members: [PlacementMember], places: [UInt16]) {
        self.members = members
        self.places = places
    }

    /// Decodes a table. Returns nil if the bytes aren't a valid table for these members.
    package init?(members: [PlacementMember], encoded bytes: [UInt8]) {
        guard bytes.count == 2 * Self.partitionCount * Self.copyCountMax else { return nil }
        places = stride(from: 0, to: bytes.count, by: 2).map {
            UInt16(bytes[$0]) | UInt16(bytes[$0 + 1]) << 8
        }
        self.members = members
        guard isSound else { return nil }
    }

    /// The table as 24 KiB of little-endian indexes.
    package var encoded: [UInt8] {
        places.flatMap { [UInt8(truncatingIfNeeded: $0), UInt8($0 >> 8)] }
    }

    /// The number of replicas of each chunk.
    package var copyCount: Int { min(members.count, Self.copyCountMax) }

    /// The partition of a chunk, given the first two bytes of its hash.
    package static func partition(_ first: UInt8, _ second: UInt8) -> Int {
        Int(first) << 4 | Int(second) >> 4
    }

    /// The node that holds a replica of the partition. Replicas are numbered from 0.
    package func owner(of partition: Int, copy: Int) -> UInt64 {
        members[Int(places[partition * Self.copyCountMax + copy])].node
    }

    package func owners(of partition: Int) -> [UInt64] {
        (0..<copyCount).map { owner(of: partition, copy: $0) }
    }

    /// How many partition replicas each member holds, in the order of `members`.
    package var loads: [Int] {
        var loads = [Int](repeating: 0, count: members.count)
        for place in places where place != Self.noOwner { loads[Int(place)] += 1 }
        return loads
    }

    /// Checks rule 1: a partition's owners are different nodes. Zones aren't checked, because
    /// members may have changed zones since.
    private var isSound: Bool {
        guard zip(members, members.dropFirst()).allSatisfy({ $0.node < $1.node }) else {
            return false
        }
        return (0..<Self.partitionCount).allSatisfy { partition in
            let first = partition * Self.copyCountMax
            let owners = places[first..<first + copyCount]
            return owners.allSatisfy { $0 < members.count } && Set(owners).count == copyCount
                && places[first + copyCount..<first + Self.copyCountMax].allSatisfy {
                    $0 == Self.noOwner
                }
        }
    }
}

/// A storage node as the placement sees it.
package struct PlacementMember: Hashable, Sendable {
    package var node: UInt64
    /// The node's share is proportional to its weight.
    package var weight: UInt32
    /// The failure domain: nodes in one zone may fail together. If nil, the node is a zone of its
    /// own.
    package var zone: String?

    package init(node: UInt64, weight: UInt32, zone: String?) {
        self.node = node
        self.weight = weight
        self.zone = zone
    }
}
