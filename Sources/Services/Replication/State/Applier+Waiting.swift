internal import KeyValue
internal import World

/// Makes a query wait until its answer differs from the one that the caller already has.
package struct LongPollCondition: Sendable {
    /// The key of the state machine's row whose next write may change the answer.
    package let key: [UInt8]
    package let known: [UInt8]
    /// How long to wait. After that the unchanged answer is returned.
    package let patience: Duration

    package init(key: [UInt8], known: [UInt8], patience: Duration) {
        self.key = key
        self.known = known
        self.patience = patience
    }
}

/// A waiting query costs nothing until its row changes. The query is kept, and runs again each time
/// the row is written.
extension Applier {
    struct WaitingQuery: Sendable {
        let ticket: ReadTicket
        let query: [UInt8]
        let key: [UInt8]
        let known: KeyValueHash

        func hasChanged(_ answer: [UInt8]) -> Bool { known != WaitingQuery.hash(query, answer) }

        static func hash(_ query: [UInt8], _ answer: [UInt8]) -> KeyValueHash {
            unsafe KeyValueHash(query.span.bytes, answer.span.bytes)
        }
    }

    func answer(
        _ query: [UInt8], awaiting awaited: LongPollCondition?, for ticket: ReadTicket,
        of group: UInt64
    ) throws {
        let answer = try answer(query, of: group)
        guard let awaited, answer == awaited.known, groups[group] != nil else {
            return outcome.reports.append(.answered(ticket, answer))
        }
        let key = GroupKeys(group: group).key(.machine, awaited.key)
        groups[group]?.machine.state.watched.insert(key)
        waiting[group, default: []].append(
            WaitingQuery(
                ticket: ticket, query: query, key: key, known: WaitingQuery.hash(query, answer)))
    }

    /// Reruns the queries whose rows were written. Called after entries are applied.
    func answerWaiting(of group: UInt64) {
        guard waiting[group] != nil,
            let touched = groups[group]?.machine.state.takeTouched(), !touched.isEmpty
        else { return }
        answerWaiting(of: group) { waiting throws(StoreError) in
            guard touched.contains(waiting.key) else { return nil }
            let answer = try answer(waiting.query, of: group)
            return waiting.hasChanged(answer) ? answer : nil
        }
    }

    /// Answers a query whose wait has timed out.
    func endWaiting(_ ticket: ReadTicket, of group: UInt64) {
        answerWaiting(of: group) { waiting throws(StoreError) in
            waiting.ticket == ticket ? try answer(waiting.query, of: group) : nil
        }
    }

    private func answerWaiting(
        of group: UInt64, _ answer: (WaitingQuery) throws(StoreError) -> [UInt8]?
    ) {
        var left: [WaitingQuery] = []
        for waiting in waiting.removeValue(forKey: group) ?? [] {
            do throws(StoreError) {
                if let answer = try answer(waiting) {
                    outcome.reports.append(.answered(waiting.ticket, answer))
                } else {
                    left.append(waiting)
                }
            } catch {
                // The caller's retry will report the error.
                outcome.reports.append(.notAnswered(waiting.ticket))
            }
        }
        if !left.isEmpty { waiting[group] = left }
        groups[group]?.machine.state.watched = Set(left.map(\.key))
    }

    /// Refuses all waiting queries, because the state is being replaced or removed.
    func dropWaiting(of group: UInt64) {
        for waiting in waiting.removeValue(forKey: group) ?? [] {
            outcome.reports.append(.notAnswered(waiting.ticket))
        }
    }
}
