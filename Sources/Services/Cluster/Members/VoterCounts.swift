/// A group's voters by their condition, as `cairn admin` and the administration page count them.
package struct VoterCounts {
    /// How many voters the group needs.
    package let quorum: Int
    package let hasQuorum: Bool
    /// How many more voters may fail.
    package let spareCount: Int

    /// A reachable voter is unreliable if its replica is halted, or its disk is bad.
    package init(voters: [UInt64], reachable: [UInt64], isUnreliable: (UInt64) -> Bool) {
        quorum = voters.count / 2 + 1
        hasQuorum = reachable.count >= quorum
        spareCount = max(0, reachable.count { !isUnreliable($0) } - quorum)
    }
}
