internal import Identity
internal import Jobs
internal import Supervisor
internal import Telemetry
internal import World

/// A gateway's worker for background jobs, with its metrics and its log.
final class BackgroundJobs: Sendable {
    private let worker: JobWorker
    private let watching: Task<Void, Never>

    init(
        _ handlers: [any JobHandler], _ authenticator: Authenticator, node: RunningNode,
        registry: MetricsRegistry, logger: Logger
    ) throws {
        let lane = try node.platform.world.makeLane("jobs", false)
        let recorder = JobRecorder(registry, logger)
        var settings = node.settings.limits.jobs
        settings.concurrency = max(1, node.platform.coreCount / 2)
        settings.region = { try node.region }
        let worker = JobWorker(
            handlers, node.replicas.client, authenticator, node.replicas.watch, on: lane, settings
        ) { recorder.record($0, $1, $2) }
        self.worker = worker
        node.jobs.setSource { await worker.reports }
        watching = Task(executorPreference: lane) {
            Task(executorPreference: lane) { await worker.run() }
            var seen: UInt64?
            await node.supervisor.run("steering jobs", every: .seconds(2)) {
                await worker.setSuspended(!node.mayRunJobs)
                let index = await node.replicas.controlIndex
                if index == nil || index != seen { await worker.controlGroupChanged() }
                seen = index
            }
        }
    }

    func stop() async {
        watching.cancel()
        await worker.stop()
    }
}

private struct JobRecorder: Sendable {
    private let attempts: MetricFamily<Counter>
    private let milliseconds: MetricFamily<Counter>
    private let logger: Logger

    init(_ registry: MetricsRegistry, _ logger: Logger) {
        attempts = registry.counter(
            "cairn_job_attempts_total", "Attempts at background jobs on this node.",
            labels: ["kind", "outcome"])
        milliseconds = registry.counter(
            "cairn_job_milliseconds_total", "Time that background jobs have run on this node.",
            labels: ["kind"])
        self.logger = logger
    }

    func record(_ job: Job, _ outcome: JobWorker.Outcome, _ time: Duration) {
        milliseconds.child("\(job.kind)").add(UInt64(clamping: time.nanoseconds / 1_000_000))
        let name =
            switch outcome {
            case .done: "done"
            case .failed: "failed"
            case .paused: "paused"
            case .abandoned: "abandoned"
            }
        attempts.child("\(job.kind)", name).add()
        guard case .failed(let reason) = outcome else { return }
        logger.warning(
            "job failed",
            [
                "kind": .text("\(job.kind)"), "drive": .text("\(job.drive.rawValue)"),
                "subject": .text("\(job.subject)"), "attempt": .text("\(job.attemptCount + 1)"),
                "reason": .text(reason),
            ])
    }
}
