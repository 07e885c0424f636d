internal import Cluster
internal import JSON
internal import NativeClient
internal import Schema

extension JobSummary {
    static func all(in status: ClusterStatus, isComplete: Bool) async throws -> [JobSummary] {
        let shards = status.groups.filter {
            StateMachineFactory.hasDrives($0.number) && !$0.isStarting
        }
        return try await all(
            in: shards.map(\.number), isComplete: isComplete,
            reports: status.nodes.map { ($0.number, $0.report?.jobs ?? []) }
        ) { try await status.source.jobs($0, in: $1) }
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
                    + "often: see `cairn admin job list`")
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
        case .refused(let error): throw error
        default: throw DriveError(code: .malformed)
        }
    }
}
