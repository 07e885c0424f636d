internal import Crypto
internal import KeyValue
internal import Placement
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

// Drills that watch and disturb the requests of one gateway.
extension TierSimulation {
    var diskChunks: [Digest] { files.keys.sorted().filter { !ledger.holders(of: $0).isEmpty } }

    private func requireRead(_ id: Digest, _ client: StorageClient, _ occasion: String) async {
        let method = ReadMethod.allCases[random.index(below: ReadMethod.allCases.count)]
        guard let error = await failure(ofReading: id, method, client) else { return }
        fail("\(occasion), a read (\(method)) fails, and \(ledger.describe(id)): \(error)")
    }

    /// Reads as a download does that knows the chunk's length.
    private func download(
        _ id: Digest, range: Range<Int>? = nil, hint: TierHint? = nil, _ client: StorageClient
    ) async {
        let content = content(of: id)
        let range = range ?? content.bytes.indices
        let bytes = try? await client.reading(
            id, range, of: content.bytes.count, hint: hint, until: deadline
        ).bytes()
        let found = bytes.map { bytes in
            bytes.buffer.withBytes { [UInt8](copying: $0.extracting(bytes.range)) }
        }
        if !content.has(found ?? [], at: range) {
            fail("a download of \(range) fails or gives other bytes: \(ledger.describe(id))")
        }
    }

    /// A read asks the nearest holders, only for the pieces that it needs, and not the cold store.
    func watchReads() {
        note("drill: sources of reads")
        gateway.restart()
        gateway.forEach(names.prefix(1)) { _, client in
            for _ in 0..<4 { _ = await client.diskFailures() }
        }
        let hints = Dictionary(uniqueKeysWithValues: diskChunks.map { ($0, TierHint()) })
        gateway.forEach(diskChunks) { await self.download($0, hint: hints[$0], $1) }
        if gateway.storeRequestCount > 0 { fail("a read asks the cold store before the disks") }
        gateway.forEach(diskChunks) { [self] id, client in
            await download(id, hint: hints[id], client)
            let (holders, sources) = (ledger.holders(of: id), gateway.sources(of: id))
            let neededCount = holders.first?.code?.dataCount ?? 1
            let near = holders.filter { gateway.neighbors.contains($0.node) }
            guard sources.count == neededCount,
                sources.count(where: near.contains) == min(neededCount, near.count)
            else { return fail("a read asks \(sources), and \(near) are nearest") }
        }
        gateway.forEach(diskChunks) { [self] id, client in
            let (content, holders) = (content(of: id), ledger.holders(of: id))
            guard let first = holders.first, first.code != nil else { return }
            let size = content.byteCount(of: first.kind) - 64
            let end = min(
                content.bytes.count - 1, random.pick(1, 2, 3) * size + random.pick(-1, 0, 1))
            let start = min(end - 1, random.pick(0, size - 1, size, random.index(below: end)))
            await download(id, range: start..<end, hint: hints[id], client)
            if gateway.sources(of: id).sorted() != Array(holders[start / size...(end - 1) / size]) {
                fail("a read of \(start..<end) asks \(gateway.sources(of: id))")
            }
        }
    }

    /// A read succeeds if enough holders give their pieces. It reports a loss if, and only if, too many
    /// deny having them. A save relies only on the holders that answer.
    func disturbHolders() {
        note("drill: holders disturbed")
        for round in 0..<5 {
            gateway.restart()
            var effects: [Digest: [Holder: CallFaults.Effect]] = [:]
            for id in diskChunks {
                let count = round == 0 ? random.pick(1, 2) : random.pick(1, 2, 2, 3, 3, 4)
                for holder in ledger.holders(of: id).shuffled(using: &random).prefix(count) {
                    effects[id, default: [:]][holder] =
                        round == 0
                        ? .silence : random.pick(.refusal, .denial(.missing), .denial(.damaged))
                }
            }
            gateway.interception = { call in
                let effect = call.ids.first.flatMap { effects[$0]?[call.holder] }
                if case .read = call.call { return effect }
                return effect == .refusal ? effect : nil
            }
            gateway.forEach(diskChunks) { [effects] in
                await self.checkRequests(for: $0, despite: effects[$0] ?? [:], $1)
            }
        }
    }

