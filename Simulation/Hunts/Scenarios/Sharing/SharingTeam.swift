internal import Cluster
internal import DriveModel
internal import Files
internal import Identity
internal import KeyValue
internal import Schema
internal import VirtualWorld
internal import World

/// Four users, an administrator and the guests of their links, who share files with each other
/// through any running gateway. It checks what the file service adds to the drives: translation,
/// paging, the merging of drives, callers and retries.
///
/// 1. A team takes one step at a time, and retries each request with the same key until it is
///    answered. Nobody else uses its drives. So their models are the truth for each request.
/// 2. A change has exactly the effect that its intended operations have on the model, or is refused
///    for the same reason and has none. Its retries get the same answer, however late.
/// 3. The pages of a list add up to the expected list. A cursor works only for its caller.
/// 4. A request isn't judged if a drive changed meanwhile for another reason. An attempt that was
///    given up may still be applied.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SharingTeam: SimulatedCaller, @unchecked Sendable {
    /// The credentials of a request.
    struct Visitor: CustomStringConvertible {
        /// The account's number, or 0 for a guest.
        var account: UInt64
        var link: KnownLink?
        var isReadOnly = false
        var device: UInt64?

        var description: String { "account \(account)" + (link == nil ? "" : " with a link") }
    }

    /// A wrong answer, which ends the team's work.
    struct Flaw: Error {
        let text: String
    }

    typealias Request<Value> = (Files, Caller) async throws -> Value

    let name: String
    var isStopping = false
    private(set) var answeredCount = 0
    private(set) var longestWait: Duration = .zero
    /// How many answers of each kind were judged.
    var counts: [String: Int] = [:]
    var random: SeededGenerator
    var links: [KnownLink] = []
    var followers: [FeedFollower] = []
    /// The folders as each user has last walked them, by account and id.
    var knownFolders: [String: KnownFolder] = [:]
    /// The latest accepted changes, which are sent again later.
    var accepted: [AcceptedChange] = []
    /// The latest expiry that has passed. A gateway whose date is earlier gets no request.
    var expired: UInt64 = 0
    let directory: SharingDirectory
    let gateways: SharingGateways
    let lane: any Lane
    /// Whether the plan has no faults, so that answers are prompt.
    let isCalm: Bool
    let number: Int
    private let cluster: SimulatedCluster
    private let machine: Machine
    private let stepCount: Int
    private let hasTrees: Bool
    /// The probability that an attempt has almost no time.
    private let hasteProbability: Double
    private var found: String?
    private var pending: String?
    private var addressCount = 0

    init(_ number: Int, of plan: Plan, _ cluster: SimulatedCluster, _ gateways: SharingGateways) {
        (self.number, self.cluster, self.gateways) = (number, cluster, gateways)
        name = "team \(number)"
        random = cluster.simulator.draws(for: name)
        directory = gateways.directories[number]
        machine = Machine(name: name, simulator: cluster.simulator)
        lane = machine.boot { _ in }.makeLane("steps", mayBlock: false)
        hasteProbability = [0.1, 0.4, 0.7].randomElement(using: &random) ?? 0
        stepCount = plan.clients[number]
        hasTrees = plan.hasTrees
        isCalm = plan.faults.isEmpty && Plan.dice.allSatisfy { plan[keyPath: $0.path] == 0 }
    }

    /// The models stand still after a flaw of the drives, so later answers can't be judged.
    var flaw: String? { shards.flaw == nil ? found : nil }
    var isIdle: Bool { pending == nil }
    var hasBegun: Bool { answeredCount > 1 }
    var pendingText: String { "\(name) waits for \(pending ?? "nothing")" }
    var shards: ShardChecker { cluster.record.shards }
    var now: UInt64 { lane.clock.wallTime().stored }

    func begin() {
        lane.run { [self] in
            Task(executorPreference: lane) { [self] in
                do { try await work() } catch {
                    found = "\(name): \((error as? Flaw)?.text ?? "\(error)")"
                    cluster.simulator.note(found ?? "")
                }
                pending = nil
            }
        }
    }

    private func work() async throws {
        pending = "its shards"
        for group in cluster.groupNumbers {
            let open = DriveCommand(body: .openSlots(OpenSlots(first: UInt32(group), slotCount: 1)))
            _ = try await retry { gateway, deadline in
                try await gateway.groups.command(group: group, encoded(open), until: deadline)
            }
        }
        // Stored answers would expire when the shards' clocks first jump to the agreed date.
        try await waitForExpiry(now)
        let steps = Step.drawMix(&random)
        for count in 0..<stepCount where !isStopping {
            let step = count < Step.opening.count ? Step.opening[count] : pick(steps)
            pending = "the step \(step.rawValue)"
            cluster.simulator.note("\(name): \(step.rawValue)")
            try await take(step)
            if hasTrees, count >= Step.opening.count, chance(0.5) { try await takeTreeStep() }
            if gateways.hasSearch, chance(0.5) { try await searchContent() }
            pending = nil
            if count < Step.opening.count { continue }
            await lane.sleep(random.duration(in: .zero...(.milliseconds(isCalm ? 2 : 10))))
        }
    }

    // MARK: Drawing

    func chance(_ probability: Double) -> Bool { random.chance(probability) }
    func draw(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &random) }
    func pick<Element>(_ elements: [Element]) -> Element { elements[draw(0...elements.count - 1)] }
    func pickIfAny<Element>(_ elements: [Element]) -> Element? {
        elements.isEmpty ? nil : pick(elements)
    }

    /// Returns one of the values with this probability, and nil otherwise.
    func maybe<Value>(_ probability: Double, _ values: [Value]) -> Value? {
        chance(probability) ? pickIfAny(values) : nil
    }

    // MARK: Sending

    /// Returns an IP address that no request has used.
    func newAddress() -> String {
        addressCount += 1
        return "10.\(number).\(addressCount / 250).\(addressCount % 250)"
    }

    /// Calls a gateway until the result isn't a temporary failure. `body` gets a deadline, and
    /// `calls` gets each attempt.
    func retry<Value>(
        calls: ((SharingGateway.Call) -> Void)? = nil,
        _ body: @escaping (SharingGateway, Instant) async throws -> Value
    ) async throws -> Result<Value, ServiceError> {
        let calledAt = cluster.simulator.now
        for attempt in 0... {
            if attempt > 0 { await lane.sleep(.milliseconds(min(attempt * attempt, 200))) }
            guard let gateway = pickIfAny(gateways.running) else { continue }
            let call = SharingGateway.Call()
            calls?(call)
            let result = await gateway.run(call) { [expired] in
                if expired > 0, await gateway.groups.timeAgreed() < expired {
                    throw ServiceError(.unavailable, "no_date", "the gateway's date is behind")
                }
                return try await body(gateway, gateway.lane.clock.now() + .seconds(2))
            }
            if call.isCancelled { break }
            guard let answer = try result.flatMap(finalAnswer) else { continue }
            answeredCount += 1
            cluster.simulator.annotate("\(name): \(answer)", calledAt: calledAt)
            if let healedAt = cluster.healedAt {
                longestWait = max(longestWait, cluster.simulator.now - max(calledAt, healedAt))
            }
            return answer
        }
        return .failure(ServiceError(.unavailable, "cancelled", "the caller has gone"))
    }

    private func finalAnswer<Value>(_ result: Result<Value, any Error>) throws
        -> Result<Value, ServiceError>?
    {
        do { return .success(try result.get()) } catch {
            guard let known = ServiceError(error) else {
                throw Flaw(text: "\(pending ?? "a request") fails with \(error)")
            }
            cluster.simulator.note("\(name): \(known.code)")
            return [.unavailable, .tooManyRequests].contains(known.kind) ? nil : .failure(known)
        }
    }

    /// Sends a request as the API's handlers do. Some attempts have so little time that they fail
    /// halfway. Attempts with a key come from one address, and all others from new ones.
    func send<Value>(
        as visitor: Visitor, key: RequestKey? = nil,
        _ request: @escaping Request<Value>
    ) async throws -> Result<Value, ServiceError> {
        try await retry { [self] gateway, _ in
            var settings = gateways.settings
            if chance(hasteProbability) {
                settings.answerTime = random.duration(in: .zero...(.milliseconds(3)))
            }
            let authenticator = gateway.authenticators[number]
            var caller = try await authenticator.admit(
                credentials(of: visitor, from: key?.address ?? newAddress()), needing: Self.anyone)
            caller.device = visitor.device
            if let key {
                // The memo makes each attempt's command unique, so checkers can tell them apart.
                caller.request =
                    try authenticator
                    .idempotencyKey(key.address, content: [key.content], for: caller)
                    .keeping(newAddress())
                key.id = caller.request?.id
            }
            return try await request(gateway.files(of: number, settings), caller)
        }
    }

    /// Read-only tokens are admitted, so that the file service has to refuse their changes.
    static let anyone = AuthRequirement([.apiToken, .link], writes: false)

    func credentials(of visitor: Visitor, from address: String) -> Credentials {
        var credentials = Credentials(from: address)
        if visitor.account != 0 {
            credentials.token = SharingDirectory.token(
                of: visitor.account, isReadOnly: visitor.isReadOnly)
        }
        credentials.link = visitor.link.map { ($0.code, $0.key?.text) }
        return credentials
    }

    // MARK: Waiting

    /// The drives of the team's users, in ascending order.
    var drives: [UInt64] { directory.users.map(SharingDirectory.drive).sorted() }

    /// Changes whenever one of the team's drives does, apart from the records of devices' syncs.
    var fingerprint: [Int] {
        drives.compactMap(shards.model).flatMap {
            [
                $0.changes.count, $0.audits.count, $0.requests.count, $0.notices.count,
                $0.deleted.count, Int($0.waitingCount),
            ]
        }
    }

    /// Waits until all shares are delivered, and deleted items are swept.
    func settle() async {
        var pause = Duration.milliseconds(2)
        while shards.flaw == nil,
            drives.compactMap(shards.model)
                .contains(where: { $0.waitingCount > 0 || !$0.deleted.isEmpty })
        {
            await lane.sleep(pause)
            pause = min(pause * 2, .milliseconds(100))
        }
    }

    /// Waits until the clocks of all shards have passed an expiry.
    func waitForExpiry(_ expires: UInt64) async throws {
        for group in cluster.groupNumbers {
            while true {
                await lane.sleep(.nanoseconds(Int64(max(expires, now) - now) + 20_000_000))
                let time = try await retry { try await $0.groups.time(of: group, until: $1) }.get()
                if time > expires { break }
            }
        }
        expired = expires
    }
}

/// The idempotency key of a change.
final class RequestKey {
    /// The client's address, which is also the text of the key.
    let address: String
    var content: [UInt8] = []
    /// The id under which the drive must store the answer. It is known after the first attempt.
    var id: FixedBytes<16>?

    init(_ address: String) { self.address = address }
}

/// A public link's secrets, which its guests know.
final class KnownLink {
    let drive: UInt64
    let token: FixedBytes<32>
    let code: String
    var password: String?
    /// The proof of a password that was entered, and the hash that the drive had stored then.
    var key: (text: String, hash: [UInt8]?)?

    init(drive: UInt64, token: FixedBytes<32>, code: String) {
        (self.drive, self.token, self.code) = (drive, token, code)
    }
}
