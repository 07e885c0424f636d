internal import Crypto
internal import Placement
internal import Schema
internal import Storage
internal import Synchronization
internal import VirtualWorld
internal import World

// Experiments on a cluster at rest, whose outcomes are known exactly.
extension TierSimulation {
    var largeFiles: [Digest] { files.keys.filter(isLarge).sorted() }
    var coldChunks: [Digest] {
        files.keys.filter { !cold.objects(of: $0).isEmpty }.sorted()
    }

    func runDrills() {
        run([
            readWithOldPlacement, watchReads, disturbHolders, disturbColdReads, useEachChunk,
            corruptFragment, cleanUpLeftovers,
        ])
        runOne(of: [stopNodes, stopNodes, keepChunksInUse, hideLastUse, hideLastUse])
        if cold.isAccepting {
            runOne(of: [loseColdStore, restoreColdFile])
            runOne(of: [warmColdChunk, warmOnRequest, damageNewObjects])
            if random.chance(neverCodes ? 0.8 : 0.5) { run([removeColdStore]) }
        }
        if !cold.isAccepting {
            runOne(of: [losePieces, scrubOnce, overtakeReads, replaceNode])
            runOne(of: [loseDisk, failDisk, hangDisk, countIncompleteChunks])
        }
        runOne(of: [destroyChunk, destroyChunk, useEdgeCache])
    }

    private func run(_ drills: [() -> Void]) {
        for drill in drills where machines.flaw == nil { drill() }
    }

    private func runOne(of drills: [() -> Void]) {
        run([drills[random.index(below: drills.count)]])
    }

    /// Reads the chunks, and returns the errors.
    private func failures(ofReading ids: [Digest], _ methods: [ReadMethod]) -> [StorageError?] {
        let results = Mutex<[Digest: StorageError?]>([:])
        for id in ids {
            let method = methods[random.index(below: methods.count)]
            request(using: method == .backup ? [] : [id]) { run, client in
                let error = await run.failure(ofReading: id, method, client)
                results.withLock { $0[id] = .some(error) }
            }
        }
        wait("a read", seconds: 20) { _ in
            results.withLock(\.count) == ids.count ? nil : "it has no answer"
        }
        return ids.map { id in results.withLock { $0[id] ?? nil } }
    }

    func readAll(_ occasion: String, _ methods: [ReadMethod] = ReadMethod.allCases) {
        let ids = files.keys.sorted()
        for case (let id, let error?) in zip(ids, failures(ofReading: ids, methods)) {
            fail("\(occasion), a read fails, and \(ledger.describe(id)): \(error)")
        }
    }

    /// Draws nodes whose loss the tables promise to survive.
    private func drawExpendableNodes() -> [UInt64] {
        let view = machines.view
        var tolerance = view.current.tolerance()
        if let table = view.code.flatMap({ view.fragmentTables[$0] }) {
            tolerance = tolerance.lesser(table.tolerance())
        }
        let members = view.current.members.shuffled(using: &random)
        if tolerance.includesZone, let zone = members[0].zone, random.chance(0.5) {
            return members.filter { $0.zone == zone }.map(\.node)
        }
        return members.prefix(tolerance.nodeCount).map(\.node)
    }

    /// Files stay readable while nodes are down, and the reports show the risk. With more nodes down,
    /// no chunk is called lost.
    private func stopNodes() {
        let nodes = drawExpendableNodes()
        note("drill: nodes down", "\(nodes)")
        for node in nodes { machines.machine(node)?.kill() }
        let affectedCount = files.keys.count { id in
            let isHit = ledger.holders(of: id).contains { nodes.contains($0.node) }
            return isHit && !machines.view.current.owners(of: id).allSatisfy(nodes.contains)
        }
        wait("nodes have stopped", seconds: 60) { reports in
            let count = reports.values.reduce(0) { $0 + Int($1.belowTargetCount) }
            return count == affectedCount
                ? nil : "\(count) of \(affectedCount) chunks are reported as below the target"
        }
        readAll("without the nodes \(nodes)")
        for node in machines.numbers.filter({ !nodes.contains($0) }).dropFirst()
        where random.chance(0.5) {
            machines.machine(node)?.kill()
        }
        scrub()
        for _ in 0..<2 { runOneSecond() }
        for case let error? in failures(ofReading: files.keys.sorted(), ReadMethod.allCases)
        where error.isLoss {
            fail("a chunk counts as lost while its holders are down: \(error)")
        }
        for node in machines.numbers { machines.start(node) }
        rest(after: "the return of nodes")
    }

