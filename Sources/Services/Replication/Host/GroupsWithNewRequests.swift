/// Tracks which groups have received requests since the host last processed a batch.
struct GroupsWithNewRequests {
    private var groups: Set<UInt64> = []
    /// The total size of the new commands.
    private(set) var byteCount = 0

    var isEmpty: Bool { groups.isEmpty }

    mutating func addCommand(to group: UInt64, byteCount: Int) {
        groups.insert(group)
        self.byteCount += byteCount
    }

    mutating func addQuery(to group: UInt64) { groups.insert(group) }

    /// Returns the groups with new requests in ascending order, and resets the record.
    mutating func takeGroups() -> [UInt64] {
        defer { groups.removeAll(keepingCapacity: true) }
        byteCount = 0
        return groups.sorted()
    }
}
