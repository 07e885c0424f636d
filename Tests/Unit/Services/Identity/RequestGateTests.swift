import Synchronization
import Testing
import VirtualWorld
import World

@testable import Identity

@Suite struct RequestGateTests {
    private static let anna = ClientID.account(AccountID(rawValue: 1))
    private static let bob = ClientID.account(AccountID(rawValue: 2))

    /// A gate in virtual time, and clients that count their finished requests.
    private final class Bench: Sendable {
        let admission: Admission
        let gate: RequestGate
        let lane: any Lane
        private let busyUntil = Mutex(Instant(nanoseconds: 0))
        let counts = Mutex<[ClientID: Int]>([:])

        init(on lane: any Lane) {
            self.lane = lane
            admission = Admission(on: lane)
            gate = RequestGate(admission)
        }

        /// Runs `step` again and again in each of `count` tasks, for one second.
        func repeating(
            _ count: Int, as client: ClientID, _ step: @escaping @Sendable () async throws -> Void
        ) {
            let end = lane.clock.now() + .seconds(1)
            for _ in 0..<count {
                Task(executorPreference: lane) { [self] in
                    while lane.clock.now() < end {
                        try await step()
                        if lane.clock.now() <= end {
                            counts.withLock { $0[client, default: 0] += 1 }
                        }
                    }
                }
            }
        }

        /// Each request takes 10 ms.
        func send(_ count: Int, as client: ClientID) {
            repeating(count, as: client) { [self] in
                try await request(of: client) { await self.lane.sleep(.milliseconds(10)) }
            }
        }

        /// Takes this much time on a thread that serves all requests in order.
        func compute(for time: Duration) async {
            let now = lane.clock.now()
            let end = busyUntil.withLock { end in
                end = max(end, now) + time
                return end
            }
            await lane.sleep(end - now)
        }

        func request(of client: ClientID, _ work: () async throws -> Void) async throws {
            let ticket = try await gate.open(for: client)
            defer { ticket.close() }
            try await ticket.beginWork()
            await compute(for: .microseconds(10))
            try await ticket.confirm(client)
            try await AdmissionTicket.$current.withValue(ticket) { try await work() }
        }
    }

    /// Returns how many steps each client has finished in a second.
    private func run(_ start: @escaping @Sendable (Bench) -> Void) -> [ClientID: Int] {
        let simulator = Simulator(seed: 1)
        let machine = Machine(name: "gateway", simulator: simulator)
        nonisolated(unsafe) var made: Bench?
        machine.boot { process in
            let bench = Bench(on: process.makeLane("gate", mayBlock: false))
            unsafe made = bench
            bench.lane.run { start(bench) }
        }
        simulator.run(for: .seconds(100))
        let bench = unsafe made!
        #expect(bench.admission.shares.allSatisfy { $0.usage.held == 0 })
        return bench.counts.withLock { $0 }
    }

    @Test func `a client that is alone uses all of its slots, however much it sends`() {
        let counts = run { $0.send(200, as: Self.anna) }
        #expect(counts[Self.anna, default: 0] > 3_000, "\(counts)")
    }

    @Test func `a busy client yields to another, and a flooding one loses its turn`() {
        for (parallelCount, expected) in [(16, 350...450), (200, 1...60)] {
            let counts = run { bench in
                bench.send(1, as: Self.bob)
                bench.send(parallelCount, as: Self.anna)
            }
            #expect(counts[Self.bob, default: 0] > 90, "\(counts)")
            #expect(expected.contains(counts[Self.anna, default: 0]), "\(counts)")
        }
    }

    @Test func `a few expensive requests at a time don't slow down a light client much`() {
        func count(against parallelCount: Int) -> Int {
            run { bench in
                bench.repeating(1, as: Self.bob) {
                    try await bench.request(of: Self.bob) {
                        await bench.compute(for: .microseconds(500))
                    }
                    // The round trip to the client.
                    await bench.lane.sleep(.microseconds(100))
                }
                bench.repeating(parallelCount, as: Self.anna) {
                    try await bench.request(of: Self.anna) {
                        await bench.compute(for: .milliseconds(5))
                    }
                }
            }[Self.bob, default: 0]
        }
        let quiet = count(against: 0)
        for parallelCount in [4, 16] {
            let busy = count(against: parallelCount)
            #expect(2 * busy > quiet, "\(parallelCount): \(busy) of \(quiet)")
        }
    }

    @Test func `equally busy clients don't throttle each other`() {
        let counts = run { bench in
            for client in [Self.anna, Self.bob] {
                bench.repeating(4, as: client) {
                    try await bench.request(of: client) {
                        await bench.compute(for: .milliseconds(1))
                    }
                    await bench.lane.sleep(.milliseconds(3))
                }
            }
        }
        #expect(counts.values.reduce(0, +) > 900, "\(counts)")
    }

    @Test func `requests that wait for memory don't block their client's other requests`() {
        let counts = run { bench in
            let memory = bench.admission.memory
            bench.repeating(40, as: Self.bob) {
                try await bench.request(of: Self.anna) {
                    let lease = try await memory.acquire(memory.limits.perClient, for: Self.anna)
                    await bench.lane.sleep(.milliseconds(500))
                    lease.release()
                }
            }
            bench.send(1, as: Self.anna)
        }
        #expect(counts[Self.anna, default: 0] > 90, "\(counts)")
    }

    @Test func `refusals are prompt at first, and then slow`() {
        let counts = run { bench in
            bench.repeating(10, as: Self.anna) { await bench.gate.delayRefusal(to: Self.anna) }
        }
        #expect((100...160).contains(counts[Self.anna, default: 0]), "\(counts)")
    }

    @Test func `only credentials that were valid leave their address's share`() {
        _ = run { bench in
            var credentials = Credentials(from: "office")
            credentials.token = "anna's"
            #expect(bench.gate.presumedClient(of: credentials) == .address("office"))
            bench.gate.remember(credentials, as: Self.anna)
            #expect(bench.gate.presumedClient(of: credentials) == Self.anna)
            #expect(
                bench.gate.presumedClient(of: Credentials(from: "office")) == .address("office"))
            bench.gate.remember(credentials, as: nil)
            #expect(bench.gate.presumedClient(of: credentials) == .address("office"))
        }
    }

    @Test func `more links into one drive don't get more than one and a half shares`() {
        var queue = FairQueue<String>(
            FairShare.Limits(total: 10, perClient: 2, waitingPerClient: 0, waitTime: .zero))
        let taken = [(1, 7, 2), (2, 7, 1), (3, 7, 1), (4, 8, 2)].map {
            queue.take($2, for: .link([$0], drive: $1))
        }
        #expect(taken == [true, true, false, true])
        queue.enqueue("third", 1, for: .link([3], drive: 7), until: Instant(nanoseconds: 1))
        let outcomes = queue.takeFinished().map(\.1)
        #expect(outcomes == [.overShare])
    }

    @Test(arguments: [(4, 1), (256, 48)])
    func `an account, its links and the links into another drive leave room for others`(
        total: Int, share: Int
    ) {
        var queue = FairQueue<String>(
            FairShare.Limits(total: total, perClient: share, waitingPerClient: 0, waitTime: .zero))
        let links = (0..<8).map { ClientID.link([UInt8($0)], drive: UInt64($0 % 2)) }
        for client in [.account(AccountID(rawValue: 1))] + links {
            while queue.take(1, for: client) {}
        }
        let hasRoom = queue.take(share, for: .account(AccountID(rawValue: 2)))
        #expect(hasRoom)
    }
}
