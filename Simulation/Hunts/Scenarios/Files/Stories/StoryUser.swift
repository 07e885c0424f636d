internal import Cluster
internal import Control
internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import StorageMachines
internal import VirtualWorld
internal import World

/// A caller with two accounts, whose drives nobody else uses. It plays one `FileStory` after the
/// other, and sends their requests through any running gateway.
///
/// 1. A request is retried with the same key until it succeeds or gets a final refusal.
/// 2. An attempt ends with its answer or with its gateway. Only its commands can outlive it.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class StoryUser: SimulatedCaller, @unchecked Sendable {
    typealias Body<Answer> = @Sendable (Files, Caller) async throws -> Answer

    let name: String
    var isStopping = false
    private(set) var answeredCount = 0
    private(set) var longestWait: Duration = .zero
    private(set) var flaw: String?
    private(set) var isIdle = true
    private(set) var pendingText = ""

    let cluster: SimulatedCluster
    let storage: SimulatedStorageNodes
    let plan: Plan
    let lane: any Lane
    let accounts: [Caller]
    var random: SeededGenerator
    /// The latest contents. Stories use them again, when their chunks may be marked for deletion.
    var samples: [Sample] = []
    /// The end of the latest interruption. A request's wait counts only from then on.
    var interruptedUntil = Instant(nanoseconds: 0)
    private let number: Int
    private let machine: Machine
    private var attemptCount = 0
    /// The attempts that found no gateway, or whose gateway died.
    private var lostAttemptCount = 0

    /// The last user only sends slow uploads, which cost few events.
    static let count = 3

    var simulator: Simulator { cluster.simulator }
    var shards: ShardChecker { cluster.record.shards }
    var timeLeft: Duration { max(.zero, Instant(nanoseconds: 0) + plan.stopAt - simulator.now) }
    var hasBegun: Bool { answeredCount > 0 }

    init(
        _ number: Int, of plan: Plan, _ cluster: SimulatedCluster, _ storage: SimulatedStorageNodes
    ) {
        self.number = number
        self.plan = plan
        self.cluster = cluster
        self.storage = storage
        name = "story user \(number)"
        random = cluster.simulator.draws(for: name)
        machine = Machine(name: "u\(number)", simulator: cluster.simulator)
        lane = machine.boot { _ in }.makeLane("stories", mayBlock: false)
        var quotas = cluster.simulator.draws(for: "quotas of \(name)")
        accounts = Self.drives(cluster.record.shards)[(2 * number)...].prefix(2).map { drive in
            let account = SharedWithMeDrives.account(ofDrive: drive)
            return Caller(
                account: AccountID(rawValue: account), name: SimulatedAccounts.name(of: account),
                drive: DriveID(rawValue: drive), quota: quotas.chance(0.1) ? 80_000 : 20 << 20,
                rewindTime: cluster.record.shards.rewindTime)
        }
    }

    static func all(of plan: Plan, _ cluster: SimulatedCluster) -> [StoryUser] {
        guard !plan.hasSync, let storage = cluster.files else { return [] }
        return (0..<count).map { StoryUser($0, of: plan, cluster, storage) }
    }

    /// The drives of all story users. A user's two drives are in different slots, if there are two.
    static func drives(_ shards: ShardChecker) -> [UInt64] {
        let slots = shards.homes.keys.sorted()
        return (0..<2 * count).map {
            HashSlots.firstDrive(of: slots[$0 % slots.count]) | UInt64(0x100 + $0)
        }
    }

    func begin() {
        isIdle = false
        // Each seed leaves out some steps, so that it repeats the others more often.
        var drawn = FileStory.Step.brisk.filter { _ in random.chance(0.6) }
        if plan.hasParts { drawn += repeatElement(FileStory.Step.ofParts, count: 8).joined() }
        let steps = number == Self.count - 1 ? [.slowSave] : drawn + [.save]
        lane.run { [self] in
            Task(executorPreference: lane) { await self.play(steps) }
        }
    }

    func end() { machine.kill() }

    private func play(_ steps: [FileStory.Step]) async {
        var count = 0
        while !isStopping, flaw == nil, shards.flaw == nil {
            count += 1
            do { try await FileStory("story \(count)", of: self).play(steps) } catch {
                if !(error is FileStory.Undecided), shards.flaw == nil {
                    flaw = "\(name), story \(count): \(error)"
                }
                simulator.note("\(name): story \(count) ends: \(error)")
            }
            // Stories cost most of a run's time, and find most while there are faults.
            await pause(
                upTo: min(timeLeft, .seconds(cluster.healedAt == nil ? 1 : 5)) + .milliseconds(50))
        }
        isIdle = true
    }

    func pause(upTo duration: Duration) async {
        await lane.sleep(random.duration(in: .zero...duration))
    }

    /// Runs requests that use a tree from an earlier request.
    func usingTree<Answer>(_ body: () async throws -> Answer) async rethrows -> Answer {
        let before = lostAttemptCount
        defer { if lostAttemptCount > before { storage.strandedTreeCount += 1 } }
        return try await body()
    }

    func count(_ event: String) { storage.storyCounts[event, default: 0] += 1 }

    // MARK: Requests

    /// Sends a request until it has a final answer (invariant 1).
    func send<Answer: Sendable>(
        _ key: String, as account: Int, in story: FileStory, _ body: @escaping Body<Answer>
    ) async throws -> Result<Answer, ServiceError> {
        await pause(upTo: .milliseconds(cluster.isPaused ? 500 : 1))
        guard !isStopping else { throw FileStory.Undecided("the run ends") }
        let calledAt = simulator.now
        defer {
            answeredCount += 1
            if let healedAt = cluster.healedAt {
                let start = max(calledAt, healedAt, interruptedUntil, storage.degradedUntil)
                longestWait = max(longestWait, simulator.now - min(start, simulator.now))
            }
        }
        while true {
            pendingText = "\(name) waits for \(key)"
            let timeout = random.chance(0.12) ? 1 << Int.random(in: 1...5, using: &random) : nil
            let call = timeout.map { Int.random(in: 0..<$0, using: &random) }
            let clock = call.map { TimeoutClock(at: $0, story) }
            switch await attempt(key, as: account, story, clock, body) {
            case .success(let answer)?:
                simulator.annotate("\(name): \(key) is done", calledAt: calledAt)
                return .success(answer)
            case .failure(let error)?:
                if error is FileStory.Flaw { throw error }
                storage.noteFailure(error)
                simulator.note("\(name): \(key): \(error)")
                if let refusal = Self.refusal(in: error) { return .failure(refusal) }
            case nil: lostAttemptCount += 1
            }
            story.hasRetried = true
            await lane.sleep(.milliseconds(clock?.hasFired == true ? 20 : 200))
        }
    }

    /// Returns the error as a final refusal, or nil if a retry may succeed.
    static func refusal(in error: any Error) -> ServiceError? {
        guard let refusal = ServiceError(error) else { return nil }
        let isTemporary = [.unavailable, .tooManyRequests, .storageFull].contains(refusal.kind)
        return isTemporary && refusal.code != "too_many_uploads" ? nil : refusal
    }

    /// Returns nil if no gateway runs, or if the gateway dies.
    private func attempt<Answer: Sendable>(
        _ key: String, as account: Int, _ story: FileStory, _ clock: TimeoutClock?,
        _ body: @escaping Body<Answer>
    ) async -> Result<Answer, any Error>? {
        let gateways = storage.gateways.sorted { $0.key < $1.key }.map(\.value)
        guard let gateway = gateways.randomElement(using: &random) else { return nil }
        attemptCount += 1
        // A unique device number makes each command's bytes unique, so checkers can tell commands
        // apart.
        let device = UInt64(0x100 + number) << 32 | UInt64(attemptCount)
        let known = account == FileStory.guest ? nil : accounts[account]
        if let known, random.chance(0.1) { occupyMemory(of: gateway, known) }
        if random.chance(0.01) { delayStorage(of: gateway) }
        return await withCheckedContinuation { continuation in
            let reply = Reply(continuation)
            gateway.run { gateway in
                var files = gateway.files
                files.settings = story.settings
                if let clock { files.clock = clock.wrapping(files.clock) }
                do {
                    var caller =
                        if let known { known } else {
                            try await gateway.guest(with: story.linkCode)
                        }
                    caller.device = device
                    caller.request = gateway.authenticator.idempotencyKey(
                        key, content: [], for: caller)
                    reply.resume(.success(try await body(files, caller)))
                } catch { reply.resume(.failure(error)) }
            }
            watch(gateway, reply)
        }
    }

    private func watch<Answer>(_ gateway: FileGateway, _ reply: Reply<Answer>) {
        simulator.schedule(after: .milliseconds(300)) { [self] in
            guard reply.continuation != nil else { return }
            if gateway.process.endedAt == nil { watch(gateway, reply) } else { reply.resume(nil) }
        }
    }

    /// `@unchecked Sendable`: the whole simulation runs on one thread.
    private final class Reply<Answer: Sendable>: @unchecked Sendable {
        private(set) var continuation: CheckedContinuation<Result<Answer, any Error>?, Never>?

        init(_ continuation: CheckedContinuation<Result<Answer, any Error>?, Never>) {
            self.continuation = continuation
        }

        func resume(_ result: Result<Answer, any Error>?) {
            continuation.take()?.resume(returning: result)
        }
    }

    // MARK: Faults that are aimed at a request

    /// Takes nearly all of the caller's memory for a moment, as its other transfers would.
    private func occupyMemory(of gateway: FileGateway, _ caller: Caller) {
        let memory = gateway.authenticator.admission.memory
        let left = 4_096 * Int.random(in: 0...6, using: &random)
        let lease = memory.tryAcquire(memory.limits.perClient - left, for: caller.client)
        simulator.schedule(after: random.duration(in: .zero...(.milliseconds(60)))) {
            lease?.release()
        }
    }

    /// Cuts the gateway off from most storage nodes for a moment, so that commands overtake chunks.
    private func delayStorage(of gateway: FileGateway) {
        guard !plan.faults.isEmpty, cluster.healedAt == nil else { return }
        let (network, source) = (cluster.network, gateway.process.machine.name)
        let targets = storage.machines.numbers.shuffled(using: &random).dropFirst().map { "s\($0)" }
        for target in targets { network.cut(from: source, to: target) }
        simulator.schedule(after: .milliseconds(100)) {
            for target in targets { network.heal(from: source, to: target) }
        }
    }
}

