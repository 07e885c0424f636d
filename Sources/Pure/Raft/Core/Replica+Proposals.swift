/// Proposals that are not yet committed, and the answers to their proposers.
struct PendingProposals: Hashable, Sendable {
    /// Proposals that were appended here or at the leader, and are not yet committed.
    fileprivate var appended: [AppendedProposal] = []
    fileprivate struct AppendedProposal: Hashable, Sendable {
        let id: ProposalID
        let last: LogIndex
    }

    /// Proposals that were forwarded to the leader and are not yet answered.
    fileprivate var forwarded: [ForwardedProposal] = []
    fileprivate struct ForwardedProposal: Hashable, Sendable {
        let id: ProposalID
        let count: Int
        var ticks = 0
    }

    /// Whether a forwarded proposal is still unanswered. It fails after a number of ticks.
    var awaitsAnswers: Bool { !forwarded.isEmpty }

    mutating func noteCommitted(through index: LogIndex) {
        // Usually all or a long prefix is removed, so one shift is enough.
        let kept = appended.firstIndex { $0.last > index } ?? appended.count
        if kept > 0 { appended.removeFirst(kept) }
    }
}

extension Replica {
    // MARK: At the leader

    mutating func propose(
        _ id: ProposalID, _ commands: [[UInt8]], _ effects: inout Effects
    ) {
        if role != .leader { return forward(id, commands, &effects) }
        let outcome = admit(commands, &effects)
        if case .appended = outcome { noteAppended(id) }
        effects.answers.append(ProposalAnswer(id: id, outcome: outcome))
    }

    /// Appends all of the commands or none.
    private mutating func admit(
        _ commands: [[UInt8]], _ effects: inout Effects
    ) -> ProposalOutcome {
        if let target = leadership.transfer?.target {
            return .refused(.transferring(to: target))
        }
        guard !commands.isEmpty else { return .refused(.emptyBatch) }
        guard disk.takesWrites else { return .refused(.diskFull) }
        var byteCount = 0
        for command in commands {
            guard command.count <= settings.commandByteCountMax else {
                return .refused(
                    .tooLarge(
                        byteCount: command.count, byteCountMax: settings.commandByteCountMax))
            }
            byteCount += command.count + Entry.overheadByteCount
        }
        let limit = share.uncommittedByteCountMax
        guard byteCount <= limit else {
            return .refused(.tooLarge(byteCount: byteCount, byteCountMax: limit))
        }
        guard byteCount <= limit - leadership.uncommittedByteCount else {
            return .refused(
                .overloaded(
                    uncommittedByteCount: leadership.uncommittedByteCount, byteCountMax: limit))
        }
        if isQuiescent { wake(&effects) }
        let first = log.last + 1
        var entries: [Entry] = []
        entries.reserveCapacity(commands.count)
        var index = log.last
        for command in commands {
            index += 1
            entries.append(Entry(index: index, term: term, payload: .command(command)))
        }
        append(entries[...], &effects)
        return .appended(first, term)
    }

    /// Appends an entry that the leader itself creates. No limit applies, because such entries are
    /// rare.
    mutating func appendOwn(_ payload: Payload, _ effects: inout Effects) {
        append([Entry(index: log.last + 1, term: term, payload: payload)], &effects)
    }

    private mutating func append(_ entries: Entries, _ effects: inout Effects) {
        let byteCount = log.append(entries)
        leadership.noteUncommitted(through: log.last, byteCount: byteCount)
        write(entries: entries, &effects)
        idleTicks = 0
    }

    mutating func noteAppended(_ id: ProposalID) {
        proposals.appended.append(PendingProposals.AppendedProposal(id: id, last: log.last))
    }

    mutating func proposeForwarded(
        _ id: ProposalID, _ commands: [[UInt8]], from member: NodeID, _ effects: inout Effects
    ) {
        let outcome =
            role == .leader
            ? admit(commands, &effects) : .refused(.notLeader(leader: leader))
        send(.proposalAnswer(id, outcome), to: member, &effects)
    }

    // MARK: At a follower

    private mutating func forward(
        _ id: ProposalID, _ commands: [[UInt8]], _ effects: inout Effects
    ) {
        func refuse(_ refusal: Refusal) {
            effects.answers.append(ProposalAnswer(id: id, outcome: .refused(refusal)))
        }
        guard let leader else { return refuse(.notLeader(leader: nil)) }
        guard proposals.forwarded.count < settings.forwardedProposalCountMax else {
            return refuse(.tooManyForwarded(countMax: settings.forwardedProposalCountMax))
        }
        let byteCount = commands.reduce(0) { $0 + $1.count + Entry.overheadByteCount }
        guard byteCount <= settings.messageByteCountMax else {
            return refuse(
                .tooLarge(byteCount: byteCount, byteCountMax: settings.messageByteCountMax))
        }
        if isQuiescent { wake(&effects) }
        proposals.forwarded.append(
            PendingProposals.ForwardedProposal(id: id, count: commands.count))
        send(.propose(id, commands), to: leader, &effects)
    }

    mutating func proposalAnswered(
        _ id: ProposalID, _ outcome: ProposalOutcome, _ effects: inout Effects
    ) {
        guard let position = proposals.forwarded.firstIndex(where: { $0.id == id }) else { return }
        let forwarded = proposals.forwarded.remove(at: position)
        if case .appended(let first, _) = outcome {
            let last = first + forwarded.count - 1
            guard last > commit else {
                // Answer "unknown", because the entry may have gone to the state machine before
                // this member learned its index.
                effects.answers.append(ProposalAnswer(id: id, outcome: .unknown))
                return
            }
            let later = proposals.appended.firstIndex { $0.last > last }
            proposals.appended.insert(
                PendingProposals.AppendedProposal(id: id, last: last),
                at: later ?? proposals.appended.endIndex)
        }
        effects.answers.append(ProposalAnswer(id: id, outcome: outcome))
    }

    mutating func tickProposals(_ effects: inout Effects) {
        guard !proposals.forwarded.isEmpty else { return }
        for position in proposals.forwarded.indices { proposals.forwarded[position].ticks += 1 }
        let limit = settings.electionTicks
        while let first = proposals.forwarded.first, first.ticks >= limit {
            effects.answers.append(ProposalAnswer(id: first.id, outcome: .unknown))
            proposals.forwarded.removeFirst()
        }
    }

    /// Fails pending proposals when the leadership that accepted them ends. Committed proposals are
    /// answered by being applied. A later leader may or may not commit the rest.
    mutating func loseProposals(_ effects: inout Effects) {
        for lost in proposals.appended {
            effects.answers.append(ProposalAnswer(id: lost.id, outcome: .unknown))
        }
        for lost in proposals.forwarded {
            effects.answers.append(ProposalAnswer(id: lost.id, outcome: .unknown))
        }
        proposals.appended.removeAll(keepingCapacity: true)
        proposals.forwarded.removeAll(keepingCapacity: true)
    }
}
