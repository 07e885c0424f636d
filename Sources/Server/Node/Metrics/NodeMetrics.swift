internal import Raft
package import Replication
internal import Schema
package import Telemetry
internal import World

/// A node's Prometheus metrics. Events are counted as they happen (`ReplicaMetricsSink`, notices,
/// requests). Gauges are sampled on each scrape (`show`).
///
/// Only the node's first `groupCountMax` groups have their own series. Totals and maxima cover all
/// groups.
package final class NodeMetrics: ReplicaMetricsSink {
    static let groupCountMax = 48

    let levels: NodeGauges
    private let slow: SlowCommandLog
    private let spans: (any SpanSink)?

    private let journalWrite, journalSync, journalBatch: Histogram
    private let apply, flush, commandTime, readTime: Histogram
    private let appliedCount, queryCount, commandCount, readCount: Counter
    private let stages: [Histogram]
    private let roles: MetricFamily<Counter>
    private let giveUps: MetricFamily<Counter>
    private let transfers: MetricFamily<Counter>
    private let alarms: MetricFamily<Counter>
    private let nativeRequests: MetricFamily<Counter>
    /// Cached children of `nativeRequests` for the most frequent requests.
    private let nativeCommands: Counter
    private let nativeReads: Counter
    private let nativeAnswers: MetricFamily<Counter>
    private let nativeDone: Counter

    package init(
        _ registry: MetricsRegistry, slow: SlowCommandLog, spans: (any SpanSink)? = nil
    ) {
        self.slow = slow
        self.spans = spans
        levels = NodeGauges(registry)
        journalWrite = registry.histogram(
            "cairn_journal_write_seconds", "Time to make a batch of the journal durable.", .latency)
        journalSync = registry.histogram(
            "cairn_journal_sync_seconds", "Time that the last sync of a batch took.", .latency)
        journalBatch = registry.histogram(
            "cairn_journal_batch_entries", "Log entries in a batch of the journal.", .batch)
        apply = registry.histogram(
            "cairn_state_work_seconds", "Time for a batch of applied entries and queries.", .latency
        )
        flush = registry.histogram(
            "cairn_state_flush_seconds", "Time to write applied changes to the store.", .latency)
        appliedCount = registry.counter(
            "cairn_state_applied_entries_total", "Log entries applied to state machines.")
        queryCount = registry.counter(
            "cairn_state_queries_total", "Queries answered by state machines.")
        commandTime = registry.histogram(
            "cairn_command_seconds", "Time from a command's arrival to its answer, by batch.",
            .latency)
        commandCount = registry.counter(
            "cairn_commands_total", "Commands answered after they were applied.")
        readTime = registry.histogram(
            "cairn_read_seconds", "Time until a linearizable read is ready, by batch.", .latency)
        readCount = registry.counter(
            "cairn_reads_total", "Linearizable reads that were served or refused.")
        let stages = registry.histogram(
            "cairn_command_stage_seconds",
            "Time that a batch of commands took to reach each stage from the previous one.",
            .latency, labels: ["stage"])
        self.stages = CommandStageTimes.stageNames.map { stages.child($0) }
        roles = registry.counter(
            "cairn_raft_role_changes_total", "Replicas that took a role in a new term.",
            labels: ["role"])
        giveUps = registry.counter(
            "cairn_raft_step_downs_total", "Leaderships given up, by reason.",
            labels: ["reason"])
        transfers = registry.counter(
            "cairn_raft_transfers_total", "Leaderships handed over, by outcome.",
            labels: ["outcome"])
        alarms = registry.counter(
            "cairn_alarms_total", "Events that need an operator's attention, by kind.",
            labels: ["kind"])
        nativeRequests = registry.counter(
            "cairn_native_requests_total", "Requests of native clients, by kind.",
            labels: ["kind"])
        nativeCommands = nativeRequests.child("command")
        nativeReads = nativeRequests.child("read")
        nativeAnswers = registry.counter(
            "cairn_native_responses_total", "Responses to native clients, by outcome.",
            labels: ["outcome"])
        nativeDone = nativeAnswers.child("done")
        // Create the labelled series at startup, so that Prometheus has a first value for rates.
        for role in ["leader", "candidate", "follower"] { _ = roles.child(role) }
        for kind in NodeEvent.alarmKinds { _ = alarms.child(kind) }
        for reason in Raft.Notice.StepDownReason.kinds { _ = giveUps.child(reason) }
        for outcome in ["succeeded", "failed"] { _ = transfers.child(outcome) }
    }

    // MARK: Events

    package func logWorked(_ work: JournalWriteSample) {
        journalWrite.observe(work.time)
        journalSync.observe(work.syncTime)
        journalBatch.observe(UInt64(work.entryCount))
    }

    package func stateWorked(_ work: StateBatchSample) {
        apply.observe(work.time)
        appliedCount.add(UInt64(work.entryCount))
        queryCount.add(UInt64(work.queryCount))
    }

    package func applied(_ group: UInt64, _ entries: [AppliedEntry], in time: Duration) {
        spans?.applied(group, entries, in: time)
    }

    package func flushed(in time: Duration) {
        flush.observe(time)
    }

    package func answered(_ times: CommandStageTimes) {
        commandCount.add(UInt64(times.count))
        commandTime.observe(times.total)
        for (stage, time) in zip(stages, times.stages) { stage.observe(time) }
        slow.look(at: times)
        spans?.take(times)
    }

    package func answeredReads(_ count: Int, in time: Duration) {
        readCount.add(UInt64(count))
        readTime.observe(time)
    }

    func note(_ notice: NodeEvent) {
        switch notice {
        case .core(_, .roleChanged(let role, _, _)):
            switch role {
            case .leader: roles.child("leader").add()
            case .candidate: roles.child("candidate").add()
            case .follower: roles.child("follower").add()
            case .preCandidate: break
            }
        case .core(_, .leadershipGivenUp(let reason)): giveUps.child(reason.kind).add()
        case .core(_, .transferEnded(_, let succeeded)):
            transfers.child(succeeded ? "succeeded" : "failed").add()
        default: break
        }
        if let kind = notice.alarmKind { alarms.child(kind).add() }
    }

    func asked(_ body: ClientRequestBody) {
        if case .command = body { return nativeCommands.add() }
        if case .read = body { return nativeReads.add() }
        let kind =
            switch body {
            case .open: "open"
            case .command: "command"
            case .read: "read"
            case .status: "status"
            case .report: "report"
            case .locate: "locate"
            case .readChunks: "read_chunks"
            case .verifyChunks: "verify_chunks"
            case .tierRound: "tier_round"
            case .searchIndexes: "search_indexes"
            case .administer: "administer"
            case .testBackups: "test_backups"
            case .check: "check"
            case .transfer: "transfer"
            case .join: "join"
            case .mark: "mark"
            case .export: "export"
            case .page: "page"
            case .log: "log"
            case .recoveryReports: "recovery_reports"
            case .recover: "recover"
            case .skipEntry: "skip_entry"
            case .renew: "renew"
            case .standing: "standing"
            }
        nativeRequests.child(kind).add()
    }

    func answered(_ body: ClientAnswerBody) {
        // Error codes are safe as metric labels: their set is fixed, and the registry limits the
        // number of series anyway.
        if case .refused(let failure) = body {
            nativeAnswers.child(failure.code).add()
        } else {
            nativeDone.add()
        }
    }
}

