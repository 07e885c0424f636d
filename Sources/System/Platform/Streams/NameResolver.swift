internal import Synchronization
internal import World

/// Looks up names by the rules of the system (`/etc/hosts`, `nsswitch.conf`, DNS). Only
/// `getaddrinfo` knows these rules, and it blocks, so lookups have a few threads of their own. A
/// name always goes to the same thread, so an unresponsive name server delays few other names.
/// Concurrent lookups of the same name share one call.
final class NameResolver: Sendable {
    static let shared = NameResolver()

    typealias Answer = @Sendable (Result<[SocketAddress], NetworkError>) -> Void

    private struct PendingDNSLookups {
        var lanes: [EventLoop?] = Array(repeating: nil, count: 4)
        var waiting: [Endpoint: [(lane: EventLoop, answer: Answer)]] = [:]
    }

    private let table = Mutex(PendingDNSLookups())

    /// Resolves the endpoint, and calls `answer` asynchronously on `lane`.
    func lookUp(_ endpoint: Endpoint, on lane: EventLoop, answer: @escaping Answer) {
        let isFirst = table.withLock { table in
            table.waiting[endpoint, default: []].append((lane, answer))
            return table.waiting[endpoint]?.count == 1
        }
        guard isFirst else { return }
        do {
            try resolvingLane(for: endpoint.host).run { [self] in
                finish(
                    endpoint,
                    Result { () throws(NetworkError) in try SocketAddress.lookUp(endpoint) })
            }
        } catch {
            finish(endpoint, .failure(error))
        }
    }

    private func finish(_ endpoint: Endpoint, _ result: Result<[SocketAddress], NetworkError>) {
        let waiting = table.withLock { $0.waiting.removeValue(forKey: endpoint) }
        for (lane, answer) in waiting ?? [] { lane.run { answer(result) } }
    }

    private func resolvingLane(for host: String) throws(NetworkError) -> EventLoop {
        try table.withLock { (table) throws(NetworkError) in
            let index = host.utf8.reduce(0) { ($0 * 31 + Int($1)) % 65_521 } % table.lanes.count
            if let lane = table.lanes[index] { return lane }
            let lane = try EventLoop(name: "names-\(index)", mayBlock: true)
            table.lanes[index] = lane
            return lane
        }
    }
}
