internal import Crypto

// Converting chunks from any form to another. A conversion keeps no state. It may stop anywhere,
// and run beside other conversions, uploads and garbage collection. Each rule prevents a loss.
//
// 1. The new form is written. Pieces with a deletion mark are written again, which voids the mark.
// 2. The old pieces are condemned, and each holder returns a number.
// 3. Only then does every holder of the new form read its piece, and confirm it. A condemned piece
//    confirms nothing. So two conversions in opposite directions can't both succeed.
// 4. The removal presents the numbers. A holder that has received its piece again keeps it.
// 5. No conversion begins while the placement changes, and holders refuse each step under an older
//    epoch. A new holder would otherwise miss the new form.
extension StorageMaintenance {
    /// The deletion marks that holders have put on pieces.
    struct PieceMarks {
        var numbers: [PieceHolder: [(id: Digest, number: UInt64)]] = [:]
        /// The chunks with a piece whose holder didn't answer.
        var failed: Set<Digest> = []
    }

    /// Rule 5.
    func mayConvert(_ view: PlacementView) -> Bool { view.next == nil }

    /// Cuts chunks into the batches that go through the steps together.
    func conversionBatches(_ chunks: [ChunkPieces]) -> [[ChunkPieces]] {
        chunks.batches(
            countMax: limits.convertedCountMax, weightMax: limits.convertedByteCountMax,
            weight: \.byteCount)
    }

    /// Makes a form whole, and removes the other pieces that `isOld` selects. Returns the chunks
    /// for which every step has succeeded.
    func convert(
        _ chunks: [ChunkPieces], to form: ChunkForm, _ view: PlacementView,
        removing isOld: (PieceHolder, _ partition: Int) -> Bool
    ) async -> Set<Digest> {
        let transfers = chunks.map { Transfer(chunk: $0, targets: targets(for: $0, form, view)) }
        let errors = await carryOut(transfers, as: .converting, view)
        let old = chunks.filter { errors[$0.id] == nil }.map { chunk in
            chunk.filter { isOld($0, chunk.id.partition) }
        }
        let marks = await condemnPieces(of: old, view)
        let confirmed = await confirm(old.map(\.id), as: form, view)
        return await removePieces(marks, of: confirmed, view)
    }

    /// The holders whose pieces must be written (rule 1).
    private func targets(
        for chunk: ChunkPieces, _ form: ChunkForm, _ view: PlacementView
    ) -> [PieceHolder] {
        let holders = view.holders(of: form, in: chunk.id.partition)
        let lacking = holders.filter { !chunk.isStored(at: $0) }
        // If only an old piece knows of a recent use, one write passes that on.
        let lag = Duration.seconds(chunk.lastUse - chunk.filter(holders.contains).lastUse)
        let ages = [settings.warmAfter, settings.coldAfter].compactMap(\.self)
        return lacking.isEmpty && ages.contains { lag > $0 / 10 }
            ? Array(holders.prefix(1)) : lacking
    }

    /// Marks all listed pieces of the chunks for deletion (rule 2).
    func condemnPieces(of chunks: [ChunkPieces], _ view: PlacementView) async -> PieceMarks {
        var held: [PieceHolder: [Digest]] = [:]
        for chunk in chunks {
            for holder in chunk.pieces.keys { held[holder, default: []].append(chunk.id) }
        }
        let results = await concurrently(held.sorted { $0.key < $1.key }) {
            try await $0.client.condemn($1.value, at: $1.key.node, view.epoch, kind: $1.key.kind)
        }
        var marks = PieceMarks()
        for ((holder, ids), result) in results {
            guard let numbers = await attempt(.condemning, { try result.get() }) else {
                marks.failed.formUnion(ids)
                continue
            }
            marks.numbers[holder] = zip(ids, numbers).filter { $1 != 0 }.map { ($0, $1) }
        }
        return marks
    }

    /// Returns the chunks that every holder of the form has just read from its disk (rule 3).
    func confirm(_ ids: [Digest], as form: ChunkForm, _ view: PlacementView) async -> Set<Digest> {
        var awaited: [Digest: Int] = [:]
        var held: [PieceHolder: [Digest]] = [:]
        for id in Set(ids).sorted() {
            guard let holders = view.allHolders(of: form, in: id.partition) else { continue }
            awaited[id] = holders.count
            for holder in holders { held[holder, default: []].append(id) }
        }
        let results = await concurrently(held.sorted { $0.key < $1.key }) {
            try await $0.client.confirmPieces($1.value, $1.key.kind, at: $1.key.node, view.epoch)
        }
        for ((_, ids), result) in results {
            let answers = await attempt(.converting) { try result.get() }
            for (id, isConfirmed) in zip(ids, answers ?? []) where isConfirmed { awaited[id]? -= 1 }
        }
        return Set(awaited.filter { $0.value <= 0 }.keys)
    }

    /// Removes the marked pieces of these chunks (rule 4). Returns the chunks whose holders have
    /// all answered.
    func removePieces(
        _ marks: PieceMarks, of chunks: Set<Digest>, _ view: PlacementView
    ) async -> Set<Digest> {
        let removals = marks.numbers.mapValues { $0.filter { chunks.contains($0.id) } }
            .filter { !$0.value.isEmpty }
        var done = chunks.subtracting(marks.failed)
        // Under user load the holders take turns, so that uploads find a quorum of idle disks.
        let countMax = await client.isBusy ? 1 : Int.max
        for batch in removals.sorted(by: { $0.key < $1.key }).batches(countMax: countMax) {
            let results = await concurrently(batch) {
                try await $0.client.removePieces($1.value, $1.key.kind, at: $1.key.node, view.epoch)
            }
            for case (let removal, .failure(let error)) in results {
                record(error.naming(removal.key.node), of: .converting)
                done.subtract(removal.value.map(\.id))
            }
        }
        return done
    }
}
