internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Placement
internal import Schema

/// Commands that show replica health and locate chunks.
struct StorageCommands: ConnectedCommands {
    private static let node = Key(
        "node", .string, default: "", help: "The node's ID or name. Defaults to all nodes.")

    private static let weight = Key(
        required: "weight", .integer(0...Int(ControlLimits.weightMax)),
        help: "The node's share of the chunks, relative to the other nodes' weights.")
    private static let changing = [AdminCommands.how, ClusterConnectionFlags.section]
    private static let lowering = [ToleranceCheck.options, ClusterConnectionFlags.section]

    static let commands = [
        AdminCLICommand(
            group: "storage", summary: "Inspect, repair and scrub the stored file contents.",
            commands: [
                Command(
                    "status", summary: "Show whether all chunks are fully replicated.",
                    discussion:
                        "A chunk is fully replicated only if each of its owners has confirmed its "
                        + "replica. Exit code 1 if replicas are missing or being repaired, "
                        + "or if the check hasn't finished within ten seconds.",
                    examples: ["cairn admin storage status"],
                    sections: [ClusterConnectionFlags.section],
                    action: perform {
                        try await $0.show(
                            ClusterStatus.takeAfterReplicaCheck($0.admin.cluster).storage)
                    }),
                Command(
                    "list", summary: "Show each node's disk usage, repair and scrub statistics.",
                    examples: ["cairn admin storage list"],
                    sections: [ClusterConnectionFlags.section],
                    action: perform { try await $0.list($0.storageNodes()) }),
                LostFilesCommand.command, TierCommands.tiers, TierCommands.coding,
                Command(
                    "reweight", summary: "Change a node's share of the chunks.",
                    examples: ["cairn admin storage reweight 3 50"],
                    arguments: [AdminCommands.node, weight], sections: lowering,
                    action: perform { try await $0.reweight(to: UInt32($0.admin.settings[weight])) }
                ),
                Command(
                    "drain",
                    summary: "Move all chunks away from a node, for example to change its disk.",
                    discussion:
                        "Sets the node's weight to 0. It keeps its metadata and still serves "
                        + "users; `cairn admin node drain` stops that too.",
                    examples: ["cairn admin storage drain 3"],
                    arguments: [AdminCommands.node], sections: lowering,
                    action: perform { try await $0.reweight(to: 0) }),
                Command(
                    "repair",
                    summary: "Show repair progress until all chunks are fully replicated.",
                    discussion:
                        "Repair is automatic, and limited by the `repair.…` settings. Exit code 1 "
                        + "if a node is unreachable, or chunks are lost.",
                    examples: ["cairn admin storage repair"],
                    sections: changing, action: perform { try await $0.repair() }),
                Command(
                    "scrub", summary: "Verify all chunks now, and replace damaged replicas.",
                    discussion:
                        "Nodes also scrub in the background, once per `scrub.interval`. This "
                        + "takes as long as reading the whole disk, and longer under user "
                        + "load. Exit code 1 if a replica was damaged.",
                    examples: ["cairn admin storage scrub"],
                    arguments: [node], sections: changing,
                    action: perform { try await $0.verify($0.storageNodes()) }),
                Command(
                    group: "garbage", summary: "Show what garbage collection will free.",
                    commands: [
                        Command(
                            "show", summary: "Show deleted chunks, and when their space is freed.",
                            discussion:
                                "`cairn admin chunk locate HASH` shows this for a single chunk.",
                            examples: ["cairn admin storage garbage show"],
                            sections: [ClusterConnectionFlags.section],
                            action: perform { try await $0.showGarbage($0.storageNodes()) })
                    ]),
            ]),
        AdminCLICommand(
            group: "chunk", summary: "Inspect individual chunks.",
            commands: [LocateCommand.command]),
    ]

    let admin: AdminCommands

    private func storageNodes() async throws -> [ClusterStatus.Node] {
        try await ClusterStatus.take(admin.cluster).nodes.filter { $0.node.row.roles.storage }
    }

    private func show(_ summary: StorageSummary) {
        admin.say(summary.text, summary.json)
        if !summary.isWell { Terminal.exit(.failed) }
    }

    private func reweight(to weight: UInt32) async throws {
        let nodes = try await storageNodes()
        try await admin.retryingOnConflict { try await setWeight(weight, nodes) }
    }

    private func repair() async throws {
        guard admin.isDryRun else { return show(try await followRepair()) }
        let look = try await ClusterStatus.take(admin.cluster)
        let silent = Set(
            look.nodes.filter { $0.node.row.roles.storage && $0.report == nil }.map(\.number))
        var steps = [look.storage.progressText ?? "no repair is in progress"]
        for region in try await admin.cluster.regions().numbers where !silent.isEmpty {
            let moves = try await RebalanceForecast.forecast(admin.cluster, in: region) {
                $0.removeAll { silent.contains($0.node) }
            }
            if let moves { steps.append("if nodes \(silent.sorted()) stay down: \(moves)") }
        }
        admin.plan(steps)
    }

