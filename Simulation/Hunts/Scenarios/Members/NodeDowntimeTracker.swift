internal import World

/// Tracks which nodes were present all the time, or absent only briefly.
struct NodeDowntimeTracker {
    private var awaySince: [UInt64: Instant] = [:]
    private var steadySince: [UInt64: Instant] = [:]

    /// The limit for a short absence. Within it, the node doesn't count as lost and its connections
    /// don't time out.
    private static let shortDuration: Duration = .seconds(2)
    /// How long a node's absence is remembered: longer than any membership change that it may have
    /// triggered.
    private static let memory: Duration = .seconds(10)

    mutating func note(_ node: UInt64, isHere: Bool, isFit: Bool, at now: Instant) {
        let since = isHere ? nil : awaySince[node] ?? now
        awaySince[node] = since
        let isSteady = isFit && since.map { now - $0 < Self.shortDuration } ?? true
        steadySince[node] = isSteady ? steadySince[node] ?? now : nil
    }

    func isSteady(_ node: UInt64, at now: Instant) -> Bool {
        steadySince[node].map { now - $0 >= Self.memory } ?? false
    }
}
