internal import CEvent
internal import Glibc
internal import World

/// One TCP connection, with or without TLS.
///
/// 1. Everything happens on the loop's thread; every entry point checks that.
/// 2. A method of the stream never calls its handler. Callbacks come in a later round, so a handler
///    may call any method in a callback, and its owner is never reentered.
/// 3. The loop retains the stream until it is `gone`. Events hold plain pointers to it and are
///    released first. So the stream is alive in every callback, with or without other references to
///    it.
/// 4. `streamClosed` is called exactly once, as the last callback. The handler is released after
///    it.
/// 5. Unsent bytes never exceed `byteCountUnsentMax`, and unread bytes never exceed
///    `byteCountUnreadMax`.
///
/// libevent's bufferevents aren't used, for two reasons. Handlers get contiguous bytes, and chained
/// buffers would have to be joined again at each arrival. And they report too little about failed
/// handshakes and truncated streams.
///
/// `@unchecked Sendable` because the stream is used only on its loop's thread.
@safe final class SocketStream: ByteStream, EventLoopRetained, @unchecked Sendable {
    private enum State {
        /// `connector` is establishing the connection.
        case connecting
        /// The TLS handshake is in progress.
        case shaking
        case open
        /// The stream accepts no writes and delivers no input. The remaining output is being sent.
        case flushing
        /// All output is sent. Input is discarded until the peer hangs up too. Closing with unread
        /// bytes would reset the connection and could destroy our last output.
        case lingering
        /// The stream has closed. Its handler will be notified in the next turn of the event loop.
        case ended
        case gone
    }

    /// A write of at least this size goes straight to the socket, and only the remainder is copied.
    private static let byteCountDirectMin = 32 << 10

    let remote: Endpoint
    private(set) var peer = PeerName("")
    private(set) var peerKey: [UInt8] = []
    private let settings: StreamSettings
    private let loop: EventLoop
    /// The listener that accepted the stream. Nil for an outgoing stream.
    private var listener: SocketListener?
    private var handler: (any StreamHandler)?
    private var state: State
    /// The reason why the stream closes. It is valid from the `flushing` state on.
    private var reason = NetworkError.closed
    private var connector: SocketConnector?
    private var transfer: SocketTransport?
    private var readable: LoopEvent?
    /// Fires when the socket is writable, or when deferred work is due (invariant 2).
    private var turn: LoopEvent?
    private var timer: (any LaneTimer)?
    private var lastActivity: Instant
    private var output: OutputQueue
    /// Bytes that the handler hasn't consumed yet.
    private var unread: [UInt8] = []
    private(set) var isOpened = false
    /// The peer has finished sending.
    private var isAtEnd = false
    private var wantsDrained = false
    /// Writing has to wait for the socket. An event fires when it can continue.
    private var isBlocked = false
    /// A write failed. The peer may have sent the reason before it hung up.
    private var hasWriteFailed = false
    /// Whether the stream's reads and writes are scheduled for the end of the loop's iteration.
    /// They run once, however often they were requested.
    var isWaiting = false
    /// Whether the next `serve` call must deliver unconsumed input to the handler, and read the
    /// bytes that TLS has buffered.
    private var wantsToRead = false

    /// Starts connecting.
    init(
        to endpoint: Endpoint, expecting expected: PeerName?, settings: StreamSettings,
        tls: TLSContext?, loop: EventLoop, handler: any StreamHandler
    ) {
        loop.checkIsolated()
        remote = endpoint
        self.settings = settings
        self.loop = loop
        self.handler = handler
        state = .connecting
        lastActivity = loop.clock.now()
        output = OutputQueue(buffers: loop.buffers)
        loop.adopt(self)
        listen(on: -1)
        arm(settings.connectTimeout)
        let connector = SocketConnector(endpoint, timeout: settings.connectTimeout, loop: loop) {
            [unowned self] result in
            self.connector = nil
            switch result {
            case .success(let descriptor):
                begin(
                    descriptor,
                    tls: tls?.session(on: descriptor, as: .client(expecting: expected)))
            case .failure(let error): end(error)
            }
        }
        self.connector = connector
        connector.start()
    }

