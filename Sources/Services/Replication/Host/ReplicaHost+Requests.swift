internal import Raft
internal import World

/// The pending requests of one group on this node.
struct Requests {
    struct Waiter {
        let client: any ResponseReceiver
        let ticket: UInt64
        let deadlineTick: Int
    }

    /// Commands that have arrived and aren't proposed yet.
    var commands: [[UInt8]] = []
    var commandWaiters: [Waiter] = []
    var readers: [PendingRead] = []
    /// Commands that are proposed, but not yet known to be in a log.
    var proposed: [ProposalID: [Waiter]] = [:]
    /// Commands that are in the log, by index, with their terms.
    var appended: [LogIndex: (term: Term, waiter: Waiter)] = [:]
    var asked: [ReadID: [PendingRead]] = [:]
    /// The start times of reads. They are only recorded if the host collects metrics.
    var readsBegun: [ReadID: Instant] = [:]
    var waitingCount = 0
}

struct PendingRead {
    let group: UInt64
    let query: [UInt8]
    var awaited: LongPollCondition?
    /// Whether the caller only waits for the read barrier, and reads the state itself.
    var isBarrier = false
    let waiter: Requests.Waiter
}

extension ReplicaHost {
    // MARK: Requests

    /// Opens a session, and answers with `opened`. A retry opens a second session, and the unused
    /// one expires.
    package func openSession(_ group: UInt64, ticket: UInt64, client: any ResponseReceiver) {
        submit(Command(kind: .openSession), group, ticket: ticket, client: client)
    }

    /// Keeps an idle session from expiring. Four calls per `Sessions.timeout` are enough. A
    /// request also renews its session.
    package func renewSession(
        _ group: UInt64, session: UInt64, ticket: UInt64, client: any ResponseReceiver
    ) {
        submit(
            Command(kind: .renewSession, session: session), group, ticket: ticket, client: client)
    }

    /// Applies an operation to the state machine once, even if it is retried with the same number.
    package func request(
        _ group: UInt64, session: UInt64, number: UInt64, operation: [UInt8],
        trace: CommandTrace? = nil, ticket: UInt64, client: any ResponseReceiver
    ) {
        submit(
            Command(
                kind: .request, session: session, number: number, operation: operation[...],
                trace: trace),
            group, ticket: ticket, client: client)
    }

    /// Applies an idempotent operation, without a session. The group's time advances to at least
    /// the latest time known here, whichever node leads. So an effect never has an earlier time
    /// than its cause in another group.
    func proposeWithoutSession(
        _ group: UInt64, _ operation: [UInt8], ticket: UInt64, client: any ResponseReceiver
    ) {
        submit(
            Command(kind: .sessionless, number: timeSeen, operation: operation[...]), group,
            ticket: ticket, client: client)
    }

    /// Advances a group's time to at least `time`, so that no later entry has an earlier time.
    package func mark(
        _ group: UInt64, after time: UInt64, ticket: UInt64, client: any ResponseReceiver
    ) {
        // Backups must also work while the groups' time is ahead of the date.
        guard time <= max(timeSeen, clusterTime.time) &+ 60_000_000_000 else {
            return client.answered(
                ticket,
                .refused(
                    .refused(
                        reason: "a group's time can't advance by more than a minute; synchronise "
                            + "the nodes' clocks")))
        }
        submit(Command(kind: .mark, number: time), group, ticket: ticket, client: client)
    }

    private func submit(
        _ command: Command, _ group: UInt64, ticket: UInt64, client: any ResponseReceiver
    ) {
        let slot: Group
        do { slot = try admitting(group) } catch { return client.answered(ticket, .refused(error)) }
        var command = command
        command.version = entryVersion
        let bytes = command.bytes
        let byteCountMax = settings.raft.commandByteCountMax
        guard bytes.count <= byteCountMax else {
            return client.answered(
                ticket, .refused(.tooLarge(byteCount: bytes.count, max: byteCountMax)))
        }
        guard entryByteCount + newRequests.byteCount + bytes.count <= settings.entryByteCountMax
        else {
            return client.answered(
                ticket,
                .refused(
                    .overloaded(
                        waiting: entryByteCount + newRequests.byteCount,
                        max: settings.entryByteCountMax,
                        retryAfter: settings.tick * 4)))
        }
        begin(slot)
        slot.requests.commands.append(bytes)
        slot.requests.commandWaiters.append(waiter(ticket, client))
        slot.requests.waitingCount += 1
        newRequests.addCommand(to: group, byteCount: bytes.count)
        scheduleRound()
    }

    /// A linearizable read from this node's replica, which needn't be the leader. With `awaited`,
    /// the read waits until the answer differs from the one that the caller knows.
    package func query(
        _ group: UInt64, _ query: [UInt8], awaiting awaited: LongPollCondition? = nil,
        ticket: UInt64,
        client: any ResponseReceiver
    ) {
        add(
            PendingRead(
                group: group, query: query, awaited: awaited, waiter: waiter(ticket, client)))
    }

