internal import Backup
internal import Cluster
internal import Control
internal import Raft
internal import Replication
internal import Schema
internal import Supervisor
internal import Synchronization
internal import World

/// The periodic tasks of a node's process. They track the peers' addresses,
/// report readiness, and stop a removed node. `GroupReconciler` does the same for groups.
///
/// The tasks run five times a second, and less often on an idle node (`TickPacer`).
actor NodeMaintenance {
    /// The dependencies that the node's process provides.
    struct Environment: Sendable {
        var hasUpgradeSnapshot: Bool
        var storage: NodeStorage
        var supervisor: Supervisor
        var readiness: Readiness
        var peerCalls: PeerRPCClient
        /// Called each time the node becomes ready.
        var whenReady: @Sendable () -> Void
        /// Checks the credentials of open connections after the control group has changed. Returns
        /// false if the check failed and has to be repeated.
        var recheckConnections: @Sendable () async -> Bool
        /// Called when the cluster has removed the node.
        var whenRemoved: @Sendable () -> Void
        var note: @Sendable (String) -> Void
        /// Logs a warning for the operator.
        var warn: @Sendable (String) -> Void
    }

    /// The interval between checks that the node still belongs to the cluster.
    private static let doubt: Duration = .seconds(3)
    /// How many other nodes are asked in each check of whether the cluster has removed this node.
    private static let askedCount = 4

    private let platform: any NodePlatform
    private var record: NodeRecord
    private let replicas: Replicas
    private let control: LocalControlClient
    private let versions: FormatVersions
    private let started: Instant
    private var addresses: [Endpoint] = []
    private let environment: Environment
    private var quorums = QuorumMonitor()
    private var tasks: [Task<Void, Never>] = []
    /// The cluster map that `GroupReconciler` read last.
    private var map: ClusterMap?
    private var seen: UInt64?
    /// The nodes that storage was last told about.
    private var seenNodes: [ClusterNodeInfo] = []
    private var lostNodes: Set<UInt64> = []
    private var failedDisks: Set<UInt64> = []
    private var areConnectionsChecked = true
    private var isUpgradedByHand = false
    /// The format version that the control group stores. The record's version may be higher.
    private var storedVersion: UInt32?
    /// Each group's commit index at the last check.
    private var committed: [UInt64: LogIndex] = [:]
    private var knownPeers: [NodeID: Endpoint]
    /// The nodes as of the last complete update of the peers.
    private var peerRows: [ClusterNodeInfo] = []

    init(
        _ record: NodeRecord, _ replicas: Replicas, versions: FormatVersions,
        in environment: Environment
    ) {
        platform = replicas.platform
        self.record = record
        self.replicas = replicas
        self.versions = versions
        started = replicas.now
        control = LocalControlClient(replicas)
        self.environment = environment
        knownPeers = record.peers
    }

    /// Starts the tasks, and announces `addresses` to the other nodes.
    func begin(_ addresses: [Endpoint]) {
        self.addresses = addresses
        replicas.host.enter { [tasks = replicas.tasks, pacer = replicas.pacer] _ in
            tasks.assumeIsolated { $0.whenTicked = { pacer.ticked(isIdle: $0) } }
        }
        let (supervisor, storage, replicas) = (
            environment.supervisor, environment.storage, replicas
        )
        // Each duty has its own loop, because some wait long for other nodes while this one is cut off.
        tasks = [
            repeating("readiness") { await $0.checkReadiness() },
            repeating("membership") { try await $0.reconcile() },
            supervisor.start { await self.watchForRemoval() },
            supervisor.start { await AccountDriveReconciler(replicas).run(under: supervisor) },
            supervisor.start {
                await RetentionReconciler(replicas: replicas).watchSpace(
                    of: storage, under: supervisor)
            },
            supervisor.start {
                await LossNotifier(replicas: replicas).watch(storage, under: supervisor)
            },
        ]
    }

    func end() async {
        for task in tasks { task.cancel() }
        for task in tasks { await task.value }
    }

    private func repeating(
        _ name: String, _ step: @escaping @Sendable (NodeMaintenance) async throws -> Void
    ) -> Task<Void, Never> {
        environment.supervisor.start { [environment, replicas] in
            // The backoff is short, because the node becomes ready only after a successful round.
            await environment.supervisor.run(name, backoffMax: .milliseconds(100)) {
                try await step(self)
            } pause: {
                await replicas.pacer.pause()
            }
        }
    }

    private var now: Instant { replicas.now }

    private func checkReadiness() async {
        let before = committed
        var obstacle: String?
        let watched: [QuorumMonitor.Group]
        let links: NodeSet
        let isKnown: Bool
        let tasks = replicas.tasks
        (obstacle, committed, watched, links, isKnown) = await replicas.look { host in
            var watched: [QuorumMonitor.Group] = []
            let reconciler = tasks.assumeIsolated { $0.reconciler }
            // A shard that is starting has no drives, so no request has to wait for it.
            let home = (reconciler?.home ?? [:]).filter {
                reconciler?.map?.shards[$0.key]?.state != .starting
            }
            let statuses = home.keys.compactMap { host.status(of: $0) }
            var obstacle = Readiness.obstacle(statuses, in: home, through: before)
            if host.isOutside, host.tablesIndexHeard == nil {
                obstacle = Readiness.leaderless(StateMachineFactory.control)
            } else if host.isOutside, home.isEmpty {
                obstacle = nil
            }
            if host.isDiskHanging {
                obstacle = "the disk of the data folder doesn't respond; check it (dmesg)"
            }
            let committed = Dictionary(uniqueKeysWithValues: statuses.map { ($0.group, $0.commit) })
            for group in host.localGroups {
                guard let status = host.status(of: group) else { continue }
                watched.append(
                    QuorumMonitor.Group(
                        group, isLed: !status.isLeaderless,
                        voters: status.membership.configuration.incoming.voters))
            }
            return (
                obstacle, committed, watched, host.connectedPeers, reconciler?.isKnown == true
            )
        }
        switch map?.node(record.node)?.state {
        case nil: obstacle = obstacle ?? "the cluster's nodes are not known yet; wait a moment"
        case .joining: obstacle = obstacle ?? "the node is about to be admitted; wait a moment"
        case .drained: obstacle = Readiness.drained
        case _ where !isKnown:
            obstacle = obstacle ?? "the cluster doesn't know this node's address yet; wait a moment"
        default: break
        }
        if !record.former.isEmpty { obstacle = missing }
        if record.isRemoved { obstacle = "the node was removed from its cluster" }
        let wasDrained = environment.readiness.obstacle == Readiness.drained
        if environment.readiness.set(obstacle), obstacle == nil { environment.whenReady() }
        // Once the node is drained, wake the clients that wait for changes. They retry, and are
        // sent to other nodes.
        if obstacle == Readiness.drained, !wasDrained { replicas.watch.notifyAllListeners() }
        let here = links.union([record.node])
        for text in quorums.look(watched, reached: here, at: now) { environment.warn(text) }
        replicas.client.leaderlessGroups.withLock { [groups = quorums.leaderless] in $0 = groups }
    }

    /// The not-ready reason that is reported while the node waits for `dropFormerIncarnations`.
    private var missing: String {
        "this node's replica data is missing: if a disk belongs at \(platform.replicasPath), stop "
            + "the node, mount it, and start again; if it is lost, start other nodes, since each of "
            + "its groups has to continue without this node. If a group can't, `cairn admin "
            + "quorum recover` shows what is left; or empty the node's folder, and join it again"
    }

    private func reconcile() async throws {
        guard !record.isRemoved else { return }
        try await dropFormerIncarnations()
        var settings = GroupReconciler.Settings(versions: versions.min...versions.max)
        settings.unlisted = [StateMachineFactory.map]
        settings.addresses = addresses.map(NodeAddress.init)
        settings.memberCountMax = replicas.limits.host.raft.memberCountMax
        let (reconciling, tasks) = (settings, replicas.tasks)
        let now = now
        let applied = await replicas.controlIndex
        let (isOutside, latest, leadsControl, lost) = await replicas.look { host in
            let map = tasks.assumeIsolated { tasks in
                if tasks.reconciler == nil { tasks.beginReconciling(reconciling) }
                return tasks.reconciler?.map
            }
            let lost = tasks.assumeIsolated { $0.reconciler?.lostNodes(at: now) ?? [] }
            return (host.isOutside, map, host.leads(StateMachineFactory.control), lost)
        }
        guard let latest else { return }
        map = latest
        // Update the peers' addresses first: a new peer may lead the groups that are queried below.
        if latest.nodes != peerRows {
            _ = await environment.supervisor.attempt("saving the addresses of peers") {
                try await updatePeerAddresses(latest.nodes)
            }
        }
        guard let applied, applied > 0 else { return }
        // A node outside the control group doesn't hear of revocations.
        if applied != seen || !areConnectionsChecked || isOutside {
            areConnectionsChecked = await environment.recheckConnections()
        }
        let failed = environment.storage.failedDisks
        // The map is read in the background, so a change of the nodes may show after its log entry.
        let isChanged = applied != seen || latest.nodes != seenNodes
        if isChanged || leadsControl && (lost != lostNodes || failed != failedDisks) {
            isUpgradedByHand = try await control.settings()[.manualUpgrades]
            try await checkVersion()
            try await environment.storage.follow(latest.nodes)
            if leadsControl { try await environment.storage.plan(latest.nodes, without: lost) }
            (seen, seenNodes, lostNodes, failedDisks) = (applied, latest.nodes, lost, failed)
        }
        if leadsControl { try await raiseVersion(latest.nodes) }
    }

    /// Forgets the node's former incarnations (the identities of its missing disks) once each of
    /// its groups answers, which shows that the group works without the lost data. Until then the
    /// node starts no replica. If a majority's disks are only unmounted, no answer comes, and each
    /// node can return to its former incarnation.
    private func dropFormerIncarnations() async throws {
        guard !record.former.isEmpty else { return }
        let question = encoded(ShardQuery(question: .due(DueQuery())))
        // A shard that is still starting has no data to lose.
        for item in try await RemoteControlClient(replicas: replicas).shards()
        where item.shard != StateMachineFactory.control && item.row.state != .starting
            && item.row.members.contains(where: { $0.node == record.node.rawValue })
        {
            _ = try await replicas.queryRemote(item.shard, question)
        }
        try updateRecord { $0.former = [] }
    }

    /// A change counts only once it is on disk, so that a failed write is tried again.
    private func updateRecord(_ change: (inout NodeRecord) -> Void) throws {
        var changed = record
        change(&changed)
        try platform.write(changed)
        record = changed
    }

    // MARK: This node

    /// Checks periodically whether the cluster has removed this node. Removed nodes may be
    /// connected only to each other, and may even form a majority. So this asks the nodes that
    /// aren't connected to this one, in turn, most often after startup.
    private func watchForRemoval() async {
        var last = NodeID(0)
        await environment.supervisor.run("watching for removal", every: Self.doubt) {
            guard !record.isRemoved else { return }
            let links = await replicas.look { $0.connectedPeers }
            let strange = record.clientAddresses.filter {
                $0.key != record.node && !links.contains($0.key)
            }
            .sorted { ($0.key <= last ? 1 : 0, $0.key) < ($1.key <= last ? 1 : 0, $1.key) }
            .prefix(Self.askedCount)
            last = strange.last?.key ?? last
            if await isRemoved(by: strange.map(\.value)) {
                record.isRemoved = true
                // If saving the removal fails, the node learns of it again at its next start.
                defer { environment.whenRemoved() }
                try platform.write(record)
            }
        }
    }

    /// Asks other nodes whether the cluster has removed this one. A missing answer proves nothing:
    /// they may have no leader, or be down.
    private func isRemoved(by others: [Endpoint]) async -> Bool {
        await withTaskGroup(of: Bool.self) { [peerCalls = environment.peerCalls] tasks in
            for other in others {
                tasks.addTask { (try? await peerCalls.isRemoved(at: [other])) == true }
            }
            return await tasks.contains(true)
        }
    }

    func requestCertificate(_ request: [UInt8]) async throws -> String {
        try await environment.peerCalls.renew(request, at: otherClientAddresses)
    }

    private var otherClientAddresses: [Endpoint] {
        record.clientAddresses.filter { $0.key != record.node }.sorted { $0.key < $1.key }.map(
            \.value)
    }

    // MARK: Other nodes

    private func updatePeerAddresses(_ nodes: [ClusterNodeInfo]) async throws {
        let keys = Dictionary(
            uniqueKeysWithValues: nodes.map { item in
                (NodeID(item.node), item.row.key.array)
            })
        await replicas.look { $0.setPeerKeys(keys) }
        var peers: [NodeID: Endpoint] = [:]
        var clientAddresses: [NodeID: Endpoint] = [:]
        for node in nodes.peers(of: record.node.rawValue) {
            guard let address = node.row.addressForNodes else { continue }
            peers[NodeID(node.node)] = address
            clientAddresses[NodeID(node.node)] = node.row.addressForClients
        }
        let nodeLast = max(record.nodeLast, NodeID(nodes.map(\.node).max() ?? 0))
        let isSaved = nodeLast == record.nodeLast && clientAddresses == record.clientAddresses
        guard peers != knownPeers || !isSaved else { return peerRows = nodes }
        let (before, after) = (knownPeers, peers)
        let known = await replicas.look { host in
            var known = after
            for (node, endpoint) in after.sorted(by: { $0.key < $1.key }) {
                // `setPeer` throws only for this node's own id, which is never among the peers.
                try? host.setPeer(node, at: endpoint)
            }
            for node in before.keys.sorted() where after[node] == nil {
                // A peer that is still a member of a Raft group can't be dropped yet, so keep it
                // for a later attempt.
                do { try host.dropPeer(node) } catch { known[node] = before[node] }
            }
            host.nodeLast = nodeLast
            return known
        }
        guard known != knownPeers || !isSaved else { return }
        try updateRecord {
            ($0.peers, $0.nodeLast, $0.clientAddresses) = (known, nodeLast, clientAddresses)
        }
        knownPeers = known
    }

    // MARK: Format version

    private func checkVersion() async throws {
        let version = try await control.cluster().formatVersion
        storedVersion = version
        try await adopt(version)
    }

    private func adopt(_ version: UInt32) async throws {
        guard version > record.clusterVersion else { return }
        // Persist the cluster's format version first: a release that doesn't support it exits, and
        // must not start again.
        try updateRecord { $0.clusterVersion = version }
        await replicas.look { $0.setClusterVersion(at: version) }
        environment.note("the cluster is at format version \(version)")
    }

    /// Raises the format version, at the leader of the control group, once there is a way back.
    private func raiseVersion(_ nodes: [ClusterNodeInfo]) async throws {
        let speaking = nodes.filter { $0.row.state != .removed }.map { FormatVersions($0.row) }
        guard !isUpgradedByHand, let agreed = FormatVersions.agreed(by: speaking),
            let storedVersion, agreed > storedVersion
        else { return }
        if speaking.count == 1, environment.hasUpgradeSnapshot, now - started < .seconds(3_600) {
            // This comes first, so that no start after a crash takes the raised log for the old one.
            try await adopt(agreed)
        } else if record.clusterVersion < agreed {
            guard try await hasRecentBackups(nodes) else { return }
        }
        try await control.command(.raiseVersion(RaiseVersion(version: agreed)))
    }

    private func hasRecentBackups(_ nodes: [ClusterNodeInfo]) async throws -> Bool {
        var regions: Set<UInt32?> = []
        for node in nodes
        where node.row.state != .removed && regions.insert(node.row.region).inserted {
            let query = BackupScheduleQuery(region: node.row.region)
            guard
                case .backupSchedule(let schedule) = try await control.queryLocal(
                    .backupSchedule(query)),
                BackupHealth(schedule, at: replicas.date, among: nodes).state == .healthy
            else { return false }
        }
        return true
    }
}
