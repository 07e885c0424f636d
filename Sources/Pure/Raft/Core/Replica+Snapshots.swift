/// Compaction, and snapshots for members that need compacted entries.
///
/// A snapshot travels outside of the core. Its receiver asks for one piece at a time, so the
/// transfer goes at the receiver's pace, resumes after a crash of either side, and can use any
/// member that has the snapshot. Compaction waits for it, up to a bound; the log doesn't.
struct IncomingSnapshot: Hashable, Sendable {
    var description: SnapshotDescription
    /// The member that is asked for the next piece of the snapshot.
    var source: NodeID
    var byteCountStored: UInt64
    /// Ticks since the last progress.
    var ticks = 0
    /// The snapshot is complete and is being installed.
    var isInstalling = false
}

struct BuiltSnapshot: Hashable, Sendable {
    let description: SnapshotDescription
    /// Ticks since the snapshot was last pulled or offered.
    var idleTicks = 0
}

extension Replica {
    // MARK: Compaction

    mutating func flushed(_ index: LogIndex, _ effects: inout Effects) {
        guard index <= applied else {
            return fail("\(index) is said to be flushed, and \(applied) is the last applied")
        }
        flushed = max(flushed, index)
        compact(&effects)
    }

    /// Whether the log should be compacted for its number of terms.
    package var hasManyTerms: Bool { log.terms.count > 2 * settings.keptTermCount }

    /// An estimate that is never too low.
    package func logByteCount(after index: LogIndex) -> Int { log.byteCount(after: index) }

    /// Compacts the log up to the flushed state. Some entries stay for followers that are a little
    /// behind, and more for reachable stragglers. On a full disk none stay, because nothing else
    /// frees space there.
    ///
    /// An idle group with many elections has few bytes but many terms. Stores list all terms, so
    /// these count as well.
    private mutating func compact(_ effects: inout Effects) {
        guard incoming?.isInstalling != true else { return }

        var kept = log.index(leaving: share.keptByteCount)
        if hasManyTerms { kept = max(kept, log.terms.index(leaving: settings.keptTermCount)) }
        let through = disk.takesWrites ? min(flushed, kept, stragglerIndex) : flushed
        guard through > log.base.index, let base = log.base(at: through) else { return }
        // Skip compactions that free too little to be worth a write.
        guard
            !disk.takesWrites || hasManyTerms
                || log.byteCount - log.byteCount(after: through) >= share.keptByteCount / 16
        else { return }
        log.compact(to: base)
        write(base: base, &effects)
    }

    /// The index through which the log can be compacted for reachable members, or must be because
    /// too much is kept for them.
    ///
    /// A member that receives a snapshot needs the entries after it. They have a bound of their
    /// own: with a shorter log, a busy group would compact past each snapshot before it is built,
    /// and would never have one to offer.
    private var stragglerIndex: LogIndex {
        guard role == .leader else { return .max }
        var needed = LogIndex.max
        var neededAfterSnapshot = LogIndex.max
        for peer in peers where peer.silentTicks < settings.electionTicks {
            if peer.mode != .snapshot {
                needed = min(needed, peer.match)
            } else if let index = buildingFrom ?? built?.description.id.index {
                neededAfterSnapshot = min(neededAfterSnapshot, index)
            }
        }
        return min(
            max(needed, log.index(leaving: settings.stragglerByteCountMax)),
            max(neededAfterSnapshot, log.index(leaving: settings.snapshotLogByteCountMax)))
    }

    // MARK: Sending snapshots

    /// Switches a peer to snapshot mode, because it needs an entry that is no longer available.
    mutating func needSnapshot(
        _ position: Int, reaching index: LogIndex, _ effects: inout Effects
    ) {
        peers[position].mode = .snapshot
        peers[position].snapshotFloor = max(index, log.base.index, 1)
        peers[position].awaitsLogRead = false
        peers[position].inflight.removeAll()
        peers[position].offerTicks = 0
        offerSnapshot(position, &effects)
    }