    /// Takes over an accepted connection. This already runs in an event loop callback, so the
    /// stream may open synchronously.
    init(
        accepted descriptor: Int32, from remote: Endpoint, settings: StreamSettings,
        tls: TLSContext?, loop: EventLoop, listener: SocketListener
    ) {
        self.remote = remote
        self.settings = settings
        self.loop = loop
        self.listener = listener
        state = .connecting
        lastActivity = loop.clock.now()
        output = OutputQueue(buffers: loop.buffers)
        setSocketOptions(descriptor)
        loop.adopt(self)
        listen(on: descriptor)
        begin(descriptor, tls: tls?.session(on: descriptor, as: .server))
    }

    // MARK: Public interface

    var byteCountUnsent: Int { output.byteCount }
    var roundTrip: Duration? { transfer?.roundTrip }

    func hasSpace(for byteCount: Int) -> Bool {
        loop.checkIsolated()
        guard case .open = state else { return false }
        if byteCount <= settings.byteCountUnsentMax - output.byteCount { return true }
        wantsDrained = !output.isEmpty
        return false
    }

    func write(_ bytes: RawSpan) -> WriteOutcome {
        guard hasSpace(for: bytes.byteCount) else { return .refused }
        let wasEmpty = output.isEmpty
        var rest = bytes
        if bytes.byteCount >= Self.byteCountDirectMin && !isBlocked {
            rest = bytes.extracting(droppingFirst: sendDirectly(bytes))
            guard case .open = state else { return .refused }
        }
        output.append(rest)
        if wasEmpty && !output.isEmpty { loop.serveSoon(self) }
        guard output.byteCount >= settings.highWatermark else { return .accepted }
        wantsDrained = true
        return .acceptedPause
    }

    func resumeReading() {
        loop.checkIsolated()
        guard case .open = state else { return }
        readable?.add()
        if !unread.isEmpty || transfer?.hasMoreToRead ?? false { readSoon() }
    }

    func close() {
        loop.checkIsolated()
        switch state {
        case .open: flushAndEnd(.closed)
        case .connecting, .shaking: end(.closed)
        case .flushing, .lingering, .ended, .gone: break
        }
    }

    func abort() {
        loop.checkIsolated()
        transfer?.resetOnClose()
        end(.closed)
    }

    // MARK: Event loop callbacks

    private func listen(on descriptor: Int32) {
        let context = unsafe Unmanaged.passUnretained(self).toOpaque()
        readable = unsafe LoopEvent(.reading, in: descriptor, on: loop, context: context) {
            _, _, context in
            // Hold a strong reference during the call, since the stream may close and be released
            // by the loop during it.
            let stream = unsafe Unmanaged<SocketStream>.fromOpaque(context!).takeUnretainedValue()
            stream.becameReadable()
        }
        turn = unsafe LoopEvent(.writing, in: descriptor, on: loop, context: context) {
            _, _, context in
            let stream = unsafe Unmanaged<SocketStream>.fromOpaque(context!).takeUnretainedValue()
            stream.handleTurn()
        }
    }

    private func becameReadable() {
        switch state {
        case .shaking: continueHandshake()
        case .open:
            receive()
            if case .open = state, !output.isEmpty { flush() }
        case .flushing: flush()
        case .lingering: discard()
        case .connecting, .ended, .gone: break
        }
    }

    private func handleTurn() {
        switch state {
        case .shaking: continueHandshake()
        case .open: serve()
        case .flushing: flush()
        case .ended: finish()
        case .connecting, .lingering, .gone: break
        }
    }

    /// Performs pending reads and writes. The loop also calls this at the end of an iteration.
    func serve() {
        guard case .open = state else { return }
        if wantsToRead {
            wantsToRead = false
            deliverUnread()
            receive()
        }
        if case .open = state { flush() }
    }

    private func arm(_ delay: Duration) {
        if timer == nil { timer = loop.makeTimer { [unowned self] in handleTimeout() } }
        timer?.arm(after: delay)
    }

