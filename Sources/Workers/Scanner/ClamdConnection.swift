internal import Descriptors
internal import Glibc
internal import Schema

/// A failure of clamd, or of the connection to it.
struct ClamdError: SystemCallError, CustomStringConvertible {
    let description: String
    var code: Int32 = 0

    init(_ description: String) { self.description = description }

    init(code: Int32, cannot operation: String) {
        description = "cannot \(operation): \(unsafe String(cString: strerror(code)))"
        self.code = code
    }
}

/// One command to clamd, over its Unix socket. `man clamd` describes the protocol.
///
/// The socket never blocks, and waiting is sleeping. So a scan needs no thread, and can be cancelled.
struct ClamdConnection {
    private let socket: OwnedDescriptor<ClamdError>
    /// How long clamd may be silent.
    private let timeout: Duration

    private static let replyByteCountMax = 1_024

    init(to path: String, timeout: Duration) throws(ClamdError) {
        var address = sockaddr_un()
        guard path.utf8.count < MemoryLayout.size(ofValue: address.sun_path) else {
            throw ClamdError("the socket's path is too long")
        }
        address.sun_family = sa_family_t(AF_UNIX)
        unsafe withUnsafeMutableBytes(of: &address.sun_path) {
            unsafe $0.copyBytes(from: path.utf8)
        }
        let type = SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue
        socket = try OwnedDescriptor(
            Glibc.socket(AF_UNIX, Int32(type), 0), orCannot: "create a socket")
        self.timeout = timeout
        try socket.call(orCannot: "connect") { number in
            unsafe withUnsafeBytes(of: address) { bytes in
                unsafe connect(
                    number, bytes.assumingMemoryBound(to: sockaddr.self).baseAddress,
                    socklen_t(bytes.count))
            }
        }
    }

    func ping() async throws {
        try await send(Array("zPING\0".utf8))
        guard try await reply() == "PONG" else { throw ClamdError("another program answers") }
    }

    /// Scans the bytes that `stream` passes to `sendPart`.
    func scan(_ stream: () async throws -> Void) async throws -> VersionScan {
        do {
            try await send(Array("zINSTREAM\0".utf8))
            try await stream()
            try await send([0, 0, 0, 0])
        } catch let error as ClamdError where error.code == EPIPE || error.code == ECONNRESET {
            // clamd hangs up on a stream that is too long, after it has said so. A version that
            // wasn't sent completely is never clean.
            let scan = try Self.verdict(in: await reply())
            guard scan.state != .clean else { throw error }
            return scan
        }
        return try Self.verdict(in: await reply())
    }

    func sendPart(_ bytes: [UInt8]) async throws {
        // An empty part would end the stream.
        guard !bytes.isEmpty else { return }
        try await send([24, 16, 8, 0].map { UInt8(truncatingIfNeeded: bytes.count >> $0) })
        try await send(bytes)
    }

    static func verdict(in reply: String) throws(ClamdError) -> VersionScan {
        let (prefix, suffix) = ("stream: ", " FOUND")
        if reply == "stream: OK" { return VersionScan(state: .clean) }
        if reply.hasPrefix("INSTREAM size limit exceeded") {
            return VersionScan(state: .notScanned)
        }
        guard reply.hasPrefix(prefix), reply.hasSuffix(suffix) else {
            throw ClamdError("clamd has answered \"\(reply.prefix(200))\"; see its log")
        }
        let name = String(reply.dropFirst(prefix.count).dropLast(suffix.count).prefix(255))
        guard !name.hasPrefix("Heuristics.Limits.Exceeded") else {
            return VersionScan(state: .notScanned)
        }
        return VersionScan(state: .infected, signature: name)
    }

    private func send(_ bytes: [UInt8]) async throws {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = try await retrying("send to clamd") { [rest] number in
                unsafe rest.withUnsafeBytes {
                    unsafe Glibc.send(number, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
                }
            }
            rest = rest.dropFirst(count)
        }
    }

    /// Returns only printable ASCII, because the text reaches terminals and mails.
    private func reply() async throws -> String {
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: Self.replyByteCountMax)
        while !bytes.contains(0), bytes.count < Self.replyByteCountMax {
            let count = try await retrying("read from clamd") {
                unsafe recv($0, &buffer, Self.replyByteCountMax, 0)
            }
            guard count > 0 else {
                throw ClamdError("clamd has closed the connection; see its log")
            }
            bytes += buffer[..<count]
        }
        return String(
            decoding: bytes.prefix { $0 != 0 }.filter { $0 >= 0x20 && $0 < 0x7F }, as: UTF8.self)
    }

    /// Repeats a system call while the socket isn't ready.
    private func retrying(_ operation: String, _ call: (Int32) -> Int) async throws -> Int {
        let start = ContinuousClock.now
        while true {
            do { return try socket.call(orCannot: operation, call) } catch {
                guard error.code == EAGAIN else { throw error }
            }
            let waited = start.duration(to: .now)
            guard waited < timeout else { throw ClamdError("clamd doesn't answer") }
            try await Task.sleep(for: min(max(waited / 4, .milliseconds(1)), .milliseconds(100)))
        }
    }
}
