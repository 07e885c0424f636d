internal import Chunks
internal import Crypto
internal import KeyValue
internal import Placement
internal import Storage
internal import VirtualWorld
internal import World

/// Follows every replica and fragment through the disks' indexes, and checks each change.
///
/// 1. A chunk of a file has two replicas, all fragments of a code, or an object. If a disk fault has
///    taken a piece, the chunk must only be recoverable until it is repaired.
/// 2. A piece is removed only under a deletion mark that a checked call has quoted.
/// 3. A piece is deleted only if the chunk was unreferenced a grace period after that mark.
/// 4. A restart loses no piece.
/// 5. A last use lies between a user's first and latest request. Only large, old chunks change tier.
/// 6. A new holder confirms a partition only with the pieces of all readable chunks.
/// 7. A deleted piece is retained for the whole time, unless a disk has been full.
/// 8. A new piece goes to the emptiest disk for its tier. Fragments are compressed at once.
final class PieceLedger {
    struct Piece {
        /// The piece's row on each mounted disk that has it.
        var rows: [Int: IndexRows.Stored] = [:]
        var held = ReplicaLedger.Period()
        /// The piece is held without a deletion mark.
        var live = ReplicaLedger.Period()
        var intact = ReplicaLedger.Period()
        /// Whether a fault has damaged the latest record.
        var isDamaged = false
        /// The disks that have the bytes of a deleted record.
        var retained: Set<Int> = []
        /// When the oldest of these records was deleted, if that is known.
        var deletedAt: Instant?
        /// A crash before this time undoes the latest write.
        var durableAt = Instant(nanoseconds: 0)
        var markTimes: [UInt64: Instant] = [:]
        var quotedMarks: Set<UInt64> = []
    }

    struct Chunk {
        var pieces: [Holder: Piece] = [:]
        /// A disk fault has taken a piece, and no form has been complete since.
        var excused = ReplicaLedger.Period()
        /// A drill has left no readable form.
        var isDestroyed = false
        /// A drill has given the nodes a reason to report a loss.
        var mayBeCalledLost = false
        /// When the shards were asked, and then called the chunk unreferenced.
        var unreferencedTimes: [Instant] = []
        /// When the last piece of a form, or an object, has vanished.
        var moveTimes: [Instant] = []
        /// The bounds of a last use, in seconds since 1970.
        var firstUse = UInt32.max
        var lastUseMax: UInt32 = 0
    }

    unowned let run: TierSimulation
    private(set) var chunks: [Digest: Chunk] = [:]
    /// The node whose disks return errors or are unmounted.
    var unreliableNode: UInt64? {
        didSet { if let node = unreliableNode ?? oldValue { excuseChunks(at: node) } }
    }

    private var now: Instant { run.simulator.now }
    private var view: PlacementView { run.machines.view }

    init(_ run: TierSimulation) { self.run = run }

    subscript(id: Digest) -> Chunk {
        get { chunks[id] ?? Chunk() }
        _modify { yield &chunks[id, default: Chunk()] }
    }

    subscript(id: Digest, holder: Holder) -> Piece {
        get { chunks[id]?.pieces[holder] ?? Piece() }
        _modify { yield &self[id].pieces[holder, default: Piece()] }
    }

    func holders(of id: Digest) -> [Holder] {
        self[id].pieces.filter(\.value.held.isNow).keys.sorted()
    }

    func pieces(at node: UInt64) -> [(id: Digest, holder: Holder)] {
        chunks.flatMap { id, chunk in chunk.pieces.keys.filter { $0.node == node }.map { (id, $0) }
        }
        .sorted { $0 < $1 }
    }

    func lastUse(of id: Digest) -> UInt32 {
        self[id].pieces.values.flatMap(\.rows.values).map(\.lastUse).max() ?? 0
    }

    func describe(_ id: Digest) -> String {
        "chunk \(id.short) has \(holders(of: id)) and \(run.cold.objects(of: id).count) objects"
    }

    // MARK: Events

    func excuseChunks(at node: UInt64) {
        for (id, holder) in pieces(at: node) where self[id, holder].held.isNow {
            self[id].excused.set(true, at: now)
        }
    }

    /// Replaces what is known of a node with the indexes of these disks.
    func adopt(_ disks: [TierDisk], of node: UInt64, expectingAllBefore crash: Instant? = nil) {
        for (id, holder) in pieces(at: node) {
            self[id, holder].rows = [:]
            self[id, holder].retained = []
            self[id, holder].deletedAt = nil
        }
        for disk in disks {
            for kind in PieceKind.all {
                let (rows, holder) = (IndexRows(on: disk.device, kind: kind), Holder(kind, node))
                for id in rows.deleted.keys { self[id, holder].retained.insert(disk.number) }
                for (id, row) in rows.stored {
                    self[id, holder].rows[disk.number] = row
                    // Recovery doesn't know the last use.
                    self[id].lastUseMax = max(self[id].lastUseMax, row.lastUse)
                }
            }
        }
        for (id, holder) in pieces(at: node) {
            let piece = self[id, holder]
            if piece.held.isNow == piece.rows.isEmpty {
                run.simulator.annotate(
                    "\(holder) of \(id.short) is \(piece.rows.isEmpty ? "gone" : "back")")
            }
            if let crash, piece.intact.isNow, piece.rows.isEmpty, piece.durableAt < crash,
                node != unreliableNode
            {
                run.fail("\(holder) of chunk \(id.short) is lost in a restart")
            }
            refresh(id, holder)
        }
    }