    private func handleTimeout() {
        switch state {
        case .connecting, .shaking: end(.timedOut(after: settings.connectTimeout))
        case .open:
            guard let limit = settings.idleTimeout else { return }
            let quiet = loop.clock.now() - lastActivity
            if quiet >= limit { end(.idle(for: limit)) } else { arm(limit - quiet) }
        case .flushing:
            transfer?.resetOnClose()
            end(.timedOut(after: settings.closeTimeout))
        case .lingering: end(reason)
        case .ended, .gone: break
        }
    }

    // MARK: Opening

    private func begin(_ descriptor: Int32, tls: TLSSession?) {
        if let time = settings.unacknowledgedMax { setUnacknowledgedMax(descriptor, time) }
        if settings.keepsBuffers { tls?.keepBuffers() }
        transfer = SocketTransport(descriptor: descriptor, tls: tls)
        if listener == nil { listen(on: descriptor) }
        guard tls != nil else { return open() }
        state = .shaking
        if listener != nil { arm(settings.connectTimeout) }
        readable?.add()
        continueHandshake()
    }

    private func continueHandshake() {
        switch transfer?.handshake() {
        case .moved: open()
        case .wantsRead, nil: break
        case .wantsWrite: turn?.add()
        case .ended: end(.closedByPeer)
        case .failed(let error):
            // Delay closing, so that the peer receives the TLS alert with the reason.
            linger(error)
        }
    }

    private func open() {
        state = .open
        peer = transfer?.peer ?? peer
        peerKey = transfer?.peerKey ?? []
        lastActivity = loop.clock.now()
        if let limit = settings.idleTimeout { arm(limit) } else { timer = nil }
        readable?.add()
        isOpened = true
        if let listener {
            handler = listener.accept(self)
            if handler == nil { abort() }
        } else {
            handler?.streamOpened(self)
        }
        // The handshake may have buffered application data too.
        if case .open = state, transfer?.hasMoreToRead ?? false { readSoon() }
    }

    // MARK: Reading

    /// Continues to read in the loop's next iteration, so that a fast peer doesn't delay other
    /// streams.
    private func readSoon() {
        wantsToRead = true
        loop.serveSoon(self)
    }

    private func receive() {
        guard case .open = state else { return }
        guard canTakeMore else {
            // Stop watching: with unread bytes in the socket, the event would fire continuously.
            readable?.remove()
            return
        }
        let space = unsafe loop.buffers.input.prefix(settings.byteCountUnreadMax - unread.count)
        switch unsafe transfer?.read(into: UnsafeMutableRawBufferPointer(rebasing: space)) {
        case .moved(let count):
            lastActivity = loop.clock.now()
            unsafe deliver(UnsafeRawBufferPointer(rebasing: space.prefix(count)))
        case .wantsRead, nil: break
        case .wantsWrite:
            wantsToRead = true
            turn?.add()
            return
        case .ended:
            isAtEnd = true
            flushAndEnd(.closedByPeer)
        case .failed(let error): end(error)
        }
        if case .open = state, transfer?.hasMoreToRead ?? false { readSoon() }
    }

    private func deliver(_ bytes: UnsafeRawBufferPointer) {
        if unread.isEmpty {
            let used = unsafe handler?.stream(self, received: bytes.bytes) ?? bytes.count
            precondition(0 <= used && used <= bytes.count, "a handler consumed more than it got")
            unsafe unread.append(contentsOf: bytes[used...])
        } else {
            unsafe unread.append(contentsOf: bytes)
            deliverUnread()
        }
        // Invariant 5: a handler that needs more bytes than the limit before it consumes any will
        // stall. It has to raise the limit or buffer the bytes itself.
        if !canTakeMore { readable?.remove() }
    }

    private func deliverUnread() {
        guard case .open = state, !unread.isEmpty else { return }
        // Move the unread bytes into a local variable during the handler's callback, so that
        // removing bytes needs no copy.
        var bytes = unread
        unread = []
        let used = unsafe handler?.stream(self, received: bytes.span.bytes) ?? bytes.count
        precondition(0 <= used && used <= bytes.count, "a handler consumed more than it got")
        bytes.removeFirst(used)
        // Free the input buffer once it is empty, since a burst may have made it large.
        unread = bytes.isEmpty ? [] : bytes
    }

