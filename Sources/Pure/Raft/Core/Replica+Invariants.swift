/// The invariant checks that run after every step. They are a few comparisons, cheap enough for
/// release builds.
///
/// The other invariants are checked elsewhere. Invariant 2 (one leader per term) is checked when a
/// leader is heard. Invariant 3 (no committed entry is truncated) is checked when the log is
/// truncated or replaced. Invariant 6 (one membership change in flight) is checked when a
/// membership is appended. `advanceCommit` implements invariant 5 (the commit rule) directly.
extension Replica {
    mutating func checkInvariants() {
        if term < termBefore { fail("the term went back from \(termBefore)") }
        if commit < commitBefore { fail("commit went back from \(commitBefore) to \(commit)") }
        if applied > handedOut { fail("\(applied) is applied, only \(handedOut) handed out") }
        if handedOut > commit { fail("\(handedOut) is handed out, only \(commit) committed") }
        if handedOut > log.durable {
            fail("\(handedOut) is handed out, only \(log.durable) durable")
        }
        if commit > log.last { fail("\(commit) is committed, the log ends at \(log.last)") }
        if log.durable > log.last { fail("\(log.durable) is durable, the log ends at \(log.last)") }
        if log.base.index > handedOut {
            fail("the log begins after \(log.base.index), not applied")
        }
        if verified > log.last { fail("\(verified) is verified, the log ends at \(log.last)") }
        if log.durable < log.window.first - 1 {
            fail("\(log.window.first - 1) left memory, only \(log.durable) is durable")
        }
        if role == .leader {
            if leader != id { fail("leads and follows \(leader?.description ?? "nobody")") }
            for peer in peers where peer.match >= peer.next || peer.match > log.last {
                fail("progress is inconsistent: \(peer)")
            }
        }
        termBefore = term
        commitBefore = commit
    }
}

extension Replica: CustomStringConvertible {
    /// A summary of the replica's state in a few lines, for scripts, logs and failure reports.
    package var description: String {
        var lines = [
            "\(id) \(role) term \(term) vote \(vote?.description ?? "none") "
                + "leader \(leader?.description ?? "none") log \(log.base.index)<…\(log.last) "
                + "durable \(log.durable) commit \(commit) applied \(applied)"
                + (isQuiescent ? " quiet" : "") + (abstains ? " abstains" : ""),
            "  at \(membershipIndex): \(membership)",
        ]
        lines += peers.map { "  \($0)" }
        if let violation { lines.append("  violation: \(violation)") }
        return lines.joined(separator: "\n")
    }
}