    private func followRepair() async throws -> StorageSummary {
        let began = try await admin.cluster.time()
        var told: String?
        while true {
            let isPlaced = try await isPlaced()
            let summary = try await ClusterStatus.take(admin.cluster).storage
            if summary.needsOperator || isPlaced && summary.isWell && summary.checked > began {
                return summary
            }
            let text = summary.progressText ?? "waiting for the nodes to count their replicas"
            if text != told { Terminal.say(text + "\n") }
            told = text
            try await Task.sleep(for: .seconds(2))
        }
    }

    /// Whether the only active chunk placement has the nodes' current weights. The chunks' former
    /// owners are then no longer needed.
    private func isPlaced() async throws -> Bool {
        for region in try await admin.cluster.regions().numbers {
            guard try await isPlaced(in: region) else { return false }
        }
        return true
    }

    private func isPlaced(in region: UInt32?) async throws -> Bool {
        let placement = try await admin.cluster.ask(PlacementQuery(region: region))
        let wanted = try await admin.cluster.nodes().inRegion(region).placementMembers
        return placement.next == nil && (wanted.isEmpty || placement.current?.members == wanted)
    }

    private func setWeight(_ weight: UInt32, _ nodes: [ClusterStatus.Node]) async throws {
        let node = try await admin.cluster.node(admin.settings[AdminCommands.node])
        let otherCount = nodes.count {
            $0.number != node.node && $0.node.row.state == .active && $0.node.row.weight > 0
                && $0.node.row.region == node.row.region
        }
        guard weight > 0 || otherCount >= 3 else {
            throw AdminCommands.Refused(
                description:
                    "only \(otherCount) other nodes store chunks, too few for three replicas; add "
                    + "a node first, or accept that with `cairn admin node set \(node.node) "
                    + "--weight 0 --accept-less` (erasure coding must be off)"
            )
        }
        try await ToleranceCheck(admin).check { $0.update(node.node) { $0.weight = weight } }
        let moves = try await RebalanceForecast.forecast(admin.cluster, in: node.row.region) {
            members in
            members.removeAll { $0.node == node.node }
            guard weight > 0 else { return }
            members.append(
                Placement.PlacementMember(node: node.node, weight: weight, zone: node.row.zone))
            members.sort { $0.node < $1.node }
        }
        let steps = ["set the weight of node \(node.node) to \(weight)", moves].compactMap(\.self)
            .joined(separator: "\n")
        let update = UpdateNode(node: node.node, revision: node.row.revision, weight: weight)
        guard try await admin.change(.updateNode(update), steps) != nil else { return }
        admin.say(
            steps + "\n`cairn admin storage repair` waits until the chunks have moved.",
            object([("node", number(node.node)), ("done", .boolean(true))]))
    }

    private func list(_ nodes: [ClusterStatus.Node]) {
        var table = Table([
            "node", "zone", "weight", "chunks", "bytes", "free", "repaired", "scrubbed", "damaged",
            "deleted",
        ])
        var items: [JSONValue] = []
        for node in nodes {
            let row = node.node.row
            let head = ["\(node.number)", row.zone ?? "-", "\(row.weight)"]
            guard let storage = node.report?.storage else {
                table.add(head + ["unreachable"] + Array(repeating: "-", count: 6))
                items.append(
                    object([("node", number(node.number)), ("reachable", .boolean(false))]))
                continue
            }
            table.add(
                head + [
                    "\(storage.chunkCount)", shortByteCount(storage.byteCount),
                    shortByteCount(storage.byteCountFree), "\(storage.repairedCount)",
                    storage.verified == 0 ? "not yet" : date(storage.verified),
                    "\(storage.damagedCount)", shortByteCount(storage.deletedByteCount),
                ])
            items.append(storage.json(of: node.number))
        }
        admin.say(table.text + diskTable(nodes), JSONValue(array(items)))
    }

    /// Empty unless a node has several disks.
    private func diskTable(_ nodes: [ClusterStatus.Node]) -> String {
        let disks = nodes.flatMap { node in
            (node.report?.storage?.disks ?? []).map { (node.number, $0) }
        }
        var table = Table(["node", "disk", "bytes", "free", "state"])
        for (node, disk) in disks {
            let sizes = [disk.byteCount, disk.byteCountFree].map {
                disk.failure == nil ? shortByteCount($0) : "-"
            }
            table.add(["\(node)", disk.path] + sizes + [disk.state])
        }
        return disks.isEmpty ? "" : "\n\n" + table.text
    }

