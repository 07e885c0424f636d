package import VirtualWorld

/// States that runs should reach now and then. A search that never reaches them proves little.
package enum RaftCoveragePoint: Int, CaseIterable, Sendable {
    case election
    case electionInJoint
    case electionOverConflict
    case leaderLostQuorum
    case leaderStalledDisk
    case leaderRemoved
    case transferDone
    case transferFailed
    case truncation
    case membershipTruncated
    case jointCommitted
    case promotion
    case distrust
    case damagedStart
    case wipedStart
    case crashWithWrites
    case compaction
    case snapshotInstalled
    case snapshotOverLongerLog
    case snapshotKeepsTail
    case snapshotAheadOfLogAtStart
    case readAtLeader
    case readAtFollower
    case readUnderLease
    case readRefused
    case proposalRefused
    case proposalOverloaded
    case proposalUnknown
    case logReadToSend
    case logReadToApply
    case quiet
    case woke
}

package typealias CoverageCounters = VirtualWorld.CoverageCounters<RaftCoveragePoint>
