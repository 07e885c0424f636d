internal import APIModel
internal import Assembly
internal import Cluster
internal import Files
internal import Identity
internal import Raft
internal import Schema
internal import Storage
internal import Supervisor
internal import VirtualWorld
internal import World

// The check of the third promise.
extension Office {
    /// Waits until `obstacle` finds nothing, and fails if that takes too long.
    func wait(within time: Duration = .seconds(120), for obstacle: () async throws -> String?) async
    {
        let deadline = now + time
        while true {
            let found: String?
            do { found = try await obstacle() } catch { found = "\(error)" }
            guard let found else { return }
            if now > deadline { cluster.fail(.rest, found) }
            await cluster.sleep(.seconds(1))
        }
    }

    /// Work that the nodes have yet to do, as `cairn admin status` would show it.
    func unfinishedWork() async throws -> String? {
        let nodes = try await cluster.nodes()
        if let node = nodes.first(where: { [.joining, .draining].contains($0.row.state) }) {
            return "node \(node.node) is still \(node.row.state)"
        }
        func active(in region: UInt32?) -> [UInt64] {
            nodes.filter { $0.row.state == .active && $0.row.region == region }.map(\.node)
        }
        for region in [nil] + nodes.compactMap(\.row.region).map(Optional.some) {
            guard
                case .placement(let placement) = try await cluster.ask(
                    .placement(PlacementQuery(region: region))), placement.epochNext == nil,
                placement.current?.members.map(\.node) == active(in: region)
            else { return "the placement still changes" }
        }
        guard
            case .moves(let moves) = try await cluster.ask(
                .moves(MovesQuery(after: 0, countMax: 1, isActive: true))),
            moves.moves.isEmpty
        else { return "a slot still moves" }
        for shard in try await cluster.shards()
        where shard.row.members.count(where: { $0.role == .voter })
            < min(3, nodes.inRegion(shard.row.region).count(where: \.row.takesShards))
        {
            return "group \(shard.shard) has too few voters"
        }
        for server in cluster.members {
            let state = nodes.first { $0.node == server.record?.node.rawValue }?.row.state
            guard state != .drained else { continue }
            guard state == .active else { return "\(server.name) still runs after its removal" }
            if let work = try await unfinishedWork(of: server) { return "\(server.name) \(work)" }
        }
        return nil
    }

    private func unfinishedWork(of server: SimulatedServer) async throws -> String? {
        guard let node = server.running?.node else { return "isn't running" }
        if let obstacle = node.readiness.obstacle { return "isn't ready: \(obstacle)" }
        if let loop = node.supervisor.records.first(where: { $0.error != nil }) {
            return "fails at \(loop.name): \(loop.error ?? "")"
        }
        if try await !server.finishKeyRenewal() { return "still has files under an old key" }
        let storage = try await report(of: server)
        guard storage.lost.isEmpty else { return "has lost chunk \(storage.lost[0])" }
        guard storage.epoch != nil, storage.belowTargetCount == 0, storage.missingCount ?? 0 == 0
        else { return "lacks replicas" }
        return nil
    }

    /// Memory that a node has admitted for a transfer, and not got back.
    var heldMemory: String? {
        cluster.members.compactMap { server in
            let held = server.running?.services.admission.memory.usage.held ?? 0
            let (treeCount, rest) = held.quotientAndRemainder(dividingBy: 64 << 10)
            return rest == 0 && treeCount <= strandedTreeCount
                ? nil : "the idle \(server.name) holds \(held) bytes"
        }.first
    }

    private func report(of server: SimulatedServer) async throws -> StorageReport {
        try await server.call { await $0.node.storage.report() }
    }