    /// Repair restores all pieces after any loss that the tables survive.
    private func losePieces() {
        let nodes = drawExpendableNodes()
        note("drill: pieces lost", "\(nodes)")
        let leftCount = Int(machines.topology.nodeCount) - machines.lost.count - nodes.count
        if random.chance(0.5) { faults.interrupt(TierFaults.takeoverSteps + [.references]) }
        switch random.index(below: 3) {
        case 0 where leftCount >= machines.topology.sizes.lowerBound: faults.lose(nodes)
        case 1: faults.wipe(nodes.flatMap(disks))
        default:
            for (id, holder) in nodes.flatMap(ledger.pieces) { faults.damage(id, holder) }
        }
        simulator.run(for: .milliseconds(200))
        if random.chance(0.5) { readAll("after a loss at the nodes \(nodes)") }
        rest(after: "a loss at the nodes \(nodes)")
    }

    /// One scrub finds all damage, and a repair that fails at first is repeated.
    private func scrubOnce() {
        let pieces = drawExpendableNodes().flatMap(ledger.pieces).filter {
            ledger[$0, $1].held.isNow
        }
        note("drill: one scrub")
        for (id, holder) in pieces { faults.damage(id, holder) }
        faults.interrupt([.read])
        scrub()
        wait("a scrub", seconds: 20) { _ in
            pieces.first { !ledger[$0, $1].intact.isNow }.map { "\($1) of \($0.short) is damaged" }
        }
        rest(after: "a scrub")
    }

    /// A conversion removes the old fragments after a read has found no other form.
    private func overtakeReads() {
        guard let old = machines.view.code else { return }
        note("drill: reads overtaken")
        // A new code must start a round by itself.
        setTierInterval(.seconds(3_600))
        defer { setTierInterval(settings.tierInterval) }
        let start = simulator.now + .seconds(2.5)
        faults.interception = { [simulator] call in
            guard case .read = call.call, call.holder.code == old else { return nil }
            return .lateCall(start + .seconds(call.isFromUser ? 1.5 : 0.3) - simulator.now)
        }
        machines.setCoding(
            ErasureCode.allCases.randomElement(using: &random).flatMap { $0 == old ? nil : $0 })
        simulator.run(until: start)
        readAll("beside a conversion", [.range, .verified])
        faults.interception = nil
        rest(after: "a change of the code")
    }

    private func setTierInterval(_ interval: Duration) {
        for node in machines.numbers {
            machines.host(node)?.run { await $0.maintenance?.change { $0.tierInterval = interval } }
        }
    }

    /// A new holder gets all its pieces, although a step fails at first.
    private func replaceNode() {
        note("drill: node replaced", machines.view.code?.description ?? "")
        if random.chance(0.3) { faults.withholdLists() } else { faults.interrupt([.read, .write]) }
        replaceMember()
        rest(after: "the replacement of a node")
    }

    func replaceMember() {
        let members = machines.view.current.members.map(\.node).shuffled(using: &random)
        let others = Set(1...machines.topology.nodeCount).subtracting(members + machines.lost)
        if let node = others.min() { machines.place(on: (members.dropFirst() + [node]).sorted()) }
    }

