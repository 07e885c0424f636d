internal import Schema

/// Final answers to callers, and the record of commands whose outcome is unknown.
extension GroupClient {
    mutating func giveUp(_ caller: UInt64, _ failure: Failure, into effects: inout Effects) {
        guard let pending = requests[caller] else { return }
        if pending.sentAt != nil, !pending.isRead { requests[caller]?.mayBeDone = true }
        var failure = failure
        failure.outcome = .notDone
        refuse(caller, failure, into: &effects)
        sendWaiting(to: pending.group, into: &effects)
    }

    /// Fails a request. Rule 2: the outcome is `unknown` if an attempt may have had an effect.
    mutating func refuse(
        _ caller: UInt64, _ failure: Failure, into effects: inout Effects
    ) {
        guard let pending = requests[caller] else { return }
        var failure = failure
        if pending.isRead { failure.outcome = .notDone }
        if pending.mayBeDone { failure.outcome = .unknown }
        finish(caller, .refused(failure), into: &effects)
    }

    mutating func finish(
        _ caller: UInt64, _ answer: ClientAnswerBody, into effects: inout Effects
    ) {
        guard let pending = requests.removeValue(forKey: caller) else { return }
        byteCount -= pending.byteCount
        leaveGroup(pending)
        if caller >= Self.ownFirst { return finishOwn(pending, answer, into: &effects) }
        if let id = pending.request.id { remember(id, pending, answer) }
        effects.answers.append(.init(answer, to: caller))
    }

    /// Remembers a command whose outcome is unknown. Rule 7: it can be resubmitted under its
    /// idempotency ID.
    private mutating func remember(
        _ id: UInt128, _ pending: PendingRequest, _ answer: ClientAnswerBody
    ) {
        commands[id] = nil
        guard case .refused(let failure) = answer, failure.outcome == .unknown,
            pending.command.number > 0
        else { return }
        // Stop using the session: without new commands, the group keeps its answers for an hour.
        groups[pending.group]?.sessions.removeAll { $0.name == pending.command.session }
        commands[id] = .unsettled(group: pending.group, pending.command)
        unsettled.append(id)
        if unsettled.count > Self.unsettledCountMax { commands[unsettled.removeFirst()] = nil }
    }

    private static let unsettledCountMax = 4096

    private mutating func finishOwn(
        _ pending: PendingRequest, _ answer: ClientAnswerBody, into effects: inout Effects
    ) {
        switch (pending.request.question, answer) {
        case (.other, let answer):
            groups[pending.group]?.openingCount -= 1
            if case .opened(let opened) = answer {
                groups[pending.group]?.sessions.append(
                    CommandSession(name: opened.session, at: now))
            } else if case .refused(let failure) = answer, failure.remedy == .none {
                refuseUnnumbered(in: pending.group, failure, into: &effects)
            }
        case (_, let answer):
            isReadingSlots = false
            if case .done(let done) = answer,
                case .slots(let table) = decoded(ControlQueryAnswer.self, done.answer)?.answer
            {
                slots.take(table)
                followSlots(into: &effects)
            }
        }
    }

    /// Refuses the commands that wait for a session, unless the group has an open session.
    private mutating func refuseUnnumbered(
        in group: UInt64, _ failure: Failure, into effects: inout Effects
    ) {
        guard let state = groups[group], state.sessions.isEmpty else { return }
        groups[group]?.unnumbered = CallerIDQueue()
        for caller in state.unnumbered.all where requests[caller]?.group == group {
            refuse(caller, failure, into: &effects)
        }
    }

    /// Moves waiting requests to their drives' current shards, because the old shards may no longer
    /// exist.
    private mutating func followSlots(into effects: inout Effects) {
        for caller in requests.keys.sorted() {
            guard let pending = requests[caller], pending.sentAt == nil, !pending.mayBeDone,
                case .drive(let drive) = pending.request.target,
                slots.shard(of: drive) != pending.group
            else { continue }
            retry(caller, into: &effects)
        }
    }
}
