internal import Assembly
package import Cluster
internal import Journal
package import Platform
internal import Raft
package import Replication
package import Schema
internal import Storage
package import Supervisor
internal import Telemetry
internal import World

/// A snapshot of a node's measurements.
package struct NodeMetricsSnapshot: Sendable {
    package var node: UInt64
    /// The reason why the node isn't ready, or nil if it is.
    package var obstacle: String?
    package var host = HostStatistics()
    package var tasks = ClusterBackgroundTasks.Statistics()
    package var loops: [Supervisor.Record] = []
    package var loads: [ShardLoad] = []
    /// The store's statistics, under RocksDB's names.
    package var store: [String: Double] = [:]
    package var process: ProcessStatistics?
    package var room: DiskSpace?
    /// The space for chunks, which may have their own disk.
    package var chunkSpace: DiskSpace?
    /// The reason why the disk with the chunks is out of service, if it is.
    package var chunkDiskFailure: String?
    /// Empty if the node has only one disk for chunks.
    package var disks: [DiskReport] = []
    /// The steps of the chunks' maintenance that keep failing, and the number of all failures.
    package var maintenanceProblems: [String] = []
    package var maintenanceFailureCount: UInt64 = 0
    package var coldProblems: [String] = []
    var edgeCache: EdgeCache.Statistics?
    package var zoneRoundTrips: [String: Duration] = [:]
    /// Why a search index makes no progress.
    package var searchProblem: String?
    package var storage: StorageReport?
    /// Nil if the data folder is plain.
    package var encryption: EncryptionReport?
    /// The time until the node's certificate expires. Nil if it can't be read.
    package var certificateTime: Duration?
    package var httpsCertificateTime: Duration?
    package var httpsProblem: String?

    package init(node: UInt64, obstacle: String? = nil) {
        self.node = node
        self.obstacle = obstacle
    }
}

/// A node's gauges, as of the last snapshot.
final class NodeGauges: Sendable {
    private let set: [@Sendable (NodeMetricsSnapshot) -> Void]

    func show(_ look: NodeMetricsSnapshot) {
        for set in set { set(look) }
    }

    init(_ registry: MetricsRegistry) {
        var list = GaugeList(registry: registry)
        list.addNode()
        list.addJournal()
        list.addGroups()
        list.addLoads()
        list.addState()
        list.addStorage()
        list.addLinks()
        list.addProcess()
        set = list.set
    }
}

struct GaugeList {
    let registry: MetricsRegistry
    var set: [@Sendable (NodeMetricsSnapshot) -> Void] = []

    mutating func gauge(
        _ name: String, _ help: String, _ value: @escaping @Sendable (NodeMetricsSnapshot) -> Int?
    ) {
        let gauge = registry.gauge(name, help)
        set.append { look in if let value = value(look) { gauge.set(value) } }
    }

    mutating func counter(
        _ name: String, _ help: String, _ value: @escaping @Sendable (NodeMetricsSnapshot) -> Int?
    ) {
        let counter = registry.counter(name, help)
        set.append { look in if let value = value(look) { counter.advance(to: UInt64(value)) } }
    }

    mutating func gauges(
        _ name: String, _ help: String, by label: String,
        _ values: @escaping @Sendable (NodeMetricsSnapshot) -> [(String, Int)]
    ) {
        let family = registry.gauge(name, help, labels: [label])
        set.append { look in
            family.show(
                values(look).map { value, level in (values: [value], set: { $0.set(level) }) })
        }
    }

