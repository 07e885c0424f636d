internal import APIModel
internal import Accounts
internal import Assembly
internal import Crypto
internal import Drive
internal import Files
internal import Identity
internal import Schema
internal import StorageMachines
internal import VirtualWorld
internal import World

/// The users and the operator of a run. They call the use cases that all protocols share.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class Office: @unchecked Sendable {
    typealias Request<Value> = @Sendable (NodeServices, Caller) async throws -> Value

    /// The server has said no. If an earlier attempt got no answer, that one may have taken effect.
    struct Refusal: Error {
        let error: ServiceError
        let mayHaveHappened: Bool
    }

    let cluster: ServerCluster
    let features: Set<Feature>
    let admin = Person(Replicas.administrator, AccountID(rawValue: 1))
    var people: [Person] = []
    var drives: [KnownDrive] = []
    /// The drives whose files only the sync devices or the models know.
    var otherDrives: [KnownDrive] = []
    /// How often the server has been rolled back.
    var setBackCount = 0
    /// The trees that a story has listed at one node and passed to another that died. The dead
    /// node's task never ends, so it keeps the tree and its memory.
    var strandedTreeCount = 0
    /// The region that holds the last person's drive.
    var region: UInt32?
    /// The subjects of the acknowledged jobs in the administrator's drive.
    var jobs: [UInt64] = []
    /// The chunks whose moves are counted.
    var watchedChunks: [Digest] = []
    var group: String?
    var allowsLinks = Fact.yes
    /// Counts the requests that may have granted a right.
    var grantCount = 0
    var fileCount = 0
    var isStopping = false
    /// Whether the background work has had the time to catch up with all changes.
    var isAtRest = false
    /// The longest pause between two actions of a user.
    let pause: Duration
    let trashTime: Duration
    let rewindTime: Duration
    /// Whether old versions neither expire during the run, nor are thinned out.
    var doVersionsLast: Bool { cluster.limits.drive.runGap == 0 }
    /// Whether a deleted team can be restored for only a few seconds.
    let doTeamsExpire: Bool
    private(set) var answerCount = 0

    /// How long a request may take in a cluster without faults. Moves and the office's changes of
    /// accounts and teams make requests wait for background work.
    var patience: Duration { .seconds(cluster.hasModels && !hasMoves ? 10 : 40) }

    init(_ cluster: ServerCluster, _ features: Set<Feature>) {
        self.cluster = cluster
        self.features = features
        cluster.hasJobHandlers = features.contains(.jobs)
        let isShort = features.contains(.cleanup) || cluster.random.chance(0.5)
        pause = .milliseconds(cluster.random.pick(150, 400, 1_000))
        doTeamsExpire = cluster.random.chance(0.3)
        trashTime = .seconds(cluster.random.chance(0.5) ? 10 : 3_600)
        rewindTime = .seconds(
            !isShort ? 3_600 : features.contains(.rewinds) ? 20 : cluster.random.pick(0, 2))
    }

    var now: Instant { cluster.simulator.now }
    func pick<Element>(_ elements: some Collection<Element>) -> Element? {
        elements.randomElement(using: &cluster.random)
    }
    func chance(_ probability: Double) -> Bool { cluster.random.chance(probability) }
    func note(_ text: String) { cluster.simulator.note(text) }

    // MARK: Requests

    /// A load balancer would pass over a node that has been drained.
    func pickServer() -> SimulatedServer? {
        pick(
            cluster.members.filter {
                !$0.isSwitchedOff && $0.running?.node.readiness.obstacle != Readiness.drained
            })
    }

    /// Makes one attempt at a request, through any node.
    func attempt<Value: Sendable>(
        _ body: @escaping @Sendable (SimulatedServer.Running) async throws -> Value
    ) async throws -> Value {
        guard let server = pickServer(), server.running != nil else {
            await cluster.sleep(.milliseconds(20))
            throw SimulatedServer.Down()
        }
        defer { answerCount += 1 }
        return try await server.call(body)
    }

    /// Fails the run if a request that `began` then is still retried long after the faults.
    func checkPatience(since began: Instant, _ error: any Error) {
        guard let healed = cluster.healed, now - max(healed, began) > patience else { return }
        cluster.fail(.rest, "a request keeps failing without faults: \(error)")
    }

    /// Sends a request to random nodes until one of them gives an answer.
    func send<Value: Sendable>(
        _ body: @escaping @Sendable (SimulatedServer.Running) async throws -> Value
    ) async throws(Refusal) -> Value {
        var mayHaveHappened = false
        let began = now
        while true {
            do { return try await attempt(body) } catch {
                if let error = ServiceError(error), !error.mayPass {
                    throw Refusal(error: error, mayHaveHappened: mayHaveHappened)
                }
                checkPatience(since: began, error)
            }
            mayHaveHappened = true
            await cluster.sleep(
                cluster.random.duration(in: .milliseconds(50) ... .milliseconds(600)))
        }
    }

    /// Sends a request with a token. All attempts at a change carry the same idempotency key.
    func send<Value: Sendable>(
        with token: String, writes: Bool = false, _ body: @escaping Request<Value>
    ) async throws(Refusal) -> Value {
        let key = writes ? "\(cluster.random.next())" : nil
        return try await send {
            try await body($0.services, $0.admit(token, writes: writes, key: key))
        }
    }

    /// Sends a request as a person, who logs in again if the session has ended.
    func send<Value: Sendable>(
        as person: Person, writes: Bool = false, _ body: @escaping Request<Value>
    ) async throws(Refusal) -> Value {
        var mayHaveHappened = false
        do throws(Refusal) {
            if let token = person.token {
                do throws(Refusal) {
                    return try await send(with: token, writes: writes, body)
                } catch {
                    guard error.error.kind == .unauthenticated, person.isActive != .no else {
                        throw error
                    }
                    mayHaveHappened = error.mayHaveHappened
                }
            }
            return try await send(with: logIn(person), writes: writes, body)
        } catch {
            throw Refusal(
                error: error.error, mayHaveHappened: mayHaveHappened || error.mayHaveHappened)
        }
    }

    @discardableResult
    func logIn(_ person: Person, invitation: String? = nil, code: String? = nil)
        async throws(Refusal) -> String
    {
        var login = LoginRequest(name: person.name, password: invitation ?? person.password)
        login.code = code
        login.newPassword = invitation.map { _ in person.password }
        let token = try await send { [login] running in
            let authenticator = running.services.authenticator
            let guest = try await authenticator.admitGuest(from: "10.0.0.\(person.id)")
            return try await authenticator.logIn(login, for: guest).token
        }
        person.token = token
        return token
    }

    /// Changes a drive, which is busy meanwhile. A refusal is a flaw if the keeper had every right.
    /// Returns nil after a refusal. `forget` is called first, unless nothing can have happened.
    func change<Value: Sendable>(
        _ drive: KnownDrive, _ text: String, as person: Person? = nil,
        _ body: @escaping Request<Value>,
        orElse forget: () -> Void = {}
    ) async -> Value? {
        let person = person ?? drive.keeper
        let keeperChanges = drives.first { $0.keeper === person }?.accountChanged
        let mustSucceed = person === drive.keeper && drive.isUsable
        drive.changeCount += 1
        note("\(person.name) \(text) in the drive \(drive.name)")
        do {
            let value = try await send(as: person, writes: true, body)
            cluster.count(String(text.prefix { $0 != " " }))
            return value
        } catch {
            note("\(person.name) is refused: \(error.error)")
            if error.mayHaveHappened { forget() }
            // A simulated upload expires after seconds, which a clock may skip.
            if cluster.hasWrongClocks, error.error.code == DriveErrorCode.noUpload.name {
                return nil
            }
            if mustSucceed, drive.isUsable, !error.mayHaveHappened,
                keeperChanges == drives.first(where: { $0.keeper === person })?.accountChanged
            {
                cluster.fail(
                    .data, "\(person.name) \(text) in \(drive.name), and gets: \(error.error)")
            }
            return nil
        }
    }

    /// Runs `body` while no other change of the drive does.
    func occupy(_ drive: KnownDrive, _ body: () async -> Void) async {
        while drive.isBusy { await cluster.sleep(.milliseconds(20)) }
        drive.isBusy = true
        drive.changeCount += 1
        await body()
        drive.isBusy = false
    }

    // MARK: Setting up

    func createAccount(_ name: String, in region: UInt32? = nil) async throws -> Person {
        let invitation = try await perform(
            API.CreateAccount { ($0.name, $0.region) = (name, region.map { _ in "eu" }) })
        let person = Person(name, AccountID(rawValue: UInt64(invitation.id) ?? 0))
        try await logIn(person, invitation: invitation.password ?? "")
        return person
    }

    func setPassword(of person: Person) async throws {
        let password = try PasswordHash.make(person.password, cost: .negligible) {
            cluster.world.random.bytes(count: $0)
        }
        try await cluster.command(
            .setPassword(SetPassword(account: person.id.rawValue, password: password)))
    }

    /// Creates a user whom the office leaves alone, until the cleanup.
    func createOtherAccount(_ name: String, quota: UInt64) async throws -> Person {
        let person = try await createAccount(name)
        try await perform(
            API.UpdateAccount {
                ($0.user, $0.displayName, $0.quota) = (name, name.uppercased(), Int(quota))
            })
        otherDrives.append(KnownDrive(name, person.id.drive, keeper: person))
        return person
    }

    func createAccounts() async throws {
        for name in ["ann", "bob", "cat"] {
            let person = try await createAccount(name, in: name == "cat" ? region : nil)
            people.append(person)
            let group = try await perform(API.CreateGroup { $0.name = "only-\(name)" })
            try await perform(API.AddGroupMember { ($0.group, $0.user) = (group.id, name) })
            drives.append(KnownDrive(name, person.id.drive, keeper: person))
        }
        if features.contains(.teams) {
            let team = try await perform(
                API.CreateTeam { ($0.name, $0.manager) = ("sales", "ann") })
            guard let root = ItemID(team.root) else { throw DriveError(code: .malformed) }
            drives.append(KnownDrive(team.name, root.drive, keeper: people[0]))
        }
        for drive in drives {
            for name in ["a", "b", "c", "d"] {
                let parent =
                    ["c": drive.folders.first, "d": drive.folders.last][name, default: nil]
                    ?? drive.root
                let folder = try await send(as: drive.keeper, writes: true) {
                    try await $0.files.createFolder(name, in: parent.id, for: $1)
                }
                drive.folders.append(KnownFolder(folder.id, in: parent))
            }
        }
        group = try await perform(API.CreateGroup { $0.name = "staff" }).id
        if features.contains(.holds) {
            try await perform(API.UpdateAccount { ($0.user, $0.isAuditor) = (admin.name, true) })
        }
    }
}