    /// Answers with no bytes once this node's replica has applied all entries that were committed
    /// before the call. A query through `replicaReader` is then linearizable.
    package func readBarrier(_ group: UInt64, ticket: UInt64, client: any ResponseReceiver) {
        add(PendingRead(group: group, query: [], isBarrier: true, waiter: waiter(ticket, client)))
    }

    private func add(_ read: PendingRead) {
        let slot: Group
        do { slot = try admitting(read.group) } catch {
            return read.waiter.client.answered(read.waiter.ticket, .refused(error))
        }
        slot.requests.readers.append(read)
        slot.requests.waitingCount += 1
        newRequests.addQuery(to: read.group)
        scheduleRound()
    }

    /// The version of the replica's applied state. Nil if the group isn't here.
    package func stateVersion(of group: UInt64) -> StateVersion? {
        groups[group].map { slot in
            StateVersion(replica: slot.serial, index: slot.ask { $0.applied.rawValue })
        }
    }

    /// Queries only the local replica, whose answer may be stale. Used for recovery, when there is
    /// no quorum.
    package func queryLocal(
        _ group: UInt64, _ query: [UInt8], ticket: UInt64, client: any ResponseReceiver
    ) {
        do { try admitting(group, evenIfHalted: true).requests.waitingCount += 1 } catch {
            return client.answered(ticket, .refused(error))
        }
        let read = ReadTicket(number: nextNumber())
        queries.add(
            PendingRead(group: group, query: query, waiter: waiter(ticket, client)), as: read)
        enqueue(.query(group, read, query))
    }

    private func waiter(_ ticket: UInt64, _ client: any ResponseReceiver) -> Requests.Waiter {
        Requests.Waiter(
            client: client, ticket: ticket, deadlineTick: tick + settings.requestTicks)
    }

    /// Returns the group if it can accept another request.
    private func admitting(_ group: UInt64, evenIfHalted: Bool = false) throws(RequestRefusal)
        -> Group
    {
        guard !damaged.isFenced(group) else {
            throw .rebuilding(group, retryAfter: settings.tick * 4)
        }
        if isStopping { throw .stopping }
        guard let slot = groups[group], !hasFailed else { throw .noGroup(group) }
        guard !slot.ask({ $0.isWitness }) else { throw .witness(group) }
        if !evenIfHalted, let index = haltedEntry(of: group) {
            throw .halted(group, at: index.rawValue)
        }
        let waiting = slot.requests.waitingCount
        guard waiting < settings.waitingCountMax else {
            throw .overloaded(
                waiting: waiting, max: settings.waitingCountMax, retryAfter: settings.tick * 4)
        }
        return slot
    }

    // MARK: Proposing

    func nextNumber() -> UInt64 {
        numberNext += 1
        return numberNext
    }

    func proposePending() {
        guard !newRequests.isEmpty else { return }
        for group in newRequests.takeGroups() {
            guard let slot = groups[group] else { continue }
            if !slot.requests.commands.isEmpty { propose(group, slot) }
            let readers = slot.requests.readers
            guard !readers.isEmpty else { continue }
            let id = ReadID(nextNumber())
            if meter != nil { slot.requests.readsBegun[id] = world.clock.now() }
            slot.requests.readers = []
            slot.requests.asked[id] = readers
            step(group, .read(id))
        }
    }

    private func propose(_ group: UInt64, _ slot: Group) {
        let waiters = slot.requests.commandWaiters
        var commands = slot.requests.commands
        slot.requests.commands = []
        slot.requests.commandWaiters = []
        // Without a date the commands would get an old time, and their stored answers would expire
        // with the next stamp. A group with other voters needs a peer anyway, which sends its date.
        if date == nil, !slot.core.membership.isOnlyCopy(at: identity.node) {
            for waiter in waiters { answer(slot, waiter, .refused(noLeader(of: group))) }
            return
        }
        // Stamp the commands before they are shared, so that writing the time doesn't copy them.
        stamp(&commands, of: group)
        var first = 0
        while first < commands.count {
            var byteCount = 0
            var end = first
            while end < commands.count {
                byteCount += commands[end].count + Entry.overheadByteCount
                if end > first, byteCount > settings.raft.messageByteCountMax { break }
                end += 1
            }
            let id = ProposalID(nextNumber())
            slot.requests.proposed[id] = Array(waiters[first..<end])
            proposed(id, count: end - first, of: group, slot)
            step(group, .propose(id, Array(commands[first..<end])))
            first = end
        }
    }

