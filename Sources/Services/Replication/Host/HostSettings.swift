package import Raft
package import World

package struct HostSettings: Sendable {
    /// Groups go quiet after five seconds without work: a node may have thousands of them.
    package var raft = {
        var settings = Raft.Settings()
        settings.quiescenceTicks = 100
        return settings
    }()
    /// A connection reconnects after losing several packets in a row. Retransmissions back off
    /// exponentially, so the next one could come long after the network has recovered.
    package var link = {
        var settings = ConnectionSettings()
        settings.stream.unacknowledgedMax = .milliseconds(1500)
        settings.stream.keepsBuffers = true
        return settings
    }()
    package var tick: Duration = .milliseconds(50)
    /// The limit for one group's pending requests and reads on this node.
    package var waitingCountMax = 4096
    /// Ticks after which a caller is told that the outcome is unknown.
    package var requestTicks = 200
    /// The number of blocking lanes for queries that need the disk. Half of them run long queries.
    package var queryLaneCount = 2
    /// The number of rows that a query may read on an event loop, which takes about a millisecond.
    package var loopReadCountMax = 1_000
    /// Ticks between flushes of the state.
    package var flushTicks = 100
    /// Ticks without a write after which the node tests that the disk still accepts writes.
    package var probeTicks = 10
    /// Ticks between tests that the disk still accepts writes, while the node is idle.
    package var idleProbeTicks = 60
    /// The memory budget for the log entries of all groups. Half of it is for durable entries. When
    /// it is used up, the node refuses requests.
    package var entryByteCountMax = 512 << 20
    /// The limit for the messages that are queued for one peer.
    package var byteCountQueuedMax = 32 << 20
    /// How long a commit notification waits to be sent together with another message.
    package var commitDelay: Duration = .milliseconds(10)
    /// The handshake timeout: ticks within which a peer must answer a connection's first message.
    package var handshakeTicks = 40
    /// Ticks without an incoming message after which a connection counts as dead. A node sends an
    /// empty message when it has sent nothing for a quarter of this time.
    package var silenceTicksMax = 60
    /// Ticks between connection checks on an idle node. A quarter of `silenceTicksMax`, so that
    /// four messages have to be lost before a connection counts as dead.
    package var idleTicks: Int { max(1, silenceTicksMax / 4) }
    /// The longest backoff between attempts to reach a peer. It starts at one tick, and jitter may
    /// double it, to a second at most. It is short because two restarted nodes must reach each
    /// other before the third node may fail.
    package var dialTicksMax = 10
    package var digestInterval: UInt64 = 256
    /// The limit for groups on one node, because the journal lists all groups in each of its
    /// segments.
    package var groupCountMax = 16_384
    /// How many removed groups the journal lists by number. For older ones it keeps only the
    /// highest number.
    package var removedCountMax = 256
    /// Ticks for which a disk counts as bad after a fault. The period doubles with each fault
    /// (`DiskFaultHistory`), from a minute to an hour.
    package var diskProbationTicks = 1200...72_000
    /// Ticks between leadership transfers for balancing. 0 turns balancing off.
    package var balanceTicks = 200
    /// Groups that have next to no requests. Leading one doesn't count as load.
    package var idleGroups: [UInt64] = []
    /// Ticks that a clean stop may take.
    package var stopTicks = 100
    /// Ticks between two messages that send this node's wall-clock time to its peers.
    package var dateTicks = 20
    /// How far a node's clock may differ from the cluster's date before the node reports
    /// `NodeEvent.clockDiffers`.
    package var clockTolerance: Duration = .seconds(5)
    /// The disk bandwidth per tick for each of building, verifying and installing snapshots, and
    /// for scrubbing: 160 MB a second, which leaves capacity for other work.
    package var snapshotByteCountPerTick = 8 << 20
    /// The block size for comparing a snapshot with the receiver's state. One changed pair causes
    /// one block to be sent. Must be the same on all nodes.
    package var snapshotBlockByteCount = 64 << 10
    /// Ticks between two steps of scrubbing the journal, and the bytes read per step. A step reads
    /// a sixteenth of that while writes are pending.
    package var scrubTicks = 20
    package var scrubByteCount = 1 << 20
    /// Ticks between two integrity checks of stored state. Each check reads the whole state of the
    /// next group.
    package var checkTicks = 1200
    /// After a check, the next one waits `checkTicks` for each this many bytes that were read. So
    /// checks take a small part of a core, and cover about 70 GB a day.
    package var checkByteCountPerInterval = 48 << 20
    /// The most committed commands that wait for the next tick on a replica without callers
    /// (`ReplicaHost.mayDelayApplying`).
    package var delayedEntryCountMax = 16
    /// Ticks between saves of the peers' journal positions. Unchanged positions aren't saved again.
    package var markTicks = 1200

    package init() {}

    /// The limits of one group, chosen so that the sum over all groups stays constant. Awake groups
    /// share the memory for entries, since quiet ones have none there. All groups share a quarter
    /// of the journal, which holds their logs.
    ///
    /// Group counts are rounded up to powers of two, so limits rarely change and are never too
    /// large.
    func share(groupCount: Int, awakeCount: Int, journalByteCount: Int) -> Raft.GroupResourceBudget
    {
        func roundedUp(_ count: Int) -> Int {
            count <= 1 ? 1 : 1 << (Int.bitWidth - (count - 1).leadingZeroBitCount)
        }
        let awake = roundedUp(awakeCount)
        return Raft.GroupResourceBudget(
            keptByteCount: journalByteCount / 4 / roundedUp(groupCount),
            cachedByteCountMax: entryByteCountMax / 2 / awake,
            uncommittedByteCountMax: entryByteCountMax / 4 / awake,
            applyingByteCountMax: entryByteCountMax / 4 / awake
        ).bounded(by: raft)
    }
}

/// Identifies a node. The code that starts the node stores this next to the node's files.
package struct NodeIdentity: Sendable {
    package var cluster: ClusterID
    package var node: NodeID
    /// The incarnation of the node's store. A wiped store gets a new one.
    package var incarnation: Incarnation

    package init(cluster: ClusterID, node: NodeID, incarnation: Incarnation) {
        self.cluster = cluster
        self.node = node
        self.incarnation = incarnation
    }
}

package struct ClusterID: Hashable, Sendable {
    package var high: UInt64
    package var low: UInt64

    package init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }
}
