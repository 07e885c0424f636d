internal import CCurl
package import Synchronization

/// One connection to a gateway, through libcurl. Calls block, so each thread has its own.
///
/// `@unchecked Sendable`: a connection has one user at a time.
@safe package final class HTTPConnection: @unchecked Sendable {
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

    private let handle: OpaquePointer
    let progress: ByteCounters
    /// Runs the requests, and holds their open connections.
    private lazy var runner = SupervisedRunner()

    package init(authority: String?, progress: ByteCounters) throws {
        guard let handle = unsafe curl_easy_init() else {
            throw Failure(kind: .notConnected, description: "libcurl can't be used")
        }
        unsafe self.handle = OpaquePointer(handle)
        self.progress = progress
        set(CURLOPT_NOSIGNAL, 1)
        set(CURLOPT_CONNECTTIMEOUT, 5)
        // Keepalive probes reveal a dead machine within about half a minute, also in a long poll.
        set(CURLOPT_TCP_KEEPALIVE, 1)
        set(CURLOPT_TCP_KEEPIDLE, 15)
        set(CURLOPT_TCP_KEEPINTVL, 2)
        set(CURLOPT_BUFFERSIZE, 512 << 10)
        set(CURLOPT_UPLOAD_BUFFERSIZE, 1 << 20)
        if let authority { unsafe _ = cairn_set_text(native, CURLOPT_CAINFO, authority) }
    }

    deinit { unsafe curl_easy_cleanup(native) }

    private var native: UnsafeMutableRawPointer { unsafe UnsafeMutableRawPointer(handle) }

    private func set(_ option: CURLoption, _ value: Int) {
        unsafe _ = cairn_set_long(native, option, value)
    }

    /// Connects and verifies the certificate, without sending a request. Don't reuse the connection.
    package func handshake(with url: String) throws(Failure) {
        unsafe _ = cairn_set_text(native, CURLOPT_URL, url)
        set(CURLOPT_CONNECT_ONLY, 1)
        let code = unsafe curl_easy_perform(native)
        guard code == CURLE_OK else { throw Self.failure(code, url) }
    }

    /// The certificates that a server presents, in PEM. The unverified connection stays private to
    /// this function, so that no request can be sent over it.
    static func unverifiedChain(of url: String) throws -> [String] {
        let connection = try HTTPConnection(authority: nil, progress: ByteCounters())
        defer { withExtendedLifetime(connection) {} }
        connection.set(CURLOPT_SSL_VERIFYPEER, 0)
        connection.set(CURLOPT_SSL_VERIFYHOST, 0)
        connection.set(CURLOPT_CERTINFO, 1)
        try connection.handshake(with: url)
        guard let chain = unsafe cairn_certificates(connection.native) else { return [] }
        var certificates: [String] = []
        for index in 0..<Int(unsafe chain.pointee.num_of_certs) {
            var next = unsafe chain.pointee.certinfo[index]
            while let field = unsafe next {
                let text = unsafe String(cString: field.pointee.data)
                if text.hasPrefix("Cert:") { certificates.append(String(text.dropFirst(5))) }
                unsafe next = field.pointee.next
            }
        }
        return certificates
    }

    /// The state that a request shares with its libcurl callbacks.
    fileprivate final class Transfer {
        let body: Body
        var position = 0
        var response = Response()
        let sink: (([UInt8]) -> Bool)?
        let progress: ByteCounters
        let supervision: Supervision

        init(_ request: Request, _ sink: (([UInt8]) -> Bool)?, _ progress: ByteCounters) {
            (body, supervision) = (request.body, request.supervision)
            self.sink = sink
            self.progress = progress
        }

        func read(into room: UnsafeMutableRawBufferPointer) -> Int {
            var count = 0
            switch body {
            case .none: break
            case .bytes(let bytes):
                count = min(room.count, bytes.count - position)
                if let limit = supervision.upLimit { count = limit.take(upTo: count) }
                unsafe bytes[position..<position + count].withUnsafeBytes {
                    unsafe room.copyMemory(from: $0)
                }
            }
            position += count
            progress.sent.wrappingAdd(count, ordering: .relaxed)
            return count
        }
    }

    /// Successful bodies go to `sink`, if it is given. The sink returns false to abort.
    /// `isDead` gets the length of the server's silence at least once a second, and may end the wait.
    package func send(
        _ request: Request, to sink: (([UInt8]) -> Bool)? = nil,
        isDead: (Duration) -> Bool = { _ in false }
    ) throws(Failure) -> Response {
        let transfer = Transfer(request, sink, progress)
        unsafe _ = cairn_set_text(native, CURLOPT_URL, request.url)
        unsafe _ = cairn_set_text(native, CURLOPT_CUSTOMREQUEST, request.method)
        set(CURLOPT_NOBODY, request.method == "HEAD" ? 1 : 0)
        switch request.body {
        case .none: set(CURLOPT_UPLOAD, 0)
        case .bytes(let bytes):
            set(CURLOPT_UPLOAD, 1)
            unsafe _ = cairn_set_offset(native, CURLOPT_INFILESIZE_LARGE, bytes.count)
        }
        var headers: UnsafeMutablePointer<curl_slist>?
        for header in request.headers + ["Expect:"] {
            unsafe headers = curl_slist_append(headers, header)
        }
        defer { unsafe curl_slist_free_all(headers) }
        unsafe _ = cairn_set_pointer(native, CURLOPT_HTTPHEADER, headers)
        let context = unsafe Unmanaged.passUnretained(transfer).toOpaque()
        unsafe _ = cairn_set_transfer(native, CURLOPT_READFUNCTION) {
            buffer, size, count, context in
            guard let buffer = unsafe buffer, let context = unsafe context else { return 0 }
            let transfer = unsafe Unmanaged<Transfer>.fromOpaque(context).takeUnretainedValue()
            return unsafe transfer.read(into: .init(start: buffer, count: size * count))
        }
        unsafe _ = cairn_set_transfer(native, CURLOPT_WRITEFUNCTION) {
            buffer, size, count, context in
            guard let buffer = unsafe buffer, let context = unsafe context else { return 0 }
            let transfer = unsafe Unmanaged<Transfer>.fromOpaque(context).takeUnretainedValue()
            return unsafe transfer.take(.init(start: buffer, count: size * count))
                ? size * count : 0
        }
        unsafe _ = cairn_set_transfer(native, CURLOPT_HEADERFUNCTION) {
            buffer, size, count, context in
            guard let buffer = unsafe buffer, let context = unsafe context else { return 0 }
            let transfer = unsafe Unmanaged<Transfer>.fromOpaque(context).takeUnretainedValue()
            transfer.takeHeader(
                unsafe String(
                    decoding: UnsafeRawBufferPointer(start: buffer, count: size * count),
                    as: UTF8.self))
            return size * count
        }
        for option in [CURLOPT_READDATA, CURLOPT_WRITEDATA, CURLOPT_HEADERDATA] {
            unsafe _ = cairn_set_pointer(native, option, context)
        }
        defer { withExtendedLifetime(transfer) {} }
        let code = unsafe try runner.run(native, to: request.url, request.supervision, isDead)
        guard code == CURLE_OK else { throw Self.failure(code, request.url) }
        transfer.response.status = unsafe cairn_status(native)
        return transfer.response
    }

    private static func failure(_ code: CURLcode, _ url: String) -> Failure {
        let reason = unsafe String(cString: curl_easy_strerror(code))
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

extension HTTPConnection.Transfer {
    fileprivate func takeHeader(_ line: String) {
        if line.hasPrefix("HTTP/") {
            response = HTTPConnection.Response()
            response.status = line.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0
            return
        }
        guard let colon = line.firstIndex(of: ":") else { return }
        let value = line[line.index(after: colon)...].drop { $0 == " " }
        response.headers[line[..<colon].lowercased()] = String(value.prefix { !$0.isNewline })
    }

    fileprivate func take(_ bytes: UnsafeRawBufferPointer) -> Bool {
        progress.received.wrappingAdd(bytes.count, ordering: .relaxed)
        supervision.downLimit?.take(bytes.count)
        if let sink, (200..<300).contains(response.status) { return sink(unsafe Array(bytes)) }
        let byteCountMax = supervision.responseByteCountMax
        if response.body.isEmpty, let declared = Int(response.headers["content-length"] ?? "") {
            response.body.reserveCapacity(min(max(0, declared), byteCountMax))
        }
        unsafe response.body += bytes
        return response.body.count < byteCountMax
    }
}