/// Makes one call of a request time out, by giving it a deadline that has passed. The call is still
/// sent, so a command takes effect although its answer is lost.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
private final class TimeoutClock: Clock, @unchecked Sendable {
    private let story: FileStory
    private var readingsLeft: Int
    private var base: (any Clock)?

    var hasFired: Bool { readingsLeft < 0 }

    init(at reading: Int, _ story: FileStory) {
        self.story = story
        readingsLeft = reading
    }

    func wrapping(_ clock: any Clock) -> any Clock {
        base = clock
        return self
    }

    func now() -> Instant {
        let now = base?.now() ?? Instant(nanoseconds: 0)
        readingsLeft -= 1
        guard readingsLeft == -1 else { return now }
        // The request may ignore the failure, as it does that of a cleanup.
        story.hasRetried = true
        story.user.count("call timed out")
        let timeout = UInt64(story.settings.answerTime.nanoseconds)
        return Instant(nanoseconds: max(now.nanoseconds, timeout) - timeout)
    }

    func wallTime() -> WallTime { base?.wallTime() ?? WallTime(nanosecondsSince1970: 0) }
}

extension SimulatedStorageNodes {
    /// Checks that the gateways have got back all memory that they admitted. A write to a slow
    /// replica keeps its buffer until its timeout.
    var memoryFlaw: CheckFailure? {
        var flaw: String?
        for _ in 0..<6 {
            flaw =
                gateways.sorted { $0.key < $1.key }.lazy.compactMap { node, gateway in
                    let held = gateway.authenticator.admission.memory.usage.held
                    let (treeCount, rest) = held.quotientAndRemainder(dividingBy: 64 << 10)
                    return rest == 0 && treeCount <= self.strandedTreeCount
                        ? nil : "the idle gateway of node \(node) holds \(held) bytes"
                }.first
            if flaw == nil { break }
            machines.simulator.run(for: .seconds(1))
        }
        return flaw.map { CheckFailure(.invariant, $0) }
    }
}
