package import Raft
package import World

/// Receives the timings of a node's replicas, for metrics, logs and traces. Called on the host's
/// lane. Simulated nodes have no meter.
package protocol ReplicaMetricsSink: AnyObject, Sendable {
    func logWorked(_ work: JournalWriteSample)
    func stateWorked(_ work: StateBatchSample)
    /// Called after entries were applied. `time` is the duration of the whole batch that applied
    /// the entries.
    func applied(_ group: UInt64, _ entries: [AppliedEntry], in time: Duration)
    /// Called when the applied state has become durable in the store.
    func flushed(in time: Duration)
    /// Called when a batch of commands that were proposed together has been answered.
    func answered(_ times: CommandStageTimes)
    /// Called when a batch of reads that arrived together is answered.
    func answeredReads(_ count: Int, in time: Duration)
}

/// The size and timing of one journal write.
package struct JournalWriteSample: Sendable {
    package let entryCount: Int
    package let byteCount: Int
    /// How long the batch took until it was durable, and how long its last sync took.
    package let time: Duration
    package let syncTime: Duration
}

/// The size and timing of one batch of state machine work.
package struct StateBatchSample: Sendable {
    package let entryCount: Int
    package let queryCount: Int
    package let time: Duration
}

/// The times at which a batch of one group's commands reached each stage, on the node that received
/// them. On a follower, commands may be committed before they are durable locally.
package struct CommandStageTimes: Sendable {
    package let group: UInt64
    package let count: Int
    /// The index and term of the last command.
    package internal(set) var index = LogIndex.zero
    package internal(set) var term = Term.zero
    /// The commands that are part of a client's trace.
    package internal(set) var traced: [(index: LogIndex, trace: CommandTrace)] = []
    /// When the first command arrived.
    package let received: Instant
    package let proposed: Instant
    package internal(set) var durable: Instant?
    package internal(set) var committed: Instant?
    package internal(set) var applied: Instant?
    package internal(set) var answered: Instant?

    init(group: UInt64, count: Int, received: Instant, proposed: Instant) {
        self.group = group
        self.count = count
        self.received = received
        self.proposed = proposed
    }

    package var total: Duration { (answered ?? received) - received }
}

extension CommandStageTimes {
    /// Records when the commands reached a stage, such as being committed. Only the first time
    /// counts.
    fileprivate mutating func note(_ stage: StageTimer.Stage, at now: Instant) {
        switch stage {
        case .durable: durable = durable ?? now
        case .committed: committed = committed ?? now
        case .applied: applied = applied ?? now
        }
    }
}

/// Tracks the commands of one group through their stages, for metrics.
struct StageTimer {
    /// The arrival time of the first command that isn't proposed yet.
    var received: Instant?
    private var proposed: [ProposalID: CommandStageTimes] = [:]
    /// The timings of command batches that are in the log, in index order.
    private var appended: [CommandStageTimes] = []

    /// The limit for tracked batches, above the number that is ever in flight. It bounds the memory
    /// for batches whose answers were lost.
    private static let countMax = 1024

    mutating func propose(_ id: ProposalID, count: Int, of group: UInt64, at now: Instant) {
        guard proposed.count < Self.countMax else { return }
        proposed[id] = CommandStageTimes(
            group: group, count: count, received: received ?? now, proposed: now)
    }

    mutating func append(_ id: ProposalID, at index: LogIndex, in term: Term) {
        guard var times = proposed.removeValue(forKey: id) else { return }
        times.index = index + (times.count - 1)
        times.term = term
        if appended.count == Self.countMax { appended.removeFirst() }
        appended.append(times)
    }

    mutating func forget(_ id: ProposalID) {
        proposed[id] = nil
    }

    enum Stage {
        case durable, committed, applied
    }

    mutating func note(_ stage: Stage, through index: LogIndex, at now: Instant) {
        for place in appended.indices where appended[place].index <= index {
            appended[place].note(stage, at: now)
        }
    }

    var isIdle: Bool { appended.isEmpty }

    /// Removes and returns the batches that end at or before `index`.
    mutating func take(through index: LogIndex, at now: Instant) -> [CommandStageTimes] {
        var taken: [CommandStageTimes] = []
        appended.removeAll { times in
            guard times.index <= index else { return false }
            var times = times
            times.answered = now
            taken.append(times)
            return true
        }
        return taken
    }
}
