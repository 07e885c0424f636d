@testable import Replication
import Raft
import Schema
import Testing
import World

@Suite struct PeerTests {
    let peer = Peer(endpoint: Endpoint(host: "b", port: 7000))

    static func append(commit: UInt64, _ entries: [LogEntry] = []) -> GroupMessage {
        let append = Schema.Append(
            previousIndex: 3, previousTerm: 1, commit: commit, round: 1, entries: entries)
        return GroupMessage(group: 7, incarnation: 1, term: 1, body: .append(append))
    }

    func say(_ message: GroupMessage) {
        if !peer.holdsBack(message, at: 100) { peer.enqueue(message) }
    }

    @Test func `a commit notification waits for the next append, which includes it`() {
        say(Self.append(commit: 4))
        #expect(peer.queued.isEmpty)
        let next = Self.append(commit: 4, [LogEntry(term: 1, kind: .empty, payload: [])])
        say(next)
        peer.enqueueCommits()
        #expect(peer.queued == [next])
    }

    @Test func `only the later of two commit notifications is sent`() {
        say(Self.append(commit: 4))
        say(Self.append(commit: 5))
        peer.enqueueCommits()
        #expect(peer.queued == [Self.append(commit: 5)])
    }

    @Test func `a commit notification is sent before a message that depends on it`() {
        let answer = GroupMessage(
            group: 7, incarnation: 1, term: 1,
            body: .readAnswer(Schema.ReadAnswer(attempt: 1, index: 4)))
        say(Self.append(commit: 4))
        say(answer)
        #expect(peer.queued == [Self.append(commit: 4), answer])
    }

    @Test func `a node that forwards commands is notified of a commit at once`() {
        peer.forwardedTick = 99
        say(Self.append(commit: 4))
        #expect(peer.queued == [Self.append(commit: 4)])
    }
}
