internal import Replication
internal import Requests
internal import Schema
internal import VirtualWorld
internal import World

/// Carries a caller's requests to nodes, and their answers back, over a network that loses some of
/// them. `GroupClient` decides what is sent, as it does in production.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class RequestTransport: ResponseReceiver, @unchecked Sendable {
    /// Called for each request that is sent, including retries.
    var whenSent: (ClientRequestBody) -> Void = { _ in }

    private let cluster: SimulatedCluster
    private var random: SeededGenerator
    private let lossProbability: Double
    private var requests: GroupClient
    private var callers: [UInt64: (ClientAnswerBody) -> Void] = [:]
    private var callerLast: UInt64 = 0
    /// The target of the last request.
    private var target = GroupClient.Target.node
    /// The time for which a timer event is scheduled.
    private var due: Duration?

    private var simulator: Simulator { cluster.simulator }
    private var now: Duration { simulator.now - Instant(nanoseconds: 0) }

    init(
        for name: String, in cluster: SimulatedCluster, slots: SlotMap = SlotMap { _ in 1 },
        lossProbability: Double = 0.02
    ) {
        self.cluster = cluster
        self.lossProbability = lossProbability
        random = cluster.simulator.draws(for: "requests of \(name)")
        var settings = GroupClient.Settings()
        settings.nodeCount = 3
        settings.answerMax = .milliseconds(700)
        requests = GroupClient(settings, slots: slots, seed: random.next())
    }

    /// The group that the client would ask about this drive.
    func shard(of drive: UInt64) -> UInt64 { requests.slots.shard(of: drive) }

    /// Sends a request. Only one may be pending. Without the timeout `patience`, the caller waits
    /// indefinitely.
    func ask(
        _ question: GroupClient.Question, to target: GroupClient.Target,
        patience: Duration = .seconds(86_400), whenAnswered: @escaping (ClientAnswerBody) -> Void
    ) {
        callerLast += 1
        callers[callerLast] = whenAnswered
        self.target = target
        let request = GroupClient.Request(question, to: target, until: now + patience)
        step(.ask(callerLast, request))
    }

    private func step(_ input: GroupClient.Input) {
        var effects = GroupClient.Effects()
        requests.step(input, at: now, into: &effects)
        for send in effects.sends { carry(send) }
        if let due = requests.dueAt, due != self.due {
            self.due = due
            simulator.schedule(after: max(.zero, due - now)) { [self] in
                guard self.due == due else { return }
                self.due = nil
                step(.timePassed)
            }
        }
        for answer in effects.answers { callers.removeValue(forKey: answer.caller)?(answer.body) }
    }

    private func carry(_ send: GroupClient.Effects.Send) {
        let request = send.request
        whenSent(request.body)
        let delay = random.duration(in: .microseconds(50)...(.milliseconds(2)))
        guard let nodes = cluster.groups[request.body.group], !nodes.isEmpty else {
            return simulator.schedule(after: delay) { [self] in
                step(.answered(ticket: request.ticket, .refused(removal(of: request.body))))
            }
        }
        // Any node may be asked, because nodes forward requests.
        let place = random.chance(0.5) ? send.node : Int.random(in: 0..<nodes.count, using: &random)
        let node = nodes[place % nodes.count]
        guard let host = node.host, let process = node.machine.process,
            !random.chance(lossProbability)
        else { return }
        simulator.schedule(after: delay) { [self] in
            guard node.machine.process === process else { return }
            host.enter { $0.ask(request.body, ticket: request.ticket, client: self) }
        }
    }

    /// The failure for a request to a removed group, whose sessions are gone too.
    private func removal(of body: ClientRequestBody) -> Failure {
        if case .command = body { return .unknown(.sessionExpired, "the group was removed") }
        if case .drive = target { return .notDone(.noGroup, "the group was removed") }
        return .notDone(.refused, "the group was removed")
    }

    /// Called on the executor of the `ReplicaHost`. Sends the answer back to the caller.
    func answered(_ ticket: UInt64, _ answer: Answer) {
        guard !random.chance(lossProbability) else { return }
        let answer = cluster.distort(answer)
        let sentAt = simulator.time
        let delay = random.duration(in: .microseconds(50)...(.milliseconds(2)))
        simulator.schedule(at: sentAt + delay) { [self] in
            note(answer)
            step(.answered(ticket: ticket, answer.body))
        }
    }

    private func note(_ answer: Answer) {
        switch answer {
        case .unknown: cluster.record.coverage.note(.answerUnknown)
        case .refused(.overloaded): cluster.record.coverage.note(.refusedOverloaded)
        case .refused(.noLeader): cluster.record.coverage.note(.refusedWithoutLeader)
        case .refused(.noGroup): cluster.record.coverage.note(.refusedWithoutGroup)
        case .refused, .forgotten, .opened, .done: break
        }
    }
}

extension ClientRequestBody {
    fileprivate var group: UInt64 {
        switch self {
        case .open(let open): open.group
        case .command(let command): command.group
        case .read(let read): read.group
        default: preconditionFailure("callers ask groups only")
        }
    }
}
