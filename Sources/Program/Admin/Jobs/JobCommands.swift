internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Requests
internal import Schema

/// Commands that show background jobs, and retry or drop those that have failed too often.
struct JobCommands: ConnectedCommands {
    private static let kind = Key(
        optional: "kind", .string, help: "Only jobs of this kind, such as thumbnail.", reach: .flag)
    private static let limit = Key(
        "limit", .integer(1...100_000), default: 100, help: "The maximum number of jobs.",
        reach: .flag)

    private static let changing = [
        HelpSection("Options", [kind, Terminal.dryRun]), ClusterConnectionFlags.section,
    ]

    static let command = AdminCLICommand(
        group: "job", summary: "Inspect background jobs, such as thumbnails.",
        discussion: "Gateways run jobs such as thumbnails and text extraction. A job that has "
            + "failed eight times is dead, and stays until it is retried or deleted.",
        commands: [
            Command(
                "status", summary: "Count the jobs, and show what blocks them.",
                examples: ["cairn admin job status"], sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.show($0.summaries(of: nil)) }),
            Command(
                "list", summary: "List the dead jobs, with their errors.",
                examples: ["cairn admin job list --kind thumbnail"],
                sections: [HelpSection("Filter", [kind, limit]), ClusterConnectionFlags.section],
                action: perform { try await $0.listDead($0.chosenSummaries()) }),
            Command(
                "retry", summary: "Run the dead jobs again.",
                examples: ["cairn admin job retry"], sections: changing,
                action: perform { try await $0.change($0.chosenSummaries(), isRetry: true) }),
            Command(
                "delete", summary: "Delete the dead jobs. Their files stay as they are.",
                examples: ["cairn admin job delete --kind thumbnail"], sections: changing,
                asksBecauseIt: "deletes the dead jobs, so that they never run",
                action: perform { try await $0.change($0.chosenSummaries(), isRetry: false) }),
        ])

    let admin: AdminCommands

    private func chosenSummaries() async throws -> [JobSummary] {
        try await summaries(of: admin.settings[Self.kind])
    }

    private func summaries(of wanted: String?) async throws -> [JobSummary] {
        let names = JobKind.allCases.map { "\($0)" }
        if let wanted, !names.contains(wanted) {
            throw AdminCommands.Refused(
                description:
                    "there are no \(wanted) jobs; use one of \(names.joined(separator: ", "))")
        }
        let status = try await ClusterStatus.take(admin.cluster)
        return try await JobSummary.all(in: status, isComplete: true)
            .filter { wanted == nil || wanted == "\($0.kind)" }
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
        let answer = try await ask(SlotsQuery())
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
