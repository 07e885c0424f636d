internal import Cluster
internal import Control
internal import Crypto
internal import Placement
internal import Raft
internal import Replication
package import Schema
package import Storage
internal import Supervisor
package import Synchronization
internal import Telemetry
package import World

/// A node's chunk storage: its own disk, and a client for the other nodes. Without the storage role
/// the disk stays empty.
package final class NodeStorage: Sendable {
    /// The client for this node's own region.
    package let client: StorageClient
    package let regions: RegionalClients
    package let endpoint: Endpoint
    package let disk: StorageNode
    package let maintenance: StorageMaintenance
    private let control: LocalControlClient
    private let groups: StorageMaintenance.Groups
    private let node: UInt64
    private let replicas: Replicas
    /// How far the cluster's date may be ahead, after its clocks have jumped.
    package var unprovenTime: Duration { get async { await groups.unprovenTime() } }
    private var platform: any NodePlatform { replicas.platform }
    /// The public keys of the cluster's nodes. No other peer may request chunks.
    private let members: MemberPublicKeys
    package let searchIndexes = Mutex<SearchIndexAccess?>(nil)
    private let renewing = Mutex<Task<Void, Never>?>(nil)
    private let coldStores = ColdStores()
    private let knownFailedDisks = Mutex<Set<UInt64>>([])

    private final class MemberPublicKeys: Sendable {
        let keys = Mutex<[PeerName: [UInt8]]>([:])

        func has(_ link: any MessageConnection) -> Bool {
            keys.withLock { $0[link.peer] == link.peerKey }
        }
    }

    /// The memory budget for chunks that pass through a gateway.
    private static let byteCountMax = 96 << 20
    private static let byteCountMaxForMaintenance = 32 << 20

    static func start(
        _ record: NodeRecord, _ replicas: Replicas, _ supervisor: Supervisor,
        at endpoint: Endpoint, edgeCache: EdgeCache?, logger: Logger,
        refused: @escaping @Sendable (Endpoint, NetworkError) -> Void
    ) async throws -> NodeStorage {
        let platform = replicas.platform
        let (lane, network) = (
            try platform.world.makeLane("storage", false), platform.world.messages
        )
        let (node, cluster, members) = (record.node.rawValue, record.cluster, MemberPublicKeys())
        let (places, unavailable) = try platform.openDisks(logger)
        let (shards, clock) = (replicas.client, replicas.client.clock)
        var settings = replicas.limits.storageNode
        settings.clock = clock
        let disk = try await StorageNode.start(
            node, places, unavailable: unavailable, on: lane, makeLane: platform.world.makeLane,
            settings)
        let listening = try await disk.listen(
            at: endpoint, over: network, isMember: members.has, refused: refused)
        @Sendable func peerName(_ node: UInt64) -> PeerName? {
            cluster.peerName(of: NodeID(node))
        }
        let limits = replicas.limits.storageClient
        let client = StorageClient(
            node, local: disk, on: lane, over: network, byteCountMax: byteCountMax,
            limits: limits, edgeCache: edgeCache, peerName: peerName)
        // Chunk maintenance has its own thread and connections, so that users' chunks never queue
        // behind repairs.
        let maintenanceClient = StorageClient(
            node, local: disk, on: try platform.makeBackgroundLane("maintenance"),
            over: network,
            byteCountMax: byteCountMaxForMaintenance, isForMaintenance: true, peerName: peerName)
        let regions = RegionalClients(local: client) {
            StorageClient(
                node, local: nil, on: lane, over: network, byteCountMax: byteCountMax,
                limits: limits, peerName: peerName)
        }
        let control = LocalControlClient(replicas)
        @Sendable func areReferenced(_ chunks: [Digest], isOfFiles: Bool) async -> [Bool]? {
            var answers: [Bool] = []
            // No more fit into a `ReferencesQuery`.
            for ids in chunks.map(\.array).batches(countMax: 4_096) {
                let found = await supervisor.attempt("finding references to chunks") {
                    try await shards.areReferenced(
                        ids, isOfFiles: isOfFiles, in: regions.own,
                        until: clock.now() + .seconds(30))
                }
                guard case let batch?? = found else { return nil }
                answers += batch
            }
            return answers
        }
        var asked = StorageMaintenance.Groups(
            confirm: { epoch, partitions in
                await supervisor.attempt("confirming partitions") {
                    let confirm = try ConfirmPartitions(
                        epoch: epoch, node: node, partitions: partitions, region: regions.own)
                    return try await control.command(.confirmPartitions(confirm))
                } != nil
            },
            areReferenced: { await areReferenced($0, isOfFiles: false) },
            times: {
                try? await shards.shardTimes(in: regions.own, until: clock.now() + .seconds(10))
            },
            referencedChunks: { last in
                try? await shards.referencedChunks(
                    after: last?.fixed, in: regions.own, until: clock.now() + .seconds(30)
                )?.map { Digest(array: $0) }
            },
            areInFiles: { await areReferenced($0, isOfFiles: true) })
        asked.unprovenTime = {
            await replicas.look { host in
                // Chunks are dated by this machine's clock while too few peers outvote it.
                let date = max(host.timeAgreed, replicas.date)
                let state = host.clockState
                return .nanoseconds(state.proven == 0 ? date : state.unprovenTime(at: date))
            }
        }
        let maintenance = StorageMaintenance(
            of: disk, maintenanceClient, asked, replicas.limits.maintenance)
        let storage = NodeStorage(
            client, regions, listening, disk, maintenance, control, asked, node, members, cluster,
            replicas)
        await disk.serve(until: clock.now())
        supervisor.start { await maintenance.run() }
        let pools = [disk.pool, maintenanceClient.pool, maintenanceClient.downloadPool]
        let renewing = supervisor.start {
            var renewal: (index: UInt64?, due: Instant)?
            await supervisor.run("storage lease") {
                let index = await replicas.controlIndex
                if let renewal, index != nil, renewal.index == index, clock.now() < renewal.due {
                    return
                }
                renewal = nil
                renewal = (index, try await storage.renewStorageLease())
            } pause: {
                // A storage node needs neither the failures nor the distances of all others.
                let own = await replicas.tasks.reconciler?.map?.node(record.node)
                for client in regions.all where own?.roles.isStorageOnly != true {
                    await storage.findFailedDisks(client)
                }
                for pool in pools + regions.all.flatMap({ [$0.pool, $0.downloadPool] }) {
                    pool.releaseUnused()
                }
                edgeCache?.trim()
                await supervisor.sleep(.seconds(5))
            }
        }
        storage.renewing.withLock { $0 = renewing }
        return storage
    }

    /// Renews the lease under which this node acknowledges chunks. A node that the cluster
    /// considers lost isn't consulted when its chunks are deleted or moved, so it has to stop
    /// acknowledging well before that.
    ///
    /// Returns when to renew the lease if the settings stay the same.
    @discardableResult
    private func renewStorageLease() async throws -> Instant {
        let began = platform.clock.now()
        let values = try await control.settings()
        let lostTime = values[.nodeLostTime]
        // The leader decides which nodes are lost, and a forwarded read may have bypassed it.
        let isSeen = await replicas.look { !$0.isOutside || $0.tablesIndexHeard != nil }
        guard isSeen else {
            throw Schema.Failure.notDone(
                .noLeader, "the leader of the control group is unreachable")
        }
        await disk.serve(until: began + lostTime * 2 / 3)
        await maintenance.change { [limit = replicas.limits.garbageIntervalMax] settings in
            settings.scrubInterval = values[.scrubTime]
            settings.garbageCollectionInterval = min(
                values[.garbageCollectionInterval], limit ?? .seconds(Int32.max))
            settings.repairRate = Int(clamping: values[.repairRate])
            settings.repairRateBusy = Int(clamping: values[.repairRateBusy])
            (settings.warmAfter, settings.coldAfter) = (values[.warmAfter], values[.coldAfter])
            settings.tierInterval = values[.tierInterval]
        }
        await disk.setLastUseGranularity(maintenance.lastUseGranularity)
        // A short lease is renewed at each turn.
        return lostTime < .seconds(120) ? began : began + lostTime / 6
    }

    /// Nodes whose disks were out of service when they last answered.
    var failedDisks: Set<UInt64> { knownFailedDisks.withLock { $0 } }

    private func findFailedDisks(_ client: StorageClient) async {
        let answers = await client.diskFailures()
        knownFailedDisks.withLock { known in
            known.subtract(answers.keys)
            known.formUnion(answers.filter(\.value).keys)
        }
    }

    /// Finds where a chunk is stored, and whether a file refers to it.
    func locate(_ chunk: FixedBytes<32>) async -> LocatedChunk {
        let id = Digest(bytes: chunk.bytes)
        var found = await client.locate(id)
        found.isReferenced = await groups.areReferenced([id])?.first
        found.isInFile = await groups.areInFiles([id])?.first
        return found
    }

    private let cluster: ClusterID

    private init(
        _ client: StorageClient, _ regions: RegionalClients, _ endpoint: Endpoint,
        _ disk: StorageNode,
        _ maintenance: StorageMaintenance, _ control: LocalControlClient,
        _ groups: StorageMaintenance.Groups,
        _ node: UInt64, _ members: MemberPublicKeys, _ cluster: ClusterID,
        _ replicas: Replicas
    ) {
        self.groups = groups
        self.client = client
        self.regions = regions
        self.endpoint = endpoint
        self.disk = disk
        self.maintenance = maintenance
        self.control = control
        self.node = node
        self.members = members
        self.cluster = cluster
        self.replicas = replicas
    }

    /// Counts a user's request to this node. Background chunk maintenance yields when there are
    /// many.
    package func countRequest() { disk.demand.countRequest() }

    /// The function that starts a scrub or a round of moves between tiers, if the request asks for one.
    func backgroundTask(for request: ClientRequestBody) -> (@Sendable () async -> Void)? {
        switch request {
        case .verifyChunks: return { await self.maintenance.verify() }
        case .tierRound:
            return {
                // The renewal reads the settings, which may have changed a moment ago.
                _ = try? await self.renewStorageLease()
                await self.maintenance.requestTierRound()
            }
        default: return nil
        }
    }

    /// Statistics about this node's chunks.
    package func report() async -> StorageReport { await maintenance.report() }

    func stop(under supervisor: Supervisor) async {
        renewing.withLock { $0.take() }?.cancel()
        await maintenance.end()
        await disk.stopListening()
        // The checkpoint only shortens the next start, so a disk gets a fifth of its usual time.
        let watchdog = supervisor.start { [disk] in
            while await supervisor.sleep(.milliseconds(200)) {
                await disk.watchDisks()
            }
        }
        await supervisor.attempt("writing the index of chunks") { try await disk.checkpoint() }
        watchdog.cancel()
    }

    // MARK: Placement

    /// Updates the placement and the nodes' addresses. Call it when the control group has changed.
    func follow(_ nodes: [ClusterNodeInfo]) async throws {
        let present = nodes.filter { $0.row.state != .removed }
        members.keys.withLock { keys in
            keys = Dictionary(
                uniqueKeysWithValues: present.map { item in
                    (
                        cluster.peerName(of: NodeID(item.node)),
                        item.row.key.array
                    )
                })
        }
        guard let own = nodes.first(where: { $0.node == node })?.row else { return }
        let table = try await control.regions()
        regions.follow(table, own: own.region)
        for region in table.numbers {
            guard var view = try await view(of: region, present.inRegion(region)) else {
                continue
            }
            view.foreignAddresses = [:]
            for item in present where item.row.region != region {
                view.foreignAddresses[item.node] = item.row.addressForChunks
            }
            await regions.client(of: region).follow(view)
            guard region == own.region else { continue }
            await maintenance.follow(view)
            await disk.follow(view.epoch)
        }
        await disk.closeRemovedPeers(members.has)
    }

    /// Returns nil if the region has no placement yet.
    private func view(of region: UInt32?, _ present: [ClusterNodeInfo]) async throws
        -> PlacementView?
    {
        let placement = try await control.ask(PlacementQuery(hasSecrets: true, region: region))
        var view = PlacementView(placement, present, known: await regions.client(of: region).view)
        view?.coldStore = coldStores.store(placement.coldStore, of: region, control, platform)
        return view
    }

    /// Plans a new placement whenever storage nodes join, leave or change. Runs on the leader of
    /// the control group. Chunks of a node that has been lost for long get another replica
    /// elsewhere. So do the chunks of a failed disk, if enough other nodes are left for all
    /// replicas.
    func plan(_ nodes: [ClusterNodeInfo], without lost: Set<UInt64>) async throws {
        try await (regions.table?.numbers ?? []).attemptEach { region in
            try await plan(region, nodes.inRegion(region), without: lost)
        }
    }

    private func plan(_ region: UInt32?, _ nodes: [ClusterNodeInfo], without lost: Set<UInt64>)
        async throws
    {
        guard
            case .placement(let placement) = try await control.ask(
                .placement(PlacementQuery(region: region))),
            let members = placement.members(
                among: nodes.placementMembers, lost: lost, failed: failedDisks)
        else { return }
        if placement.latest?.members != members {
            try await control.command(
                .beginPlacement(await Self.plan(for: members, in: region, after: placement)))
        } else if let next = placement.epochNext, let change = placement.change,
            change.awaited.isEmpty, let table = placement.next?.replicaTable,
            Int(change.placeCount) == table.copyCount * PlacementTable.partitionCount
        {
            try await control.command(
                .finishPlacement(FinishPlacement(epoch: next, region: region)))
        } else if let next = placement.epochNext, let current = placement.current {
            try await waiveConfirmations(
                from: current.members, to: members, next, in: region, lost: lost)
        }
    }

    /// Confirms all partitions in the name of the nodes that stay, if the others are lost and
    /// nobody replaces them. The nodes that stay might wait for them forever.
    private func waiveConfirmations(
        from before: [Schema.PlacementMember], to after: [Schema.PlacementMember],
        _ epoch: UInt64, in region: UInt32?, lost: Set<UInt64>
    ) async throws {
        let (before, after) = (Set(before.map(\.node)), Set(after.map(\.node)))
        guard before.count <= PlacementTable.copyCountMax, after.isStrictSubset(of: before),
            before.subtracting(after).isSubset(of: lost)
        else { return }
        let all = [UInt8](repeating: .max, count: PlacementTable.partitionCount / 8)
        for node in after.sorted() {
            try await control.command(
                .confirmPartitions(
                    ConfirmPartitions(epoch: epoch, node: node, partitions: all, region: region)))
        }
    }

    /// Computes the tables on the shared thread pool: for a hundred nodes, each takes 0.1 s.
    @concurrent private static func plan(
        for members: [Schema.PlacementMember], in region: UInt32?, after placement: PlacementAnswer
    ) async -> BeginPlacement {
        // Nodes that have joined before keep what they have copied for the unfinished plan.
        let pending = placement.next.flatMap { $0.members.allSatisfy(members.contains) ? $0 : nil }
        let table = PlacementTable(
            for: members.map(\.member), after: (pending ?? placement.current)?.replicaTable)
        return BeginPlacement(
            epoch: placement.epochNext ?? placement.epoch, members: members,
            coding: placement.coding(for: members), table: table.encoded, region: region)
    }
}
