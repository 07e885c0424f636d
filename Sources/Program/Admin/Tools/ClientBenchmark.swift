internal import Cluster
internal import CommandLine
internal import JSON
internal import NativeClient
internal import Platform
internal import Schema
internal import World

/// A closed-loop benchmark of the native client: each caller sends its next request as soon as it
/// has an answer.
struct ClientBenchmark {
    private static let callers = Key(
        "clients", .integer(1...10_000), default: 64, help: "The number of concurrent clients.",
        reach: .flag)
    private static let connections = Key(
        "connections", .integer(1...64), default: 1,
        help: "The number of connections that the clients share, spread over the nodes.",
        reach: .flag)
    private static let size = Key(
        "size", .byteCount(1...256 << 10), default: 256, help: "The size of each value.",
        reach: .flag)
    private static let keys = Key(
        "keys", .integer(1...100_000_000), default: 10_000, help: "The number of distinct keys.",
        reach: .flag)
    private static let seconds = Key(
        "seconds", .integer(1...86_400), default: 10,
        help: "How long to measure, after one second of warm-up.",
        reach: .flag)

    enum Mix { case put, get, mixed }

    static let command: AdminCLICommand = {
        let sections = [
            HelpSection("Load", [callers, connections, size, keys, seconds]),
            ClusterConnectionFlags.section,
        ]
        func kind(_ name: String, _ summary: String, _ mix: Mix) -> AdminCLICommand {
            Command(
                name, summary: summary, examples: [Example("cairn bench \(name)", "")],
                sections: sections,
                action: AdminAction { settings, _ in try await Self(settings, mix).run() })
        }
        return Command(
            group: "bench", summary: "Benchmark the cluster.",
            discussion:
                "Uses keys with the prefix bench- in the `cairn kv` store, and writes them before "
                + "it reads them.",
            commands: [
                kind("put", "Replicated, synced writes.", .put),
                kind("get", "Linearizable reads.", .get),
                kind("mixed", "One write among ten reads.", .mixed),
            ])
    }()

    private let settings: Settings
    private let mix: Mix
    private let loop: EventLoop
    private let clients: [ClusterClient]

    init(_ settings: Settings, _ mix: Mix) throws {
        self.settings = settings
        self.mix = mix
        let loop = try EventLoop(name: "bench", isPreferred: true)
        self.loop = loop
        let token = try ClusterConnectionFlags.administratorToken(settings)
        let addresses = ClusterConnectionFlags.addresses(settings)
        clients = try (0..<settings[Self.connections]).map { place in
            let first = place % addresses.count
            return try ClusterClient(
                Array(addresses[first...] + addresses[..<first]), token: token,
                timeout: settings[ClusterConnectionFlags.timeout], on: loop)
        }
    }

    func run() async throws {
        let load = LoadGenerator(settings, mix, on: loop)
        let callerCount = settings[Self.callers]
        if mix != .put {
            try await withThrowingTaskGroup(of: Void.self) { group in
                for (place, client) in clients.enumerated() {
                    group.addTask(executorPreference: loop) {
                        try await load.fill(client, place, of: clients.count)
                    }
                }
                try await group.waitForAll()
            }
        }
        await load.begins()
        try await withThrowingTaskGroup(of: Void.self) { group in
            for caller in 0..<callerCount {
                let client = clients[caller % clients.count]
                group.addTask(executorPreference: loop) {
                    try await load.call(client, seed: UInt64(caller))
                }
            }
            try await group.waitForAll()
        }
        let result = await load.result
        for client in clients { await client.close() }
        report(result)
    }

    private func report(_ result: LoadGenerator.Result) {
        if result.errorCount > 0 { Terminal.say("The last error was: \(result.errorLast)\n") }
        let figures: [(String, JSONValue.Content)] = [
            ("operations_per_second", number(result.rate)), ("p50_ms", .number(result.median)),
            ("p99_ms", .number(result.p99)), ("p999_ms", .number(result.p999)),
            ("max_ms", .number(result.longest)), ("errors", number(result.errorCount)),
            ("retries", number(result.retryCount)), ("clients", number(settings[Self.callers])),
            ("size", number(settings[Self.size])),
        ]
        if settings[Terminal.json] { return Terminal.put(object(figures).text + "\n") }
        Terminal.put(
            "\(result.rate) ops/s; latency p50 \(result.median.text) ms, p99 \(result.p99.text) "
                + "ms, p99.9 \(result.p999.text) ms, max \(result.longest.text) ms; "
                + "\(result.errorCount) errors\n")
    }

