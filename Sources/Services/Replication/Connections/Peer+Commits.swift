internal import Schema
internal import World

/// Delays messages that only advance a commit index. The group's next append carries the index too,
/// and under load follows soon. So they wait for it, at most `commitDelay`, and followers wake up
/// once instead of twice per entry.
///
/// A peer that forwards commands gets them at once, because its callers wait. Any other message of
/// the group is sent after the delayed one, so a read that is ready finds the entries that it must
/// reflect.
extension Peer {
    /// How long a peer counts as forwarding after its last forwarded command.
    private static let forwardingTicks = 20

    /// Delays a message that only advances a commit index, and returns whether it did. The message
    /// replaces the group's earlier delayed message.
    func holdsBack(_ message: GroupMessage, at tick: Int) -> Bool {
        let held = commits.removeValue(forKey: message.group)
        guard case .append(let append) = message.body else {
            if let held { enqueue(held) }
            return false
        }
        guard append.entries.isEmpty, tick - forwardedTick > Self.forwardingTicks else {
            return false
        }
        commits[message.group] = message
        return true
    }

    func enqueue(_ message: GroupMessage) {
        queued.append(message)
        byteCountQueued += message.estimatedByteCount
    }

    /// Queues the held messages, when other messages go to the peer or `commitDelay` has passed.
    func enqueueCommits() {
        for (_, message) in commits.sorted(by: { $0.key < $1.key }) { enqueue(message) }
        commits.removeAll(keepingCapacity: true)
    }
}

extension ReplicaHost {
    func commitsAreDue() {
        commitTimer.fired()
        // Usually no delayed commit notification is left, because they went out with other
        // messages.
        guard !hasFailed, peers.values.contains(where: { !$0.commits.isEmpty }) else { return }
        for peer in peers.values { peer.enqueueCommits() }
        scheduleRound()
    }
}
