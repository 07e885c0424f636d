package import Platform
internal import Requests
package import Schema
package import World

/// Sends requests over a connection to one of a cluster's nodes, and switches nodes if that
/// connection fails. `GroupClient` decides what is sent and when. This type manages the
/// connections.
///
/// 1. If a node hasn't admitted the client after `attemptDelay`, the next node is tried in
///    parallel. The first to admit the client is used. So a machine without power costs only that
///    delay.
/// 2. If no node can be reached, and none ever was, requests fail at once. Otherwise the nodes are
///    retried until the request's deadline.
/// 3. The client switches nodes if an answer is due and the node is silent for `silenceMax`. That
///    time doubles with each such switch, so a request that is slow on every node can finish.
package actor ClusterClient {
    private struct ConnectAttempts {
        /// How many node addresses were tried, starting at the index `place`.
        var triedCount = 0
        var runners: [Connection] = []
        var lost: [ClientError.Attempt] = []
    }

    private let loop: any Lane
    private let network: any MessageNetwork
    private let addresses: [Endpoint]
    private let secret: AccountSecret?
    private let expected: PeerName?
    private let isRecovering: Bool
    private let timeout: Duration
    private let silenceMax: Duration
    /// The message size limit between a client and a node. An answer may contain a chunk.
    package static let byteCountMessageMax = 4 << 20 + 64 << 10
    /// The delay before the next node is tried in parallel: a quarter of a second, as RFC 8305
    /// recommends between the addresses of one name.
    package static let attemptDelay = Duration.milliseconds(250)

    private var requests: GroupClient
    private var effects = GroupClient.Effects()
    private var callers: [UInt64: CheckedContinuation<ClientAnswerBody, Never>] = [:]
    private var callerLast: UInt64 = 0
    private var requestTimer: (any LaneTimer)?
    /// The time that `requestTimer` is armed for.
    private var requestDue: Duration?

    /// The index in `addresses` of the current node, or of the node to try first.
    private var place = 0
    /// The open connection, if any.
    private var connection: Connection?
    private var race: ConnectAttempts?
    /// The reason why there is no connection.
    private var connectError: ClientError?
    private var wasOpen = false
    /// How many silent nodes the client has left since a request last ended.
    private var silenceCount = 0
    private var silenceTimer: (any LaneTimer)?
    private var raceTimer: (any LaneTimer)?
    private var isClosed = false
    /// The cluster id of the node that answered last.
    package private(set) var cluster: FixedBytes<16>?

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe loop.asUnownedSerialExecutor()
    }

    /// Creates a client, which connects on its first request. `isRecovering` is for an operator of
    /// a cluster without a quorum: a node then checks the token against its local data, for
    /// recovery only. With `expected`, only that node is sent the token.
    package init(
        _ addresses: [Endpoint], token: AccessToken, expecting expected: PeerName? = nil,
        timeout: Duration = .seconds(10), silenceMax: Duration = .seconds(2),
        isRecovering: Bool = false, on loop: EventLoop
    ) throws(TLSError) {
        self.init(
            addresses, secret: token.accountSecret, expecting: expected, timeout: timeout,
            silenceMax: silenceMax, isRecovering: isRecovering,
            via: try Dialer(pinning: token.authority, on: loop))
    }

    /// Without a secret, the client can send only the requests that nodes make.
    package init(
        _ addresses: [Endpoint], secret: AccountSecret?, expecting expected: PeerName? = nil,
        timeout: Duration = .seconds(10), silenceMax: Duration = .seconds(2),
        isRecovering: Bool = false, via dialer: Dialer
    ) {
        precondition(!addresses.isEmpty)
        self.addresses = addresses
        self.expected = expected
        self.timeout = timeout
        self.silenceMax = silenceMax
        self.isRecovering = isRecovering
        loop = dialer.lane
        network = dialer.network
        self.secret = secret
        var settings = GroupClient.Settings()
        settings.needsLinks = true
        // A client uses few groups, but may have any number of callers.
        settings.requestCountMax = 1 << 17
        settings.answerMax = max(settings.answerMax, silenceMax)
        requests = GroupClient(
            settings, slots: SlotMap { _ in 1 }, seed: dialer.random.next())
    }

    /// Closes the client. It can't be used afterwards.
    package func close() {
        step(.end(.notDone(.cancelled, "the client was closed")))
        isClosed = true
        connection?.close()
        for runner in race?.runners ?? [] { runner.abort() }
        (requestTimer, silenceTimer, raceTimer) = (nil, nil, nil)
    }

    package var isConnected: Bool { connection != nil }

    /// The number of retries so far.
    package var retryCount: Int { requests.retryCount }

    // MARK: Requests

    /// Runs a command once, even if nodes or connections fail meanwhile.
    package func command(
        _ group: UInt64, _ operation: [UInt8], trace: RequestTrace? = nil
    ) async throws -> [UInt8] {
        try bytes(await ask(.command(operation, trace: trace), to: .group(group)))
    }

    /// A linearizable read.
    package func read(_ group: UInt64, _ query: [UInt8]) async throws -> [UInt8] {
        try bytes(await ask(.read(query), to: .group(group)))
    }

    /// A read that returns when the answer differs from `known`, or after a short wait. Only writes
    /// to the row at `key` end the wait early.
    package func read(
        _ group: UInt64, _ query: [UInt8], unlike known: [UInt8], waitingFor key: [UInt8]
    ) async throws -> [UInt8] {
        // A node is silent during a long poll, so keep the poll short enough that the node isn't
        // taken for dead.
        let patience = silenceMax / 4
        let wait = ClientWait(
            key: key, known: known, milliseconds: UInt32(patience / .milliseconds(1)))
        return try bytes(await ask(.read(query, wait: wait), to: .group(group)))
    }

    /// Sends a request that is safe to repeat.
    package func ask(_ body: ClientRequestBody) async throws -> ClientAnswerBody {
        try await ask(.other(body), to: .node)
    }

    private func bytes(_ answer: ClientAnswerBody) throws -> [UInt8] {
        guard case .done(let done) = answer else { throw ClientError.malformed(addresses[place]) }
        return done.answer
    }

    /// Prefers the loop as task executor. Otherwise the task would resume on the shared thread pool
    /// after each wait, where other work may delay it.
    private func ask(
        _ question: GroupClient.Question, to target: GroupClient.Target
    ) async throws -> ClientAnswerBody {
        try await withTaskExecutorPreference(loop) { try await askOnLoop(question, target) }
    }

    private func askOnLoop(
        _ question: GroupClient.Question, _ target: GroupClient.Target
    ) async throws -> ClientAnswerBody {
        let deadline = now + timeout
        callerLast += 1
        let caller = callerLast
        let answer = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                callers[caller] = continuation
                step(.ask(caller, GroupClient.Request(question, to: target, until: deadline)))
            }
        } onCancel: {
            loop.run { [self] in assumeIsolated { $0.step(.cancel(caller)) } }
        }
        guard case .refused(let failure) = answer else { return answer }
        try Task.checkCancellation()
        if let connectError, failure.outcome == .notDone { throw connectError }
        throw now < deadline
            ? ClientError.refused(failure) : ClientError.timedOut(after: timeout, last: failure)
    }

    private var now: Duration { loop.clock.now() - Instant(nanoseconds: 0) }

    private func step(_ input: GroupClient.Input) {
        // Move the pending effects to a local variable first, because closing a connection
        // re-enters this method.
        var effects = GroupClient.Effects()
        swap(&effects, &self.effects)
        requests.step(input, at: now, into: &effects)
        for send in effects.sends { connection?.send(send.request) }
        for answer in effects.answers {
            callers.removeValue(forKey: answer.caller)?.resume(returning: answer.body)
        }
        if !effects.answers.isEmpty { silenceCount = 0 }
        if !effects.nodesLeft.isEmpty { connection?.abort() }
        if !effects.nodesWanted.isEmpty, race == nil, !isClosed { beginRace() }
        effects.removeAll()
        self.effects = effects
        armRequestTimer()
    }

    private func armRequestTimer() {
        let due = requests.dueAt
        guard due != requestDue, !isClosed else { return }
        requestDue = due
        guard let due else { return }
        if requestTimer == nil {
            requestTimer = loop.makeTimer { [weak self] in
                self?.assumeIsolated { client in
                    client.requestDue = nil
                    client.step(.timePassed)
                }
            }
        }
        requestTimer?.arm(after: due - now)
    }

    // MARK: Connecting

    private func beginRace() {
        if silenceTimer == nil {
            silenceTimer = loop.makeTimer { [weak self] in
                self?.assumeIsolated { $0.checkForSilence() }
            }
            raceTimer = loop.makeTimer { [weak self] in self?.assumeIsolated { $0.tryNext() } }
            silenceTimer?.arm(after: silenceMax / 8)
        }
        race = ConnectAttempts()
        tryNext()
    }

    /// Starts connecting to the next node's address. When none is left, pending attempts may still
    /// succeed.
    private func tryNext() {
        guard let triedCount = race?.triedCount, triedCount < addresses.count, !isClosed else {
            return
        }
        race?.triedCount += 1
        let runner = Connection(
            to: addresses[(place + triedCount) % addresses.count], expecting: expected,
            over: network, secret: secret, isRecovering: isRecovering,
            deadline: loop.clock.now() + silenceMax + silenceMax, on: loop,
            opened: { [self] connection, result in
                assumeIsolated { $0.opened(connection, result) }
            },
            answered: { [self] answer in
                assumeIsolated { $0.step(.answered(ticket: answer.ticket, answer.body)) }
            },
            ended: { [self] connection, reason in
                assumeIsolated { $0.ended(connection, reason) }
            })
        race?.runners.append(runner)
        raceTimer?.arm(after: Self.attemptDelay)
    }

    private func opened(_ runner: Connection, _ result: Result<ClientAccepted, ClientError>) {
        guard race?.runners.contains(where: { $0 === runner }) == true else { return }
        switch result {
        case .success(let accepted):
            cluster = accepted.cluster
            connection = runner
            wasOpen = true
            connectError = nil
            place = addresses.firstIndex(of: runner.endpoint) ?? place
            endRace()
            step(.linked(node: 0))
        // This node refused the client, but keep trying the others, because they may be more up to
        // date.
        case .failure(.refused(let failure)) where failure.remedy != .none: lose(runner, failure)
        case .failure(let error): fail(error, isFinal: true)
        }
    }

    private func lose(_ runner: Connection, _ failure: Failure) {
        race?.runners.removeAll { $0 === runner }
        race?.lost.append(ClientError.Attempt(at: runner.endpoint, failure))
        tryNext()
        guard let race, race.runners.isEmpty else { return }
        place = (place + 1) % addresses.count
        // Invariant 2: requests fail at once if no node was ever reachable.
        fail(
            .unreachable(race.lost),
            isFinal: !wasOpen && !race.lost.contains(where: \.isAnswered))
    }

    private func fail(_ error: ClientError, isFinal: Bool) {
        connectError = error
        endRace()
        step(.notLinked(node: 0, .notDone(isFinal ? .unreachable : .notNow, "\(error)")))
    }

    private func endRace() {
        let runners = race?.runners ?? []
        race = nil
        raceTimer?.disarm()
        for runner in runners where runner !== connection { runner.abort() }
    }

    private func ended(_ connection: Connection, _ reason: String) {
        if race?.runners.contains(where: { $0 === connection }) == true {
            return lose(connection, .notDone(.unreachable, reason))
        }
        guard connection === self.connection else { return }
        self.connection = nil
        place = (place + 1) % addresses.count
        step(.lost(node: 0, reason: reason))
    }

    /// Disconnects from a node that has been silent for too long.
    private func checkForSilence() {
        let now = loop.clock.now()
        if let connection, let owed = requests.owedSince {
            let since = max(Instant(nanoseconds: 0) + owed, connection.heard)
            let patience = silenceMax * (1 << min(silenceCount, 3))
            if now - since >= patience {
                silenceCount += 1
                connection.abort(because: .timedOut(after: patience))
            }
        }
        for runner in race?.runners ?? [] where runner.deadline <= now {
            runner.abort(because: .timedOut(after: silenceMax + silenceMax))
        }
        silenceTimer?.arm(after: silenceMax / 8)
    }
}

extension AccessToken {
    package var accountSecret: AccountSecret? {
        guard kind == .admin else { return nil }
        return AccountSecret(account: account, secret: FixedBytes(array: secret))
    }
}
