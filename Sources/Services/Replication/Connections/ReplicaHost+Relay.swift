internal import Raft
internal import Schema

/// A query or an operation for a group, from a node that may have no replica of it.
package struct GroupRequest: Sendable {
    package let group: UInt64
    /// If false, the request is an operation that is safe to repeat.
    package let isQuery: Bool
    package let body: [UInt8]
    /// Whether a replica may answer the query without asking its leader.
    package var mayBeStale = false

    package init(_ group: UInt64, isQuery: Bool, _ body: [UInt8]) {
        self.group = group
        self.isQuery = isQuery
        self.body = body
    }
}

/// Requests that one node executes for another.
///
/// A node without a replica of the group sends the request to a peer. It sticks with the peer that
/// answered last, and otherwise tries the peers in turn. A request without an answer by its
/// deadline has failed.
struct RequestRelay {
    struct Request {
        let group: UInt64
        let peer: NodeID
        let deadlineTick: Int
        let ticket: UInt64
        let client: any ResponseReceiver
    }

    /// Requests sent to peers, by the request number that was sent with them.
    var sent: [UInt64: Request] = [:]
    /// Requests received from peers, by a request number that this node assigns.
    var received: [UInt64: (node: NodeID, ticket: UInt64)] = [:]
    /// The preferred peer for each group.
    var peers: [UInt64: NodeID] = [:]
}

extension ReplicaHost: ResponseReceiver {
    /// Sends a request to this node's replica of the group, or to a peer if there is none here.
    /// Queries are linearizable. Operations must be safe to repeat.
    ///
    /// A replica without a leader asks a peer too. If this node and the leader both have new
    /// addresses, only a peer can tell them of each other.
    package func ask(_ request: GroupRequest, ticket: UInt64, client: any ResponseReceiver) {
        if let slot = groups[request.group], !slot.core.isWitness,
            leader(of: request.group) != nil || relayPeer(for: request.group) == nil
        {
            return carryOut(request, ticket: ticket, client: client)
        }
        guard let node = relayPeer(for: request.group) else {
            return client.answered(ticket, .unknown)
        }
        let number = nextNumber()
        relay.sent[number] = RequestRelay.Request(
            group: request.group, peer: node, deadlineTick: tick + settings.requestTicks,
            ticket: ticket, client: client)
        let call = RelayRequest(
            ticket: number, group: request.group, isQuery: request.isQuery, body: request.body,
            after: timeSeen, mayBeStale: request.mayBeStale ? true : nil)
        send(.relay(call), byteCount: request.body.count, to: node)
    }

    private func carryOut(_ request: GroupRequest, ticket: UInt64, client: any ResponseReceiver) {
        if request.isQuery, request.mayBeStale {
            queryLocal(request.group, request.body, ticket: ticket, client: client)
        } else if request.isQuery {
            query(request.group, request.body, ticket: ticket, client: client)
        } else {
            proposeWithoutSession(request.group, request.body, ticket: ticket, client: client)
        }
    }

    /// The peer that receives this node's requests for a group. Nodes start with
    /// different peers, which spreads the load.
    func relayPeer(for group: UInt64) -> NodeID? {
        let known = relay.peers[group]
        if let known, peers[known]?.isReady == true { return known }
        relay.peers[group] = nextPeer(after: known, for: group)
        return relay.peers[group]
    }

    /// Sends the group's future requests to the next peer, unless another request has switched
    /// peers already.
    func leaveRelayPeer(_ node: NodeID, of group: UInt64) {
        if relay.peers[group] == node { relay.peers[group] = nextPeer(after: node, for: group) }
    }

    /// The reachable peers that may have the group.
    func candidates(for group: UInt64) -> NodeSet {
        let ready = connectedPeers
        let hosts = hooks?.hosts(of: group).intersection(ready) ?? []
        return hosts.isEmpty ? ready : hosts
    }

    /// The next candidate, round-robin in the order of node IDs.
    private func nextPeer(after node: NodeID?, for group: UInt64) -> NodeID? {
        let all = candidates(for: group)
        guard !all.isEmpty else { return nil }
        guard let node else { return all[Int(identity.node.rawValue % UInt64(all.count))] }
        return all.first { node < $0 } ?? all.first
    }

    func expireRelay() {
        let late = relay.sent.filter { $0.value.deadlineTick <= tick }
        for number in late.keys.sorted() { relayAnswered(number, .unknown) }
    }

    /// Handles a peer's answer to a relayed request.
    func relayAnswered(_ number: UInt64, _ answer: Answer) {
        guard let request = relay.sent.removeValue(forKey: number), !hasFailed else { return }
        if case .unknown = answer { leaveRelayPeer(request.peer, of: request.group) }
        request.client.answered(request.ticket, answer)
    }

    /// Executes a peer's request. Like any request, it is refused on overload or if the group isn't
    /// here.
    func carryOut(_ call: RelayRequest, for node: NodeID) {
        timeSeen = max(timeSeen, call.after ?? 0)
        let ticket = nextNumber()
        relay.received[ticket] = (node, call.ticket)
        var request = GroupRequest(call.group, isQuery: call.isQuery, call.body)
        request.mayBeStale = call.mayBeStale == true
        carryOut(request, ticket: ticket, client: self)
    }

    /// Sends the answer back to the requesting peer. Only the host calls this, on its own lane.
    package nonisolated func answered(_ ticket: UInt64, _ answer: Answer) {
        assumeIsolated { host in
            guard let (node, theirs) = host.relay.received.removeValue(forKey: ticket) else {
                return
            }
            var bytes: [UInt8]?
            if case .done(let answer) = answer { bytes = answer }
            let reply = RelayResponse(ticket: theirs, answer: bytes, time: host.timeSeen)
            host.send(.reply(reply), byteCount: bytes?.count ?? 0, to: node)
        }
    }
}