    private var canTakeMore: Bool { unread.count < settings.byteCountUnreadMax }

    // MARK: Writing

    /// Sends queued bytes until the socket is full.
    private func sendQueue() {
        while !output.isEmpty {
            guard let sent = unsafe moved(transfer?.write(output)) else { return }
            output.removeFirst(sent)
        }
    }

    /// Sends the queue and a large write together, without queueing the write. Returns how many of
    /// its bytes the socket accepted.
    private func sendDirectly(_ bytes: RawSpan) -> Int {
        unsafe bytes.withUnsafeBytes { bytes in
            var sent = 0
            while sent < bytes.count {
                let rest = unsafe UnsafeRawBufferPointer(rebasing: bytes[sent...])
                guard let step = unsafe moved(transfer?.write(output, followedBy: rest)) else {
                    break
                }
                let queued = min(step, output.byteCount)
                output.removeFirst(queued)
                sent += step - queued
            }
            return sent
        }
    }

    /// Returns the number of bytes that a write transferred. If there were none, handles the wait
    /// or error and returns nil.
    private func moved(_ step: IOResult?) -> Int? {
        switch step {
        case .moved(let count):
            lastActivity = loop.clock.now()
            return count
        case .wantsWrite:
            isBlocked = true
            turn?.add()
        case .wantsRead:
            isBlocked = true
            readable?.add()
        case .ended, nil: end(.reset)
        case .failed(let error):
            hasWriteFailed = true
            end(error)
        }
        return nil
    }

    private func flush() {
        isBlocked = false
        sendQueue()
        switch state {
        case .open:
            guard wantsDrained && output.byteCount <= settings.lowWatermark else { return }
            wantsDrained = false
            handler?.streamDrained(self)
        case .flushing:
            guard output.isEmpty else { return }
            linger(reason)
        case .connecting, .shaking, .lingering, .ended, .gone: break
        }
    }

    // MARK: Closing

    private func flushAndEnd(_ reason: NetworkError) {
        state = .flushing
        self.reason = reason
        readable?.remove()
        arm(settings.closeTimeout)
        turn?.activate()
    }

    /// Starts waiting for the peer to hang up. Called when all output was sent or abandoned.
    private func linger(_ reason: NetworkError) {
        self.reason = reason
        if case .wantsWrite = transfer?.end() {
            state = .flushing
            turn?.add()
            return
        }
        if isAtEnd { return end(reason) }
        if case .shaking = state { arm(settings.closeTimeout) }
        state = .lingering
        readable?.add()
    }

    private func discard() {
        switch unsafe transfer?.discard(into: loop.buffers.input) {
        case .moved, .wantsRead, .wantsWrite: break
        case .ended, nil: end(reason)
        case .failed(let error):
            // After an error, it is unknown whether the peer has read our last bytes.
            end(reason == .closed ? error : reason)
        }
    }

    /// Closes the stream in the next turn, so that the handler isn't reentered (invariant 2).
    private func end(_ reason: NetworkError) {
        switch state {
        case .ended, .gone: return
        case .connecting, .shaking, .open, .flushing, .lingering: break
        }
        state = .ended
        self.reason = reason
        connector = nil
        readable?.remove()
        turn?.activate()
    }

    private func finish() {
        if hasWriteFailed {
            reason = unsafe transfer?.pendingAlert(into: loop.buffers.input) ?? reason
        }
        let (handler, listener) = (handler, listener)
        release()
        listener?.ended(self, reason, isRefused: !isOpened)
        handler?.streamClosed(self, reason: reason)
        // Invariant 3: the loop releases the stream last, after the events that point to it.
        loop.dismiss(self)
    }

    func loopWillStop() { release() }

    private func release() {
        state = .gone
        readable = nil
        turn = nil
        timer = nil
        connector = nil
        transfer = nil
        output = OutputQueue(buffers: loop.buffers)
        unread = []
        handler = nil
        listener = nil
    }
}
