import NativeClient
import Glibc
import Platform
import Schema
import Synchronization
import TestCertificates
import Testing
import World

/// Tests with a client and several nodes, some of which never respond.
@Suite struct FirstToAnswerTests {
    /// A fake node. It answers each request with its own number, as late as it may, or refuses all
    /// clients.
    final class Node: Sendable {
        let endpoint: Endpoint
        private let listener: any Listener

        init(
            _ number: UInt64, _ cluster: Cluster, refusing refusal: Failure? = nil,
            on loop: EventLoop
        ) throws {
            var credentials = try cluster.credentials("\(number)")
            credentials.chain += credentials.authority
            let network = FramedNetwork(
                over: TCPNetwork(tls: try TLS(forClients: credentials)))
            let counter = Counter()
            listener = try network.listen(
                at: Endpoint(host: "127.0.0.1", port: 0), settings: ConnectionSettings(), on: loop,
                accept: { _ in FakeNodeHandler(number, refusal, counter) }, refused: { _, _ in })
            endpoint = listener.endpoint
            self.counter = counter
        }

        private let counter: Counter
        var linkCount: Int { counter.count.withLock { $0 } }
        /// When a client last connected. The time is taken on the loop, because a test that waits
        /// for an answer also waits for a thread, which other tests may hold.
        var foundAt: Instant? { counter.last.withLock { $0 } }

        func close() { listener.close() }
    }

    final class Counter: Sendable {
        let count = Mutex(0)
        let last = Mutex<Instant?>(nil)
    }

    final class FakeNodeHandler: ConnectionHandler {
        private let number: UInt64
        private let refusal: Failure?
        private let counter: Counter
        private let isGreeted = Mutex(false)

        init(_ number: UInt64, _ refusal: Failure?, _ counter: Counter) {
            self.number = number
            self.refusal = refusal
            self.counter = counter
        }

        func connectionOpened(_ link: any MessageConnection) {}

        func link(_ link: any MessageConnection, received message: RawSpan) {
            var coder = Coder()
            let wasGreeted = isGreeted.withLock { isGreeted in
                defer { isGreeted = true }
                return isGreeted
            }
            do {
                guard wasGreeted else {
                    counter.count.withLock { $0 += 1 }
                    counter.last.withLock { $0 = SystemClock.shared.now() }
                    if let refusal {
                        return try send(ClientHelloReply(answer: .refused(refusal)), link)
                    }
                    let accepted = ClientAccepted(
                        version: 1, cluster: FixedBytes { _ in 0 }, node: number)
                    return try send(ClientHelloReply(answer: .accepted(accepted)), link)
                }
                let requests = try coder.decode(ClientRequests.self, from: message).requests
                for case .read(let read) in requests.map(\.body) {
                    if let wait = read.wait { usleep(wait.milliseconds * 1000) }
                }
                let answers = requests.map {
                    ClientAnswer(
                        ticket: $0.ticket, body: .done(ClientDone(answer: [UInt8(number)])))
                }
                try send(ClientAnswers(answers: answers), link)
            } catch {
                Issue.record("\(error)")
            }
        }

        private func send(_ message: some Schema.Message, _ link: any MessageConnection) throws {
            let bytes = try message.encoded()
            _ = unsafe link.send(bytes.span.bytes, RawSpan())
        }

        func connectionDrained(_ link: any MessageConnection) {}
        func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {}
    }

    /// Neither accepts nor refuses connections, like a machine without power: its listen queue is
    /// full.
    final class UnresponsiveHost {
        let endpoint: Endpoint
        private var descriptors: [Int32]

