internal import Glibc
package import Platform
package import World

/// An open WebSocket. The server retains the socket, and the socket retains its handler, until
/// `webSocketClosed`.
///
/// `@unchecked Sendable`: used on its server's loop only, which is checked.
@safe package final class WebSocket: @unchecked Sendable, WebSocketSessionDelegate {
    /// The socket's index in the server's list.
    var position = 0
    let address: ClientAddressKey
    private unowned let server: Server
    private let loop: EventLoop
    package var eventLoop: EventLoop { loop }
    private let session: WebSocketSession
    private let transport: WebSocketTransport
    private var watch: FileDescriptorWatcher?
    /// With TLS, output waits for another descriptor than input.
    private var tlsWatch: FileDescriptorWatcher?
    /// The socket's handler. Nil once the socket has closed.
    private var handler: (any WebSocketHandler)?
    /// The server's time when the peer last sent a byte, and when it last accepted one.
    private var lastReceiveTime: UInt64
    private var taken: UInt64
    private var closeUntil: UInt64 = .max
    private var isPinged = false
    private var wantsDrained = false
    private var isReceiving = false
    private var hasShutDown = false
    private var isPeerGone = false

    init(
        server: Server, transport: WebSocketTransport, handler: any WebSocketHandler,
        address: ClientAddressKey
    ) {
        self.server = server
        self.transport = transport
        self.handler = handler
        self.address = address
        loop = server.loop
        session = WebSocketSession(
            byteCountMessageMax: server.settings.webSocket.byteCountMessageMax)
        lastReceiveTime = server.now
        taken = server.now
    }

    /// `extra` holds the bytes that arrived after the handshake.
    func start(extra: [UInt8]) {
        guard transport.descriptor >= 0 else { return ended(.abnormal, "no descriptor left") }
        let watch = FileDescriptorWatcher(descriptor: transport.descriptor, on: loop) {
            [unowned self] readiness in
            isReady(readiness)
        }
        self.watch = watch
        tlsWatch = transport.tlsDescriptor.map {
            FileDescriptorWatcher(descriptor: $0, on: loop) { [unowned self] _ in flush() }
        }
        watch.watch(for: .readable)
        handler?.webSocketOpened(self)
        if !extra.isEmpty { unsafe take(extra.span.bytes) }
        flush()
    }

    // MARK: Public interface

    /// Queues the message, unless too much is unsent already or the socket is closing.
    package func send(_ text: String) -> WriteOutcome {
        send(byteCount: text.utf8.count) { $0.send(text) }
    }

    package func send(_ bytes: RawSpan) -> WriteOutcome {
        let byteCount = bytes.byteCount
        guard canQueue(byteCount), session.send(bytes) else { return .refused }
        return accepted()
    }

    private func send(byteCount: Int, _ send: (WebSocketSession) -> Bool) -> WriteOutcome {
        guard canQueue(byteCount), send(session) else { return .refused }
        return accepted()
    }

    private func canQueue(_ byteCount: Int) -> Bool {
        loop.checkIsolated()
        let unsent = session.byteCountUnsent
        if unsent == 0 { taken = server.now }
        return handler != nil
            && unsent + byteCount <= server.settings.webSocket.byteCountUnsentMax
    }

    private func accepted() -> WriteOutcome {
        flush()
        guard session.byteCountUnsent >= server.settings.webSocket.highWatermark else {
            return .accepted
        }
        wantsDrained = true
        return .acceptedPause
    }

    package var byteCountUnsent: Int {
        loop.checkIsolated()
        return session.byteCountUnsent
    }

    /// Sends the queued messages, then a close frame. `webSocketClosed` follows when the peer
    /// answers or times out.
    package func close(_ code: WebSocketCloseCode, reason: String = "") {
        loop.checkIsolated()
        session.close(code, reason: reason)
        flush()
    }

    /// Closes the socket at once, and drops unsent messages. `webSocketClosed` follows.
    package func abort() {
        loop.checkIsolated()
        ended(.abnormal, "aborted")
    }

    // MARK: Socket I/O

    private func isReady(_ readiness: FileDescriptorWatcher.Readiness) {
        if readiness.contains(.readable) { read() }
        flush()
    }

    /// Reads at most a few buffers, so that a busy peer doesn't delay other connections.
    private func read() {
        for _ in 0..<4 {
            guard handler != nil, !isPaused else { return }
            let room = unsafe server.scratch
            let count = unsafe recv(
                transport.descriptor, room.baseAddress, room.count, receiveFlags)
            if count < 0, errno == EAGAIN || errno == EINTR { return }
            guard count > 0 else {
                return ended(
                    session.closeReceived?.code ?? session.closeSent ?? .abnormal,
                    count == 0 ? "the peer hung up" : "the connection was reset")
            }
            unsafe take(RawSpan(_unsafeStart: room.baseAddress!, byteCount: count))
            flush()
            if count < room.count { return }
        }
    }

    private func take(_ bytes: RawSpan) {
        lastReceiveTime = server.now
        isPinged = false
        isReceiving = true
        session.receive(bytes, self)
        isReceiving = false
    }

    package func session(received text: String) {
        handler?.webSocket(self, received: text)
    }

    package func session(received bytes: RawSpan) {
        handler?.webSocket(self, received: bytes)
    }

    /// Whether reading is paused. A peer that sends but doesn't read would otherwise make us queue
    /// an unbounded number of replies.
    private var isPaused: Bool {
        session.byteCountUnsent >= server.settings.webSocket.highWatermark
    }

    private func flush() {
        guard handler != nil, !isReceiving, watch != nil else { return }
        while true {
            session.fillOutput()
            if session.output.isEmpty { break }
            guard let count = transport.send(session.output) else {
                return ended(.abnormal, "the connection was reset")
            }
            if count == 0 { break }
            session.drop(count)
            taken = server.now
        }
        if session.isOver || closeUntil != .max { return continueClosing() }
        if session.closeSent != nil {
            closeUntil = server.now + nanoseconds(server.settings.webSocket.closeTimeout)
        }
        watchForMore()
        if wantsDrained, session.byteCountUnsent <= server.settings.webSocket.highWatermark / 4 {
            wantsDrained = false
            handler?.webSocketDrained(self)
        }
    }

    private func watchForMore() {
        var interest: FileDescriptorWatcher.Readiness = []
        if !isPaused { interest.insert(.readable) }
        let output: FileDescriptorWatcher.Readiness = session.output.isEmpty ? [] : .writable
        if let tlsWatch { tlsWatch.watch(for: output) } else { interest.formUnion(output) }
        watch?.watch(for: interest)
    }

    /// Continues the closing handshake after our close frame was sent. If the peer's close frame
    /// has arrived, the connection is finished. A peer that broke the protocol may still be
    /// sending; closing at once would discard our close frame. So its bytes are read and dropped
    /// until it hangs up.
    private func continueClosing() {
        if let received = session.closeReceived, session.isOver {
            return ended(received.code, received.reason)
        }
        if closeUntil == .max {
            closeUntil = server.now + nanoseconds(server.settings.webSocket.closeTimeout)
        }
        if session.isOver, !hasShutDown {
            hasShutDown = true
            Glibc.shutdown(transport.descriptor, Int32(SHUT_WR))
        }
        watchForMore()
    }

    func sweep() {
        let settings = server.settings.webSocket
        let now = server.now
        if closeUntil < now {
            ended(session.closeSent ?? .abnormal, "the peer did not answer the close")
        } else if session.byteCountUnsent > 0, taken + nanoseconds(settings.sendTimeout) < now {
            server.report(.clientTooSlow(.webSocketReading))
            ended(.abnormal, "the peer is not reading")
        } else if isPinged,
            lastReceiveTime + nanoseconds(settings.pingInterval + settings.pongTimeout) < now
        {
            server.report(.clientTooSlow(.webSocketPong))
            ended(.abnormal, "the peer did not answer the ping")
        } else if !isPinged, lastReceiveTime + nanoseconds(settings.pingInterval) < now,
            session.isOpen
        {
            isPinged = session.ping()
            flush()
        }
    }

    /// Called at each periodic deadline check after the peer has hung up. By the second call, the
    /// bytes that the peer sent before hanging up have been read.
    func peerHasGone() {
        guard isPeerGone else {
            isPeerGone = true
            return
        }
        ended(session.closeReceived?.code ?? session.closeSent ?? .abnormal, "the peer hung up")
    }

    private func ended(_ code: WebSocketCloseCode, _ reason: String) {
        guard let handler = handler.take() else { return }
        (watch, tlsWatch) = (nil, nil)
        transport.close()
        // Deferred, so that the handler isn't called back from within its own call.
        loop.run { [self] in
            server.closed(self, code)
            handler.webSocketClosed(self, code, reason: reason)
        }
    }
}

private func nanoseconds(_ duration: Duration) -> UInt64 {
    UInt64(duration.nanoseconds)
}