    mutating func addNode() {
        gauge("cairn_node_ready", "1 if the node is ready, 0 if not.") {
            $0.obstacle == nil ? 1 : 0
        }
        gauge("cairn_node_drained", "1 while the node is drained, and not ready because of that.") {
            $0.obstacle == Readiness.drained ? 1 : 0
        }
        gauge("cairn_node_stopping", "1 while the node hands over leadership and shuts down.") {
            $0.host.isStopping ? 1 : 0
        }
        gauge("cairn_node_id", "The ID of this node in its cluster.") {
            Int(clamping: $0.node)
        }
        gauges("cairn_disk_state", "1 for the state that the node's disk is in.", by: "state") {
            look in
            [("healthy", DiskState.well), ("slow", .slow), ("full", .full), ("damaged", .damaged)]
                .map { ($0, look.host.disk == $1 ? 1 : 0) }
        }
        gauge("cairn_data_size_bytes", "Size of the file system with the data folder.") {
            $0.room?.byteCount
        }
        gauge("cairn_data_free_bytes", "Free space on the file system with the data folder.") {
            $0.room?.byteCountFree
        }
        gauge("cairn_clock_skewed", "1 while this machine's clock differs from the cluster's time.")
        {
            $0.host.isClockOff || $0.host.isTimeAhead ? 1 : 0
        }
        let certificate = registry.seconds(
            "cairn_certificate_ttl_seconds",
            "Time until the first of the node's certificates expires, that for HTTPS included.")
        set.append { look in
            let times = [look.certificateTime, look.httpsCertificateTime].compactMap(\.self)
            if let time = times.min() { certificate.set(time) }
        }
        gauge("cairn_tasks_groups", "Groups that this node leads and has background tasks for.") {
            $0.tasks.groupCount
        }
        gauge("cairn_tasks_waiting", "Pending requests of background tasks.") {
            $0.tasks.pendingCount
        }
        gauges(
            "cairn_background_failures", "Failures of a background task since its last success.",
            by: "task"
        ) { $0.loops.map { ($0.name, $0.failureCount) } }
        gauges(
            "cairn_background_last_success_timestamp_seconds",
            "When a background task last succeeded; 0 if never.", by: "task"
        ) {
            $0.loops.map {
                ($0.name, Int(($0.lastSuccess?.nanosecondsSince1970 ?? 0) / 1_000_000_000))
            }
        }
        gauge("cairn_requests_waiting", "Pending commands and reads.") {
            $0.host.waitingCount
        }
    }

    mutating func addJournal() {
        counter("cairn_journal_batches_total", "Batches written durably to the journal.") {
            $0.host.journal?.batchCount
        }
        counter("cairn_journal_written_bytes_total", "Bytes written to the journal.") {
            $0.host.journal?.byteCountWritten
        }
        counter("cairn_journal_copied_bytes_total", "Bytes copied to free old segments.") {
            $0.host.journal?.byteCountCopied
        }
        counter("cairn_journal_corrupt_entries_total", "Entries found corrupt after writing.") {
            $0.host.journal?.corruptEntryCount
        }
        gauges("cairn_journal_segments", "Journal segments, live and spare.", by: "state") {
            guard let journal = $0.host.journal else { return [] }
            return [("live", journal.segmentCount), ("spare", journal.spareCount)]
        }
        gauge("cairn_journal_segments_max", "Maximum number of journal segments.") {
            $0.host.journal?.segmentCountMax
        }
        gauge("cairn_journal_entries", "Journal entries that are still needed.") {
            $0.host.journal?.entryCount
        }
        gauge("cairn_journal_live_bytes", "Size of the journal entries that are still needed.") {
            $0.host.journal?.byteCountLive
        }
    }

