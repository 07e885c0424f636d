/// How many fragments of one partition a zone and a node may hold.
struct FragmentLimits {
    /// The number of fragments that have a holder.
    let count: Int
    let perZone: Int
    let perNode: Int

    /// Chooses the strictest limits that the members can meet. Some clusters can survive a zone or
    /// two nodes, but not both. They survive the zone, unless two nodes are the `accepted` loss.
    init(_ code: ErasureCode, for members: [PlacementMember], accepted: LossTolerance) {
        let (all, spare) = (code.fragmentCount, ErasureCode.parityCount)
        let sizes = Dictionary(grouping: members.zoneNumbers) { $0 }.values.map(\.count)
        let choices: [(perZone: Int, perNode: Int)] = [
            (1, 1), (spare, 1), (spare, spare), (all, 1),
        ]
        let possible = choices.filter { choice in
            sizes.reduce(0) { $0 + min($1 * choice.perNode, choice.perZone) } >= all
        }
        let sufficient = possible.first {
            LossTolerance(nodeCount: spare / $0.perNode, includesZone: $0.perZone <= spare)
                .covers(accepted)
        }
        (perZone, perNode) = sufficient ?? possible.first ?? (all, spare)
        count = min(all, members.count * spare)
    }
}
