internal import Assembly
internal import Cluster
package import JSON
internal import Platform
internal import Schema
internal import Storage
internal import World

extension NodeServer {
    /// The cluster's background jobs and the lag of its search indexes, for the administration page.
    /// `jobs` is null if a shard doesn't answer.
    package var backgroundStatus: JSONValue {
        get async {
            let map = await replicas.tasks.reconciler?.map ?? ClusterMap()
            let nodes = map.nodes.filter { $0.row.state != .removed }
            let reports = await storage.client.problems(of: Set(nodes.map(\.node)))
            let shards = map.shards.filter {
                StateMachineFactory.hasDrives($0.key) && $0.value.state != .starting
            }
            let deadline = SystemClock.shared.now() + .seconds(5)
            let jobs = try? await JobSummary.all(
                in: shards.keys.sorted(), isComplete: true,
                reports: nodes.map { ($0.node, reports[$0.node]?.jobs ?? []) }
            ) { question, shard in
                let query = encoded(ShardQuery(question: .jobs(JobsQuery(question: question))))
                let bytes = try await replicas.client.query(group: shard, query, until: deadline)
                guard case .jobs(let answer) = decoded(ShardQueryAnswer.self, bytes)?.answer else {
                    throw DriveError(code: .malformed)
                }
                return answer
            }
            let indexes = nodes.filter { $0.row.state == .active && $0.row.roles.gateway }.map {
                let lag = reports[$0.node]?.searchLag
                return object([
                    ("node", number($0.node)), ("name", .string($0.row.name)),
                    ("behind", lag.map { number($0.driveCount) } ?? .null),
                    ("lag_milliseconds", lag.map { number($0.milliseconds) } ?? .null),
                ])
            }
            return object([
                ("jobs", jobs.map { array($0.map(Self.json)) } ?? .null),
                ("search_indexes", array(indexes)),
            ])
        }
    }

    private static func json(of jobs: JobSummary) -> JSONValue {
        let due = jobs.due.map { WallTime(stored: $0) }
        return object([
            ("kind", .string("\(jobs.kind)")), ("running", number(jobs.runningCount)),
            ("waiting", number(jobs.waitingCount)), ("dead", number(jobs.deadCount)),
            ("backfilling_drives", number(jobs.backfillCount)),
            ("due", due.map { .string($0.text) } ?? .null),
            ("obstacles", array(jobs.obstacles.map { JSONValue(.string($0)) })),
        ])
    }
}
