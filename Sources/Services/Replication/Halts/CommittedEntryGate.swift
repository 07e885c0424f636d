internal import Raft

/// An operator's decision to skip a log entry that crashes the state machine. The decision is
/// itself a later entry of the same log.
struct SkipEntryDecision: Equatable, Sendable {
    let target: LogIndex
    let index: LogIndex
    let term: Term

    /// Decodes an operator's decision to skip a log entry. Returns nil for any other kind of entry.
    init?(_ entry: Entry) {
        guard case .command(let bytes) = entry.payload, let target = Command.skipTarget(of: bytes)
        else { return nil }
        self.target = LogIndex(target)
        index = entry.index
        term = entry.term
    }
}

/// Holds back committed entries on their way to the applier. A group has a gate only while it is
/// halted, or while its log has a decision about an entry that isn't applied yet.
///
/// 1. Entries leave in order.
/// 2. An entry with a committed decision leaves as a refusal (`Command.skipping`).
/// 3. An entry with an uncommitted decision waits until that is committed or truncated.
/// 4. The entry at which the group is halted waits for a decision.
///
/// The core limits the bytes that are handed out and not applied, and so limits the waiting entries.
struct CommittedEntryGate {
    var haltedAt: LogIndex?
    var decisions: [SkipEntryDecision] = []
    var waiting: [Entries] = []

    var isNeeded: Bool { haltedAt != nil || !decisions.isEmpty || !waiting.isEmpty }

    /// Removes and returns the entries that may be applied now.
    mutating func release(by core: Replica) -> Entries {
        decisions.removeAll { $0.target <= core.applied || core.term(at: $0.index) != $0.term }
        var released: Entries = []
        while !waiting.isEmpty {
            while let first = waiting[0].first {
                guard let entry = pass(first, commit: core.commit) else { return released }
                released.append(entry)
                waiting[0].removeFirst()
            }
            waiting.removeFirst()
        }
        return released
    }

    private func pass(_ entry: Entry, commit: LogIndex) -> Entry? {
        let decided = decisions.lazy.filter { $0.target == entry.index }.map(\.index).min()
        guard decided != nil || entry.index == haltedAt, case .command(let bytes) = entry.payload,
            let refusal = Command.skipping(bytes)
        else { return entry }
        guard let decided, decided <= commit else { return nil }
        return Entry(index: entry.index, term: entry.term, payload: .command(refusal))
    }
}

extension LogWriter {
    func decisions(_ restarts: [UInt64: InitialState]) throws -> [UInt64: [SkipEntryDecision]] {
        var found: [UInt64: [SkipEntryDecision]] = [:]
        for (group, restart) in restarts.sorted(by: { $0.key < $1.key }) {
            found[group] = try decisions(of: group, restart)
        }
        return found
    }

    /// Finds the decisions to skip an entry in the part of a group's log that is still to be
    /// applied. Damaged entries are fetched from the leader again, and are checked then.
    func decisions(of group: UInt64, _ restart: InitialState) throws -> [SkipEntryDecision] {
        var decisions: [SkipEntryDecision] = []
        var next = max(restart.applied.index, restart.base.index) + 1
        while next <= restart.lastIndex {
            let part = LogRead(
                purpose: .apply, first: next, last: restart.lastIndex, byteCountMax: 1 << 20)
            let entries = try read(part, of: group).entries
            guard let last = entries.last else { break }
            decisions += entries.compactMap { SkipEntryDecision($0) }
            next = last.index + 1
        }
        return decisions
    }
}
