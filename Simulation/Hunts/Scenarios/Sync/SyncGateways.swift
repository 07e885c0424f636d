internal import Cluster
internal import Files
internal import Identity
internal import Schema
internal import VirtualWorld
internal import World

/// Sends each request of a sync client to any gateway that runs.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SyncGateways: @unchecked Sendable {
    typealias Request<Answer> = @Sendable (SyncGateway, Caller) async throws -> Answer

    let cluster: SimulatedCluster
    let storage: SimulatedStorageNodes
    let settings: Files.Settings
    private(set) var answeredCount = 0
    private var random: SeededGenerator
    private var requestCount = 0

    private static let down = ServiceError(.unavailable, "unavailable", "the gateway is down")

    private var simulator: Simulator { cluster.simulator }

    init(_ cluster: SimulatedCluster, _ storage: SimulatedStorageNodes) {
        self.cluster = cluster
        self.storage = storage
        settings = Files.Settings(forSync: cluster.simulator.seed)
        random = cluster.simulator.draws(for: "sync gateways")
    }

    /// Runs a request, and answers once. It fails if the gateway dies, or if callers are paused.
    func serve<Answer: Sendable>(
        as account: UInt64, key: String? = nil, _ request: @escaping Request<Answer>,
        answer: @escaping (Result<Answer, any Error>) -> Void
    ) {
        let gateways = storage.gateways.sorted { $0.key < $1.key }.map(\.value)
        guard !cluster.isPaused, let gateway = gateways.randomElement(using: &random) else {
            return simulator.schedule(after: .milliseconds(200)) { answer(.failure(Self.down)) }
        }
        cluster.callersWaiting += 1
        let reply = Reply<Answer> { [cluster] in
            cluster.callersWaiting -= 1
            answer($0)
        }
        var caller = storage.accounts.caller(account)
        // A unique address makes each command's bytes unique, so checkers can tell commands apart.
        requestCount += 1
        caller.actor.address = "request \(requestCount)"
        gateway.run { [self, caller] gateway in
            let gateway = SyncGateway(gateway, settings)
            let caller = key.map { caller.keyed($0, at: gateway) } ?? caller
            do {
                reply.give(.success(try await request(gateway, caller)))
                answeredCount += 1
            } catch { reply.give(.failure(error)) }
        }
        watch(gateway, reply)
    }

    func call<Answer: Sendable>(
        as account: UInt64, key: String? = nil, _ request: @escaping Request<Answer>
    ) async throws -> Answer {
        try await withCheckedThrowingContinuation { continuation in
            serve(as: account, key: key, request) { [simulator] result in
                simulator.schedule(after: .zero) { continuation.resume(with: result) }
            }
        }
    }

    /// Repeats a request until it succeeds.
    func insist<Answer: Sendable>(
        as account: UInt64, key: String? = nil, _ request: @escaping Request<Answer>,
        then next: @escaping (Answer) -> Void
    ) {
        serve(as: account, key: key, request) { [self] result in
            if case .success(let answer) = result { return next(answer) }
            simulator.schedule(after: .milliseconds(100)) { [self] in
                insist(as: account, key: key, request, then: next)
            }
        }
    }

    private func watch<Answer>(_ gateway: FileGateway, _ reply: Reply<Answer>) {
        simulator.schedule(after: .milliseconds(300)) { [self] in
            guard reply.answer != nil else { return }
            if gateway.process.endedAt == nil { return watch(gateway, reply) }
            reply.give(.failure(Self.down))
        }
    }

    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    private final class Reply<Answer>: @unchecked Sendable {
        private(set) var answer: ((Result<Answer, any Error>) -> Void)?

        init(_ answer: @escaping (Result<Answer, any Error>) -> Void) { self.answer = answer }

        func give(_ result: Result<Answer, any Error>) { answer.take()?(result) }
    }
}

/// A gateway whose file service has the settings that the seed has drawn.
struct SyncGateway: Sendable {
    let node: FileGateway
    var files: Files

    fileprivate init(_ node: FileGateway, _ settings: Files.Settings) {
        (self.node, files) = (node, node.files)
        files.settings = settings
    }

    /// Does the control group's work of telling a drive its quota.
    func setQuota(_ byteCount: UInt64, of drive: UInt64) async throws {
        _ = try await node.groups.command(
            drive: drive, .setQuota(SetQuota(drive: drive, byteCountMax: byteCount)),
            until: node.lane.clock.now() + .seconds(3))
    }
}

extension Caller {
    /// The same caller, with an idempotency key for one step of a request.
    func keyed(_ key: String, at gateway: SyncGateway) -> Caller {
        var caller = self
        caller.request = gateway.node.authenticator.idempotencyKey(key, content: [], for: self)
        return caller
    }
}
