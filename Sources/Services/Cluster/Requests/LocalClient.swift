package import Replication
package import Requests
package import Schema
package import Synchronization
package import World

/// Sends requests to the cluster's groups from within a node's process.
///
/// Any number of tasks may send requests concurrently, from any thread. A request waits for its own
/// group only. `GroupClient` explains the purpose of an `id`, and how a failure distinguishes "no
/// effect" from "unknown outcome". A cancelled task gets its failure at once.
///
/// `@unchecked Sendable`: all variables belong to the host's lane.
package final class LocalClient: ResponseReceiver, @unchecked Sendable {
    package let host: ReplicaHost
    let barriers: ReadBarriers
    private let lane: any Lane
    let initialSlots: SlotMap
    private let load = Mutex(DriveLoad())
    /// The groups that have had no leader for longer than several elections take.
    package let leaderlessGroups = Mutex<Set<UInt64>>([])
    private let callerLast = Atomic<UInt64>(0)
    private var requests: GroupClient
    private var effects = GroupClient.Effects()
    private var callers: [UInt64: @Sendable (ClientAnswerBody) -> Void] = [:]
    private var timer: (any LaneTimer)?
    /// The time for which `timer` is armed.
    private var due: Duration?

    package init(
        on host: isolated ReplicaHost, slots: SlotMap, seed: UInt64, changes: ControlChanges? = nil
    ) {
        self.host = host
        lane = host.lane
        initialSlots = slots
        barriers = ReadBarriers(on: host, changes)
        requests = GroupClient(slots: slots, seed: seed)
    }

    /// Fails all requests, because the host has failed and no longer answers.
    package func end(_ failure: Failure) {
        host.enter { [self] _ in step(.end(failure)) }
    }

    deinit {
        lane.run { [timer] in withExtendedLifetime(timer) {} }
    }

    // MARK: Load

    func countRequest(for drive: UInt64) {
        let now = lane.clock.now()
        load.withLock { $0.count(drive, at: now) }
    }

    /// This client's recent requests to each shard.
    package func loads(on host: isolated ReplicaHost) -> [ShardLoad] {
        let (slots, now) = (requests.slots, lane.clock.now())
        return load.withLock { $0.loads(in: slots, at: now) }
    }

    // MARK: Async interface

    package func command(
        group: UInt64, _ operation: [UInt8], until deadline: Instant, id: UInt128? = nil
    ) async throws(Failure) -> [UInt8] {
        let command = GroupClient.Question.command(operation, trace: ActiveTrace.current?.request)
        return try await bytes(ask(.group(group), until: deadline, id: id) { _ in command })
    }

    /// A linearizable read of a group.
    package func query(
        group: UInt64, _ query: [UInt8], until deadline: Instant
    ) async throws(Failure) -> [UInt8] {
        try await bytes(ask(.group(group), until: deadline) { _ in .read(query) })
    }

    /// Appends an entry that only records the time. Returns once the group has accepted it, which
    /// shows that the group has a leader.
    package func mark(group: UInt64, until deadline: Instant) async throws(Failure) {
        _ = try await time(of: group, until: deadline)
    }

    /// The group's date, in nanoseconds since 1970.
    package func time(of group: UInt64, until deadline: Instant) async throws(Failure) -> UInt64 {
        let mark = ClientRequestBody.mark(ClientMark(group: group, after: 0))
        let bytes = try await bytes(ask(.group(group), until: deadline) { _ in .other(mark) })
        guard let marked = decoded(ClientMarked.self, bytes) else {
            throw .unknown(.malformed, "the response does not match the request")
        }
        return marked.date
    }

    func bytes(_ answer: ClientAnswerBody) throws(Failure) -> [UInt8] {
        switch answer {
        case .done(let done): return done.answer
        case .refused(let failure): throw failure
        default: throw .unknown(.malformed, "the response does not match the request")
        }
    }

    /// Sends a request and waits for its answer. `question` builds the request, on the host's lane.
    func ask(
        _ target: GroupClient.Target, until deadline: Instant, id: UInt128? = nil,
        _ question: @escaping @Sendable (isolated ReplicaHost) -> GroupClient.Question
    ) async -> ClientAnswerBody {
        let caller = callerLast.wrappingAdd(1, ordering: .relaxed).newValue
        return await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                host.enter { [self] host in
                    ask(caller, target, until: deadline, id: id, question(host)) {
                        continuation.resume(returning: $0)
                    }
                }
                // If the task was already cancelled, its cancellation handler ran before the
                // request existed.
                if Task.isCancelled { cancel(caller) }
            }
        } onCancel: {
            cancel(caller)
        }
    }

    private func cancel(_ caller: UInt64) {
        host.enter { [self] _ in step(.cancel(caller)) }
    }

    func withSlots<Value: Sendable>(_ body: @escaping @Sendable (inout SlotMap) -> Value) async
        -> Value
    {
        await withCheckedContinuation { continuation in
            host.enter { [self] _ in continuation.resume(returning: body(&requests.slots)) }
        }
    }

    // MARK: On the host's lane

    func ask(
        _ caller: UInt64, _ target: GroupClient.Target, until deadline: Instant, id: UInt128?,
        _ question: GroupClient.Question,
        whenAnswered: @escaping @Sendable (ClientAnswerBody) -> Void
    ) {
        callers[caller] = whenAnswered
        var deadline = deadline - Instant(nanoseconds: 0)
        if lacksQuorum(target) { deadline = min(deadline, now + .milliseconds(50)) }
        step(.ask(caller, GroupClient.Request(question, to: target, until: deadline, id: id)))
    }

    /// Whether waiting for the target is pointless. That ends as soon as it has a leader.
    private func lacksQuorum(_ target: GroupClient.Target) -> Bool {
        let group: UInt64
        switch target {
        case .group(let number): group = number
        case .drive(let drive): group = shard(of: drive)
        case .node: return false
        }
        return leaderlessGroups.withLock { $0.contains(group) }
            && host.assumeIsolated { $0.status(of: group)?.isLeaderless == true }
    }

    func shard(of drive: UInt64) -> UInt64 { requests.slots.shard(of: drive) }

    private var now: Duration { lane.clock.now() - Instant(nanoseconds: 0) }

    private func step(_ input: GroupClient.Input) {
        // Move the effects out first: the host refuses some requests at once, which calls this
        // method again.
        var effects = GroupClient.Effects()
        swap(&effects, &self.effects)
        requests.step(input, at: now, into: &effects)
        for answer in effects.answers { callers.removeValue(forKey: answer.caller)?(answer.body) }
        host.assumeIsolated { host in
            for send in effects.sends { self.send(send.request, on: host) }
        }
        effects.removeAll()
        self.effects = effects
        armTimer()
    }

    private func send(_ request: ClientRequest, on host: isolated ReplicaHost) {
        guard let group = request.body.group, host.mustForward(to: group) else {
            return host.ask(request.body, ticket: request.ticket, client: self)
        }
        host.forward(request.body, to: group) { [weak self, ticket = request.ticket] in
            self?.step(.answered(ticket: ticket, $0))
        }
    }

    private func armTimer() {
        let due = requests.dueAt
        guard due != self.due else { return }
        self.due = due
        guard let due else { return }
        if timer == nil {
            timer = lane.makeTimer { [weak self] in
                self?.due = nil
                self?.step(.timePassed)
            }
        }
        timer?.arm(after: due - now)
    }

    package func answered(_ ticket: UInt64, _ answer: Answer) {
        step(.answered(ticket: ticket, answer.body))
    }
}

extension ReplicaHost {
    /// Whether a request to the group has to go through a peer.
    package func mustForward(to group: UInt64) -> Bool {
        guard group == StateMachineFactory.control else {
            return StateMachineFactory.hasDrives(group) && !serves(group)
        }
        // After a start, only a peer can tell a node that it is outside.
        return isOutside || !localGroups.contains(group) && !connectedPeers.isEmpty
    }
}