    private func showGarbage(_ nodes: [ClusterStatus.Node]) {
        var table = Table(["node", "pending deletion", "deleted, retained", "retained bytes"])
        var items: [JSONValue] = []
        for node in nodes {
            guard let storage = node.report?.storage else { continue }
            table.add([
                "\(node.number)", "\(storage.condemnedCount)", "\(storage.deletedCount)",
                shortByteCount(storage.deletedByteCount),
            ])
            items.append(storage.json(of: node.number))
        }
        let rules = """
            A chunk is deleted a few hours after the last file or version that uses it is
            permanently deleted; the trash keeps files for 30 days. Its bytes are then retained for
            a week, for point-in-time restores, or until the disk is nearly full.
            """
        admin.say(table.text + "\n\n" + rules, JSONValue(array(items)))
    }

    private func verify(_ nodes: [ClusterStatus.Node]) async throws {
        let word = admin.settings[Self.node]
        var chosen = nodes
        if !word.isEmpty {
            let named = try await admin.cluster.node(word)
            chosen = nodes.filter { $0.number == named.node }
        }
        if admin.isDryRun {
            let rate = try await RebalanceForecast.repairRates(admin.cluster).busy
            return admin.plan(
                chosen.map { node in
                    let byteCount = node.report?.storage?.byteCount ?? 0
                    return
                        "scrub \(shortByteCount(byteCount)) on node \(node.number) at full disk "
                        + "speed, or in \(approximateDuration(Double(byteCount) / rate)) under user load"
                })
        }
        var damagedCount: UInt64 = 0
        var lines: [String] = []
        for node in chosen {
            let (before, now) = try await verify(node.node)
            let found = now.damagedCount - min(now.damagedCount, before.damagedCount)
            damagedCount += found
            lines.append(
                "Node \(node.number) scrubbed \(now.chunkCount) chunks, "
                    + "\(shortByteCount(now.byteCount)): "
                    + (found == 0
                        ? "no damage found."
                        : "\(found) were damaged. "
                            + (now.lost.isEmpty && now.lostRetained.isEmpty
                                ? "They are being repaired."
                                : "Some have no intact replica; `cairn admin storage lost-file list` lists their files."))
            )
        }
        admin.say(
            lines.joined(separator: "\n"),
            object([("nodes", number(chosen.count)), ("damaged", number(damagedCount))]))
        if damagedCount > 0 { Terminal.exit(.failed) }
    }

    /// Returns the node's reports from before and after it has read all chunks.
    private func verify(
        _ node: ClusterNodeInfo
    ) async throws -> (before: StorageReport, after: StorageReport) {
        func report(attemptCount: Int) async throws -> StorageReport {
            for _ in 0..<attemptCount {
                if let found = await ClusterStatus.look(at: node, admin.cluster).report?.storage {
                    return found
                }
                try await Task.sleep(for: .seconds(1))
            }
            throw AdminCommands.Refused(
                description: "node \(node.node) is unreachable; start it, and scrub again")
        }
        let before = try await report(attemptCount: 5)
        if let address = node.row.addressForClients {
            _ = try await admin.cluster.ask(address, .verifyChunks(ClientScrubChunks()))
        }
        Terminal.say("node \(node.node) is scrubbing \(shortByteCount(before.byteCount))\n")
        var last = before
        while last.verified == before.verified {
            try await Task.sleep(for: .seconds(1))
            last = try await report(attemptCount: 60)
            guard last.started == before.started else {
                throw AdminCommands.Refused(
                    description: "node \(node.node) restarted during the scrub; scrub again")
            }
        }
        return (before, last)
    }
}

extension StorageReport {
    fileprivate func json(of node: UInt64) -> JSONValue {
        object([
            ("node", number(node)), ("reachable", .boolean(true)), ("chunks", number(chunkCount)),
            ("bytes", number(byteCount)), ("bytes_free", number(byteCountFree)),
            ("repaired", number(repairedCount)), ("repaired_bytes", number(repairedByteCount)),
            ("scrubbed_since", verified == 0 ? .null : .string(date(verified))),
            ("scrubbed", number(verifiedCount)), ("damaged", number(damagedCount)),
            ("condemned", number(condemnedCount)), ("deleted", number(deletedCount)),
            ("deleted_bytes", number(deletedByteCount)), ("disks", array(disks.map(\.json))),
        ])
    }
}

extension DiskReport {
    fileprivate var state: String {
        failure != nil ? "out of service" : isFull ? "full" : "in service"
    }

    fileprivate var json: JSONValue {
        object([
            ("path", .string(path)), ("state", .string(state)), ("pieces", number(pieceCount)),
            ("bytes", number(byteCount)), ("bytes_free", number(byteCountFree)),
            ("error", failure.map { .string($0) } ?? .null),
        ])
    }
}
