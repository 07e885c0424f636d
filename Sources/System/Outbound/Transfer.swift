internal import CCurl
internal import Glibc
internal import Synchronization

/// One libcurl request in any protocol. It runs on a thread of its own, so that a slow service
/// delays neither an event loop nor another request.
///
/// `@unchecked Sendable`: the caller sets the options, then the thread runs the request, then the
/// caller reads the results. Only `cancel` overlaps with those steps, which libcurl allows.
final class Transfer: Curl.Exchange, @unchecked Sendable {
    /// The response's body.
    private(set) var received: [UInt8] = []
    /// The header lines of HTTP, or the reply lines of SMTP, each cut to 512 bytes.
    private(set) var headerLines: [String] = []
    /// The last status of HTTP or reply code of SMTP; 0 if there was none.
    var status: Int { curl.status }

    private let curl: Curl
    private var unsent: ArraySlice<UInt8>
    private var responseByteCountLeft: Int
    private var hasRefusedAddress = false
    private var hasAcceptedAddress = false
    private let isCancelled = Atomic(false)
    private var completion: CheckedContinuation<CURLcode, Never>?

    /// `protocols` lists the allowed URL schemes, such as `smtp,smtps`.
    init(
        _ url: String, protocols: String, sending body: [UInt8], timeout: Duration,
        responseByteCountMax: Int, reusing connections: Curl.Connections? = nil
    ) throws(OutboundError) {
        try Self.requireOneLine(url)
        guard let curl = Curl(connections ?? Curl.Connections()) else {
            throw OutboundError(.failed, "libcurl can't be used")
        }
        self.curl = curl
        unsent = body[...]
        // Headers count as well, and get an allowance of their own.
        responseByteCountLeft = responseByteCountMax + 64 << 10
        set(CURLOPT_URL, url)
        set(CURLOPT_PROTOCOLS_STR, protocols)
        set(CURLOPT_TIMEOUT_MS, max(1, Int(timeout / .milliseconds(1))))
        // Without this option, a timeout waits for a slow name server.
        set(CURLOPT_QUICK_EXIT, 1)
        // OpenSSL's programs honour this variable, but libcurl doesn't.
        if let file = unsafe getenv("SSL_CERT_FILE"), unsafe file.pointee != 0 {
            set(CURLOPT_CAINFO, unsafe String(cString: file))
        }
    }

    // MARK: Options

    func set(_ option: CURLoption, _ value: Int) { curl.set(option, value) }
    func set(_ option: CURLoption, _ value: String) { curl.set(option, value) }

    func set(_ option: CURLoption, lines: [String]) throws(OutboundError) {
        for line in lines { try Self.requireOneLine(line) }
        curl.set(option, lines: lines)
    }

    func allowOnlyPublicAddresses() {
        curl.allowAddresses { [unowned self] address in
            let isPublic = isPublicAddress(address)
            if isPublic { hasAcceptedAddress = true } else { hasRefusedAddress = true }
            return isPublic
        }
    }

    private static func requireOneLine(_ text: String) throws(OutboundError) {
        guard !text.utf8.contains(where: { $0 < 0x20 }) else {
            throw OutboundError(.malformed, "the URL or a header contains a control character")
        }
    }

    // MARK: The exchange

    func nextBytes(countMax: Int) -> ArraySlice<UInt8> {
        defer { unsent = unsent.dropFirst(countMax) }
        return unsent.prefix(countMax)
    }

    func take(header line: [UInt8]) -> Bool {
        headerLines.append(String(decoding: line.prefix(512).filter { $0 >= 0x20 }, as: UTF8.self))
        responseByteCountLeft -= line.count
        return responseByteCountLeft >= 0
    }

    func take(body bytes: RawSpan) -> Bool {
        // Doubling would take three times a large body's size. Untouched pages cost nothing.
        if received.count > 1 << 20 {
            received.reserveCapacity(received.count + max(bytes.byteCount, responseByteCountLeft))
        }
        unsafe bytes.withUnsafeBytes { unsafe received += $0 }
        responseByteCountLeft -= bytes.byteCount
        return responseByteCountLeft >= 0
    }

    // MARK: Running

    /// Runs the request. It may be called once. Cancelling the task aborts the request.
    func run() async throws(OutboundError) {
        let code = await withTaskCancellationHandler {
            await withCheckedContinuation { startThread(resuming: $0) }
        } onCancel: {
            cancel()
        }
        guard code == CURLE_OK else { throw error(for: code) }
    }

    /// Runs the request on this thread, and keeps its connection. Asks `isStopped` every second.
    func runBlocking(until isStopped: () -> Bool) throws(OutboundError) {
        let code = perform(until: isStopped)
        guard code == CURLE_OK else { throw error(for: code) }
    }

    private func cancel() {
        isCancelled.store(true, ordering: .releasing)
        curl.wakeUp()
    }

    private func startThread(resuming continuation: CheckedContinuation<CURLcode, Never>) {
        completion = continuation
        // Closing a kept connection can block, so it has to happen on the request's thread.
        set(CURLOPT_FORBID_REUSE, 1)
        var thread = pthread_t()
        let context = unsafe Unmanaged.passRetained(self).toOpaque()
        let code = unsafe pthread_create(
            &thread, nil,
            { context in
                guard let context = unsafe context else { return nil }
                let transfer = unsafe Unmanaged<Transfer>.fromOpaque(context).takeRetainedValue()
                let code = transfer.perform { transfer.isCancelled.load(ordering: .acquiring) }
                transfer.completion?.resume(returning: code)
                return nil
            }, context)
        guard code == 0 else {
            unsafe Unmanaged.passUnretained(self).release()
            return continuation.resume(returning: CURLE_OUT_OF_MEMORY)
        }
        pthread_detach(thread)
    }

    private func perform(until isStopped: () -> Bool) -> CURLcode {
        isStopped()
            ? CURLE_ABORTED_BY_CALLBACK : curl.perform(self) { isStopped() ? nil : .seconds(1) }
    }

    private func error(for code: CURLcode) -> OutboundError {
        if hasRefusedAddress, !hasAcceptedAddress {
            return OutboundError(.privateAddress, "the host has no public address")
        }
        if responseByteCountLeft < 0 { return OutboundError(.tooLarge, "the answer is too large") }
        let kind: OutboundError.Kind =
            switch code {
            case CURLE_URL_MALFORMAT, CURLE_UNSUPPORTED_PROTOCOL: .malformed
            case CURLE_COULDNT_CONNECT, CURLE_COULDNT_RESOLVE_HOST, CURLE_COULDNT_RESOLVE_PROXY:
                .unreachable
            case CURLE_PEER_FAILED_VERIFICATION, CURLE_SSL_CACERT_BADFILE: .untrusted
            case CURLE_OPERATION_TIMEDOUT: .timedOut
            case CURLE_ABORTED_BY_CALLBACK: .cancelled
            default: .failed
            }
        return OutboundError(kind, Curl.describe(code))
    }
}
