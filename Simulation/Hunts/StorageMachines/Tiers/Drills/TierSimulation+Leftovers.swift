internal import Crypto
internal import Placement
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

// Drills that begin with chosen pieces on the disks.
extension TierSimulation {
    private func wholeForm(of id: Digest, _ code: ErasureCode?) -> [StagedPiece] {
        machines.view.expectedHolders(of: id, code).map { StagedPiece(holder: $0) }
    }

    private func forms(of id: Digest) -> [ErasureCode?] {
        isLarge(id) ? machines.view.forms : [nil]
    }

    /// Maintenance cleans up after any mix of stopped conversions, handoffs, deletions and damage.
    func cleanUpLeftovers() {
        let isMoving = random.chance(0.5)
        note("drill: leftovers", isMoving ? "while nodes change" : "")
        // If only these holders give lists, the chunks that they lack are in no list.
        let weak = ErasureCode.allCases.flatMap { $0.kinds.shuffled(using: &random).prefix(2) }
        var pieces: [Digest: [StagedPiece]] = [:]
        let hasGarbage = random.chance(0.4)
        for id in names where hasGarbage || files[id] != nil {
            pieces[id] = drawLeftovers(of: id, weak, isMoving: isMoving)
        }
        switch random.index(below: 5) {
        case 0 where isMoving: faults.withholdLists(except: weak)
        case 1 where isMoving: faults.withholdLists()
        case 2 where cold.isAccepting: faults.interrupt(TierFaults.coldSteps)
        default: faults.interrupt(isMoving ? TierFaults.takeoverSteps : TierFaults.conversionSteps)
        }
        let (began, areShardsSilent) = (simulator.now, faults.outage(of: .references) != nil)
        cold.bucket?.latePutProbability = 0.15
        stage(pieces)
        if isMoving {
            replaceMember()
        } else {
            faults.changeEpoch(during: random.pick(.write, .condemn, .confirm))
        }
        if random.chance(0.5) { readAndCheckAll() }
        for _ in 0..<4 { runOneSecond() }
        faults.interception = nil
        cold.bucket?.latePutProbability = 0
        rest(after: "a start with leftovers")
        for id in names where files[id] == nil && !isMoving && !areShardsSilent {
            let added = Set(ledger[id].pieces.filter { $1.held.wasSometime(since: began) }.keys)
                .subtracting(pieces[id]?.map(\.holder) ?? [])
            if added.contains(where: { $0.code != nil }) {
                fail("the unreferenced chunk \(id.short) is converted or repaired")
            }
        }
        readAll("after a start with leftovers", [.backup])
    }

    /// A file's chunk keeps its object, or one readable form.
    private func drawLeftovers(of id: Digest, _ weak: [PieceKind], isMoving: Bool) -> [StagedPiece]
    {
        let isNeeded = files[id] != nil
        var forms = forms(of: id).shuffled(using: &random)
        if isLarge(id), random.chance(0.4) { forms.insert(machines.view.code, at: 0) }
        var pieces = wholeForm(of: id, forms[0]).shuffled(using: &random)
        // Files refer to deleted pieces after a restore of the metadata.
        if !isMoving, random.chance(0.1) {
            return pieces.map { StagedPiece(holder: $0.holder, state: .deleted) }
        }
        // A new owner relies on two replicas.
        let spareCount = forms[0] == nil && isMoving ? 1 : 2
        let isExpendable = !isNeeded || !cold.objects(of: id).isEmpty
        let markProbability = random.pick(0, 0, 0.3, 1)
        for place in pieces.indices {
            if random.chance(markProbability) { pieces[place].state = .condemned }
            guard random.chance(0.15) else { continue }
            pieces[place].duplicates = [random.pick(.intact, .condemned, .damaged)]
        }
        switch random.index(below: 5) {
        case 0: pieces.removeAll { weak.contains($0.holder.kind) }
        case 1: pieces.removeLast(random.pick(1, spareCount))
        case 2 where isNeeded:
            for place in 0..<random.pick(1, spareCount) { pieces[place].state = .damaged }
        case 3 where isExpendable: pieces = Array(pieces.prefix(random.pick(1, 2)))
        default: break
        }
        var others: [Holder] = []
        for code in forms where code != forms[0] && random.chance(0.4) {
            let share = random.pick(0.3, 0.7, 1)
            others += machines.view.expectedHolders(of: id, code).filter { _ in random.chance(share)
            }
        }
        for node in machines.numbers where random.chance(0.15) {
            let code = forms[random.index(below: forms.count)]
            others.append(Holder(code?.kinds.randomElement(using: &random) ?? .replica, node))
        }
        for holder in others where !pieces.contains(where: { $0.holder == holder }) {
            pieces.append(StagedPiece(holder: holder, state: random.pick(.intact, .condemned)))
        }
        return pieces
    }

