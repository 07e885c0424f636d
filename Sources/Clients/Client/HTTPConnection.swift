internal import CCurl
internal import Outbound
package import Synchronization

/// Sends requests to a gateway, through libcurl. Calls block.
package final class HTTPConnection: Sendable {
    package enum Body {
        case none
        case bytes([UInt8])
    }

    package struct Request {
        package var method: String
        package var url: String
        package var headers: [String] = []
        package var body = Body.none
        var supervision = Supervision.command

        package init(_ method: String, _ url: String) {
            self.method = method
            self.url = url
        }
    }

    package struct Response {
        package var status = 0
        /// The header names are in lower case.
        package var headers: [String: String] = [:]
        /// The body is empty if it was passed to `sink`.
        package var body: [UInt8] = []
    }

    package struct Failure: Error, CustomStringConvertible {
        package enum Kind: Sendable {
            /// The connection failed before any of the request was sent.
            case notConnected
            /// The connection broke; the server may have executed the request.
            case broken
            /// The server was silent for too long; it may have executed the request.
            case timedOut
            case interrupted
            case untrusted
            case sink
        }

        package let kind: Kind
        package let description: String
    }

    /// Counts the bytes sent and received, for progress display.
    package final class ByteCounters: Sendable {
        package let sent = Atomic<Int>(0)
        package let received = Atomic<Int>(0)
        /// The part of those bytes that didn't travel, because the receiver had them.
        package let reused = Atomic<Int>(0)

        package init() {}
    }

    /// The handles that run no request, each with its open connections. The last one was used last.
    private static let idle = Mutex<[(session: [String?], curl: Curl)]>([])
    private static let idleCountMax = 128

    private let authority: String?
    private let session: [String?]
    let progress: ByteCounters

    /// Instances with the same `token` share their open connections, which saves handshakes. A new
    /// login gets new connections, because it may have changed the file `authority`.
    package init(authority: String?, token: String = "", progress: ByteCounters) {
        (self.authority, self.progress) = (authority, progress)
        session = [authority, token.isEmpty ? APIClient.newIdempotencyKey() : token]
    }

    private func takeHandle() throws(Failure) -> Curl {
        let known = Self.idle.withLock { idle in
            idle.lastIndex { $0.session == session }.map { idle.remove(at: $0).curl }
        }
        if let known { return known }
        return try Self.makeHandle(trusting: authority)
    }

    private func keep(_ curl: Curl) {
        Self.idle.withLock { idle in
            if idle.count == Self.idleCountMax { idle.removeFirst() }
            idle.append((session, curl))
        }
    }

    private static func makeHandle(trusting authority: String?) throws(Failure) -> Curl {
        // Direct transfers alternate between the storage nodes, so several connections stay open.
        guard let curl = Curl(Curl.Connections(keeping: 16)) else {
            throw Failure(kind: .notConnected, description: "libcurl can't be used")
        }
        curl.set(CURLOPT_CONNECTTIMEOUT, 5)
        // Keepalive probes reveal a dead machine within about half a minute, also in a long poll.
        curl.set(CURLOPT_TCP_KEEPALIVE, 1)
        curl.set(CURLOPT_TCP_KEEPIDLE, 15)
        curl.set(CURLOPT_TCP_KEEPINTVL, 2)
        curl.set(CURLOPT_BUFFERSIZE, 512 << 10)
        curl.set(CURLOPT_UPLOAD_BUFFERSIZE, 1 << 20)
        // The empty text stands for all encodings that libcurl can decode.
        curl.set(CURLOPT_ACCEPT_ENCODING, "")
        if let authority { curl.set(CURLOPT_CAINFO, authority) }
        return curl
    }

    /// Connects and verifies the certificate, without sending a request.
    package static func handshake(with url: String, trusting authority: String?) throws(Failure) {
        try handshake(with: url, makeHandle(trusting: authority))
    }

    private static func handshake(with url: String, _ curl: Curl) throws(Failure) {
        curl.set(CURLOPT_URL, url)
        curl.set(CURLOPT_CONNECT_ONLY, 1)
        let code = curl.perform(nil)
        guard code == CURLE_OK else { throw Self.failure(code, url) }
    }

    /// The certificates that a server presents, in PEM. The unverified connection stays private to
    /// this function, so that no request can be sent over it.
    static func unverifiedChain(of url: String) throws -> [String] {
        let curl = try makeHandle(trusting: nil)
        curl.set(CURLOPT_SSL_VERIFYPEER, 0)
        curl.set(CURLOPT_SSL_VERIFYHOST, 0)
        curl.set(CURLOPT_CERTINFO, 1)
        try handshake(with: url, curl)
        return curl.certificates
    }

    /// Successful bodies go to `sink`, if it is given. The sink returns false to abort.
    /// `isDead` gets the length of the server's silence at least once a second, and may end the wait.
    package func send(
        _ request: Request, to sink: (([UInt8]) -> Bool)? = nil,
        isDead: (Duration) -> Bool = { _ in false }
    ) throws(Failure) -> Response {
        let (exchange, supervision) = (Exchange(request, sink, progress), request.supervision)
        let curl = try takeHandle()
        defer { keep(curl) }
        curl.set(CURLOPT_URL, request.url)
        curl.set(CURLOPT_CUSTOMREQUEST, request.method)
        curl.set(CURLOPT_NOBODY, request.method == "HEAD" ? 1 : 0)
        curl.set(CURLOPT_HTTPHEADER, lines: request.headers + ["Expect:"])
        switch request.body {
        case .none: curl.set(CURLOPT_UPLOAD, 0)
        case .bytes(let bytes):
            curl.set(CURLOPT_UPLOAD, 1)
            curl.set(CURLOPT_INFILESIZE, bytes.count)
        }
        supervision.interruption?.attach(curl)
        defer { supervision.interruption?.attach(nil) }
        var isInterrupted: Bool { supervision.interruption?.isTriggered == true }
        var (byteCount, progressed, seemsDead) = (0, ContinuousClock.now, false)
        let code =
            isInterrupted
            ? CURLE_ABORTED_BY_CALLBACK
            : curl.perform(exchange) {
                if abs(curl.transferredByteCount - byteCount) >= supervision.progressByteCountMin {
                    (byteCount, progressed, seemsDead) = (curl.transferredByteCount, .now, false)
                }
                let silence = progressed.duration(to: .now)
                guard silence < supervision.silenceMax, !seemsDead, !isInterrupted else {
                    return nil
                }
                // The check is slow, so the request gets one more turn before it is aborted.
                seemsDead = isDead(silence)
                return seemsDead ? .zero : min(supervision.silenceMax - silence, .seconds(1))
            }
        if code == CURLE_ABORTED_BY_CALLBACK {
            throw isInterrupted
                ? Failure(kind: .interrupted, description: "the request was interrupted")
                : Failure(kind: .timedOut, description: "\(request.url): the server doesn't answer")
        }
        guard code == CURLE_OK else { throw Self.failure(code, request.url) }
        exchange.response.status = curl.status
        return exchange.response
    }

    private static func failure(_ code: CURLcode, _ url: String) -> Failure {
        let reason = Curl.describe(code)
        let kind: Failure.Kind =
            switch code {
            case CURLE_COULDNT_CONNECT, CURLE_COULDNT_RESOLVE_HOST, CURLE_COULDNT_RESOLVE_PROXY:
                .notConnected
            case CURLE_PEER_FAILED_VERIFICATION, CURLE_SSL_CACERT_BADFILE: .untrusted
            case CURLE_WRITE_ERROR: .sink
            default: .broken
            }
        guard code == CURLE_PEER_FAILED_VERIFICATION else {
            return Failure(kind: kind, description: "\(url): \(reason)")
        }
        return Failure(
            kind: kind,
            description: "\(url): the server's certificate is not trusted, or has changed; "
                + "`cairn login URL` without --ca shows the details")
    }
}

