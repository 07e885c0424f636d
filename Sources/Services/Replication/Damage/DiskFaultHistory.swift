package import Raft
internal import Schema

/// The current and recent health of a node's disk. It is reported to peers, which avoid the node
/// unless the disk is healthy.
package enum DiskState: Equatable, Sendable, CustomStringConvertible {
    case well
    /// The disk stalls, or did so recently.
    case slow
    /// The disk has no space now.
    case full
    /// A recent read returned different data than was written.
    case damaged

    package var description: String {
        switch self {
        case .well: "is healthy again"
        case .slow:
            "stalls; check the disk's errors and load"
        case .full:
            "is full: the node rejects writes; free space, or move the data folder to a larger disk"
        case .damaged:
            "has lost written data; replace the disk, or check its cables and the machine's memory"
        }
    }
}

/// Tracks the recent faults of a node's disk.
///
/// A disk that stalls will usually stall again, and looks healthy in between. So after each fault
/// the disk is on probation, and counts as bad until that ends. A new fault during or soon after
/// the probation doubles the next one. A restart clears the record.
package struct DiskFaultHistory: Sendable {
    /// The lengths of the first and of the longest period in which a disk counts as bad after a
    /// fault.
    private let probationTicks: ClosedRange<Int>
    private var state = DiskState.well
    private var isTroubled = false
    /// The length and the end of the last period in which the disk counted as bad after a fault.
    /// The end is postponed while the fault lasts.
    private var lengthTicks = 0
    private var endTick = 0

    package init(probationTicks: ClosedRange<Int>) {
        self.probationTicks = probationTicks
    }

    /// Call this on every tick with the current fault, if any.
    package mutating func note(_ trouble: DiskState?, at tick: Int) {
        defer { isTroubled = trouble != nil }
        guard let trouble else { return }
        if !isTroubled {
            let isRepeated = lengthTicks > 0 && tick < endTick + lengthTicks
            lengthTicks =
                isRepeated
                ? min(2 * lengthTicks, probationTicks.upperBound) : probationTicks.lowerBound
        }
        state = trouble
        endTick = tick + lengthTicks
    }

    package func state(at tick: Int) -> DiskState { tick < endTick ? state : .well }
}

extension DiskState {
    init(_ wire: Schema.DiskState?) {
        self =
            switch wire {
            case .well, nil: .well
            case .slow: .slow
            case .full: .full
            case .damaged: .damaged
            }
    }

    var wire: Schema.DiskState? {
        switch self {
        case .well: nil
        case .slow: .slow
        case .full: .full
        case .damaged: .damaged
        }
    }
}

extension ReplicaHost {
    /// False if the disk is too full for another entry. The node then leaves leadership to other
    /// nodes where possible.
    var takesWrites: Bool { !logQueue.isFull && !stateQueue.isFull && !stateFlush.isFull }

    /// The journal has been busy with one batch for too long.
    var isDiskStalled: Bool {
        guard let busyTicks = logQueue.busyTicks(at: tick) else { return false }
        return busyTicks >= settings.raft.diskStallTicks
    }

    /// Whether the journal has been stalled for so long that requests time out.
    package var isDiskHanging: Bool { logQueue.busyTicks(at: tick) ?? 0 >= settings.requestTicks }

    /// Updates and reports the disk's state. Called on every tick.
    func checkDisk() -> DiskHealth {
        if disk.update(isStalled: isDiskStalled, isFull: !takesWrites, at: tick) {
            tell(.diskIs(disk.reported))
        }
        return DiskHealth(
            probeAgeTicks: logQueue.busyTicks(at: tick) ?? 0, takesWrites: takesWrites,
            isOnProbation: disk.isOnProbation(at: tick))
    }

    /// Peers that report a bad disk.
    var unfitPeers: NodeSet {
        NodeSet(peers.filter { $0.value.disk != .well }.keys)
    }

    /// The nodes that report a bad disk, including this one.
    package var unfitNodes: NodeSet {
        disk.reported == .well ? unfitPeers : unfitPeers.union([identity.node])
    }
}
