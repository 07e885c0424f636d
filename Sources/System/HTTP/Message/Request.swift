internal import Platform
package import World

/// An HTTP request: the head, and a body that may still be arriving.
///
/// It is created when the header is complete. `ended` is called once the response is sent or the
/// connection is gone, whichever comes first. The connection retains the request until then, and
/// the handler's task retains it while it runs. The head stays readable after the request has
/// ended.
///
/// `@unchecked Sendable`: used on its server's loop only, which is checked.
@safe package final class Request: @unchecked Sendable {
    package let method: String
    package let target: Target
    /// The declared length of the body. Nil if there is no body or it is chunked.
    package let byteCountDeclared: Int?
    package let hasBody: Bool
    package let isSecure: Bool

    let loop: EventLoop
    /// The server's reverse proxy settings at the time when the request arrived.
    let proxy: ProxySettings
    let expectsContinue: Bool
    let byteCountBodyMax: Int
    package private(set) var byteCountReceived = 0
    /// The number of bytes of the response's body that were passed to the connection.
    package internal(set) var byteCountSent = 0
    /// Called once, before the handler first waits for the body.
    package var whenReadingBody: (() -> Void)?

    /// The request's progress, which decides how to handle libmicrohttpd's repeated callbacks.
    enum Phase {
        /// The header has arrived, and the body wasn't requested yet. If the response is sent now,
        /// libmicrohttpd closes the connection, because it never reads the body.
        case head
        /// Parts of the body are arriving.
        case body
        /// The response is ready, so the small rest of the body is read and discarded.
        case draining
        /// The whole request has arrived and may be answered.
        case complete
        /// The response was passed to libmicrohttpd.
        case answered
    }
    var phase = Phase.head
    /// The request's connection. Nil once the request has ended.
    var connection: Connection?
    /// A response that is ready but wasn't passed to libmicrohttpd yet.
    var answer: Response?
    private(set) var writer: ResponseWriter?
    private var task: Task<Void, Never>?
    private var server: Server?
    private var reader: PendingBodyRead?
    /// Why the body can't be read any more.
    private var failure: (any Error)?
    /// A copy of the header fields, made if the request is still referenced when it ends.
    private var fieldsKept: [HeaderField] = []
    private var remoteKept: Endpoint?
    private var observers: [(Request) -> Void] = []
    /// Whether the whole response was sent.
    package private(set) var isAnswered = false

    private struct PendingBodyRead {
        let buffer: AlignedBuffer
        let continuation: CheckedContinuation<Void, any Error>
    }

    init(
        method: String, target: Target, framing: BodyFraming, connection: Connection
    ) {
        self.method = method
        self.target = target
        self.connection = connection
        byteCountDeclared = framing.byteCount
        hasBody = framing.hasBody
        expectsContinue = framing.expectsContinue
        byteCountBodyMax = connection.server.settings.byteCountBodyMax
        isSecure = connection.server.settings.certificate != nil
        loop = connection.server.loop
        proxy = connection.server.proxy
    }

    // MARK: Header

    /// The value of the first field with that name, ignoring case.
    package func header(_ name: String) -> String? {
        loop.checkIsolated()
        if let connection { return connection.field(name) }
        return fieldsKept.first { equalsIgnoringCase($0.name, name) }?.value
    }

    /// The other end of the connection: the client, or a proxy in front of the server.
    package var remote: Endpoint {
        loop.checkIsolated()
        return connection?.remote ?? remoteKept ?? Endpoint(host: "", port: 0)
    }

    /// All header fields in the order of their arrival. Several may have the same name.
    package var headers: [HeaderField] {
        loop.checkIsolated()
        return connection?.fields() ?? fieldsKept
    }

    // MARK: Body

    /// Reads the body into `buffer`, which is filled completely unless the body ends. Without a
    /// reader, the socket isn't read once the connection's own buffer is full.
    ///
    /// Only one reader is allowed at a time. Throws `HTTPError` if the body exceeds the limit, and
    /// `ConnectionError` if the rest of it won't arrive.
    nonisolated(nonsending) package func read(into buffer: AlignedBuffer) async throws {
        loop.checkIsolated()
        precondition(reader == nil, "a request's body has one reader at a time")
        if let failure { throw failure }
        guard expectsMoreBody, buffer.byteCountFree > 0 else { return }
        whenReadingBody.take()?()
        try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Void, _>) in
            // This closure may run in a later turn of the loop, after the body has ended.
            if let failure { return continuation.resume(throwing: failure) }
            guard expectsMoreBody else { return continuation.resume() }
            reader = PendingBodyRead(buffer: buffer, continuation: continuation)
            connection?.bodyIsWanted()
        }
    }

    /// Reads the rest of the body. If it may be longer than `byteCountFirst`, calls `pause` once
    /// that many bytes have arrived.
    nonisolated(nonsending) package func readAll(
        byteCountMax: Int, pausingAfter byteCountFirst: Int = 256 << 10,
        _ pause: () async throws -> Void = {}
    ) async throws -> [UInt8] {
        if let byteCountDeclared, byteCountDeclared > byteCountMax {
            throw HTTPError.bodyTooLarge(byteCountMax: byteCountMax)
        }
        let page = AlignedBuffer.alignment
        let expected = min(byteCountDeclared ?? 16 * page, byteCountFirst)
        let buffer = AlignedBuffer(capacity: max(1, (expected + page - 1) / page) * page)
        var bytes: [UInt8] = []
        var needsPause = byteCountDeclared ?? byteCountMax > byteCountFirst
        while true {
            try await read(into: buffer)
            if buffer.byteCount == 0 { return bytes }
            guard bytes.count + buffer.byteCount <= byteCountMax else {
                throw HTTPError.bodyTooLarge(byteCountMax: byteCountMax)
            }
            buffer.withBytes { span in
                for index in 0..<span.byteCount {
                    bytes.append(
                        unsafe span.unsafeLoadUnaligned(fromByteOffset: index, as: UInt8.self))
                }
            }
            buffer.removeAll()
            if needsPause, bytes.count >= byteCountFirst {
                needsPause = false
                try await pause()
            }
        }
    }

    private var expectsMoreBody: Bool { hasBody && phase != .complete && phase != .answered }

    var isWaitingForBody: Bool { reader != nil }

    /// Whether the rest of the body is so small that reading it is better than closing the
    /// connection.
    var isWorthDraining: Bool {
        guard let byteCountDeclared, phase == .body || !expectsContinue else { return false }
        return byteCountDeclared - byteCountReceived <= 64 << 10
    }

    /// Passes the next received part of the body to the request. Returns how many bytes were
    /// consumed.
    func receive(_ bytes: RawSpan) -> Int {
        if phase == .draining {
            byteCountReceived += bytes.byteCount
            return bytes.byteCount
        }
        guard let reader else { return 0 }
        guard byteCountReceived + bytes.byteCount <= byteCountBodyMax else {
            endBody(HTTPError.bodyTooLarge(byteCountMax: byteCountBodyMax))
            return 0
        }
        let taken = reader.buffer.append(bytes)
        byteCountReceived += taken
        if reader.buffer.byteCountFree == 0 { endRead() }
        return taken
    }

    func bodyIsComplete() {
        phase = .complete
        endRead()
    }

    private func endRead() {
        guard let reader = reader.take() else { return }
        reader.continuation.resume()
    }

    private func endBody(_ error: any Error) {
        failure = error
        guard let reader = reader.take() else { return }
        reader.continuation.resume(throwing: error)
    }

    // MARK: Response

    /// Registers the handler's task. It may outlive the connection, and counts towards the server's
    /// request limit for as long as it runs.
    func run(_ task: Task<Void, Never>, countedBy server: Server) {
        self.task = task
        self.server = server
    }

    /// Sends the response; called by the handler's task. Returns a writer if there is a body to
    /// stream and the client wants it.
    func send(_ response: Response) -> ResponseWriter? {
        guard let connection else { return nil }
        if let problem = response.problem {
            connection.report(self, problem)
            answer = HTTPError.internalError.response
            connection.responseIsReady()
            return nil
        }
        answer = response
        guard case .stream(let byteCount, _) = response.body, method != "HEAD" else {
            connection.responseIsReady()
            return nil
        }
        // The head of a body with a known length waits for the first write, to be sent with it.
        if byteCount == nil || phase != .complete { connection.responseIsReady() }
        return stream(byteCount: byteCount)
    }

    func stream(byteCount: Int?) -> ResponseWriter {
        let writer = ResponseWriter(request: self, byteCount: byteCount)
        self.writer = writer
        return writer
    }

    func stream(_ bytes: [UInt8]) -> ResponseWriter {
        let writer = ResponseWriter(request: self, bytes: bytes)
        self.writer = writer
        return writer
    }

    func fail(_ error: any Error) {
        guard let connection else { return }
        answer = connection.response(to: error, self)
        connection.responseIsReady()
    }

    func taskEnded() {
        loop.checkIsolated()
        task = nil
        server?.taskEnded()
        server = nil
        finishIfDone()
    }

    /// Calls `observer` when the handler has returned, and the response is sent or the connection
    /// is gone. Only the handler's task may call this.
    package func whenFinished(_ observer: @escaping (Request) -> Void) {
        loop.checkIsolated()
        observers.append(observer)
    }

    private func finishIfDone() {
        guard task == nil, connection == nil else { return }
        for observer in observers { observer(self) }
        observers = []
    }

    /// The connection's last callback. `reason` is nil if the whole response was sent.
    func ended(_ reason: ConnectionError?, isHeld: Bool) {
        if isHeld, let connection {
            fieldsKept = connection.fields()
            remoteKept = connection.remote
        }
        connection = nil
        answer = nil
        endBody(reason ?? .closed)
        writer?.ended(reason)
        writer = nil
        isAnswered = reason == nil
        if reason != nil { task?.cancel() }
        finishIfDone()
    }
}

extension Request {
    /// The value of a header that is a list, and so may come in several lines.
    package func list(_ name: String) -> String? {
        guard let first = header(name) else { return nil }
        if connection?.fieldCount(name) == 1 { return first }
        let wanted = name.lowercased()
        return headers.filter { $0.name.lowercased() == wanted }.map(\.value).joined(separator: ",")
    }
}
