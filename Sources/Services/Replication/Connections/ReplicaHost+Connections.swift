internal import Coding
internal import KeyValue
package import Raft
package import Schema
internal import World

/// The connection to one other node. The node with the lower ID dials, so two nodes share one
/// connection, apart from bulk data (`BulkConnection`). The node with the higher ID dials after a long
/// silence, because its own address may have changed.
///
/// The first byte of each message is its type: `H` a Hello, `A` the answer to it, `R` a round, `D`
/// the sender's date (nanoseconds since 1970, 8 bytes, little-endian), `E` a relayed call and `T`
/// its answer, `Q` a forwarded request and `P` its answer, `N` a group's change notification.
/// Before the handshake is complete, a connection carries only the first two.
///
/// A node that was down doesn't know newer nodes, although one of them may lead its groups now. So
/// a node without a leader accepts connections from nodes with higher numbers than it knows.
final class Peer {
    /// The peer's address. Nil for a node that has connected but isn't known yet. Such a peer is
    /// dropped with its connection, unless it is in a group.
    var endpoint: Endpoint?
    var link: (any MessageConnection)?
    var isReady = false
    var handshakeDeadlineTick = 0
    var bulk: BulkConnection?
    var bulkDialTick = 0
    /// The bulk connection that the peer has opened.
    var bulkFrom: (any MessageConnection)?
    /// The ticks at which a message was last sent and last received.
    var sentTick = 0
    var heardTick = 0
    /// The store and the process at the other end of the connection.
    var life: (incarnation: UInt64, life: UInt64)?
    /// The last known position of the peer's journal.
    var mark: JournalMark?
    /// The number of groups that the peer leads. Nil until it has reported that on this connection.
    var ledCount: Int?
    /// What the peer has reported about the control group on this connection.
    var tablesIndex: UInt64?
    /// The reason why the last handshake found the peer incompatible, if it did.
    var mismatch: String?
    /// The disk state that the peer last reported.
    var disk = DiskState.well
    var dialTick = 0
    var dialDelayTicks = 1
    var queued: [GroupMessage] = []
    var byteCountQueued = 0
    /// The delayed commit notifications, by group. See `holdsBack`.
    var commits: [UInt64: GroupMessage] = [:]
    /// When the peer last forwarded a command.
    var forwardedTick = Int.min / 2

    init(endpoint: Endpoint?) {
        self.endpoint = endpoint
    }

    /// A stopping node sends this instead of the number of groups it leads, so that no leadership
    /// is transferred to it.
    static let stoppingCount = UInt32.max
    var isStopping: Bool { ledCount == Int(Self.stoppingCount) }
}

/// An incoming connection whose peer hasn't identified itself yet.
struct UnauthenticatedConnection {
    let link: any MessageConnection
    let deadlineTick: Int
}

private enum FrameKind: UInt8 {
    case hello = 0x48
    case answer = 0x41
    case round = 0x52
    case date = 0x44
    case relay = 0x45
    case relayReply = 0x54
    case request = 0x51
    case requestAnswer = 0x50
    case news = 0x4E
}

/// Passes a connection's events to the host, in the host's isolation. Retains the host for as long
/// as the connection is open.
private final class PeerConnectionHandler: ConnectionHandler {
    private let host: ReplicaHost
    /// The node that was dialled; nil for an incoming connection.
    private let dialled: NodeID?
    private let traffic: TrafficClass

    init(host: ReplicaHost, dialled: NodeID? = nil, _ traffic: TrafficClass = .consensus) {
        self.host = host
        self.dialled = dialled
        self.traffic = traffic
    }

    func connectionOpened(_ link: any MessageConnection) {
        guard let dialled else { return }
        host.assumeIsolated { $0.sendHello(to: dialled, traffic, on: link) }
    }

    func link(_ link: any MessageConnection, received message: RawSpan) {
        host.assumeIsolated { $0.received(message, on: link, dialled: dialled) }
    }

    func connectionDrained(_ link: any MessageConnection) {}

    func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {
        host.assumeIsolated { $0.closed(link) }
    }
}

