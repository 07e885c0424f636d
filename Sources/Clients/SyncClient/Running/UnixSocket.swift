internal import CLinux
internal import Glibc
internal import JSON

/// A Unix stream socket that carries one JSON value in each direction. All calls block.
final class UnixSocket: Sendable {
    private let number: Int32

    init() throws {
        number = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard number >= 0 else { throw SyncClientError(cannot: "create a socket") }
    }

    private init(number: Int32) { self.number = number }

    deinit { close(number) }

    /// Returns 0 or an error code. A `name` that starts with NUL is abstract: it has no file.
    func listen(at name: String) -> Int32 {
        let code = unsafe withAddress(name) { unsafe bind(number, $0, $1) }
        return code != 0 || Glibc.listen(number, 128) == 0 ? code : errno
    }

    /// Returns 0 or an error code.
    func connect(to name: String) -> Int32 {
        limitWaiting(SO_SNDTIMEO, toSeconds: 5)
        return unsafe withAddress(name) { unsafe Glibc.connect(number, $0, $1) }
    }

    private func withAddress(
        _ name: String, _ call: (UnsafePointer<sockaddr>, socklen_t) -> Int32
    ) -> Int32 {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        var path = Array(name.utf8)
        var folder: Int32?
        defer { if let folder { close(folder) } }
        // An address holds only 107 bytes, so a longer path is reached through its open folder.
        if path.count >= MemoryLayout.size(ofValue: address.sun_path),
            let slash = path.lastIndex(of: UInt8(ascii: "/"))
        {
            let above = String(decoding: path[..<slash], as: UTF8.self)
            let opened = unsafe open(above, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
            guard opened >= 0 else { return errno }
            folder = opened
            path = Array("/proc/self/fd/\(opened)".utf8) + path[slash...]
        }
        unsafe withUnsafeMutableBytes(of: &address.sun_path) { unsafe $0.copyBytes(from: path) }
        return unsafe withUnsafePointer(to: address) { pointer in
            let generic = unsafe UnsafeRawPointer(pointer).assumingMemoryBound(to: sockaddr.self)
            return unsafe call(generic, socklen_t(2 + path.count)) == 0 ? 0 : errno
        }
    }

    func accept() -> UnixSocket? {
        let accepted = accept4(number, nil, nil, Int32(SOCK_CLOEXEC.rawValue))
        guard accepted >= 0 else { return nil }
        let peer = UnixSocket(number: accepted)
        // A client that hangs must not hold up the others for long.
        for option in [SO_RCVTIMEO, SO_SNDTIMEO] { peer.limitWaiting(option, toSeconds: 5) }
        return peer
    }

    func limitWaiting(_ option: Int32, toSeconds seconds: Int) {
        var time = timeval(tv_sec: seconds, tv_usec: 0)
        _ = unsafe setsockopt(
            number, SOL_SOCKET, option, &time, socklen_t(MemoryLayout<timeval>.size))
    }

    /// Whether the process at the other end runs as the same user.
    var isPeerSameUser: Bool {
        // These are the fields of `struct ucred`: process, user and group.
        var credentials: [UInt32] = [0, 0, 0]
        var length: socklen_t = 12
        return unsafe getsockopt(number, SOL_SOCKET, SO_PEERCRED, &credentials, &length) == 0
            && credentials[1] == geteuid()
    }

    /// Errors are ignored: the peer sees an incomplete value.
    func send(_ value: JSONValue) {
        var rest = Array(value.text.utf8)[...]
        while !rest.isEmpty {
            let count = unsafe rest.withUnsafeBytes {
                unsafe Glibc.send(number, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { break }
            rest = rest.dropFirst(count)
        }
        shutdown(number, Int32(SHUT_WR))
    }

    /// Nil if the peer has gone without sending a whole value.
    func receive(byteCountMax: Int) throws -> JSONValue? {
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        while bytes.count <= byteCountMax {
            let count = unsafe read(number, &buffer, 1 << 16)
            if count < 0, errno == EINTR { continue }
            if count < 0, errno == EAGAIN {
                throw SyncClientError(
                    "the running client doesn't answer; is its process suspended?")
            }
            guard count > 0 else { break }
            bytes += buffer[..<count]
        }
        return try? JSONValue(
            parsing: bytes, limits: JSONLimits(byteCountMax: byteCountMax, depthMax: 8))
    }
}
