/// Commit and apply.
extension Replica {
    /// Commits the entries that are durable on a quorum (in joint consensus, of both the old and
    /// the new voters), but only up to an entry of the current term. An entry of an older term can
    /// be on a quorum and still be replaced (figure 8 of the Raft paper), so it is committed only
    /// along with the first entry of the current term.
    mutating func advanceCommit(_ effects: inout Effects) {
        let index = quorumDurable
        guard index > commit, log.term(at: index) == term else { return }
        moveCommit(to: index)
        leadership.noteCommitted(through: index)
        idleTicks = 0
    }

    /// The highest index that is durable on a quorum (in joint consensus, of both the old and the
    /// new voters). The leader counts its own completed writes, and acknowledgements from stores
    /// that the membership names.
    var quorumDurable: LogIndex {
        let membership = membership
        let own = log.durable
        let reached = membership.configuration.committedIndex { [peers, id] voter in
            if voter == id { return own }
            guard let peer = peers.first(where: { $0.id == voter }), peer.counts(in: membership)
            else { return .zero }
            return peer.match
        }
        return min(reached, log.last)
    }

    mutating func commitFollowing(_ index: LogIndex) {
        if index > commit { moveCommit(to: index) }
    }

    private mutating func moveCommit(to index: LogIndex) {
        commit = index
        proposals.noteCommitted(through: index)
    }

    // MARK: Apply

    /// Passes entries that are committed and locally durable to the state machine, up to a size
    /// limit. They must be durable, because the state must never get ahead of the log.
    mutating func handOut(_ effects: inout Effects) {
        guard incoming?.isInstalling != true, !awaitsLogReadToApply else { return }
        let limit = min(commit, log.durable)
        if isWitness {
            // A witness has nothing to apply, and no state that could fall behind the log.
            lacksState = lacksState || handedOut < limit
            handedOut = max(handedOut, limit)
            applied = max(applied, limit)
            if flushed < applied { flushed(applied, &effects) }
            return
        }
        guard !lacksState else {
            // A former witness lacks the state. It can only get it from a snapshot into an empty
            // store.
            if membership[id] != nil, !isRebuildNeeded { needRebuild(at: limit, &effects) }
            return
        }
        while handedOut < limit, applyingByteCount < share.applyingByteCountMax {
            let first = handedOut + 1
            guard first >= log.window.first else {
                awaitsLogReadToApply = true
                effects.logReads.append(
                    LogRead(
                        purpose: .apply, first: first, last: min(limit, log.window.first - 1),
                        byteCountMax: settings.messageByteCountMax))
                return
            }
            let (entries, byteCount) = log.window.entries(
                from: first, through: limit,
                byteCountMax: share.applyingByteCountMax - applyingByteCount)
            handOut(entries, byteCount: byteCount, &effects)
        }
    }

    private mutating func handOut(
        _ entries: Entries, byteCount: Int, _ effects: inout Effects
    ) {
        guard let last = entries.last?.index else { return }
        handedOut = last
        applying.append(ApplyingBatch(last: last, byteCount: byteCount))
        applyingByteCount += byteCount
        effects.applies.append(entries)
    }

    mutating func applied(_ index: LogIndex) {
        guard index <= handedOut else {
            return fail("\(index) is said to be applied, and \(handedOut) is the last handed out")
        }
        guard index > applied else { return }
        applied = index
        let done = applying.firstIndex { $0.last > index } ?? applying.count
        for batch in applying[..<done] { applyingByteCount -= batch.byteCount }
        applying.removeFirst(done)
    }

    mutating func logRead(_ read: LogRead, _ entries: Entries, _ effects: inout Effects) {
        switch read.purpose {
        case .send(let member): logReadToSend(read, to: member, entries, &effects)
        case .apply:
            guard awaitsLogReadToApply else { return }
            awaitsLogReadToApply = false
            guard read.first == handedOut + 1, incoming?.isInstalling != true else { return }
            guard isCurrent(entries, from: read.first), entries.count <= read.last - read.first + 1
            else {
                return fail("committed entries from \(read.first) on can't be read from the log")
            }
            handOut(entries, byteCount: entries.reduce(0) { $0 + $1.byteCount }, &effects)
        }
    }
}

extension Progress {
    /// Whether this peer's acknowledgements and responses count toward a quorum.
    func counts(in membership: Membership) -> Bool {
        membership.configuration.isVoter(id) && !isDistrusted(in: membership)
    }

    /// Whether the member lost its data, because its disk was wiped or rolled back.
    func isDistrusted(in membership: Membership) -> Bool {
        if isRolledBack { return true }
        guard let incarnation, let admitted = membership[id]?.incarnation else { return false }
        return incarnation != admitted
    }
}
