/// The follower's side of replication: the consistency check of the Raft paper's section 5.3, and
/// acknowledgements of what is durable.
extension Replica {
    /// Handles a message from this term's leader. Returns false if the message must be ignored.
    mutating func acceptLeader(_ message: Message, _ effects: inout Effects) -> Bool {
        guard termLeader == nil || termLeader == message.from else {
            fail("members \(termLeader ?? id) and \(message.from) both lead term \(term)")
            return false
        }
        termLeader = message.from
        if role != .follower || leader == nil {
            becomeFollower(term, leader: message.from, &effects)
        }
        electionElapsedTicks = 0
        leaderSilentTicks = 0
        restoreElectionTimeout()
        searchCount = 0
        if isQuiescent {
            isQuiescent = false
            effects.notices.append(.woke)
        }
        return true
    }

    // MARK: Appends

    mutating func follow(_ append: Append, of message: Message, _ effects: inout Effects) {
        guard isWellFormed(append, term: message.term) else { return }
        guard acceptLeader(message, &effects) else { return }
        // Nothing can be appended while the log is about to be replaced.
        guard incoming?.isInstalling != true, !isRebuildNeeded else { return }
        leaderRound = max(leaderRound, append.round)
        let end = append.previousIndex + append.entries.count
        if append.previousIndex <= commit {
            // The leader also has all entries that are committed here. So compare only the last
            // committed entry that the append covers.
            let overlap = min(end, commit)
            let theirs =
                overlap == append.previousIndex
                ? append.previousTerm : append.entries[at: overlap, of: append].term
            guard overlap < log.base.index || log.term(at: overlap) == theirs else {
                return diverged(at: overlap, theirs: theirs, &effects)
            }
            if isFenced, overlap < log.base.index {
                // After a recovery from quorum loss, the appointed leader may have a different
                // entry at a committed index. This member's state may then be wrong, and must be
                // rebuilt.
                return needRebuild(at: overlap, &effects)
            }
            if end <= commit {
                // The append is stale. The leader has every entry committed here, so continue from
                // there.
                verified = max(verified, isFenced ? overlap : commit)
                return scheduleAcknowledgement(for: append)
            }
        } else if !log.contains(append.previousIndex, append.previousTerm) {
            return reject(append)
        }
        store(append, from: max(append.previousIndex, commit), &effects)
        verified = max(verified, end)
        commitFollowing(min(append.commit, verified))
        scheduleAcknowledgement(for: append)
    }

    private func isWellFormed(_ append: Append, term: Term) -> Bool {
        // No real log is this long, and arithmetic on a peer's values must not trap.
        guard append.previousIndex.rawValue < .max / 2 else { return false }
        var index = append.previousIndex
        var last = append.previousTerm
        for entry in append.entries {
            index += 1
            guard entry.index == index, entry.term >= last else { return false }
            last = entry.term
        }
        return last <= term
    }

    /// Stores the new entries of the append after `known`, and replaces conflicting entries.
    private mutating func store(_ append: Append, from known: LogIndex, _ effects: inout Effects) {
        guard let last = append.entries.last, last.index > known else { return }
        // If index and term match, all earlier entries match too, and nothing is new.
        if log.contains(last.index, last.term) { return }
        var entries = append.entries.dropFirst(known - append.previousIndex)
        while let entry = entries.first, log.contains(entry.index, entry.term) {
            entries = entries.dropFirst()
        }
        guard let first = entries.first else { return }
        let membershipBefore = membershipIndex
        var truncateFrom: LogIndex?
        if first.index <= log.last {
            guard first.index > commit else {
                return fail("truncation from \(first.index), and \(commit) is committed")
            }
            truncateFrom = first.index
            log.truncate(from: first.index)
            verified = min(verified, first.index - 1)
        }
        log.append(entries)
        write(truncateFrom: truncateFrom, entries: entries, &effects)
        if membershipIndex != membershipBefore {
            effects.notices.append(.membershipChanged(membershipIndex))
        }
    }

    private mutating func diverged(
        at index: LogIndex, theirs: Term, _ effects: inout Effects
    ) {
        let ours = log.term(at: index) ?? .zero
        guard term.epoch > ours.epoch else {
            return fail("entry \(index) is committed with term \(ours), the leader's has \(theirs)")
        }
        // The operator's recovery dropped entries that this member had committed. Its state can't
        // be rolled back.
        needRebuild(at: index, &effects)
    }

    mutating func needRebuild(at index: LogIndex, _ effects: inout Effects) {
        isRebuildNeeded = true
        effects.notices.append(.rebuildNeeded(index))
    }

    // MARK: Heartbeats

    mutating func follow(_ heartbeat: Heartbeat, of message: Message, _ effects: inout Effects) {
        guard acceptLeader(message, &effects) else { return }
        // Ignore a heartbeat that a later one has overtaken.
        guard heartbeat.round >= leaderRound else { return }
        leaderRound = heartbeat.round
        commitFollowing(min(heartbeat.commit, verified))
        owesAcknowledgement = true
        if heartbeat.asksQuiescence { followIntoQuiescence(heartbeat, &effects) }
    }

    // MARK: Acknowledging

    /// Schedules an acknowledgement. An append that brings nothing new isn't acknowledged again;
    /// the next heartbeat is.
    private mutating func scheduleAcknowledgement(for append: Append) {
        let match = min(verified, log.durable)
        let told = LastAcknowledgement(match: match, round: leaderRound)
        if append.entries.isEmpty && acknowledged == told { return }
        // Entries that are being written are acknowledged once they are durable.
        if verified <= log.durable || match > acknowledged.match || append.entries.isEmpty {
            owesAcknowledgement = true
        }
    }

    private mutating func reject(_ append: Append) {
        let limit = min(append.previousIndex, log.last)
        let hint = log.terms.lastIndex(withTermAtMost: append.previousTerm, upTo: limit)
        rejectionOwed = Acknowledgement.Rejection(
            previousIndex: append.previousIndex, hintIndex: hint,
            hintTerm: log.term(at: hint) ?? log.base.term)
        owesAcknowledgement = true
    }

    func acknowledgement(rejection: Acknowledgement.Rejection?) -> Acknowledgement {
        Acknowledgement(
            round: leaderRound, match: min(verified, log.durable), received: verified,
            durable: log.durable, diskProbeAgeTicks: diskStallTicks, rejection: rejection)
    }

    /// Sends at most one acknowledgement per step. It names this term, so it waits until the term
    /// is durable.
    mutating func acknowledge(_ effects: inout Effects) {
        guard owesAcknowledgement, let leader, leader != id, isHardStateDurable else { return }
        let answer = acknowledgement(rejection: rejectionOwed)
        send(.acknowledge(answer), to: leader, &effects)
        acknowledged = LastAcknowledgement(match: answer.match, round: answer.round)
        owesAcknowledgement = false
        rejectionOwed = nil
    }
}

extension Entries {
    /// The entry at an index that the append covers.
    fileprivate subscript(at index: LogIndex, of append: Append) -> Entry {
        self[startIndex + (index - append.previousIndex) - 1]
    }
}
