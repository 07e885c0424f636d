internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import NativeClient
internal import Schema

/// Commands that show and rebuild the gateways' search indexes.
struct SearchIndexCommands: ConnectedCommands {
    private static let user = Key(
        optional: "user", .string, help: "The user whose index is rebuilt. Defaults to all users.")

    static let command = AdminCLICommand(
        group: "search", summary: "Manage the search indexes.",
        commands: [
            Command(
                "status", summary: "Show the size and lag of each gateway's indexes.",
                discussion:
                    "Two gateways index each drive. Exit code 1 if a gateway is unreachable, or "
                    + "an index makes no progress.",
                examples: ["cairn admin search status"],
                sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.status() }),
            Command(
                "rebuild", summary: "Discard indexes, and build them again.",
                discussion:
                    "No text is extracted again. Until an index is rebuilt, searches find all "
                    + "names but only part of the content. A damaged index is rebuilt "
                    + "automatically.",
                examples: ["cairn admin search rebuild anna"],
                arguments: [user], sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.rebuild() }),
        ])

    let admin: AdminCommands

    func status() async throws {
        let isEnabled = try await isEnabled()
        let gateways = try await ask(ClientSearchIndexes(rebuilds: false))
        var table = Table(["node", "drives", "texts", "size", "building", "behind", "lag"])
        var (problems, notes) = ([String](), [String]())
        for (node, report) in gateways {
            guard let report else {
                problems.append("Node \(node.node) is unreachable.")
                continue
            }
            table.add([
                "\(node.node)", "\(report.driveCount)", "\(report.textCount)",
                shortByteCount(report.byteCount), "\(report.buildingCount)",
                "\(report.behindCount)", "\(report.lagMilliseconds / 1_000) s",
            ])
            if let problem = report.problem { problems.append("Node \(node.node): \(problem).") }
            for jobs in await ClusterStatus.look(at: node, admin.cluster).report?.jobs ?? []
            where jobs.kind == .text || jobs.kind == .ocr {
                if let obstacle = jobs.obstacle { notes.append("Node \(node.node): \(obstacle).") }
            }
        }
        let off = "Only names are searched; turn on the setting search.enabled to change that."
        admin.say(
            ([isEnabled ? table.text : off] + problems + notes).joined(separator: "\n"),
            object([
                ("enabled", .boolean(isEnabled)),
                ("nodes", array(gateways.map { Self.json(of: $0.node, $0.report) })),
                ("problems", array((problems + notes).map { JSONValue(.string($0)) })),
            ]))
        if !problems.isEmpty { Terminal.exit(.failed) }
    }

    func rebuild() async throws {
        guard try await isEnabled() else {
            throw AdminCommands.Refused(
                description: "there are no indexes; turn on the setting search.enabled")
        }
        var request = ClientSearchIndexes(rebuilds: true)
        if let name = admin.settings[Self.user] {
            let answer = try await admin.cluster.ask(.account(AccountQuery(name: name)))
            guard case .account(let found) = answer else { throw ControlError(code: .noAccount) }
            request.drive = found.drive
        }
        let subject = admin.settings[Self.user].map { "the index of \($0)" } ?? "all indexes"
        if admin.isDryRun { return admin.plan(["rebuild \(subject)"]) }
        let missed = try await ask(request).filter { $0.report == nil }.map(\.node.node)
        guard missed.isEmpty else {
            throw AdminCommands.Refused(
                description: "nodes \(missed) are unreachable and have kept their indexes; start "
                    + "them, and rebuild again")
        }
        admin.say(
            "Rebuilding \(subject); `cairn admin search status` shows the progress.",
            object([("done", .boolean(true))]))
    }

    private func isEnabled() async throws -> Bool {
        let all = try await admin.cluster.settings()
        return all[.searchEnabled]
    }

    /// Sends the request to each active gateway. An unreachable one has no report.
    private func ask(_ request: ClientSearchIndexes) async throws
        -> [(node: ClusterNodeInfo, report: SearchIndexReport?)]
    {
        let nodes = try await admin.cluster.nodes()
        var reports: [(node: ClusterNodeInfo, report: SearchIndexReport?)] = []
        for node in nodes where node.row.state == .active && node.row.roles.gateway {
            var report: SearchIndexReport?
            do {
                if let address = node.row.addressForClients,
                    case .searchIndexes(let found) = try await admin.cluster.ask(
                        address, .searchIndexes(request))
                {
                    report = found
                }
            } catch {
                if request.rebuilds, case ClientError.refused = error { throw error }
            }
            reports.append((node, report))
        }
        return reports
    }

    private static func json(of node: ClusterNodeInfo, _ report: SearchIndexReport?) -> JSONValue {
        guard let report else {
            return object([("node", number(node.node)), ("reachable", .boolean(false))])
        }
        return object([
            ("node", number(node.node)), ("reachable", .boolean(true)),
            ("drives", number(report.driveCount)), ("texts", number(report.textCount)),
            ("bytes", number(report.byteCount)), ("building", number(report.buildingCount)),
            ("behind", number(report.behindCount)),
            ("lag_milliseconds", number(report.lagMilliseconds)),
        ])
    }
}