/// Receives finished commands and applied entries, to export them as spans.
package protocol SpanSink: AnyObject, Sendable {
    func take(_ times: CommandStageTimes)
    func applied(_ group: UInt64, _ entries: [AppliedEntry], in time: Duration)
}

extension CommandStageTimes {
    package static let stageNames = ["proposed", "durable", "committed", "applied", "answered"]

    /// The duration of each stage of a command, from the end of the previous stage. Zero for a
    /// stage that came out of order.
    package var stages: [Duration] {
        var before = received
        let reached: [Instant?] = [proposed, durable, committed, applied, answered]
        return reached.map { reached in
            guard let reached, reached > before else { return .zero }
            defer { before = reached }
            return reached - before
        }
    }
}

extension Raft.Notice.StepDownReason {
    static let kinds = ["quorum_lost", "disk_stalled", "disk_full", "removed", "priority"]

    var kind: String {
        switch self {
        case .quorumLost: "quorum_lost"
        case .diskStalled: "disk_stalled"
        case .diskFull: "disk_full"
        case .removed: "removed"
        case .priority: "priority"
        }
    }
}

extension NodeEvent {
    static let alarmKinds = [
        "journal", "rolled_back", "store", "fenced", "clock", "no_space", "disk", "distrusted",
        "rebuild", "version", "inconsistent", "halted",
    ]

    /// The metric label for this event. Nil unless the event needs an operator's attention.
    var alarmKind: String? {
        guard isAlarming else { return nil }
        return switch self {
        case .found, .identityRestored, .journalLost, .logRotted: "journal"
        case .rolledBack: "rolled_back"
        case .storeSetAside, .storeMissing: "store"
        case .fenced, .onlyCopyDamaged: "fenced"
        case .inconsistent: "inconsistent"
        case .halted: "halted"
        case .clockDiffers: "clock"
        case .waitsForRoom: "no_space"
        case .versionsDiffer: "version"
        case .diskIs: "disk"
        case .core(_, .memberDistrusted): "distrusted"
        case .core(_, .rebuildNeeded): "rebuild"
        case .core(_, .leadershipGivenUp): "disk"
        default: "other"
        }
    }
}
