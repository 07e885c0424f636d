internal import Cluster
internal import Raft
package import Replication
package import Schema
package import Storage
package import Supervisor
package import Telemetry
package import World

/// The parts of a node that exist before it accepts clients.
package struct NodeParts: Sendable {
    package let node: UInt64
    package let readiness: Readiness
    package let replicas: Replicas
    package let storage: NodeStorage
    package let supervisor: Supervisor
}

/// A node's replicas, its chunks, its listener for `cairn admin`, and its background loops.
///
/// `cairn server` and the simulator both build their nodes here, and then `NodeServices` on top.
/// This module reaches the outside only through `NodePlatform`.
package final class RunningNode: Sendable {
    package struct Settings: Sendable {
        /// The address on which the node accepts connections from other nodes.
        package var nodeListen: Endpoint
        /// The address on which the node accepts native clients.
        package var adminListen: Endpoint
        /// The address on which the node serves chunks to other nodes.
        package var storageListen: Endpoint
        /// The host name that other nodes and clients use for this machine. If nil, the listening
        /// address is used.
        package var host: String?
        /// The format versions that the node announces.
        package var versions = FormatVersions.program
        /// Whether the node has a copy of its metadata from before this release first ran.
        package var hasUpgradeSnapshot = false
        /// The program's name and version, for display.
        package var software = "cairn"
        package var limits = NodeLimits()
        package var edgeCache: EdgeCache?
        package var wrap: StateMachineWrapper = { $0 }

        package init(
            nodeListen: Endpoint, adminListen: Endpoint, storageListen: Endpoint, host: String?
        ) {
            self.nodeListen = nodeListen
            self.adminListen = adminListen
            self.storageListen = storageListen
            self.host = host
        }

        /// The address at which other nodes and clients reach the listener on `endpoint`.
        package func advertised(_ endpoint: Endpoint) -> Endpoint {
            Endpoint(host: host ?? endpoint.host, port: endpoint.port)
        }
    }

    package let node: UInt64
    package let cluster: ClusterID
    package let platform: any NodePlatform
    package let parts: NodeParts
    package let nodeEndpoint: Endpoint
    package let nativeEndpoint: Endpoint
    let settings: Settings
    let native: NativeService
    private let maintenance: NodeMaintenance
    private let ownRollbackCount: Int

    /// How many upgrades were rolled back. It is 0 once other nodes have joined, so that all agree.
    package var rollbackCount: UInt64 {
        get async {
            guard ownRollbackCount > 0 else { return 0 }
            let peers = await replicas.tasks.reconciler?.map?.nodes.peers(of: node) ?? []
            return peers.isEmpty ? UInt64(ownRollbackCount) : 0
        }
    }

    package var readiness: Readiness { parts.readiness }
    package var replicas: Replicas { parts.replicas }
    package var storage: NodeStorage { parts.storage }
    package var supervisor: Supervisor { parts.supervisor }
    var now: Instant { replicas.now }
    var date: UInt64 { replicas.date }

    /// `whenReady` is called each time that the node becomes ready; `whenFailed` when the process
    /// has to exit.
    package init(
        _ stored: NodeRecord, _ settings: Settings, on platform: any NodePlatform, lane: any Lane,
        log: Log, monitor: any NodeMonitor, whenReady: @escaping @Sendable () -> Void,
        whenRemoved: @escaping @Sendable () -> Void,
        whenFailed: @escaping @Sendable (NodeFailure) -> Void
    ) async throws {
        var record = stored
        (node, cluster) = (record.node.rawValue, record.cluster)
        ownRollbackCount = record.rollbackCount
        self.platform = platform
        self.settings = settings
        let events = log.logger(for: "replicas")
        let replicas = try await Replicas.start(
            record, speaking: settings.versions, at: settings.nodeListen, on: platform,
            settings.limits, wrap: settings.wrap, whenStarted: { monitor.started($0) },
            whenFailed: whenFailed,
            whenNoticed: { event in
                monitor.note(event)
                events.note(event)
            })
        if !record.hasStarted {
            record.hasStarted = true
            try platform.write(record)
        }
        nodeEndpoint = await replicas.look { $0.endpoint } ?? settings.nodeListen
        let (reconciler, refusals) = (log.logger(for: "reconciler"), log.logger(for: "native"))
        @Sendable func refused(_ remote: Endpoint, _ error: NetworkError) {
            refusals.info(
                "connection rejected", ["remote": .text("\(remote)"), "reason": .text("\(error)")])
        }
        let supervisor = Self.supervisor(on: platform, logger: reconciler)
        let chunks = log.logger(for: "storage")
        let storage = try await NodeStorage.start(
            record, replicas, supervisor, at: settings.storageListen,
            edgeCache: settings.edgeCache, logger: chunks, refused: refused)
        await storage.maintenance.observeFailures {
            chunks.warning("maintenance failed", ["step": .text($0.rawValue), "reason": .text($1)])
        }
        await storage.maintenance.observeDisks { chunks.note($0) }
        parts = NodeParts(
            node: node, readiness: Readiness(by: platform.clock), replicas: replicas,
            storage: storage, supervisor: supervisor)
        let native = NativeService(record, parts, monitor, software: settings.software)
        self.native = native
        await storage.disk.setRelayService { [weak native] bytes in
            guard let native, let relayed = decoded(RelayedRequest.self, bytes) else { return nil }
            return encoded(await native.answer(to: relayed))
        }
        nativeEndpoint = try native.listen(at: settings.adminListen, on: lane, refused: refused)
        maintenance = NodeMaintenance(
            record, replicas, versions: settings.versions,
            in: NodeMaintenance.Environment(
                hasUpgradeSnapshot: settings.hasUpgradeSnapshot,
                storage: storage, supervisor: supervisor, readiness: parts.readiness,
                peerCalls: PeerRPCClient(node: record.node, dialer: try platform.dialer(on: lane)),
                whenReady: whenReady, recheckConnections: { await native.recheck() },
                whenRemoved: whenRemoved,
                note: { reconciler.info("membership", ["note": .text($0)]) },
                warn: { reconciler.warning("quorum", ["note": .text($0)]) }))
    }

    private static func supervisor(on platform: any NodePlatform, logger: Logger) -> Supervisor {
        Supervisor(
            clock: platform.clock, executor: platform.executor, sleep: { await platform.sleep($0) },
            log: { loop in
                let reason = loop.error ?? ""
                if loop.isStuck {
                    logger.warning(
                        "background task keeps failing",
                        ["task": .text(loop.name), "reason": .text(reason)])
                } else {
                    logger.info(
                        "background task failed",
                        ["task": .text(loop.name), "reason": .text(reason)])
                }
            })
    }

    /// Starts taking part in the cluster, and announces `endpoint` as the node's HTTP address.
    package func begin(servingHTTPAt endpoint: Endpoint, publicURL: String? = nil) async {
        let listening = [nodeEndpoint, nativeEndpoint, storage.endpoint, endpoint]
        let published = publicURL.map { [NodeAddress(publicURL: $0).endpoint] } ?? []
        await maintenance.begin(listening.map(settings.advertised) + published)
    }

    /// Transfers leaderships, answers the requests that finish in time, and flushes.
    package func stop() async {
        await maintenance.end()
        await storage.stop(under: supervisor)
        native.stop()
        // Ignore an error from stopping the replicas, because `whenFailed` has already reported it.
        try? await replicas.stop()
    }

    /// Asks another node to sign a certificate request.
    package func requestCertificate(_ request: [UInt8]) async throws -> String {
        try await maintenance.requestCertificate(request)
    }

    package var jobs: JobReports { native.jobs }

    /// The HTTP address of each gateway in the cluster.
    /// A drive selects the gateways that hold it. The list is then empty if this node holds the drive.
    package func gateways(nearerTo drive: UInt64? = nil) async -> [String] {
        guard let reconciler = await replicas.tasks.reconciler, let map = reconciler.map else {
            return []
        }
        var nodes = map.nodes
        if let drive {
            let shard = try? await replicas.client.currentShard(
                of: drive, until: platform.clock.now() + .seconds(2))
            let members = shard.flatMap { map.members[$0] } ?? []
            nodes.removeAll {
                members.contains(reconciler.own) || !members.contains(NodeID($0.node))
            }
        }
        return nodes.filter { $0.row.state == .active && $0.row.roles.gateway }
            .compactMap { $0.row.httpAddress.map { "\($0)" } }
    }

    /// The public URL of each storage node that has one, by the node's number.
    package func publicURLs() async -> [UInt64: String] {
        var urls: [UInt64: String] = [:]
        for item in await replicas.tasks.reconciler?.map?.nodes ?? []
        where item.row.state == .active && item.row.roles.storage {
            urls[item.node] = item.row.publicURL
        }
        return urls
    }
}

extension Logger {
    fileprivate func note(_ disk: DiskReport) {
        guard let failure = disk.failure else {
            return info("disk back in service", ["disk": .text(disk.path)])
        }
        warning("disk out of service", ["disk": .text(disk.path), "reason": .text(failure)])
    }

    fileprivate func note(_ notice: NodeEvent) {
        switch notice {
        case .linkRefused(let remote, let reason):
            warning(
                "connection rejected", ["remote": .text("\(remote)"), "reason": .text("\(reason)")])
        case .core(let group, .roleChanged(let role, let term, _)):
            if role == .leader {
                info("elected as leader", ["group": .text("\(group)"), "term": .text("\(term)")])
            } else {
                debug("role changed", ["event": .text("\(notice)")])
            }
        // Scheduled backups wake idle groups several times a minute.
        case .core(_, .quiesced), .core(_, .woke):
            debug("replication event", ["event": .text("\(notice)")])
        default:
            if notice.isAlarming {
                warning("replication event", ["event": .text("\(notice)")])
            } else {
                info("replication event", ["event": .text("\(notice)")])
            }
        }
    }
}

// The supervisor shows a loop's error in the log and in the status.
extension Schema.Failure: CustomStringConvertible {
    package var description: String { message }
}
