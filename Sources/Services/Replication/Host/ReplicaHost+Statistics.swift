package import Journal
package import Raft
internal import Schema
internal import World

/// The current statistics of a node's replicas, for metrics and status requests.
package struct HostStatistics: Sendable {
    package struct Peer: Sendable {
        package let node: NodeID
        package let isConnected: Bool
        /// Queued bytes wait to be batched into a frame; unsent bytes wait for the socket.
        package let byteCountQueued: Int
        package let byteCountUnsent: Int
        /// The round-trip time, as measured by the kernel. Nil if there is no connection.
        package let roundTrip: Duration?
        package let disk: DiskState
        /// The reason why the peer and this node can't work together, if any.
        package let mismatch: String?
    }

    package var groups: [GroupStatus] = []
    package var fenced: [UInt64] = []
    /// The groups whose state is damaged, and can't be rebuilt.
    package var beyondRepair: [UInt64] = []
    package var withoutSecondCopy: [UInt64] = []
    package var installing: [UInt64] = []
    package var peers: [Peer] = []
    package var waitingCount = 0
    package var entryByteCount = 0
    package var entryByteCountMax = 0
    package var sentFrameCount = 0
    package var sentMessageCount = 0
    package var byteCountSent = 0
    package var byteCountReceived = 0
    package var rejectedConnectionCount = 0
    /// The journal's statistics. Nil before its first write.
    package var journal: Statistics?
    package var state = Applier.Statistics()
    package var checkedGroupCount = 0
    package var disk = DiskState.well
    package var isClockOff = false
    /// How far the cluster's date is ahead of the nodes' clocks.
    package var timeAhead = Duration.zero
    package var isTimeAhead: Bool { timeAhead > .nanoseconds(ClockState.tolerance) }
    /// How far the nodes' clocks are ahead of the proven date.
    package var unprovenTime = Duration.zero
    /// The cluster's format version, as far as the node knows.
    package var clusterVersion: UInt32 = 0
    package var isStopping = false

    package init() {}
}

extension ReplicaHost {
    package var statistics: HostStatistics {
        var statistics = HostStatistics()
        statistics.groups = groupNumbers.compactMap(status)
        statistics.fenced = damaged.fenced.sorted()
        statistics.beyondRepair = groupsBeyondRepair
        statistics.withoutSecondCopy = groupsWithoutCopy
        statistics.installing = snapshotQueue.installing.sorted()
        statistics.peers = peers.sorted { $0.key < $1.key }.map { node, peer in
            HostStatistics.Peer(
                node: node, isConnected: peer.isReady, byteCountQueued: peer.byteCountQueued,
                byteCountUnsent: peer.link?.byteCountUnsent ?? 0,
                roundTrip: peer.link?.roundTrip, disk: peer.disk,
                mismatch: peer.mismatch)
        }
        statistics.waitingCount = groups.values.reduce(0) { $0 + $1.requests.waitingCount }
        statistics.entryByteCount = entryByteCount
        statistics.entryByteCountMax = settings.entryByteCountMax
        statistics.sentFrameCount = sentRoundCount
        statistics.sentMessageCount = sentMessageCount
        statistics.byteCountSent = trafficCounters.byteCountSent
        statistics.byteCountReceived = trafficCounters.byteCountReceived
        statistics.rejectedConnectionCount = rejectedConnectionCount
        statistics.journal = journalStatistics
        statistics.state = stateStatistics
        statistics.checkedGroupCount = checkedCount
        statistics.disk = disk.reported
        statistics.isClockOff = clockDiffers
        if let date {
            let now = date.stored
            statistics.timeAhead = .nanoseconds(max(now, timeAgreed) - now)
            statistics.unprovenTime = .nanoseconds(clockState.unprovenTime(at: now))
        }
        statistics.clusterVersion = clusterVersion
        statistics.isStopping = isStopping
        return statistics
    }

    /// The number of finished checks of a group's state.
    package var checkedCount: Int { stateChecks.finishedCount }

    /// The number of incoming connections that were rejected, for example for a wrong certificate
    /// or an incomplete handshake.
    package var rejectedConnectionCount: Int { trafficCounters.rejectedConnectionCount }

    /// The frames sent to peers, and the groups' messages in them.
    package var sentRoundCount: Int { trafficCounters.sentRoundCount }
    package var sentMessageCount: Int { trafficCounters.sentMessageCount }

    // MARK: Stages of commands

    /// Records a command's arrival time. The clock is read once for all commands of a batch.
    func begin(_ slot: Group) {
        guard meter != nil, slot.requests.commands.isEmpty else { return }
        slot.stopwatch.received = world.clock.now()
    }

    func proposed(_ id: ProposalID, count: Int, of group: UInt64, _ slot: Group) {
        guard meter != nil else { return }
        slot.stopwatch.propose(id, count: count, of: group, at: world.clock.now())
    }

    func note(_ stage: StageTimer.Stage, through index: LogIndex, of slot: Group) {
        guard !slot.stopwatch.isIdle else { return }
        slot.stopwatch.note(stage, through: index, at: world.clock.now())
    }

    func finished(_ group: UInt64, _ entries: [AppliedEntry]) {
        guard let meter, let first = entries.first, let last = entries.last,
            let slot = groups[group],
            !slot.stopwatch.isIdle
        else { return }
        for var times in slot.stopwatch.take(through: last.index, at: world.clock.now()) {
            // If an entry was lost with its leader, another one may have its index.
            guard times.index >= first.index,
                entries[times.index - first.index].term == times.term
            else { continue }
            let end = times.index - first.index + 1
            for entry in entries[max(0, end - times.count)..<end] {
                if let trace = entry.trace { times.traced.append((entry.index, trace)) }
            }
            meter.answered(times)
        }
    }
}

extension Applier.Outcome {
    func work(in time: Duration) -> StateBatchSample {
        var (entryCount, queryCount) = (0, 0)
        for report in reports {
            switch report {
            case .applied(_, _, _, let entries): entryCount += entries.count
            case .answered: queryCount += 1
            default: break
            }
        }
        return StateBatchSample(entryCount: entryCount, queryCount: queryCount, time: time)
    }
}
