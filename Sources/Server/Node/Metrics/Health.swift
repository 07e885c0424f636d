internal import Replication
internal import Journal
internal import Platform
internal import Raft
internal import Storage
internal import Schema
internal import Supervisor
internal import World

/// The health of each part of a node, with human-readable descriptions.
package struct Health: Sendable {
    package enum Severity: Int, Comparable, Sendable {
        case info, warning, high, critical

        package static func < (left: Severity, right: Severity) -> Bool {
            left.rawValue < right.rawValue
        }

        package var name: String {
            switch self {
            case .info: "info"
            case .warning: "warning"
            case .high: "high"
            case .critical: "critical"
            }
        }
    }

    package struct Problem: Equatable, Sendable {
        package let part: String
        package let severity: Severity
        package let message: String
        var haltedGroup: UInt64?
        var missedNodes: [UInt64] = []
    }

    package enum State: String, Sendable {
        case well
        /// The part works, but an operator should check it.
        case degraded
        /// The part shouldn't receive requests.
        case failing
    }

    package static let parts = [
        "replicas", "journal", "state", "disk", "links", "clock", "certificate", "memory",
        "search", "background",
    ]

    package let node: UInt64
    package private(set) var problems: [Problem] = []

    package var state: State {
        switch problems.map(\.severity).max() {
        case .critical: .failing
        case .high, .warning: .degraded
        case .info, nil: .well
        }
    }

    private mutating func add(_ part: String, _ severity: Severity, _ message: String) {
        problems.append(Problem(part: part, severity: severity, message: message))
    }

    package init(_ look: NodeMetricsSnapshot) {
        node = look.node
        if let obstacle = look.obstacle { add("replicas", .critical, obstacle) }
        checkGroups(look)
        checkDisk(look)
        checkConnections(look)
        // The tasks need the control group, so a missing leader explains their failures.
        if look.obstacle == nil {
            for loop in look.loops where loop.isStuck {
                add(
                    "background", .warning,
                    "the task \"\(loop.name)\" has failed \(loop.failureCount) times in a row, and is "
                        + "tried again: \(loop.error ?? "")")
            }
        }
        if let problem = look.searchProblem { add("search", .warning, problem) }
        if look.host.isClockOff {
            add(
                "clock", .high,
                "this machine's clock differs from most nodes'; synchronise it (timedatectl)")
        }
        checkDate(look.host)
        if let problem = look.httpsProblem { add("certificate", .high, problem) }
        if let left = look.certificateTime, left < .seconds(7 * 86_400) {
            let days = max(0, left.nanoseconds / 86_400_000_000_000)
            add(
                "certificate", .high,
                "the node's certificate expires in \(days) days, and is overdue for renewal; look "
                    + "for \"certificate\" in the node's log")
        }
        if look.host.entryByteCount > look.host.entryByteCountMax / 10 * 9,
            look.host.entryByteCountMax > 0
        {
            add(
                "memory", .warning,
                "log entries take \(look.host.entryByteCount) of \(look.host.entryByteCountMax) "
                    + "bytes; new commands are refused until some are applied everywhere")
        }
    }

    private mutating func checkDate(_ host: HostStatistics) {
        func text(_ time: Duration) -> String {
            let minutes = (time.components.seconds + 30) / 60
            if minutes < 120 { return "\(minutes) minutes" }
            return minutes < 2_880 ? "\(minutes / 60) hours" : "\((minutes + 720) / 1_440) days"
        }
        let advice =
            "If the clock is wrong, set it (timedatectl). If it is right, run `cairn admin clock confirm`"
        if host.isTimeAhead {
            add(
                "clock", .high,
                "the cluster's date is \(text(host.timeAhead)) ahead of the clock, and new files, "
                    + "logins, links and rewind follow it. \(advice)")
        } else if host.unprovenTime > .nanoseconds(ClockState.downtimeMax) {
            add(
                "clock", .high,
                "the clock has jumped ahead by \(text(host.unprovenTime)), or the cluster was off for "
                    + "that long. That time doesn't count for deleting old data yet. \(advice)")
        }
    }

    /// The problems for other nodes and for `cairn admin`, the most severe first.
    func reported(countMax: Int) -> [HealthProblem] {
        problems.sorted { $0.severity > $1.severity }.prefix(countMax).map {
            HealthProblem(
                part: $0.part, severity: $0.severity.wire, message: String($0.message.prefix(1000)),
                haltedGroup: $0.haltedGroup,
                missedNodes: $0.missedNodes.map { MissedNode(node: $0) })
        }
    }

    private mutating func checkGroups(_ look: NodeMetricsSnapshot) {
        if !look.host.beyondRepair.isEmpty {
            add(
                "state", .high,
                "the metadata of groups \(look.host.beyondRepair) is damaged, and can't be rebuilt; "
                    + "if the disk is nearly full, free up space and restart the node. Otherwise stop "
                    + "it, save the files with `cairn admin backup export --data FOLDER`, and restore a "
                    + "backup on a good disk")
        }
        let uncopied = look.host.withoutSecondCopy.filter { !look.host.beyondRepair.contains($0) }
        if !uncopied.isEmpty {
            add(
                "state", .high,
                "the metadata of groups \(uncopied) has no second copy, because "
                    + "it can't be written; free up space in the data folder")
        }
        let fenced = look.host.fenced.filter { !look.host.beyondRepair.contains($0) }
        if !fenced.isEmpty {
            add(
                "replicas", .high,
                "replicas of groups \(fenced) are damaged here, and are rebuilt from "
                    + "other nodes if possible; check the disk, and search the log for \"group\""
            )
        }
        for status in look.host.groups {
            guard let index = status.haltedAt else { continue }
            problems.append(
                Problem(
                    part: "replicas", severity: .high,
                    message:
                        "group \(status.group) is halted, because entry \(index) crashes this node",
                    haltedGroup: status.group))
        }
        let leaderless = look.host.groups.filter(\.isLeaderless)
        if !leaderless.isEmpty {
            add(
                "replicas", .high,
                "groups \(leaderless.prefix(8).map(\.group)) have no known leader; "
                    + "check that a majority of their nodes is running")
        }
        let distrusted = look.host.groups.filter {
            $0.leader == nil && $0.hasLostVote(NodeID(node))
        }
        if !distrusted.isEmpty {
            add(
                "replicas", .high,
                "the log of groups \(distrusted.prefix(8).map(\.group)) is damaged or was erased, so this node waits "
                    + "for a leader. If no other node can lead, `cairn admin quorum recover` shows "
                    + "how to continue, and what may be lost")
        }
        if let worst = look.host.groups.max(by: { $0.voterLag < $1.voterLag }),
            worst.voterLag >= Self.lagMax
        {
            add(
                "replicas", .warning,
                "a voter of group \(worst.group) is \(worst.voterLag) entries behind; check "
                    + "its node's disk and network")
        }
        if !look.host.installing.isEmpty {
            add(
                "replicas", .info,
                "groups \(look.host.installing) are being copied to this node")
        }
    }

    /// The lag of a voter that raises a warning, in entries.
    private static let lagMax = 10_000

    private mutating func checkDisk(_ look: NodeMetricsSnapshot) {
        switch look.host.disk {
        case .well: break
        case .full: add("disk", .critical, "this node's disk \(look.host.disk)")
        case .slow, .damaged:
            add(
                "disk", .high,
                "this node's disk \(look.host.disk); without another fault, this ends within an hour"
            )
        }
        if let failure = look.chunkDiskFailure {
            add(
                "disk", .high,
                "the disk with the chunks is out of service, and its replicas don't count "
                    + "(\(failure)); \(Self.advice(forDiskFailure: failure))")
        } else {
            for problem in look.maintenanceProblems { add("disk", .warning, problem) }
        }
        checkChunkDisks(look.disks)
        if let failure = look.edgeCache?.failure {
            add("disk", .warning, "the edge cache takes no new chunks: \(failure)")
        }
        for problem in look.coldProblems { add("cold_store", .warning, problem) }
        checkSpace(look.room, needed: 0, where: "data folder")
        if look.chunkSpace?.byteCount != look.room?.byteCount {
            // The last 512 MiB of the chunks' disk are reserved for metadata.
            checkSpace(look.chunkSpace, needed: 512 << 20, where: "chunks")
        }
        if let journal = look.host.journal, journal.segmentCountMax > 0 {
            if journal.segmentCount > journal.segmentCountMax / 10 * 9 {
                add(
                    "journal", .high,
                    "\(journal.segmentCount) of \(journal.segmentCountMax) segments are in use; a "
                        + "member that is far behind, or a store that can't be flushed, holds them")
            }
            if journal.corruptEntryCount > 0 {
                add(
                    "journal", .high,
                    "\(journal.corruptEntryCount) entries were found damaged when read back; replace "
                        + "the disk")
            }
        }
        if look.store["rocksdb.background-errors"] ?? 0 > 0 {
            add(
                "state", .high,
                "a background write of the store has failed; check the disk's free space and "
                    + "errors")
        }
        if look.store["rocksdb.is-write-stopped"] ?? 0 > 0 {
            add("state", .high, "the store accepts no writes until compaction catches up; wait")
        }
    }

    private static func advice(forDiskFailure failure: String) -> String {
        failure == StorageNode.hangingDiskFailure
            ? "check it (dmesg), and the node uses it again as soon as it responds"
            : "fix or replace it, and restart the node"
    }

    private mutating func checkChunkDisks(_ disks: [DiskReport]) {
        let hasSpace = disks.contains { $0.failure == nil && !$0.isFull }
        for disk in disks {
            if let failure = disk.failure {
                add(
                    "disk", .high,
                    "the disk \(disk.path) is out of service (\(failure)); "
                        + Self.advice(forDiskFailure: failure)
                        + "; only if its data is permanently lost, run `cairn admin disk remove --dead`"
                )
            } else if disk.isFull {
                let advice =
                    hasSpace ? "new chunks go to the other disks" : "add a disk, or delete files"
                add("disk", hasSpace ? .info : .high, "the disk \(disk.path) is full; \(advice)")
            }
        }
    }

    private mutating func checkSpace(
        _ room: DiskSpace?, needed byteCount: Int, where place: String
    ) {
        guard let room, room.byteCount > 0,
            room.byteCountFree < max(room.byteCount / 10, byteCount)
        else { return }
        add(
            "disk", room.byteCountFree < max(room.byteCount / 50, byteCount) ? .high : .warning,
            "\(room.byteCountFree >> 20) of \(room.byteCount >> 20) MiB are free for the \(place); "
                + "free up space before writes are refused")
    }

    private mutating func checkConnections(_ look: NodeMetricsSnapshot) {
        for (zone, time) in look.zoneRoundTrips.sorted(by: { $0.key < $1.key })
        where time > .milliseconds(100) {
            add(
                "links", .warning,
                "a round trip to zone \(zone) takes \(time.nanoseconds / 1_000_000) ms, and over "
                    + "100 ms makes requests slow; check the network between the sites")
        }
        for peer in look.host.peers {
            if let mismatch = peer.mismatch { add("links", .high, mismatch) }
        }
        let down = look.host.peers.filter { !$0.isConnected && $0.mismatch == nil }
        guard !down.isEmpty else { return }
        let missed = down.prefix(64).map(\.node.rawValue)
        let (names, they) =
            missed.count == 1 ? ("node \(missed[0])", "it is") : ("nodes \(missed)", "they are")
        problems.append(
            Problem(
                part: "links", severity: down.count > look.host.peers.count / 2 ? .high : .warning,
                message:
                    "no connection to \(names); check that \(they) running, and reachable from "
                    + "this machine",
                missedNodes: missed))
    }
}

extension Health.Severity {
    var wire: HealthSeverity {
        switch self {
        case .info: .info
        case .warning: .warning
        case .high: .high
        case .critical: .critical
        }
    }
}
