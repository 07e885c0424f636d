internal import Cluster
internal import Crypto
internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import Storage
internal import StorageMachines
internal import VirtualWorld
internal import World

/// A user who uploads, reads, copies, deletes and shares files through any running gateway. It also
/// acts as the recipients of shares, with their accounts or links.
///
/// 1. A request without an answer is retried with the same key, as real clients do. So each change
///    happens once.
/// 2. An acknowledged version has the bytes that were sent, until it is deleted.
/// 3. At the end, every version that the drives' models still have is read once more.
/// 4. A file is acknowledged only when each of its chunks has two replicas.
/// 5. Shares allow and refuse what `AccessHistory` says.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedFileUser: SimulatedCaller, @unchecked Sendable {
    private struct Request {
        let action: FileAction
        /// The account that sends the request. Nil for a guest, who presents the public link in
        /// `use`.
        let account: UInt64?
        var use: AccessHistory.AccessAttempt?
    }

    let name: String
    var isStopping = false
    private(set) var answeredCount = 0
    private(set) var longestWait: Duration = .zero
    private(set) var flaw: String?
    private let number: Int
    private let cluster: SimulatedCluster
    private let storage: SimulatedStorageNodes
    private let drive: UInt64
    private var random: SeededGenerator
    private var request: Request? {
        didSet { cluster.callersWaiting += (request == nil ? 0 : 1) - (oldValue == nil ? 0 : 1) }
    }
    private var calledAt = Instant(nanoseconds: 0)
    /// The number of the current attempt.
    private var attempt = 0
    private var gateway: FileGateway?
    private var unread: [UploadHistory.Version]?

    private static let byteCountMax = 60_000

    private var simulator: Simulator { cluster.simulator }
    private var shards: ShardChecker { cluster.record.shards }

    init(_ number: Int, cluster: SimulatedCluster, _ storage: SimulatedStorageNodes) {
        self.number = number
        name = "person \(number)"
        self.cluster = cluster
        self.storage = storage
        random = cluster.simulator.draws(for: name)
        let drives = cluster.record.shards.drives
        drive = drives[number % drives.count]
    }

    var isIdle: Bool { request == nil && unread?.isEmpty ?? true }
    var hasBegun: Bool { answeredCount > 1 }
    var pendingText: String { "\(name) waits for \(request?.action.description ?? "nothing")" }

    func begin() {
        simulator.schedule(after: random.duration(in: .zero...(.milliseconds(250)))) { [self] in
            next()
        }
    }

    /// Reads every file version that should still exist, at the end of the run. Only one user does
    /// this.
    func readAll() {
        unread = storage.record.versions.filter(shards.has)
        next()
    }

    private func next() {
        guard flaw == nil, request == nil else { return }
        if let version = unread?.popLast() {
            let byteCount = storage.record.acknowledged[version]?.byteCount ?? 0
            request = asOwner(of: version.drive, .read(version, 0..<byteCount))
        } else {
            guard !isStopping, unread == nil else { return }
            guard !cluster.isPaused else { return begin() }
            request = draw()
        }
        calledAt = simulator.now
        ask()
    }

    // MARK: Choosing

    private func asOwner(of drive: UInt64, _ action: FileAction) -> Request {
        Request(action: action, account: shards.owner(of: drive))
    }

    private func home(of drive: UInt64) -> UInt64 { shards.homes[HashSlots.slot(of: drive)] ?? 0 }

    private func draw() -> Request {
        let home = home(of: drive)
        if !shards.isOpen(home) {
            let slots = shards.homes.filter { $0.value == home }.keys.sorted()
            let open = OpenSlots(first: slots[0], slotCount: UInt32(slots.count))
            return asOwner(of: drive, .openSlots(home, open))
        }
        if random.chance(0.12), let change = drawShareChange() { return change }
        if random.chance(0.22), let use = drawShareUse() { return use }
        let known = storage.record.versions.suffix(60).randomElement(using: &random)
        let own = known?.drive == drive ? known : nil
        switch (Int.random(in: 0..<100, using: &random), known, own) {
        case (0..<28, let version?, _):
            let byteCount = storage.record.acknowledged[version]?.byteCount ?? 0
            let start = Int.random(in: 0...byteCount, using: &random)
            let end = Int.random(in: start...byteCount, using: &random)
            let range = random.chance(0.5) ? 0..<byteCount : start..<end
            return asOwner(of: version.drive, .read(version, range))
        case (28..<40, _, let version?): return asOwner(of: drive, .delete(version.file))
        case (40..<45, _, let version?): return asOwner(of: drive, .copy(version.file))
        case (45..<50, _, let version?): return asOwner(of: drive, .restore(version))
        case (50..<54, _, let version?): return asOwner(of: drive, .deleteVersion(version))
        default:
            let target = UploadRequest.Target.name(
                "file \(Int.random(in: 1...6, using: &random))",
                in: .root(of: DriveID(rawValue: drive)))
            let content = drawContent()
            if random.chance(0.05) { return asOwner(of: drive, .abandon(target, content)) }
            return asOwner(of: drive, .save(target, content, isResumable: random.chance(0.3)))
        }
    }

    /// Prefers the latest shares, whose files are likely to exist.
    private func drawShare() -> AccessHistory.Entry? {
        storage.access.entries.suffix(8).filter { $0.state != .unknown }
            .randomElement(using: &random)
    }

    private func drawShareChange() -> Request? {
        if random.chance(0.55), let entry = drawShare(), !entry.isRemoved {
            let isFinal = entry.account != nil || random.chance(0.4)
            let action: FileAction =
                entry.state == .open ? .close(entry, isFinal: isFinal) : .open(entry)
            entry.become(.unknown)
            return asOwner(of: entry.file.drive.rawValue, action)
        }
        guard let version = storage.record.versions.suffix(8).randomElement(using: &random) else {
            return nil
        }
        // Share only with drives whose shard has been assigned slots. Otherwise the share would
        // never be delivered.
        let others = shards.drives.filter { $0 != version.drive && shards.isOpen(home(of: $0)) }
        let other = random.chance(0.6) ? others.randomElement(using: &random) : nil
        // Only an owner may move a shared file to another drive.
        let writer: Role = other != nil && storage.access.entries.count % 2 == 0 ? .owner : .editor
        let entry = storage.access.add(
            version.file, for: other.map(shards.owner), as: random.chance(0.6) ? writer : .viewer)
        return entry.map { asOwner(of: version.drive, .open($0)) }
    }

    private func drawShareUse() -> Request? {
        guard let entry = drawShare() else { return nil }
        let action: FileAction =
            switch Int.random(in: 0..<100, using: &random) {
            case 0..<25: .save(.file(entry.file), drawContent(), isResumable: random.chance(0.3))
            case 25..<45 where entry.account != nil: .copy(entry.file)
            case 45..<52 where entry.account != nil: .move(entry.file)
            default: .download(entry.file)
            }
        return Request(
            action: action, account: entry.account, use: AccessHistory.AccessAttempt(entry))
    }

    /// Often returns the same content as an earlier upload, whose chunks may be marked for
    /// deletion.
    private func drawContent() -> UploadHistory.Content {
        if random.chance(0.4),
            let sent = storage.record.sent.suffix(12).randomElement(using: &random)
        {
            return sent
        }
        let byteCountMax = random.chance(0.4) ? 300 : Self.byteCountMax
        let byteCount = Int.random(in: 0...byteCountMax, using: &random)
        if let sent = storage.record.content(ofSize: byteCount) { return sent }
        let content = UploadHistory.Content(seed: random.next(), byteCount: byteCount)
        storage.record.sent.append(content)
        return content
    }

    // MARK: Asking

    private func ask() {
        guard let request else { return }
        attempt += 1
        let number = attempt
        gateway = storage.gateways.sorted { $0.key < $1.key }.map(\.value)
            .randomElement(using: &random)
        let (action, key) = (request.action, "\(name) \(answeredCount)")
        let (user, code) = (request.account.map(storage.accounts.caller), request.use?.entry.code)
        gateway?.run { [self] gateway in
            let result: Result<FileAction.Outcome, any Error>
            do {
                var caller = if let user { user } else { try await gateway.guest(with: code ?? "") }
                caller.request = gateway.authenticator.idempotencyKey(key, content: [], for: caller)
                // A unique device number makes each command's bytes unique, so checkers can tell
                // commands apart.
                caller.device = UInt64(self.number) << 32 | UInt64(number)
                result = .success(
                    try await action.perform(on: gateway, for: caller, isHasty: number % 8 == 0))
            } catch { result = .failure(error) }
            if attempt == number { take(result) }
        }
        watch(number)
    }

    /// Retries the request if its gateway dies, since no answer would come.
    private func watch(_ number: Int) {
        simulator.schedule(after: .milliseconds(300)) { [self] in
            guard attempt == number, request != nil else { return }
            if gateway?.process.endedAt == nil, gateway != nil { watch(number) } else { ask() }
        }
    }

    // MARK: Answers

    private func take(_ result: Result<FileAction.Outcome, any Error>) {
        guard let request, flaw == nil else { return }
        switch result {
        case .success(let outcome):
            flaw = accessFlaw(of: request, refusal: nil) ?? record(outcome, of: request.action)
        case .failure(let error):
            guard let refusal = Self.refusal(in: error) else {
                simulator.note("\(name): \(request.action): \(error)")
                storage.noteFailure(error)
                // Invariant 1: retry after a full disk or a lost answer. Another gateway may succeed.
                simulator.schedule(after: .milliseconds(200)) { [self] in ask() }
                return
            }
            simulator.note("\(name): \(request.action) is refused: \(refusal.code)")
            flaw =
                accessFlaw(of: request, refusal: refusal) ?? flaw(of: refusal, to: request.action)
        }
        simulator.annotate("\(name): \(request.action) is answered", calledAt: calledAt)
        answeredCount += 1
        self.request = nil
        if let healedAt = cluster.healedAt {
            let start = max(calledAt, healedAt, storage.degradedUntil)
            longestWait = max(longestWait, simulator.now - start)
        }
        if unread == nil { begin() } else { next() }
    }

    /// Returns the error as a final refusal, or nil if a retry may succeed.
    private static func refusal(in error: any Error) -> ServiceError? {
        if let refused = error as? DriveError { return refused.serviceError }
        guard let refused = error as? ServiceError else { return nil }
        return [.unavailable, .tooManyRequests, .storageFull].contains(refused.kind) ? nil : refused
    }

    private func flaw(of refusal: ServiceError, to action: FileAction) -> String? {
        if case .read(let version, _) = action, unread != nil, shards.has(version) {
            return "\(version) was acknowledged, and is gone: \(refusal)"
        }
        return refusal.kind == .failed ? "\(name): \(action): \(refusal)" : nil
    }

    /// Checks that the request was allowed or refused as the shares in `AccessHistory` require.
    private func accessFlaw(of request: Request, refusal: ServiceError?) -> String? {
        let needed: Role =
            switch request.action {
            case .save: .editor
            case .move: .owner
            default: .viewer
            }
        guard let use = request.use, let isAllowed = use.allows(needed) else { return nil }
        let file = use.entry.file
        guard let refusal else {
            storage.access.allowedCount += 1
            return isAllowed
                ? nil : "\(name) could \(request.action) despite the end of \(use.entry)"
        }
        // Judge a refusal only if the file still exists. No file is restored from the trash here,
        // so it existed for the whole request.
        guard ["no_item", "no_link", "forbidden"].contains(refusal.code),
            shards.model(of: file.drive.rawValue)?.path(of: file.number) != nil
        else { return nil }
        storage.access.refusedCount += 1
        return isAllowed
            ? "\(name) could not \(request.action) through the share of \(use.entry): \(refusal)"
            : nil
    }

    /// Adds an acknowledgement to the histories. Returns a flaw if it contradicts them.
    private func record(_ outcome: FileAction.Outcome, of action: FileAction) -> String? {
        let history = storage.record
        switch (action, outcome) {
        case (.save(_, let content, _), .saved(let version, _)):
            return history.add(version, content) ?? copiesFlaw(of: version)
        case (.restore(let old), .saved(let version, _)):
            return history.acknowledged[old].flatMap { history.add(version, $0) }
        case (.copy, .saved(let version, let byteCount)),
            (.move, .saved(let version, let byteCount)):
            // The original may have been replaced meanwhile, so identify the copy's content by its
            // size, which is unique.
            guard let content = history.content(ofSize: byteCount) else {
                return "\(name): \(action): no file of \(byteCount) bytes was ever sent"
            }
            return history.add(version, content)
        case (.read(let version, let range), .read(_, let bytes)):
            guard bytes[...] != history.acknowledged[version]?.bytes[range] ?? [] else {
                return nil
            }
            return "\(name): \(action): \(bytes.count) bytes, and not those that were saved"
        case (.download, .read(let version, let bytes)):
            let content = history.acknowledged[version] ?? history.content(ofSize: bytes.count)
            guard bytes != content?.bytes else { return nil }
            return "\(name): \(action): \(bytes.count) bytes, and not those that were saved"
        case (.open(let entry), .shared(let id, let code)):
            (entry.id, entry.code) = (id, code)
            entry.become(.open)
        case (.close(let entry, let isFinal), .done):
            entry.isRemoved = isFinal && entry.account == nil
            entry.become(.closed)
        case (.abandon, .done), (.delete, .done), (.deleteVersion, .done), (.openSlots, .done):
            break
        default: return "\(name): \(action) got another action's answer"
        }
        return nil
    }

    /// Checks invariant 4: each chunk of an acknowledged file has two replicas.
    private func copiesFlaw(of version: UploadHistory.Version) -> String? {
        shards.chunks(of: version)?
            .first { storage.machines.holders(of: $0).count < 2 }
            .map { "\(version) is acknowledged, and its chunk \($0) has fewer than two copies" }
    }
}
