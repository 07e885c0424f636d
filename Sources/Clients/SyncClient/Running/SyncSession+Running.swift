internal import Glibc
package import JSON
internal import Platform
package import Sync

extension SyncSession {
    /// Runs the engine, with output and the control socket, until a signal or `engine.stop()`.
    /// `answer` may answer requests of its own, and returns nil for the others.
    package func watch(
        _ engine: SyncEngine,
        answer: @escaping @Sendable (JSONValue) async throws -> JSONValue? = { _ in nil }
    ) async throws {
        try state.serve { request in
            if let answer = try await answer(request) { return answer }
            return try await self.answer(request, with: engine)
        }
        try EventLoop(name: "remote-path", mayBlock: true).run {
            while true {
                // The engine's first requests should get the connection that is open already.
                usleep(500_000)
                self.locateRemote()
                sleep(600)
            }
        }
        _ = try await run(engine, isWatching: true) {
            await engine.watch()
            return await engine.status
        }
    }

    /// Carries out `command`, and then syncs until nothing is left to do. With `syncsFirst`, it
    /// syncs before the command too.
    func runOnce(_ engine: SyncEngine, after command: SyncCommand? = nil, syncsFirst: Bool = false)
        async throws -> SyncStatus
    {
        if syncsFirst { _ = try await onLane { await engine.runOnce() } }
        if let command { try await onLane { try await engine.perform(command) } }
        try state.serve { request in
            guard request["command"]?.string == "status" else {
                throw SyncClientError(
                    "\(self.path) is being synced once; wait until that has ended, or interrupt it")
            }
            // A client that waits is released by the end of this process.
            while request["wait"]?.boolean == true { try await Task.sleep(for: .seconds(3600)) }
            let status = try await self.onLane { await engine.status }
            return StatusReport(status, of: self.pairing, isRunning: true).json
        }
        guard let status = try await run(engine, isWatching: false, { await engine.runOnce() })
        else {
            throw SyncClientError("interrupted; the next run continues from here")
        }
        if status.state == .idle { try await onLane { self.locateRemote() } }
        return status
    }

    /// Prints the outcome of a single run, which names each conflicted copy only once.
    func finish(_ status: SyncStatus) throws {
        let path = state.path + "/announced-conflicts"
        let known = Set(
            ((try? SmallFile.text(at: path)) ?? "").split(separator: "\n").map(String.init))
        let current = Set(status.conflicts.map { shortDigest(of: $0.copy) })
        if current != known {
            try? SmallFile.write(current.sorted().joined(separator: "\n"), to: path)
        }
        try output.finish(status) { known.contains(shortDigest(of: $0.copy)) }
    }

    /// Runs `work` on the lane of the engine.
    package func onLane<Result: Sendable>(
        _ work: @escaping @Sendable () async throws -> Result
    ) async throws -> Result {
        try await Task(executorPreference: lane) { try await work() }.value
    }

    private func answer(_ request: JSONValue, with engine: SyncEngine) async throws -> JSONValue {
        let status = try await onLane {
            if request["command"]?.string != "status" {
                try await engine.perform(SyncCommand(request))
            }
            let waits = request["wait"]?.boolean == true
            return waits ? await engine.waitUntilSettled() : await engine.status
        }
        return StatusReport(status, of: pairing, isRunning: true).json
    }

    private enum Event: Sendable {
        case finished(SyncStatus)
        case signal, timeout
    }

    /// Returns nil after a signal. An engine that doesn't stop in time, or before a second signal,
    /// is abandoned: it tolerates a kill at any step.
    private func run(
        _ engine: SyncEngine, isWatching: Bool, _ work: @escaping @Sendable () async -> SyncStatus
    ) async throws -> SyncStatus? {
        let (events, queue) = AsyncStream.makeStream(
            of: Event.self, bufferingPolicy: .bufferingOldest(8))
        try Self.onSignal { queue.yield(.signal) }
        output.start(isWatching: isWatching)
        let desktop = isWatching ? try DesktopNotifier.start(for: self) : nil
        let tasks = [
            Task(executorPreference: lane) { _ = queue.yield(.finished(await work())) },
            Task(executorPreference: lane) { [output, server] in
                while !Task.isCancelled {
                    // The status of a huge backlog is slow to make, and the engine waits for it.
                    let time = await ContinuousClock().measure {
                        let status = await engine.status
                        let inFlight = (server as? LoginFollowingServer)?.inFlightByteCount ?? 0
                        output.show(status, inFlightByteCount: inFlight)
                        desktop?.yield(status)
                    }
                    let pause = max(output.refreshInterval, min(time * 20, .seconds(5)))
                    try? await Task.sleep(for: pause)
                }
            },
        ]
        defer {
            tasks[1].cancel()
            output.end()
            desktop?.finish()
        }
        var isStopping = false
        for await event in events {
            if case .finished(let status) = event, !isStopping { return status }
            guard case .signal = event, !isStopping else { break }
            isStopping = true
            Task(executorPreference: lane) { await engine.stop() }
            Task {
                try await Task.sleep(for: .seconds(2))
                queue.yield(.timeout)
            }
        }
        return nil
    }

    /// Calls `handler` for SIGTERM, SIGINT and SIGHUP. Under `nohup`, SIGHUP stays ignored.
    private static func onSignal(_ handler: @escaping @Sendable () -> Void) throws {
        var hangUp = sigaction()
        unsafe sigaction(SIGHUP, nil, &hangUp)
        let ignoresHangUp = unsafe hangUp.__sigaction_handler.sa_handler != nil
        Signals.hold()
        try EventLoop(name: "signals", mayBlock: true).run {
            while true {
                if Signals.next() == .stop || !ignoresHangUp { handler() }
            }
        }
    }
}

extension SyncCommand {
    /// The command as a request on the control socket.
    func request(waits: Bool) -> JSONValue {
        let (name, path) =
            switch self {
            case .pause: ("pause", "")
            case .resume: ("resume", "")
            case .confirm: ("confirm", "")
            case .rejoin: ("rejoin", "")
            case .upload(let path): ("upload", path)
            case .revert(let path): ("revert", path)
            case .exclude(let path): ("exclude", path)
            case .include(let path): ("include", path)
            case .resolveConflict(let copy, let keepsCopy):
                (keepsCopy ? "keep_copy" : "keep_original", copy)
            }
        return object([
            ("command", .string(name)), ("path", .string(path)), ("wait", .boolean(waits)),
        ])
    }

    init(_ request: JSONValue) throws {
        let path = request["path"]?.string ?? ""
        switch request["command"]?.string {
        case "pause": self = .pause
        case "resume": self = .resume
        case "confirm": self = .confirm
        case "rejoin": self = .rejoin
        case "upload": self = .upload(path: path)
        case "revert": self = .revert(path: path)
        case "exclude": self = .exclude(path: path)
        case "include": self = .include(path: path)
        case "keep_copy": self = .resolveConflict(copy: path, keepsCopy: true)
        case "keep_original": self = .resolveConflict(copy: path, keepsCopy: false)
        default: throw SyncClientError("the running client doesn't know this command")
        }
    }
}