    private func checkRequests(
        for id: Digest, despite effects: [Holder: CallFaults.Effect], _ client: StorageClient
    ) async {
        let refusalCount = effects.values.count { $0 == .refusal }
        if effects.count <= 2 {
            await requireRead(id, client, "with \(effects.keys.sorted()) disturbed")
        } else if let error = await failure(
            ofReading: id, random.pick(.download, .range, .verified), client),
            error.isLoss ? effects.count - refusalCount <= 2 : refusalCount == 0
        {
            fail(
                "\(effects.count) holders fail, \(refusalCount) by silence, and a read says: \(error)"
            )
        }
        let holders = ledger.holders(of: id)
        let isStored = ledger.hasQuorum(holders) {
            effects[$0] != .refusal && ledger[id, $0].live.isNow
        }
        let byteCount = try? await client.storedByteCounts(of: [id], until: deadline)[0]
        if byteCount != (isStored ? content(of: id).bytes.count : nil),
            !isStored || effects.count <= 2
        {
            fail(
                "with \(refusalCount) silent holders, a save misjudges that \(ledger.describe(id))")
        }
    }

    /// An object that is damaged on its way is fetched again, and a failed request is no loss.
    func disturbColdReads() {
        for id in coldChunks.shuffled(using: &random).prefix(3) {
            note("drill: cold read disturbed")
            gateway.restart()
            var effect: CallFaults.Effect? = .corruption
            gateway.storeInterception = { $0 == .getObject ? effect.take() : nil }
            gateway.forEach([id]) { await self.requireRead($0, $1, "after a damaged transfer") }
            let step: TierFaults.Step = random.pick(.getObject, .listObjects)
            gateway.storeInterception = { $0 == step ? .refusal : nil }
            gateway.forEach([id]) { await self.requireNoLoss($0, $1, "while \(step) fails") }
            if !ledger.holders(of: id).isEmpty {
                fail("a job returns chunk \(id.short) to the disks")
            }
        }
    }

    private func requireNoLoss(_ id: Digest, _ client: StorageClient, _ occasion: String) async {
        let method: ReadMethod = random.pick(.download, .range, .verified, .backup)
        guard let error = await failure(ofReading: id, method, client), error.isLoss else { return }
        fail("\(occasion), a read (\(method)) reports a loss, but \(ledger.describe(id)): \(error)")
    }

    /// Checks the answers that reads and saves get while chunks move.
    func readAndCheckAll() {
        gateway.restart()
        simulator.schedule(after: .milliseconds(500)) { [self] in gateway.learnPlacement() }
        let ids = files.keys.sorted()
        gateway.forEach(ids.prefix(1)) { _ = try? await self.unstored(among: ids, $1) }
        gateway.forEach(ids) { await self.requireNoLoss($0, $1, "while chunks move") }
    }

    /// A gateway that has missed changes of the placement waits for them, and reports no loss.
    func readWithOldPlacement() {
        note("drill: old placement")
        simulator.schedule(after: .milliseconds(500)) { [self] in gateway.learnPlacement() }
        gateway.forEach(files.keys.sorted()) {
            await self.requireNoLoss($0, $1, "with an old placement")
        }
    }

    /// The objects vanish after a read has found nothing on the disks, and before it asks for them.
    func overtakeColdReads() {
        gateway.restart()
        let (step, end) = (
            random.pick(TierFaults.Step.listObjects, .getObject), simulator.now + .seconds(3)
        )
        gateway.storeInterception = { [simulator] in
            $0 == step && simulator.now < end ? .lateCall(end - simulator.now) : nil
        }
        gateway.forEach(coldChunks) {
            await self.requireNoLoss($0, $1, "beside a move from the cold store")
        }
    }

    /// Cold chunks return on request, unless the disks of one owner are over 80% full.
    func warmOnRequest() {
        guard let full = machines.numbers.randomElement(using: &random) else { return }
        note("drill: warming", "beside the full node s\(full)")
        for (node, var report) in machines.reports().sorted(by: { $0.key < $1.key }) {
            report.byteCountFree = node == full ? 19 : 21
            (report.byteCount, report.byteCountSaved) = (150 - report.byteCountFree, 50)
            reportSpace(report, at: node)
        }
        gateway.restart()
        gateway.forEach(coldChunks, isUse: true) { [self] id, client in
            let began = date
            if random.chance(0.5) {
                await download(id, client)
            } else {
                _ = try? await client.warm(id, until: deadline)
            }
            await client.sleep(.milliseconds(200))
            let isWarm = ledger.lastUse(of: id) >= began
            if isWarm == machines.view.owners(of: id).contains(full) {
                fail("s\(full) is nearly full, and after a use \(ledger.describe(id))")
            }
        }
        for node in machines.numbers { reportSpace(nil, at: node) }
        rest(after: "warming")
    }

