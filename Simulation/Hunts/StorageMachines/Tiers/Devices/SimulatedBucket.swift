internal import Crypto
internal import Storage
internal import VirtualWorld
internal import World

/// An S3 bucket whose requests fail or take effect late. It checks these rules:
///
/// 1. No name is used twice, and no object shows a chunk's hash or bytes.
/// 2. A node deletes an object only if it has listed it, and has afterwards had the chunk confirmed
///    on disks or has written a newer object. Otherwise the chunk must have been unreferenced both
///    before and after the retention time.
/// 3. Other people's objects stay.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class SimulatedBucket: @unchecked Sendable {
    /// A request to write a chunk's object.
    struct Put {
        let id: Digest
        let node: UInt64
        let time: Instant
        let byteCount: Int
        /// When each node first saw the object in a listing.
        var listings: [UInt64: Instant] = [:]
    }

    /// The bucket as one node reaches it.
    struct Connection: ObjectStore {
        let bucket: SimulatedBucket
        let node: UInt64

        func put(_ name: String, _ bytes: [UInt8], until deadline: Instant) async throws {
            try await bucket.put(name, bytes, node, deadline)
        }

        func get(_ name: String, until deadline: Instant) async throws -> [UInt8]? {
            try await bucket.request(.getObject, name, node, deadline, corrupt: { $0?[40] ^= 2 }) {
                bucket.finishLatePuts(beside: name)
                return bucket.contents[name]
            }
        }

        func delete(_ name: String, until deadline: Instant) async throws {
            try await bucket.delete(name, node, deadline)
        }

        func list(prefix: String, after: String?, until deadline: Instant) async throws
            -> ObjectPage
        {
            try await bucket.list(prefix, after, node, deadline)
        }
    }

    private struct NoAnswer: Error {}

    static let foreignName = "8/notes.txt"

    let key: [UInt8]
    var contents: [String: [UInt8]] = [ColdBucket.marker: [1], foreignName: [2]]
    var isDown = false
    var truncatesObjects = false
    var damagesObjects = false
    /// How often a write fails, and takes effect only during the next transfer of the same chunk.
    var latePutProbability = 0.0
    /// Listings of the whole bucket leave these objects out.
    var unlisted: Set<String> = []
    private var latePuts: [Digest: [String: [UInt8]]] = [:]
    private(set) var puts: [String: Put] = [:]
    /// When each node began its latest listing of the whole bucket.
    private(set) var listingTimes: [UInt64: Instant] = [:]
    private unowned let run: TierSimulation
    private let names: ColdNames
    private let pageCountMax: Int

    private var now: Instant { run.simulator.now }

    init(_ run: TierSimulation) {
        self.run = run
        key = (0..<4).flatMap { _ in run.random.next().littleEndianByteArray }
        names = ColdNames(key: key)
        pageCountMax = run.random.pick(1, 3, 1_000)
    }

    private func put(_ name: String, _ bytes: [UInt8], _ node: UInt64, _ deadline: Instant)
        async throws
    {
        if let id = names.chunk(of: name) {
            run.count("object written")
            run.cold.everCold.insert(id)
            run.ledger.checkAge(of: id, run.settings.coldAfter)
            if puts.updateValue(
                Put(id: id, node: node, time: now, byteCount: bytes.count), forKey: name) != nil
            {
                run.fail("the name of an object of chunk \(id.short) is used twice")
            }
            let sample = run.content(of: id).bytes.prefix(12)
            if name.contains("\(id)")
                || bytes.indices.prefix(200).contains(where: { bytes[$0...].starts(with: sample) })
            {
                run.fail("the cold store can read chunk \(id.short)")
            }
        }
        if let id = puts[name]?.id, latePuts[id] == nil, run.random.chance(latePutProbability) {
            latePuts[id] = [name: bytes]
            throw NoAnswer()
        }
        // A store may acknowledge an object, and drop it.
        let isDropped = run.faults.isActive && run.random.chance(0.04)
        try await request(.putObject, name, node, deadline) { [self] in
            guard !isDropped else { return }
            contents[name] = truncatesObjects ? bytes.dropLast() : bytes
            if damagesObjects, !bytes.isEmpty { contents[name]?[40] ^= 1 }
            finishLatePuts(beside: name)
            if let id = puts[name]?.id {
                run.simulator.annotate("s\(node) writes object \(name.suffix(4)) of \(id.short)")
            }
        }
    }

    private func finishLatePuts(beside name: String) {
        guard let id = puts[name]?.id, let late = latePuts.removeValue(forKey: id),
            latePutProbability > 0
        else { return }
        run.count("object written late")
        contents.merge(late) { $1 }
    }

    private func delete(_ name: String, _ node: UInt64, _ deadline: Instant) async throws {
        if name == Self.foreignName { run.fail("s\(node) deletes another program's object") }
        if let put = puts[name], !mayDelete(put, node) {
            run.fail(
                "s\(node) deletes an object of chunk \(put.id.short) that is neither replaced nor old garbage"
            )
        }
        try await request(.deleteObject, name, node, deadline) { [self] in
            guard contents.removeValue(forKey: name) != nil, let id = puts[name]?.id else { return }
            run.count("object deleted")
            run.simulator.annotate("s\(node) deletes object \(name.suffix(4)) of \(id.short)")
            run.ledger[id].moveTimes.append(now)
            run.ledger.checkDurability(of: id, "after the deletion of an object")
        }
    }

    /// Checks rule 2.
    private func mayDelete(_ put: Put, _ node: UInt64) -> Bool {
        guard let listed = put.listings[node] else { return false }
        if run.calls[node, put.id].objectPutAt.map({ $0 >= listed }) == true { return true }
        let times = run.ledger[put.id].unreferencedTimes.filter { $0 >= put.time }
        // Without faults, the first question follows the reading of the clocks at once.
        let lead = run.isCalm || run.hasRested ? run.clockSkew - .milliseconds(10) : .zero
        if let first = times.min(), let seen = put.listings.values.min(),
            let asked = run.calls[node, put.id].unreferencedTimes.max(),
            asked >= max(first + lead, seen + run.clockSkew) + run.settings.deletedTime
        {
            return true
        }
        return run.calls.epochs.values.map(\.view).contains { view in
            view.forms.contains {
                run.calls.isConfirmed(
                    put.id, at: view.expectedHolders(of: put.id, $0), to: node, since: listed)
            }
        }
    }

    private func list(_ prefix: String, _ after: String?, _ node: UInt64, _ deadline: Instant)
        async throws -> ObjectPage
    {
        if prefix.isEmpty, after == nil { listingTimes[node] = now }
        let page = try await request(.listObjects, prefix, node, deadline) { [self] in
            let found = contents.filter { $0.key.hasPrefix(prefix) && $0.key > after ?? "" }
                .filter { !prefix.isEmpty || !unlisted.contains($0.key) }
                .sorted { $0.key < $1.key }
            return ObjectPage(
                objects: found.prefix(pageCountMax).map { ($0.key, $0.value.count) },
                hasMore: found.count > pageCountMax)
        }
        for (name, byteCount) in page.objects {
            guard let put = puts[name], put.listings[node] == nil else { continue }
            puts[name]?.listings[node] = now
            guard put.node == node, put.byteCount == byteCount else { continue }
            run.calls[node, put.id].objectPutAt = max(
                put.time, run.calls[node, put.id].objectPutAt ?? put.time)
        }
        return page
    }

    private func request<Value: Sendable>(
        _ step: TierFaults.Step, _ name: String, _ node: UInt64, _ deadline: Instant,
        corrupt: (inout Value) -> Void = { _ in }, _ body: @escaping () -> Value
    ) async throws -> Value {
        let simulator = run.simulator
        var arrival = run.random.duration(in: .milliseconds(1)...(.milliseconds(10)))
        var (answer, isAnswered, isServed) = (arrival * 2, true, true)
        let effect = isDown ? .refusal : run.faults.effect(at: step, of: puts[name]?.id, by: node)
        switch effect {
        case .refusal, .denial, .silence: isServed = false
        case .lostReply, .forgery: isAnswered = false
        case .lateCall(let delay): (arrival, answer) = (arrival + delay, answer + delay)
        case .lateReply(let delay): answer += delay
        case .abandonedCall(let delay): (arrival, isAnswered) = (arrival + delay, false)
        case nil, .corruption: break
        }
        let value: Value? = await withCheckedContinuation { continuation in
            var result: Value?
            if isServed { simulator.schedule(after: arrival) { result = body() } }
            simulator.schedule(after: min(answer, deadline - now)) {
                continuation.resume(returning: isAnswered ? result : nil)
            }
        }
        guard var value else { throw NoAnswer() }
        if effect == .corruption { corrupt(&value) }
        return value
    }
}
