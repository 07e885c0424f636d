internal import Assembly
internal import Files
internal import Identity
internal import VirtualWorld
internal import World

/// A caller with two accounts, whose drives nobody else uses. It plays one `FileStory` after the
/// other, and sends their requests through any running gateway.
///
/// 1. A request is retried with the same key until it succeeds or gets a final refusal.
/// 2. An attempt ends with its answer or with its gateway. Only its commands can outlive it.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class StoryUser: @unchecked Sendable {
    typealias Body<Answer> = @Sendable (Files, Caller) async throws -> Answer

    let name: String
    let office: Office
    private(set) var accounts: [Person] = []
    var random: SeededGenerator
    /// The latest contents. Stories use them again, when their chunks may be marked for deletion.
    var samples: [Sample] = []
    private let number: Int
    private let end: Instant
    /// The attempts that found no gateway, or whose gateway died.
    private var lostAttemptCount = 0

    /// The last user only sends slow uploads, which cost few events.
    static let count = 3

    var cluster: ServerCluster { office.cluster }
    var lane: any Lane { cluster.lane }
    var simulator: Simulator { cluster.simulator }
    var shards: ShardChecker { cluster.shards }
    var timeLeft: Duration { max(.zero, end - simulator.now) }

    init(_ number: Int, in office: Office, workingFor time: Duration) async throws {
        (self.number, self.office, name, end) = (
            number, office, "story user \(number)", office.now + time
        )
        random = office.cluster.simulator.draws(for: name)
        for side in ["a", "b"] {
            let quota: UInt64 = random.chance(0.1) ? 80_000 : 20 << 20
            accounts.append(
                try await office.createOtherAccount("story\(number)\(side)", quota: quota))
        }
    }

    @Sendable func run() async {
        // Each seed leaves out some steps, so that it repeats the others more often.
        var drawn = FileStory.Step.brisk.filter { _ in random.chance(0.6) }
        if simulator.seed % 4 == 3 {
            drawn += repeatElement(FileStory.Step.ofParts, count: 8).joined()
        }
        let steps = number == Self.count - 1 ? [.slowSave] : drawn + [.save]
        var count = 0
        while !office.isStopping {
            count += 1
            do { try await FileStory("story \(count)", of: self).play(steps) } catch {
                if !(error is FileStory.Undecided) {
                    cluster.fail(.data, "\(name), story \(count): \(error)")
                }
                simulator.note("\(name): story \(count) ends: \(error)")
            }
            // Stories cost most of a run's time, and find most while there are faults.
            await pause(
                upTo: min(timeLeft, .seconds(cluster.healed == nil ? 1 : 5)) + .milliseconds(50))
        }
    }

    func pause(upTo duration: Duration) async {
        await lane.sleep(random.duration(in: .zero...duration))
    }

    /// Runs requests that use a tree from an earlier request.
    func usingTree<Answer>(_ body: () async throws -> Answer) async rethrows -> Answer {
        let before = lostAttemptCount
        defer { if lostAttemptCount > before { office.strandedTreeCount += 1 } }
        return try await body()
    }

    func count(_ event: String) { cluster.count(event) }

    // MARK: Requests

    /// Sends a request until it has a final answer (invariant 1).
    func send<Answer: Sendable>(
        _ key: String, as account: Int, in story: FileStory, _ body: @escaping Body<Answer>
    ) async throws -> Result<Answer, ServiceError> {
        await pause(upTo: .milliseconds(1))
        guard !office.isStopping else { throw FileStory.Undecided("the run ends") }
        let calledAt = simulator.now
        while true {
            let timeout = random.chance(0.12) ? 1 << Int.random(in: 1...5, using: &random) : nil
            let call = timeout.map { Int.random(in: 0..<$0, using: &random) }
            let clock = call.map { TimeoutClock(at: $0, story) }
            do {
                let answer = try await attempt(key, as: account, story, clock, body)
                simulator.annotate("\(name): \(key) is done", calledAt: calledAt)
                return .success(answer)
            } catch  where !(error is FileStory.Flaw) {
                simulator.note("\(name): \(key): \(error)")
                if let refusal = Self.refusal(in: error) { return .failure(refusal) }
                if error is SimulatedServer.Down { lostAttemptCount += 1 }
                office.checkPatience(since: calledAt, error)
            }
            story.hasRetried = true
            await lane.sleep(.milliseconds(clock?.hasFired == true ? 20 : 200))
        }
    }

    /// Returns the error as a final refusal, or nil if a retry may succeed.
    static func refusal(in error: any Error) -> ServiceError? {
        guard let refusal = ServiceError(error) else { return nil }
        return refusal.isTransient && refusal.code != "too_many_uploads" ? nil : refusal
    }

    private func attempt<Answer: Sendable>(
        _ key: String, as account: Int, _ story: FileStory, _ clock: TimeoutClock?,
        _ body: @escaping Body<Answer>
    ) async throws -> Answer {
        try await office.attempt { [self] running in
            var files = running.services.files
            files.settings = story.settings
            if let clock { files.clock = clock.wrapping(files.clock) }
            guard account != FileStory.guest else {
                return try await body(
                    files, running.admit(link: story.linkCode, writes: true, key: key))
            }
            let caller = try await running.admit(accounts[account].token ?? "", key: key)
            if random.chance(0.1) { occupyMemory(of: running.services, caller) }
            return try await body(files, caller)
        }
    }

    /// Takes nearly all of the caller's memory for a moment, as its other transfers would.
    private func occupyMemory(of services: NodeServices, _ caller: Caller) {
        let memory = services.admission.memory
        let left = 4_096 * Int.random(in: 0...6, using: &random)
        let lease = memory.tryAcquire(memory.limits.perClient - left, for: caller.client)
        simulator.schedule(after: random.duration(in: .zero...(.milliseconds(60)))) {
            lease?.release()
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
