internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Requests
internal import Schema

/// Commands that show background jobs, and retry or drop those that have failed too often.
struct JobCommands {
    private static let kind = Key(
        optional: "kind", .string, help: "Only jobs of this kind, such as thumbnail.", reach: .flag)
    private static let limit = Key(
        "limit", .integer(1...100_000), default: 100, help: "The maximum number of jobs.",
        reach: .flag)

    static let command: AdminCLICommand = {
        let changing = [
            HelpSection("Options", [kind, AdminCommands.dryRun]), ClusterConnectionFlags.section,
        ]
        return Command(
            "jobs", summary: "Show background jobs, and what blocks them.",
            discussion: "Gateways run jobs such as thumbnails and text extraction. A job that has "
                + "failed eight times is dead, and stays until it is retried or dropped.",
            sections: [ClusterConnectionFlags.section],
            commands: [
                Command(
                    "dead", summary: "List the dead jobs, with their errors.",
                    sections: [
                        HelpSection("Filter", [kind, limit]), ClusterConnectionFlags.section,
                    ],
                    action: .jobsDead),
                Command(
                    "retry", summary: "Run the dead jobs again.", sections: changing,
                    action: .jobsRetry),
                Command(
                    "drop", summary: "Remove the dead jobs. Their files stay as they are.",
                    sections: changing, action: .jobsDrop),
            ], action: .jobs)
    }()

    let admin: AdminCommands

    func run(_ action: AdminSubcommand) async throws {
        let wanted = action == .jobs ? nil : admin.settings[Self.kind]
        let names = JobKind.allCases.map { "\($0)" }
        if let wanted, !names.contains(wanted) {
            throw AdminCommands.Refused(
                description:
                    "there are no \(wanted) jobs; use one of \(names.joined(separator: ", "))")
        }
        let status = try await ClusterStatus.take(admin.cluster)
        let summaries = try await JobSummary.all(in: status, isComplete: true)
            .filter { wanted == nil || wanted == "\($0.kind)" }
        switch action {
        case .jobsDead: try await listDead(summaries)
        case .jobsRetry, .jobsDrop: try await change(summaries, isRetry: action == .jobsRetry)
        default: show(summaries)
        }
    }

    private func show(_ summaries: [JobSummary]) {
        var table = Table([
            "kind", "running", "waiting", "dead", "schedules", "backfilling drives", "next due",
        ])
        for summary in summaries {
            table.add([
                "\(summary.kind)", "\(summary.runningCount)", "\(summary.waitingCount)",
                "\(summary.deadCount)", "\(summary.scheduleCount)", "\(summary.backfillCount)",
                summary.due.map(date) ?? "-",
            ])
        }
        let obstacles = summaries.flatMap { summary in
            summary.obstacles.map { "  \(summary.kind): \($0)" }
        }
        let lines = [table.text] + (obstacles.isEmpty ? [] : ["", "Blocked:"] + obstacles)
        admin.say(lines.joined(separator: "\n"), JSONValue(array(summaries.map(\.json))))
    }

    private func listDead(_ summaries: [JobSummary]) async throws {
        let (slots, limit) = (try await admin.cluster.slots(), admin.settings[Self.limit])
        var table = Table(["kind", "user", "subject", "created", "error"])
        var items: [JSONValue] = []
        for summary in summaries {
            for (drive, queue) in summary.drives where queue.deadCount > 0 && items.count < limit {
                let user = await admin.cluster.owner(of: drive)
                var query = DeadJobsQuery(drive: drive, kind: summary.kind)
                repeat {
                    let page = try await admin.cluster.jobs(
                        .dead(query), in: slots.shard(of: drive))
                    for job in page.dead.prefix(limit - items.count) {
                        let cells = [
                            "\(summary.kind)", user, "\(job.subject)", date(job.row.created),
                            job.row.error ?? "",
                        ]
                        table.add(cells)
                        let names = ["kind", "user", "subject", "created", "error"]
                        items.append(object(zip(names, cells).map { ($0, .string($1)) }))
                    }
                    query.after = page.dead.last?.subject
                } while query.after != nil && items.count < limit
            }
        }
        admin.say(items.isEmpty ? "No job is dead." : table.text, JSONValue(array(items)))
    }

    private func change(_ summaries: [JobSummary], isRetry: Bool) async throws {
        guard !admin.isDryRun else {
            let count = summaries.reduce(0) { $0 + $1.deadCount }
            return admin.plan(["\(isRetry ? "retry" : "drop") \(Self.jobs(count))"])
        }
        let slots = try await admin.cluster.slots()
        let step: JobCommandStep = isRetry ? .retry(RetryJobs()) : .drop(DropJobs())
        var total: UInt64 = 0
        for summary in summaries {
            for (drive, queue) in summary.drives {
                let command = JobCommand(drive: drive, kind: summary.kind, step: step)
                let end = total + queue.deadCount
                while total < end {
                    let bytes = try await admin.cluster.command(
                        slots.shard(of: drive), encoded(DriveCommand(body: .job(command))))
                    let answer = try DriveAnswer(decoding: bytes)
                    if let refused = answer.refused, refused.code != .noDrive { throw refused }
                    guard let count = answer.job?.count, count > 0 else { break }
                    total += UInt64(count)
                }
            }
        }
        admin.say(
            "\(isRetry ? "Retrying" : "Dropped") \(Self.jobs(total)).",
            object([("done", .boolean(true)), ("count", number(total))]))
    }

    private static func jobs(_ count: UInt64) -> String {
        "\(count) dead \(count == 1 ? "job" : "jobs")"
    }
}

extension ClusterConnection {
    func slots() async throws -> SlotMap {
        guard case .slots(let answer) = try await control(.slots(SlotsQuery())) else {
            throw ControlError(code: .malformed)
        }
        var slots = SlotMap { _ in StateMachineFactory.firstShard }
        slots.take(answer)
        return slots
    }

    func owner(of drive: UInt64) async -> String {
        let query = AccountQuery(account: SharedWithMeDrives.account(ofDrive: drive))
        guard case .account(let found)? = try? await ask(.account(query)) else {
            return "drive \(drive)"
        }
        return found.account.row.name
    }
}