    mutating func addGroups() {
        gauges("cairn_raft_groups", "Replicas on this node, by role.", by: "role") { look in
            var counts = ["leader": 0, "candidate": 0, "follower": 0]
            for group in look.host.groups { counts[group.roleName, default: 0] += 1 }
            return counts.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        }
        gauge("cairn_raft_groups_quiescent", "Replicas of quiescent groups.") {
            $0.host.groups.count { $0.isQuiescent }
        }
        gauge("cairn_raft_groups_leaderless", "Voting replicas with no known leader.") {
            $0.host.groups.count { $0.isLeaderless }
        }
        gauge("cairn_raft_groups_fenced", "Damaged replicas that are being rebuilt.") {
            $0.host.fenced.count
        }
        gauge(
            "cairn_raft_groups_halted",
            "Replicas that are halted at an entry that crashes the node."
        ) {
            $0.host.groups.count { $0.haltedAt != nil }
        }
        gauge("cairn_raft_groups_installing", "Replicas that are installing a snapshot.") {
            $0.host.installing.count
        }
        gauge("cairn_raft_groups_changing", "Groups led here with a membership change pending.") {
            $0.host.groups.count { $0.role == .leader && !$0.isSettled }
        }
        gauge("cairn_raft_apply_lag_entries", "Most unapplied entries in any group.") {
            $0.host.groups.map { $0.commit - min($0.commit, $0.applied) }.max() ?? 0
        }
        gauge("cairn_raft_commit_lag_entries", "Most uncommitted entries in any group.") {
            $0.host.groups.map { $0.last - min($0.last, $0.commit) }.max() ?? 0
        }
        gauge(
            "cairn_raft_follower_lag_entries",
            "Largest number of entries that a member is behind, in any group led here."
        ) { $0.host.groups.map(\.followerLag).max() ?? 0 }
        gauge("cairn_raft_entries_bytes", "Size of all groups' log entries in memory.") {
            $0.host.entryByteCount
        }
        gauge("cairn_raft_entries_max_bytes", "Memory limit for log entries.") {
            $0.host.entryByteCountMax
        }
        perGroup("cairn_raft_leader", "1 if this node leads the group.") {
            $0.role == .leader ? 1 : 0
        }
        perGroup("cairn_raft_term", "The group's term, according to the local replica.") {
            Int(clamping: $0.term.rawValue)
        }
        perGroup("cairn_raft_commit_index", "The last entry that is known to be committed.") {
            Int(clamping: $0.commit.rawValue)
        }
        perGroup("cairn_raft_applied_index", "The last entry that is applied.") {
            Int(clamping: $0.applied.rawValue)
        }
        perGroup("cairn_raft_last_index", "The last entry in the log.") {
            Int(clamping: $0.last.rawValue)
        }
        perGroup("cairn_raft_voters", "Voting members, according to the local replica.") {
            $0.membership.configuration.incoming.voters.count
        }
    }

    private mutating func perGroup(
        _ name: String, _ help: String, _ value: @escaping @Sendable (GroupStatus) -> Int
    ) {
        gauges(name, help, by: "group") { look in
            look.host.groups.prefix(NodeMetrics.groupCountMax).map { ("\($0.group)", value($0)) }
        }
    }

    mutating func addLoads() {
        gauges(
            "cairn_shard_request_rate", "Requests per second from this gateway to the shard.",
            by: "shard"
        ) { $0.loads.prefix(NodeMetrics.groupCountMax).map { ("\($0.shard)", Int($0.rate)) } }
        let drives = registry.gauge(
            "cairn_hot_drive_request_rate",
            "Requests per second for a drive that gets most of this gateway's requests to a shard.",
            labels: ["shard", "drive"])
        set.append { look in
            // Each name of a drive is a new time series, so quiet drives are left out.
            let hot = look.loads.filter { $0.driveRate > max(20, $0.rate / 2) }
            drives.show(
                hot.prefix(NodeMetrics.groupCountMax).map { load in
                    (
                        values: ["\(load.shard)", "\(load.drive)"],
                        set: { $0.set(Int(load.driveRate)) }
                    )
                })
        }
    }

    mutating func addState() {
        gauge("cairn_state_pending_bytes", "Size of applied changes not yet in the store.") {
            $0.host.state.byteCountPending
        }
        gauge("cairn_sessions_cached", "Client sessions cached in memory.") {
            $0.host.state.sessionCount
        }
        counter("cairn_state_scrubs_total", "Completed scrubs of a group's state.") {
            $0.host.checkedGroupCount
        }
        for (name, property, help) in [
            ("cairn_rocksdb_keys", "rocksdb.estimate-num-keys", "Estimated number of keys."),
            ("cairn_rocksdb_files_bytes", "rocksdb.live-sst-files-size", "Size of live SST files."),
            (
                "cairn_rocksdb_memtables_bytes", "rocksdb.cur-size-all-mem-tables",
                "Size of the memtables."
            ),
            ("cairn_rocksdb_cache_bytes", "cache.bytes", "Size of the block cache."),
            ("cairn_rocksdb_cache_max_bytes", "cache.bytes-max", "Capacity of the block cache."),
            (
                "cairn_rocksdb_compaction_pending_bytes",
                "rocksdb.estimate-pending-compaction-bytes", "Estimated bytes awaiting compaction."
            ),
            (
                "cairn_rocksdb_compactions", "rocksdb.num-running-compactions",
                "Running compactions."
            ),
            ("cairn_rocksdb_flushes", "rocksdb.num-running-flushes", "Running flushes."),
            (
                "cairn_rocksdb_stopped", "rocksdb.is-write-stopped",
                "1 while the store accepts no writes."
            ),
            ("cairn_rocksdb_snapshots", "rocksdb.num-snapshots", "Open snapshots."),
            (
                "cairn_rocksdb_background_errors", "rocksdb.background-errors",
                "Flushes and compactions that failed since the start."
            ),
        ] {
            gauge(name, help) { look in
                look.store[property].map { Int(clamping: Int64($0.rounded())) }
            }
        }
    }

