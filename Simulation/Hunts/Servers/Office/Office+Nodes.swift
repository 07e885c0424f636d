internal import Assembly
internal import Cluster
internal import Identity
internal import Raft
internal import Schema
internal import VirtualWorld
internal import World

// What the operator does with `cairn admin`.
extension Office {
    func configure() async throws {
        func seconds(_ count: Int) -> SettingValue { value(.seconds(count)) }
        func value(_ time: Duration) -> SettingValue {
            SettingValue(number: UInt64(time.nanoseconds))
        }
        var settings = [
            ("shard.auto", SettingValue(flag: false)),
            ("requests.per-minute-account", SettingValue(number: 0)),
            ("usage.interval", seconds(20)), ("tier.interval", seconds(3)),
            ("backup.interval", seconds(pick([3, 3, 10]) ?? 0)),
            ("backup.full-interval", seconds(10)),
            ("backup.lease-time", seconds(4)), ("backup.verify-interval", seconds(15)),
            ("backup.keep-last", SettingValue(number: 2)),
        ]
        // The models take these times from the drives' limits.
        if !cluster.hasModels {
            settings += [
                ("trash.time", value(trashTime)),
                ("versions.time", seconds(doVersionsLast ? 3_600 : 5)),
            ]
        }
        settings.append(
            ("rewind.time", cluster.hasModels ? value(rewindTime) : seconds(pick([0, 100]) ?? 0)))
        if doTeamsExpire { settings.append(("teams.restore-time", seconds(3))) }
        if features.contains(.fragments) { settings.append(("tier.warm-after", seconds(2))) }
        if features.contains(.coldStore) { settings.append(("tier.cold-after", seconds(6))) }
        for (name, value) in settings {
            try await cluster.command(.putSetting(PutSetting(name: name, value: value)))
        }
        if features.contains(.coldStore) {
            let add = AddColdStore(
                location: ColdLocation(url: "s3://cold", endpoint: "http://cold", region: "here"),
                secrets: ColdSecrets(
                    key: FixedBytes(array: cluster.world.random.bytes(count: 32)),
                    credentials: ColdCredentials(accessKey: "key", secret: "secret")),
                folder: "cold")
            try await cluster.command(.changeColdStore(ChangeColdStore(number: 0, step: .add(add))))
        }
        guard hasBackups else { return }
        let test = ClientTestBackups(
            destination: BackupDestination(location: "/archive", isEncrypted: false, secrets: []),
            secrets: BackupSecrets(), isNew: true)
        guard case .done(let done) = try await cluster.ask(.testBackups(test)) else { return }
        let set = SetBackupDestination(destination: try BackupDestination(decoding: done.answer))
        try await cluster.command(.changeBackupSchedule(ChangeBackupSchedule(step: .set(set))))
    }

    /// Adds a region with one node.
    func addRegion() async throws {
        try await cluster.command(.addRegion(AddRegion(name: "eu")))
        guard let row = try await cluster.regions().regions.first else { return }
        region = row.number
        let server = cluster.addServer()
        try await cluster.join(server, in: region)
        await wait { try await cluster.nodes().last?.row.state == .active ? nil : "eu has no node" }
        let member = ShardMember(node: server.record?.node.rawValue ?? 0, role: .voter)
        let shard = try await cluster.command(.addShard(AddShard(members: [member]))).number ?? 0
        let slots = (0..<HashSlots.count).filter(row.contains).map {
            SlotRange(first: $0, slotCount: 1)
        }
        await wait {
            try await cluster.command(.planMoves(PlanMoves(slots: slots, to: shard)))
            return nil
        }
        await wait { try await cluster.regions().regions[0].isReady ? nil : "eu isn't ready" }
    }

    /// Removes the emptied region. Every gateway must then find that its drives are gone.
    func removeRegion(_ region: UInt32) async throws {
        let founder = try await homeNodes().first(where: \.row.takesShards)?.node ?? 0
        let add = AddShard(members: [ShardMember(node: founder, role: .voter)])
        let heir = try await cluster.command(.addShard(add)).number
        await wait {
            if try await cluster.regions().wasRemoved(region) {
                return try await unsettledAccount()
            }
            try await cluster.command(.removeRegion(RemoveRegion(region: region, heir: heir)))
            return "the region is being removed"
        }
        await checkDisks()
    }

