internal import Assembly
internal import Cluster
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import StorageMachines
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
final class SharingTeam: @unchecked Sendable {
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

    var random: SeededGenerator
    var links: [KnownLink] = []
    var followers: [FeedFollower] = []
    /// The folders as each user has last walked them, by account and id.
    var knownFolders: [String: WalkedFolder] = [:]
    /// The latest accepted changes, which are sent again later.
    var accepted: [AcceptedChange] = []
    /// The latest expiry that has passed. A gateway whose date is earlier gets no request.
    var expired: UInt64 = 0
    let directory: SharingDirectory
    let office: Office
    /// Whether the team also searches the contents, and uses its files by path.
    let hasSearch: Bool
    private let hasTrees: Bool
    /// The probability that an attempt has almost no time.
    private let hasteProbability: Double
    private var addressCount = 0

    init(in office: Office) async throws {
        self.office = office
        random = office.cluster.simulator.draws(for: "team")
        directory = try await SharingDirectory(in: office)
        hasteProbability = random.pick(0.1, 0.4, 0.7)
        (hasSearch, hasTrees) = (random.chance(0.3), random.chance(0.3))
    }

    var cluster: ServerCluster { office.cluster }
    var shards: ShardChecker { cluster.shards }
    var lane: any Lane { cluster.lane }
    var now: UInt64 { lane.clock.wallTime().stored }
    /// Whether answers are prompt.
    var isCalm: Bool { cluster.isCalm && !office.hasMoves }

    @Sendable func run() async {
        let steps = Step.drawMix(&random)
        do {
            await settle()
            for step in Step.opening { try await take(step) }
            for _ in 0..<400 where !office.isStopping {
                try await take(pick(steps))
                if hasTrees, chance(0.5) { try await takeTreeStep() }
                if hasSearch, chance(0.5) { try await searchContent() }
                await lane.sleep(random.duration(in: .zero...(.milliseconds(isCalm ? 2 : 30))))
            }
        } catch {
            cluster.fail(.access, (error as? Flaw)?.text ?? "\(error)")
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
        return "10.2.\(addressCount / 250).\(addressCount % 250)"
    }

    /// Calls a node until the result isn't a temporary failure, or the task is cancelled.
    func retry<Value>(_ body: @escaping (SimulatedServer.Running) async throws -> Value)
        async throws -> Result<Value, ServiceError>
    {
        let (calledAt, body) = (office.now, MutableBox(body))
        for attempt in 0... {
            if attempt > 0 { await lane.sleep(.milliseconds(min(attempt * attempt, 200))) }
            do {
                let answer = try await office.attempt { [expired] in
                    if expired > 0, await $0.node.replicas.client.timeAgreed() < expired {
                        throw ServiceError(.unavailable, "no_date", "the gateway's date is behind")
                    }
                    return MutableBox(try await body.value($0))
                }
                cluster.simulator.annotate("team: \(answer.value)", calledAt: calledAt)
                return .success(answer.value)
            } catch {
                if Task.isCancelled { break }
                office.checkPatience(since: calledAt, error)
                if error is SimulatedServer.Down { continue }
                guard let known = ServiceError(error) else {
                    throw Flaw(text: "a request fails with \(error)")
                }
                office.note("team: \(known.code)")
                if !known.isTransient { return .failure(known) }
            }
        }
        return .failure(ServiceError(.unavailable, "cancelled", "the caller has gone"))
    }

    /// Sends a request as the API's handlers do. Some attempts have so little time that they fail
    /// halfway. Attempts with a key come from one address, and all others from new ones.
    func send<Value>(
        as visitor: Visitor, key: RequestKey? = nil,
        _ request: @escaping Request<Value>
    ) async throws -> Result<Value, ServiceError> {
        try await retry { [self] running in
            var files = running.services.files
            if chance(hasteProbability) {
                files.settings.answerTime = random.duration(in: .zero...(.milliseconds(3)))
            }
            let authenticator = running.services.authenticator
            var caller = try await authenticator.admit(
                credentials(of: visitor, from: key?.address ?? newAddress()), needing: Self.anyone)
            caller.device = visitor.device
            if let key {
                caller.request = authenticator.idempotencyKey(
                    key.address, content: [key.content], for: caller)
                key.id = caller.request?.id
            }
            return try await request(files, caller)
        }
    }

    /// Read-only tokens are admitted, so that the file service has to refuse their changes.
    static let anyone = AuthRequirement([.apiToken, .link], writes: false)

    func credentials(of visitor: Visitor, from address: String) -> Credentials {
        var credentials = Credentials(from: address)
        if visitor.account != 0 {
            credentials.token = directory.token(of: visitor.account, isReadOnly: visitor.isReadOnly)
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

    /// Waits until all shares are delivered, deleted items are swept, and the drives know what has
    /// become of the users who have shared their items.
    func settle() async {
        func isBusy(_ model: Model) -> Bool {
            model.waitingCount > 0 || !model.deleted.isEmpty
                || model.delegators.contains {
                    $1 != ($0 == directory.disabled ? Model.nobody : directory.actor(of: $0))
                }
        }
        var pause = Duration.milliseconds(2)
        while drives.compactMap(shards.model).contains(where: isBusy) {
            await lane.sleep(pause)
            pause = min(pause * 2, .milliseconds(100))
        }
    }

    /// Waits until the clocks of all shards have passed an expiry.
    func waitForExpiry(_ expires: UInt64) async throws {
        var times: ClosedRange<UInt64>?
        while times?.lowerBound ?? 0 <= expires {
            await lane.sleep(.nanoseconds(Int64(max(expires, now) - now) + 20_000_000))
            times = try await retry { await $0.node.replicas.client.shardTimes(until: $0.deadline) }
                .get()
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
