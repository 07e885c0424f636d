/// Counts a node's traffic with its peers, for metrics.
struct TrafficCounters {
    /// The frames sent to peers, and the Raft messages in them.
    private(set) var sentRoundCount = 0
    private(set) var sentMessageCount = 0
    private(set) var byteCountSent = 0
    private(set) var byteCountReceived = 0
    private(set) var rejectedConnectionCount = 0

    mutating func sentRound(messageCount: Int) {
        sentRoundCount += 1
        sentMessageCount += messageCount
    }

    mutating func sent(byteCount: Int) { byteCountSent += byteCount }

    mutating func received(byteCount: Int) { byteCountReceived += byteCount }

    mutating func rejectedConnection() { rejectedConnectionCount += 1 }
}
