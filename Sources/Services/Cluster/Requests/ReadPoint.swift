package import Replication
internal import World

/// The proof that a local replica has passed a read barrier. A query of that replica reflects every
/// write that was acknowledged before the barrier began.
///
/// It serves only the request that waited for it. A later request could miss newer writes.
package struct ReadPoint: Sendable {
    let group: UInt64
    /// The replica's state when it had passed the barrier.
    package let version: StateVersion
    /// The cluster's date at that moment, in nanoseconds since 1970.
    let time: UInt64
    let passedAt: Instant
    /// For the control group: the index since which only logins have been applied.
    var rightsSince: UInt64?

    /// Whether all tokens of an earlier state still have the rights that they had then.
    package func hasRights(of earlier: StateVersion) -> Bool {
        earlier.isBetween(rightsSince ?? version.index, and: version)
    }
}

/// The result of waiting for two groups at once. A point is nil if this node couldn't provide it.
package struct ReadPoints: Sendable {
    package internal(set) var control: ReadPoint?
    package internal(set) var shard: ReadPoint?
}
