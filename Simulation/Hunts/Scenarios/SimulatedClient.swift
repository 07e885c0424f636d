internal import Histories
internal import Replication
internal import Requests
internal import Schema
internal import VirtualWorld
internal import World

/// A caller that works on a few keys of the groups, one request at a time, and records its
/// observations.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedClient: SimulatedCaller, @unchecked Sendable {
    typealias ObservedRegisterOperation = ObservedOperation<RegisterOperation>

    /// A key of a group.
    struct Key: Hashable, Comparable, CustomStringConvertible {
        let group: UInt64
        let number: Int

        var description: String { "key \(number) of group \(group)" }

        static func < (left: Key, right: Key) -> Bool {
            (left.group, left.number) < (right.group, right.number)
        }
    }

    private enum Action: CustomStringConvertible {
        case put(key: Key, Int)
        case compareAndSet(key: Key, from: Int, to: Int)
        case get(key: Key)
        /// Repeats a recent request.
        case again(AnsweredRequest)

        var description: String {
            switch self {
            case .put(let key, let value): "put \(value) at \(key)"
            case .compareAndSet(let key, let from, let to): "set \(key) from \(from) to \(to)"
            case .get(let key): "get \(key)"
            case .again(let done):
                "ask again for request \(done.command.number) of group \(done.command.group)"
            }
        }

        var group: UInt64 {
            switch self {
            case .put(let key, _), .compareAndSet(let key, _, _), .get(let key): key.group
            case .again(let done): done.command.group
            }
        }
    }

    /// A request that was answered.
    private struct AnsweredRequest {
        let command: ClientCommand
        let answer: [UInt8]
    }

    static let ballast = Array("ballast ".utf8)

    private(set) var history: [Key: [ObservedRegisterOperation]] = [:]
    /// Sessions may expire only in plans that allow it (`Plan.mayExpireSessions`).
    private let mayExpire: Bool
    private let keyCount: Int
    private let valueByteCount: Int
    private let number: Int
    private let requests: RequestTransport
    /// Each group's latest requests with their answers, including some that the session has
    /// forgotten.
    private var done: [UInt64: [AnsweredRequest]] = [:]
    /// The command that was sent last.
    private var command: ClientCommand?
    /// The highest request number of each session.
    private var numberHighest: [UInt64: UInt64] = [:]
    private var operationCount = 0
    private var unaudited: [Key] = []
    private var action: Action? { pending as? Action }
    private var lastSeen: [Key: Int] = [:]

    /// Callers count from 1. Number 0 is the auditor, which reads all keys at the end of a run.
    init(_ number: Int, of plan: Plan, cluster: SimulatedCluster) {
        let name = number == 0 ? "auditor" : "client \(number)"
        (self.number, keyCount, valueByteCount) = (number, plan.keyCount, plan.valueByteCount)
        mayExpire = number == 0 || plan.mayExpireSessions
        // The auditor loses no requests, because retries would take too long with many groups.
        requests = RequestTransport(for: name, in: cluster, lossProbability: number == 0 ? 0 : 0.02)
        super.init(name, operationCountMax: ([0] + plan.clients)[number], in: cluster)
        requests.whenSent = { [unowned self] in note(sent: $0) }
    }

    func audit() {
        unaudited = cluster.groupNumbers.flatMap { group in
            (0..<keyCount).map { Key(group: group, number: $0) }
        }
        next()
    }

    /// The auditor has many keys to read, and needn't pause for other callers.
    override var drawnPause: Duration { unaudited.isEmpty ? super.drawnPause : .zero }

    override func next() {
        if let key = unaudited.popLast() { return ask(.get(key: key)) }
        guard !isStopping, flaw == nil, operationCount < operationCountMax else { return }
        guard !cluster.isPaused else { return begin() }
        guard let group = cluster.groupNumbers.randomElement(using: &random) else {
            return begin()
        }
        if random.chance(0.02) { renewSession(with: group) }
        if random.chance(0.03), let done = done[group]?.randomElement(using: &random) {
            return ask(.again(done))
        }
        let key = Key(group: group, number: Int.random(in: 0..<keyCount, using: &random))
        operationCount += 1
        let value = number * 1_000_000 + operationCount
        switch Int.random(in: 0..<10, using: &random) {
        case 0..<4: ask(.put(key: key, value))
        case 4..<6: ask(.compareAndSet(key: key, from: lastSeen[key] ?? 0, to: value))
        default: ask(.get(key: key))
        }
    }

    private func ask(_ action: Action) {
        noteCall(action)
        let question: GroupClient.Question =
            switch action {
            case .get(let key):
                .read(encoded(MapQuery(question: .get(MapGet(key: Self.bytes(key.number))))))
            case .again(let done): .other(.command(done.command))
            case .put, .compareAndSet: .command(operation(of: action), trace: trace)
            }
        // Some callers give up early, and have to learn correctly whether the request may have had
        // an effect.
        let isHasty = number > 0 && cluster.healedAt == nil && random.chance(0.1)
        let patience =
            isHasty ? random.duration(in: .milliseconds(1)...(.seconds(3))) : .seconds(86_400)
        requests.ask(question, to: .group(action.group), patience: patience) { [self] in take($0) }
    }

    /// Half of the callers trace their requests.
    private var trace: RequestTrace? {
        guard number % 2 == 1 else { return nil }
        return RequestTrace(
            high: UInt64(number), low: calledAt.nanoseconds, span: UInt64(operationCount))
    }

    private func note(sent body: ClientRequestBody) {
        guard case .command(let command) = body else { return }
        self.command = command
        numberHighest[command.session] = max(
            command.number, numberHighest[command.session] ?? 0)
    }

    /// Renews the caller's session in the background, and ignores the answer.
    private func renewSession(with group: UInt64) {
        guard let command, command.group == group, let nodes = cluster.groups[group] else { return }
        nodes.randomElement(using: &random)?.host?.enter { [requests] in
            $0.renewSession(group, session: command.session, ticket: 0, client: requests)
        }
    }

    private func operation(of action: Action) -> [UInt8] {
        let steps: [MapStep]
        switch action {
        case .put(let key, let value):
            steps = [
                MapStep(
                    action: .put(MapPut(key: Self.bytes(key.number), value: self.value(value)))),
                // Also write a row that nobody reads, like most rows of a real state.
                MapStep(
                    action: .put(
                        MapPut(
                            key: Self.ballast + Self.bytes(value % 256), value: self.value(value)))),
            ]
        case .compareAndSet(let key, let from, let to):
            let name = Self.bytes(key.number)
            steps = [
                MapStep(action: .expect(MapExpect(key: name, value: value(from)))),
                MapStep(action: .put(MapPut(key: name, value: value(to)))),
            ]
        case .get, .again: return []
        }
        return encoded(MapTransaction(steps: steps))
    }

    private func take(_ answer: ClientAnswerBody) {
        guard let action, flaw == nil else { return }
        switch answer {
        case .done(let done):
            note(action, done.answer)
            answeredCount += 1
        case .refused(let failure):
            if let flaw = flaw(of: failure, to: action) {
                self.flaw = "\(name): \(action): \(flaw)"
            }
            // A command that the cluster reports as not executed is left out of the history. If it
            // was executed after all, a read finds a value that the history never wrote.
            if failure.outcome == .unknown { close() }
        default: flaw = "\(name): \(answer) in answer to \(action)"
        }
        noteAnswer("\(answer)")
    }

    /// Returns nil if this failure is allowed for the action.
    private func flaw(of failure: Failure, to action: Action) -> String? {
        switch (failure.reason, action) {
        case (.sessionExpired, _) where mayExpire, (_, _) where cluster.groups[action.group] == nil:
            return nil
        case (.halted, _) where cluster.traps.hasPoison: return nil
        case (.skipped, .put) where cluster.traps.hasPoison,
            (.skipped, .compareAndSet) where cluster.traps.hasPoison:
            return nil
        case (.answerForgotten, .again(let done)):
            let highest = numberHighest[done.command.session] ?? 0
            if done.command.number + Sessions.windowCount <= highest { return nil }
        default: if failure.remedy != .none { return nil }
        }
        return "\(failure)"
    }

    private func note(_ action: Action, _ bytes: [UInt8]) {
        switch action {
        case .again(let done):
            if bytes != done.answer { flaw = "\(name): \(action): another answer than the first" }
        case .get(let key):
            guard let pairs = decoded(MapPairs.self, bytes) else {
                flaw = "\(name): a get got \(bytes)"
                return
            }
            let value = pairs.pairs.first.flatMap { Int(String(decoding: $0.value, as: UTF8.self)) }
            lastSeen[key] = value
            see(key, .read(seen: value))
        case .put(let key, let value):
            guard decoded(MapOutcome.self, bytes)?.isDone == true else {
                flaw = "\(name): a put got \(bytes)"
                return
            }
            lastSeen[key] = value
            see(key, .write(value))
            remember(bytes)
        case .compareAndSet(let key, let from, let to):
            guard let outcome = decoded(MapOutcome.self, bytes) else {
                flaw = "\(name): a compare-and-set got \(bytes)"
                return
            }
            see(key, .compareAndSet(from: from, to: to, succeeded: outcome.isDone))
            remember(bytes)
        }
    }

    private func see(_ key: Key, _ operation: RegisterOperation, isAnswered: Bool = true) {
        history[key, default: []].append(
            ObservedRegisterOperation(
                operation, calledAt: calledAt.nanoseconds,
                answeredAt: isAnswered ? simulator.now.nanoseconds : nil))
    }

    private func remember(_ answer: [UInt8]) {
        guard let command else { return }
        done[command.group, default: []].append(AnsweredRequest(command: command, answer: answer))
        if let count = done[command.group]?.count, count > Self.doneCountMax {
            done[command.group]?.removeFirst()
        }
    }

    /// How many answered requests are kept for repeating: a few more than a session remembers.
    private static let doneCountMax = Int(Sessions.windowCount) + 16

    /// Adds the unanswered operation to the history.
    func close() {
        switch action {
        case .put(let key, let value): see(key, .write(value), isAnswered: false)
        case .compareAndSet(let key, let from, let to):
            see(key, .compareAndSet(from: from, to: to, succeeded: nil), isAnswered: false)
        case .get, .again, nil: break
        }
    }

    private static func bytes(_ number: Int) -> [UInt8] { Array(String(number).utf8) }

    /// Pads the number with leading zeros to the plan's value size.
    private func value(_ number: Int) -> [UInt8] {
        let digits = Self.bytes(number)
        return Array(repeating: UInt8(ascii: "0"), count: max(0, valueByteCount - digits.count))
            + digits
    }
}
