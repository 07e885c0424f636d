package import Journal
package import KeyValue
package import Raft
internal import Schema
package import World

/// The configuration that is needed to start a node.
package struct NodeSetup: Sendable {
    package var identity: NodeIdentity
    package var versions = FormatVersions.program
    /// The cluster's format version, as far as the node knows.
    package var clusterVersion = FormatVersions.program.min
    package var endpoint: Endpoint
    /// The other nodes with members of this node's groups.
    package var peers: [NodeID: Endpoint] = [:]
    /// The highest node number that is known to be assigned. See `ReplicaHost.nodeLast`.
    package var nodeLast = NodeID(0)
    /// The groups that a new node founds. All founders of a group get the same membership. After
    /// the first start, the node's own files list its groups.
    package var groups: [UInt64: Membership]
    /// Identifies the journal's files.
    package var store: StoreID
    /// True if the node has never run, so a missing journal is created. Otherwise a missing journal
    /// counts as lost.
    package var isNew: Bool
    /// If true, startup on a full disk is retried until there is free space. Otherwise it fails.
    package var waitsForRoom = true
    /// The name that a node's certificate must have. Nil if connections use no certificates.
    package var peerName: (@Sendable (NodeID) -> PeerName)?
    package var settings = HostSettings()
    package var journal = JournalSettings()

    package init(
        identity: NodeIdentity, endpoint: Endpoint, groups: [UInt64: Membership], store: StoreID,
        isNew: Bool
    ) {
        self.identity = identity
        self.endpoint = endpoint
        self.groups = groups
        self.store = store
        self.isNew = isNew
    }
}