    /// Writes the group's time into commands. The leader also replaces the timestamp of a command
    /// that a follower forwards.
    func stamp(_ commands: inout [[UInt8]], of group: UInt64) {
        let ((least, clock), now) = (clusterTime, world.clock.now())
        let date = WallTime(stored: least)
        guard let time = groups[group]?.clock.stamp(date: date, at: now) else { return }
        for place in commands.indices { Command.stamp(&commands[place], time: time, clock: clock) }
    }

    // MARK: Responses

    func answer(_ group: UInt64, _ waiter: Requests.Waiter, _ answer: Answer) {
        groups[group]?.requests.waitingCount -= 1
        waiter.client.answered(waiter.ticket, answer)
    }

    private func answer(_ slot: Group, _ waiter: Requests.Waiter, _ answer: Answer) {
        slot.requests.waitingCount -= 1
        waiter.client.answered(waiter.ticket, answer)
    }

    func answered(_ group: UInt64, _ answer: ProposalAnswer) {
        if changeAnswered(group, answer) { return }
        switch answer.outcome {
        case .appended(let index, let term):
            guard let slot = groups[group],
                let waiters = slot.requests.proposed.removeValue(forKey: answer.id)
            else { return }
            let applied = slot.core.applied
            slot.stopwatch.append(answer.id, at: index, in: term)
            for (offset, waiter) in waiters.enumerated() {
                // The entry was applied before the leader's reply came. A retry gets the answer
                // from the session.
                if index + offset <= applied {
                    self.answer(slot, waiter, .unknown)
                    continue
                }
                let before = slot.requests.appended.updateValue(
                    (term, waiter), forKey: index + offset)
                // The entry that an earlier term had at this index is being replaced, so its caller
                // gets "unknown".
                if let before { self.answer(slot, before.waiter, .unknown) }
            }
        case .refused(let refusal):
            groups[group]?.stopwatch.forget(answer.id)
            let waiters = groups[group]?.requests.proposed.removeValue(forKey: answer.id) ?? []
            let reason = notDone(refusal, of: group)
            for waiter in waiters { self.answer(group, waiter, .refused(reason)) }
        case .unknown:
            // A proposal that was already appended gets the outcome "unknown" if its leader loses
            // leadership. In that case `failUncommitted` has already answered the callers.
            groups[group]?.stopwatch.forget(answer.id)
            let waiters = groups[group]?.requests.proposed.removeValue(forKey: answer.id) ?? []
            for waiter in waiters { self.answer(group, waiter, .unknown) }
        }
    }

    private func notDone(_ refusal: Refusal, of group: UInt64) -> RequestRefusal {
        switch refusal {
        case .notLeader, .transferring, .leaderTooNew: noLeader(of: group)
        case .overloaded(let count, let max):
            .overloaded(waiting: count, max: max, retryAfter: settings.tick * 4)
        case .tooManyForwarded(let max):
            .overloaded(waiting: max, max: max, retryAfter: settings.tick * 4)
        case .diskFull: .diskFull(retryAfter: settings.tick * 4)
        case .tooLarge(let byteCount, let max): .tooLarge(byteCount: byteCount, max: max)
        default: .refused(reason: "\(refusal)")
        }
    }

    /// The refusal for a request to a group without a leader. A leaving member without a leader has
    /// most likely been removed, and would wait in vain: the last entry that it gets is the one
    /// before its removal.
    private func noLeader(of group: UInt64) -> RequestRefusal {
        if let core = groups[group]?.core, core.leader == nil {
            let (configuration, own) = (core.membership.configuration, identity.node)
            let stays =
                configuration.incoming.voters.contains(own) || configuration.learners.contains(own)
            if !stays { return .noGroup(group) }
        }
        return .noLeader(retryAfter: settings.tick)
    }

    func applied(_ group: UInt64, _ entries: [AppliedEntry]) {
        defer { finished(group, entries) }
        guard let slot = groups[group], !slot.requests.appended.isEmpty else { return }
        for entry in entries {
            guard let (term, waiter) = slot.requests.appended.removeValue(forKey: entry.index)
            else { continue }
            guard term == entry.term, let outcome = entry.outcome else {
                // Another entry has replaced the command. The outcome is still unknown, because a
                // duplicated message may have added the command to the leader's log twice.
                answer(slot, waiter, .unknown)
                continue
            }
            answer(slot, waiter, Answer(outcome))
        }
    }

