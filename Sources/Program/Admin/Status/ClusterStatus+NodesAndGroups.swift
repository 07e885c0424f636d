internal import Cluster
internal import CommandLine
internal import JSON
internal import Schema
internal import World

// The output about each node and each group.
extension ClusterStatus {
    /// Has columns for zones and regions if the cluster uses them.
    var nodeTable: String {
        let hasZones = nodes.contains { $0.node.row.zone != nil }
        var columns = ["node", "name", "roles", "state", "health", "node address", "admin address"]
        if hasZones { columns.append("zone") }
        if !layout.regions.isEmpty { columns.append("region") }
        var table = Table(columns)
        for node in nodes {
            let row = node.node.row
            var cells = [
                "\(node.number)", row.name, row.roles.text, "\(row.state)", node.health,
                row.addressForNodes?.description ?? "-", row.addressForClients?.description ?? "-",
            ]
            if hasZones { cells.append(row.zone ?? "-") }
            if !layout.regions.isEmpty { cells.append(regionName(of: node) ?? "-") }
            table.add(cells)
        }
        return table.text
    }

    var groupTable: String {
        var table = Table([
            "group", "leader", "voters", "learners", "commit index", "lag", "failure tolerance",
        ])
        for group in groups {
            table.add([
                group.name, group.leader.map { "\($0)" } ?? "none",
                group.voters.map(String.init).joined(separator: " "),
                group.learners.map(String.init).joined(separator: " "), "\(group.commit)",
                "\(group.lag)", "\(group.spareCount)",
            ])
        }
        return table.text
    }
}

extension ClusterStatus.Node {
    var json: JSONValue {
        object([
            ("node", JSON.number(number)), ("name", .string(node.row.name)),
            ("roles", array(node.row.roles.list.map { JSONValue(.string($0.rawValue)) })),
            ("state", .string("\(node.row.state)")), ("health", .string(health)),
            ("reason", reason.isEmpty ? .null : .string(reason)),
            (
                "addresses",
                array(node.row.addresses.prefix(4).map { JSONValue(.string("\($0.endpoint)")) })
            ),
            ("public_url", node.row.publicURL.map { .string($0) } ?? .null),
            ("software", status.map { .string($0.software) } ?? .null),
            ("encryption", encryptionJSON),
            ("leaders", JSON.number(leaderCount)),
            (
                "problems",
                array(
                    problems.map { problem in
                        object([
                            ("part", .string(problem.part)),
                            ("severity", .string("\(problem.severity)")),
                            ("message", .string(problem.message)),
                        ])
                    })
            ),
        ])
    }
}

extension ClusterStatus.Group {
    var haltAdvice: [String] {
        halted.sorted { $0.key < $1.key }.map { index, nodes in
            "group \(name) is halted on nodes \(nodes), because entry \(index) of its log crashes "
                + "them: restart them with a release that fixes the bug, or run `cairn admin raft "
                + "skip-entry \(number) \(index) --dry-run`"
        }
    }

    var json: JSONValue {
        let halts = halted.sorted { $0.key < $1.key }.map { index, nodes in
            object([
                ("entry", JSON.number(index)),
                ("nodes", array(nodes.map { JSONValue(JSON.number($0)) })),
            ])
        }
        return object([
            ("group", JSON.number(number)), ("leader", leader.map { JSON.number($0) } ?? .null),
            ("term", JSON.number(term)),
            ("preferred_zone", preferredZone.map { .string($0) } ?? .null),
            ("voters", array(voters.map { JSONValue(JSON.number($0)) })),
            ("learners", array(learners.map { JSONValue(JSON.number($0)) })),
            ("commit", JSON.number(commit)), ("lag", JSON.number(lag)),
            ("reachable", JSON.number(answering.count)),
            ("failure_tolerance", JSON.number(spareCount)),
            ("is_settled", .boolean(isSettled)), ("halted", array(halts)),
        ])
    }
}