    mutating func addLinks() {
        gauge("cairn_peers_connected", "Peers that this node is connected to.") {
            $0.host.peers.count { $0.isConnected }
        }
        gauge("cairn_peers_disconnected", "Peers that this node is not connected to.") {
            $0.host.peers.count { !$0.isConnected }
        }
        gauges("cairn_peer_up", "1 while connected to the peer.", by: "peer") {
            $0.host.peers.map { ("\($0.node)", $0.isConnected ? 1 : 0) }
        }
        gauges("cairn_peer_queued_bytes", "Bytes waiting to be sent to the peer.", by: "peer") {
            $0.host.peers.map { ("\($0.node)", $0.byteCountQueued + $0.byteCountUnsent) }
        }
        let trips = registry.seconds(
            "cairn_peer_round_trip_seconds", "Round-trip time to the peer, per the kernel.",
            labels: ["peer"])
        set.append { look in
            trips.show(
                look.host.peers.compactMap { peer in
                    peer.roundTrip.map { time in (values: ["\(peer.node)"], set: { $0.set(time) }) }
                })
        }
        counter("cairn_peer_sent_bytes_total", "Bytes sent to other nodes, before TLS.") {
            $0.host.byteCountSent
        }
        counter("cairn_peer_received_bytes_total", "Bytes received from other nodes, after TLS.") {
            $0.host.byteCountReceived
        }
        counter("cairn_peer_sent_frames_total", "Frames sent to other nodes.") {
            $0.host.sentFrameCount
        }
        counter("cairn_peer_sent_messages_total", "Group messages sent to other nodes.") {
            $0.host.sentMessageCount
        }
        counter("cairn_peer_rejected_connections_total", "Rejected connections on the peer port.") {
            $0.host.rejectedConnectionCount
        }
    }

    /// Uses the same names as Prometheus's client libraries.
    mutating func addProcess() {
        gauge("process_resident_memory_bytes", "Resident memory of the process.") {
            $0.process?.byteCountResident
        }
        gauge("process_open_fds", "Open file descriptors of the process.") {
            $0.process?.descriptorCount
        }
        gauge("process_max_fds", "Maximum number of open file descriptors.") {
            $0.process?.descriptorCountMax
        }
        gauge("process_threads", "Threads of the process.") { $0.process?.threadCount }
        gauge("process_start_time_seconds", "Start time of the process, since 1970.") {
            $0.process?.startTime
        }
        let time = registry.secondsCounter(
            "process_cpu_seconds_total", "CPU time of the process.")
        set.append { look in if let total = look.process?.processorTime { time.advance(to: total) }
        }
    }
}

extension GroupStatus {
    fileprivate var roleName: String {
        switch role {
        case .leader: "leader"
        case .candidate, .preCandidate: "candidate"
        case .follower: "follower"
        }
    }

    /// How far the slowest follower is behind, in a group that this node leads.
    var followerLag: Int {
        members.map { last - min(last, $0.match) }.max() ?? 0
    }

    /// Whether this node is a voter that doesn't count, because its log has lost entries.
    func hasLostVote(_ own: NodeID) -> Bool {
        let configuration = membership.configuration
        return configuration.incoming.voters.contains(own)
            && (abstains || !isVoter && !configuration.isJoint)
    }

    /// How many committed entries this voter hasn't applied, or one that it leads hasn't stored.
    var voterLag: Int {
        let voters = membership.configuration.incoming.voters
        let indexes = members.filter { voters.contains($0.id) }.map(\.match)
        return isVoter ? commit - (indexes + [applied]).reduce(commit, min) : 0
    }
}
