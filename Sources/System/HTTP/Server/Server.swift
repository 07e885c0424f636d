internal import CMicroHTTPD
internal import Glibc
package import Platform
package import World

/// The HTTP/1.1 server: libmicrohttpd's protocol engine on one of our event loops.
///
/// To use it: `start`, then `stop(within:)` before the loop is stopped and the last reference is
/// gone. Several servers may share a port, one per loop (`sharesPort`).
///
/// libmicrohttpd has no thread of its own here: its epoll descriptor is watched by the loop, and
/// `MHD_run` does one round whenever that is readable. All of this module runs on that one thread.
///
/// Invariants:
/// 1. libmicrohttpd's context pointer is the server, unretained: the daemon ends before the server.
/// 2. `now` is read once per round and is the only clock for deadlines. A timer checks them
///    periodically, so a busy server makes no system calls for them.
/// 3. Input is read only when a consumer is ready for it. There is no queue that a client could
///    fill.
///
/// `@unchecked Sendable`: used on the loop only, which every method checks or switches to.
@safe package final class Server: @unchecked Sendable {
    package let loop: EventLoop
    package let settings: ServerSettings
    /// The listening address, with the port that was actually bound.
    package let endpoint: Endpoint

    /// The loop's clock at the start of libmicrohttpd's current run, in nanoseconds (invariant 2).
    private(set) var now: UInt64
    let limits: Limits
    private(set) var isStopping = false
    private(set) var proxy = ProxySettings()
    private let handler: any RequestHandler
    private let reportEvent: @Sendable (ServerEvent) -> Void
    private let listener: Int32
    private var daemon: OpaquePointer?
    private let log: UnsafeMutablePointer<daemon_log>
    private var watch: FileDescriptorWatcher?
    private var isRoundDue = false
    private var sweepTimer: (any LaneTimer)?
    private var isSweepDue = false
    private var connections: [Connection] = []
    /// The connections whose TLS handshakes libmicrohttpd continues in its next run.
    var handshakes: [Connection] = []
    private var webSockets: [WebSocket] = []
    private var lingering: [LingeringSocket] = []
    /// The number of open connections and WebSockets. An upgraded connection counts once, although
    /// with TLS both its connection and its WebSocket exist.
    private var openCount = 0
    private var openCountOfAddress: [ClientAddressKey: Int] = [:]
    private var requestCount = 0
    private var certificate: Certificate?
    /// Replaced certificates that a handshake may still use, each with the time when it can be
    /// freed.
    private var previousCertificates: [(Certificate, until: UInt64)] = []
    private var stopped: [CheckedContinuation<Void, Never>] = []
    /// A read buffer that all sockets share.
    let scratch: UnsafeMutableRawBufferPointer

    /// The timeouts of the server's settings, in nanoseconds.
    struct Limits {
        let header, idle, grace: UInt64
        let byteRateMin: UInt64

        init(_ settings: ServerSettings) {
            header = UInt64(settings.headerTimeout.nanoseconds)
            idle = UInt64(settings.idleTimeout.nanoseconds)
            grace = UInt64(settings.rateGrace.nanoseconds)
            byteRateMin = UInt64(settings.byteRateMin)
        }

        /// The time that the slowest tolerated client needs for `byteCount` bytes.
        func time(for byteCount: Int) -> UInt64 {
            UInt64(byteCount) * 1_000_000_000 / byteRateMin
        }
    }

    /// The server is listening when this returns.
    package static func start(
        at endpoint: Endpoint, settings: ServerSettings = ServerSettings(),
        handler: any RequestHandler, on loop: EventLoop,
        report: @escaping @Sendable (ServerEvent) -> Void = { _ in }
    ) async throws(NetworkError) -> Server {
        let server = try Server(
            at: endpoint, settings: settings, handler: handler, on: loop, report: report)
        let failure = await withCheckedContinuation { continuation in
            loop.run { continuation.resume(returning: server.startDaemon()) }
        }
        if let failure { throw failure }
        return server
    }

    private init(
        at endpoint: Endpoint, settings: ServerSettings, handler: any RequestHandler,
        on loop: EventLoop, report: @escaping @Sendable (ServerEvent) -> Void
    ) throws(NetworkError) {
        precondition(settings.byteCountHeaderMax * 2 <= settings.byteCountConnection)
        precondition(settings.byteRateMin > 0 && settings.webSocket.byteCountMessageMax >= 125)
        (listener, self.endpoint) = try listen(at: endpoint, sharesPort: settings.sharesPort)
        if settings.certificate != nil {
            // `answerIfPlain` needs the first bytes, so the kernel holds a connection until they arrive.
            var seconds: Int32 = 1
            unsafe setsockopt(listener, Int32(IPPROTO_TCP), TCP_DEFER_ACCEPT, &seconds, 4)
        }
        self.settings = settings
        self.handler = handler
        self.loop = loop
        reportEvent = report
        limits = Limits(settings)
        certificate = settings.certificate
        now = loop.clock.now().nanoseconds
        unsafe scratch = .allocate(byteCount: 16 << 10, alignment: 16)
        unsafe log = .allocate(capacity: 1)
    }

    deinit {
        precondition(unsafe daemon == nil, "stop a server before releasing it")
        unsafe scratch.deallocate()
        unsafe log.deallocate()
    }

    func report(_ event: ServerEvent) {
        reportEvent(event)
    }

    // MARK: Daemon

    /// TLS 1.2 or later, with authenticated encryption and forward secrecy only. The client's
    /// preferences count, because asking for another key share would cost a round trip.
    private static let tlsPriorities =
        "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2:-MAC-ALL:+AEAD:-RSA"

    private func startDaemon() -> NetworkError? {
        let settings = settings
        // Let libmicrohttpd accept a few more connections than our limit, so that excess clients
        // can get an error response.
        let countMax = UInt32(settings.connectionCountMax + 64)
        unsafe Self.tlsPriorities.withCString { priorities in
            unsafe log.initialize(
                to: daemon_log(
                    context: Unmanaged.passUnretained(self).toOpaque(), note: Self.note))
            var arguments = unsafe daemon_arguments()
            // Invariant 1: the daemon ends before the server, so no retain is needed.
            unsafe arguments.context = Unmanaged.passUnretained(self).toOpaque()
            unsafe arguments.handle = Self.step
            unsafe arguments.request_line = Self.requestLine
            unsafe arguments.completed = Self.completed
            unsafe arguments.connection = Self.connectionChanged
            // Turn off libmicrohttpd's percent-decoding: we decode URL paths ourselves, one segment
            // at a time.
            unsafe arguments.unescape = { _, _, text in unsafe strlen(text!) }
            unsafe arguments.log = log
            if settings.certificate != nil {
                unsafe arguments.certificate = Self.provideCertificate
            }
            unsafe arguments.priorities = unsafe priorities
            unsafe arguments.socket = listener
            unsafe arguments.connection_count_max = countMax
            unsafe arguments.byte_count_connection = settings.byteCountConnection
            unsafe daemon = start_daemon(&arguments)
        }
        guard let daemon = unsafe daemon else {
            let code = errno
            close(listener)
            return .other(code: code, reason: "libmicrohttpd failed to start")
        }
        let watch = unsafe FileDescriptorWatcher(
            descriptor: daemon_epoll_descriptor(daemon), on: loop
        ) { [unowned self] _ in runDaemon() }
        self.watch = watch
        watch.watch(for: .readable)
        sweepTimer = loop.makeTimer { [unowned self] in sweep() }
        // libmicrohttpd starts listening when it first runs.
        runDaemon()
        return nil
    }

    /// Runs libmicrohttpd once, and again while it has pending work that no descriptor will signal.
    private func runDaemon() {
        now = loop.clock.now().nanoseconds
        defer { while let connection = handshakes.popLast() { connection.pauseHandshake() } }
        for _ in 0..<8 {
            guard let daemon = unsafe daemon else { return }
            unsafe MHD_run(daemon)
            var milliseconds: UInt64 = 0
            guard unsafe MHD_get_timeout(daemon, &milliseconds) == .YES else { return }
        }
        // Let other work on this loop run first.
        runSoon()
    }

    /// Schedules a run of libmicrohttpd, for work that no descriptor signals. Without its own
    /// threads, it can't wake itself when a connection is resumed. One run serves all resumed
    /// connections.
    func runSoon() {
        guard !isRoundDue else { return }
        isRoundDue = true
        // A weak reference would put every later retain of the server on the runtime's slow path.
        loop.run { [self] in
            isRoundDue = false
            runDaemon()
        }
    }

    // MARK: Callbacks. All run on the loop, inside `MHD_run` or `MHD_stop_daemon`.

    private static func server(_ context: UnsafeMutableRawPointer?) -> Server {
        unsafe Unmanaged<Server>.fromOpaque(context!).takeUnretainedValue()
    }

    private static func connection(_ handle: OpaquePointer?) -> Connection? {
        guard let context = unsafe connection_context(handle) else { return nil }
        return unsafe Unmanaged<Connection>.fromOpaque(context).takeUnretainedValue()
    }

    private static let connectionChanged: MHD_NotifyConnectionCallback = {
        context, handle, slot, change in
        let server = unsafe server(context)
        if change == .CONNECTION_NOTIFY_STARTED {
            let connection = unsafe Connection(handle: handle!, server: server)
            unsafe slot!.pointee = Unmanaged.passRetained(connection).toOpaque()
            server.add(connection)
        } else if let held = unsafe slot!.pointee {
            unsafe slot!.pointee = nil
            let connection = unsafe Unmanaged<Connection>.fromOpaque(held).takeRetainedValue()
            server.remove(connection)
        }
    }

    private static let requestLine:
        @convention(c) (
            UnsafeMutableRawPointer?, UnsafePointer<CChar>?, OpaquePointer?
        ) -> UnsafeMutableRawPointer? = { _, line, handle in
            guard let connection = unsafe connection(handle) else { return nil }
            unsafe connection.receive(line: line!)
            // libmicrohttpd passes the returned pointer to the request's later callbacks, which
            // saves them looking up the connection.
            return unsafe Unmanaged.passUnretained(connection).toOpaque()
        }

    private static let step: MHD_AccessHandlerCallback = {
        _, _, _, method, version, bytes, byteCount, slot in
        guard let context = unsafe slot!.pointee else { return .NO }
        let connection = unsafe Unmanaged<Connection>.fromOpaque(context).takeUnretainedValue()
        let count = unsafe byteCount!.pointee
        var taken = 0
        let shouldContinue = unsafe connection.step(
            method: method!, isHTTP11: strcmp(version!, "HTTP/1.1") == 0,
            bytes: UnsafeRawBufferPointer(start: bytes, count: count),
            taken: &taken)
        unsafe byteCount!.pointee = count - taken
        return shouldContinue ? .YES : .NO
    }

    private static let completed: MHD_RequestCompletedCallback = { _, _, slot, code in
        guard let context = unsafe slot!.pointee else { return }
        unsafe slot!.pointee = nil
        let connection = unsafe Unmanaged<Connection>.fromOpaque(context).takeUnretainedValue()
        connection.requestEnded(isAnswered: code == .REQUEST_TERMINATED_COMPLETED_OK)
    }

    static let upgraded: MHD_UpgradeHandler = {
        _, native, context, extra, extraCount, socket, handle in
        let connection = unsafe Unmanaged<Connection>.fromOpaque(context!).takeUnretainedValue()
        let extra = unsafe Array(UnsafeRawBufferPointer(start: extra, count: extraCount))
        let transport = unsafe WebSocketTransport(
            upgraded: socket, handle: handle!, tls: connection_tls(native), of: connection)
        connection.upgraded(transport, extra: extra)
    }

    private static let provideCertificate:
        @convention(c) (
            gnutls_session_t?, UnsafePointer<gnutls_datum_t>?, Int32,
            UnsafePointer<gnutls_pk_algorithm_t>?, Int32,
            UnsafeMutablePointer<UnsafeMutablePointer<gnutls_pcert_st>?>?,
            UnsafeMutablePointer<UInt32>?, UnsafeMutablePointer<gnutls_privkey_t?>?
        ) -> Int32 = { session, _, _, _, _, chain, count, key in
            guard let handle = unsafe gnutls_session_get_ptr(session),
                let certificate = unsafe connection(OpaquePointer(handle))?.server.certificate
            else { return -1 }
            unsafe certificate.show(chain!, count!, key!)
            return 0
        }

    private static let note:
        @convention(c) (UnsafeMutableRawPointer?, UnsafePointer<CChar>?) -> Void = {
            context, text in
            let words = unsafe String(cString: text!)
            unsafe server(context).report(
                .note(words.split(separator: "\n").joined(separator: " ")))
        }

    // MARK: Connections

    private func add(_ connection: Connection) {
        connection.position = connections.count
        connections.append(connection)
        sweepLater()
        openCount += 1
        openCountOfAddress[connection.address, default: 0] += 1
        let countMax = settings.connectionCountMax
        let perAddressMax = settings.connectionCountPerAddressMax
        if isStopping {
            connection.end(.stopping)
        } else if openCount > countMax {
            refuse(connection, .tooManyConnections(countMax))
        } else if openCountOfAddress[connection.address, default: 0] > perAddressMax,
            !proxy.trusts(peer: connection.remote.host)
        {
            refuse(connection, .tooManyConnectionsFromAddress(perAddressMax))
        } else {
            report(.connectionAccepted)
            guard certificate != nil else { return }
            connection.answerIfPlain()
            handshakes.append(connection)
        }
    }

    private func refuse(_ connection: Connection, _ error: HTTPError) {
        report(.connectionRefused(code: error.code))
        connection.refuse(error)
    }

    private func remove(_ connection: Connection) {
        connection.gone()
        let last = connections.removeLast()
        if last !== connection {
            connections[connection.position] = last
            last.position = connection.position
        }
        if !connection.isUpgraded { release(connection.address) }
        finishStopping()
    }

    private func release(_ address: ClientAddressKey) {
        openCount -= 1
        uncount(address)
    }

    private func uncount(_ address: ClientAddressKey) {
        guard let count = openCountOfAddress[address] else { return }
        openCountOfAddress[address] = count > 1 ? count - 1 : nil
    }

    // MARK: Proxies

    /// Replaces the reverse proxy settings for new requests.
    package func replace(proxy: ProxySettings) {
        loop.run { [self] in self.proxy = proxy }
    }

    /// Counts a trusted proxy's connection towards the connection limit of the client that sent
    /// this request. Throws if that client has too many connections.
    func countForClient(of request: Request, connection: Connection) throws(HTTPError) {
        guard proxy.trusts(peer: connection.remote.host),
            let client = IPAddress(RequestOrigin(of: request).address)
        else { return }
        uncount(connection.address)
        connection.address = ClientAddressKey(client)
        openCountOfAddress[connection.address, default: 0] += 1
        let countMax = settings.connectionCountPerAddressMax
        if openCountOfAddress[connection.address, default: 0] > countMax {
            throw .tooManyConnectionsFromAddress(countMax)
        }
    }

    /// Whether the response tells browsers to use only HTTPS for its host (HSTS, RFC 6797).
    func requiresHTTPS(for request: Request) -> Bool {
        settings.hasPublicCertificate
            || proxy.publicURL?.isSecure == true && RequestOrigin(of: request).isAtSecurePublicURL
    }

    // MARK: Requests

    func dispatch(_ request: Request) {
        handler.assumeIsolated { handler in
            do {
                if let answer = try handler.answer(request) {
                    request.answer = answer
                    guard case .stream = answer.body else { return }
                }
            } catch {
                request.answer = request.connection?.response(to: error, request)
                return
            }
            guard requestCount < settings.requestCountMax else {
                report(.requestRefused(code: "too_many_requests"))
                request.answer = HTTPError.tooManyRequests(settings.requestCountMax).response
                return
            }
            requestCount += 1
            request.run(handler.start(request, on: loop), countedBy: self)
        }
    }

    func taskEnded() {
        requestCount -= 1
        finishStopping()
    }

    // MARK: WebSockets

    func open(
        _ upgrade: WebSocketUpgrade, _ transport: WebSocketTransport, address: ClientAddressKey,
        extra: [UInt8]
    ) -> WebSocket {
        let socket = WebSocket(
            server: self, transport: transport, handler: upgrade.handler, address: address)
        socket.position = webSockets.count
        webSockets.append(socket)
        report(.webSocketOpened)
        // Defer the start, so that the socket's handler isn't called from within libmicrohttpd.
        loop.run { socket.start(extra: extra) }
        return socket
    }

    func closed(_ socket: WebSocket, _ code: WebSocketCloseCode) {
        let last = webSockets.removeLast()
        if last !== socket {
            webSockets[socket.position] = last
            last.position = socket.position
        }
        release(socket.address)
        report(.webSocketClosed(code))
        finishStopping()
    }

    // MARK: Deadlines

    private func sweepLater() {
        guard !isSweepDue else { return }
        isSweepDue = true
        sweepTimer?.arm(after: settings.sweepInterval)
    }

    private func sweep() {
        isSweepDue = false
        now = loop.clock.now().nanoseconds
        // Iterate backwards: ending a connection may remove it and move the last one into its
        // place.
        for index in connections.indices.reversed() where index < connections.count {
            if connections[index].deadline < now { connections[index].disconnectSlowClient() }
        }
        for index in webSockets.indices.reversed() where index < webSockets.count {
            webSockets[index].sweep()
        }
        lingering.removeAll { $0.isOver(now) }
        previousCertificates.removeAll { $0.until < now }
        detectDisconnects()
        // Let libmicrohttpd do the work that no event signals.
        runSoon()
        // A server without clients has no deadlines, and lets its loop sleep.
        if !connections.isEmpty || !webSockets.isEmpty || !lingering.isEmpty
            || !previousCertificates.isEmpty
        {
            sweepLater()
        }
    }

    /// Finds clients that have hung up, with one system call. libmicrohttpd doesn't watch a
    /// suspended connection's socket, and doesn't report a hang-up on a WebSocket over TLS. A
    /// client that only shuts down its sending side looks the same, and counts as gone.
    private func detectDisconnects() {
        let unseen = connections.filter { $0.isSuspended || $0.isUpgraded }
        guard !unseen.isEmpty else { return }
        var descriptors = unseen.map(\.pollDescriptor)
        guard unsafe poll(&descriptors, nfds_t(descriptors.count), 0) > 0 else { return }
        for (index, connection) in unseen.enumerated() {
            if descriptors[index].revents != 0 { connection.clientIsGone() }
        }
    }

    /// Keeps the socket open for a client that is still sending. The kernel answers bytes for a
    /// closed socket with a reset, which would make the client lose its response.
    func linger(_ descriptor: Int32) {
        guard lingering.count < 256, !isStopping else { return }
        let copy = fcntl(descriptor, F_DUPFD_CLOEXEC, 0)
        guard copy >= 0 else { return }
        lingering.append(LingeringSocket(copy, server: self, until: now + limits.grace))
    }

    // MARK: Certificate

    /// New connections get this certificate. Open connections are unaffected.
    package func replace(certificate: Certificate) async {
        precondition(settings.certificate != nil, "the server was started without TLS")
        await withCheckedContinuation { continuation in
            loop.run { [self] in
                now = loop.clock.now().nanoseconds
                if let before = self.certificate {
                    previousCertificates.append((before, until: now + 2 * limits.header))
                    sweepLater()
                }
                self.certificate = certificate
                continuation.resume()
            }
        }
    }

    // MARK: Shutdown

    /// Stops accepting connections, lets requests finish, and closes WebSockets with code 1001.
    /// Anything still open after `time` is aborted. Handlers of aborted requests are cancelled and
    /// not awaited. A second call waits too.
    package func stop(within time: Duration) async {
        await withCheckedContinuation { continuation in
            loop.run { [self] in beginStopping(time, continuation) }
        }
    }

    private func beginStopping(_ time: Duration, _ continuation: CheckedContinuation<Void, Never>) {
        guard unsafe daemon != nil else { return continuation.resume() }
        stopped.append(continuation)
        guard !isStopping else { return }
        isStopping = true
        unsafe MHD_quiesce_daemon(daemon)
        close(listener)
        for connection in connections where connection.request == nil { connection.end(.stopping) }
        for socket in webSockets { socket.close(.goingAway, reason: "the server is stopping") }
        lingering.removeAll()
        stopTimer = loop.makeTimer { [unowned self] in abortAll() }
        stopTimer?.arm(after: time)
        finishStopping()
    }

    private var stopTimer: (any LaneTimer)?
    private var isAborting = false

    private func abortAll() {
        isAborting = true
        for connection in connections { connection.end(.stopping) }
        for socket in webSockets.reversed() { socket.abort() }
        finishStopping()
    }

    /// Stops the daemon once all connections are gone. libmicrohttpd must not be stopped with
    /// suspended connections, or from within its own callback.
    private func finishStopping() {
        guard isStopping, connections.isEmpty, webSockets.isEmpty, unsafe daemon != nil,
            requestCount == 0 || isAborting
        else { return }
        loop.run { [self] in
            guard connections.isEmpty, webSockets.isEmpty, let daemon = unsafe daemon else {
                return
            }
            watch = nil
            sweepTimer = nil
            stopTimer = nil
            unsafe MHD_stop_daemon(daemon)
            unsafe self.daemon = nil
            for continuation in stopped { continuation.resume() }
            stopped.removeAll()
        }
    }
}
