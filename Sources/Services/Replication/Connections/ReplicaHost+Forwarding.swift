internal import Raft
package import Schema
internal import World

/// Client requests that go through a peer, because this node has no usable replica of their group.
///
/// 1. A command keeps its session and number, so the group executes it once, whichever peer
///    forwards it.
/// 2. A peer answers from its own replica or refuses. It never forwards the request again.
/// 3. After such a refusal the next peer is asked at once, each peer at most once.
/// 4. The outcome is unknown if the connection closes or the answer is late. The client then
///    retries, and another peer is asked.
/// 5. If a replica is halted and no peer serves the group, the client is told of the halt.
/// 6. An answer names the group's leader, which is asked from then on, to save a hop. For a while
///    after a peer has failed the group, the node stays with the peer that works.
struct ForwardedRequests {
    struct Request {
        let group: UInt64
        let body: ClientRequestBody
        let whenAnswered: (ClientAnswerBody) -> Void
        /// The number of peers that may still be tried (invariant 3).
        var peerCountLeft: Int
        /// The refusal from a replica that is halted at an entry that crashes it. The client gets
        /// this refusal if no peer serves the group (invariant 5).
        var halt: Failure?
    }

    /// The limit for the bytes of requests in flight. It is half of a connection's buffer, so the
    /// connection never drops a request.
    static let byteCountMax = 4 << 20

    /// Requests in flight, by the request number that was sent to the peer.
    var sent: [UInt64: (request: Request, peer: NodeID, deadlineTick: Int)] = [:]
    var byteCount = 0
    /// For each group whose peer has failed, the tick from which hints count again (invariant 6).
    var hintTicks: [UInt64: Int] = [:]
}

extension ReplicaHost {
    /// Whether this node votes in the group and has its state. A replica that is joining, leaving,
    /// halted or being rebuilt would keep clients waiting.
    package func serves(_ group: UInt64) -> Bool {
        guard let slot = groups[group], !damaged.isFenced(group), haltedEntry(of: group) == nil
        else { return false }
        let own = identity.node
        return slot.ask {
            !$0.isWitness && $0.membership.configuration.incoming.voters.contains(own)
        }
    }

    /// Sends a request to the group through a peer. `whenAnswered` is called once, on the host's
    /// lane.
    package func forward(
        _ body: ClientRequestBody, to group: UInt64,
        whenAnswered: @escaping (ClientAnswerBody) -> Void
    ) {
        if let reason = refusalToForward(body) {
            return whenAnswered(.refused(reason.failure))
        }
        forward(
            ForwardedRequests.Request(
                group: group, body: body, whenAnswered: whenAnswered, peerCountLeft: peers.count,
                halt: haltRefusal(of: group)?.failure))
    }

    private func haltRefusal(of group: UInt64) -> RequestRefusal? {
        haltedEntry(of: group).map { .halted(group, at: $0.rawValue) }
    }

    private func refusalToForward(_ body: ClientRequestBody) -> RequestRefusal? {
        if isStopping { return .stopping }
        let byteCount = body.byteCount
        // A query doesn't go into the log, so only the connection limits its size.
        var byteCountMax = settings.link.byteCountMessageMax / 2
        if case .command = body { byteCountMax = settings.raft.commandByteCountMax }
        guard byteCount <= byteCountMax else {
            return .tooLarge(byteCount: byteCount, max: byteCountMax)
        }
        guard forwarding.byteCount + byteCount <= ForwardedRequests.byteCountMax else {
            return .overloaded(
                waiting: forwarding.byteCount, max: ForwardedRequests.byteCountMax,
                retryAfter: settings.tick)
        }
        return nil
    }