    /// Counts the replicas of some files without the help of the nodes' own statistics.
    func missingReplica() async throws -> String? {
        guard features.isDisjoint(with: [.fragments, .coldStore]) else { return nil }
        let active = try await homeNodes().filter { $0.row.state == .active }.map(\.node)
        let wanted = min(3, active.count)
        // A node locates only the chunks of its own region.
        let home = cluster.members.first { $0.record?.node.rawValue == active.first }
        for drive in drives where drive.isUsable && !isInRegion(drive) {
            for file in drive.files.filter({ $0.state == .live }).prefix(5) {
                let chunks = try await send(as: drive.keeper) { [id = file.id] in
                    try await $0.files.chunks(of: id, PageRequest(), for: $1).chunks.elements
                }
                for chunk in chunks
                where file.content?.byteCount ?? 0 > cluster.limits.files.smallByteCountMax {
                    guard
                        case .located(let found) = try await cluster.ask(
                            .locate(ClientLocate(chunk: chunk.hash.fixed)), of: home),
                        found.copies.count(where: { $0.state?.byteCount != nil }) >= wanted
                    else { return "a chunk of \(file.name) has fewer than \(wanted) replicas" }
                }
            }
        }
        return nil
    }

    func isInRegion(_ drive: KnownDrive) -> Bool { region != nil && drive.name == "cat" }

    /// Nil if the drive doesn't exist.
    func row(of drive: KnownDrive) async throws -> DriveRow? {
        let stat = try await send { running in
            try await running.node.replicas.client.query(
                drive: drive.id.rawValue, by: Actor(user: drive.id.owner.rawValue),
                .driveStat(DriveStatQuery()),
                until: running.deadline)
        }
        return if case .driveStat(let found) = stat { found.drive } else { nil }
    }

    /// A change of an account that hasn't reached its drive.
    func unsettledAccount() async throws -> String? {
        for drive in drives {
            guard let row = try await row(of: drive) else { continue }
            if drive.keeper.isDeleted, !drive.isTeam {
                return "the drive of the deleted \(drive.name) exists"
            }
            let times = [row.retention?.time, row.clusterRetention?[.trashTime]]
            if times != [rewindTime, trashTime].map({ UInt64($0.nanoseconds) }) {
                return "the drive \(drive.name) doesn't keep deleted data for the cluster's times"
            }
            if let quota = drive.quota, row.byteCountMax != quota {
                return "the drive \(drive.name) has the quota \(row.byteCountMax), not \(quota)"
            }
        }
        return nil
    }

    /// Looks for plaintext, and does what `cairn admin check` does.
    func checkDisks() async {
        for server in cluster.members {
            if let flaw = server.machine.plaintextFlaw { cluster.fail(.access, flaw) }
        }
        var checked: Set<UInt64> = []
        await wait {
            for group in try await cluster.shards().map(\.shard) where !checked.contains(group) {
                guard let leader = cluster.leaders[group],
                    case .done(let done) = try await cluster.ask(
                        .check(ClientCheck(group: group)), of: leader)
                else { return "group \(group) can't be checked" }
                checked.insert(group)
                guard !done.answer.isEmpty else { continue }
                cluster.fail(
                    .data,
                    "group \(group) on \(leader.name): "
                        + String(decoding: done.answer, as: UTF8.self))
            }
            return nil
        }
    }

    /// Deletes all users and the team, and waits until their space is free.
    func cleanUp() async throws {
        for drive in drives {
            for matter in drive.holds.filter({ $0.value != .no }).keys.sorted() {
                drive.holds[matter] = .yes
                await holdOrRelease(drive, in: matter)
            }
        }
        if let team = drives.first(where: \.isTeam) {
            // This also makes the reconciler look at the team's time again.
            _ = try? await perform(API.DeleteTeam { $0.name = team.name })
            await cluster.sleep(.seconds(2))
            let time = PutSetting(
                name: "teams.restore-time", value: SettingValue(number: 1_000_000_000))
            _ = try? await cluster.command(.putSetting(time))
        }
        for drive in drives + otherDrives where !drive.isTeam {
            await deleteAccount(of: drive)
        }
        await wait {
            for server in cluster.members where server.running?.node.readiness.obstacle == nil {
                let storage = try await report(of: server)
                let count = storage.chunkCount + storage.fragments.reduce(0) { $0 + $1.count }
                if count > 0 { return "\(server.name) keeps \(count) chunks of deleted accounts" }
            }
            return try await unsettledAccount()
        }
        if let region { try await removeRegion(region) }
        if let person = people.last {
            try await cluster.command(.forgetAccount(ForgetAccount(account: person.id.rawValue)))
        }
        cluster.count("cleanups")
    }
}