    private mutating func offerSnapshot(_ position: Int, _ effects: inout Effects) {
        if peers[position].isWitness {
            // A witness has no state to replace, and only needs to know where the log begins. The
            // base must list it as a witness, or it would expect the state.
            guard let base = log.base(at: applied),
                base.membership[peers[position].id]?.isWitness == true
            else { return }
            let description = SnapshotDescription(base: base, byteCount: 0)
            return send(.offerSnapshot(description), to: peers[position].id, &effects)
        }
        let floor = max(peers[position].snapshotFloor, log.base.index)
        if let built, built.description.id.index >= floor {
            self.built?.idleTicks = 0
            return send(.offerSnapshot(built.description), to: peers[position].id, &effects)
        }
        if buildingFrom == nil {
            buildingFrom = applied
            effects.snapshots.append(.build(atLeast: floor))
        }
    }

    mutating func snapshotBuilt(
        _ index: LogIndex, byteCount: UInt64?, _ effects: inout Effects
    ) {
        guard buildingFrom != nil else { return }
        buildingFrom = nil
        // The build has failed. The snapshot is built again when a member next needs it.
        guard let byteCount else { return }
        guard let base = log.base(at: index), index <= applied else {
            guard index < log.base.index else {
                return fail("a snapshot of \(index) was built, and \(applied) is applied")
            }
            // Drop the snapshot: the log was compacted past it during the build.
            return
        }
        if let built { effects.snapshots.append(.release(built.description.id)) }
        built = BuiltSnapshot(description: SnapshotDescription(base: base, byteCount: byteCount))
        guard role == .leader else { return }
        for position in peers.indices
        where peers[position].mode == .snapshot && !peers[position].isWitness {
            offerSnapshot(position, &effects)
        }
    }

    /// Forgets an unreadable snapshot, which would otherwise be offered forever.
    mutating func snapshotLost(_ id: SnapshotID) {
        if built?.description.id == id { built = nil }
    }

    /// Offers the snapshot to a follower again, because the offer may have been lost.
    mutating func tickOffer(_ position: Int, _ effects: inout Effects) {
        guard peers[position].mode == .snapshot else { return }
        peers[position].offerTicks += 1
        guard peers[position].offerTicks % settings.snapshotRetryTicks == 0,
            peers[position].silentTicks < settings.electionTicks
        else { return }
        offerSnapshot(position, &effects)
    }

    /// Any member that still has the snapshot serves it, not only the leader.
    mutating func servePull(
        _ id: SnapshotID, offset: UInt64, to member: NodeID, _ effects: inout Effects
    ) {
        guard let built, built.description.id == id, offset < built.description.byteCount else {
            return send(.missSnapshot(id), to: member, &effects)
        }
        self.built?.idleTicks = 0
        effects.snapshots.append(
            .send(
                id, to: member, offset: offset, byteCountMax: settings.snapshotPieceByteCountMax))
    }

    // MARK: Receiving snapshots

    /// The snapshot and offset of the next expected piece, if a snapshot is being received.
    package var awaitedPiece: (id: SnapshotID, offset: UInt64)? {
        guard let incoming, !incoming.isInstalling else { return nil }
        return (incoming.description.id, incoming.byteCountStored)
    }

    /// The bytes of the incoming snapshot that are still missing.
    package var awaitedByteCount: UInt64 {
        incoming.map { $0.description.byteCount - $0.byteCountStored } ?? 0
    }

    mutating func handleSnapshotOffer(
        _ snapshot: SnapshotDescription, of message: Message, _ effects: inout Effects
    ) {
        // Only the leader sends offers, so an offer counts as hearing the leader.
        guard snapshot.base.index.rawValue < .max / 2, acceptLeader(message, &effects),
            incoming?.isInstalling != true, !isRebuildNeeded
        else {
            return
        }
        // An empty snapshot is only a log position, which is valid only for witnesses.
        guard snapshot.byteCount > 0 || snapshot.base.membership[self.id]?.isWitness == true else {
            return
        }
        let id = snapshot.id
        if id.index <= commit || log.contains(id.index, id.term) {
            // The log already has the snapshot's last entry. The leader has applied it, so it is
            // committed.
            if log.contains(id.index, id.term) {
                verified = max(verified, id.index)
                commitFollowing(id.index)
            } else if !isFenced {
                verified = max(verified, commit)
            }
            owesAcknowledgement = true
            return
        }
        if let incoming {
            if incoming.description.id == id {
                self.incoming?.source = message.from
                return
            }
            // Let the current transfer finish while it makes progress. The log or another snapshot
            // supplies the rest.
            guard incoming.ticks >= 2 * settings.snapshotRetryTicks else { return }
            discardIncoming(&effects)
        }
        var byteCountStored: UInt64 = 0
        if let stored {
            self.stored = nil
            if stored.id == id {
                byteCountStored = min(stored.byteCount, snapshot.byteCount)
            } else {
                effects.snapshots.append(.discard(stored.id))
            }
        }
        incoming = IncomingSnapshot(
            description: snapshot, source: message.from, byteCountStored: byteCountStored)
        pullOrInstall(&effects)
    }