extension ReplicaHost {
    /// The size limit for the Raft messages in one frame, well below the connection's limit.
    private static let byteCountRoundMax = 1 << 20
    private static let unauthenticatedCountMax = 64

    func listen(at endpoint: Endpoint) throws(NetworkError) {
        listener = try world.messages.listen(
            at: endpoint, settings: settings.link, on: lane,
            accept: { [weak self] link in self?.assumeIsolated { $0.accept(link) } ?? nil },
            refused: { [weak self] remote, reason in
                guard let self else { return }
                whenNoticed(.linkRefused(remote, reason))
                lane.run { [weak self] in
                    self?.assumeIsolated { $0.trafficCounters.rejectedConnection() }
                }
            })
    }

    private func accept(_ link: any MessageConnection) -> (any ConnectionHandler)? {
        guard !hasFailed, unauthenticated.count < Self.unauthenticatedCountMax else { return nil }
        endIdlePause()
        unauthenticated.append(
            UnauthenticatedConnection(link: link, deadlineTick: tick + settings.handshakeTicks))
        return PeerConnectionHandler(host: self)
    }

    func tickConnections() {
        for stranger in unauthenticated where tick >= stranger.deadlineTick {
            stranger.link.abort()
        }
        for node in peers.keys.sorted() {
            guard let peer = peers[node] else { continue }
            tickBulk(peer)
            if let link = peer.link {
                if peer.endpoint == nil, node <= nodeLast {
                    link.abort()
                } else if peer.isReady {
                    keepAlive(node, peer, link)
                } else if tick >= peer.handshakeDeadlineTick {
                    link.abort()
                }
            } else if let endpoint = peer.endpoint, tick >= peer.dialTick,
                identity.node < node || tick - peer.heardTick >= settings.silenceTicksMax
            {
                peers[node]?.handshakeDeadlineTick = tick + settings.handshakeTicks
                peers[node]?.link = dial(node, at: endpoint, .consensus)
            }
        }
    }

    func dial(
        _ node: NodeID, at endpoint: Endpoint, _ traffic: TrafficClass
    ) -> any MessageConnection {
        world.messages.connect(
            to: endpoint, expecting: peerName?(node), settings: settings.link, on: lane,
            handler: PeerConnectionHandler(host: self, dialled: node, traffic))
    }

    /// A lack of incoming messages is the only sign of a peer that has vanished without closing the
    /// connection.
    private func keepAlive(_ node: NodeID, _ peer: Peer, _ link: any MessageConnection) {
        if tick - peer.heardTick >= settings.silenceTicksMax { return link.abort() }
        guard tick - peer.sentTick >= settings.silenceTicksMax / 4 else { return }
        peers[node]?.sentTick = tick
        sendRound([], on: link)
    }

    func closed(_ link: any MessageConnection) {
        unauthenticated.removeAll { $0.link === link }
        guard !bulkClosed(link),
            let node = peers.first(where: { $0.value.link === link })?.key
        else { return }
        endIdlePause()
        peers[node]?.abortBulk()
        let wasReady = peers[node]?.isReady ?? false
        let delay =
            wasReady ? 1 : min(2 * (peers[node]?.dialDelayTicks ?? 1), settings.dialTicksMax)
        // The reconnect delay is random, so that not all peers dial a returning node at once.
        peers[node]?.dialTick = tick + delay + Int(world.random.next() % UInt64(delay + 1))
        peers[node]?.dialDelayTicks = delay
        peers[node]?.link = nil
        peers[node]?.isReady = false
        peers[node]?.ledCount = nil
        peers[node]?.tablesIndex = nil
        peers[node]?.commits = [:]
        dropQueue(to: node)
        expireForwarding()
        for group in groupNumbers {
            step(group, .unreachable(node))
            if groups[group]?.core.leader == node { step(group, .wake) }
        }
        // Forget a peer without a known address. That fails, harmlessly, while the peer is a member
        // of a group.
        if peers[node]?.endpoint == nil { try? dropPeer(node) }
    }

    // MARK: Handshake

