internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Placement
internal import Schema

/// Commands that choose the erasure code, and show the tiers.
struct TierCommands: ConnectedCommands {
    private static let code = Key(
        required: "scheme", .string,
        help: "The numbers of data and parity fragments: 4+2, 3+2 or 2+2. Or off.")
    private static let now = Key(
        "now", .boolean, default: false,
        help: "First move the chunks that are due to their tiers, and wait for that.", reach: .flag)

    static let coding = AdminCLICommand(
        group: "coding", summary: "Choose the erasure code.",
        commands: [
            AdminCLICommand(
                "set", summary: "Store unused chunks as fragments, which take less space.",
                discussion:
                    "A chunk is coded when it has been unused for `tier.warm-after`. Coding needs three "
                    + "storage nodes. To survive the loss of two, it needs a node for each fragment.",
                examples: [
                    Example(
                        "cairn admin storage coding set 4+2 --dry-run",
                        "Show the usable space, and the losses that files would survive.")
                ], arguments: [code],
                sections: [
                    HelpSection(
                        "Options", [RegionFlag.key, ToleranceCheck.acceptLess, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.chooseCode() })
        ])

    static let tiers = AdminCLICommand(
        group: "tier", summary: "Show the bytes in replicas, fragments and the cold store.",
        commands: [
            AdminCLICommand(
                "list", summary: "Show the bytes in each tier, and the losses that files survive.",
                discussion: "With --now, the exit code is 1 if some chunks could not be moved.",
                examples: ["cairn admin storage tier list"],
                sections: [
                    HelpSection("Options", [now, RegionFlag.key, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.showTiers() })
        ])

    let admin: AdminCommands

    /// The state of the region that the command names.
    private struct Snapshot {
        let region: ClusterStatus.RegionStorage
        let nodes: [ClusterStatus.Node]
        let tiers: TierSummary

        var placement: PlacementAnswer { region.placement }
        var reports: [StorageReport] { nodes.compactMap { $0.report?.storage } }
        var silent: [UInt64] { nodes.filter { $0.report?.storage == nil }.map(\.number) }
    }

    /// Waits up to half a minute for the condition, unless a node is unreachable.
    private func snapshot(when isReady: (Snapshot) -> Bool = { _ in true }) async throws -> Snapshot
    {
        let number = try await RegionFlag.region(admin.settings, admin.cluster)
        let deadline = ContinuousClock.now + .seconds(30)
        while true {
            let status = try await ClusterStatus.take(admin.cluster)
            guard let region = status.layout.regionStorage.first(where: { $0.number == number }),
                let tiers = status.tiers(of: region)
            else {
                throw AdminCommands.Refused(
                    description: "no node stores chunks yet; see `cairn admin status`")
            }
            let found = Snapshot(
                region: region, nodes: status.storageNodes(in: region), tiers: tiers)
            if isReady(found) || !found.silent.isEmpty || ContinuousClock.now > deadline {
                return found
            }
            try await Task.sleep(for: .milliseconds(500))
        }
    }

    // MARK: Coding

    func chooseCode() async throws {
        let word = admin.settings[Self.code]
        let code = ErasureCode.allCases.first { $0.description == word }
        guard code != nil || word == "off" else {
            throw UsageError(description: "the code must be 4+2, 3+2, 2+2 or off")
        }
        try await admin.cluster.expectUnchangedTopology()
        let found = try await snapshot {
            $0.placement.latest?.members == $0.nodes.map(\.node).placementMembers
        }
        guard let latest = found.placement.latest, let row = found.placement.choosing(code) else {
            throw ControlError(code: .malformed)
        }
        let members = row.members.map(\.member)
        if code != nil { try requireHolders(members, found) }
        let usable = try usableByteCount(row, found)
        let hasZones = found.tiers.hasZones
        let chunks = LossTolerance(
            of: members, codes: code.map { [$0] } ?? [], accepted: row.accepted ?? .zero)
        let tolerance = chunks.lesser(found.tiers.metadata)
        var lines = [
            "Usable space: \(shortByteCount(usable))"
                + (code == nil ? "." : ", if all data is warm."),
            "Once converted, files survive the loss of \(tolerance.text(hasZones: hasZones)).",
        ]
        if tolerance.nodeCount < chunks.nodeCount {
            lines.append(
                "File data survives \(chunks.text(hasZones: false)). For that, metadata needs "
                    + "\(2 * chunks.nodeCount + 1) nodes, and as many in the setting `shard.replicas`."
            )
        }
        if row != latest {
            let replicated = LossTolerance(of: members, codes: [], accepted: .zero)
            try ToleranceCheck.accept(
                ToleranceCheck.warning(
                    "file data", from: replicated, to: chunks, hasZones: hasZones), admin)
            var begin = BeginPlacement(
                epoch: found.placement.epochNext ?? found.placement.epoch, members: row.members,
                coding: row.coding, table: row.table)
            begin.region = found.region.number
            let steps = (["set erasure coding to \(word)"] + lines).joined(separator: "\n")
            guard try await admin.change(.beginPlacement(begin), steps) != nil else { return }
        } else if admin.isDryRun {
            return admin.plan(["erasure coding is \(word) already"] + lines)
        }
        admin.say(
            (["Erasure coding is \(word). `cairn admin storage tier list` shows the progress."]
                + lines)
                .joined(separator: "\n"),
            object([
                ("coding", .string(word)), ("usable_bytes", number(usable)),
                ("survives", tolerance.json(hasZones: hasZones)), ("done", .boolean(true)),
            ]))
    }

    private func requireHolders(_ members: [Placement.PlacementMember], _ found: Snapshot) throws {
        guard members.count >= FragmentTable.memberCountMin else {
            throw AdminCommands.Refused(
                description:
                    "erasure coding needs three storage nodes; add more with `cairn admin node add`"
            )
        }
        let silent = members.map(\.node).filter(found.silent.contains)
        guard silent.isEmpty else {
            throw AdminCommands.Refused(
                description: "nodes \(silent) are unreachable; start or remove them first")
        }
    }

    /// The amount of data at which the first node is full. Throws if the present data wouldn't fit.
    private func usableByteCount(_ row: PlacementRow, _ found: Snapshot) throws -> UInt64 {
        let loads =
            row.code.flatMap { row.fragmentTables?[$0]?.loads } ?? row.replicaTable?.loads ?? []
        let loadOfAllData = Double(PlacementTable.partitionCount * (row.code?.dataCount ?? 1))
        let byteCount = Double(found.tiers.hot.byteCount + found.tiers.warm.byteCount)
        var limits: [UInt64] = []
        for (member, load) in zip(row.members, loads) where load > 0 {
            guard
                let report = found.nodes.first(where: { $0.number == member.node })?.report?.storage
            else { continue }
            let (share, capacity) = (
                Double(load) / loadOfAllData, report.byteCount + report.byteCountFree
            )
            let needed = UInt64(byteCount * share)
            // A tenth must stay free, unless the change frees space on this node.
            guard row.code == found.tiers.code || needed <= max(report.byteCount, capacity / 10 * 9)
            else {
                throw AdminCommands.Refused(
                    description: "the data wouldn't fit: node \(member.node) would need "
                        + "\(shortByteCount(needed)) of its \(shortByteCount(capacity)); add disks or nodes first"
                )
            }
            limits.append(UInt64(Double(capacity) / share))
        }
        return limits.min() ?? 0
    }

    // MARK: Tiers

    func showTiers() async throws {
        let moves = admin.settings[Self.now]
        if moves, admin.isDryRun {
            return admin.plan(["move the chunks that are due to their tiers"])
        }
        if moves { try await moveChunks() }
        let found = try await snapshot()
        let tiers = found.tiers
        var table = Table(["tier", "stored as", "data", "on the nodes"])
        let codes = found.reports.codes(including: tiers.code).map(\.description).joined(
            separator: ", ")
        let fragments = codes.isEmpty ? "fragments" : "fragments (\(codes))"
        for (name, form, tier) in [("hot", "replicas", tiers.hot), ("warm", fragments, tiers.warm)]
        {
            table.add([
                name, form, shortByteCount(tier.byteCount), shortByteCount(tier.storedByteCount),
            ])
        }
        table.add(["cold", "objects", shortByteCount(tiers.coldByteCount), "-"])
        var lines = [
            table.text, "",
            "Erasure coding is \(tiers.code?.description ?? "off")\(found.region.suffix).",
            "Saved disk space: \(shortByteCount(tiers.savedByteCount)), of which "
                + "\(shortByteCount(tiers.compressedAwayByteCount)) by compression.",
            tiers.toleranceText,
        ]
        if !found.silent.isEmpty {
            lines.append("The sizes leave out the unreachable nodes \(found.silent).")
        }
        lines += tiers.obstacles.map { "Waiting: \(Terminal.escaped($0))" }
        admin.say(lines.joined(separator: "\n"), tiers.json)
        if moves, !tiers.obstacles.isEmpty { Terminal.exit(.failed) }
    }

    /// Has each reachable node run a round of moves, and waits until all have ended.
    private func moveChunks() async throws {
        // A new code takes effect when the nodes know that its placement is the current one.
        let found = try await snapshot { found in
            found.placement.next == nil
                && found.reports.allSatisfy {
                    $0.epoch == found.placement.epoch && $0.isPlacementChanging != true
                }
        }
        guard found.placement.next == nil else {
            throw AdminCommands.Refused(
                description:
                    "chunks are moving between nodes; wait for that with `cairn admin storage repair`"
            )
        }
        let nodes = found.nodes.filter { $0.report?.storage != nil }
        for address in nodes.compactMap(\.node.row.addressForClients) {
            _ = try await admin.cluster.ask(address, .tierRound(ClientTierRound()))
        }
        for node in nodes {
            var silentCount = 0
            while true {
                let report = await ClusterStatus.look(at: node.node, admin.cluster).report?.storage
                silentCount = report == nil ? silentCount + 1 : 0
                guard silentCount < 20,
                    report == nil || report?.started == node.report?.storage?.started
                else {
                    throw AdminCommands.Refused(
                        description:
                            "node \(node.number) has stopped; repeat the command when it is back")
                }
                if let report, report.isTierRoundPending != true { break }
                try await Task.sleep(for: .milliseconds(250))
            }
        }
    }
}
