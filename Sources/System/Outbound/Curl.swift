package import CCurl

/// A libcurl handle, which runs one request at a time. It is the only type that calls libcurl.
///
/// `@unchecked Sendable`: a handle has one user at a time, and libcurl lets any thread call `wakeUp`.
@safe package final class Curl: @unchecked Sendable {
    /// The open connections that consecutive requests share.
    @safe package final class Connections: @unchecked Sendable {
        fileprivate let multi: UnsafeMutableRawPointer

        package init?(keeping count: Int? = nil) {
            guard let multi = unsafe curl_multi_init() else { return nil }
            unsafe self.multi = multi
            if let count { unsafe _ = cairn_keep_connections(multi, count) }
        }

        deinit { unsafe curl_multi_cleanup(multi) }
    }

    /// Supplies a request's body, and takes the response. A `take` returns false to abort the request.
    package protocol Exchange: AnyObject {
        func nextBytes(countMax: Int) -> ArraySlice<UInt8>
        func take(header line: [UInt8]) -> Bool
        func take(body bytes: RawSpan) -> Bool
    }

    private let handle: UnsafeMutableRawPointer
    private let connections: Connections
    private var lists: [UInt32: UnsafeMutablePointer<curl_slist>] = unsafe [:]
    private var exchange: (any Exchange)?
    private var isAllowed: (_ address: [UInt8]) -> Bool = { _ in true }

    package init?(_ connections: Connections?) {
        guard let connections, let handle = unsafe curl_easy_init() else { return nil }
        unsafe self.handle = handle
        self.connections = connections
        set(CURLOPT_NOSIGNAL, 1)
        for option in [
            CURLOPT_READDATA, CURLOPT_WRITEDATA, CURLOPT_HEADERDATA, CURLOPT_OPENSOCKETDATA,
        ] {
            unsafe _ = cairn_set_pointer(handle, option, Unmanaged.passUnretained(self).toOpaque())
        }
        unsafe _ = cairn_set_transfer(handle, CURLOPT_READFUNCTION) { buffer, _, count, context in
            let part = unsafe Curl.from(context).exchange?.nextBytes(countMax: count) ?? []
            unsafe part.withUnsafeBytes {
                unsafe UnsafeMutableRawBufferPointer(start: buffer, count: count).copyMemory(
                    from: $0)
            }
            return part.count
        }
        unsafe _ = cairn_set_transfer(handle, CURLOPT_WRITEFUNCTION) { buffer, _, count, context in
            let bytes = unsafe UnsafeRawBufferPointer(start: buffer, count: count)
            return unsafe Curl.from(context).exchange?.take(body: bytes.bytes) == false ? 0 : count
        }
        unsafe _ = cairn_set_transfer(handle, CURLOPT_HEADERFUNCTION) { buffer, _, count, context in
            let bytes = unsafe UnsafeRawBufferPointer(start: buffer, count: count)
            return unsafe Curl.from(context).exchange?.take(header: Array(bytes)) == false
                ? 0 : count
        }
    }

    deinit {
        unsafe curl_easy_cleanup(handle)
        while let (_, list) = unsafe lists.popFirst() { unsafe curl_slist_free_all(list) }
    }

    private static func from(_ context: UnsafeMutableRawPointer?) -> Curl {
        guard let context = unsafe context else { preconditionFailure("a callback has no context") }
        return unsafe Unmanaged<Curl>.fromOpaque(context).takeUnretainedValue()
    }

    // MARK: Options

    package func set(_ option: CURLoption, _ value: Int) {
        unsafe _ = cairn_set_long(handle, option, value)
    }
    package func set(_ option: CURLoption, _ value: String) {
        unsafe _ = cairn_set_text(handle, option, value)
    }

    package func set(_ option: CURLoption, lines: [String]) {
        var list: UnsafeMutablePointer<curl_slist>?
        for line in lines { unsafe list = curl_slist_append(list, line) }
        unsafe _ = cairn_set_pointer(handle, option, list)
        unsafe curl_slist_free_all(lists[option.rawValue])
        unsafe lists[option.rawValue] = list
    }

    /// Checks each address just before connecting to it, so that no answer of a name server can
    /// bypass the check. A proxy would resolve the name itself, so none is used.
    func allowAddresses(where isAllowed: @escaping ([UInt8]) -> Bool) {
        self.isAllowed = isAllowed
        set(CURLOPT_PROXY, "")
        unsafe _ = cairn_set_socket_opener(handle) { context, _, address in
            guard let address = unsafe address else { return -1 }
            var bytes = [UInt8](repeating: 0, count: 16)
            let count = unsafe cairn_address_bytes(address, &bytes)
            return unsafe Curl.from(context).isAllowed(Array(bytes[..<count]))
                ? cairn_open_socket(address) : -1
        }
    }

    // MARK: Running

    /// Runs the request. Before each wait, `waitTime` says how long that may last, or nil to abort
    /// the request with `CURLE_ABORTED_BY_CALLBACK`.
    package func perform(_ exchange: (any Exchange)?, waitTime: () -> Duration? = { .seconds(1) })
        -> CURLcode
    {
        let multi = unsafe connections.multi
        guard unsafe curl_multi_add_handle(multi, handle) == CURLM_OK else {
            return CURLE_FAILED_INIT
        }
        self.exchange = exchange
        defer {
            unsafe curl_multi_remove_handle(multi, handle)
            self.exchange = nil
        }
        while true {
            var runningCount: Int32 = 0
            guard unsafe curl_multi_perform(multi, &runningCount) == CURLM_OK else {
                return CURLE_FAILED_INIT
            }
            if runningCount == 0 { return unsafe cairn_result(multi) }
            guard let time = waitTime() else { return CURLE_ABORTED_BY_CALLBACK }
            unsafe curl_multi_poll(
                multi, nil, 0, Int32((time / .milliseconds(1)).rounded(.up)), nil)
        }
    }

    /// Ends the current wait.
    package func wakeUp() { unsafe _ = curl_multi_wakeup(connections.multi) }

    /// The last status of HTTP or reply code of SMTP; 0 if there was none.
    package var status: Int { unsafe cairn_status(handle) }
    /// The bytes that the request has sent and received so far.
    package var transferredByteCount: Int { unsafe cairn_transferred(handle) }

    /// The certificates that the server has presented, in PEM. It needs `CURLOPT_CERTINFO`.
    package var certificates: [String] {
        guard let chain = unsafe cairn_certificates(handle) else { return [] }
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

    package static func describe(_ code: CURLcode) -> String {
        unsafe String(cString: curl_easy_strerror(code))
    }
}