    fileprivate func sendHello(
        to node: NodeID, _ traffic: TrafficClass, on link: any MessageConnection
    ) {
        send(
            .hello,
            Hello(
                versionMin: versionsNow.min, versionMax: versionsNow.max,
                cluster: identity.cluster.bytes, node: identity.node.rawValue,
                incarnation: identity.incarnation.rawValue, callee: node.rawValue,
                traffic: traffic, software: "", features: [],
                found: journalPosition.found, remembered: remembered(of: node)), on: link)
    }

    fileprivate func received(
        _ message: RawSpan, on link: any MessageConnection, dialled: NodeID?
    ) {
        guard !hasFailed else { return }
        trafficCounters.received(byteCount: message.byteCount)
        guard message.byteCount > 0,
            let kind = unsafe FrameKind(rawValue: message.unsafeLoad(as: UInt8.self))
        else { return link.abort() }
        let body = message.extracting(1...)
        do throws(SchemaError) {
            switch kind {
            case .hello where dialled == nil:
                welcome(try coder.decode(Hello.self, from: body), on: link)
            case .answer where dialled != nil:
                let reply = try coder.decode(HelloReply.self, from: body)
                guard let dialled, let peer = peers[dialled],
                    peer.link === link || peer.bulk?.link === link
                else { return }
                if case .refused(let refused) = reply.answer, refused.reason == .version {
                    reportVersionMismatch(dialled, refused.versionMin, refused.versionMax)
                }
                guard case .accepted(let accepted) = reply.answer,
                    accepted.node == dialled.rawValue, presentsKey(of: dialled, link)
                else { return link.abort() }
                if bulkIsReady(dialled, link) { return }
                meet(dialled, accepted.found)
                take(accepted.remembered, from: dialled)
                becomeReady(dialled)
            case .round:
                // Ignore Raft messages before the handshake. A correct peer never sends any.
                guard let (node, peer) = sender(on: link) else { return }
                peer.heardTick = tickNow
                let round = try coder.decode(Round.self, from: body)
                if peer.link === link {
                    hear(round.sequence, from: node)
                    peer.ledCount = Int(round.leaderCount ?? 0)
                    peer.disk = DiskState(round.disk)
                    if peer.tablesIndex != round.tablesIndex { endIdlePause() }
                    peer.tablesIndex = round.tablesIndex
                }
                for message in round.messages { take(message, from: node) }
            case .date:
                guard let (node, _) = sender(on: link), body.byteCount == 8 + ClockState.byteCount
                else { return }
                let date = WallTime(
                    nanosecondsSince1970: unsafe Int64(
                        littleEndian: body.unsafeLoadUnaligned(as: Int64.self)))
                clusterClock.hear(date, from: node, at: world.clock.now())
                updateMajorityClock()
                noteClock(ClockState([UInt8](copying: body), at: 8))
            case .relay:
                guard let (node, _) = sender(on: link) else { return }
                carryOut(try coder.decode(RelayRequest.self, from: body), for: node)
            case .relayReply:
                guard sender(on: link) != nil else { return }
                let reply = try coder.decode(RelayResponse.self, from: body)
                timeSeen = max(timeSeen, reply.time ?? 0)
                relayAnswered(reply.ticket, reply.answer.map { .done($0) } ?? .unknown)
            case .request:
                guard let (node, _) = sender(on: link) else { return }
                carryOut(try coder.decode(ClientRequest.self, from: body), for: node)
            case .requestAnswer:
                guard sender(on: link) != nil else { return }
                let answer = try coder.decode(ClientAnswer.self, from: body)
                forwardingAnswered(
                    answer.ticket, answer.body, leader: answer.leader.map { NodeID($0) })
            case .news:
                guard sender(on: link) != nil else { return }
                hooks?.heard(try coder.decode(ChangeNotification.self, from: body))
            case .hello, .answer: link.abort()
            }
        } catch {
            link.abort()
        }
    }

    private func sender(on link: any MessageConnection) -> (node: NodeID, peer: Peer)? {
        peers.first { ($0.value.link === link && $0.value.isReady) || $0.value.bulkFrom === link }
            .map { ($0.key, $0.value) }
    }

