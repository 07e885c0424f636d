package import Schema

extension NodeStatus {
    /// Whether the group can rely on this node for its quorum. A replica that is halted, or on a bad
    /// disk, still answers. But it may be unable to store or apply the next entry.
    package func isReliable(in group: UInt64) -> Bool {
        disk == .well && groups.contains { $0.group == group && $0.haltedAt == nil }
    }
}
