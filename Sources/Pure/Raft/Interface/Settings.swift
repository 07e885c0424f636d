/// The core's tunables. All members must have the same values, except for sizes.
///
/// Sizes are in bytes. Time is in ticks, whose length the caller chooses. The default of 50 ms
/// gives a heartbeat every 50 ms and an election after 0.5 to 1 s.
package struct Settings: Hashable, Sendable {
    // MARK: Elections

    /// Ticks between heartbeats.
    package var heartbeatTicks = 1
    /// Ticks without a leader after which a member campaigns. Each round draws a timeout between
    /// this value and twice this value. Ten heartbeats: a few lost packets must not cause an
    /// election.
    package var electionTicks = 10
    /// Ticks after which a member campaigns when its connection to the leader has closed. Each
    /// member draws between this value and three times this value, so split votes are rare. The
    /// delay gives a broken connection time to reconnect.
    package var lostLeaderTicks = 2
    /// Ticks that a member waits longer for each step that its priority is below the highest.
    package var priorityDelayTicks = 5
    /// Ticks without a successful disk probe or write, after which a leader gives up leadership.
    package var diskStallTicks = 40

    // MARK: Reads

    /// Serve reads from the leader's lease instead of asking a quorum each time. This needs a
    /// monotonic clock that keeps running while the process or the machine is paused. Don't use it
    /// on virtual machines whose clock stops during a pause.
    package var usesLeases = false
    /// By how much two members' ticks may differ in length, in percent of the shorter.
    package var clockDriftPercent = 10
    /// The limit on reads that wait for confirmation or for apply.
    package var pendingReadCountMax = 16_384

    // MARK: Replication

    /// The size limit for the entries in one message, with their overhead. Every entry fits within
    /// it, so no message is larger.
    package var messageByteCountMax = 1 << 20
    package var commandByteCountMax = 1 << 19
    /// The limit on bytes that were sent to one member and are not yet acknowledged.
    package var inflightByteCountMax = 8 << 20
    package var inflightMessageCountMax = 128
    /// The limit on bytes that are proposed and not yet committed.
    package var uncommittedByteCountMax = 64 << 20
    /// The limit on committed bytes that are handed out and not yet applied.
    package var applyingByteCountMax = 16 << 20
    /// The limit on durable entries that stay in memory. Entries that are not yet durable stay in
    /// addition. They are bounded by `uncommittedByteCountMax` on a leader, and by the leader's
    /// `inflightByteCountMax` on a follower.
    package var cachedByteCountMax = 16 << 20
    /// Proposals that this member has forwarded to the leader and that wait for an answer.
    package var forwardedProposalCountMax = 1_024

    // MARK: Membership

    package var memberCountMax = 16
    /// Ticks for which a new member must have kept up with the log before it is promoted from
    /// learner to voter.
    package var promotionTicks = 40
    /// Ticks until a newcomer's probation ends. A newcomer that stayed behind this long becomes a
    /// learner again; one that kept up this long becomes an ordinary voter.
    package var probationTicks = 200

    // MARK: Compaction and snapshots

    /// Bytes of flushed log that are kept for followers that are slightly behind.
    package var keptByteCount = 16 << 20
    /// Terms that compaction keeps once the log has more than twice as many. A few restarts of all
    /// members produce about this many.
    package var keptTermCount = 4
    /// Bytes of log that are kept for reachable stragglers. A member that is further behind gets a
    /// snapshot.
    package var stragglerByteCountMax = 256 << 20
    /// Bytes of log that are kept for a member while its snapshot is built, sent and installed. If
    /// more is written meanwhile, the member needs another snapshot. Half of a node's journal.
    package var snapshotLogByteCountMax = 2 << 30
    package var snapshotPieceByteCountMax = 1 << 20
    /// Ticks without progress after which a lost piece or offer is asked for again.
    package var snapshotRetryTicks = 20
    /// Ticks for which a snapshot that no member pulls is kept.
    package var snapshotKeepTicks = 600

    // MARK: Many groups

    /// Ticks without work after which an idle group becomes quiescent; 0 disables quiescence.
    package var quiescenceTicks = 0

    package init() {}

    /// The limits of a group that is alone on its node.
    package var share: GroupResourceBudget {
        GroupResourceBudget(
            keptByteCount: keptByteCount, cachedByteCountMax: cachedByteCountMax,
            uncommittedByteCountMax: uncommittedByteCountMax,
            applyingByteCountMax: applyingByteCountMax)
    }

    /// The length of a lease, counted from when a heartbeat round is sent. If a quorum answers the
    /// round, no other leader can be elected during these ticks.
    ///
    /// A follower refuses votes for `electionTicks` of its own after it heard the round. Two ticks
    /// are lost to counting (part of a tick on each side), and the drift bound is taken off the
    /// rest.
    package var leaseTicks: Int {
        max(0, (electionTicks - 2) * 100 / (100 + clockDriftPercent))
    }

    /// Describes why these settings are invalid; nil if they are valid.
    package var flaw: String? {
        if heartbeatTicks < 1 || electionTicks < 3 * heartbeatTicks {
            return "electionTicks \(electionTicks) must be at least three times heartbeatTicks "
                + "\(heartbeatTicks): one lost packet must not cause an election"
        }
        if commandByteCountMax + Entry.overheadByteCount > messageByteCountMax {
            return "commandByteCountMax \(commandByteCountMax) does not fit into one message of "
                + "\(messageByteCountMax) bytes; lower it or raise messageByteCountMax"
        }
        if inflightByteCountMax < messageByteCountMax
            || uncommittedByteCountMax < messageByteCountMax
            || applyingByteCountMax < messageByteCountMax
        {
            return "messageByteCountMax \(messageByteCountMax) is above a window that must hold "
                + "at least one message; lower it"
        }
        if memberCountMax < 1 || memberCountMax > 64
            || memberCountMax * Membership.memberByteCount + Entry.overheadByteCount
                > messageByteCountMax
        {
            return "memberCountMax \(memberCountMax) must be 1 to 64, and their description fit "
                + "into one message of \(messageByteCountMax) bytes"
        }
        if lostLeaderTicks < 1 || keptTermCount < 1 || inflightMessageCountMax < 1
            || pendingReadCountMax < 1
            || snapshotPieceByteCountMax < 1
            || snapshotRetryTicks < 1
        {
            return "a limit is below one, and nothing would ever be sent; raise it"
        }
        if usesLeases && leaseTicks < heartbeatTicks {
            return "with a clock drift of \(clockDriftPercent) % a lease is \(leaseTicks) ticks, "
                + "shorter than a heartbeat; raise electionTicks"
        }
        return nil
    }
}