    func readAnswered(_ group: UInt64, _ read: ReadAnswer) {
        guard let readers = groups[group]?.requests.asked.removeValue(forKey: read.id) else {
            return
        }
        let begun = groups[group]?.requests.readsBegun.removeValue(forKey: read.id)
        if let meter, let begun {
            meter.answeredReads(readers.count, in: world.clock.now() - begun)
        }
        for reader in readers {
            switch read.outcome {
            case .ready where reader.isBarrier: answer(group, reader.waiter, .done([]))
            case .ready:
                let ticket = ReadTicket(number: nextNumber())
                queries.add(
                    PendingRead(group: group, query: reader.query, waiter: reader.waiter),
                    as: ticket)
                if let awaited = reader.awaited {
                    queries.setDeadline(tickNow + Int(awaited.patience / settings.tick), of: ticket)
                }
                if reader.awaited == nil, reader.waiter.client is ForwardingPeer {
                    answerBesideApplier(reader, as: ticket)
                } else {
                    enqueue(.query(group, ticket, reader.query, reader.awaited))
                }
            case .refused:
                answer(group, reader.waiter, .refused(noLeader(of: group)))
            case .overloaded(let max):
                answer(
                    group, reader.waiter,
                    .refused(.overloaded(waiting: max, max: max, retryAfter: settings.tick * 4)))
            }
        }
    }

    /// Runs another gateway's query where it can't delay commands. If that fails, the applier runs
    /// it, and reports any damage.
    private func answerBesideApplier(_ read: PendingRead, as ticket: ReadTicket) {
        let (group, query) = (read.group, read.query)
        let deadline = world.clock.now() + settings.tick * settings.requestTicks
        replicaReader.answer(
            query, of: group, atLeast: stateVersion(of: group)?.index ?? .max, until: deadline
        ) { [weak self] answer in
            self?.enter { host in
                guard host.queries[ticket] != nil, !host.hasFailed else { return }
                if let answer { return host.finish(ticket, .done(answer)) }
                guard host.now < deadline else { return host.finish(ticket, .unknown) }
                host.enqueue(.query(group, ticket, query))
            }
        }
    }

    func finish(_ ticket: ReadTicket, _ answer: Answer) {
        guard let reader = queries.remove(ticket) else { return }
        self.answer(reader.group, reader.waiter, answer)
    }

    /// Refuses a read that became ready while the state was being replaced.
    func refuse(_ ticket: ReadTicket) {
        guard let reader = queries[ticket] else { return }
        finish(ticket, .refused(.rebuilding(reader.group, retryAfter: settings.tick * 4)))
    }

    /// Answers "unknown" for uncommitted commands whose leader has stepped down or is unreachable.
    /// They may never commit. Only a new entry at the same index would reveal that, and none comes
    /// while all callers wait.
    func failUncommitted(_ group: UInt64) {
        guard let slot = groups[group], !slot.requests.appended.isEmpty else { return }
        let (term, commit, hasLeader) = (slot.core.term, slot.core.commit, slot.core.leader != nil)
        let lost = slot.requests.appended.filter { index, entry in
            index > commit && (!hasLeader || entry.term < term)
        }
        for (index, entry) in lost.sorted(by: { $0.key < $1.key }) {
            groups[group]?.requests.appended[index] = nil
            answer(group, entry.waiter, .unknown)
        }
    }

    /// Answers "unknown" to callers whose entries a snapshot has replaced.
    func failReplacedBySnapshot(_ group: UInt64) {
        let waiting = groups[group]?.requests.appended ?? [:]
        groups[group]?.requests.appended = [:]
        for (_, entry) in waiting.sorted(by: { $0.key < $1.key }) {
            answer(group, entry.waiter, .unknown)
        }
    }

    /// Ends the waiting queries that have timed out, or all of them when the node stops.
    private func expireWaitingQueries() {
        for (ticket, deadlineTick) in queries.waiting where isStopping || deadlineTick <= tick {
            queries.setDeadline(nil, of: ticket)
            if let group = queries[ticket]?.group { enqueue(.endWaiting(group, ticket)) }
        }
    }

    func expireRequests() {
        expireExports()
        expireWaitingQueries()
        for group in groupNumbers {
            expireChanges(of: group)
            guard let requests = groups[group]?.requests, requests.waitingCount > 0 else {
                continue
            }
            let late = { (waiter: Requests.Waiter) in waiter.deadlineTick <= self.tick }
            for (id, waiters) in requests.proposed.sorted(by: { $0.key.rawValue < $1.key.rawValue })
            where waiters.contains(where: late) {
                groups[group]?.requests.proposed[id] = nil
                groups[group]?.stopwatch.forget(id)
                for waiter in waiters { answer(group, waiter, .unknown) }
            }
            for (index, entry) in requests.appended.sorted(by: { $0.key < $1.key })
            where late(entry.waiter) {
                groups[group]?.requests.appended[index] = nil
                answer(group, entry.waiter, .unknown)
            }
            for (id, readers) in requests.asked.sorted(by: { $0.key.rawValue < $1.key.rawValue })
            where readers.contains(where: { late($0.waiter) }) {
                groups[group]?.requests.asked[id] = nil
                groups[group]?.requests.readsBegun[id] = nil
                for reader in readers { answer(group, reader.waiter, .unknown) }
            }
        }
    }
}