    private func welcome(_ hello: Hello, on link: any MessageConnection) {
        let node = NodeID(hello.node)
        let versions = versionsNow
        let refusal: Schema.Refusal? =
            if hello.versionMin > versions.max || hello.versionMax < versions.min {
                .version
            } else if hello.cluster != identity.cluster.bytes {
                .cluster
            } else if hello.callee != identity.node.rawValue {
                .callee
            } else if node == identity.node
                || peers[node] == nil && (hello.traffic == .bulk || !mayBeNew(node))
            {
                .notAMember
            } else if let name = peerName?(node), link.peer != name {
                .identity
            } else if !presentsKey(of: node, link) {
                .identity
            } else {
                nil
            }
        if let refusal {
            if refusal == .version {
                reportVersionMismatch(node, hello.versionMin, hello.versionMax)
            }
            let refused = Refused(
                reason: refusal, message: "node \(identity.node) refuses: \(refusal)",
                versionMin: versions.min, versionMax: versions.max)
            send(.answer, HelloReply(answer: .refused(refused)), on: link)
            return link.close()
        }
        unauthenticated.removeAll { $0.link === link }
        if peers[node] == nil { addPeer(node, at: nil) }
        let isBulk = hello.traffic == .bulk
        let old = isBulk ? peers[node]?.bulkFrom : peers[node]?.link
        if isBulk {
            peers[node]?.bulkFrom = link
        } else {
            peers[node]?.link = link
            meet(node, hello.found)
            take(hello.remembered, from: node)
        }
        if let old, old !== link { old.abort() }
        send(
            .answer,
            HelloReply(
                answer: .accepted(
                    Accepted(
                        version: min(versions.max, hello.versionMax), node: identity.node.rawValue,
                        incarnation: identity.incarnation.rawValue, software: "", features: [],
                        found: journalPosition.found, remembered: remembered(of: node)))),
            on: link)
        if !isBulk { becomeReady(node) }
    }

    private func mayBeNew(_ node: NodeID) -> Bool {
        node > nodeLast
            && (groups.isEmpty && tablesIndexHeard == nil
                || groups.values.contains { $0.core.leader == nil })
    }

    /// Reports a version mismatch, only once until a handshake succeeds.
    private func reportVersionMismatch(_ node: NodeID, _ versionMin: UInt32, _ versionMax: UInt32) {
        guard peers[node] != nil, versionMin <= versionMax else { return }
        let reason = FormatVersions.mismatch(
            identity.node, versionsNow, node, FormatVersions(versionMin...versionMax))
        guard peers[node]?.mismatch != reason else { return }
        peers[node]?.mismatch = reason
        tell(.versionsDiffer(node, reason: reason))
    }

    private func becomeReady(_ node: NodeID) {
        peers[node]?.isReady = true
        peers[node]?.mismatch = nil
        peers[node]?.heardTick = tickNow
        peers[node]?.dialDelayTicks = 1
        if let link = peers[node]?.link {
            sendDate(on: link)
            // Send an empty batch of messages, whose header reports this node's status.
            sendRound([], on: link)
        }
        hooks?.linked(node)
        // The peer may have restarted and be looking for its leaders. Waking its groups avoids
        // elections.
        for group in groupNumbers {
            guard let core = groups[group]?.core, core.isQuiescent, core.role == .leader,
                core.membership[node] != nil
            else { continue }
            step(group, .wake)
        }
        scheduleRound()
    }

    /// The peers whose connections are ready.
    package var connectedPeers: NodeSet { peers { $0.isReady } }

    /// The peers that claim to lead the control group.
    package var controlPeers: NodeSet { peers { $0.tablesIndex != nil } }

    /// The `tablesIndex` of the control group's leader. Nil if no such peer is connected.
    package var tablesIndexHeard: UInt64? { peers.values.lazy.compactMap(\.tablesIndex).max() }

    private func peers(where predicate: (Peer) -> Bool) -> NodeSet {
        NodeSet(peers.compactMap { predicate($1) ? $0 : nil }.sorted())
    }

