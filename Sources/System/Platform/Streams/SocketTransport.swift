internal import Glibc
internal import World

/// The result of one non-blocking attempt to read or write.
enum IOResult {
    case moved(Int)
    case wantsRead
    case wantsWrite
    /// The peer has finished sending.
    case ended
    case failed(NetworkError)
}

/// A connected, non-blocking socket, with or without TLS. It owns its descriptor.
@safe struct SocketTransport: ~Copyable {
    private static let partCountMax = 64

    let descriptor: Int32
    private let tls: TLSSession?

    init(descriptor: Int32, tls: TLSSession?) {
        self.descriptor = descriptor
        self.tls = tls
    }

    deinit { Glibc.close(descriptor) }

    /// The smoothed round-trip time that the kernel measures.
    var roundTrip: Duration? {
        var info = tcp_info()
        var byteCount = socklen_t(MemoryLayout<tcp_info>.size)
        let code = unsafe getsockopt(
            descriptor, SOL_TCP, TCP_INFO, &info, &byteCount)
        return code == 0 && info.tcpi_rtt > 0 ? .microseconds(Int64(info.tcpi_rtt)) : nil
    }

    var peer: PeerName { tls?.peer ?? PeerName("") }
    var peerKey: [UInt8] { tls?.peerKey ?? [] }

    /// Whether TLS may have buffered input, which can be read although the socket doesn't signal
    /// it.
    var hasMoreToRead: Bool { tls?.hasMoreToRead ?? false }

    /// Advances the TLS handshake. Returns `moved(0)` when it is complete.
    func handshake() -> IOResult {
        tls?.handshake() ?? .moved(0)
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> IOResult {
        if let tls { return unsafe tls.read(into: buffer) }
        return unsafe readPlain(into: buffer)
    }

    /// Sends a prefix of the queue and of the bytes that follow it. They must not both be empty.
    func write(
        _ queue: borrowing OutputQueue, followedBy bytes: UnsafeRawBufferPointer? = nil
    ) -> IOResult {
        unsafe withUnsafeTemporaryAllocation(of: iovec.self, capacity: Self.partCountMax) { parts in
            var count = unsafe queue.fill(parts)
            if count < parts.count, let bytes = unsafe bytes {
                unsafe parts[count] = iovec(
                    iov_base: UnsafeMutableRawPointer(mutating: bytes.baseAddress),
                    iov_len: bytes.count)
                count += 1
            }
            if let tls { return unsafe tls.write(UnsafeBufferPointer(rebasing: parts[..<count])) }
            let sent = unsafe writev(descriptor, parts.baseAddress, Int32(count))
            return sent >= 0 ? .moved(sent) : refusal(errno, .wantsWrite)
        }
    }

    /// Shuts down the sending side. Returns `moved(0)`, or the event to wait for first.
    func end() -> IOResult {
        if let tls, case .wantsWrite = tls.end() { return .wantsWrite }
        shutdown(descriptor, Int32(SHUT_WR))
        return .moved(0)
    }

    /// Reads and discards the peer's remaining bytes.
    func discard(into buffer: UnsafeMutableRawBufferPointer) -> IOResult {
        unsafe readPlain(into: buffer)
    }

    /// Why the peer hung up, if it sent a TLS alert before a write failed.
    func pendingAlert(into buffer: UnsafeMutableRawBufferPointer) -> NetworkError? {
        guard let tls else { return nil }
        while true {
            switch unsafe tls.read(into: buffer) {
            case .moved: continue
            case .failed(let error): return error
            case .wantsRead, .wantsWrite, .ended: return nil
            }
        }
    }

    /// Makes closing discard unsent bytes and reset the connection, so that the peer doesn't
    /// mistake its input for complete.
    func resetOnClose() {
        // This tuple has the layout of C's `struct linger`.
        var option: (isOn: Int32, seconds: Int32) = (1, 0)
        unsafe setsockopt(descriptor, SOL_SOCKET, SO_LINGER, &option, 8)
    }

    private func readPlain(into buffer: UnsafeMutableRawBufferPointer) -> IOResult {
        let count = unsafe recv(descriptor, buffer.baseAddress, buffer.count, 0)
        if count == 0 { return .ended }
        return count > 0 ? .moved(count) : refusal(errno, .wantsRead)
    }

    private func refusal(_ code: Int32, _ blocked: IOResult) -> IOResult {
        code == EAGAIN || code == EINTR ? blocked : .failed(.system(code))
    }
}
