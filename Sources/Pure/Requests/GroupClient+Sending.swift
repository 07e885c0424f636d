internal import Schema

extension GroupClient {
    // MARK: Accepting requests

    mutating func ask(_ caller: UInt64, _ request: Request, into effects: inout Effects) {
        precondition(
            caller > 0 && caller < Self.ownFirst && requests[caller] == nil,
            "each request has a number of its own")
        var pending = PendingRequest(request: request, group: group(of: request.target))
        if let refusal = ending ?? refusal(of: pending) {
            effects.answers.append(.init(.refused(refusal), to: caller))
            return
        }
        if let id = request.id {
            resume(id, &pending, into: &effects)
            commands[id] = .underWay(caller: caller)
        }
        add(pending, as: caller)
        enqueue(caller)
        sendWaiting(to: pending.group, into: &effects)
    }

    private func group(of target: Target) -> UInt64 {
        switch target {
        case .group(let group): group
        case .drive(let drive): slots.shard(of: drive)
        case .node: .max
        }
    }

    /// The failure for a request that exceeds its group's share of the client's capacity (rule 5);
    /// otherwise nil.
    private func refusal(of pending: PendingRequest) -> Failure? {
        let group = groups[pending.group]
        let (count, byteCount) = (group?.requestCount ?? 0, group?.byteCount ?? 0)
        guard
            count >= settings.requestCountMax - requests.count
                || byteCount + pending.byteCount > settings.byteCountMax - self.byteCount
        else { return nil }
        return .notDone(
            .overloaded,
            "\(count) requests of \(byteCount) bytes wait for group \(pending.group); try again a "
                + "little later", retryAfter: .milliseconds(100))
    }

    /// Resumes an earlier command that has the same idempotency ID, so that it is applied once
    /// (rule 7).
    private mutating func resume(
        _ id: UInt128, _ pending: inout PendingRequest, into effects: inout Effects
    ) {
        if case .underWay(let caller) = commands[id] {
            giveUp(caller, .notDone(.cancelled, "the same request came again"), into: &effects)
        }
        guard case .unsettled(let group, let command) = commands[id] else { return }
        unsettled.removeAll { $0 == id }
        (pending.group, pending.command, pending.mayBeDone) = (group, command, true)
    }

    private mutating func add(_ pending: PendingRequest, as caller: UInt64) {
        requests[caller] = pending
        byteCount += pending.byteCount
        deadlineNext = min(deadlineNext, pending.request.deadline)
        join(pending.group, pending)
    }

    private mutating func join(_ group: UInt64, _ pending: PendingRequest) {
        groups[group, default: GroupRequestQueue()].requestCount += 1
        groups[group]?.byteCount += pending.byteCount
    }

    /// Takes a request out of its group because it ends or moves. Frees its number, so the
    /// session's window can advance.
    mutating func leaveGroup(_ pending: PendingRequest) {
        groups[pending.group]?.end(pending.command)
        groups[pending.group]?.requestCount -= 1
        groups[pending.group]?.byteCount -= pending.byteCount
    }

    /// Queues the request for its group. If its drive has moved, that is the new shard. A command
    /// that may have been done stays with its first group.
    mutating func enqueue(_ caller: UInt64) {
        guard var pending = requests[caller] else { return }
        let group = pending.mayBeDone ? pending.group : group(of: pending.request.target)
        if group != pending.group {
            leaveGroup(pending)
            (pending.group, pending.command) = (group, CommandID(session: 0, number: 0))
            requests[caller] = pending
            join(group, pending)
        }
        if pending.isUnnumbered {
            groups[group]?.unnumbered.append(caller)
        } else {
            groups[group]?.ready.append(caller)
        }
    }

    // MARK: Sending

    /// Sends all requests that wait for the group, or only one if the group is unavailable (rule
    /// 3).
    mutating func sendWaiting(to group: UInt64, into effects: inout Effects) {
        guard ending == nil, groups[group]?.hasWaiting == true else { return }
        var countMax = Int.max
        if let backoff = groups[group]?.backoff {
            guard now >= backoff.until else { return }
            countMax = backoff.sendCount
            let delay = delay(after: backoff.failure, tryCount: backoff.tryCount + 1)
            groups[group]?.backoff?.tryCount += 1
            groups[group]?.backoff?.sendCount = 1
            groups[group]?.backoff?.until = now + delay
        }
        if let node = groups[group]?.node, unlinked.contains(node) {
            if !effects.nodesWanted.contains(node) { effects.nodesWanted.append(node) }
            return
        }
        while countMax > 0, let caller = nextWaiting(for: group) {
            send(caller, into: &effects)
            countMax -= 1
        }
    }

    private mutating func send(_ caller: UInt64, into effects: inout Effects) {
        guard var pending = requests[caller] else { return }
        if pending.attemptCount > 0 { retryCount += 1 }
        pending.attemptCount += 1
        pending.sentAt = now
        pending.node = groups[pending.group]?.node ?? 0
        requests[caller] = pending
        deadlineNext = min(deadlineNext, now + settings.answerMax)
        let request = ClientRequest(
            ticket: Self.ticket(caller, pending.attemptCount), body: pending.body)
        effects.sends.append(.init(request, to: pending.node))
    }

    /// Takes the next request from the group's queues; nil if none can be sent now.
    private mutating func nextWaiting(for group: UInt64) -> UInt64? {
        while let caller = groups[group]?.ready.first {
            groups[group]?.ready.removeFirst()
            if isWaiting(caller, for: group) { return caller }
        }
        while let caller = groups[group]?.unnumbered.first {
            // A request may be queued twice. With a second number, it could take effect twice.
            if isWaiting(caller, for: group), requests[caller]?.isUnnumbered == true {
                guard let command = groups[group]?.takeNumber(at: now) else {
                    return openSession(with: group)
                }
                requests[caller]?.command = command
                groups[group]?.unnumbered.removeFirst()
                return caller
            }
            groups[group]?.unnumbered.removeFirst()
        }
        return nil
    }

    /// Whether a queued request is still valid. A request stays in the queue when it ends, moves to
    /// another group, or is overdue (rule 8).
    func isWaiting(_ caller: UInt64, for group: UInt64) -> Bool {
        guard let pending = requests[caller] else { return false }
        if case .command = pending.request.question, pending.request.deadline <= now {
            return false
        }
        return pending.group == group && pending.sentAt == nil
    }

    // MARK: The client's own requests

    /// Queues a request to open a session. Returns nil if the sessions that are being opened
    /// suffice for all waiting commands.
    private mutating func openSession(with group: UInt64) -> UInt64? {
        guard let state = groups[group],
            state.openingCount * Int(CommandSession.windowCount) < state.unnumbered.count
        else { return nil }
        groups[group]?.openingCount += 1
        return addOwn(.other(.open(ClientOpen(group: group))), to: group)
    }

    /// Requests the slot table from the control group (rule 6).
    mutating func readSlots(into effects: inout Effects) {
        guard !isReadingSlots else { return }
        isReadingSlots = true
        let query = ControlQuery(actor: 0, question: .slots(SlotsQuery(after: slots.epoch)))
        enqueue(addOwn(.read(encoded(query)), to: Self.controlGroup))
        sendWaiting(to: Self.controlGroup, into: &effects)
    }

    private mutating func addOwn(_ question: Question, to group: UInt64) -> UInt64 {
        defer { ownNext += 1 }
        let request = Request(question, to: .group(group), until: now + Self.ownTimeout)
        add(PendingRequest(request: request, group: group), as: ownNext)
        return ownNext
    }
}
