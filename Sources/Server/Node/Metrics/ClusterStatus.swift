internal import Assembly
internal import Backup
internal import Cluster
internal import Control
package import JSON
internal import Placement
internal import Raft
internal import Replication
internal import Schema
internal import Storage
internal import Synchronization
internal import World

extension NodeServer {
    /// The cluster's health for the administration page, from the reports of all nodes.
    package var clusterStatus: JSONValue {
        get async throws {
            let map = await replicas.tasks.reconciler?.map ?? ClusterMap()
            let nodes = map.nodes.filter { $0.row.state != .removed }
            let problems = await storage.client.problems(of: Set(nodes.map(\.node)))
            let unfit = await replicas.look { $0.unfitNodes }
            let spareCounts = map.shards.filter { $0.value.state != .starting }.map { shard, row in
                let voters = row.members.filter { $0.role == .voter }.map(\.node)
                return (
                    group: shard,
                    count: Self.spareCount(of: shard, voters: voters, problems, unfit: unfit)
                )
            }
            let summary = StorageSummary(
                nodes.map { item in
                    let report = problems[item.node]
                    return .init(item, isReached: report != nil, storage: report?.storage)
                })
            let regions = storage.regions.table ?? .empty
            var placements: [[UInt64]] = []
            var tiers: [(String, JSONValue.Content)] = []
            for region in regions.numbers {
                guard let view = await storage.regions.client(of: region).view else { continue }
                placements += [view.current, view.next].compactMap { $0?.members.map(\.node) }
                let figures = summarizeTiers(of: region, view, map, problems)
                tiers.append((regions.name(of: region), figures.json.content))
            }
            let backups = await running.backupHealth()
            let regional = await running.backupHealth(of: regions)
            let alarms =
                regional.isEmpty
                ? [backups?.alarm]
                : regional.map { name, health in health?.alarm.map { "\($0) in region \(name)" } }
            let regionBackups = object(regional.map { ($0.name, $0.health?.json.content ?? .null) })
            let readOnlyReason = try await LocalControlClient(replicas).settings()[.readOnlyReason]
            let heard = await replicas.look {
                $0.statistics.peers.filter(\.isConnected).map(\.node.rawValue)
            }
            let leaderless = replicas.client.leaderlessGroups.withLock { $0 }
            let health = ClusterHealth(
                nodes: nodes.map {
                    .init(
                        $0, problems: problems[$0.node]?.problems,
                        mayBeSlow: heard.contains($0.node))
                },
                groups: spareCounts.filter { $0.count < 0 || leaderless.contains($0.group) }.map {
                    .noLeader(group: $0.group)
                },
                storage: summary, backupAlarms: alarms.compactMap(\.self),
                readOnlyReason: readOnlyReason)
            return object([
                ("healthy", .boolean(health.isHealthy)), ("level", .string(health.level)),
                ("summary", .string(health.summary)),
                ("read_only", readOnlyReason.isEmpty ? .null : .string(readOnlyReason)),
                ("failure_tolerance", number(spareCounts.map(\.count).min() ?? 0)),
                ("file_data_failure_tolerance", number(summary.failureTolerance(of: placements))),
                ("nodes", array(nodes.map { Self.json(of: $0, problems[$0.node]) })),
                ("storage", Self.json(of: summary).content),
                ("tiers", object(tiers).content),
                ("backups", backups?.json.content ?? .null),
                ("region_backups", regionBackups.content),
            ])
        }
    }

    /// The tiers of one region.
    private func summarizeTiers(
        of region: UInt32?, _ view: PlacementView, _ map: ClusterMap,
        _ problems: [UInt64: NodeProblems]
    ) -> TierSummary {
        let groups = map.shards.filter {
            $0.key == StateMachineFactory.control
                || $0.value.region == region && $0.value.state != .starting
        }
        return TierSummary(
            map.nodes.filter { $0.row.state != .removed }.map {
                .init($0, isReached: problems[$0.node] != nil, storage: problems[$0.node]?.storage)
            }, region: region,
            voters: groups.values.map { $0.members.filter { $0.role == .voter }.map(\.node) },
            replicas: view.current, fragments: view.fragmentTables, code: view.code,
            mayCode: view.mayCode)
    }

    /// How many more of a group's voters may fail. Negative if too few of them are reachable.
    static func spareCount(
        of group: UInt64, voters: [UInt64], _ problems: [UInt64: NodeProblems], unfit: NodeSet
    ) -> Int {
        let counts = VoterCounts(voters: voters, reachable: voters.filter { problems[$0] != nil }) {
            unfit.contains(NodeID($0))
                || problems[$0]?.problems.contains { $0.haltedGroup == group } == true
        }
        return counts.hasQuorum ? counts.spareCount : -1
    }

    /// One node's entry in the status. `report` is nil if the node doesn't answer.
    private static func json(of item: ClusterNodeInfo, _ report: NodeProblems?) -> JSONValue {
        let groups = (report?.ledGroups ?? []).map { led in
            let kind =
                switch led.group {
                case StateMachineFactory.control: "control"
                case StateMachineFactory.map: "map"
                default: "shard"
                }
            return object([("group", number(led.group)), ("kind", .string(kind))])
        }
        let storage = report?.storage
        return object([
            ("node", number(item.node)), ("name", .string(item.row.name)),
            ("zone", item.row.zone.map { .string($0) } ?? .null),
            ("state", .string("\(item.row.state)")), ("reachable", .boolean(report != nil)),
            ("problems", array((report.map(sentences) ?? []).map { JSONValue(.string($0)) })),
            ("led_groups", array(groups)), ("led_group_count", number(report?.ledGroupCount ?? 0)),
            ("chunks", storage.map { number($0.chunkCount) } ?? .null),
            ("bytes", storage.map { number($0.byteCount) } ?? .null),
            ("bytes_free", storage.map { number($0.byteCountFree) } ?? .null),
        ])
    }

    private static func json(of summary: StorageSummary) -> JSONValue {
        let checked = WallTime(stored: summary.checked)
        return object([
            ("state", .string(summary.state.rawValue)),
            ("needs_operator", .boolean(summary.needsOperator)),
            ("checked_at", summary.checked == 0 ? .null : .string(checked.text)),
            ("chunks_below_target", number(summary.belowTargetCount)),
            ("chunks_lost", number(summary.lost.count)),
            ("partitions_pending", number(summary.awaitedCount)),
            ("replicas_missing", number(summary.missingCount)),
            ("seconds_left", summary.secondsLeft.map { number($0) } ?? .null),
        ])
    }

    private static func sentences(of node: NodeProblems) -> [String] {
        var problems = node.problems.filter { $0.severity != .info }.map(\.message)
        guard let report = node.storage else { return problems }
        if !report.lost.isEmpty {
            problems.append(
                "some chunks have no readable replica; see `cairn admin storage status`")
        }
        if report.belowTargetCount > 0 {
            problems.append(
                "\(report.belowTargetCount) chunks are under-replicated, and wait for repair")
        }
        if report.isNearlyFull {
            problems.append(
                "less than 10% of the disk space is free; add a node, or delete files")
        }
        return problems
    }

    /// This node's part of `clusterStatus`.
    func problems() async -> NodeProblems {
        let led = await replicas.look { host in host.localGroups.filter { host.leads($0) } }
        return NodeProblems(
            problems: await health().reported(countMax: 12), storage: await storage.report(),
            ledGroups: led.prefix(64).map { LedGroup(group: $0) }, ledGroupCount: UInt32(led.count),
            jobs: await running.jobs.take(), searchLag: storage.searchIndexes.withLock { $0 }?.lag()
        )
    }
}
