/// Members whose disk was wiped or rolled back.
///
/// A **wiped** disk has a new incarnation. The membership names the admitted incarnation, so votes
/// and acknowledgements from a wiped disk never count.
///
/// A **rolled back** disk has the old incarnation. The leader notices that the member answers a
/// heartbeat with less than it had acknowledged before that heartbeat was sent. No other member can
/// notice this, not even the affected one. A rollback while the leader fails counts as two failures
/// at once.
///
/// In both cases the leader makes the member a learner. It becomes a voter again when it has caught
/// up.
extension Replica {
    /// Checks the incarnation in an answer. If the peer has a new store, its progress is reset.
    mutating func checkIncarnation(
        of position: Int, _ incarnation: Incarnation, _ effects: inout Effects
    ) {
        guard peers[position].incarnation != incarnation else { return }
        let isReplaced = peers[position].incarnation != nil
        peers[position].incarnation = incarnation
        guard isReplaced else { return }
        peers[position].restart(from: log.last + 1)
        distrusts(position, &effects)
    }

    mutating func noteRollback(
        _ position: Int, durable: LogIndex, _ effects: inout Effects
    ) {
        peers[position].isRolledBack = configuration.isVoter(peers[position].id)
        peers[position].restart(from: min(durable, log.last) + 1)
        distrusts(position, &effects)
    }

    private mutating func distrusts(_ position: Int, _ effects: inout Effects) {
        guard peers[position].isDistrusted(in: membership) else { return }
        effects.notices.append(.memberDistrusted(peers[position].id))
        leadership.checksMembership = true
    }
}
