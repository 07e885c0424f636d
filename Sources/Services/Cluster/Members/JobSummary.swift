package import Schema

/// The jobs of one kind in the whole cluster.
package struct JobSummary: Sendable {
    package typealias Query = (JobsQueryQuestion, _ shard: UInt64) async throws -> JobsAnswer

    package let kind: JobKind
    /// The drives that have such jobs, in the order of their IDs.
    package let drives: [(drive: UInt64, queue: JobQueue)]
    /// The reports of the nodes that know the kind.
    package let workers: [(node: UInt64, report: JobWorkerReport)]

    /// Summarises the kinds that a node knows, or with `isComplete` also those that only have jobs.
    package static func all(
        in shards: [UInt64], isComplete: Bool, reports: [(node: UInt64, jobs: [JobWorkerReport])],
        ask: Query
    ) async throws -> [JobSummary] {
        var summaries: [JobSummary] = []
        for kind in JobKind.allCases {
            let workers = reports.compactMap { node, jobs in
                jobs.first { $0.kind == kind }.map { (node, $0) }
            }
            guard isComplete || !workers.isEmpty else { continue }
            let drives = try await queues(of: kind, in: shards, ask)
            guard !drives.isEmpty || !workers.isEmpty else { continue }
            summaries.append(JobSummary(kind: kind, drives: drives, workers: workers))
        }
        return summaries
    }

    private static func queues(
        of kind: JobKind, in shards: [UInt64], _ ask: Query
    ) async throws -> [(drive: UInt64, queue: JobQueue)] {
        // Two shards list a drive while it moves, and the source has the later state.
        var queues: [UInt64: JobQueue] = [:]
        for shard in shards {
            var query = JobQueuesQuery(kind: kind, countMax: 1_000)
            repeat {
                let page = try await ask(.queues(query), shard)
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

    package var runningCount: UInt64 { workers.reduce(0) { $0 + UInt64($1.report.runningCount) } }
    package var deadCount: UInt64 { sum(\.deadCount) }
    package var scheduleCount: UInt64 { sum(\.scheduleCount) }
    /// The number of drives whose older files haven't all been examined.
    package var backfillCount: UInt64 { sum { $0.backfill == nil ? 0 : 1 } }

    package var waitingCount: UInt64 {
        let (all, others) = (sum(\.count), deadCount + scheduleCount + runningCount)
        return all - min(all, others)
    }

    /// When the next drive is due. If that is long ago, the workers are blocked or too slow.
    package var due: UInt64? { drives.compactMap(\.queue.due).filter { $0 < .max }.min() }

    /// What keeps jobs from running, with the nodes that it affects.
    package var obstacles: [String] {
        guard !workers.isEmpty else { return ["no reachable gateway runs such jobs"] }
        return Set(workers.compactMap(\.report.obstacle)).sorted().map { obstacle in
            let nodes = workers.filter { $0.report.obstacle == obstacle }.map { "\($0.node)" }
            return "\(nodes.count == 1 ? "node" : "nodes") \(nodes.joined(separator: ", ")): "
                + obstacle
        }
    }
}