    /// The nodes of the default region.
    func homeNodes() async throws -> [ClusterNodeInfo] {
        try await cluster.nodes().filter { $0.row.region == nil }
    }

    /// Changes a setting that the drives have got already.
    func setRewindTime() async throws {
        let time = SettingValue(number: UInt64(rewindTime.nanoseconds))
        try await cluster.command(.putSetting(PutSetting(name: "rewind.time", value: time)))
        await wait { try await unsettledAccount() }
    }

    /// Whether the operator restarts nodes or moves data, which requests notice as they do faults.
    var hasMoves: Bool { !features.isDisjoint(with: [.membership, .shards, .keys]) }
    var hasBackups: Bool { !features.isDisjoint(with: [.backups, .standby]) }

    /// Changes nodes and shards. A command that fails is left to a later turn.
    func operate() async {
        var hasLostNode = false
        while !isStopping {
            await cluster.sleep(cluster.random.duration(in: .seconds(1) ... .seconds(8)))
            do {
                if features.contains(.shards), chance(0.6) { try await moveDrive() }
                if features.contains(.keys), chance(0.4) { pick(cluster.members)?.renewKey() }
                guard features.contains(.membership), !isStopping else { continue }
                let nodes = try await homeNodes().filter { $0.row.state != .removed }
                if let leaving = nodes.first(where: { $0.row.state != .active }) {
                    if leaving.row.state == .drained { try await set(leaving.node, to: .removed) }
                } else if chance(0.5), cluster.servers.count < 7 {
                    try await addNode()
                } else if !hasLostNode, nodes.count >= 3, nodes.count == cluster.servers.count,
                    cluster.counts["joins"] == nil, chance(0.5), let server = pick(cluster.members)
                {
                    hasLostNode = true
                    await lose(server)
                } else if !hasLostNode, nodes.count > 3, let node = pick(nodes) {
                    try await set(node.node, to: .draining)
                }
            } catch {
                note("the operator's command fails: \(error)")
            }
        }
    }

    func set(_ node: UInt64, to state: NodeState, isDead: Bool = false) async throws {
        note("the operator sets node \(node) to \(state)")
        try await cluster.command(
            .setNodeState(
                SetNodeState(node: node, state: state, isForced: false, isDead: isDead ? true : nil)
            ))
        cluster.count("nodes \(state)")
    }

    /// Repeats until the node has joined, because an attempt without an answer may have registered it.
    private func addNode() async throws {
        let server = cluster.addServer()
        note("the operator adds \(server.name)")
        while (try? await cluster.join(server)) == nil { await cluster.sleep(.seconds(1)) }
        cluster.count("joins")
    }

    /// A machine burns, and another one replaces it.
    private func lose(_ server: SimulatedServer) async {
        guard let node = server.record?.node.rawValue else { return }
        note("\(server.name) fails permanently")
        server.retire()
        try? await addNode()
        while (try? await cluster.nodes().first { $0.node == node }?.row.isDead) != true {
            do { try await set(node, to: .draining, isDead: true) } catch {
                note("the operator's command fails: \(error)")
                await cluster.sleep(.seconds(1))
            }
        }
    }

    func moveDrive() async throws {
        let shards = try await cluster.shards().filter {
            StateMachineFactory.hasDrives($0.shard) && $0.row.region == nil
        }
        if shards.count < 2,
            let node = pick(try await homeNodes().filter(\.row.takesShards))
        {
            try await cluster.command(
                .addShard(AddShard(members: [ShardMember(node: node.node, role: .voter)])))
        } else if let drive = pick(drives + otherDrives),
            let shard = pick(shards)
        {
            note("the operator moves the drive \(drive.name) to shard \(shard.shard)")
            let slot = SlotRange(first: HashSlots.slot(of: drive.id.rawValue), slotCount: 1)
            try await cluster.command(.planMoves(PlanMoves(slots: [slot], to: shard.shard)))
            cluster.count("slot moves")
        }
    }
}
