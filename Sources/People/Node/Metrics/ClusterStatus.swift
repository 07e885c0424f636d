internal import Cluster
package import JSON
internal import Placement
internal import Raft
internal import Replication
internal import Schema
internal import Storage

extension NodeServer {
    /// The cluster for the web page, with the problems that each node reports.
    package var clusterStatus: JSONValue {
        get async {
            let map = await replicas.tasks.reconciler?.map ?? ClusterMap()
            let nodes = map.nodes.filter { $0.row.state != .removed }
            let problems = await storage.client.problems(of: Set(nodes.map(\.node)))
            let spareCounts = map.shards.values.filter { $0.state != .starting }.map { shard in
                let voters = shard.members.filter { $0.role == .voter }
                return voters.count { problems[$0.node] != nil } - voters.count / 2 - 1
            }
            let isWell = nodes.allSatisfy { $0.row.state == .drained || problems[$0.node] == [] }
            let described = nodes.map { item in
                object([
                    ("node", number(item.node)), ("name", .string(item.row.name)),
                    ("state", .string("\(item.row.state)")),
                    ("is_reached", .boolean(problems[item.node] != nil)),
                    ("problems", array((problems[item.node] ?? []).map { JSONValue(.string($0)) })),
                ])
            }
            return object([
                ("is_well", .boolean(isWell && !nodes.isEmpty)),
                ("may_fail", number(max(-1, spareCounts.min() ?? 0))), ("nodes", array(described)),
            ])
        }
    }

    /// This node's problems, including those of its chunks.
    func problems() async -> [String] {
        var problems = await health().problems.filter { $0.severity != .info }.map(\.message)
        let report = await storage.report()
        if !report.lost.isEmpty {
            problems.append(
                "parts of files have no readable copy; see `cairn admin storage status`")
        }
        if report.belowTargetCount > 0 {
            problems.append(
                "\(report.belowTargetCount) chunks have too few copies, and wait for repair")
        }
        let members = await replicas.tasks.reconciler?.map?.nodes.placementMembers ?? []
        let replicaCount = min(members.count, PlacementTable.copyCountMax)
        if report.diskFailure == nil, !report.isCounted(forReplicas: replicaCount) {
            problems.append("not known yet whether all chunks have all of their replicas")
        } else if report.diskFailure == nil, report.searched == nil {
            problems.append("not known yet whether chunks are lost: the search hasn't finished")
        }
        if report.isNearlyFull {
            problems.append(
                "less than a tenth of the room for files is left; add a node, or delete files")
        }
        return problems
    }
}
