internal import Raft
internal import Schema
internal import World

/// Connections for bulk data: parts of snapshots and rows of moving slots. They are separate, so
/// that no heartbeat, vote or entry waits behind such data. The sender opens a connection for one
/// direction, and closes it when it is idle. If the peer can't be reached at its known address, the
/// data goes over the normal connection.
struct BulkConnection {
    enum BulkPayload {
        case piece(GroupMessage)
        case relay(RelayRequest)
        case reply(RelayResponse)
        case request(ClientRequest)
        case answer(ClientAnswer)
    }

    /// The minimum size of a message that uses the bulk connection. Smaller requests and answers
    /// use the normal connection.
    static let byteCountMin = 64 << 10
    private static let waitingCountMax = 64

    let link: any MessageConnection
    let deadlineTick: Int
    var isReady = false
    /// The tick at which data was last sent.
    var sentTick: Int
    private(set) var waiting: [BulkPayload] = []

    init(_ link: any MessageConnection, at tick: Int, deadlineTick: Int) {
        self.link = link
        self.deadlineTick = deadlineTick
        sentTick = tick
    }

    /// Queues a payload, or drops it if the queue is full. As after any network loss, it is
    /// requested again.
    mutating func add(_ cargo: BulkPayload) {
        if waiting.count < Self.waitingCountMax { waiting.append(cargo) }
    }

    mutating func takeWaiting() -> [BulkPayload] {
        defer { waiting = [] }
        return waiting
    }
}

extension Peer {
    func abortBulk() {
        let links = [bulk?.link, bulkFrom]
        bulk = nil
        bulkFrom = nil
        for link in links { link?.abort() }
    }
}

extension ReplicaHost {
    func send(_ cargo: BulkConnection.BulkPayload, to node: NodeID) {
        guard let peer = peers[node], peer.isReady, let link = peer.link else { return }
        if peer.bulk == nil {
            guard let endpoint = peer.endpoint, tickNow >= peer.bulkDialTick else {
                return send(cargo, on: link)
            }
            peer.bulk = BulkConnection(
                dial(node, at: endpoint, .bulk), at: tickNow,
                deadlineTick: tickNow + settings.handshakeTicks)
        }
        guard let bulk = peer.bulk, bulk.isReady else {
            peer.bulk?.add(cargo)
            return
        }
        peer.bulk?.sentTick = tickNow
        send(cargo, on: bulk.link)
    }

    /// Handles an accepted handshake. Returns false if `connection` isn't the peer's bulk
    /// connection.
    func bulkIsReady(_ node: NodeID, _ link: any MessageConnection) -> Bool {
        guard let peer = peers[node], peer.bulk?.link === link else { return false }
        peer.bulk?.isReady = true
        peer.bulk?.sentTick = tickNow
        for cargo in peer.bulk?.takeWaiting() ?? [] { send(cargo, on: link) }
        return true
    }

    func tickBulk(_ peer: Peer) {
        guard let bulk = peer.bulk else { return }
        if !bulk.isReady, tick >= bulk.deadlineTick {
            bulk.link.abort()
        } else if bulk.isReady, tick - bulk.sentTick >= settings.silenceTicksMax {
            bulk.link.close()
        }
    }

    /// Handles a closed connection. Returns false if it isn't a bulk connection.
    func bulkClosed(_ link: any MessageConnection) -> Bool {
        for peer in peers.values {
            if let bulk = peer.bulk, bulk.link === link {
                peer.bulk = nil
                guard !bulk.isReady else { return true }
                if bulk.link.remote == peer.endpoint {
                    peer.bulkDialTick = tickNow + settings.silenceTicksMax * 10
                }
                if peer.isReady, let link = peer.link {
                    for cargo in bulk.waiting { send(cargo, on: link) }
                }
                return true
            }
            if peer.bulkFrom === link {
                peer.bulkFrom = nil
                return true
            }
        }
        return false
    }
}
