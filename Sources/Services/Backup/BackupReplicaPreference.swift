package import Schema

/// The members of each group, in the order in which a backup tries them.
///
/// Followers come first, because they have less to do. A group's first member holds its exported
/// state. To spread that load, a follower is preferred if it is first for fewer other groups.
package struct BackupReplicaPreference<Member: Hashable & Sendable>: Sendable {
    private var members: [UInt64: [Member]] = [:]

    /// Orders the members for one backup attempt. Each attempt, counted from 0, starts with a
    /// different member of each group.
    package init(_ candidates: [UInt64: [(leads: Bool, member: Member)]], attempt: Int) {
        var firstCounts: [Member: Int] = [:]
        for (group, candidates) in candidates.sorted(by: { $0.key < $1.key }) {
            let order = candidates.sorted {
                ($0.leads ? 1 : 0, firstCounts[$0.member] ?? 0)
                    < ($1.leads ? 1 : 0, firstCounts[$1.member] ?? 0)
            }.map(\.member)
            guard let first = order.first else { continue }
            firstCounts[first, default: 0] += 1
            let place = attempt % order.count
            members[group] = Array(order[place...] + order[..<place])
        }
    }

    /// The member that holds the group's exported state.
    package func first(of group: UInt64) -> Member? { members[group]?.first }

    /// Reads the log from the first member that still has it. A member that received a snapshot
    /// lacks the earlier log, and another member's log may be damaged. Nil if the group has no
    /// members.
    package func log(
        of group: UInt64, in order: ([Member]) -> [Member] = { $0 },
        _ ask: (Member) async throws -> ExportedLog
    ) async throws -> ExportedLog? {
        var log: ExportedLog?
        var failure: (any Error)?
        for member in order(members[group] ?? []) where log?.isReleased ?? true {
            do { log = try await ask(member) } catch { failure = error }
        }
        if log == nil, let failure { throw failure }
        return log
    }
}
