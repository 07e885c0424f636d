/// The queries that were handed to the state machine and aren't answered yet.
struct RunningQueries {
    private var reads: [ReadTicket: PendingRead] = [:]
    /// The deadlines of queries that wait for a changed answer, in ticks.
    private var deadlines: [ReadTicket: Int] = [:]

    var isEmpty: Bool { reads.isEmpty }

    subscript(ticket: ReadTicket) -> PendingRead? { reads[ticket] }

    /// The queries of a group, oldest first.
    func all(of group: UInt64) -> [(key: ReadTicket, value: PendingRead)] {
        reads.filter { $0.value.group == group }.sorted { $0.key.number < $1.key.number }
    }

    /// The waiting queries with their deadlines, oldest first.
    var waiting: [(key: ReadTicket, value: Int)] {
        deadlines.sorted { $0.key.number < $1.key.number }
    }

    mutating func add(_ read: PendingRead, as ticket: ReadTicket) { reads[ticket] = read }

    mutating func setDeadline(_ tick: Int?, of ticket: ReadTicket) { deadlines[ticket] = tick }

    @discardableResult
    mutating func remove(_ ticket: ReadTicket) -> PendingRead? {
        deadlines[ticket] = nil
        return reads.removeValue(forKey: ticket)
    }
}