    func observe(_ batch: WriteBatch, on disk: TierDisk) {
        var removed: [(id: Digest, holder: Holder)] = []
        var deleted: Set<Digest> = []
        var purged: [(id: Digest, holder: Holder)] = []
        batch.forEach { change, key, value in
            let start = key.byteCount - 1 - Digest.byteCount
            guard 0...1 ~= start, let id = Digest(copying: key.extracting((start + 1)...)),
                let kind = PieceKind(number: UInt32(key.number(at: 0, byteCount: start)))
            else { return }
            let holder = Holder(kind, disk.node)
            switch (key.number(at: start, byteCount: 1), change) {
            case (1, .put):
                var rows = IndexRows(kind: kind)
                rows.add(key, value)
                if let row = rows.stored[id] { put(row, id, holder, disk) }
            case (1, .remove): removed.append((id, holder))
            case (4, .put):
                if self[id, holder].retained.isEmpty { self[id, holder].deletedAt = now }
                self[id, holder].retained.insert(disk.number)
                deleted.insert(id)
            case (4, .remove):
                if self[id, holder].retained.remove(disk.number) != nil {
                    purged.append((id, holder))
                }
            default: break
            }
        }
        for (id, holder) in purged where !self[id, holder].held.isNow { checkPurge(id, holder) }
        for (id, holder) in removed { remove(id, holder, disk, isRetained: deleted.contains(id)) }
    }

    private func put(_ row: IndexRows.Stored, _ id: Digest, _ holder: Holder, _ disk: TierDisk) {
        let old = self[id, holder].rows.updateValue(row, forKey: disk.number)
        if old?.place != row.place {
            run.simulator.annotate("\(holder) of \(id.short) is written to disk \(disk.number)")
            self[id, holder].durableAt = run.simulator.time
            self[id, holder].isDamaged = false
            if holder.kind != .replica, !run.cold.wasCold(id) {
                checkAge(of: id, run.settings.warmAfter)
            }
            if old == nil { checkNewRecord(row, id, holder, disk) }
        }
        if let mark = row.mark, mark != old?.mark {
            run.simulator.annotate("\(holder) of \(id.short) is condemned")
            self[id, holder].markTimes[mark.number] = now
        }
        // Objects and deleted records have no last use.
        if run.cold.wasCold(id) || self[id].pieces.values.contains(where: { !$0.retained.isEmpty })
        {
            self[id].lastUseMax = max(self[id].lastUseMax, run.date + 1)
        }
        // A use gets the time at which it is saved, which a faulty disk delays.
        if holder.node == unreliableNode {
            self[id].lastUseMax = max(self[id].lastUseMax, row.lastUse)
        }
        if row.lastUse < old?.lastUse ?? self[id].firstUse || row.lastUse > self[id].lastUseMax {
            run.fail(
                "\(holder) of chunk \(id.short) has a wrong last use, \(Int(run.date) - Int(row.lastUse)) s ago"
            )
        }
        refresh(id, holder)
    }

    private func remove(_ id: Digest, _ holder: Holder, _ disk: TierDisk, isRetained: Bool) {
        let mark = self[id, holder].rows.removeValue(forKey: disk.number)?.mark?.number ?? 0
        let event = "\(holder) of \(id.short) is \(isRetained ? "deleted" : "removed")"
        run.simulator.annotate("\(event) from disk \(disk.number)")
        refresh(id, holder)
        let piece = self[id, holder]
        guard piece.rows.isEmpty else { return run.count("duplicate removed") }
        run.count(
            "\(holder.code == nil ? "replica" : "fragment") \(isRetained ? "deleted" : "removed")")
        if !holders(of: id).contains(where: { $0.code == holder.code }) {
            self[id].moveTimes.append(now)
        }
        checkDurability(of: id, "after \(event)")
        guard let marked = piece.markTimes[mark] else {
            // Without tiers, a former owner drops its replica without a mark.
            if !run.mayLackTiers || holder.kind != .replica {
                run.fail("\(event) without a deletion mark")
            }
            return
        }
        if isRetained {
            let due = marked + run.settings.condemnedTime + run.clockSkew
            if !self[id].unreferencedTimes.contains(where: { $0 >= due }) {
                run.fail("\(event), but wasn't unreferenced after the grace period")
            }
        } else if !run.hasLocalCalls, !run.mayLackTiers, !piece.quotedMarks.contains(mark) {
            run.fail("\(event) under a mark that no removal has quoted")
        }
    }