    /// A node serves without a disk that hangs, and takes it back without a restart.
    private func hangDisk() {
        let all = machines.view.current.members.flatMap { disks(of: $0.node) }
        guard let disk = all.randomElement(using: &random) else { return }
        note("drill: disk hanging", "\(disk.number) of s\(disk.node)")
        let end = simulator.now + .seconds(12)
        (ledger.unreliableNode, disk.hangsUntil) = (disk.node, end)
        let converts = random.chance(0.5)
        if converts { machines.setCoding(machines.view.forms.shuffled(using: &random)[0]) }
        wait("a disk has stopped", seconds: 10) { reports in
            reports[disk.node]?.hasDiskOutOfService == true ? nil : "it isn't reported"
        }
        // A read that a conversion overtakes may wait for the disk until its deadline.
        if !converts { readAll("beside a hanging disk", [.download, .range]) }
        simulator.run(until: end)
        wait("the end of a hang", seconds: 5) { reports in
            reports[disk.node]?.hasDiskOutOfService == false
                ? nil : "the disk is still out of service"
        }
        rest(after: "the end of a hang")
        ledger.unreliableNode = nil
    }

    /// A disk that can't sync goes out of service. Its pieces no longer count, and are rebuilt.
    private func failDisk() {
        let pieces = machines.numbers.filter { disks(of: $0).count > 1 }.flatMap(ledger.pieces)
        guard
            let (id, holder) = pieces.filter({ ledger[$0, $1].held.isNow }).randomElement(
                using: &random),
            let number = ledger[id, holder].rows.keys.min()
        else { return }
        let (node, disk) = (holder.node, disks(of: holder.node)[number])
        note("drill: disk failing", "\(number) of s\(node)")
        (ledger.unreliableNode, disk.failsSyncs) = (node, true)
        faults.damage(id, holder)
        scrub()
        wait("the failure of a disk", seconds: 60) { reports in
            let failed = reports[node]?.disks.filter { $0.failure != nil }
            return failed?.map(\.path) == [disk.name] ? nil : "it isn't reported"
        }
        disk.absentSince = simulator.now
        disk.index?.whenWritten = { [unowned self] _ in
            fail("a disk that is out of service changes")
        }
        ledger.adopt(disks(of: node).filter { $0 !== disk }, of: node)
        rest(after: "the failure of a disk")
        machines.machine(node)?.kill()
        disk.failsSyncs = false
        machines.start(node)
        rest(after: "the return of a disk")
    }

    /// A node's other disks stand in for one that is full or unmounted.
    private func loseDisk() {
        let all = machines.view.current.members.map { disks(of: $0.node) }.filter { $0.count > 1 }
        guard let disk = all.joined().randomElement(using: &random) else { return }
        note("drill: disk unavailable", "\(disk.number) of s\(disk.node)")
        if random.chance(0.3) {
            disk.isFull = true
            for id in spareNames where files[id] == nil { save([id], isDeclared: true) }
            rest(after: "a disk has filled up")
            disk.isFull = false
            return
        }
        ledger.unreliableNode = disk.node
        for isMounted in [false, true] {
            machines.machine(disk.node)?.kill()
            disk.isMounted = isMounted
            machines.start(disk.node)
            rest(after: isMounted ? "the return of a disk" : "a start without a disk")
        }
    }

    /// Only the chunk's hash reveals a wrong fragment, and the other fragments still give the chunk.
    private func corruptFragment() {
        guard let code = machines.view.code else { return }
        note("drill: wrong fragment")
        let parity = code.kinds[code.dataCount]
        let absent = code.kinds[random.index(below: code.dataCount)]
        faults.interception = { call in
            guard case .read(let read) = call.call, read.byteCount > 64 else { return nil }
            return call.holder.kind == parity
                ? .forgery : call.holder.kind == absent ? .refusal : nil
        }
        readAll("with one absent and one wrong fragment")
        faults.interception = nil
    }

    /// Each kind of use is recorded, for replicas and for fragments.
    private func useEachChunk() {
        note("drill: uses recorded")
        let (ids, began) = (diskChunks, date)
        for id in ids {
            if random.chance(0.3) {
                save([id])
            } else {
                read(id, random.pick(.download, .range, .verified))
            }
        }
        simulator.run(for: .seconds(2))
        for id in ids where ledger.lastUse(of: id) < began {
            fail("a use isn't recorded: \(ledger.describe(id))")
        }
    }