    func sendDate() {
        for node in peers.keys.sorted() {
            if let peer = peers[node], peer.isReady, let link = peer.link { sendDate(on: link) }
        }
    }

    private func sendDate(on link: any MessageConnection) {
        var bytes = [FrameKind.date.rawValue]
        bytes.append(
            littleEndian: UInt64(bitPattern: world.clock.wallTime().nanosecondsSince1970))
        bytes.append(clockState)
        _ = unsafe link.send(bytes.span.bytes, [UInt8]().span.bytes)
    }

    // MARK: Messages

    func groupMessage(_ group: UInt64, _ body: GroupMessageBody) -> GroupMessage {
        GroupMessage(
            group: group, incarnation: identity.incarnation.rawValue,
            term: groups[group]?.core.term.rawValue ?? 0, body: body)
    }

    func queue(_ message: GroupMessage, to node: NodeID) {
        guard let peer = peers[node], peer.isReady,
            peer.byteCountQueued < settings.byteCountQueuedMax
        else { return }
        if peer.holdsBack(message, at: tick) { return commitTimer.arm(after: settings.commitDelay) }
        peer.enqueue(message)
        scheduleRound()
    }

    private func dropQueue(to node: NodeID) {
        peers[node]?.queued = []
        peers[node]?.byteCountQueued = 0
    }

    func sendQueued() {
        var nodes = Array(peers.keys)
        nodes.removeAll { peers[$0]?.queued.isEmpty != false }
        nodes.sort()
        for node in nodes {
            guard let peer = peers[node], let link = peer.link else { continue }
            peer.enqueueCommits()
            let queued = peer.queued
            dropQueue(to: node)
            peer.sentTick = tick
            var first = 0
            while first < queued.count {
                var end = first
                var byteCount = 0
                while end < queued.count {
                    byteCount += queued[end].estimatedByteCount
                    if end > first, byteCount > Self.byteCountRoundMax { break }
                    end += 1
                }
                sendRound(Array(queued[first..<end]), on: link)
                first = end
            }
        }
    }

    private func sendRound(_ messages: [GroupMessage], on link: any MessageConnection) {
        trafficCounters.sentRound(messageCount: messages.count)
        let count = isStopping ? Peer.stoppingCount : UInt32(truncatingIfNeeded: ledCount)
        let round = Round(
            messages: messages, leaderCount: count, disk: disk.reported.wire,
            sequence: journalPosition.sequenceToReport, tablesIndex: tablesIndex)
        send(.round, round, on: link)
    }

    func send(_ cargo: BulkConnection.BulkPayload, on link: any MessageConnection) {
        switch cargo {
        case .piece(let message): sendRound([message], on: link)
        case .relay(let call): send(.relay, call, on: link)
        case .reply(let reply): send(.relayReply, reply, on: link)
        case .request(let request): send(.request, request, on: link)
        case .answer(let answer): send(.requestAnswer, answer, on: link)
        }
    }

    /// Sends a payload over the normal or the bulk connection, depending on its size.
    func send(_ cargo: BulkConnection.BulkPayload, byteCount: Int, to node: NodeID) {
        guard byteCount < BulkConnection.byteCountMin else { return send(cargo, to: node) }
        if let peer = peers[node], peer.isReady, let link = peer.link { send(cargo, on: link) }
    }

    /// Sends a change notification. The peer's `ReplicaHostHooks.heard` receives it, unless the connection
    /// closes first.
    package func send(_ news: ChangeNotification, to node: NodeID) {
        if let peer = peers[node], peer.isReady, let link = peer.link {
            send(.news, news, on: link)
        }
    }

    func closeConnections() {
        sendQueued()
        for node in peers.keys.sorted() {
            peers[node]?.link?.close()
            peers[node]?.bulk?.link.close()
        }
        for stranger in unauthenticated { stranger.link.abort() }
    }