    /// A use that only one holder has seen keeps the chunk in its tier, and outlasts conversions.
    func hideLastUse() {
        let view = machines.view
        guard let witness = view.current.members.randomElement(using: &random)?.node else { return }
        note("drill: one holder knows of a use", "s\(witness)")
        let lastUse = date + 5
        var pieces: [Digest: [StagedPiece]] = [:]
        for id in largeFiles.prefix(8) {
            let forms = view.forms.shuffled(using: &random).prefix(random.pick(1, 1, 2))
            var all = forms.flatMap { wholeForm(of: id, $0) }
            all[all.firstIndex { $0.holder.node == witness } ?? 0].lastUse = lastUse
            pieces[id] = all
        }
        let end = simulator.now + .seconds(2)
        faults.begin(StepOutage(step: random.pick(.list, .digest), end: end, node: witness))
        stage(pieces)
        scrub()
        while date < lastUse { runOneSecond() }
        for (id, staged) in pieces.sorted(by: { $0.key < $1.key }) {
            if ledger.lastUse(of: id) != lastUse {
                fail("the last use is lost: \(ledger.describe(id))")
            }
            if staged.allSatisfy({ $0.holder.code == nil }),
                ledger.holders(of: id).contains(where: { $0.code != nil })
            {
                fail("chunk \(id.short) has left the hot tier while it was in use")
            }
        }
        rest(after: "a use that one holder has seen")
    }

    /// While no disk has space for repairs, the reports count exactly the incomplete chunks.
    func countIncompleteChunks() {
        note("drill: incomplete chunks")
        var pieces: [Digest: [StagedPiece]] = [:]
        for id in files.keys.sorted() where random.chance(0.6) {
            pieces[id] = wholeForm(of: id, isLarge(id) ? machines.view.code : nil)
                .shuffled(using: &random).dropLast(random.pick(1, 2))
        }
        faults.begin(StepOutage(step: .read, end: simulator.now + .seconds(1)))
        stage(pieces)
        let all = machines.numbers.flatMap(disks)
        for disk in all { disk.isFull = true }
        wait("the loss of pieces", seconds: 15) { reports in
            let count = reports.values.reduce(0) { $0 + Int($1.belowTargetCount) }
            let expected = pieces.count { id, staged in
                ledger.holders(of: id)
                    != machines.view.expectedHolders(of: id, staged[0].holder.code)
            }
            return count == expected
                ? nil : "\(count) chunks are reported as incomplete, not \(expected)"
        }
        for disk in all { disk.isFull = false }
        rest(after: "the loss of pieces")
    }

    /// A node reads its first object back, and removes nothing if the store has damaged it.
    func damageNewObjects() {
        guard let id = largeFiles.randomElement(using: &random), let bucket = cold.bucket else {
            return
        }
        note("drill: new objects damaged", "\(id.short)")
        bucket.damagesObjects = true
        ledger[id].mayBeCalledLost = true
        let pieces = wholeForm(of: id, machines.view.code)
        stage([id: pieces])
        wait("a damaged write", seconds: 15) { _ in
            cold.loss == nil ? "the cold store is still trusted" : nil
        }
        runOneSecond()
        if ledger.holders(of: id).count < pieces.count { fail("a damaged object replaces pieces") }
        bucket.damagesObjects = false
        readAll("beside a damaged object", [.backup])
        rest(after: "a damaged write")
        readAll("after a damaged write", [.backup])
    }
}