/// Starts the replicas of a node. Opens log and state on their lanes, restores each core from both,
/// and passes everything to the host.
package enum Node {
    package static let journalFolder = "journal"
    package static let snapshotFolder = "snapshots"
    /// The store's folder, relative to `World.files`.
    package static let stateFolder = StateFolder.name

    /// The incarnation and store ID that are recorded in the files. Nil if there is no record.
    package static func owner(
        of files: any FileSystem
    ) throws(FileError) -> (incarnation: Incarnation, store: StoreID)? {
        try IdentityFile.owner(of: files)
    }

    /// Starts the node in the background and returns at once. Throws if a thread can't be created.
    ///
    /// - `openStore` runs on the state's lane, and opens or creates the store in `stateFolder`. It
    ///   runs again if that folder was damaged and has been set aside.
    /// - `whenStarted` runs on the host's lane.
    /// - `whenFailed` runs on any lane. The process must then exit, and may be restarted.
    /// - `whenNoticed` runs on any lane.
    package static func start(
        _ setup: NodeSetup, openStore: @escaping @Sendable () throws(StoreError) -> any Store,
        machine: any StateMachine, world: World,
        whenStarted: @escaping @Sendable (ReplicaHost) -> Void,
        whenFailed: @escaping @Sendable (NodeFailure) -> Void,
        whenNoticed: @escaping @Sendable (NodeEvent) -> Void = { _ in }
    ) throws(NetworkError) -> ReplicaHost {
        let eventLane = try world.makeLane("replicas", false)
        let logLane = try world.makeLane("journal", true)
        let stateLane = try world.makeLane("state", true)
        let flushLane = try world.makeLane("flush", true)
        let snapshotLane = try world.makeLane("snapshots", true)
        var queryLanes: [any Lane] = []
        for number in 0..<setup.settings.queryLaneCount {
            queryLanes.append(try world.makeLane("queries-\(number)", true))
        }
        let reader = ReplicaReader(
            node: setup.identity.node, lanes: queryLanes, workMax: setup.settings.loopReadCountMax)
        let host = ReplicaHost(
            identity: setup.identity, versions: setup.versions,
            clusterVersion: setup.clusterVersion, peers: setup.peers, nodeLast: setup.nodeLast,
            peerName: setup.peerName, settings: setup.settings, world: world, lane: eventLane,
            logLane: logLane, stateLane: stateLane, flushLane: flushLane,
            snapshotLane: snapshotLane, replicaReader: reader, whenFailed: whenFailed,
            whenNoticed: whenNoticed)
        let stateFolder = StateFolder(files: world.files, openStore: openStore)
        let snapshots = SnapshotManager(
            files: world.files, folder: snapshotFolder,
            byteCountMaxAtOnce: setup.settings.snapshotByteCountPerTick,
            blockByteCount: setup.settings.snapshotBlockByteCount,
            pieceByteCountMax: setup.settings.raft.snapshotPieceByteCountMax, lane: snapshotLane)
        /// Runs a startup step on its lane, and retries it while the disk is full. Exiting wouldn't
        /// help: the restarted server would fail in the same way.
        @Sendable func run(on lane: any Lane, _ step: @escaping @Sendable () throws -> Void) {
            lane.run {
                do { try step() } catch {
                    guard setup.waitsForRoom, isOutOfSpace(error) else {
                        let isDamaged = stateFolder.markDamaged(after: error)
                        return whenFailed(
                            NodeFailure(
                                isDamaged ? .damagedStore : .device,
                                "node \(setup.identity.node): \(error)"))
                    }
                    whenNoticed(.waitsForRoom(reason: "\(error)"))
                    let pause = RetryTimer()
                    pause.timer = lane.makeTimer {
                        run(on: lane, step)
                        lane.run { pause.timer = nil }
                    }
                    pause.timer?.arm(after: .seconds(1))
                }
            }
        }
        run(on: logLane) {
            let identity = IdentityFile(setup)
            let isUnnamed = try identity.isMissing(in: world.files)
            let (writer, known, notices) = try LogWriter.open(setup, world: world, lane: logLane)
            for notice in notices { whenNoticed(notice) }
            // The identity file is written only after the journal has proved to belong to this
            // node.
            if isUnnamed {
                try identity.write(to: world.files)
                if !setup.isNew { whenNoticed(.identityRestored) }
            }
            let marks = try PeerJournalPositionsFile.read(from: world.files)
            let isJournalDamaged = notices.contains(where: \.isAlarming)
            run(on: stateLane) {
                let opened = try stateFolder.open(isNew: setup.isNew) {
                    known.canDoWithoutStore(
                        SnapshotFolder(path: snapshotFolder, files: world.files))
                }
                if let notice = opened.notice { whenNoticed(notice) }
                let applier = Applier(
                    store: opened.store, machine: machine, files: world.files,
                    folder: snapshotFolder,
                    digestInterval: setup.settings.digestInterval,
                    byteCountMaxAtOnce: setup.settings.snapshotByteCountPerTick,
                    versionMax: setup.versions.max, lane: stateLane)
                let (found, damages) = try applier.assumeIsolated {
                    try $0.open(known, isStoreLost: opened.isLost)
                }
                for (group, damage) in damages { whenNoticed(.fenced(group: group, damage)) }
                let rebuilt = found.filter(\.value.isFromSecondCopy).keys.sorted()
                for group in rebuilt { whenNoticed(.rebuiltFromCopy(group: group)) }
                run(on: logLane) {
                    let (restarts, removed) = try writer.assumeIsolated {
                        (try $0.begin(found), $0.removed(among: known))
                    }
                    let decisions = try writer.assumeIsolated { try $0.decisions(restarts) }
                    run(on: stateLane) {
                        try applier.assumeIsolated { applier in
                            for (group, _) in damages { try applier.clear(group) }
                            applier.share(with: reader)
                        }
                        if opened.isLost { stateFolder.finishRecovery() }
                        let halts = applier.assumeIsolated { $0.watchReplay(of: restarts) }
                        eventLane.run {
                            host.assumeIsolated { host in
                                host.setUpGates(halts, decisions)
                                do {
                                    try host.start(
                                        restarts, removed: removed, log: writer, state: applier,
                                        in: stateFolder, snapshots: snapshots, marks: marks,
                                        isDiskDamaged: isJournalDamaged || opened.isLost
                                            || opened.isDamaged || !damages.isEmpty
                                            || !rebuilt.isEmpty,
                                        at: setup.endpoint)
                                    host.adoptCopies(known, isDamagedStoreKept: opened.isDamaged)
                                    whenStarted(host)
                                } catch {
                                    host.fail(
                                        error is InvariantViolation ? .brokenInvariant : .device,
                                        "\(error)")
                                }
                            }
                        }
                    }
                }
            }
        }
        return host
    }
}

/// Keeps a timer until it has fired. `@unchecked Sendable`, because only the timer's lane uses it.
private final class RetryTimer: @unchecked Sendable {
    var timer: (any LaneTimer)?
}

/// Whether an error only means that a disk is full.
func isOutOfSpace(_ error: any Error) -> Bool {
    switch error {
    case let error as FileError: error.kind == .full
    case let error as StoreError: error.kind == .full
    case let error as JournalError: error.isOutOfSpace
    case LogOpenError.noRoom: true
    default: false
    }
}

/// The reason why a node has shut itself down.
package struct NodeFailure: Error, Sendable, CustomStringConvertible {
    package enum Kind: Sendable {
        /// A bug in Cairn, or a store that returns wrong data.
        case brokenInvariant
        /// A disk, a file or a network address has failed, or the cluster has removed the node.
        case device
        /// The store is damaged. The next start rebuilds it, if that loses nothing.
        case damagedStore
        /// The release is too old for the cluster's format version (`FormatVersions`).
        case tooOld
    }

    package let kind: Kind
    package let description: String

    package init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }
}
