internal import Cluster
internal import KeyValue
internal import Raft
internal import Replication
internal import Schema
internal import Servers
internal import VirtualWorld
internal import World

/// Everything that the checkers of a run share.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SharedCheckerState: @unchecked Sendable {
    var ledger = ConsensusChecker()
    var coverage = CoverageCounters()
    let shards: ShardChecker
    let control = ControlChecker()
    var dates: DateChecker?
    /// The first failed check of the run.
    private(set) var flaw: CheckFailure?
    /// The nodes that currently believe they lead each group.
    private var leading: [UInt64: Set<NodeID>] = [:]
    /// The time since which each node has been reporting a bad disk.
    private var unfitSince: [NodeID: Instant] = [:]
    var isMended = false
    /// Called once, when a node next begins to install a snapshot.
    var whenSnapshotInstalls: ((NodeID) -> Void)?
    /// Called once, when a node next asks for a later piece of a snapshot.
    var whenSnapshotContinues: ((NodeID) -> Void)?
    /// The leadership transfers of each group since the cluster was healed.
    private var handoverCounts: [UInt64: Int] = [:]
    private let simulator: Simulator
    private var clocks: [UInt64: GroupClock] = [:]
    /// The time of each group's latest entry.
    private var stamps: [UInt64: UInt64] = [:]

    /// A group's only replica doesn't wait for the date of a peer.
    private let mayLackDate: Bool

    init(_ plan: Plan, _ simulator: Simulator) {
        mayLackDate = plan.nodeCount == 1
        shards = ShardChecker(plan)
        dates = plan.hasWrongDates ? DateChecker() : nil
        self.simulator = simulator
    }

    func note(_ flaw: CheckFailure?) {
        if self.flaw == nil { self.flaw = flaw }
    }

    /// Rolls the checkers' records of a group back to a log index, from which the group continues.
    func setBack(_ group: UInt64, to index: LogIndex) {
        ledger.setBack(group, to: index)
        shards.setBack(group, to: index.rawValue)
        (clocks[group], stamps[group]) = (nil, nil)
    }

    /// The index of the group's last log entry that the checkers' reference model has applied, or
    /// zero.
    func indexExecuted(in group: UInt64) -> LogIndex {
        LogIndex(group == StateMachineFactory.control ? control.index : shards.indexes[group] ?? 0)
    }

    // MARK: Time

    /// Records that a replica of the group has applied an entry with this timestamp.
    func check(_ date: UInt64, _ context: DateContext, at index: UInt64, in group: UInt64) {
        let flaw = dates?.flaw(of: date, context, at: index, in: group, now: simulator.time)
        note(flaw.map { CheckFailure(.sweeps, $0) })
    }

    func passed(_ time: UInt64, in group: UInt64) {
        // Its stored answer would expire with the next command that has a date.
        if !mayLackDate, time < 86_400_000_000_000 {
            note(CheckFailure(.onceOnly, "group \(group) applies a command without a date"))
        }
        clocks[group, default: GroupClock()].note(time, at: simulator.time)
        stamps[group] = max(stamps[group] ?? 0, time)
    }

    /// While all nodes are down, nobody counts the time. It continues from the latest entries.
    func blackoutEnded() {
        clocks = stamps.mapValues { time in
            var clock = GroupClock()
            clock.note(time, at: simulator.time)
            return clock
        }
    }

    /// A lower bound of the group's current time. After its last entry, that time advances at no
    /// less than 7/8 of real time.
    func time(of group: UInt64) -> UInt64 {
        clocks[group]?.reading(date: nil, at: simulator.now) ?? 0
    }

    // MARK: Leaders

    func leads(_ node: NodeID, _ group: UInt64) {
        leading[group, default: []].insert(node)
        if leading[group]?.count ?? 0 > 1 { coverage.note(.twoLeaders) }
    }

    func leader(of group: UInt64) -> NodeID? { leading[group]?.min() }

    func hasLeader(_ group: UInt64) -> Bool { leading[group]?.count == 1 }

    func leadsNoMore(_ node: NodeID, _ group: UInt64) {
        leading[group]?.remove(node)
    }

    func disk(of node: NodeID, is state: Replication.DiskState) {
        unfitSince[node] = state == .well ? nil : unfitSince[node] ?? simulator.time
    }

    /// The time within which all nodes learn of a bad disk, or find the connection to its node
    /// dead.
    private static let newsDuration: Duration = .seconds(5)

    /// How often a group may change leaders after healing, while disks and members are still
    /// returning.
    private static let handoverCountMax = 5

    func handoverFlaw(of group: UInt64, from node: NodeID, to target: NodeID) -> CheckFailure? {
        if isMended { handoverCounts[group, default: 0] += 1 }
        if let count = handoverCounts[group], count > Self.handoverCountMax {
            return CheckFailure(
                .balance,
                "group \(group) has changed hands \(count) times since all faults were healed")
        }
        guard let since = unfitSince[target], simulator.time - since > Self.newsDuration else {
            return nil
        }
        return CheckFailure(
            .balance,
            "group \(group): member \(node) hands over to member \(target), whose disk has been "
                + "bad since \(since)")
    }

    /// A node has gone down.
    func ended(_ node: NodeID) {
        unfitSince[node] = nil
        for group in leading.keys.sorted() where leading[group]?.remove(node) != nil {
            coverage.note(.leaderCrashed)
        }
    }
}

/// A key-value state machine that reports each executed command to the checkers.
struct RecordingKeyValueMachine: StateMachine {
    private let map = OrderedMap()
    private let record: SharedCheckerState

    init(_ record: SharedCheckerState) {
        self.record = record
    }

    func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        record.note(record.ledger.executed(Array(operation), at: index))
        record.check(time, state.dateContext, at: index, in: state.group)
        return try map.apply(operation, index: index, time: time, to: &state)
    }

    func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
        -> [UInt8]
    {
        try map.answer(query, from: state)
    }
}
