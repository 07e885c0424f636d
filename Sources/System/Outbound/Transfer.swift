internal import CCurl
internal import Glibc
internal import Synchronization

/// One libcurl request in any protocol. It runs on a thread of its own, so that a slow service
/// delays neither an event loop nor another request.
///
/// `@unchecked Sendable`: the caller sets the options, then the thread runs the request, then the
/// caller reads the results. Only `cancel` overlaps with those steps, which libcurl allows.
@safe final class Transfer: @unchecked Sendable {
    /// The response's body.
    private(set) var received: [UInt8] = []
    /// The header lines of HTTP, or the reply lines of SMTP, each cut to 512 bytes.
    private(set) var headerLines: [String] = []
    /// The last status of HTTP or reply code of SMTP; 0 if there was none.
    var status: Int { unsafe cairn_status(handle) }

    private let handle: UnsafeMutableRawPointer
    private let connections: ConnectionCache
    private var multi: UnsafeMutableRawPointer { unsafe connections.multi }
    private var lists: [UnsafeMutablePointer<curl_slist>?] = unsafe []
    private var unsent: ArraySlice<UInt8>
    private var responseByteCountLeft: Int
    private var hasRefusedAddress = false
    private var hasAcceptedAddress = false
    private let isCancelled = Atomic(false)
    private var completion: CheckedContinuation<CURLcode, Never>?

    /// `protocols` lists the allowed URL schemes, such as `smtp,smtps`.
    init(
        _ url: String, protocols: String, sending body: [UInt8], timeout: Duration,
        responseByteCountMax: Int, reusing connections: ConnectionCache? = nil
    ) throws(OutboundError) {
        try Self.requireOneLine(url)
        guard let connections = connections ?? ConnectionCache(),
            let handle = unsafe curl_easy_init()
        else {
            throw OutboundError(.failed, "libcurl can't be used")
        }
        unsafe self.handle = handle
        self.connections = connections
        unsent = body[...]
        // Headers count as well, and get an allowance of their own.
        responseByteCountLeft = responseByteCountMax + 64 << 10
        set(CURLOPT_URL, url)
        set(CURLOPT_PROTOCOLS_STR, protocols)
        set(CURLOPT_NOSIGNAL, 1)
        set(CURLOPT_TIMEOUT_MS, max(1, Int(timeout / .milliseconds(1))))
        // Without this option, a timeout waits for a slow name server.
        set(CURLOPT_QUICK_EXIT, 1)
        // OpenSSL's programs honour this variable, but libcurl doesn't.
        if let file = unsafe getenv("SSL_CERT_FILE"), unsafe file.pointee != 0 {
            set(CURLOPT_CAINFO, unsafe String(cString: file))
        }
        setCallbacks()
    }

    deinit {
        unsafe curl_easy_cleanup(handle)
        while let list = unsafe lists.popLast() { unsafe curl_slist_free_all(list) }
    }

    // MARK: Options

    func set(_ option: CURLoption, _ value: Int) {
        unsafe _ = cairn_set_long(handle, option, value)
    }

    func set(_ option: CURLoption, _ value: String) {
        unsafe _ = cairn_set_text(handle, option, value)
    }

    func set(_ option: CURLoption, lines: [String]) throws(OutboundError) {
        for line in lines { try Self.requireOneLine(line) }
        var list: UnsafeMutablePointer<curl_slist>?
        for line in lines { unsafe list = curl_slist_append(list, line) }
        unsafe lists.append(list)
        unsafe _ = cairn_set_pointer(handle, option, list)
    }

    /// Checks each address just before connecting to it, so that no answer of a name server can
    /// bypass the check. A proxy would resolve the name itself, so none is used.
    func allowOnlyPublicAddresses() {
        set(CURLOPT_PROXY, "")
        unsafe _ = cairn_set_socket_opener(handle) { context, _, address in
            guard let address = unsafe address else { return -1 }
            var bytes = [UInt8](repeating: 0, count: 16)
            let count = unsafe cairn_address_bytes(address, &bytes)
            let transfer = unsafe Transfer.from(context)
            guard isPublicAddress(Array(bytes[..<count])) else {
                transfer.hasRefusedAddress = true
                return -1
            }
            transfer.hasAcceptedAddress = true
            return unsafe cairn_open_socket(address)
        }
    }

