internal import Cluster
internal import NativeClient
internal import Platform
internal import RandomDraws
internal import Schema
internal import World

/// Callers that read, write, compare and remove a few keys, and record each call and answer.
///
/// They share one loop, so the order of the lines is the order of the events.
actor RegisterWorkload {
    struct Settings {
        var clientCount = 8
        var callersPerClient = 3
        /// The pause between an answer and the next call, in milliseconds.
        var pause: Range<Int> = 20..<100
        var timeout: Duration = .seconds(10)
        /// Keys in use at a time: fewer than callers, to cause conflicts.
        var keyCount = 3
        /// Operations on a key before a new key takes its place.
        var operationCountMax = 2000
    }

    struct Outcome {
        var operationCount = 0
        /// Operations with an unknown outcome.
        var unknownCount = 0
        /// Operations that were refused, and so had no effect.
        var refusedCount = 0
        var failures: [String: Int] = [:]
        var retryCount = 0
        var flaws: [String] = []
    }

    private let loop: EventLoop
    private let settings: Settings
    private let progress: WriteOutageTracker
    private let clients: [ClusterClient]
    private var draws: SeededRandom
    /// All keys, indexed by number. The last few are in use.
    private(set) var keys: [KeyHistory] = []
    private var inUse: [Int] = []
    private var makingCount = 0
    private var processLast = 0
    private var isOver = false
    private var outcome = Outcome()
    private var coder = Coder()

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe loop.asUnownedSerialExecutor()
    }

    init(
        _ addresses: [Endpoint], token: AccessToken, _ settings: Settings, seed: UInt64,
        progress: WriteOutageTracker
    ) throws {
        loop = try EventLoop(name: "callers")
        self.settings = settings
        self.progress = progress
        draws = SeededRandom(seed: seed)
        let loop = loop
        clients = try (0..<settings.clientCount).map { number in
            let first = number % addresses.count
            return try ClusterClient(
                Array(addresses[first...] + addresses[..<first]), token: token,
                timeout: settings.timeout, on: loop)
        }
    }

    /// Runs until `end` is called.
    func run() async {
        await withTaskGroup { group in
            for caller in 0..<settings.clientCount * settings.callersPerClient {
                let client = clients[caller % clients.count]
                group.addTask { await self.call(client) }
            }
        }
    }

    func end() { isOver = true }

    /// Reads each key once more, and returns the overall outcome.
    func audit() async -> Outcome {
        await withTaskGroup { group in
            for (place, client) in clients.enumerated() {
                group.addTask { await self.readAll(client, from: place) }
            }
        }
        for client in clients {
            outcome.retryCount += await client.retryCount
            await client.close()
        }
        outcome.flaws = keys.compactMap { $0.flaw() }
        return outcome
    }

    private func readAll(_ client: ClusterClient, from first: Int) async {
        var process = newProcess()
        for key in stride(from: first, to: keys.count, by: clients.count)
        where keys[key].isMade {
            await perform(.read, on: key, client, &process)
        }
    }

    private func newProcess() -> Int {
        processLast += 1
        return processLast
    }

    // MARK: A caller

    private func call(_ client: ClusterClient) async {
        var process = newProcess()
        while !isOver {
            guard inUse.count + makingCount >= settings.keyCount else {
                makingCount += 1
                keys.append(KeyHistory("register_\(keys.count + 1000)"))
                let key = keys.count - 1
                await perform(.write(0), on: key, client, &process)
                // Callers use a new key only after it was removed once, because histories assume
                // that a key starts out missing.
                makingCount -= 1
                if keys[key].isMade { inUse.append(key) } else { await pause() }
                continue
            }
            guard !inUse.isEmpty else {
                await pause()
                continue
            }
            let place = draws.below(inUse.count)
            let key = inUse[place]
            let operation = draw(key)
            if keys[key].operationCount >= settings.operationCountMax { inUse.remove(at: place) }
            await perform(operation, on: key, client, &process)
            await pause()
        }
    }

    private func pause() async {
        let time = settings.pause.lowerBound + draws.below(settings.pause.count)
        try? await Task.sleep(for: .milliseconds(time))
    }

    private func draw(_ key: Int) -> KeyHistory.Operation {
        let dice = draws.below(100)
        if dice < 40 { return .read }
        if dice < 50 { return .write(0) }
        keys[key].valueLast += 1
        let value = keys[key].valueLast
        if dice < 70 { return .write(value) }
        let seen = keys[key].valueSeen
        return .compareAndSet(from: seen, to: dice < 75 && seen != 0 ? 0 : value)
    }

    private func perform(
        _ operation: KeyHistory.Operation, on key: Int, _ client: ClusterClient,
        _ process: inout Int
    ) async {
        outcome.operationCount += 1
        keys[key].call(operation, by: process)
        let name = Array(keys[key].name.utf8)
        let answer: KeyHistory.Answer
        do {
            switch operation {
            case .read: answer = .read(try await read(name, client))
            case .write(let value):
                answer = try await change(name, to: value, if: nil, client)
            case .compareAndSet(let from, let to):
                answer = try await change(name, to: to, if: from, client)
            }
        } catch {
            if let error = error as? ClientError, !error.mayBeDone {
                answer = .refused
                outcome.refusedCount += 1
            } else {
                answer = .unknown
                outcome.unknownCount += 1
            }
            outcome.failures[Self.kind(of: error), default: 0] += 1
        }
        keys[key].answer(answer, to: operation, by: process)
        switch (answer, operation) {
        case (.unknown, .read): break
        case (.unknown, _): process = newProcess()
        case (.done, .write), (.done, .compareAndSet): progress.wrote()
        default: break
        }
    }

    private func read(_ name: [UInt8], _ client: ClusterClient) async throws -> Int {
        let query = try bytes(of: MapQuery(question: .get(MapGet(key: name))))
        let answer = try await client.read(StateMachineFactory.map, query)
        let pairs = try unsafe coder.decode(MapPairs.self, from: answer.span.bytes).pairs
        guard let pair = pairs.first else { return 0 }
        // Record an unparsable value as -1. No caller writes that, so the history fails its check.
        return Int(String(decoding: pair.value, as: UTF8.self)) ?? -1
    }

    private func change(
        _ name: [UInt8], to value: Int, if expected: Int?, _ client: ClusterClient
    ) async throws -> KeyHistory.Answer {
        var steps: [MapStep] = []
        if let expected {
            let text = expected == 0 ? nil : Array("\(expected)".utf8)
            steps.append(MapStep(action: .expect(MapExpect(key: name, value: text))))
        }
        steps.append(
            value == 0
                ? MapStep(action: .remove(MapRemove(key: name)))
                : MapStep(action: .put(MapPut(key: name, value: Array("\(value)".utf8)))))
        let answer = try await client.command(
            StateMachineFactory.map, bytes(of: MapTransaction(steps: steps)))
        let outcome = try unsafe coder.decode(MapOutcome.self, from: answer.span.bytes)
        return outcome.isDone ? .done : .differed
    }

    private func bytes(of message: some Message) throws -> [UInt8] {
        var bytes: [UInt8] = []
        try coder.encode(message, into: &bytes)
        return bytes
    }

    /// Describes an error without the details that vary.
    private static func kind(of error: any Error) -> String {
        switch error {
        case ClientError.timedOut(let time, let last):
            "no answer within \(time): \(last.code)"
        case ClientError.refused(let failure): "refused: \(failure.code)"
        default: String("\(error)".prefix(120))
        }
    }
}
