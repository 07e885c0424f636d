/// Every event that the core can receive. Time advances only by `tick`, except for leases, which
/// also count `late`.
package enum Input: Hashable, Sendable {
    case tick
    /// The caller was paused and missed this many ticks. Leases count them; timeouts don't, because
    /// this member could not receive messages meanwhile. With `Settings.usesLeases` this input must
    /// come before all others.
    case late(ticks: Int)
    case receive(Message)

    // MARK: Callers

    /// Commands to append, all or none. The answer comes as `Effects.answers`.
    case propose(ProposalID, [[UInt8]])
    case changeMembership(ProposalID, MembershipPlan)
    /// Transfers leadership, to the best successor if nil. Ends with `Notice.transferEnded`.
    case transferLeadership(to: NodeID?)
    case read(ReadID)

    // MARK: Completions

    /// This write and all before it are durable.
    case persisted(WriteSequenceNumber)
    /// The term and vote of this write and all earlier writes are durable. The rest is not, because
    /// the disk has no space for it. So a member with a full disk can still vote and follow.
    case promised(WriteSequenceNumber)
    /// The state machine has applied all entries through this index.
    case applied(LogIndex)
    /// The state machine is durable through this index, so the log before it may be compacted.
    case flushed(LogIndex)
    /// Answers `Effects.logReads`; no entries if they can't be read any more.
    case logRead(LogRead, Entries)

    // MARK: Snapshots

    /// Answers `SnapshotStep.build`; the byte count is nil if it failed.
    case snapshotBuilt(LogIndex, byteCount: UInt64?)
    /// The built snapshot can't be read any more; another is built when one is needed.
    case snapshotLost(SnapshotID)
    /// The incoming snapshot is durable up to this many bytes.
    case snapshotStored(SnapshotID, byteCount: UInt64)
    /// Answers `SnapshotStep.install`.
    case snapshotInstalled(SnapshotID)

    // MARK: Environment

    /// The connection to this member broke. Messages in flight are lost, and its process may have
    /// died.
    case unreachable(NodeID)
    /// The result of the caller's disk probes, at any interval. The probe age is valid until the
    /// next report or the next completed write.
    case disk(DiskHealth)
    /// Sets the group's memory and disk limits. Without this input the settings apply.
    case share(GroupResourceBudget)
    /// Wakes a quiescent group, because its leader's node may have failed.
    case wake
    /// Campaign without waiting for the timeout. For tests and for operators.
    case campaign
    /// The operator gives up on a lost quorum. See `Replica+Recovery.swift`.
    case recover(RecoveryPlan)
}

/// Identifies a batch of commands at the member that it was proposed to. Never reused.
package struct ProposalID: Hashable, Sendable, ExpressibleByIntegerLiteral, CustomStringConvertible
{
    package let rawValue: UInt64
    package init(_ rawValue: UInt64) { self.rawValue = rawValue }
    package init(integerLiteral value: UInt64) { self.init(value) }
    package var description: String { "p\(rawValue)" }
}

/// Identifies a read, or a batch of reads, at the member that received it. Never reused.
package struct ReadID: Hashable, Sendable, ExpressibleByIntegerLiteral, CustomStringConvertible {
    package let rawValue: UInt64
    package init(_ rawValue: UInt64) { self.rawValue = rawValue }
    package init(integerLiteral value: UInt64) { self.init(value) }
    package var description: String { "r\(rawValue)" }
}

/// Numbers the writes since the core started. An index can be written, truncated and written again,
/// but a number is used once. So the completion of an old write is never mistaken for that of a
/// newer one.
package struct WriteSequenceNumber: Hashable, Comparable, Sendable, ExpressibleByIntegerLiteral,
    CustomStringConvertible
{
    package let rawValue: UInt64
    package init(_ rawValue: UInt64) { self.rawValue = rawValue }
    package init(integerLiteral value: UInt64) { self.init(value) }
    package static func < (left: WriteSequenceNumber, right: WriteSequenceNumber) -> Bool {
        left.rawValue < right.rawValue
    }
    package var next: WriteSequenceNumber { WriteSequenceNumber(rawValue + 1) }
    package var description: String { "w\(rawValue)" }
}