    private mutating func pullOrInstall(_ effects: inout Effects) {
        guard let incoming else { return }
        if incoming.byteCountStored >= incoming.description.byteCount {
            self.incoming?.isInstalling = true
            effects.snapshots.append(.install(incoming.description))
        } else {
            self.incoming?.ticks = 0
            send(
                .pullSnapshot(incoming.description.id, offset: incoming.byteCountStored),
                to: incoming.source, &effects)
        }
    }

    mutating func snapshotStored(
        _ id: SnapshotID, byteCount: UInt64, _ effects: inout Effects
    ) {
        guard let incoming, incoming.description.id == id, !incoming.isInstalling,
            byteCount > incoming.byteCountStored
        else { return }
        guard byteCount <= incoming.description.byteCount else {
            return fail("snapshot \(incoming.description) has \(byteCount) bytes stored")
        }
        guard id.index > commit else { return discardIncoming(&effects) }
        self.incoming?.byteCountStored = byteCount
        pullOrInstall(&effects)
    }

    mutating func missed(_ id: SnapshotID, _ effects: inout Effects) {
        guard let incoming, incoming.description.id == id, !incoming.isInstalling else { return }
        if let leader, leader != incoming.source, leader != self.id {
            self.incoming?.source = leader
            pullOrInstall(&effects)
        } else {
            // Abandon the incoming snapshot. The leader will offer another.
            discardIncoming(&effects)
        }
    }

    mutating func discardIncoming(_ effects: inout Effects) {
        guard let incoming else { return }
        self.incoming = nil
        effects.snapshots.append(.discard(incoming.description.id))
    }

    mutating func snapshotInstalled(_ id: SnapshotID, _ effects: inout Effects) {
        guard let incoming, incoming.description.id == id, incoming.isInstalling else { return }
        self.incoming = nil
        let base = incoming.description.base
        guard base.index > handedOut else {
            return fail("snapshot \(id) was installed under \(handedOut), which is handed out")
        }
        // If the log has an entry with that index and term, the entries after it stay valid.
        // Otherwise the log contradicts committed entries, also if it has the index with another
        // term.
        let keepsTail = log.contains(base.index, base.term)
        if !keepsTail, commit > base.index {
            return fail("snapshot \(id) replaces the log, and \(commit) is committed")
        }
        if keepsTail { log.compact(to: base) } else { log.replace(by: base) }
        commit = max(commit, base.index)
        handedOut = base.index
        applied = base.index
        flushed = base.index
        lacksState = incoming.description.byteCount == 0
        applying.removeAll(keepingCapacity: true)
        applyingByteCount = 0
        awaitsLogReadToApply = false
        verified = max(min(verified, log.last), base.index)
        proposals.noteCommitted(through: commit)
        write(base: base, truncateFrom: keepsTail ? nil : base.index + 1, &effects)
        effects.notices.append(.membershipChanged(membershipIndex))
        owesAcknowledgement = role == .follower
    }

    mutating func tickSnapshots(_ effects: inout Effects) {
        if let built {
            self.built?.idleTicks += 1
            if built.idleTicks >= settings.snapshotKeepTicks {
                self.built = nil
                effects.snapshots.append(.release(built.description.id))
            }
        }
        guard let incoming, !incoming.isInstalling else { return }
        if incoming.description.id.index <= commit { return discardIncoming(&effects) }
        self.incoming?.ticks += 1
        guard (incoming.ticks + 1) % settings.snapshotRetryTicks == 0 else { return }
        // If the source has been silent for long, ask the leader, which may have the snapshot too.
        let isLost = incoming.ticks >= settings.snapshotRetryTicks
        let source = isLost ? (leader ?? incoming.source) : incoming.source
        guard source != id else { return }
        self.incoming?.source = source
        send(
            .pullSnapshot(incoming.description.id, offset: incoming.byteCountStored), to: source,
            &effects)
    }
}
