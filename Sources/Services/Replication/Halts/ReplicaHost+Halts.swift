package import Raft
internal import Schema
internal import World

/// Lets a cluster survive an entry that crashes the state machine.
///
/// After repeated crashes at one entry (`CrashLoopDetector`), the node starts with that replica
/// **halted**. A halted replica votes and replicates as usual, but applies nothing from that entry
/// on, and refuses requests. An operator then has the leader append a **decision** to skip the entry.
///
/// 1. The decision is in the group's log, so every replica gets it, however late.
/// 2. A replica that has the decision applies a refusal in place of the entry (`CommittedEntryGate`). The host
///    looks for decisions in all entries that it appends, and in the log that a new core starts with.
/// 3. A replica may reach the entry before it has the decision. If it crashes there, it is halted
///    until the decision arrives. If it survives, it is rebuilt when it applies the decision
///    (`SkippedEntries`). A read waits for the commit index, and so never sees that state.
/// 4. Exports of the log contain the refusal, so a restore never meets the entry.
extension ReplicaHost {
    package func haltedEntry(of group: UInt64) -> LogIndex? { gates[group]?.haltedAt }

    /// Sets up the holding back of committed entries for groups that are halted after repeated
    /// crashes. Called at startup, before Raft handles any input.
    func setUpGates(_ halts: [UInt64: LogIndex], _ decisions: [UInt64: [SkipEntryDecision]]) {
        for (group, decisions) in decisions { note(decisions, of: group) }
        for (group, index) in halts.sorted(by: { $0.key < $1.key }) {
            gates[group, default: CommittedEntryGate()].haltedAt = index
            tell(.halted(group: group, at: index))
        }
    }

    func note(_ decisions: [SkipEntryDecision], of group: UInt64) {
        if !decisions.isEmpty { gates[group, default: CommittedEntryGate()].decisions += decisions }
    }

    /// Queues newly committed entries for applying, except those that are held back because the
    /// group is halted or may skip an entry.
    func queueApplies(_ effects: Effects, of group: UInt64, _ slot: Group) {
        for write in effects.writes {
            for entry in write.entries {
                if let decision = SkipEntryDecision(entry) { note([decision], of: group) }
            }
        }
        guard var gate = gates.removeValue(forKey: group) else {
            for entries in effects.applies { stateQueue.append(.apply(group, entries)) }
            return
        }
        gate.waiting += effects.applies
        let released = gate.release(by: slot.core)
        if !released.isEmpty { stateQueue.append(.apply(group, released)) }
        // Drop the held-back entries, because the snapshot to install already covers them.
        for case .install in effects.snapshots { gate.waiting = [] }
        if let index = gate.haltedAt, index <= slot.core.applied {
            gate.haltedAt = nil
            tell(.resumed(group: group, after: index))
        }
        if gate.isNeeded { gates[group] = gate }
    }

    /// Proposes to skip an entry; `haltedEntry` shows the result. Callers check the other members
    /// first (`SkipSafetyCheck`). The call may be repeated.
    package func skipEntry(_ index: LogIndex, of group: UInt64) throws(RequestRefusal) {
        guard let gate = gates[group], gate.haltedAt == index, leads(group) else {
            throw .refused(
                reason: "node \(identity.node) does not lead group \(group), or is not halted at "
                    + "entry \(index); see `cairn admin status`")
        }
        guard !gate.decisions.contains(where: { $0.target == index }) else { return }
        var commands = [Command(kind: .skip, number: index.rawValue, version: entryVersion).bytes]
        stamp(&commands, of: group)
        step(group, .propose(ProposalID(nextNumber()), commands))
    }

    /// In an exported log, replaces each entry that an operator has skipped by a placeholder
    /// (invariant 4). Skips that were applied before this process started are recorded only in the
    /// state.
    func replaceSkipped(
        in log: ExportedLog, from first: LogIndex, of group: UInt64,
        whenDone: @escaping @Sendable (Result<ExportedLog, RequestRefusal>) -> Void
    ) {
        guard let state, !log.entries.isEmpty else { return whenDone(.success(log)) }
        let (lane, delay) = (lane, settings.tick * 4)
        stateLane.run {
            let replaced = state.assumeIsolated {
                $0.replacingSkipped(in: log, from: first, of: group)
            }
            lane.run {
                whenDone(
                    replaced.map { .success($0) } ?? .failure(.rebuilding(group, retryAfter: delay))
                )
            }
        }
    }
}
