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
    mutating func meetStore(
        of place: Int, _ incarnation: Incarnation, _ effects: inout Effects
    ) {
        guard peers[place].incarnation != incarnation else { return }
        let isReplaced = peers[place].incarnation != nil
        peers[place].incarnation = incarnation
        guard isReplaced else { return }
        peers[place].restart(from: log.last + 1)
        distrusts(place, &effects)
    }

    mutating func noteRollback(
        _ place: Int, durable: LogIndex, _ effects: inout Effects
    ) {
        peers[place].isRolledBack = configuration.isVoter(peers[place].id)
        peers[place].restart(from: min(durable, log.last) + 1)
        distrusts(place, &effects)
    }

    private mutating func distrusts(_ place: Int, _ effects: inout Effects) {
        guard peers[place].isDistrusted(in: membership) else { return }
        effects.notices.append(.memberDistrusted(peers[place].id))
        leadership.checksMembership = true
    }
}