    private static func requireOneLine(_ text: String) throws(OutboundError) {
        guard !text.utf8.contains(where: { $0 < 0x20 }) else {
            throw OutboundError(.malformed, "the URL or a header contains a control character")
        }
    }

    // MARK: Callbacks

    private static func from(_ context: UnsafeMutableRawPointer?) -> Transfer {
        guard let context = unsafe context else { preconditionFailure("a callback has no context") }
        return unsafe Unmanaged<Transfer>.fromOpaque(context).takeUnretainedValue()
    }

    private func setCallbacks() {
        for option in [
            CURLOPT_READDATA, CURLOPT_WRITEDATA, CURLOPT_HEADERDATA, CURLOPT_OPENSOCKETDATA,
        ] {
            unsafe _ = cairn_set_pointer(handle, option, Unmanaged.passUnretained(self).toOpaque())
        }
        unsafe _ = cairn_set_transfer(handle, CURLOPT_READFUNCTION) { buffer, _, count, context in
            let transfer = unsafe Transfer.from(context)
            let part = transfer.unsent.prefix(count)
            unsafe UnsafeMutableRawBufferPointer(start: buffer, count: count).copyBytes(from: part)
            transfer.unsent.removeFirst(part.count)
            return part.count
        }
        unsafe _ = cairn_set_transfer(handle, CURLOPT_WRITEFUNCTION) { buffer, _, count, context in
            let transfer = unsafe Transfer.from(context)
            // Doubling would take three times a large body's size. Untouched pages cost nothing.
            if transfer.received.count > 1 << 20 {
                transfer.received.reserveCapacity(
                    transfer.received.count + max(count, transfer.responseByteCountLeft))
            }
            unsafe transfer.received += UnsafeRawBufferPointer(start: buffer, count: count)
            return transfer.accept(count)
        }
        unsafe _ = cairn_set_transfer(handle, CURLOPT_HEADERFUNCTION) { buffer, _, count, context in
            let transfer = unsafe Transfer.from(context)
            let line = unsafe Array(UnsafeRawBufferPointer(start: buffer, count: min(count, 512)))
            transfer.headerLines.append(String(decoding: line.filter { $0 >= 0x20 }, as: UTF8.self))
            return transfer.accept(count)
        }
    }

    /// Returns the count, or 0 to make libcurl abort a response that is too large.
    private func accept(_ count: Int) -> Int {
        responseByteCountLeft -= count
        return responseByteCountLeft < 0 ? 0 : count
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
        unsafe _ = curl_multi_wakeup(multi)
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
                let transfer = unsafe Transfer.from(context)
                let code = transfer.perform { transfer.isCancelled.load(ordering: .acquiring) }
                transfer.completion?.resume(returning: code)
                unsafe Unmanaged.passUnretained(transfer).release()
                return nil
            }, context)
        guard code == 0 else {
            unsafe Unmanaged.passUnretained(self).release()
            return continuation.resume(returning: CURLE_OUT_OF_MEMORY)
        }
        pthread_detach(thread)
    }

    private func perform(until isStopped: () -> Bool) -> CURLcode {
        guard unsafe curl_multi_add_handle(multi, handle) == CURLM_OK else {
            return CURLE_FAILED_INIT
        }
        defer { unsafe curl_multi_remove_handle(multi, handle) }
        while !isStopped() {
            var runningCount: Int32 = 0
            guard unsafe curl_multi_perform(multi, &runningCount) == CURLM_OK else {
                return CURLE_FAILED_INIT
            }
            if runningCount == 0 { return unsafe cairn_result(multi) }
            unsafe curl_multi_poll(multi, nil, 0, 1_000, nil)
        }
        return CURLE_ABORTED_BY_CALLBACK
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
        return OutboundError(kind, unsafe String(cString: curl_easy_strerror(code)))
    }
}

/// The open connections that consecutive requests share.
///
/// `@unchecked Sendable`: only one request uses it at a time.
@safe final class ConnectionCache: @unchecked Sendable {
    fileprivate let multi: UnsafeMutableRawPointer

    init?() {
        guard let multi = unsafe curl_multi_init() else { return nil }
        unsafe self.multi = multi
    }

    deinit { unsafe curl_multi_cleanup(multi) }
}