package struct DiskHealth: Hashable, Sendable {
    /// Ticks since the last probe that succeeded.
    package var probeAgeTicks: Int
    /// False when the disk is too full for a leader to accept proposals.
    package var takesWrites: Bool
    /// The disk works but had problems recently, so other members are preferred as leader.
    package var isOnProbation: Bool

    package init(probeAgeTicks: Int, takesWrites: Bool = true, isOnProbation: Bool = false) {
        self.probeAgeTicks = probeAgeTicks
        self.takesWrites = takesWrites
        self.isOnProbation = isOnProbation
    }
}

/// The members that continue without the lost ones. Built from the `Replica.recoveryReport` of
/// every survivor.
package struct RecoveryPlan: Hashable, Sendable {
    package let voters: [Member]
    /// The epoch to write: one above the highest that any survivor reports.
    package let epoch: UInt16

    package init(voters: [Member], epoch: UInt16) {
        self.voters = voters
        self.epoch = epoch
    }
}

/// A request to read entries that are no longer in memory.
package struct LogRead: Hashable, Sendable {
    package enum Purpose: Hashable, Sendable {
        case apply
        case send(to: NodeID)
    }
    package let purpose: Purpose
    package let first: LogIndex
    package let last: LogIndex
    /// The size limit for the result. The caller returns as many entries as fit, but at least one.
    package let byteCountMax: Int

    package init(purpose: Purpose, first: LogIndex, last: LogIndex, byteCountMax: Int) {
        self.purpose = purpose
        self.first = first
        self.last = last
        self.byteCountMax = byteCountMax
    }
}

extension LogRead: CustomStringConvertible {
    package var description: String {
        switch purpose {
        case .apply: "read \(first)…\(last) to apply"
        case .send(let id): "read \(first)…\(last) for \(id)"
        }
    }
}

extension Input: CustomStringConvertible {
    package var description: String {
        switch self {
        case .tick: "tick"
        case .late(let ticks): "late by \(ticks) ticks"
        case .receive(let message): "receive \(message)"
        case .propose(let id, let commands): "propose \(id) ×\(commands.count)"
        case .changeMembership(let id, let plan):
            "change \(id) on \(plan.plannedOn) to \(NodeSet(plan.voters.map(\.id)))"
        case .transferLeadership(let id): "transfer to \(id?.description ?? "the best")"
        case .read(let id): "read \(id)"
        case .persisted(let number): "persisted \(number)"
        case .promised(let number): "promised \(number)"
        case .applied(let index): "applied \(index)"
        case .flushed(let index): "flushed \(index)"
        case .logRead(let read, let entries): "\(read): \(entries.text)"
        case .snapshotBuilt(let index, let byteCount):
            "snapshot \(index) \(byteCount.map { "built, \($0) bytes" } ?? "failed")"
        case .snapshotLost(let id): "snapshot \(id) lost"
        case .snapshotStored(let id, let byteCount): "snapshot \(id) stored to \(byteCount)"
        case .snapshotInstalled(let id): "snapshot \(id) installed"
        case .unreachable(let id): "unreachable \(id)"
        case .disk(let health):
            "disk age \(health.probeAgeTicks)\(health.takesWrites ? "" : " full")"
        case .share(let share):
            "share kept \(share.keptByteCount) cached \(share.cachedByteCountMax) uncommitted "
                + "\(share.uncommittedByteCountMax) applying \(share.applyingByteCountMax)"
        case .wake: "wake"
        case .campaign: "campaign"
        case .recover(let plan):
            "recover epoch \(plan.epoch) with \(NodeSet(plan.voters.map(\.id)))"
        }
    }
}