extension ServiceError {
    /// Whether a later attempt may succeed.
    var mayPass: Bool { [.unavailable, .tooManyRequests, .storageFull, .failed].contains(kind) }
}

extension SimulatedServer.Running {
    /// For one call to a group.
    var deadline: Instant { node.platform.clock.now() + .seconds(3) }

    func admit(_ token: String, writes: Bool = true, key: String? = nil) async throws -> Caller {
        var credentials = Credentials(from: "10.0.0.1")
        credentials.token = token
        return try await admit(credentials, [.session, .apiToken], writes, key)
    }

    func admit(link code: String, writes: Bool, key: String? = nil) async throws -> Caller {
        var credentials = Credentials(from: "10.0.1.1")
        credentials.link = (code, nil)
        return try await admit(credentials, .link, writes, key)
    }

    private func admit(
        _ credentials: Credentials, _ kinds: AuthRequirement.Accepted, _ writes: Bool,
        _ key: String?
    ) async throws -> Caller {
        var caller = try await services.authenticator.admit(
            credentials, needing: AuthRequirement(kinds, writes: writes))
        caller.request = key.map {
            services.authenticator.idempotencyKey($0, content: [], for: caller)
        }
        return caller
    }
}

extension Files {
    /// Downloads a version of a file, or its current one.
    func bytes(of id: ItemID, version: UInt64? = nil, for caller: Caller) async throws
        -> (version: UInt64, bytes: [UInt8])
    {
        let content = try await content(of: id, version: version, for: caller)
        var bytes: [UInt8] = []
        try await download(content, for: caller).read { buffer, range in
            unsafe bytes += buffer.storage[range]
        }
        return (content.version, bytes)
    }

    func save(_ content: Content, as target: UploadRequest.Target, for caller: Caller) async throws
        -> SavedFile
    {
        var request = UploadRequest(target)
        request.byteCount = content.byteCount
        return try await uploads.upload(
            request, from: InMemoryByteSource(content.bytes), for: caller)
    }
}
