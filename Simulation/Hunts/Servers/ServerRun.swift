internal import Cluster
internal import Identity
internal import SyncDevices
package import VirtualWorld
internal import World

/// One run of whole servers: it founds a cluster, lets people work while faults strike, and checks
/// the promises.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
package final class ServerRun: @unchecked Sendable {
    package let cluster: ServerCluster
    private let office: Office
    private let availability: Availability
    private var synced: SyncedFolder?
    /// The users of a modelled feature, who return when the office stops.
    private var users: [@Sendable () async throws -> Void] = []
    private var maySetBack = false
    private var isFinished = false

    package init(_ simulator: Simulator, nodeCount: Int, features: Set<Feature>, isEncrypted: Bool)
    {
        cluster = ServerCluster(
            simulator, nodeCount: nodeCount, features: features,
            isEncrypted: isEncrypted || features.contains(.keys))
        office = Office(cluster, features)
        availability = Availability(office)
    }

    package var answerCount: Int { office.answerCount }
    /// When users could read and write, if the run has the feature `probes`.
    package var availabilityLines: [String] { availability.lines }

    /// `beginFaults` is called when the cluster is set up. The faults must end `healAfter` that, and
    /// people work until `stopAfter`.
    package func run(
        healAfter: Duration, stopAfter: Duration, beginFaults: @escaping @Sendable () -> Void
    ) {
        Task.detached(executorPreference: cluster.lane) { [self] in
            do {
                try await setUp(workingFor: stopAfter)
                beginFaults()
                try await workAndCheck(healAfter: healAfter, stopAfter: stopAfter)
            } catch {
                cluster.fail(.rest, "a command fails without faults: \(error)")
            }
            isFinished = true
        }
        let deadline =
            cluster.simulator.now + stopAfter
            + .seconds(office.features.contains(.zones) ? 2_000 : 400)
        while !isFinished, cluster.flaw == nil, cluster.simulator.escapeCount == 0 {
            cluster.simulator.run(for: .milliseconds(100))
            if cluster.simulator.now > deadline { cluster.fail(.rest, "a request never ends") }
        }
        office.note("the run is over")
        synced.take()?.hunt.world.end()
        for server in cluster.servers { server.end() }
    }

    private func setUp(workingFor time: Duration) async throws {
        try await cluster.found(on: cluster.servers[0])
        await office.wait { try await office.unfinishedWork() }
        if office.features.contains(.zones) {
            try await office.join(cluster.servers.dropFirst(), in: Office.zones)
        } else {
            for server in cluster.servers.dropFirst() { try await cluster.join(server) }
        }
        await office.wait { try await office.unfinishedWork() }
        try await office.configure()
        if office.features.contains(.regions) { try await office.addRegion() }
        try await office.setPassword(of: office.admin)
        if !cluster.hasModels { try await office.createAccounts() }
        maySetBack =
            cluster.servers.count == 1
            && office.features.subtracting([.sync, .cleanup]) == [.commits]
        if office.features.contains(.sync) {
            synced = try await SyncedFolder(in: office, maySetBack: maySetBack)
        }
        for number in 0..<StoryUser.count where office.features.contains(.stories) {
            users.append(try await StoryUser(number, in: office, workingFor: time).run)
        }
        if office.features.contains(.commits) { users.append(try await TeamFolder(in: office).run) }
        if office.features.contains(.collaboration) {
            users.append(try await SharingTeam(in: office).run)
        }
        try await office.setRewindTime()
        if office.features.contains(.zones) { try await office.fillAndRest() }
        // Most runs with shards have drives in two of them from the start.
        for _ in 0..<6 where office.features.contains(.shards) && cluster.simulator.seed % 4 != 0 {
            try? await office.moveDrive()
            await cluster.sleep(.milliseconds(500))
        }
        office.note("the cluster is set up; the plan's times count from here")
    }

    /// The only server returns to a snapshot of its disks, and loses what it has acknowledged since.
    private func setBack(within time: Duration) async {
        let (server, shard) = (cluster.servers[0], StateMachineFactory.firstShard)
        await cluster.sleep(time / 4)
        let (restore, index) = (server.takeSnapshot(), cluster.shards.indexes[shard] ?? 0)
        await cluster.sleep(time / 2)
        // The clients judge their last answers first.
        server.crash(for: .milliseconds(200))
        await cluster.sleep(.milliseconds(5))
        office.note("\(server.name) is rolled back")
        restore()
        cluster.shards.setBack(shard, to: index)
        office.setBackCount += 1
        synced?.hunt.world.writeOffDestroyedLines()
        cluster.count("rollbacks")
    }

    private func workAndCheck(healAfter: Duration, stopAfter: Duration) async throws {
        let (office, cluster, features) = (office, cluster, office.features)
        let standby = features.contains(.standby) ? Standby(cluster) : nil
        let syncing = Task(executorPreference: cluster.lane) { try await self.synced?.run() }
        try await withThrowingDiscardingTaskGroup { tasks in
            for user in users { tasks.addTask { try await user() } }
            if maySetBack { tasks.addTask { await self.setBack(within: healAfter) } }
            for _ in 0..<3 { tasks.addTask { await office.work() } }
            for _ in 0..<2 { tasks.addTask { await office.snoop() } }
            tasks.addTask { await office.administer() }
            tasks.addTask { await office.operate() }
            if features.contains(.chores) { tasks.addTask { await office.doChores() } }
            if features.contains(.jobs) { tasks.addTask { try await office.queueJobs() } }
            if features.contains(.editing) { tasks.addTask { try await office.editTogether() } }
            if features.contains(.probes) { tasks.addTask { await self.availability.watch() } }
            if office.hasBackups { tasks.addTask { await office.watchBackups() } }
            tasks.addTask { await standby?.follow(in: office) }
            await cluster.sleep(healAfter)
            cluster.healed = office.now
            if features.contains(.zones) { try await office.loseZoneAndGrow() }
            await cluster.sleep(stopAfter - healAfter)
            office.isStopping = true
        }
        office.note("people stop working")
        if features.contains(.accounts) {
            if office.chance(0.8) { await office.changeQuotaUnderTwoLeaders() }
            await office.makeLastChange()
        }
        await office.wait { try await office.unfinishedWork() }
        await office.wait { try await office.unsettledAccount() }
        // The background loops get the time to delete what they shouldn't, such as a closed team.
        let team = office.drives.first { $0.isTeam && !office.doTeamsExpire }
        if let team, team.isOpen == .yes, office.chance(0.5) { await office.closeOrOpen(team) }
        await cluster.sleep(.seconds(15))
        if let team, team.isOpen == .no { await office.closeOrOpen(team) }
        office.isAtRest = true
        await office.checkEverything()
        await office.recoverDeletedFiles()
        try await syncing.value
        await office.wait(within: .seconds(6)) { office.heldMemory }
        if cluster.hasModels, !cluster.hasWrongClocks,
            let flaw = cluster.shards.overdueSweep(at: cluster.world.clock.wallTime().stored)
        {
            cluster.fail(.rest, flaw)
        }
        if features.contains(.jobs) { try await office.checkJobs() }
        await office.wait { try await office.missingReplica() }
        await office.checkDisks()
        cluster.hasModels = false
        if features.contains(.cleanup), !office.hasBackups || office.chance(0.5) {
            try await office.cleanUp()
        } else if office.hasBackups {
            try await office.checkBackup(standby)
        }
    }
}
