internal import Glibc
internal import Platform
internal import RealNodes
internal import TestSupport
internal import World

/// Three members of etcd on loopback, as separate processes. They use TLS between them and sync
/// every write, as by default. The initializer returns nil if etcd is not installed.
final class Etcd {
    /// The client endpoint of each member.
    let endpoints: [Endpoint]
    private var processes: [Child] = []

    init?(in folder: String) throws {
        let program = "/usr/bin/etcd"
        guard unsafe access(program, X_OK) == 0 else { return nil }
        let ports = try (0..<6).map { _ in try freePort() }
        endpoints = ports[..<3].map { Endpoint(host: "127.0.0.1", port: $0) }
        let members = (0..<3).map { "m\($0)=https://127.0.0.1:\(ports[3 + $0])" }
        for number in 0..<3 {
            let peer = "https://127.0.0.1:\(ports[3 + number])"
            let client = "http://127.0.0.1:\(ports[number])"
            processes.append(
                try Child(
                    program,
                    [
                        "--name", "m\(number)", "--data-dir", "\(folder)/etcd\(number)",
                        "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                        "--peer-auto-tls", "--listen-client-urls", client,
                        "--advertise-client-urls", client,
                        "--initial-cluster", members.joined(separator: ","),
                        "--initial-cluster-state", "new", "--logger", "zap", "--log-level", "panic",
                    ], output: "/dev/null"))
        }
    }

    /// The CPU time that the members have used so far, in nanoseconds, read from /proc.
    var processorTime: @Sendable () -> UInt64 {
        let paths = processes.map { "/proc/\($0.number)/stat" }
        return {
            var ticks: UInt64 = 0
            for path in paths {
                let text = (try? SmallFile.text(at: path)) ?? ""
                // The fields follow the process name in parentheses. The CPU times are fields 14
                // and 15.
                let fields = text[(text.lastIndex(of: ")") ?? text.startIndex)...]
                    .split(separator: " ")
                ticks += fields[12..<14].reduce(0) { $0 + (UInt64($1) ?? 0) }
            }
            return ticks * 1_000_000_000 / UInt64(sysconf(Int32(_SC_CLK_TCK)))
        }
    }

    func stop() {
        for process in processes { process.kill() }
        processes = []
    }

    /// Waits for a leader. Returns the indexes of the leader and of a follower in `endpoints`.
    func roles(on loop: EventLoop) async throws -> (leader: Int, follower: Int) {
        for _ in 0..<500 {
            for (place, endpoint) in endpoints.enumerated() {
                guard
                    let answer = try? await EtcdCallers.status(at: endpoint, on: loop),
                    answer.leader != 0, answer.leader == answer.member
                else { continue }
                return (place, (place + 1) % 3)
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        throw NotReady()
    }

    struct NotReady: Error {}
}
