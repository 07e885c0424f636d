internal import Cluster
internal import Control
internal import ControlModel
internal import Raft
internal import Replication
internal import Requests
internal import Schema
internal import VirtualWorld
internal import World

/// Sends the requests of nodes that join, renew their certificates, or ask whether they were
/// removed. Each goes to the `NodeRegistry` of any member. Without an answer it is repeated at
/// another member, while the first one may still work on it.
///
/// 1. A machine gets one number, however often it asks.
/// 2. Only a node's own key gets a certificate, and none once the node is removed.
/// 3. A node learns that it is removed if, and only if, it is.
/// 4. Each request gets an answer eventually.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class NodeRegistryClient: @unchecked Sendable {
    enum Request {
        case join(RegisterNode, number: UInt64)
        case renew(UInt64, key: FixedBytes<32>)
        case standing(UInt64)
    }

    private enum Answer {
        case number(UInt64)
        case certificate
        case state(NodeState)
    }

    private unowned let cluster: SimulatedCluster
    private var random: SeededGenerator
    private(set) var request: Request?
    private var attempt = 0
    /// One client for each process that received a request.
    private var clients: [LocalClient] = []
    private(set) var counts: [String: Int] = [:]
    private(set) var flaw: String?

    private var model: Model? { cluster.record.control.model }

    init(_ name: String, _ cluster: SimulatedCluster) {
        self.cluster = cluster
        random = cluster.simulator.draws(for: name)
    }

    /// Does nothing while another request is in progress.
    func begin(_ request: Request) {
        guard self.request == nil else { return }
        self.request = request
        ask()
    }

    private func ask() {
        guard let request, let before = model else { return }
        attempt += 1
        let (attempt, seed) = (attempt, random.next())
        let certificate = NodeCertificate(
            fingerprint: FixedBytes { _ in UInt8.random(in: 0...255, using: &random) },
            expires: .max)
        let hosts = (cluster.groups[StateMachineFactory.control] ?? []).compactMap(\.host)
        hosts.randomElement(using: &random)?.enter { [self, nodes = before.nodes] host in
            let known = clients.first { $0.host === host }
            let client = known ?? LocalClient(on: host, slots: SlotMap { _ in 1 }, seed: seed)
            if known == nil { clients.append(client) }
            let registry = NodeRegistry(MemberControlClient(client: client, clock: host.lane.clock))
            Task(executorPreference: host.lane) {
                let result = await Self.perform(request, registry, certificate)
                if self.attempt == attempt { self.take(result, nodes) }
            }
        }
        let patience = random.duration(in: .milliseconds(20)...(.seconds(2)))
        cluster.simulator.schedule(after: patience) { [self] in
            guard self.attempt == attempt, self.request != nil else { return }
            counts["request of a node repeated", default: 0] += 1
            ask()
        }
    }

    private static func perform(
        _ request: Request, _ registry: NodeRegistry, _ certificate: NodeCertificate
    ) async -> Result<Answer, any Error> {
        do {
            switch request {
            case .join(let join, _):
                let admitted = try await registry.admit(join, from: "test") { _ in
                    ("", certificate)
                }
                return .success(.number(admitted.node.node))
            case .renew(let node, let key):
                _ = try await registry.renew(node, key: key, from: "test") { ("", certificate) }
                return .success(.certificate)
            case .standing(let node): return .success(.state(try await registry.standing(of: node)))
            }
        } catch { return .failure(error) }
    }

    /// Checks the answer to a request. `before` is the node table at the start of the attempt.
    private func take(_ result: Result<Answer, any Error>, _ before: [UInt64: ClusterNodeRow]) {
        guard let request, let after = model?.nodes else { return }
        let code =
            if case .failure(let error as ControlError) = result { error.code } else {
                ControlErrorCode?.none
            }
        // Ignore an unknown outcome, or a conflict with another attempt. The timer repeats the
        // request.
        if case .failure(is Schema.Failure) = result { return }
        if code == .tooManyCertificates { return }
        let (isRight, name): (Bool, String)
        switch (request, try? result.get()) {
        case (.join(_, let number), .number(let given)):
            // Invariant 1: a machine always gets the same number.
            (isRight, name) = (given == number, "join")
        case (.join(_, let number), _):
            (isRight, name) = (after[number]?.state == .removed, "join refused")
        case (.renew(let node, let key), .certificate):
            // Invariant 2: only a present node's own key gets a certificate.
            isRight = after[node]?.key == key && before[node]?.state != .removed
            name = "certificate recorded"
        case (.renew(let node, let key), _):
            isRight = after[node]?.key != key || after[node]?.state == .removed
            name = "certificate refused"
        case (.standing(let node), .state(.removed)):
            // Invariant 3: only a removed node is told that it is removed.
            (isRight, name) = (after[node]?.state == .removed, "node told of its removal")
        case (.standing(let node), let answer):
            isRight = answer == nil ? before[node] == nil : before[node]?.state != .removed
            name = "node told of its state"
        }
        if !isRight { flaw = flaw ?? "\(request) got \(result)" }
        counts[name, default: 0] += 1
        self.request = nil
    }

    /// A member's client for the control group.
    private struct MemberControlClient: ControlCommandClient {
        let client: LocalClient
        let clock: any Clock

        private var deadline: Instant { clock.now() + .seconds(3) }

        func ask(_ question: ControlQueryQuestion) async throws -> ControlQueryAnswerAnswer {
            try await ask(question) {
                try await client.query(group: StateMachineFactory.control, $0, until: deadline)
            }
        }

        func command(_ body: ControlCommandBody, origin: String?) async throws -> ControlAnswer {
            let answer = try await client.command(
                control: body, by: 0, from: origin, until: deadline)
            if let refused = answer.refused { throw refused }
            return answer
        }
    }
}
