internal import Cluster
internal import JSON
internal import NativeClient
internal import Schema

/// The jobs of one kind in the whole cluster.
struct JobSummary: Sendable {
    let kind: JobKind
    /// The drives that have such jobs, in the order of their IDs.
    let drives: [(drive: UInt64, queue: JobQueue)]
    /// The reports of the nodes that know the kind.
    let workers: [(node: UInt64, report: JobWorkerReport)]

    /// Summarises the kinds that a node knows, or with `isComplete` also those that only have jobs.
    static func all(in status: ClusterStatus, isComplete: Bool) async throws -> [JobSummary] {
        let shards = status.groups.filter {
            StateMachineFactory.hasDrives($0.number) && !$0.isStarting
        }
        var summaries: [JobSummary] = []
        for kind in JobKind.allCases {
            let workers = status.nodes.compactMap { node in
                node.report?.jobs.first { $0.kind == kind }.map { (node.number, $0) }
            }
            guard isComplete || !workers.isEmpty else { continue }
            let drives = try await queues(of: kind, in: shards.map(\.number), status.source)
            guard !drives.isEmpty || !workers.isEmpty else { continue }
            summaries.append(JobSummary(kind: kind, drives: drives, workers: workers))
        }
        return summaries
    }

    private static func queues(
        of kind: JobKind, in shards: [UInt64], _ cluster: ClusterConnection
    ) async throws -> [(drive: UInt64, queue: JobQueue)] {
        // Two shards list a drive while it moves, and the source has the later state.
        var queues: [UInt64: JobQueue] = [:]
        for shard in shards {
            var query = JobQueuesQuery(kind: kind, countMax: 1_000)
            repeat {
                let page = try await cluster.jobs(.queues(query), in: shard)
                for found in page.drives {
                    for queue in found.queues
                    where queue.changed >= queues[found.drive]?.changed ?? 0 {
                        queues[found.drive] = queue
                    }
                }
                query.cursor = page.cursor
            } while query.cursor != nil
        }
        return queues.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    private func sum(_ value: (JobQueue) -> UInt64) -> UInt64 {
        drives.reduce(0) { $0 + value($1.queue) }
    }

    var runningCount: UInt64 { workers.reduce(0) { $0 + UInt64($1.report.runningCount) } }
    var deadCount: UInt64 { sum(\.deadCount) }
    var scheduleCount: UInt64 { sum(\.scheduleCount) }
    /// The number of drives whose older files haven't all been examined.
    var backfillCount: UInt64 { sum { $0.backfill == nil ? 0 : 1 } }

    var waitingCount: UInt64 {
        let (all, others) = (sum(\.count), deadCount + scheduleCount + runningCount)
        return all - min(all, others)
    }

    /// When the next drive is due. If that is long ago, the workers are blocked or too slow.
    var due: UInt64? { drives.compactMap(\.queue.due).filter { $0 < .max }.min() }

    /// What keeps jobs from running, with the nodes that it affects.
    var obstacles: [String] {
        guard !workers.isEmpty else { return ["no reachable gateway runs such jobs"] }
        return Set(workers.compactMap(\.report.obstacle)).sorted().map { obstacle in
            let nodes = workers.filter { $0.report.obstacle == obstacle }.map { "\($0.node)" }
            return "\(nodes.count == 1 ? "node" : "nodes") \(nodes.joined(separator: ", ")): "
                + obstacle
        }
    }

    /// The lines for `cairn admin status`. An obstacle matters only once a job waits for it, unless
    /// it affects searches too, or stops the virus scan.
    var advice: [String] {
        var advice =
            waitingCount + backfillCount == 0 ? [] : obstacles.map { "\(kind) jobs wait; \($0)" }
        if kind == .embed, !workers.isEmpty {
            advice = obstacles.map { "search by meaning is paused; \($0)" }
        }
        if kind == .scan, !workers.isEmpty, workers.allSatisfy({ $0.report.obstacle != nil }) {
            advice = obstacles.map { "no node can scan for viruses; \($0)" }
        }
        if deadCount > 0 {
            advice.append(
                "\(deadCount) \(kind) \(deadCount == 1 ? "job has" : "jobs have") failed too "
                    + "often: see `cairn admin jobs dead`")
        }
        return advice
    }

    var json: JSONValue {
        object([
            ("kind", .string("\(kind)")), ("running", number(runningCount)),
            ("waiting", number(waitingCount)), ("dead", number(deadCount)),
            ("schedules", number(scheduleCount)), ("backfilling_drives", number(backfillCount)),
            ("due", due.map { .string(date($0)) } ?? .null),
            ("obstacles", array(obstacles.map { JSONValue(.string($0)) })),
        ])
    }
}

extension ClusterConnection {
    func jobs(_ question: JobsQueryQuestion, in shard: UInt64) async throws -> JobsAnswer {
        let query = encoded(ShardQuery(question: .jobs(JobsQuery(question: question))))
        switch try ShardQueryAnswer(decoding: await client.read(shard, query)).answer {
        case .jobs(let answer): return answer
        case .refused(let error) where error.code != .malformed: throw error
        default:
            throw AdminCommands.Refused(
                description: "a node doesn't know jobs yet; see `cairn admin upgrade status`")
        }
    }
}
