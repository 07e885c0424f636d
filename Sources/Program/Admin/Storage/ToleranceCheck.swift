internal import Cluster
internal import CommandLine
internal import Control
internal import Placement
internal import Raft
internal import Schema

/// Refuses a change after which the cluster survives fewer losses, unless the operator accepts that.
struct ToleranceCheck {
    static let acceptLess = Key(
        "accept-less", .boolean, default: false,
        help: "Proceed even if the cluster then survives fewer losses.", reach: .flag)
    static let options = HelpSection("Options", [acceptLess, Terminal.dryRun])

    /// The nodes and rules from which the cluster computes its tables and its voters.
    struct Topology {
        var nodes: [ClusterNodeInfo]
        var view: ClusterView

        mutating func update(_ node: UInt64, _ change: (inout ClusterNodeRow) -> Void) {
            if let place = nodes.firstIndex(where: { $0.node == node }) {
                change(&nodes[place].row)
            }
        }

        mutating func drain(_ node: UInt64) { update(node) { $0.state = .draining } }

        mutating func pin(_ shard: UInt64, to homes: [UInt64]) {
            view.homes[shard] = NodeSet(homes.map { NodeID($0) })
        }

        fileprivate func members(in region: UInt32?) -> [Placement.PlacementMember] {
            nodes.filter { $0.row.region == region }.placementMembers.map(\.member)
        }

        /// What the groups survive once their voters have settled.
        fileprivate func tolerance(of groups: [UInt64], without lost: Set<UInt64>) -> LossTolerance
        {
            var view = view
            for (place, node) in nodes.enumerated() {
                let stays = node.row.state == .active || node.row.state == .joining
                view.nodes[place].state = stays ? .active : .draining
                view.nodes[place].zone = node.row.zone
                view.nodes[place].isLost = lost.contains(node.node)
            }
            // Each assignment exchanges at most one voter of a group.
            for _ in 0..<MembershipPlanner.voterCountMax {
                let assignment = VoterAssignment(view, controlGroup: StateMachineFactory.control)
                for group in view.members.keys {
                    view.members[group] = assignment.voters(of: group)
                }
            }
            return LossTolerance(
                groups: groups.compactMap { view.members[$0]?.map(\.rawValue) }, among: nodes,
                without: lost)
        }
    }

    private let admin: AdminCommands
    private let status: ClusterStatus
    /// The topology with which a change is compared.
    var before: Topology
    private let present: Topology

    init(_ admin: AdminCommands) async throws {
        self.admin = admin
        try await admin.cluster.expectUnchangedTopology()
        status = try await ClusterStatus.take(admin.cluster)
        // No node has the number 0.
        present = Topology(nodes: status.nodes.map(\.node), view: try await status.view(without: 0))
        before = present
    }

    var unreachable: Set<UInt64> { Set(status.nodes.filter { $0.report == nil }.map(\.number)) }

    /// Checks a change twice: as if the unreachable nodes came back, and as if they didn't. The `dead`
    /// nodes are lost already, so their removal lowers nothing.
    func check(dead: Set<UInt64> = [], _ change: (inout Topology) -> Void) throws {
        var after = present
        change(&after)
        var warnings: [String] = []
        for region in status.layout.regionStorage {
            try requireHolders(in: region, after)
            if !dead.isEmpty { warnings += losses(in: region, dead: dead) }
            let found = reductions(in: region, after, without: dead)
            warnings += found.isEmpty ? reductions(in: region, after, without: unreachable) : found
        }
        try Self.accept(warnings, admin)
    }

    /// Checks a move of slots. Shards survive different losses if an operator has pinned them.
    func checkMove(from sources: [UInt64], to target: UInt64) throws {
        let new = present.tolerance(of: [target], without: [])
        let hasZones = present.nodes.contains { $0.row.zone != nil }
        let warnings = sources.flatMap {
            Self.warning(
                "the drives that leave shard \($0)", from: present.tolerance(of: [$0], without: []),
                to: new, hasZones: hasZones)
        }
        try Self.accept(warnings, admin)
    }

    /// Throws unless there are no warnings, or the operator has accepted them. A dry run prints them.
    static func accept(_ warnings: [String], _ admin: AdminCommands) throws {
        guard !warnings.isEmpty else { return }
        let text = warnings.joined(separator: "; ")
        if admin.settings[acceptLess] { return Terminal.say("warning: \(text)\n") }
        if admin.isDryRun { return Terminal.say("warning: \(text); that needs --accept-less\n") }
        throw AdminCommands.Refused(description: "\(text); to proceed, add --accept-less")
    }

    static func warning(
        _ subject: String, from old: LossTolerance, to new: LossTolerance, hasZones: Bool
    ) -> [String] {
        guard !new.covers(old) else { return [] }
        return [
            "\(subject) would survive the loss of \(new.text(hasZones: hasZones)), instead of "
                + old.text(hasZones: hasZones)
        ]
    }

    private func codes(in region: ClusterStatus.RegionStorage) -> [ErasureCode] {
        status.reports(in: region).codes(including: region.placement.latest?.code)
    }

    /// No flag allows a change that leaves fragments without a holder.
    private func requireHolders(in region: ClusterStatus.RegionStorage, _ after: Topology) throws {
        let count = after.members(in: region.number).count
        guard count < min(FragmentTable.memberCountMin, present.members(in: region.number).count),
            !codes(in: region).isEmpty
        else { return }
        throw AdminCommands.Refused(
            description:
                "only \(count) nodes would store chunks\(region.suffix), and fragments need "
                + "three; add a node first, or run `cairn admin storage coding set off` and wait until "
                + "`cairn admin storage tier list` shows no warm data")
    }

    private func reductions(
        in region: ClusterStatus.RegionStorage, _ after: Topology, without lost: Set<UInt64>
    ) -> [String] {
        func chunks(_ topology: Topology) -> LossTolerance {
            LossTolerance(
                of: topology.members(in: region.number).filter { !lost.contains($0.node) },
                codes: codes(in: region), accepted: region.placement.latest?.accepted ?? .zero)
        }
        let hasZones = (before.nodes + after.nodes).contains { $0.row.zone != nil }
        return Self.warning(
            "file data" + region.suffix, from: chunks(before), to: chunks(after), hasZones: hasZones
        )
            + Self.warning(
                "metadata" + region.suffix,
                from: before.tolerance(of: region.groups, without: lost),
                to: after.tolerance(of: region.groups, without: lost), hasZones: hasZones)
    }

    /// Warns if some chunks can be read only with the help of the dead nodes.
    private func losses(in region: ClusterStatus.RegionStorage, dead: Set<UInt64>) -> [String] {
        guard let row = region.placement.current, let replicas = row.replicaTable else { return [] }
        let dead = dead.union(present.nodes.filter { $0.row.isDead == true }.map(\.node))
        let tables = codes(in: region).compactMap { row.fragmentTables?[$0] }
        let isReadable = (0..<PlacementTable.partitionCount).allSatisfy { partition in
            !dead.isSuperset(of: replicas.owners(of: partition))
                && tables.allSatisfy { table in
                    let holders = table.holders(of: partition).compactMap(\.self)
                    return holders.count { !dead.contains($0) } >= table.code.dataCount
                }
        }
        return isReadable
            ? []
            : ["without nodes \(dead.sorted()), some files\(region.suffix) may be permanently lost"]
    }
}