    /// Each kind of use keeps a chunk in its tier, but a backup doesn't.
    private func keepChunksInUse() {
        guard machines.view.code != nil || cold.isAccepting, files[spareNames[0]] == nil else {
            return
        }
        note("drill: chunks in use")
        let (hot, warm, idle) = (Array(spareNames.prefix(3)), spareNames[3], spareNames[4])
        let staysWarm =
            machines.view.code != nil
            && (settings.coldAfter ?? .zero) - (settings.warmAfter ?? .zero) > .seconds(3)
        var isWarmInUse = false
        for id in spareNames { save([id], isDeclared: true) }
        for _ in 0..<40 where machines.flaw == nil {
            simulator.run(for: .milliseconds(300))
            read(hot[0], simulator.seed % 2 == 0 ? .range : .verified)
            save([hot[1]])
            save([hot[2]], sendsAll: true)
            read(idle, .backup)
            if staysWarm, !cold.wasCold(warm), ledger.holders(of: warm).first?.code != nil {
                isWarmInUse = true
            }
            if isWarmInUse { read(warm, .range) }
        }
        for id in hot
        where cold.wasCold(id) || ledger[id].pieces.keys.contains(where: { $0.code != nil }) {
            fail("chunk \(id.short) has left the hot tier while it was in use")
        }
        if isWarmInUse, cold.wasCold(warm) {
            fail("chunk \(warm.short) has left the warm tier while it was in use")
        }
        rest(after: "the last use")
    }

    /// A store that is down or empty makes no chunk count as lost, and the reports show it.
    private func loseColdStore() {
        guard let bucket = cold.bucket else { return }
        note("drill: cold store unavailable")
        let (ids, contents) = (coldChunks, bucket.contents)
        bucket.isDown = true
        wait("the cold store has stopped", seconds: 20) { reports in
            reports.values.allSatisfy { $0.cold?.failure != nil }
                ? nil : "a node doesn't report that"
        }
        if random.chance(0.5) { (bucket.contents, bucket.isDown) = ([:], false) }
        scrub()
        cold.verify()
        for error in failures(ofReading: ids, [.download, .verified]) where error?.isLoss == true {
            fail("a chunk counts as lost while the cold store is unavailable")
        }
        (bucket.contents, bucket.isDown) = (contents, true)
        runOneSecond()
        bucket.isDown = false
        rest(after: "the cold store's return")
    }

    /// A download returns a cold chunk to the disks, and a backup doesn't. One object remains.
    private func warmColdChunk() {
        guard let id = coldChunks.randomElement(using: &random) else { return }
        note("drill: cold chunk read")
        let began = simulator.now
        func hasReturned() -> Bool {
            ledger[id].pieces.values.contains { $0.held.wasSometime(since: began) }
        }
        readAll("in a backup", [.backup])
        if hasReturned() { fail("a backup returns chunk \(id.short) to the disks") }
        read(id, .range)
        wait("a download", seconds: 20) { _ in
            hasReturned() ? nil : "chunk \(id.short) is still cold"
        }
        if random.chance(0.5) {
            cold.bucket?.truncatesObjects = true
            simulator.run(for: (settings.coldAfter ?? .zero) + .seconds(2))
            cold.bucket?.truncatesObjects = false
        }
        rest(after: "a download")
        if cold.objects(of: id).count > 1 { fail("an older object stays: \(ledger.describe(id))") }
    }

    /// A file comes back after its object was marked for deletion. The mark goes, and the object stays.
    private func restoreColdFile() {
        guard let id = coldChunks.randomElement(using: &random), let bucket = cold.bucket else {
            return
        }
        note("drill: cold file restored")
        let count = bucket.contents.count
        delete(id)
        wait("a deletion", seconds: 20) { _ in
            bucket.contents.count > count ? nil : "no object is marked"
        }
        files[id] = simulator.now
        let end = simulator.now + settings.deletedTime + .seconds(random.pick(0, 6))
        faults.begin(StepOutage(step: .references, end: end))
        if let other = coldChunks.last, other != id { delete(other) }
        rest(after: "the return of a file")
    }

