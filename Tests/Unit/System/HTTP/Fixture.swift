import HTTP
import Platform
import Synchronization
import Testing
import World

/// A handler made of closures. As for every handler, `answer` is called first.
actor Handler: RequestHandler {
    let loop: EventLoop
    private let answerNow: @Sendable (Request) throws -> Response?
    private let respondLater: @Sendable (Request) async throws -> Response
    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe loop.asUnownedSerialExecutor()
    }

    init(
        loop: EventLoop, answer: @escaping @Sendable (Request) throws -> Response?,
        respond: @escaping @Sendable (Request) async throws -> Response
    ) {
        self.loop = loop
        answerNow = answer
        respondLater = respond
    }

    func answer(_ request: Request) throws -> Response? { try answerNow(request) }

    func respond(to request: Request) async throws -> Response {
        loop.checkIsolated()
        return try await respondLater(request)
    }
}

/// Records server events, so that tests can wait for them.
final class Events: Sendable {
    private struct State {
        var events: [ServerEvent] = []
        var waiting: [(@Sendable (ServerEvent) -> Bool, CheckedContinuation<Void, Never>)] = []
    }
    private let state = Mutex(State())

    var all: [ServerEvent] { state.withLock { $0.events } }

    func add(_ event: ServerEvent) {
        let ready = state.withLock { state in
            state.events.append(event)
            let ready = state.waiting.filter { $0.0(event) }
            state.waiting.removeAll { $0.0(event) }
            return ready
        }
        for (_, continuation) in ready { continuation.resume() }
    }

    func wait(for matches: @escaping @Sendable (ServerEvent) -> Bool) async {
        await withCheckedContinuation { continuation in
            let isHere = state.withLock { state in
                if state.events.contains(where: matches) { return true }
                state.waiting.append((matches, continuation))
                return false
            }
            if isHere { continuation.resume() }
        }
    }

    func wait(for event: ServerEvent) async {
        await wait { $0 == event }
    }
}

/// Runs blocking code, such as the client, on a dedicated thread. The shared pool has one thread
/// per core, so two blocked tests would stall all others.
enum DedicatedThread {
    static func run(_ body: @concurrent () async throws -> Void) async throws {
        let thread = try EventLoop(name: "client", mayBlock: true, isPreferred: true)
        defer { thread.stop() }
        try await withTaskExecutorPreference(thread, operation: body)
    }
}

/// Runs `body` with a server on a loop of its own; afterwards stops both.
func withServer(
    _ settings: ServerSettings = ServerSettings(),
    answer: @escaping @Sendable (Request) throws -> Response? = { _ in nil },
    respond: @escaping @Sendable (Request) async throws -> Response = { _ in .text("later") },
    _ body: @escaping @Sendable @concurrent (Server, Events) async throws -> Void
) async throws {
    let loop = try EventLoop(name: "test")
    defer { loop.stop() }
    let events = Events()
    let handler = Handler(loop: loop, answer: answer, respond: respond)
    let server = try await Server.start(
        at: Endpoint(host: "127.0.0.1", port: 0), settings: settings, handler: handler, on: loop
    ) { events.add($0) }
    do {
        try await DedicatedThread.run { try await body(server, events) }
    } catch {
        await server.stop(within: .zero)
        throw error
    }
    await server.stop(within: .seconds(1))
}

extension AlignedBuffer {
    var bytes: [UInt8] {
        withBytes { span in unsafe span.withUnsafeBytes { unsafe Array($0) } }
    }
}

/// Test data whose bytes depend on their offset.
func pattern(_ count: Int) -> [UInt8] {
    (0..<count).map { UInt8(truncatingIfNeeded: $0 ^ ($0 >> 8) ^ ($0 >> 16)) }
}

/// Compares two large bodies. `==` inside `#expect` would spend hours computing their difference.
func areEqual(_ left: [UInt8], _ right: [UInt8]) -> Bool {
    left == right
}

extension ServerSettings {
    static func changed(_ change: (inout ServerSettings) -> Void) -> ServerSettings {
        var settings = ServerSettings()
        change(&settings)
        return settings
    }
}