    private func reportSpace(_ report: StorageReport?, at node: UInt64) {
        machines.host(node)?.run {
            await $0.storage?.setProblemSource { NodeProblems(storage: report) }
        }
    }

    // MARK: The edge cache

    /// The cache keeps what users read from afar, within its limits, and never serves wrong bytes.
    func useEdgeCache() {
        note("drill: edge cache")
        let ids = files.keys.sorted()
        var limits = EdgeCache.Limits(byteCountMax: random.pick(1 << 20, 32 << 20))
        limits.byteCountFreeMin = 0
        gateway.restart(cache: limits)
        gateway.forEach(ids) { await self.download($0, $1) }
        if !cachedChunks().isEmpty { fail("a job fills the edge cache") }
        gateway.interception = { $0.holder.code == nil ? .forgery : nil }
        let replicated = diskChunks.filter { ledger.holders(of: $0)[0].code == nil }
        gateway.forEach(replicated, isUse: true) { [self] id, client in
            let all = content(of: id).bytes.indices
            _ = try? await client.reading(id, all, of: all.count, until: deadline).bytes()
        }
        gateway.interception = nil
        let holders = ids.map(ledger.holders)
        let known = cachedChunks()
        gateway.forEach(ids, isUse: true) { await self.download($0, $1) }
        let far = zip(ids, holders).filter { id, holders in
            let sources = gateway.sources(of: id).filter(holders.contains)
            return holders.isEmpty || known.contains(id)
                || sources.contains { !gateway.neighbors.contains($0.node) }
        }.map(\.0)
        if cachedChunks() != far { fail("the edge cache has other chunks than those from afar") }
        for _ in 0..<2 {
            gateway.forEach(far) { await self.downloadRanges($0, $1) }
            if !gateway.calls.isEmpty { fail("a cached chunk is read from its holders") }
            gateway.restart(cache: limits)
        }
        gateway.interception = { _ in .refusal }
        gateway.forEach(far) { [self] id, client in
            guard (try? await client.storedByteCounts(of: [id], until: deadline)[0]) != nil else {
                return
            }
            fail("a cached chunk counts as stored")
        }
        gateway.interception = nil
        for _ in 0..<2 * far.count { gateway.machine.disk.rot(in: ".") }
        gateway.forEach(far) { await self.downloadRanges($0, $1) }
        gateway.machine.crash()
        overfillEdgeCache()
    }

    private func overfillEdgeCache() {
        var limits = EdgeCache.Limits(byteCountMax: random.pick(30_000, 100_000))
        (limits.byteCountFreeMin, limits.ageMax) = (0, .seconds(1))
        gateway.restart(cache: limits)
        for _ in 0..<2 {
            gateway.forEach(files.keys.sorted(), isUse: true) { await self.downloadRanges($0, $1) }
            let byteCount = cachedChunks().reduce(0) { $0 + 4_096 + content(of: $1).bytes.count }
            if max(byteCount, gateway.machine.disk.byteCountUsed) > limits.byteCountMax {
                fail("the edge cache exceeds its size")
            }
        }
        simulator.run(for: limits.ageMax)
        gateway.cache?.trim()
        if !cachedChunks().isEmpty || !gateway.machine.disk.paths.isEmpty {
            fail("the edge cache keeps expired chunks")
        }
    }

    private func downloadRanges(_ id: Digest, _ client: StorageClient) async {
        let content = content(of: id)
        for range in [content.drawRange(&random), content.bytes.indices.suffix(50), nil] {
            await download(id, range: range, client)
        }
    }

    private func cachedChunks() -> [Digest] {
        simulator.run(for: .milliseconds(20))
        return files.keys.sorted().filter { gateway.cache?.contains($0) == true }
    }
}
