internal import Chunks
internal import Crypto
internal import Placement
internal import Storage
internal import VirtualWorld
internal import World

/// A piece that a drill puts on the disk of a stopped node.
struct StagedPiece {
    enum State { case intact, condemned, damaged, deleted }

    let holder: Holder
    var state = State.intact
    /// The states of further records of the piece, if the node has enough disks.
    var duplicates: [State] = []
    /// Nil means the chunk's first use.
    var lastUse: UInt32?
}

/// Changes to a node's disks before its next start.
struct DiskEdit {
    /// The pieces that replace all pieces of each chunk.
    let pieces: [Digest: [StagedPiece]]
    /// Whether one disk is then emptied into the others, as by `cairn admin disk remove`.
    let removesDisk: Bool
}

extension TierSimulation {
    /// Restarts the cluster with exactly these pieces of the chunks. Faults would take many runs to
    /// leave each such combination behind.
    func stage(_ pieces: [Digest: [StagedPiece]]) {
        for node in machines.numbers {
            machines.host(node)?.run { try? await $0.storage?.checkpoint() }
        }
        simulator.run(for: .milliseconds(20))
        for node in machines.numbers { machines.machine(node)?.kill() }
        for (id, staged) in pieces.sorted(by: { $0.key < $1.key }) {
            simulator.annotate(
                "\(id.short) gets \(staged.map { "\($0.holder) \($0.state) +\($0.duplicates.count)" })"
            )
            // A deleted record stays on its disk, and so does its damage.
            ledger[id].pieces = ledger[id].pieces.filter { holder, piece in
                piece.isDamaged && !piece.retained.isEmpty
                    && !staged.contains { $0.holder == holder }
            }
            .mapValues { _ in PieceLedger.Piece(isDamaged: true) }
            ledger[id].firstUse = min(ledger[id].firstUse, date - 20)
            ledger[id].excused.set(true, at: simulator.now)
        }
        for node in machines.numbers {
            edits[node] = DiskEdit(pieces: pieces, removesDisk: random.chance(0.2))
            machines.start(node)
        }
        simulator.run(for: .milliseconds(300))
    }

    func editDisks(of node: UInt64, _ settings: ChunkStore.Settings, _ world: World) async throws {
        guard let edit = edits.removeValue(forKey: node) else { return }
        let lane = try world.makeLane("disk tool", true)
        try await Task.detached(executorPreference: lane) {
            try self.apply(edit, to: node, settings)
        }.value
    }

    private var time: UInt64 { UInt64(date) * 1_000_000_000 }

    private func apply(_ edit: DiskEdit, to node: UInt64, _ settings: ChunkStore.Settings) throws {
        let numbers = DeletionMarkNumbers()
        var open = try disks(of: node).map {
            (
                disk: $0,
                stores: try DiskStores($0.configuration, settings, numbers: numbers, at: time)
            )
        }
        let ids = edit.pieces.keys.sorted()
        for (disk, stores) in open {
            for kind in PieceKind.all where !IndexRows(on: disk.device, kind: kind).stored.isEmpty {
                try stores.open(kind, at: time).remove(ids)
            }
        }
        for id in ids {
            for piece in edit.pieces[id] ?? [] where piece.holder.node == node {
                open.shuffle(using: &random)
                for (state, place) in zip([piece.state] + piece.duplicates, open) {
                    try write(piece, of: id, state, to: place.disk, place.stores)
                }
            }
        }
        guard edit.removesDisk, open.count > 1 else { return }
        let before = usablePieces(on: open.map(\.disk))
        let (disk, source) = open.removeFirst()
        note("disk emptied", "\(disk.number) of s\(node)")
        _ = try source.copy(to: open.map(\.stores), at: time)
        if let piece = before.subtracting(usablePieces(on: open.map(\.disk))).min() {
            fail("the removal of a disk loses \(piece)")
        }
        disk.wipe()
    }

    private func write(
        _ piece: StagedPiece, of id: Digest, _ state: StagedPiece.State, to disk: TierDisk,
        _ stores: DiskStores
    ) throws {
        let kind = piece.holder.kind
        let (store, buffer) = (try stores.open(kind, at: time), content(of: id).buffer(of: kind))
        buffer.lastUse = piece.lastUse ?? ledger[id].firstUse
        if kind != .replica { buffer.compress() }
        try store.write([buffer], at: time)
        if state == .condemned || state == .deleted {
            let number = try store.condemn([id], at: time, until: time + 86_400_000_000_000)[0]
            if state == .deleted { try store.delete([(id, number)], at: time) }
        }
        try store.checkpoint()
        if state == .damaged, let row = IndexRows(on: disk.device, kind: kind).stored[id] {
            disk.damage(row.place, kind)
        }
    }

    /// Describes what the disks can give, in a way that doesn't depend on the disk.
    private func usablePieces(on disks: [TierDisk]) -> Set<String> {
        var found: Set<String> = []
        for disk in disks {
            for kind in PieceKind.all {
                let (rows, holder) = (
                    IndexRows(on: disk.device, kind: kind), Holder(kind, disk.node)
                )
                for id in Array(rows.deleted.keys) + rows.stored.keys
                where rows.stored[id].map({ disk.isDamaged($0.place, kind) }) != true {
                    found.insert("the bytes of \(holder) of \(id.short)")
                    guard let row = rows.stored[id], row.mark == nil else { continue }
                    found.insert("\(holder) of \(id.short), last used at \(row.lastUse)")
                }
            }
        }
        return found
    }
}
