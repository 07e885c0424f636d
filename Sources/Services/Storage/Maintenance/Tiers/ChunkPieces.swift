internal import Chunks
internal import Crypto
internal import Placement

/// A way to keep a chunk on the cluster's disks. It is *whole* if every holder has its piece.
enum ChunkForm: Hashable, Comparable {
    case replicas
    case fragments(ErasureCode)

    init(of kind: PieceKind) {
        if case .fragment(let code, _) = kind { self = .fragments(code) } else { self = .replicas }
    }

    /// The number of different pieces that give the chunk.
    var neededCount: Int {
        if case .fragments(let code) = self { code.dataCount } else { 1 }
    }
}

/// A node, and the kind of piece that it holds. A node may hold several kinds of one chunk.
struct PieceHolder: Hashable, Comparable {
    let kind: PieceKind
    let node: UInt64

    var form: ChunkForm { ChunkForm(of: kind) }

    static func < (left: Self, right: Self) -> Bool {
        (left.kind, left.node) < (right.kind, right.node)
    }
}

/// The pieces of a chunk that its holders have listed. Lists are made at different moments, so
/// they help to plan work, but never justify a removal.
struct ChunkPieces {
    let id: Digest
    var pieces: [PieceHolder: ListedPiece] = [:]
    /// The holders that gave no list.
    var silent: Set<PieceHolder> = []

    /// The latest use that any holder has seen, in seconds since 1970.
    var lastUse: UInt32 { pieces.values.map(\.lastUse).max() ?? 0 }

    /// The chunk's length. It includes a few bytes of padding if there are fragments.
    var byteCount: Int {
        pieces.map { holder, piece in
            let header = holder.kind == .replica ? 0 : Fragments.headerByteCount
            return (piece.byteCount - header) * holder.form.neededCount
        }.max() ?? 0
    }

    /// The forms of which there is at least one piece.
    var forms: [ChunkForm] { Set(pieces.keys.map(\.form)).sorted() }

    func holders(of form: ChunkForm) -> [PieceHolder] {
        pieces.keys.filter { $0.form == form }.sorted()
    }

    /// Whether the holder has its piece, without a deletion mark.
    func isStored(at holder: PieceHolder) -> Bool { pieces[holder]?.isCondemned == false }

    func isWhole(_ form: ChunkForm, _ view: PlacementView) -> Bool {
        view.allHolders(of: form, in: id.partition)?.allSatisfy { pieces[$0] != nil } ?? false
    }

    /// How many more kinds of pieces the form has than a read needs. Negative if it is unreadable.
    func spareCount(of form: ChunkForm) -> Int {
        Set(holders(of: form).map(\.kind)).count - form.neededCount
    }

    /// Whether the form stays readable if any one node is lost.
    func survivesLoss(_ form: ChunkForm) -> Bool {
        let holders = holders(of: form)
        return holders.allSatisfy { lost in
            Set(holders.filter { $0.node != lost.node }.map(\.kind)).count >= form.neededCount
        }
    }

    func filter(_ isIncluded: (PieceHolder) -> Bool) -> ChunkPieces {
        ChunkPieces(id: id, pieces: pieces.filter { isIncluded($0.key) }, silent: silent)
    }
}

extension PlacementView {
    /// Whether chunks may exist as anything but replicas.
    var hasTiers: Bool { !fragmentTables.isEmpty || coldStore != nil }

    /// The form's holders in the current table, or in the next one.
    func holders(of form: ChunkForm, in partition: Int, isNext: Bool = false) -> [PieceHolder] {
        guard case .fragments(let code) = form else {
            let owners = (isNext ? next : current)?.owners(of: partition) ?? []
            return owners.map { PieceHolder(kind: .replica, node: $0) }
        }
        let nodes = (isNext ? nextFragmentTables : fragmentTables)[code]?.holders(of: partition)
        return zip(code.kinds, nodes ?? []).compactMap { kind, node in
            node.map { PieceHolder(kind: kind, node: $0) }
        }
    }

    /// The form's current holders, or nil if there are too few nodes for it to be whole.
    func allHolders(of form: ChunkForm, in partition: Int) -> [PieceHolder]? {
        let holders = holders(of: form, in: partition)
        if case .fragments(let code) = form, holders.count < code.fragmentCount { return nil }
        return holders.isEmpty ? nil : holders
    }

    var codedForms: [ChunkForm] { fragmentTables.keys.sorted().map { .fragments($0) } }

    /// The holders of all forms, in the current and the next tables.
    func pieceHolders(in partition: Int) -> Set<PieceHolder> {
        Set(
            ([.replicas] + codedForms).flatMap {
                holders(of: $0, in: partition) + holders(of: $0, in: partition, isNext: true)
            })
    }

    /// Whether the current table assigns this piece to its holder.
    func assigns(_ holder: PieceHolder, in partition: Int) -> Bool {
        holders(of: holder.form, in: partition).contains(holder)
    }
}
