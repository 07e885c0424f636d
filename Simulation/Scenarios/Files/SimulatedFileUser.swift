internal import Cluster
internal import Crypto
internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import KeyValue
internal import Replication
internal import Schema
internal import Storage
internal import StorageMachines
internal import VirtualWorld
internal import World

/// A user who uploads, replaces, reads and deletes files through any running gateway.
///
/// 1. A request without an answer is retried with the same id, as real clients do. So each upload
///    happens once.
/// 2. An acknowledged version has the bytes that were sent, until it is deleted.
/// 3. At the end, every version that the drives' models still have is read once more.
/// 4. A file is acknowledged only when each of its chunks has two replicas.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedFileUser: Caller, @unchecked Sendable {
    private enum Action: CustomStringConvertible {
        case save(String, UploadHistory.Content, FixedBytes<16>, isNamed: Bool)
        case read(UploadHistory.Version, Range<Int>)
        case delete(UploadHistory.Version)
        case copy(UploadHistory.Version)
        case restore(UploadHistory.Version)
        case open(UInt64, OpenSlots)

        var description: String {
            switch self {
            case .save(let name, let content, _, let isNamed):
                "save \(name), \(content.byteCount) bytes\(isNamed ? ", chunks named first" : "")"
            case .read(let version, let range): "read \(range) of \(version)"
            case .delete(let version): "delete \(version)"
            case .copy(let version): "copy \(version)"
            case .restore(let version): "restore \(version)"
            case .open(let group, _): "open the slots of group \(group)"
            }
        }
    }

    private enum Outcome {
        case saved(DriveResult)
        case read([UInt8])
        case done
        case refused(DriveError)
        /// The outcome is unknown.
        case failed(any Error)
    }

    let name: String
    var isStopping = false
    private(set) var answeredCount = 0
    private(set) var longestWait: Duration = .zero
    private(set) var flaw: String?
    private let number: Int
    private let cluster: SimulatedCluster
    private let storage: SimulatedStorageNodes
    private let person: Caller
    private var random: SeededGenerator
    private var action: Action? {
        didSet { cluster.callersWaiting += (action == nil ? 0 : 1) - (oldValue == nil ? 0 : 1) }
    }
    private var calledAt = Instant(nanoseconds: 0)
    /// The number of the current attempt.
    private var attempt = 0
    private var gateway: FileGateway?
    private var unread: [UploadHistory.Version]?

    private static let byteCountMax = 60_000
    private static let quota: UInt64 = 600_000

    private var simulator: Simulator { cluster.simulator }

    init(_ number: Int, cluster: SimulatedCluster, _ storage: SimulatedStorageNodes) {
        self.number = number
        name = "person \(number)"
        self.cluster = cluster
        self.storage = storage
        random = cluster.simulator.draws(for: name)
        let drives = cluster.record.shards.drives
        person = Self.owner(of: drives[number % drives.count], cluster)
    }

    private static func owner(of drive: UInt64, _ cluster: SimulatedCluster) -> Caller {
        let account = cluster.record.shards.owner(of: drive)
        return Caller(
            account: account, name: "\(account)", drive: drive, byteCountMax: Self.quota)
    }

    var isIdle: Bool { action == nil && unread?.isEmpty ?? true }
    var hasBegun: Bool { answeredCount > 1 }
    var pendingText: String { "\(name) waits for \(action.map { "\($0)" } ?? "nothing")" }

    func begin() {
        simulator.schedule(after: random.duration(in: .zero...(.milliseconds(350)))) { [self] in
            next()
        }
    }

    /// Reads all versions (invariant 3). Only one user does this.
    func readAll() {
        unread = storage.record.versions.filter(cluster.record.shards.has)
        next()
    }

    private func next() {
        guard flaw == nil, action == nil else { return }
        if let version = unread?.popLast() {
            let byteCount = storage.record.acknowledged[version]?.byteCount ?? 0
            action = .read(version, 0..<byteCount)
        } else {
            guard !isStopping, unread == nil else { return }
            guard !cluster.isPaused else { return begin() }
            action = draw()
        }
        calledAt = simulator.now
        ask()
    }

    private func draw() -> Action {
        let shards = cluster.record.shards
        let home = shards.homes[HashSlots.slot(of: person.drive)] ?? 0
        if !shards.isOpen(home) {
            let slots = shards.homes.filter { $0.value == home }.keys.sorted()
            return .open(home, OpenSlots(first: slots[0], slotCount: UInt32(slots.count)))
        }
        let known = storage.record.versions.suffix(60).randomElement(using: &random)
        let byteCount = known.flatMap { storage.record.acknowledged[$0]?.byteCount } ?? 0
        switch (Int.random(in: 0..<100, using: &random), known) {
        case (0..<30, let version?):
            let start = Int.random(in: 0...byteCount, using: &random)
            let end = Int.random(in: start...byteCount, using: &random)
            return .read(version, random.chance(0.5) ? 0..<byteCount : start..<end)
        case (30..<42, let version?) where version.drive == person.drive: return .delete(version)
        case (42..<47, let version?) where version.drive == person.drive: return .copy(version)
        case (47..<52, let version?) where version.drive == person.drive: return .restore(version)
        default:
            let content = drawContent()
            let file = "file \(Int.random(in: 1...6, using: &random))"
            let id = FixedBytes<16> { _ in UInt8.random(in: 0...255, using: &random) }
            return .save(file, content, id, isNamed: random.chance(0.3))
        }
    }

    /// Often returns the same content as an earlier upload, whose chunks may be condemned.
    private func drawContent() -> UploadHistory.Content {
        if random.chance(0.4),
            let sent = storage.record.sent.suffix(12).randomElement(using: &random)
        {
            return sent
        }
        let byteCountMax = random.chance(0.4) ? 300 : Self.byteCountMax
        let content = UploadHistory.Content(
            seed: random.next(), byteCount: Int.random(in: 0...byteCountMax, using: &random))
        storage.record.sent.append(content)
        return content
    }

    // MARK: Asking

    private func ask() {
        guard let action else { return }
        attempt += 1
        let number = attempt
        gateway = storage.gateways.sorted { $0.key < $1.key }.map(\.value)
            .randomElement(using: &random)
        // The ledger tells requests apart by their bytes.
        var person = person
        if case .read(let version, _) = action { person = Self.owner(of: version.drive, cluster) }
        person.actor.device = UInt64(self.number) << 32 | UInt64(number)
        gateway?.run { [self, person] gateway in
            let outcome = await Self.perform(action, gateway, person)
            if attempt == number { take(outcome) }
        }
        watch(number)
    }

    /// A gateway that has died gives no answer.
    private func watch(_ number: Int) {
        simulator.schedule(after: .milliseconds(300)) { [self] in
            guard attempt == number, action != nil else { return }
            if gateway?.process.endedAt == nil, gateway != nil { watch(number) } else { ask() }
        }
    }

    private nonisolated(nonsending) static func perform(
        _ action: Action, _ gateway: FileGateway, _ person: Caller
    ) async -> Outcome {
        let files = gateway.files
        do {
            switch action {
            case .open(let group, let open):
                let deadline = gateway.lane.clock.now() + .seconds(3)
                _ = try await gateway.groups.command(
                    group: group, encoded(DriveCommand(body: .openSlots(open))), until: deadline)
                return .done
            case .save(let name, let content, let id, let isNamed):
                var order = UploadRequest(drive: person.drive, target: .name(name, in: 1))
                order.request = IdempotencyKey(id: id)
                guard isNamed, content.byteCount > 0 else {
                    // Some clients don't know the size.
                    order.byteCount = content.seed % 3 == 0 ? nil : content.byteCount
                    let source = InMemoryByteSource(content.bytes)
                    return .saved(try await files.upload(order, from: source, person))
                }
                return .saved(try await save(content.bytes, order, files, person))
            case .read(let version, let range):
                let content = try await files.content(
                    of: version.item, version: version.number, in: version.drive, person)
                if let data = content.data { return .read(Array(data[range])) }
                var bytes: [UInt8] = []
                let wanted = UInt64(range.lowerBound)..<UInt64(range.upperBound)
                try await files.read(content, wanted, person) { piece in
                    bytes += piece.buffer.withBytes {
                        [UInt8](copying: $0.extracting(piece.range))
                    }
                }
                return .read(bytes)
            case .delete(let version):
                let item = ItemReference(number: version.item)
                _ = try await files.change(
                    .trash(TrashItem(item: item)), in: version.drive, person)
                _ = try await files.change(
                    .deleteItem(DeleteItem(item: item)), in: version.drive, person)
                return .done
            case .copy(let version):
                let item = ItemReference(number: version.item)
                let copy = CopyItem(
                    item: item, parent: ItemReference(number: 1), onClash: .rename)
                return .saved(
                    try await files.change(
                        .copy(copy),
                        expecting: [Expectation(item: item, version: version.number)],
                        in: version.drive, person))
            case .restore(let version):
                let restore = RestoreVersion(
                    item: ItemReference(number: version.item), version: version.number)
                return .saved(
                    try await files.change(.restoreVersion(restore), in: version.drive, person))
            }
        } catch let error as DriveError { return .refused(error) } catch { return .failed(error) }
    }

    private nonisolated(nonsending) static func save(
        _ bytes: [UInt8], _ order: UploadRequest, _ files: Files, _ person: Caller
    ) async throws -> DriveResult {
        let parts = stride(from: 0, to: bytes.count, by: 4_000).map {
            Array(bytes[$0..<min($0 + 4_000, bytes.count)])
        }
        let chunks = parts.map { part in
            (id: unsafe SHA256.digest(of: part.span.bytes), byteCount: part.count)
        }
        let upload = try await files.begin(order, chunks, person)
        // Some attempts finish without sending anything, as a faulty client might.
        let isHasty = (person.actor.device ?? 0) % 8 == 0
        for (part, chunk) in zip(parts, chunks) where upload.missing.contains(chunk.id) && !isHasty
        {
            try await files.receive(
                chunk.id, for: upload.number, from: InMemoryByteSource(part), in: person.drive,
                person)
        }
        return try await files.complete(
            upload.number, UploadCompletion(chunks: chunks.map(\.id)), in: person.drive, person,
            request: order.request)
    }

    // MARK: Answers

    /// Checks invariant 4: each chunk of an acknowledged file has two replicas.
    private func copiesFlaw(of version: UploadHistory.Version) -> String? {
        cluster.record.shards.chunks(of: version)?
            .first { storage.machines.holders(of: $0).count < 2 }
            .map { "\(version) is acknowledged, and its chunk \($0) has fewer than two copies" }
    }

    private func take(_ outcome: Outcome) {
        guard let action, flaw == nil else { return }
        switch (action, outcome) {
        case (.save(_, let content, _, _), .saved(let result)):
            let version = UploadHistory.Version(
                drive: person.drive, item: result.item ?? 0, number: result.version ?? 0)
            flaw = storage.record.add(version, content) ?? copiesFlaw(of: version)
        case (.copy(let version), .saved(let result)), (.restore(let version), .saved(let result)):
            guard let content = storage.record.acknowledged[version] else { break }
            let copy = UploadHistory.Version(
                drive: version.drive, item: result.item ?? 0, number: result.version ?? 0)
            flaw = storage.record.add(copy, content)
        case (.read(let version, let range), .read(let bytes)):
            let expected = storage.record.acknowledged[version]?.bytes[range] ?? []
            if bytes[...] != expected {
                flaw = "\(name): \(action): \(bytes.count) bytes, and not those that were saved"
            }
        case (.read(let version, _), .refused(let error))
        where unread != nil && cluster.record.shards.has(version):
            flaw = "\(version) was acknowledged, and is gone: \(error)"
        case (_, .failed(let error)):
            simulator.note("\(name): \(action): \(error)")
            // Invariant 1: retry after a full disk or a lost answer. Another gateway may succeed.
            simulator.schedule(after: .milliseconds(200)) { [self] in ask() }
            return
        case (_, .refused), (.delete, .done), (.open, .done): break
        default: flaw = "\(name): \(action) got another action's answer"
        }
        answeredCount += 1
        self.action = nil
        if let healedAt = cluster.healedAt {
            longestWait = max(longestWait, simulator.now - max(calledAt, healedAt))
        }
        if unread == nil { begin() } else { next() }
    }
}
