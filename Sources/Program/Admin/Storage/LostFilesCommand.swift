internal import Cluster
internal import CommandLine
internal import Crypto
internal import JSON
internal import Requests
internal import Schema
internal import Storage

/// `cairn admin storage lost-file list`: lists the files that need a lost chunk.
struct LostFilesCommand: ConnectedCommands {
    private static let checkAll = Key(
        flag: "check-all",
        help: "Look for every chunk of every file now. This reads all warm and cold data.")
    private static let limit = Key(
        "limit", .integer(1...10_000_000), default: 10_000,
        help: "The maximum number of versions.", reach: .flag)

    static let command = AdminCLICommand(
        group: "lost-file", summary: "Find the files whose chunks are lost.",
        commands: [
            AdminCLICommand(
                "list", summary: "List the files whose chunks are lost.",
                discussion:
                    "The list includes earlier versions and the trash. Exit code 1 if a file is "
                    + "affected, or if the list may be incomplete.",
                examples: ["cairn admin storage lost-file list"],
                sections: [
                    HelpSection("Options", [checkAll, limit]), ClusterConnectionFlags.section,
                ],
                action: perform { try await $0.run() })
        ])

    private struct Report {
        var found: [LostFileSearch.Finding] = []
        var isCut = false
        /// The reasons why the list may be incomplete.
        var gaps: [String] = []
    }

    let admin: AdminCommands
    private var checksAll: Bool { admin.settings[Self.checkAll] }

    func run() async throws {
        let status = try await ClusterStatus.takeAfterReplicaCheck(admin.cluster)
        let slots = try await admin.cluster.slots()
        var report = Report()
        if !checksAll, let gap = Self.gap(in: status) {
            report.gaps.append("\(gap); use --check-all")
        }
        for shard in try await admin.cluster.shards() where shard.row.slotCount > 0 && !report.isCut
        {
            do { try await search(shard, slots, status, into: &report) } catch {
                report.gaps.append(
                    "the search of shard \(shard.shard) has failed: \(explained(error))")
            }
        }
        if report.isCut { report.gaps.append("the search has reached its limit; raise --limit") }
        if (try? await admin.cluster.slots())?.epoch != slots.epoch {
            report.gaps.append("drives may have moved between shards; repeat the command")
        }
        show(report, hasLostChunks: !status.storage.lost.isEmpty)
        if !report.found.isEmpty || !report.gaps.isEmpty { Terminal.exit(.failed) }
    }

    /// Why the nodes' reports may lack some lost chunks.
    private static func gap(in status: ClusterStatus) -> String? {
        let storage = status.storage
        if storage.lost.count >= StorageNode.lostCountMax {
            return "a node reports at most \(StorageNode.lostCountMax) lost chunks"
        }
        if !storage.silentNodes.isEmpty { return "nodes \(storage.silentNodes) are unreachable" }
        if storage.searched == nil || storage.belowTargetCount > 0 {
            return "the nodes haven't finished their search for lost chunks"
        }
        return storage.reports.contains { $0.cold?.failure != nil }
            ? "the cold store is unavailable" : nil
    }

    private func search(
        _ shard: ShardInfo, _ slots: SlotMap, _ status: ClusterStatus, into report: inout Report
    ) async throws {
        let reported = status.nodes.filter { $0.node.row.region == shard.row.region }
            .flatMap { $0.report?.storage?.lost ?? [] }.compactMap { Digest(hex: $0) }
        guard checksAll || !reported.isEmpty else { return }
        guard
            let address = try status.group(shard.shard).leader.flatMap(
                status.addressForClients(of:))
        else { throw AdminCommands.Refused(description: "it has no leader") }
        try await admin.cluster.slowClient(at: [address]).closing { leader in
            let search = LostFileSearch(
                cluster: admin.cluster, rows: ShardReader(shard.shard, at: leader),
                reported: Set(reported), checker: checksAll ? leader : nil)
            var last: UInt64?
            while !report.isCut, let drive = try await search.rows.drive(after: last) {
                last = drive
                guard slots.shard(of: drive) == shard.shard else { continue }
                let result = try await search.search(
                    drive, countMax: admin.settings[Self.limit] - report.found.count)
                report.found += result.found
                report.isCut = result.isCut
            }
        }
    }

    private func show(_ report: Report, hasLostChunks: Bool) {
        var lines = report.found.map { "\($0.cause.state): \($0.version)" }
        lines += report.gaps.map { "The list may be incomplete: \($0)." }
        if lines.isEmpty {
            lines.append(
                hasLostChunks
                    ? "No file needs the lost chunks. They hold deleted data, or extracted text that "
                        + "`cairn admin search rebuild` restores."
                    : "No lost files were found.")
        }
        let files = report.found.map { version, cause in
            object(
                version.jsonMembers + [
                    ("state", .string(cause.state.rawValue)), ("chunk", .string("\(cause.chunk)")),
                ])
        }
        admin.say(
            lines.map { Terminal.escaped($0) }.joined(separator: "\n"),
            object([
                ("files", array(files)), ("complete", .boolean(report.gaps.isEmpty)),
                ("problems", array(report.gaps.map { JSONValue(.string($0)) })),
            ]))
    }
}