    private func removeColdStore() {
        note("drill: cold store removed")
        // The store can become empty without the nodes that collect no object.
        let collectors = ([0] + coldChunks.map(\.partitionNumber)).map {
            machines.view.current.owner(of: $0, copy: 0)
        }
        switch random.index(below: 4) {
        case 0:
            for node in machines.numbers where !collectors.contains(node) {
                faults.isolatedUntil[node] = simulator.now + .seconds(6)
            }
        case 1: faults.interrupt([.write, .confirm, .confirm, .getObject])
        default:
            cold.bucket?.unlisted = Set(coldChunks.prefix(1).flatMap(cold.objects))
            simulator.schedule(after: .seconds(5)) { [bucket = cold.bucket] in bucket?.unlisted = []
            }
        }
        cold.toggle()
        overtakeColdReads()
        rest(after: "the removal of the cold store")
        readAll("without the cold store")
    }

    /// A lost chunk is reported, and its remaining pieces stay.
    private func destroyChunk() {
        guard let id = largeFiles.randomElement(using: &random) else { return }
        note("drill: chunk destroyed", "\(id.short)")
        ledger[id].isDestroyed = true
        ledger[id].mayBeCalledLost = true
        let holders = ledger.holders(of: id).shuffled(using: &random)
        let kept = holders.dropFirst(random.pick(3, 3, 6))
        if random.chance(0.5) {
            for holder in holders.dropLast(kept.count) { faults.damage(id, holder) }
        } else if !holders.isEmpty {
            stage([id: kept.map { StagedPiece(holder: $0) }])
        }
        for name in cold.objects(of: id) {
            if random.chance(0.5) {
                cold.bucket?.contents[name] = nil
            } else {
                cold.bucket?.contents[name]?[40] ^= 1
            }
        }
        ledger[id].excused.set(true, at: simulator.now)
        if random.chance(0.5) {
            faults.interrupt(cold.isAccepting ? [.getObject, .references] : [.references])
        }
        if cold.isAccepting { cold.verify() } else { scrub() }
        wait("the loss of chunk \(id.short)", seconds: 60) { reports in
            if cold.isAccepting, cold.loss == nil || cold.verification?.finished == nil {
                return "the cold store is still trusted"
            }
            return Set(reports.values.flatMap(\.lost)) == ["\(id)"] ? nil : "it isn't reported"
        }
        if failures(ofReading: [id], [.verified])[0]?.isLoss != true {
            fail("a read doesn't call chunk \(id.short) lost")
        }
        guard cold.isAccepting else { return outliveLoss(of: id, keeping: kept.map(\.kind)) }
        guard let other = coldChunks.first(where: { $0 != id }) else { return }
        let objects = cold.objects(of: other)
        simulator.run(for: .seconds(2))
        read(other, .range)
        simulator.run(for: (settings.coldAfter ?? .zero) + .seconds(3))
        if cold.objects(of: other) != objects {
            fail("chunks move to a cold store that has lost data")
        }
    }

    /// A lost chunk doesn't block a placement change, and the next upload repairs it.
    private func outliveLoss(of id: Digest, keeping kinds: [PieceKind]) {
        guard random.chance(0.4) else { return }
        replaceMember()
        wait("a placement change beside a lost chunk") { _ in
            machines.isPlaced ? nil : "it hasn't finished"
        }
        for _ in 0..<3 { runOneSecond() }
        if !Set(ledger.holders(of: id).map(\.kind)).isSuperset(of: kinds) {
            fail("a lost chunk's pieces don't stay: \(ledger.describe(id))")
        }
        save([id], sendsAll: true)
        rest(after: "the upload of a lost chunk")
    }
}