/// The memory and disk that a group may use now, given the other groups on its node. It is never
/// more than the settings allow, and never less than one message needs.
package struct GroupResourceBudget: Hashable, Sendable {
    package var keptByteCount: Int
    package var cachedByteCountMax: Int
    package var uncommittedByteCountMax: Int
    package var applyingByteCountMax: Int

    package init(
        keptByteCount: Int, cachedByteCountMax: Int, uncommittedByteCountMax: Int,
        applyingByteCountMax: Int
    ) {
        self.keptByteCount = keptByteCount
        self.cachedByteCountMax = cachedByteCountMax
        self.uncommittedByteCountMax = uncommittedByteCountMax
        self.applyingByteCountMax = applyingByteCountMax
    }

    /// This group's memory and disk budget, clamped to the settings.
    package func bounded(by settings: Settings) -> GroupResourceBudget {
        let message = settings.messageByteCountMax
        return GroupResourceBudget(
            keptByteCount: min(keptByteCount, settings.keptByteCount),
            cachedByteCountMax: min(cachedByteCountMax, settings.cachedByteCountMax),
            uncommittedByteCountMax: min(
                max(message, uncommittedByteCountMax), settings.uncommittedByteCountMax),
            applyingByteCountMax: min(
                max(message, applyingByteCountMax), settings.applyingByteCountMax))
    }
}
