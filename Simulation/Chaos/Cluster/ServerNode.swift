internal import Glibc
internal import Platform

/// A node in a process of its own, with a folder of its own.
@MainActor final class ServerNode {
    /// The node's number in the cluster: from 1, in the order of joining.
    let number: Int
    let host: String
    /// The folder that contains the node's data folder and log.
    let folder: String
    /// The node's process; nil while the node is meant to be down.
    private(set) var child: ChildProcess?
    /// The process was asked to stop, or was killed.
    private var isEnding = false
    /// The node is being removed from the cluster. Its process then ends by itself with an error.
    var isLeaving = false
    /// The node's current fault, or nil.
    var trouble: String?
    /// The command prefix that runs the node in its own namespace, if it has one.
    private let place: [String]
    /// Environment variables, for example to preload a library that shifts the clock.
    var variables: [String] = []

    init(_ number: Int, host: String, in folder: String, place: [String]) {
        self.number = number
        self.host = host
        self.folder = "\(folder)/\(number)"
        self.place = place
    }

    var data: String { folder + "/data" }
    var log: String { folder + "/log" }
    var nativeAddress: String { "\(host):7402" }
    var nodeAddress: String { "\(host):7401" }

    func start(_ cairn: String, flags: [String] = []) async throws {
        precondition(child == nil, "node \(number) runs")
        child = try await ChildProcess(
            place + [
                cairn, "server", "--data", data, "--client-listen", "\(host):7400",
                "--client-plain", "--no-auto-init",
                "--node-listen", nodeAddress, "--admin-listen", nativeAddress,
                "--storage-listen", "\(host):7403", "--metrics-listen", "\(host):7404",
            ] + flags, variables: ExternalCommand.inheritedEnvironment + variables, outputFile: log)
        isEnding = false
    }

    /// Kills the process. Unlike `kill`, doesn't wait until it has ended.
    func strike() {
        isEnding = true
        child?.signal(SIGKILL)
    }

    func kill() async throws {
        isEnding = true
        try await child?.kill()
        child = nil
    }

    /// Asks the process to stop, and throws if it doesn't.
    func stop() async throws {
        isEnding = true
        child?.signal(SIGTERM)
        guard let child else { return }
        let code = try await child.end(within: .seconds(30))
        guard code == 0 || isLeaving && code == 1 else {
            throw ChaosFailure(
                "node \(number) did not stop within 30 seconds, or exited with an error")
        }
        self.child = nil
    }

    func pause() { child?.signal(SIGSTOP) }
    func resume() { child?.signal(SIGCONT) }

    /// Whether the process ended unexpectedly.
    var hasFailed: Bool { !isEnding && !isLeaving && child?.exitCode != nil }

    /// Whether the node reports itself ready within half a second.
    var isReady: Bool {
        child != nil && answer(to: "GET /health/ready").hasPrefix("HTTP/1.1 200 ")
    }

    /// The HTTP response, or an empty string if none comes within half a second.
    func answer(to request: String) -> String {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(descriptor) }
        var limit = timeval(tv_sec: 0, tv_usec: 500_000)
        for option in [SO_RCVTIMEO, SO_SNDTIMEO] {
            unsafe setsockopt(
                descriptor, SOL_SOCKET, option, &limit, socklen_t(MemoryLayout<timeval>.size))
        }
        guard Self.connect(descriptor, to: host, port: 7400) else { return "" }
        let text = "\(request) HTTP/1.1\r\nHost: cairn\r\nConnection: close\r\n\r\n"
        _ = unsafe send(descriptor, text, text.utf8.count, Int32(MSG_NOSIGNAL))
        var bytes = [UInt8](repeating: 0, count: 4096)
        let count = unsafe recv(descriptor, &bytes, bytes.count, 0)
        return String(decoding: bytes[..<max(0, count)], as: UTF8.self)
    }

    nonisolated static func connect(_ descriptor: Int32, to host: String, port: UInt16) -> Bool {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = port.bigEndian
        unsafe inet_pton(AF_INET, host, &address.sin_addr)
        return unsafe withUnsafePointer(to: &address) { pointer in
            unsafe pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
                unsafe Glibc.connect(
                    descriptor, address, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
    }
}

/// A violation that a run has found.
struct ChaosFailure: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) {
        self.description = description
    }
}
