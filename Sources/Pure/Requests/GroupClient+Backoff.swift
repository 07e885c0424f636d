internal import Schema

/// Unavailable groups, unresponsive nodes, and timers.
extension GroupClient {
    /// How long a node may report no leader before the client tries the next node. This is longer
    /// than an election.
    static let leaderlessMax = Duration.milliseconds(1500)

    /// Holds back a group's requests until the next attempt (rule 3).
    mutating func hold(_ group: UInt64, _ failure: Failure) {
        let tryCount = groups[group]?.backoff.map { $0.tryCount + 1 } ?? 0
        if tryCount == 0 { groupsInBackoff.append(group) }
        let delay = delay(after: failure, tryCount: tryCount)
        groups[group]?.backoff = GroupRequestQueue.Backoff(
            failure: failure, since: now, until: now + delay, tryCount: tryCount)
    }

    /// Switches the request's group to the next node (rule 4).
    mutating func leave(
        _ pending: PendingRequest, _ failure: Failure, into effects: inout Effects
    ) {
        // Another request may have switched the node already.
        guard let group = groups[pending.group], group.node == pending.node else { return }
        effects.nodesLeft.append(group.node)
        groups[pending.group]?.node = (group.node + 1) % settings.nodeCount
        groups[pending.group]?.leftCount += 1
        if (group.leftCount + 1) % settings.nodeCount == 0 {
            // No node serves the group.
            hold(pending.group, failure)
            if hasDriveRequests(pending.group) { readSlots(into: &effects) }
        } else {
            groups[pending.group]?.backoff?.since = now
            groups[pending.group]?.backoff?.until = now
        }
    }

    /// Whether requests for drives wait for this group, including commands that wait for a session.
    private func hasDriveRequests(_ group: UInt64) -> Bool {
        requests.values.contains { pending in
            guard pending.group == group, case .drive = pending.request.target else { return false }
            return true
        }
    }

    /// The delay before a retry. It grows slowly, because an election takes a few tries. It has
    /// jitter, because all clients that wait for one leader were refused together.
    mutating func delay(after failure: Failure, tryCount: Int) -> Duration {
        let first = min(failure.retryAfter ?? 20_000_000, 60_000_000_000)
        let nanoseconds = max(first, min(first * UInt64(1 + tryCount / 4), 1_000_000_000))
        seed = seed &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        // Round to whole nanoseconds, because a clock with that resolution would never reach a
        // fraction.
        return .nanoseconds(Int64(nanoseconds / 2 + (nanoseconds * (seed >> 48)) >> 17))
    }

    // MARK: Connections

    mutating func linked(_ node: Int, into effects: inout Effects) {
        unlinked.remove(node)
        for group in groups.keys.sorted() where groups[group]?.node == node {
            groups[group]?.backoff = nil
            groupsInBackoff.removeAll { $0 == group }
            sendWaiting(to: group, into: &effects)
        }
    }

    /// Handles a failed connection attempt. Requests for the node keep waiting, unless the failure
    /// is permanent.
    mutating func notLinked(_ node: Int, _ failure: Failure, into effects: inout Effects) {
        for group in groups.keys.sorted() {
            guard let state = groups[group], state.node == node, state.hasWaiting else { continue }
            if failure.remedy != .none {
                hold(group, failure)
                continue
            }
            for caller in requests.keys.sorted() where isWaiting(caller, for: group) {
                refuse(caller, failure, into: &effects)
            }
        }
    }

    mutating func lose(_ node: Int, _ reason: String, into effects: inout Effects) {
        if settings.needsLinks { unlinked.insert(node) }
        let failure = Failure.unknown(.unknown, reason)
        let lost = requests.filter { $0.value.sentAt != nil && $0.value.node == node }
        for caller in lost.keys.sorted() {
            requests[caller]?.sentAt = nil
            take(failure, for: caller, into: &effects)
        }
    }

    // MARK: Time

    mutating func delay(_ caller: UInt64, _ failure: Failure) {
        let tryCount = requests[caller]?.delayCount ?? 0
        let due = now + delay(after: failure, tryCount: tryCount)
        requests[caller]?.delayCount += 1
        delayed.append((due, caller))
        delayNext = min(delayNext, due)
    }

    mutating func timePassed(into effects: inout Effects) {
        for group in groupsInBackoff { sendWaiting(to: group, into: &effects) }
        if now >= delayNext {
            let due = delayed.filter { $0.due <= now }
            delayed.removeAll { $0.due <= now }
            delayNext = delayed.map(\.due).min() ?? Self.never
            for (_, caller) in due { retry(caller, into: &effects) }
        }
        if now >= deadlineNext { checkDeadlines(into: &effects) }
    }

    private mutating func checkDeadlines(into effects: inout Effects) {
        deadlineNext = Self.never
        for caller in requests.keys.sorted() {
            guard let pending = requests[caller] else { continue }
            if pending.request.deadline <= now {
                let failure = groups[pending.group]?.backoff?.failure ?? pending.failure
                giveUp(caller, failure ?? silence, into: &effects)
            } else if let sentAt = pending.sentAt, sentAt + settings.answerMax <= now {
                requests[caller]?.sentAt = nil
                leave(pending, silence, into: &effects)
                take(silence, for: caller, into: &effects)
            }
            guard let pending = requests[caller] else { continue }
            deadlineNext = min(deadlineNext, pending.request.deadline)
            if let sentAt = pending.sentAt {
                deadlineNext = min(deadlineNext, sentAt + settings.answerMax)
            }
        }
    }

    private var silence: Failure {
        .unknown(.timedOut, "the node does not answer")
    }
}