/// One request's body and response.
private final class Exchange: Curl.Exchange {
    var response = HTTPConnection.Response()
    private var unsent: ArraySlice<UInt8> = []
    private let sink: (([UInt8]) -> Bool)?
    private let progress: HTTPConnection.ByteCounters
    private let supervision: Supervision

    init(
        _ request: HTTPConnection.Request, _ sink: (([UInt8]) -> Bool)?,
        _ progress: HTTPConnection.ByteCounters
    ) {
        if case .bytes(let bytes) = request.body { unsent = bytes[...] }
        supervision = request.supervision
        self.sink = sink
        self.progress = progress
    }

    func nextBytes(countMax: Int) -> ArraySlice<UInt8> {
        var count = min(countMax, unsent.count)
        if let limit = supervision.upLimit { count = limit.take(upTo: count) }
        progress.sent.wrappingAdd(count, ordering: .relaxed)
        defer { unsent = unsent.dropFirst(count) }
        return unsent.prefix(count)
    }

    func take(header: [UInt8]) -> Bool {
        let line = String(decoding: header, as: UTF8.self)
        if line.hasPrefix("HTTP/") {
            response = HTTPConnection.Response()
            response.status = line.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0
        } else if let colon = line.firstIndex(of: ":") {
            let value = line[line.index(after: colon)...].drop { $0 == " " }
            response.headers[line[..<colon].lowercased()] = String(value.prefix { !$0.isNewline })
        }
        return true
    }

    func take(body bytes: RawSpan) -> Bool {
        progress.received.wrappingAdd(bytes.byteCount, ordering: .relaxed)
        supervision.downLimit?.take(bytes.byteCount)
        if let sink, (200..<300).contains(response.status) {
            return sink(unsafe bytes.withUnsafeBytes { unsafe Array($0) })
        }
        let byteCountMax = supervision.responseByteCountMax
        if response.body.isEmpty, let declared = Int(response.headers["content-length"] ?? "") {
            response.body.reserveCapacity(min(max(0, declared), byteCountMax))
        }
        unsafe bytes.withUnsafeBytes { unsafe response.body += $0 }
        return response.body.count < byteCountMax
    }
}