    /// A message that the connection refuses is lost, as on any network.
    private func send(
        _ kind: FrameKind, _ message: some Schema.Message, on link: any MessageConnection
    ) {
        frame.removeAll(keepingCapacity: true)
        do throws(SchemaError) {
            try coder.encode(message, into: &frame)
        } catch {
            preconditionFailure("limits are checked when entries are proposed: \(error)")
        }
        let head = [kind.rawValue]
        trafficCounters.sent(byteCount: head.count + frame.count)
        _ = unsafe link.send(head.span.bytes, frame.span.bytes)
    }

    private func take(_ wire: GroupMessage, from node: NodeID) {
        let group = wire.group
        guard groups[group] != nil else { return }
        switch wire.body {
        case .snapshotPiece(let piece):
            guard unsafe CRC32C.checksum(of: piece.bytes.span.bytes) == piece.checksum else {
                return
            }
            let heldByteCount = Int(clamping: piece.heldByteCount ?? 0)
            store(
                group, SnapshotID(piece.index, piece.term), offset: piece.offset,
                PulledSnapshotPart(heldByteCount: heldByteCount, bytes: piece.bytes))
        case .digestReport(let report):
            take(
                StateDigest(report.digest), at: LogIndex(report.index), of: group, from: node)
        default:
            guard
                var message = Raft.Message(wire, from: node, to: identity.node)
            else { return }
            if case .propose(let id, var commands) = message.body {
                peers[node]?.forwardedTick = tick
                if date != nil { stamp(&commands, of: group) }
                message = Raft.Message(
                    from: message.from, to: message.to, incarnation: message.incarnation,
                    term: message.term, body: .propose(id, commands))
            }
            // Raft's snapshot request has no field for the transfer options, so the host keeps them
            // while Raft handles the request.
            if case .snapshotPull(let pull) = wire.body { pullTerms = SnapshotPullOptions(pull) }
            step(group, .receive(message))
            pullTerms = SnapshotPullOptions()
        }
    }

    func pull(_ group: UInt64, _ place: SnapshotPullPosition, _ terms: SnapshotPullOptions) {
        var message = place.pull.wire(group: group)
        if case .snapshotPull(var pull) = message.body {
            pull.held = terms.sums.isEmpty ? nil : terms.sums
            pull.blockCountMax = terms.blockCountMax.map(UInt64.init)
            message.body = .snapshotPull(pull)
        }
        queue(message, to: place.pull.to)
    }

    func sendPiece(
        _ group: UInt64, _ id: SnapshotID, to node: NodeID, offset: UInt64,
        _ piece: PulledSnapshotPart
    ) {
        let piece = SnapshotPiece(
            index: id.index.rawValue, term: id.term.rawValue, offset: offset,
            checksum: unsafe CRC32C.checksum(of: piece.bytes.span.bytes), bytes: piece.bytes,
            heldByteCount: piece.heldByteCount > 0 ? UInt64(piece.heldByteCount) : nil)
        send(.piece(groupMessage(group, .snapshotPiece(piece))), to: node)
    }

    func sendMiss(_ group: UInt64, _ id: SnapshotID, to node: NodeID) {
        let miss = SnapshotMiss(index: id.index.rawValue, term: id.term.rawValue)
        queue(groupMessage(group, .snapshotMiss(miss)), to: node)
    }
}

extension GroupMessage {
    /// A size estimate for enforcing limits, slightly above the size on the wire.
    var estimatedByteCount: Int {
        switch body {
        case .append(let append): append.entries.reduce(128) { $0 + $1.payload.count + 24 }
        case .proposal(let proposal): proposal.commands.reduce(128) { $0 + $1.count + 8 }
        case .snapshotOffer: 4096
        case .snapshotPull(let pull): (pull.held?.count ?? 0) + 128
        default: 128
        }
    }
}

extension SnapshotPullOptions {
    fileprivate init(_ pull: SnapshotPull) {
        sums = pull.held ?? []
        blockCountMax = pull.blockCountMax.map(Int.init(clamping:))
    }
}

extension ClusterID {
    var bytes: FixedBytes<16> {
        FixedBytes { place in
            UInt8(truncatingIfNeeded: (place < 8 ? high : low) >> UInt64(8 * (place % 8)))
        }
    }
}