    func refresh(_ id: Digest, _ holder: Holder) {
        var piece = self[id, holder]
        let disks = run.disks(of: holder.node)
        piece.held.set(!piece.rows.isEmpty, at: now)
        piece.live.set(piece.rows.values.contains { $0.mark == nil }, at: now)
        piece.intact.set(
            piece.rows.contains { !disks[$0].isDamaged($1.place, holder.kind) }, at: now)
        self[id, holder] = piece
        if holder.node == unreliableNode, piece.held.isNow { self[id].excused.set(true, at: now) }
    }

    /// Ends the excuse of each chunk that has one complete form, and no other piece.
    func endExcuses() {
        guard unreliableNode == nil, view.next == nil else { return }
        for (id, chunk) in chunks where chunk.excused.isNow {
            let found = holders(of: id)
            guard found == view.expectedHolders(of: id, found.first?.code),
                found.allSatisfy({ self[id, $0].live.isNow && self[id, $0].intact.isNow })
            else { continue }
            self[id].excused.set(false, at: now)
        }
    }

    // MARK: Invariants

    /// Checks invariant 1.
    func checkDurability(of id: Digest, _ occasion: @autoclosure () -> String) {
        guard run.files[id] != nil, !self[id].isDestroyed, run.cold.objects(of: id).isEmpty else {
            return
        }
        let isKept =
            self[id].excused.isNow
            ? isDecodable(self[id].pieces.filter { $1.intact.isNow || !$1.retained.isEmpty }.keys)
            : view.forms.contains {
                hasQuorum(view.expectedHolders(of: id, $0)) { self[id, $0].held.isNow }
            }
        if !isKept {
            run.fail("\(occasion()), no form of a file's chunk is whole: \(describe(id))")
        }
    }

    func checkDurability(_ occasion: String) {
        for id in run.files.keys.sorted() { checkDurability(of: id, occasion) }
    }

    /// Whether two replicas, or all fragments, meet the condition.
    func hasQuorum(_ holders: [Holder], _ condition: (Holder) -> Bool) -> Bool {
        holders.count(where: condition) >= holders.first?.code?.fragmentCount ?? 2
    }

    func isDecodable(_ holders: some Sequence<Holder>) -> Bool {
        Dictionary(grouping: holders, by: \.code).contains {
            Set($1.map(\.kind)).count >= $0?.dataCount ?? 1
        }
    }

    /// Checks invariant 5 for a chunk that enters the tier with this age.
    func checkAge(of id: Digest, _ age: Duration?) {
        let isOld = age.map { .seconds(Int(run.date) - Int(self[id].firstUse)) >= $0 } ?? false
        if !isOld || !run.isLarge(id) {
            run.fail("chunk \(id.short) is too new or too small to change its tier")
        }
    }

    /// Checks invariant 7.
    private func checkPurge(_ id: Digest, _ holder: Holder) {
        checkDurability(of: id, "after a purge")
        guard let deleted = self[id, holder].deletedAt, holder.node != run.victim,
            now - deleted < run.settings.deletedTime - .milliseconds(100),
            !run.disks(of: holder.node).contains(where: \.wasFull)
        else { return }
        run.fail("\(holder) of chunk \(id.short) is purged after only \(now - deleted)")
    }

    /// Checks invariant 8.
    private func checkNewRecord(
        _ row: IndexRows.Stored, _ id: Digest, _ holder: Holder, _ disk: TierDisk
    ) {
        let isCoded = holder.kind != .replica
        // Beside a hanging disk, compression is left to the scrub.
        if isCoded, holder.node != unreliableNode,
            run.content(of: id).isCompressible(as: holder.kind),
            row.place.byteCount >= row.byteCount
        {
            run.fail("\(holder) of chunk \(id.short) isn't compressed")
        }
        func rank(_ disk: TierDisk) -> (Int, Int) {
            (disk.isForFragments == isCoded ? 1 : 0, disk.byteCountFree())
        }
        if run.isCalm, run.areUsersActive,
            run.disks(of: disk.node).contains(where: { rank($0) > rank(disk) })
        {
            run.fail("\(holder) of chunk \(id.short) isn't on the emptiest disk for its tier")
        }
    }

    /// Checks invariant 6.
    func checkConfirmation(by node: UInt64, of partitions: [UInt8]) {
        let began = run.machines.changeBegan
        for id in chunks.keys.sorted()
        where partitions[id.partitionNumber / 8] & 1 << UInt8(id.partitionNumber % 8) != 0 {
            for code in view.forms {
                let old = view.expectedHolders(of: id, code)
                let keptCount = old.count {
                    $0.node != run.victim && self[id, $0].intact.wasAlways(since: began)
                }
                guard keptCount >= code?.dataCount ?? 2 else { continue }
                for holder in view.expectedHolders(of: id, code, isNext: true)
                where holder.node == node && !old.contains(holder) {
                    run.count("piece taken over")
                    guard !self[id, holder].live.wasSometime(since: began) else { continue }
                    run.fail(
                        "a partition is confirmed without an unmarked \(holder): \(describe(id))")
                }
            }
        }
    }
}
