internal import APIModel
internal import Assembly
internal import Chunks
internal import Cluster
internal import Crypto
internal import Files
internal import Raft
internal import Schema
internal import VirtualWorld
internal import World

// The feature `zones`: a large cluster loses a zone, and grows.
extension Office {
    static let zones = ["a", "b", "c"]

    /// Joins the servers, and deals them out to the zones.
    func join(_ servers: ArraySlice<SimulatedServer>, in zones: [String]) async throws {
        func put(_ node: UInt64, in zone: String) async throws {
            try await cluster.command(.updateNode(UpdateNode(node: node, zone: zone)))
        }
        if cluster.members.count == 1 {
            for zone in zones {
                try await cluster.command(.putZone(PutZone(name: zone, notes: "")))
            }
            try await put(1, in: zones[0])
        }
        // The machines are switched on together, when all have their zones.
        for (place, server) in zip(servers.indices, servers) {
            server.isSwitchedOff = true
            try await cluster.join(server)
            try await put(server.record?.node.rawValue ?? 0, in: zones[place % zones.count])
        }
        for server in servers { server.isSwitchedOff = false }
    }

    /// Stores some thousand chunks, and counts the bytes that the nodes then send at rest.
    func fillAndRest() async throws {
        let lostTime = SettingValue(number: 60_000_000_000)
        for _ in 0..<60 {
            let (drive, name) = (drives[0], newName())
            let content = Content(seed: cluster.random.next() & ~1, byteCount: 400_000)
            let saved = try await send(as: drive.keeper, writes: true) {
                try await $0.files.save(content, as: .name(name, in: drive.root.id), for: $1)
            }
            add(name, saved.id, saved.version, content, to: drive.root, of: drive)
            watchedChunks += try await send(as: drive.keeper) {
                try await $0.files.chunks(of: saved.id, PageRequest(), for: $1).chunks.elements.map(
                    \.hash)
            }
        }
        await wait { try await unfinishedWork() }
        await cluster.sleep(.seconds(15))
        let before = cluster.network.sentByteCounts
        await cluster.sleep(.seconds(30))
        for (kind, isStorageOnly) in [("storage node", true), ("full node", false)] {
            let sent = cluster.members.filter { $0.roles.isStorageOnly == isStorageOnly }.map {
                cluster.network.sentByteCounts[$0.name, default: 0] - before[$0.name, default: 0]
            }
            note("at rest, a \(kind) sends up to \((sent.max() ?? 0) / 30) bytes a second")
        }
        try await cluster.command(
            .putSetting(PutSetting(name: "node.lost-timeout", value: lostTime)))
    }

    func loseZoneAndGrow() async throws {
        let count = cluster.members.count
        let doomed = try await cluster.nodes().filter { $0.row.zone == Self.zones[2] }.map(\.node)
        let lost = cluster.members.filter { doomed.contains($0.record?.node.rawValue ?? 0) }
        let lostCount = lost.reduce(0) { $0 + replicas(on: $1).count }
        note("zone c fails permanently")
        for server in lost { server.retire() }
        await checkMoves("after the loss of a zone", atLeast: lostCount) {
            let placement = try await cluster.ask(PlacementQuery())
            return placement.epochNext == nil
                && placement.current?.members.count == count - lost.count
                ? nil : "the lost zone is still in the placement"
        }
        for node in doomed { try await set(node, to: .draining, isDead: true) }
        await wait { try await unfinishedWork() }
        for node in doomed { try await set(node, to: .removed) }

        let newCount = count / 10
        for _ in 0..<newCount { cluster.addServer().roles = .storageOnly }
        note("the operator adds \(newCount) nodes")
        try await join(cluster.servers.suffix(newCount), in: Self.zones.dropLast())
        let share = 3 * watchedChunks.count * newCount / cluster.members.count
        await checkMoves("for the new nodes", atLeast: share) {
            try await unfinishedWork()
        }
    }

    private func replicas(on server: SimulatedServer) -> [Digest] {
        server.inventory.map { watchedChunks.filter($0.contains) } ?? []
    }

    /// Counts the replicas that are written until `obstacle` finds nothing, including any that are
    /// dropped again. They may be a tenth more than the least possible.
    private func checkMoves(
        _ reason: String, atLeast leastCount: Int,
        until obstacle: () async throws -> String?
    ) async {
        let servers = cluster.members
        var seen = servers.map { Set(replicas(on: $0)) }
        let countBefore = seen.reduce(0) { $0 + $1.count }
        await wait(within: .seconds(400)) {
            let found = try await obstacle()
            for (place, server) in servers.enumerated() {
                seen[place].formUnion(replicas(on: server))
            }
            return found
        }
        let movedCount = seen.reduce(0) { $0 + $1.count } - countBefore
        let result = "\(movedCount) replicas have moved \(reason), and \(leastCount) had to"
        if movedCount * 10 > leastCount * 11 { cluster.fail(.rest, result) } else { note(result) }
    }
}