        init() throws {
            var address = sockaddr_in()
            address.sin_family = sa_family_t(AF_INET)
            address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
            var length = socklen_t(MemoryLayout<sockaddr_in>.size)
            let kind = Int32(SOCK_STREAM.rawValue)
            let listener = socket(AF_INET, kind, 0)
            descriptors = [listener]
            let code = unsafe withUnsafeMutablePointer(to: &address) { pointer in
                unsafe pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
                    unsafe bind(listener, address, length) | listen(listener, 0)
                        | getsockname(listener, address, &length)
                }
            }
            try #require(code == 0)
            for _ in 0..<4 {
                let caller = socket(AF_INET, kind | Int32(SOCK_NONBLOCK.rawValue), 0)
                descriptors.append(caller)
                _ = unsafe withUnsafePointer(to: &address) { pointer in
                    unsafe pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
                        unsafe connect(caller, address, length)
                    }
                }
            }
            endpoint = Endpoint(host: "127.0.0.1", port: UInt16(bigEndian: address.sin_port))
        }

        deinit { for descriptor in descriptors { close(descriptor) } }
    }

    private func answer(
        _ addresses: [Endpoint], of cluster: Cluster, within timeout: Duration = .seconds(60),
        on loop: EventLoop
    ) async throws -> (answer: [UInt8], began: Instant) {
        let token = AccessToken(
            .join, authority: cluster.fingerprint, secret: [UInt8](repeating: 0, count: 32))
        let client = try ClusterClient(addresses, token: token, timeout: timeout, on: loop)
        let began = SystemClock.shared.now()
        let answer = try await client.read(0, [])
        await client.close()
        return (answer, began)
    }

    @Test func `a request that is slow on every node gets its answer`() async throws {
        let loops = try (0..<4).map { try EventLoop(name: "loop-\($0)", mayBlock: true) }
        defer { for loop in loops { loop.stop() } }
        let cluster = try Cluster("a")
        let nodes = try loops.dropFirst().map { try Node(1, cluster, on: $0) }
        defer { for node in nodes { node.close() } }
        let token = AccessToken(
            .join, authority: cluster.fingerprint, secret: [UInt8](repeating: 0, count: 32))
        let client = try ClusterClient(
            nodes.map(\.endpoint), token: token, timeout: .seconds(60), silenceMax: .seconds(1),
            on: loops[0])
        var slow = ClientRead(group: 0, query: [])
        slow.wait = ClientWait(key: [], known: [], milliseconds: 1_500)
        #expect(try await client.ask(.read(slow)) == .done(ClientDone(answer: [1])))
        await client.close()
    }

    @Test func `each unresponsive node costs only a fraction of a second`() async throws {
        let loop = try EventLoop(name: "client")
        defer { loop.stop() }
        let cluster = try Cluster("a")
        let node = try Node(3, cluster, on: loop)
        let dead = [try UnresponsiveHost(), try UnresponsiveHost()]
        let (answer, began) = try await answer(
            dead.map(\.endpoint) + [node.endpoint], of: cluster, on: loop)
        #expect(answer == [3])
        let time = try #require(node.foundAt) - began
        #expect(time >= ClusterClient.attemptDelay * 2)
        #expect(time < .seconds(4), "unresponsive nodes should be tried in parallel")
        withExtendedLifetime(dead) {}
        node.close()
    }

    @Test func `a node that answers at once is the only one contacted`() async throws {
        let loop = try EventLoop(name: "client")
        defer { loop.stop() }
        let cluster = try Cluster("a")
        let nodes = [try Node(1, cluster, on: loop), try Node(2, cluster, on: loop)]
        let (answer, _) = try await answer(nodes.map(\.endpoint), of: cluster, on: loop)
        #expect(answer == [1])
        #expect(nodes[1].linkCount == 0)
        for node in nodes { node.close() }
    }

    @Test func `a node that holds a waiting read is not mistaken for a dead one`() async throws {
        let (loop, nodes) = (try EventLoop(name: "client"), try EventLoop(name: "nodes"))
        defer { for loop in [loop, nodes] { loop.stop() } }
        let cluster = try Cluster("a")
        let node = try Node(1, cluster, on: nodes)
        let token = AccessToken(
            .join, authority: cluster.fingerprint, secret: [UInt8](repeating: 0, count: 32))
        let client = try ClusterClient(
            [node.endpoint], token: token, silenceMax: .seconds(8), on: loop)
        #expect(try await client.read(0, [], unlike: [1], waitingFor: []) == [1])
        #expect(node.linkCount == 1)
        await client.close()
        node.close()
    }

    @Test func `a node that is down is skipped, and all failures are listed`() async throws {
        let loop = try EventLoop(name: "client")
        defer { loop.stop() }
        let cluster = try Cluster("a")
        let node = try Node(2, cluster, on: loop)
        let gone = try Node(1, cluster, on: loop)
        let other = try Node(1, cluster, on: loop)
        for node in [gone, other] { node.close() }
        let (answer, _) = try await answer(
            [gone.endpoint, node.endpoint], of: cluster, on: loop)
        #expect(answer == [2])
        node.close()
        do {
            _ = try await self.answer(
                [gone.endpoint, other.endpoint], of: cluster, on: loop)
            Issue.record("no node should answer")
        } catch ClientError.unreachable(let attempts) {
            #expect(attempts.map(\.endpoint) == [gone.endpoint, other.endpoint])
            let words = "\(ClientError.unreachable(attempts))"
            #expect(words.hasPrefix("no node can be reached: \(gone.endpoint): connection refused"))
        }
    }

    @Test func `a node without a leader is not reported as unreachable`() async throws {
        let loop = try EventLoop(name: "client")
        defer { loop.stop() }
        let cluster = try Cluster("a")
        let refusal = Failure.notDone(.noLeader, "nobody leads", retryAfter: .milliseconds(200))
        let node = try Node(1, cluster, refusing: refusal, on: loop)
        let error = await #expect(throws: ClientError.self) {
            _ = try await answer(
                [node.endpoint], of: cluster, within: .seconds(2), on: loop)
        }
        #expect(error.map { "\($0)" } == "no node can answer now: \(node.endpoint): nobody leads")
        #expect(node.linkCount > 1, "the client retries, because a leader may be elected soon")
        node.close()
    }

    /// The shared thread pool has one thread for each processor.
    @Test func `an answer does not wait for a busy shared thread pool`() async throws {
        let loop = try EventLoop(name: "client")
        defer { loop.stop() }
        let cluster = try Cluster("a")
        let node = try Node(1, cluster, on: loop)
        let token = AccessToken(
            .join, authority: cluster.fingerprint, secret: [UInt8](repeating: 0, count: 32))
        let client = try ClusterClient([node.endpoint], token: token, on: loop)
        let answers = Counter()
        let heldMax = Duration.seconds(60)
        let time = try await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 0..<EventLoop.coreCount + 2 {
                group.addTask {
                    let end = SystemClock.shared.now() + heldMax
                    while answers.count.withLock({ $0 == 0 }), SystemClock.shared.now() < end {
                        usleep(1000)
                    }
                }
            }
            return try await client.timeOfAnswer(answers)
        }
        #expect(time < heldMax)
        await client.close()
        node.close()
    }
}

extension ClusterClient {
    fileprivate func timeOfAnswer(_ answers: FirstToAnswerTests.Counter) async throws -> Duration {
        let began = SystemClock.shared.now()
        _ = try await read(0, [])
        answers.count.withLock { $0 += 1 }
        return SystemClock.shared.now() - began
    }
}
