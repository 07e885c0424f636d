/// Assigns each fragment of each partition to a storage node, for one erasure code.
///
/// 1. A partition's fragments are spread over nodes and zones as `FragmentLimits` describes. With
///    too few nodes, some fragments have no holder.
/// 2. Each node holds its share by weight, as far as rule 1 allows.
/// 3. The next table is computed from this one, like a `PlacementTable`. A node that stays in a
///    partition keeps its fragment index.
package struct FragmentTable: Equatable, Sendable {
    /// Erasure coding needs this many storage nodes.
    package static let memberCountMin = 3
    private static let noHolder = PlacementTable.noOwner

    package let code: ErasureCode
    /// The members, sorted by node.
    package let members: [PlacementMember]
    /// An index into `members` for each fragment of each partition.
    private let places: [UInt16]

    /// Computes the table for these members. `previous` is the code's current table. If the members
    /// allow it, the table survives the `accepted` losses.
    package init(
        _ code: ErasureCode, for members: [PlacementMember], after previous: FragmentTable?,
        accepted: LossTolerance = .zero
    ) {
        precondition(previous == nil || previous?.code == code, "tables of one code")
        let members = members.filter { $0.weight > 0 }.sorted { $0.node < $1.node }
        let width = code.fragmentCount
        var builder = PlacementTableBuilder(
            members, after: previous.map { ($0.members, $0.places) }, width: width,
            limits: FragmentLimits(code, for: members, accepted: accepted))
        builder.complete()
        self.code = code
        self.members = members
        places = previous?.keepingIndexes(in: builder.places, of: members) ?? builder.places
    }

    /// Orders each partition's new holders so that the holders of this table keep their indexes.
    private func keepingIndexes(in chosen: [UInt16], of others: [PlacementMember]) -> [UInt16] {
        let translated = members.map { member in
            others.firstIndex { $0.node == member.node }.map { UInt16($0) }
        }
        var ordered = [UInt16](repeating: Self.noHolder, count: chosen.count)
        for partition in 0..<PlacementTable.partitionCount {
            var rest = chosen[slots(of: partition)]
            for slot in slots(of: partition) where places[slot] != Self.noHolder {
                guard let holder = translated[Int(places[slot])],
                    let found = rest.firstIndex(of: holder)
                else { continue }
                ordered[slot] = rest.remove(at: found)
            }
            for slot in slots(of: partition) where ordered[slot] == Self.noHolder {
                ordered[slot] = rest.removeFirst()
            }
        }
        return ordered
    }

    /// Decodes a table. Returns nil if the bytes aren't a valid table for these members.
    package init?(_ code: ErasureCode, members: [PlacementMember], encoded bytes: [UInt8]) {
        let (count, isWide) = (PlacementTable.partitionCount * code.fragmentCount, members.isWide)
        guard bytes.count == (isWide ? 2 * count : count) else { return nil }
        self.code = code
        self.members = members
        places =
            isWide
            ? (0..<count).map { UInt16(bytes[2 * $0]) | UInt16(bytes[2 * $0 + 1]) << 8 }
            : bytes.map { $0 == .max ? Self.noHolder : UInt16($0) }
        let heldCount = min(code.fragmentCount, members.count * ErasureCode.parityCount)
        for partition in 0..<PlacementTable.partitionCount {
            var counts = [Int](repeating: 0, count: members.count)
            var total = 0
            for slot in slots(of: partition) where places[slot] != Self.noHolder {
                let place = Int(places[slot])
                guard place < members.count, counts[place] < ErasureCode.parityCount else {
                    return nil
                }
                counts[place] += 1
                total += 1
            }
            guard total == heldCount else { return nil }
        }
    }

    /// One byte for each fragment of each partition, or two little-endian ones from 255 members on.
    package var encoded: [UInt8] {
        members.isWide
            ? places.flatMap { [UInt8(truncatingIfNeeded: $0), UInt8($0 >> 8)] }
            : places.map { UInt8(clamping: $0) }
    }

    package func holder(of partition: Int, index: Int) -> UInt64? {
        let place = places[partition * code.fragmentCount + index]
        return place == Self.noHolder ? nil : members[Int(place)].node
    }

    /// The holder of each fragment index. A node may appear twice.
    package func holders(of partition: Int) -> [UInt64?] {
        (0..<code.fragmentCount).map { holder(of: partition, index: $0) }
    }

    /// The fragment's holder, unless it holds that fragment in the previous table too.
    package func newHolder(of partition: Int, index: Int, after previous: FragmentTable) -> UInt64?
    {
        let node = holder(of: partition, index: index)
        return node == previous.holder(of: partition, index: index) ? nil : node
    }

    /// Whether every fragment has a holder.
    package var isComplete: Bool { members.count * ErasureCode.parityCount >= code.fragmentCount }

    /// How many fragments of partitions each member holds, in the order of `members`.
    package var loads: [Int] {
        var loads = [Int](repeating: 0, count: members.count)
        for place in places where place != Self.noHolder { loads[Int(place)] += 1 }
        return loads
    }

    /// The further losses that every chunk survives, once the `lost` nodes are gone.
    package func tolerance(without lost: Set<UInt64> = []) -> LossTolerance {
        LossTolerance(
            places: places, width: code.fragmentCount, of: members, needing: code.dataCount,
            without: lost)
    }

    private func slots(of partition: Int) -> Range<Int> {
        partition * code.fragmentCount..<(partition + 1) * code.fragmentCount
    }
}

extension [PlacementMember] {
    fileprivate var isWide: Bool { count >= UInt8.max }
}
