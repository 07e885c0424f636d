internal import Descriptors
internal import Glibc
internal import Platform

/// A Unix socket in an encrypted data folder, through which the running node hands its tokens to
/// the folder's owner. So `cairn admin --data` needs no key, and no token lies on the disk in plain.
package final class AdminSocket: Sendable {
    /// On the socket, each token is a line, which is empty if the node lacks the token.
    package struct Tokens: Sendable {
        /// The content of the file `admin-token`.
        package let admin: String?
        /// The token for `cairn admin user recover`.
        package let owner: String?

        package init(admin: String?, owner: String?) {
            self.admin = admin
            self.owner = owner
        }
    }

    private struct Failure: SystemCallError, CustomStringConvertible {
        let code: Int32
        let description: String

        init(code: Int32, cannot operation: String) {
            self.code = code
            description = "cannot \(operation): \(unsafe String(cString: strerror(code)))"
        }
    }

    package static let name = "admin-socket"

    private let path: String
    private let listener: OwnedDescriptor<Failure>
    private let lane: EventLoop

    /// Serves `tokens` until `close`. The caller must hold the folder's lock. This call blocks.
    package init(in folder: String, serving tokens: Tokens) throws {
        path = folder + "/" + Self.name
        listener = try Self.makeSocket()
        unsafe unlink(path)
        // The socket's file gets this mode when it is created.
        try listener.call(orCannot: "protect the socket") { fchmod($0, 0o600) }
        try unsafe Self.use(listener, in: folder, orCannot: "create \(path)") {
            unsafe bind($0, $1, $2)
        }
        try listener.call(orCannot: "listen on \(path)") { listen($0, 64) }
        lane = try EventLoop(name: "admin-socket", mayBlock: true)
        let bytes = Array("\(tokens.admin ?? "")\n\(tokens.owner ?? "")\n".utf8)
        lane.run { self.serve(bytes) }
    }

    private func serve(_ bytes: [UInt8]) {
        while true {
            let client = listener.use { accept($0, nil, nil) }
            guard client >= 0 else {
                // This error follows `close`. Others, such as a lack of descriptors, pass.
                if errno == EINVAL { return }
                usleep(100_000)
                continue
            }
            _ = unsafe send(client, bytes, bytes.count, Int32(MSG_NOSIGNAL | MSG_DONTWAIT))
            Glibc.close(client)
        }
    }

    package func close() {
        unsafe unlink(path)
        _ = listener.use { shutdown($0, Int32(SHUT_RDWR)) }
        lane.stop()
    }

    /// Asks the node that runs in an encrypted folder. This call blocks.
    package static func tokens(in folder: String) throws -> Tokens {
        let socket = try makeSocket()
        var limit = timeval(tv_sec: 10, tv_usec: 0)
        for option in [SO_RCVTIMEO, SO_SNDTIMEO] {
            try socket.call {
                unsafe setsockopt(
                    $0, SOL_SOCKET, option, &limit, socklen_t(MemoryLayout<timeval>.size))
            }
        }
        do throws(Failure) {
            try unsafe use(socket, in: folder, orCannot: "connect") { unsafe connect($0, $1, $2) }
            let lines = String(decoding: try socket.read(1024, at: nil), as: UTF8.self)
                .split(separator: "\n", omittingEmptySubsequences: false)
                .map { $0.isEmpty ? nil : String($0) }
            guard lines.count == 3 else { throw Failure(code: EPROTO, cannot: "read") }
            return Tokens(admin: lines[0], owner: lines[1])
        } catch {
            throw Unanswered(
                description: "\(folder) is encrypted, and its node doesn't answer (\(error)); "
                    + (error.code == EACCES
                        ? "run the command as the owner of the folder"
                        : "start the node, or use --address and --admin-token"))
        }
    }

    private struct Unanswered: Error, CustomStringConvertible {
        let description: String
    }

    private static func makeSocket() throws(Failure) -> OwnedDescriptor<Failure> {
        let type = Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue)
        return try OwnedDescriptor(socket(AF_UNIX, type, 0), orCannot: "create a socket")
    }

    /// Calls `bind` or `connect`. An address has room for only 107 bytes, so it names the folder by
    /// a descriptor.
    private static func use(
        _ socket: OwnedDescriptor<Failure>, in folder: String, orCannot operation: String,
        _ body: (Int32, UnsafePointer<sockaddr>?, socklen_t) -> Int32
    ) throws(Failure) {
        let opened = try OwnedDescriptor<Failure>(
            unsafe open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC), orCannot: "open \(folder)")
        try socket.call(orCannot: operation) { number in
            opened.use { parent in
                var address = sockaddr_un()
                address.sun_family = sa_family_t(AF_UNIX)
                unsafe withUnsafeMutableBytes(of: &address.sun_path) {
                    unsafe $0.copyBytes(from: "/proc/self/fd/\(parent)/\(name)".utf8)
                }
                return unsafe withUnsafeBytes(of: address) { bytes in
                    unsafe body(
                        number, bytes.assumingMemoryBound(to: sockaddr.self).baseAddress,
                        socklen_t(bytes.count))
                }
            }
        }
    }
}
