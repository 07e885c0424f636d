internal import CMicroHTTPD
internal import Glibc
internal import Platform
internal import World

/// One connection to a client, from accepting it until it is closed or becomes a WebSocket.
///
/// libmicrohttpd retains it (one retain, in the connection's socket context) from its first to its
/// last notification; the server's list is for checking deadlines. libmicrohttpd asks for the next
/// step again whenever something changed. So the request's state (`Request.Phase`) decides what
/// happens, and not the caller.
///
/// Invariants:
/// 1. The connection is suspended exactly while libmicrohttpd's callbacks could make no progress.
///    That is, a body has no reader, a complete request has no response, or a started response has
///    no bytes. A TLS handshake that waits for the client is suspended too.
/// 2. `deadline` is set exactly while the server waits for the client.
///
/// `@unchecked Sendable`: used on the server's loop only.
@safe final class Connection: @unchecked Sendable {
    unowned let server: Server
    /// The client address whose connection limit this connection counts towards.
    var address: ClientAddressKey
    /// The connection's index in the server's list.
    var position = 0
    /// The time by which the client must make progress, on the same clock as the server's `now`.
    private(set) var deadline: UInt64
    private(set) var isSuspended = false
    /// Whether the connection will close at libmicrohttpd's next callback.
    private(set) var isEnding = false
    private(set) var request: Request?
    /// Whether the connection has become a WebSocket. The server then counts the WebSocket as open,
    /// instead of the connection.
    private(set) var isUpgraded = false
    private weak var webSocket: WebSocket?
    private var upgrade: WebSocketUpgrade?
    private var hasLine = false
    private var line = ""
    /// Why the connection ends, unless the client ended it.
    private var reason = ConnectionError.closed
    private var isGone = false
    private var isAnsweredEarly = false
    private var isFresh = true
    /// When a body that is sent in place must be complete, at the minimum rate.
    private var inPlaceDeadline: UInt64 = 0
    private var handshakeWatch: FileDescriptorWatcher?
    private let handle: OpaquePointer
    private let descriptor: Int32

    init(handle: OpaquePointer, server: Server) {
        unsafe self.handle = handle
        self.server = server
        descriptor = unsafe connection_descriptor(handle)
        address = unsafe ClientAddressKey(connection_address(handle))
        deadline = server.now + server.limits.header
    }

    private(set) lazy var remote = unsafe Endpoint(connection_address(handle))