    private func forward(_ request: ForwardedRequests.Request) {
        guard let peer = relayPeer(for: request.group) else {
            return request.whenAnswered(
                .refused(request.halt ?? RequestRefusal.noGroup(request.group).failure))
        }
        let ticket = nextNumber()
        // Wait only half of the request timeout, so that the client has time to ask another peer.
        forwarding.sent[ticket] = (request, peer, tickNow + settings.requestTicks / 2)
        forwarding.byteCount += request.body.byteCount
        send(
            .request(ClientRequest(ticket: ticket, body: request.body)),
            byteCount: request.body.byteCount, to: peer)
    }

    func forwardingAnswered(_ ticket: UInt64, _ answer: ClientAnswerBody, leader: NodeID? = nil) {
        guard let sent = forwarding.sent.removeValue(forKey: ticket) else { return }
        var request = sent.request
        forwarding.byteCount -= request.body.byteCount
        if case .refused(let failure) = answer, failure.remedy != .none || failure.reason == .halted
        {
            leaveRelayPeer(sent.peer, of: request.group)
            if failure.remedy != .askAnotherNode || sent.peer == leader {
                forwarding.hintTicks[request.group] = tickNow + 4 * settings.requestTicks
            }
            request.peerCountLeft -= 1
            if failure.reason == .halted { request.halt = failure }
            if failure.remedy == .askAnotherNode || failure.reason == .halted {
                // Invariant 3: after a refusal, try the next peer at once.
                if request.peerCountLeft > 0 { return forward(request) }
                return request.whenAnswered(.refused(request.halt ?? failure))
            }
        } else if let leader, peers[leader]?.isReady == true,
            forwarding.hintTicks[request.group] ?? .min <= tickNow
        {
            relay.peers[request.group] = leader
        }
        request.whenAnswered(answer)
    }

    /// Answers "unknown" for requests that are late or whose connection has closed (invariant 4).
    func expireForwarding() {
        let lost = forwarding.sent.filter {
            $0.value.deadlineTick <= tick || peers[$0.value.peer]?.isReady != true
        }
        for ticket in lost.keys.sorted() { forwardingAnswered(ticket, Answer.unknown.body) }
    }

    /// Answers a forwarded request from this node's replica, or refuses it (invariant 2).
    func carryOut(_ request: ClientRequest, for node: NodeID) {
        let client = ForwardingPeer(node, asking: request.body.group, of: self)
        if let group = request.body.group, !serves(group) {
            return client.answered(
                request.ticket, .refused(haltRefusal(of: group) ?? .noGroup(group)))
        }
        ask(request.body, ticket: request.ticket, client: client)
    }

    fileprivate func send(_ answer: Answer, _ ticket: UInt64, of group: UInt64?, to node: NodeID) {
        var byteCount = 0
        if case .done(let bytes) = answer { byteCount = bytes.count }
        // Leaves space for the frame around the answer.
        guard byteCount + 64 <= settings.link.byteCountMessageMax else {
            return send(.unknown, ticket, of: group, to: node)
        }
        let leader = group.flatMap(leader(of:))?.rawValue
        send(
            .answer(ClientAnswer(ticket: ticket, leader: leader, body: answer.body)),
            byteCount: byteCount, to: node)
    }
}

/// Sends the answer to a forwarded request back.
final class ForwardingPeer: ResponseReceiver {
    private let node: NodeID
    private let group: UInt64?
    private unowned let host: ReplicaHost

    init(_ node: NodeID, asking group: UInt64?, of host: ReplicaHost) {
        self.node = node
        self.group = group
        self.host = host
    }

    func answered(_ ticket: UInt64, _ answer: Answer) {
        host.assumeIsolated { $0.send(answer, ticket, of: group, to: node) }
    }
}

extension ClientRequestBody {
    /// The request's target group. Nil for requests that `ReplicaHost.ask` doesn't handle.
    package var group: UInt64? {
        switch self {
        case .open(let open): open.group
        case .command(let command): command.group
        case .read(let read): read.group
        case .mark(let mark): mark.group
        default: nil
        }
    }

    fileprivate var byteCount: Int {
        switch self {
        case .command(let command): command.operation.count
        case .read(let read): read.query.count
        default: 0
        }
    }
}