    /// Runs on the clients' loop, so that a request needs no thread switch.
    private actor LoadGenerator {
        struct Result {
            let rate: Int
            let median, p99, p999, longest: JSONNumber
            let errorCount: Int
            let errorLast: String
            let retryCount: Int
        }

        private let loop: EventLoop
        private let mix: Mix
        private let keyCount: UInt64
        private let value: [UInt8]
        private var begin: Instant
        private var end: Instant
        private let seconds: Int
        private var latencies: [UInt32] = []
        private var errorCount = 0
        private var errorLast = ""
        private var retryCount = 0

        nonisolated var unownedExecutor: UnownedSerialExecutor {
            unsafe loop.asUnownedSerialExecutor()
        }

        init(_ settings: Settings, _ mix: Mix, on loop: EventLoop) {
            self.loop = loop
            self.mix = mix
            keyCount = UInt64(settings[ClientBenchmark.keys])
            value = [UInt8](repeating: UInt8(ascii: "v"), count: settings[ClientBenchmark.size])
            seconds = settings[ClientBenchmark.seconds]
            begin = loop.clock.now()
            end = begin
        }

        func begins() {
            begin = loop.clock.now() + .seconds(1)
            end = begin + .seconds(seconds)
        }

        private static func key(_ number: UInt64) -> [UInt8] { Array("bench-\(number)".utf8) }

        /// Writes every `count`-th key, starting at `first`.
        func fill(_ client: ClusterClient, _ first: Int, of count: Int) async throws {
            let stepCountMax = max(1, min(100, (128 << 10) / value.count))
            var steps: [MapStep] = []
            for number in stride(from: UInt64(first), to: keyCount, by: count) {
                steps.append(MapStep(action: .put(MapPut(key: Self.key(number), value: value))))
                guard steps.count == stepCountMax || number + UInt64(count) >= keyCount else {
                    continue
                }
                _ = try await client.command(
                    StateMachineFactory.map, encoded(MapTransaction(steps: steps)))
                steps = []
            }
        }

        func call(_ client: ClusterClient, seed: UInt64) async throws {
            var state = seed &* 0x9e37_79b9_7f4a_7c15 | 1
            while true {
                let asked = loop.clock.now()
                guard asked < end else { break }
                state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                let key = Self.key((state >> 33) % keyCount)
                let writes = mix == .put || mix == .mixed && (state >> 20) % 11 == 0
                do {
                    if writes {
                        let put = MapPut(key: key, value: value)
                        let steps = [MapStep(action: .put(put))]
                        _ = try await client.command(
                            StateMachineFactory.map, encoded(MapTransaction(steps: steps)))
                    } else {
                        _ = try await client.read(
                            StateMachineFactory.map,
                            encoded(MapQuery(question: .get(MapGet(key: key))))
                        )
                    }
                    let now = loop.clock.now()
                    if asked >= begin, now <= end {
                        latencies.append(UInt32(clamping: (now - asked).nanoseconds / 1000))
                    }
                } catch let error as ClientError {
                    if case .unreachable = error { throw error }
                    errorCount += 1
                    errorLast = "\(error)"
                }
            }
            retryCount = max(retryCount, await client.retryCount)
        }

        var result: Result {
            let sorted = latencies.sorted()
            func at(_ perMille: Int) -> JSONNumber {
                guard !sorted.isEmpty else { return JSONNumber(milli: 0) }
                return JSONNumber(milli: Int(sorted[(sorted.count - 1) * perMille / 1000]))
            }
            return Result(
                rate: sorted.count / seconds, median: at(500), p99: at(990), p999: at(999),
                longest: at(1000), errorCount: errorCount, errorLast: errorLast,
                retryCount: retryCount)
        }
    }
}
