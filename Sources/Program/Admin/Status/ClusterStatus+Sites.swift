internal import Cluster
internal import CommandLine
internal import Schema

// Where the nodes are, and what the loss of a zone or a region would stop.
extension ClusterStatus {
    func regionName(of node: Node) -> String? {
        layout.regions.first { $0.row?.number == node.node.row.region }?.name
    }

    /// Names the zones and regions without which the control group has no quorum.
    var siteLines: [String] {
        siteLines(for: "zone") { $0.node.row.zone } + siteLines(for: "region", regionName)
    }

    private func siteLines(for kind: String, _ site: (Node) -> String?) -> [String] {
        let names = Set(nodes.compactMap(site))
        guard names.count > 1,
            let control = groups.first(where: { $0.number == StateMachineFactory.control })
        else { return [] }
        let sites = nodes.filter { control.voters.contains($0.number) }.map(site)
        return names.sorted().compactMap { name in
            let count = sites.count { $0 == name }
            guard count > 0, control.voters.count - count < control.quorum else { return nil }
            return "The whole cluster stops without \(kind) \(Terminal.escaped(name)), which has "
                + "\(count) of the control group's \(control.voters.count) voters."
        }
    }

    var zoneAdvice: [String] {
        let zones = Set(nodes.filter(\.node.row.takesShards).compactMap(\.node.row.zone))
        return groups.compactMap { group in
            guard let zone = group.preferredZone, !zones.contains(zone) else { return nil }
            return
                "group \(group.name) prefers zone \(Terminal.escaped(zone)), which has no active "
                + "metadata node; change that with `cairn admin raft prefer-zone`"
        }
    }
}