    /// Sends a client to HTTPS if it speaks plain HTTP at a TLS port. libmicrohttpd would only
    /// close the connection. It now waits for a handshake until the client leaves.
    func answerIfPlain() {
        var first: UInt8 = 0
        guard unsafe recv(descriptor, &first, 1, Int32(MSG_PEEK | MSG_DONTWAIT)) == 1,
            (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(first)
        else { return }
        var request = [UInt8](repeating: 0, count: 16 << 10)
        _ = unsafe recv(descriptor, &request, request.count, Int32(MSG_DONTWAIT))
        let lines: [[Substring]] = request.split { $0 < 32 || $0 > 126 }
            .map { String(decoding: $0, as: UTF8.self).split(separator: " ") }
        let host = lines.first { $0.count == 2 && $0[0].lowercased() == "host:" }?[1]
        var status = "400 Bad Request"
        // Only a GET is redirected, so that a client doesn't keep sending its data unencrypted.
        if let words = lines.first, words.count == 3, words[0] == "GET", words[1].hasPrefix("/"),
            let site = host.flatMap({ WebOrigin(isSecure: true, host: $0) })
        {
            status = "307 Temporary Redirect\r\nLocation: \(site)\(words[1])"
        }
        let text = "This port needs HTTPS. Begin the address with https://\n"
        let answer =
            "HTTP/1.1 \(status)\r\nContent-Type: text/plain\r\nContent-Length: \(text.utf8.count)\r\n"
            + "Connection: close\r\n\r\n" + text
        _ = unsafe send(descriptor, answer, answer.utf8.count, sendFlags)
    }

    /// Suspends an unfinished TLS handshake until its socket is ready. libmicrohttpd 0.9.75 would
    /// retry it without a pause, so that one slow client keeps a core busy.
    func pauseHandshake() {
        guard !isGone, !isEnding, !isSuspended, !isUpgraded,
            let session = unsafe connection_tls(handle), unsafe is_handshaking(session) != 0
        else { return }
        let handshakeDeadline = deadline
        suspend()
        deadline = handshakeDeadline
        let watch = FileDescriptorWatcher(descriptor: descriptor, on: server.loop) {
            [unowned self] _ in
            resume()
            server.handshakes.append(self)
        }
        watch.watch(for: unsafe gnutls_record_get_direction(session) == 0 ? .readable : .writable)
        handshakeWatch = watch
    }

    // MARK: Header

    /// Called when the request line has arrived, before the rest of the header.
    func receive(line: UnsafePointer<CChar>) {
        unsafe self.line = String(cString: line)
        hasLine = true
        deadline = min(deadline, server.now + server.limits.header)
    }

    func field(_ name: String) -> String? {
        // Passing a string to C directly would copy it to the heap.
        unsafe name.withCString { name in
            guard let value = unsafe MHD_lookup_connection_value(handle, .HEADER_KIND, name) else {
                return nil
            }
            return unsafe String(cString: value)
        }
    }

    /// The number of header fields with that name, ignoring case.
    func fieldCount(_ name: String) -> Int {
        Int(unsafe count_header_fields(handle, name))
    }

    func fields() -> [HeaderField] {
        var fields: [HeaderField] = []
        unsafe withUnsafeMutablePointer(to: &fields) { fields in
            let visit: MHD_KeyValueIterator = { context, _, name, value in
                unsafe context!.assumingMemoryBound(to: [HeaderField].self).pointee.append(
                    HeaderField(
                        String(cString: name!), value.map { unsafe String(cString: $0) } ?? ""))
                return .YES
            }
            _ = unsafe MHD_get_connection_values(handle, .HEADER_KIND, visit, fields)
        }
        return fields
    }

    // MARK: Steps

    /// libmicrohttpd's callback for the header, each part of the body, and the complete request.
    /// Consumes as much of `bytes` as the request wants. Returns false to end the connection.
    func step(
        method: UnsafePointer<CChar>, isHTTP11: Bool, bytes: UnsafeRawBufferPointer,
        taken: inout Int
    ) -> Bool {
        taken = 0
        guard !isEnding else { return false }
        guard let request else {
            return unsafe begin(method: String(cString: method), isHTTP11: isHTTP11)
        }
        switch request.phase {
        case .head: return proceed(request)
        case .body, .draining:
            if unsafe bytes.isEmpty {
                request.bodyIsComplete()
                deadline = .max
                return proceed(request)
            }
            return unsafe receive(bytes, of: request, taken: &taken)
        case .complete: return proceed(request)
        case .answered: return true
        }
    }

    private func begin(method: String, isHTTP11: Bool) -> Bool {
        deadline = .max
        hasLine = false
        let refusal: HTTPError
        do {
            guard let target = Target(line) else {
                throw HTTPError.badRequest(
                    "bad_target", "the request line has bytes that must be percent-encoded")
            }
            let request = unsafe try Request(
                method: method, target: target, framing: BodyFraming(handle, isHTTP11: isHTTP11),
                connection: self)
            self.request = request
            let byteCountHeader = unsafe connection_header_size(handle)
            let byteCountHeaderMax = server.settings.byteCountHeaderMax
            if byteCountHeader > byteCountHeaderMax {
                throw HTTPError.headerTooLarge(
                    byteCount: byteCountHeader, byteCountMax: byteCountHeaderMax)
            }
            if request.byteCountDeclared ?? 0 > request.byteCountBodyMax {
                throw HTTPError.bodyTooLarge(byteCountMax: request.byteCountBodyMax)
            }
            try server.countForClient(of: request, connection: self)
            // Without a body the request is complete, and libmicrohttpd calls again at once. A
            // response sent now would close the connection.
            request.phase = request.hasBody ? .head : .complete
            server.dispatch(request)
            return request.hasBody ? proceed(request) : true
        } catch let error as HTTPError {
            refusal = error
        } catch {
            refusal = .internalError
        }
        server.report(.requestRefused(code: refusal.code))
        // After a rejected header, the following bytes can't be trusted to be a request.
        if request == nil { return respondDirectly(refusal.response, method: method) }
        request?.answer = refusal.response
        return proceed(request!)
    }

    /// Advances the request as far as it can go now.
    private func proceed(_ request: Request) -> Bool {
        switch request.phase {
        case .head:
            if let answer = request.answer {
                if request.isWorthDraining {
                    request.phase = .draining
                    startUploadDeadline()
                    return true
                }
                isAnsweredEarly = true
                return give(answer, to: request)
            }
            if request.isWaitingForBody {
                request.phase = .body
                startUploadDeadline()
                return true
            }
        case .body, .draining: return true
        case .complete:
            if let answer = request.answer { return give(answer, to: request) }
        case .answered: return true
        }
        suspend()
        return true
    }

    private func receive(
        _ bytes: UnsafeRawBufferPointer, of request: Request, taken: inout Int
    ) -> Bool {
        if let answer = request.answer, request.phase == .body {
            guard request.isWorthDraining else {
                isAnsweredEarly = true
                return respondDirectly(answer)
            }
            request.phase = .draining
            startUploadDeadline()
        }
        taken = unsafe request.receive(RawSpan(_unsafeBytes: bytes))
        if taken > 0 { extendUploadDeadline(byteCount: taken) }
        if request.phase == .body, !request.isWaitingForBody {
            deadline = .max
            if taken < bytes.count { suspend() }
        }
        return true
    }

    // MARK: Handler events

    func responseIsReady() {
        resume()
    }

    func bodyIsWanted() {
        if request?.phase == .body { startUploadDeadline() }
        resume()
    }

    func bodyToSendIsReady() {
        resume()
    }

    func report(_ request: Request, _ problem: String) {
        server.report(
            .handlerFailed(
                method: request.method, path: String(request.target.path), reason: problem))
    }

    func response(to error: any Error, _ request: Request) -> Response {
        if let error = error as? HTTPError {
            if error.status >= 400 { return error.response }
        }
        if !(error is ConnectionError), !(error is CancellationError) {
            report(request, "\(error)")
        }
        return HTTPError.internalError.response
    }

    // MARK: Response

    private func give(_ answer: Response, to request: Request) -> Bool {
        request.answer = nil
        request.phase = .answered
        guard let problem = answer.problem ?? queue(answer, for: request) else { return true }
        report(request, problem)
        return queue(HTTPError.internalError.response, for: request) == nil
    }

    /// Hands a response to libmicrohttpd. Returns why that failed, or nil.
    private func queue(_ answer: Response, for request: Request) -> String? {
        guard let native = unsafe makeResponse(answer, request) else {
            return "there is no memory for the response"
        }
        defer { unsafe MHD_destroy_response(native) }
        for field in answer.headers {
            // libmicrohttpd refuses an empty value. Clients strip the space that replaces it.
            let value = field.value.isEmpty ? " " : field.value
            let result = unsafe field.name.withCString { name in
                unsafe value.withCString { unsafe MHD_add_response_header(native, name, $0) }
            }
            guard result == .YES else { return "libmicrohttpd refuses the field \(field.name)" }
        }
        if server.requiresHTTPS(for: request) {
            unsafe MHD_add_response_header(native, "Strict-Transport-Security", "max-age=15552000")
        }
        if server.isStopping {
            unsafe MHD_add_response_header(native, "Connection", "close")
        }
        if answer.isSmall { extendDownloadDeadline(byteCount: 0) }
        return unsafe MHD_queue_response(handle, UInt32(answer.status), native) == .YES
            ? nil : "libmicrohttpd refuses a response with the status \(answer.status)"
    }

    /// A body up to this size can be sent without waiting for the client to read.
    static let byteCountSmallMax = 16 << 10
    /// A body up to this size is copied into the response. A larger one is streamed in blocks of
    /// this size as the client reads.
    private static let byteCountBlock = 64 << 10

    private func makeResponse(_ answer: Response, _ request: Request) -> OpaquePointer? {
        switch answer.body {
        case .none:
            return unsafe MHD_create_response_from_buffer(0, nil, .RESPMEM_PERSISTENT)
        case .bytes(let bytes) where bytes.count <= Self.byteCountBlock:
            if request.method != "HEAD" { request.byteCountSent = bytes.count }
            if !answer.isSmall { extendDownloadDeadline(byteCount: bytes.count) }
            return unsafe bytes.withUnsafeBytes { bytes in
                unsafe MHD_create_response_from_buffer(
                    bytes.count, UnsafeMutableRawPointer(mutating: bytes.baseAddress),
                    .RESPMEM_MUST_COPY)
            }
        case .bytes(let bytes):
            return unsafe makeResponse(request.stream(bytes), byteCount: bytes.count)
        case .stream(let byteCount, _):
            // The handler's task has already created the body's writer, except for a HEAD request,
            // which has no body to write.
            let writer = request.writer ?? request.stream(byteCount: byteCount)
            if let (buffer, range) = writer.takeWholeBody() {
                return unsafe makeResponse(inPlace: buffer, range)
            }
            let native = unsafe makeResponse(writer, byteCount: byteCount)
            // libmicrohttpd 0.9.75 sends the last chunk even after the head of a HEAD request.
            if let native = unsafe native, byteCount == nil, request.method == "HEAD" {
                unsafe close_instead_of_chunking(native)
            }
            return unsafe native
        case .webSocket(let upgrade):
            self.upgrade = upgrade
            let native = unsafe MHD_create_response_for_upgrade(Server.upgraded, nil)
            guard let native = unsafe native else { return nil }
            unsafe MHD_add_response_header(native, "Upgrade", "websocket")
            return unsafe native
        }
    }

    /// The response retains the buffer until libmicrohttpd releases it. The head and the body leave
    /// in one system call.
    private func makeResponse(inPlace buffer: AlignedBuffer, _ range: Range<Int>) -> OpaquePointer?
    {
        extendDownloadDeadline(byteCount: range.count)
        inPlaceDeadline = deadline
        deadline = min(deadline, server.now + stallTime)
        let held = unsafe Unmanaged.passRetained(buffer)
        let start = unsafe UnsafeRawBufferPointer(rebasing: buffer.storage[range]).baseAddress
        let native = unsafe MHD_create_response_from_buffer_with_free_callback_cls(
            range.count, UnsafeMutableRawPointer(mutating: start),
            { context in unsafe Unmanaged<AlignedBuffer>.fromOpaque(context!).release() },
            held.toOpaque())
        if unsafe native == nil { unsafe held.release() }
        return unsafe native
    }

    /// How long a client may take nothing of a body.
    private var stallTime: UInt64 {
        server.limits.grace + server.limits.time(for: Self.byteCountBlock)
    }

    /// Whether a body that is sent in place is on time. libmicrohttpd doesn't report its progress,
    /// so this asks the kernel when it last sent data.
    private var isSendingInPlace: Bool {
        guard server.now < inPlaceDeadline else { return false }
        var info = tcp_info()
        var byteCount = socklen_t(MemoryLayout<tcp_info>.size)
        return unsafe getsockopt(descriptor, SOL_TCP, TCP_INFO, &info, &byteCount) == 0
            && UInt64(info.tcpi_last_data_sent) * 1_000_000 < stallTime
    }

    /// The response retains the writer until libmicrohttpd releases it.
    private func makeResponse(_ writer: ResponseWriter, byteCount: Int?) -> OpaquePointer? {
        let held = unsafe Unmanaged.passRetained(writer)
        let native = unsafe MHD_create_response_from_callback(
            byteCount.map { UInt64($0) } ?? content_size_unknown, Self.byteCountBlock,
            { context, _, room, byteCount in
                let writer = unsafe Unmanaged<ResponseWriter>.fromOpaque(context!)
                return unsafe writer.takeUnretainedValue().fill(
                    UnsafeMutableRawBufferPointer(start: room, count: byteCount))
            }, held.toOpaque(),
            { context in unsafe Unmanaged<ResponseWriter>.fromOpaque(context!).release() })
        if unsafe native == nil { unsafe held.release() }
        return unsafe native
    }

    /// Responds at a point where libmicrohttpd accepts no response: before the header is complete,
    /// or in the middle of a body. Nothing was sent for this request yet, so the bytes can bypass
    /// libmicrohttpd. The connection then closes. Returns false, for callbacks to pass on.
    @discardableResult private func respondDirectly(_ answer: Response, method: String? = nil)
        -> Bool
    {
        isEnding = true
        var body: [UInt8] = []
        var answer = answer
        switch answer.body {
        case .none: break
        case .bytes(let bytes) where bytes.count <= Self.byteCountSmallMax: body = bytes
        case .bytes, .stream, .webSocket:
            // The body is too large to send without waiting for the client to read.
            answer = HTTPError.internalError.response
            body = HTTPError.internalError.body
        }
        guard answer.problem == nil else { return false }
        var head = "HTTP/1.1 \(answer.status) \(reasonPhrase(answer.status))\r\n"
        for field in answer.headers { head += "\(field.name): \(field.value)\r\n" }
        head += "Content-Length: \(body.count)\r\nConnection: close\r\n\r\n"
        let bytes = Array(head.utf8) + (method ?? request?.method == "HEAD" ? [] : body)
        _ = unsafe bytes.withUnsafeBytes { bytes in
            if let session = unsafe connection_tls(handle) {
                unsafe gnutls_record_send(session, bytes.baseAddress, bytes.count)
            } else {
                unsafe send(
                    descriptor, bytes.baseAddress, bytes.count,
                    sendFlags)
            }
        }
        return false
    }

    // MARK: Upgrade

    func upgraded(_ transport: WebSocketTransport, extra: [UInt8]) {
        guard let upgrade = upgrade.take() else { return transport.close() }
        isUpgraded = true
        deadline = .max
        webSocket = server.open(upgrade, transport, address: address, extra: extra)
    }

    // MARK: Suspension and deadlines

    func suspend() {
        guard !isSuspended else { return }
        isSuspended = true
        deadline = .max
        unsafe MHD_suspend_connection(handle)
    }

    private func resume() {
        guard isSuspended else { return }
        (isSuspended, handshakeWatch) = (false, nil)
        if request?.phase == .body, request?.isWaitingForBody == true { startUploadDeadline() }
        unsafe MHD_resume_connection(handle)
        server.runSoon()
    }

    private func startUploadDeadline() {
        deadline = server.now + server.limits.grace
    }

    private func extendUploadDeadline(byteCount: Int) {
        guard deadline != .max else { return }
        let limit = server.now + server.limits.grace
        deadline = min(limit, deadline + server.limits.time(for: byteCount))
    }

    func extendDownloadDeadline(byteCount: Int) {
        deadline = server.now + server.limits.grace + server.limits.time(for: byteCount)
    }

    /// Disconnects a client that has missed its deadline.
    func disconnectSlowClient() {
        let slowness: ServerEvent.TimeoutPhase
        switch request?.phase {
        case nil where isFresh || hasLine:
            slowness = .header
            respondDirectly(HTTPError.headerTimeout.response)
        case nil: slowness = .idle
        case .answered where isSendingInPlace:
            deadline = min(inPlaceDeadline, server.now + stallTime)
            return
        case .answered: slowness = .download
        case .head, .body, .draining, .complete:
            slowness = .upload
            respondDirectly(HTTPError.uploadTooSlow.response)
        }
        server.report(.clientTooSlow(slowness))
        end(.tooSlow)
    }

    /// Refuses a connection that was only just accepted.
    func refuse(_ error: HTTPError) {
        respondDirectly(error.response)
        end(.closed)
    }

    /// Makes libmicrohttpd notice that the connection has ended.
    func end(_ reason: ConnectionError) {
        isEnding = true
        self.reason = reason
        deadline = .max
        Glibc.shutdown(descriptor, Int32(SHUT_RDWR))
        resume()
        ensureCleanup()
    }

    /// In some cases, mainly when a body's source fails, libmicrohttpd closes a connection but
    /// never cleans it up. The connection is in no list that the library checks, and no event
    /// follows. Suspending and resuming the connection puts it back into a list. This happens in
    /// the next turn, never from within libmicrohttpd.
    private func ensureCleanup() {
        server.loop.run { [self] in
            guard !isGone, !isUpgraded else { return }
            if !isSuspended { unsafe MHD_suspend_connection(handle) }
            isSuspended = false
            unsafe MHD_resume_connection(handle)
            server.runSoon()
        }
    }

    /// libmicrohttpd's last notification. The handle is invalid afterwards.
    func gone() {
        isGone = true
    }

    func clientIsGone() {
        if isUpgraded { webSocket?.peerHasGone() } else { end(.closed) }
    }

    var pollDescriptor: pollfd {
        pollfd(fd: descriptor, events: Int16(pollPeerHungUp), revents: 0)
    }

    /// Called when the request has finished: the whole response was sent, or the connection is
    /// closing.
    func requestEnded(isAnswered: Bool) {
        hasLine = false
        isFresh = false
        inPlaceDeadline = 0
        deadline = server.now + server.limits.idle
        guard var request = request.take() else { return }
        // If the request is still referenced, it has to copy the data that libmicrohttpd is about
        // to free.
        let isHeld = !isKnownUniquelyReferenced(&request)
        request.ended(isAnswered && !isEnding ? nil : reason, isHeld: isHeld)
        if isAnsweredEarly { server.linger(descriptor) }
        if !isAnswered { ensureCleanup() } else if server.isStopping { end(.stopping) }
    }
}

extension Response {
    fileprivate var isSmall: Bool {
        switch body {
        case .none: true
        case .bytes(let bytes): bytes.count <= Connection.byteCountSmallMax
        case .stream: false
        case .webSocket: true
        }
    }
}

private func reasonPhrase(_ status: Int) -> String {
    guard let phrase = unsafe MHD_get_reason_phrase_for(UInt32(status)) else { return "" }
    return unsafe String(cString: phrase)
}
