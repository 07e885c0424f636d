internal import Chunks
internal import Crypto
internal import KeyValue
internal import Placement
internal import Schema
internal import Synchronization
package import World

/// A client that stores and reads chunks on the cluster's storage nodes.
///
/// `StorageClient+Chunks` has the replication rules. This file manages one connection to each node.
/// A request fails when its connection closes or its deadline passes, and its outcome is then
/// unknown.
package actor StorageClient {
    package struct Limits: Sendable {
        /// The maximum number of a chunk's bytes in one message.
        package var pieceByteCount = StorageFrame.pieceByteCount
        /// The maximum number of chunk bytes in one answer to a backup.
        package var answeredByteCountMax = 4 << 20
        /// The memory limit of the cache of downloaded chunks. Zero turns the cache off.
        package var cacheByteCountMax = 32 << 20
        /// How long a chunk stays in that cache at most.
        package var cacheTime = Duration.seconds(20)
        /// The threads that decode chunks. Without them, the client's own lane does.
        package var workers: (any TaskExecutor)?

        package init() {}
    }

    let limits: Limits
    let own: UInt64
    /// This process's own storage node, which needs no connection.
    let local: StorageNode?
    let lane: any Lane
    package nonisolated let pool: BufferPool
    /// Recycles the buffers of downloads. Slow readers hold them for long, so they must not come
    /// from the pools that writes depend on. Callers limit the number of buffers in use; this pool
    /// doesn't.
    package nonisolated let downloadPool = BufferPool(byteCountMax: 64 << 20)
    package nonisolated let cache: ChunkCache
    package nonisolated let edgeCache: EdgeCache?
    nonisolated let localReads = Mutex(LocalReads())
    /// Whether this client's requests are background work, which yields to user requests.
    let isForMaintenance: Bool
    private let network: any MessageNetwork
    private let peerName: @Sendable (UInt64) -> PeerName?
    package private(set) var view: PlacementView?
    private var viewWaiters: [CheckedContinuation<Void, Never>] = []
    private var peers: [UInt64: Peer] = [:]
    private var requests: [UInt64: Request] = [:]
    /// The nodes that have sent nothing since a request to them went unanswered.
    private(set) var silentNodes: Set<UInt64> = []
    /// The durations of the latest probes of each node that has a zone.
    var roundTrips: [UInt64: [Duration]] = [:]
    /// A chunk without replicas, of which a backup has yet to request the rest.
    var partlyBackedUp: ChunkBuffer?
    private var peersBusyUntil = Instant(nanoseconds: 0)
    private var ticketLast: UInt64 = 0
    private var frame = StorageFrame()
    private var timer: (any LaneTimer)?
    /// The time for which `timer` is armed.
    private var timerDue: Instant?
    /// Delayed calls, for example to ask another node for a chunk.
    private var alarms: [ScheduledCallback] = []
    /// The callers that wait for this node's own search indexes.
    var indexWaiters: [UInt64: CheckedContinuation<[UInt8]?, Never>] = [:]
    var indexTicketLast: UInt64 = 0
    var warming = WarmingState()
    var coldDownloads: [Digest: ColdDownload] = [:]

    /// The minimum interval between deadline checks.
    private static let tick = Duration.milliseconds(50)
    /// After a failed connection, requests to the node fail at once for this long.
    private static let pause = Duration.milliseconds(500)

    private final class Peer {
        var link: (any MessageConnection)?
        var isOpen = false
        var isPaused = false
        var failedAt: Instant?
        /// Calls that wait for the connection to open, or for space in its send buffer.
        var sending: [QueuedCall] = []
    }

    private struct QueuedCall {
        var head: StorageCall
        /// The chunk of a store call, which is sent in pieces.
        let chunk: ChunkBuffer?
        /// The raw bytes of any other call.
        let body: [UInt8]
        var offset = 0
    }

    private struct Request {
        let node: UInt64
        let deadline: Instant
        let begin: Instant
        /// The buffer for the requested bytes, and their expected count.
        let buffer: AlignedBuffer?
        let byteCount: Int
        /// The chunk of a store call, and whether other nodes already make up its write quorum.
        let chunk: ChunkBuffer?
        var isSpare = false
        let whenDone: (Result<Reply, StorageError>) -> Void
    }

    struct Reply {
        let body: StorageReplyReply
        let bytes: AlignedBuffer?
        /// The raw bytes of a search index's reply.
        var data: [UInt8]?
    }

    private struct ScheduledCallback {
        let due: Instant
        let ring: () -> Void
    }

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// `peerName` returns the name that a node's certificate must have, or nil on a network without
    /// certificates.
    package init(
        _ own: UInt64, local: StorageNode?, on lane: any Lane, over network: any MessageNetwork,
        byteCountMax: Int, isForMaintenance: Bool = false, limits: Limits = Limits(),
        edgeCache: EdgeCache? = nil,
        peerName: @escaping @Sendable (UInt64) -> PeerName?
    ) {
        self.limits = limits
        self.edgeCache = edgeCache
        self.own = own
        self.local = local
        self.lane = lane
        self.network = network
        self.peerName = peerName
        self.isForMaintenance = isForMaintenance
        pool = BufferPool(byteCountMax: byteCountMax)
        cache = ChunkCache(byteCountMax: limits.cacheByteCountMax)
    }

    deinit {
        lane.run { [timer] in withExtendedLifetime(timer) {} }
    }

    var now: Instant { lane.clock.now() }

    package nonisolated var isNodeBusy: Bool { local?.demand.isBusy == true }
    /// Whether this node, or a node that answered recently, is under user load.
    var isBusy: Bool { isNodeBusy || now < peersBusyUntil }

    // MARK: Placement

    package func follow(_ view: PlacementView) {
        if let known = self.view, known.epoch > view.epoch { return }
        self.view = view
        for (node, peer) in peers where peer.link?.remote != view.address(of: node) {
            peer.link?.close()
        }
        let waiters = viewWaiters
        viewWaiters = []
        for waiter in waiters { waiter.resume() }
    }

    /// Waits up to a second for a placement update.
    func newView(until deadline: Instant) async {
        await withCheckedContinuation { continuation in
            viewWaiters.append(continuation)
            ring(at: min(deadline, now + .seconds(1))) { [self] in
                let waiters = viewWaiters
                viewWaiters = []
                for waiter in waiters { waiter.resume() }
            }
        }
    }

    // MARK: Requests

    /// Sends a request to a storage node. `byteCount` is the maximum number of raw bytes in the
    /// reply.
    func ask(
        _ node: UInt64, _ call: StorageCallCall, kind: PieceKind = .replica,
        sending chunk: ChunkBuffer? = nil,
        body: [UInt8] = [], receiving byteCount: Int = 0, forDownload: Bool = false,
        until deadline: Instant
    ) async throws(StorageError) -> Reply {
        var buffer: AlignedBuffer?
        if byteCount > 0 {
            let capacity = ChunkBuffer.capacity(for: byteCount)
            buffer = forDownload ? downloadBuffer(capacity) : pool.buffer(capacity: capacity)
            guard buffer != nil else { throw Self.noMemory }
        }
        ticketLast += 1
        let ticket = ticketLast
        var head = StorageCall(ticket: ticket, call: call)
        if kind != .replica { head.kind = kind.number }
        if isForMaintenance || !LastUse.isRecorded { head.keepsLastUse = true }
        let result = await withCheckedContinuation { continuation in
            requests[ticket] = Request(
                node: node, deadline: deadline, begin: now, buffer: buffer, byteCount: byteCount,
                chunk: chunk, whenDone: { continuation.resume(returning: $0) })
            armTimer(for: deadline)
            let peer = peers[node] ?? Peer()
            peers[node] = peer
            peer.sending.append(QueuedCall(head: head, chunk: chunk, body: body))
            if peer.link == nil { connect(to: node, peer) } else { send(to: peer) }
        }
        return try result.get()
    }

    static let noMemory = StorageError(
        .refused(.busy), "too many chunks are in flight on this node; try again in a moment")

    private func end(_ ticket: UInt64, _ result: Result<Reply, StorageError>) {
        requests.removeValue(forKey: ticket)?.whenDone(result)
    }

    private func noAnswer(of node: UInt64, _ reason: String) -> StorageError {
        silentNodes.insert(node)
        return StorageError(.noAnswer, "storage node \(node) doesn't answer (\(reason))")
    }

    /// Notes that a chunk has its write quorum, so that its other writes need not wait for silent
    /// nodes. Otherwise a lost site would tie up the memory of uploads until their deadlines.
    func noteQuorum(of chunk: ChunkBuffer) {
        for (ticket, request) in requests where request.chunk === chunk {
            requests[ticket]?.isSpare = true
        }
        endSpareWrites()
    }

    private func endSpareWrites() {
        guard !silentNodes.isEmpty else { return }
        for (ticket, request) in requests.sorted(by: { $0.key < $1.key })
        where request.isSpare && isSilent(request.node) {
            if let peer = peers[request.node],
                let place = peer.sending.firstIndex(where: { $0.head.ticket == ticket })
            {
                // The node would keep the beginning of the chunk for as long as the connection.
                guard peer.sending[place].offset == 0 else { continue }
                peer.sending.remove(at: place)
            }
            end(ticket, .failure(noAnswer(of: request.node, "it has fallen silent")))
        }
    }

    // MARK: Connections

    private func connect(to node: UInt64, _ peer: Peer) {
        if let failedAt = peer.failedAt, now - failedAt < Self.pause {
            return connectionEnded(node, "a recent connection attempt failed")
        }
        guard let address = view?.address(of: node) else {
            return connectionEnded(node, "its address is unknown")
        }
        let entrance = OutboundConnectionHandler(self, node)
        peer.link = network.connect(
            to: address, expecting: peerName(node), settings: StorageFrame.linkSettings, on: lane,
            handler: entrance)
    }

    private func connectionEnded(_ node: UInt64, _ reason: String) {
        peers[node]?.sending = []
        for (ticket, request) in requests.sorted(by: { $0.key < $1.key })
        where request.node == node {
            end(ticket, .failure(noAnswer(of: node, reason)))
        }
    }

    private func send(to peer: Peer) {
        guard let link = peer.link, peer.isOpen else { return }
        while !peer.isPaused, !peer.sending.isEmpty {
            var sending = peer.sending.removeFirst()
            // A chunk that has begun is finished, because the node keeps its memory until then.
            guard requests[sending.head.ticket] != nil || sending.offset > 0 else { continue }
            let outcome: WriteOutcome
            if let chunk = sending.chunk, case .store(var piece) = sending.head.call {
                piece.offset = UInt32(sending.offset)
                let end = min(sending.offset + limits.pieceByteCount, chunk.byteCount)
                sending.head.call = .store(piece)
                outcome = chunk.withBytes {
                    frame.send(sending.head, $0.extracting(sending.offset..<end), on: link)
                }
                sending.offset = end
                if end < chunk.byteCount { peer.sending.append(sending) }
            } else {
                let (head, body) = (sending.head, sending.body)
                outcome = unsafe frame.send(head, body.span.bytes, on: link)
            }
            if outcome == .refused { return link.abort() }
            peer.isPaused = outcome == .acceptedPause
        }
    }

    private func received(_ message: RawSpan, from node: UInt64, on link: any MessageConnection) {
        guard let (reply, start) = frame.split(message, StorageReply.self) else {
            return link.abort()
        }
        let bytes = message.extracting(start...)
        if isSilent(node) { silentNodes.remove(node) }
        guard let request = requests[reply.ticket], request.node == node else { return }
        if reply.isBusy == true { peersBusyUntil = now + ForegroundLoad.busyTime }
        switch reply.reply {
        case .failed(let failure): end(reply.ticket, .failure(StorageError(failure)))
        case .piece(let piece):
            guard let buffer = request.buffer, buffer.byteCount == Int(piece.offset),
                buffer.append(bytes) == bytes.byteCount
            else { return link.abort() }
            if buffer.byteCount >= request.byteCount {
                end(reply.ticket, .success(Reply(body: reply.reply, bytes: buffer)))
            }
        case .index, .relay:
            let data = [UInt8](copying: bytes)
            end(reply.ticket, .success(Reply(body: reply.reply, bytes: nil, data: data)))
        default: end(reply.ticket, .success(Reply(body: reply.reply, bytes: nil)))
        }
    }

    /// Forwards a connection's events to the client actor.
    private final class OutboundConnectionHandler: ConnectionHandler {
        private let client: StorageClient
        private let node: UInt64

        init(_ client: StorageClient, _ node: UInt64) {
            self.client = client
            self.node = node
        }

        func connectionOpened(_ link: any MessageConnection) {
            client.assumeIsolated { client in
                guard let peer = client.peers[node], peer.link === link else { return }
                peer.isOpen = true
                peer.failedAt = nil
                client.send(to: peer)
            }
        }

        func link(_ link: any MessageConnection, received message: RawSpan) {
            client.assumeIsolated { $0.received(message, from: node, on: link) }
        }

        func connectionDrained(_ link: any MessageConnection) {
            client.assumeIsolated { client in
                guard let peer = client.peers[node], peer.link === link else { return }
                peer.isPaused = false
                client.send(to: peer)
            }
        }

        func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {
            client.assumeIsolated { client in
                guard let peer = client.peers[node], peer.link === link else { return }
                if !peer.isOpen { peer.failedAt = client.now }
                peer.link = nil
                peer.isOpen = false
                peer.isPaused = false
                client.connectionEnded(node, "\(reason)")
            }
        }
    }

    // MARK: Time

    /// Calls the closure at `due`, or a little later.
    func ring(at due: Instant, _ ring: @escaping () -> Void) {
        alarms.append(ScheduledCallback(due: due, ring: ring))
        armTimer(for: due)
    }

    package func sleep(_ duration: Duration) async {
        await withCheckedContinuation { continuation in
            ring(at: now + duration) { continuation.resume() }
        }
    }

    private func armTimer(for deadline: Instant) {
        let now = now
        let due = max(deadline, now + Self.tick)
        if let timerDue, timerDue <= due { return }
        timerDue = due
        if timer == nil {
            timer = lane.makeTimer { [weak self] in self?.assumeIsolated { $0.timePassed() } }
        }
        timer?.arm(after: due - now)
    }

    private func timePassed() {
        timerDue = nil
        let now = now
        for (ticket, request) in requests.sorted(by: { $0.key < $1.key })
        where request.deadline <= now {
            end(ticket, .failure(noAnswer(of: request.node, "timed out")))
        }
        endSpareWrites()
        let due = alarms.filter { $0.due <= now }
        alarms.removeAll { $0.due <= now }
        for alarm in due { alarm.ring() }
        if let next = (requests.values.map(\.deadline) + alarms.map(\.due)).min() {
            armTimer(for: next)
        }
    }
}
