internal import APIModel
internal import Accounts
internal import Assembly
internal import Cluster
internal import Identity
internal import Replication
internal import Schema
internal import VirtualWorld
internal import World

// The things that are done rarely. They run while faults strike, so each may end at any step.
extension Office {
    func doChores() async {
        let chores = [
            hostVisitor, arrangeZones, tidyNodes, reshapeShards, tidyCluster,
        ]
        while !isStopping, let chore = pick(chores) {
            await cluster.sleep(cluster.random.duration(in: .zero ... .seconds(3)))
            do {
                try await chore()
                cluster.count("chores")
            } catch {
                note("a chore ends early: \(error)")
            }
        }
    }

    /// A visitor secures an account, which is then locked in one of several ways, and deleted.
    private func hostVisitor() async throws {
        let visitor = try await createAccount("visitor\(cluster.random.next() % 1_000_000)")
        let (id, number) = (visitor.id, visitor.id.rawValue)
        try await cluster.command(.updateAccount(UpdateAccount(account: number, displayName: "Vi")))
        try await useSecondFactor(as: visitor)
        let token = try await send(as: visitor, writes: true) {
            try await $0.authenticator.createToken("script", isReadOnly: false, for: $1).secret
        }
        let session = try await send { [old = visitor.token ?? ""] running in
            var credentials = Credentials(from: "10.0.0.1")
            credentials.token = old
            return try await running.services.authenticator.refreshSession(
                for: running.admit(old, writes: true), presenting: credentials
            ).token
        }
        _ = try? await send(with: session, writes: true) {
            try await $0.authenticator.push.unsubscribeFromPush(for: $1)
        }
        var ended = [session]
        if chance(0.5) {
            try await cluster.command(.revokeSessions(RevokeSessions(account: number)))
        } else {
            try await perform(API.ContainAccount { $0.user = "\(id)" })
            ended.append(token)
        }
        // Revoked tokens are tried under the administrator's name.
        admin.revokedTokens += ended
        await tryRevokedToken(of: admin)
        try await cluster.command(
            .setAccountStatus(SetAccountStatus(account: number, status: .deleted)))
    }

    private func useSecondFactor(as person: Person) async throws {
        let secret = cluster.world.random.bytes(count: 20)
        let step = UInt64(cluster.world.clock.wallTime().nanosecondsSince1970) / 30_000_000_000
        let recovery = try await send(as: person, writes: true) { [password = person.password] in
            try await $0.authenticator.enableTwoFactor(
                secret: OneTimeCode.text(of: secret),
                code: OneTimeCode.code(at: step, secret: secret), password: password, for: $1)
        }
        try await logIn(
            person, code: chance(0.5) ? recovery[0] : OneTimeCode.code(at: step + 1, secret: secret)
        )
    }

    private func arrangeZones() async throws {
        guard let node = pick(try await homeNodes().filter { $0.row.state == .active }) else {
            return
        }
        let zone = "zone\(cluster.random.next() % 1_000)"
        try await cluster.command(.putZone(PutZone(name: zone, notes: "")))
        guard chance(0.5) else {
            try await cluster.command(.removeZone(RemoveZone(name: zone)))
            return
        }
        try await cluster.command(.updateNode(UpdateNode(node: node.node, zone: zone)))
        try await cluster.command(
            .preferZone(PreferZone(shard: StateMachineFactory.firstShard, zone: zone)))
    }

    private func tidyNodes() async throws {
        let token = try await cluster.createToken(
            cluster.world.random.bytes(count: 32), for: .seconds(2))
        if chance(0.5) { try await cluster.command(.revokeToken(RevokeToken(token: token ?? 0))) }
        if let gone = try await cluster.nodes().first(where: { $0.row.state == .removed }) {
            try await cluster.command(.forgetNode(ForgetNode(node: gone.node)))
        }
        // The cluster keeps two certificates of a node, so the second renewal removes one.
        guard let server = pick(cluster.members) else { return }
        for _ in 0..<2 {
            _ = try await server.call { try await $0.node.requestCertificate(server.key) }
        }
    }

    private func reshapeShards() async throws {
        let nodes = try await homeNodes().filter { $0.row.state == .active }
        let shards = try await cluster.shards().filter {
            StateMachineFactory.hasDrives($0.shard) && $0.row.region == nil
        }
        guard features.contains(.shards), shards.count > 1, let last = shards.last?.shard else {
            return
        }
        switch pick(0..<3) {
        case 0:
            let chosen = nodes.shuffled(using: &cluster.random).prefix(3).map(\.node).sorted()
            try await cluster.command(
                .placeShard(PlaceShard(shard: last, nodes: chosen.map(ChosenNode.init))))
            await cluster.sleep(.seconds(1))
            while (try? await cluster.command(.placeShard(PlaceShard(shard: last)))) == nil,
                !isStopping
            {
                await cluster.sleep(.seconds(1))
            }
        case 1:
            let slots = SlotRange(first: 4 * (pick(0..<900) ?? 0), slotCount: 4)
            try await cluster.command(.planMoves(PlanMoves(slots: [slots], to: last)))
            await cluster.sleep(.seconds(2))
            let split = SplitShard(shard: last, to: shards[0].shard)
            let move = try await cluster.command(.splitShard(split)).number
            try await cluster.command(.abortMove(AbortMove(move: move ?? 0)))
        default: try await cluster.command(.removeShard(RemoveShard(shard: last)))
        }
    }

    private func tidyCluster() async throws {
        let name = "team\(cluster.random.next() % 1_000_000)"
        let group = try await perform(API.CreateGroup { $0.name = name }).id
        try await perform(API.AddDomain { $0.name = "\(name).example.org" })
        try await perform(API.RemoveDomain { $0.name = "\(name).example.org" })
        try await perform(API.RevokeSCIMToken())
        try await perform(API.ResetSetting { $0.name = "backup.verify-interval" })
        for command: ControlCommandBody in [
            .updateGroup(UpdateGroup(group: UInt64(group) ?? 0, notes: "brief")),
            .recordReview(RecordReview(action: .release, owner: 1, name: name, version: 1)),
            .recordClockConfirmation(RecordClockConfirmation(isForced: false)),
            .raiseVersion(RaiseVersion(version: FormatVersions.program.max)),
        ] {
            do { try await cluster.command(command) } catch let refusal as ControlError {
                note("the operator is refused: \(refusal)")
            }
        }
        try await perform(API.DeleteGroup { $0.group = name })
    }
}
