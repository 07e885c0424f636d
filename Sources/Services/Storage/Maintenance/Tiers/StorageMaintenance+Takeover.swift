internal import Crypto
internal import Placement

// Taking over the fragments that the next placement assigns to this node.
//
// 1. The new holder needs the lists of three old holders, or of all that remain. A readable chunk
//    lacks at most two fragments, and must appear in a list. Holders that have given a list refuse
//    older epochs, so no conversion can finish afterwards.
// 2. It copies or rebuilds each fragment. One that it has already counts only without a deletion
//    mark, because a removal may be on its way.
// 3. It gives a chunk up only if every old holder has answered, except those that the cluster has
//    removed. The fragments are then the remains of a conversion or a deletion, or the chunk is lost.
extension StorageMaintenance {
    /// The fragments of a partition that only the next table assigns to this node.
    private func gainedFragments(in partition: Int, _ view: PlacementView) -> [PieceHolder] {
        view.gainedFragments(client.own, partition).map { PieceHolder(kind: $0, node: client.own) }
    }

    /// Returns the partitions in which this node now has every newly assigned fragment.
    func takeOverFragments(
        in partitions: [Int], _ summary: PieceSummary, _ view: PlacementView
    ) async -> [Int] {
        var done: Set<Int> = []
        var listed: [Int] = []
        for partition in partitions
        where hasEnoughLists(
            of: partition, view, isSilent: { !summary.answering.contains($0.node) })
        {
            if summary.hasFragments(in: partition), !gainedFragments(in: partition, view).isEmpty {
                listed.append(partition)
            } else {
                done.insert(partition)
            }
        }
        await survey(listed, summary, view) { survey in
            var complete = Set(survey.partitions).filter {
                hasEnoughLists(of: $0, view, isSilent: survey.silent.contains)
            }
            for form in view.codedForms {
                let left = await takeOver(form, of: survey.chunks, view)
                complete.subtract(left.map(\.partition))
            }
            done.formUnion(complete)
        }
        return done.sorted()
    }

    /// Rule 1.
    private func hasEnoughLists(
        of partition: Int, _ view: PlacementView, isSilent: (PieceHolder) -> Bool
    ) -> Bool {
        gainedFragments(in: partition, view).allSatisfy { gained in
            let old = remainingHolders(of: gained.form, in: partition, view)
            return old.count { !isSilent($0) } >= min(ErasureCode.parityCount + 1, old.count)
        }
    }

    private func remainingHolders(
        of form: ChunkForm, in partition: Int, _ view: PlacementView
    ) -> [PieceHolder] {
        view.holders(of: form, in: partition).filter { view.addresses[$0.node] != nil }
    }

    /// Returns the chunks that need another attempt.
    private func takeOver(
        _ form: ChunkForm, of chunks: [ChunkPieces], _ view: PlacementView
    ) async -> [Digest] {
        let transfers = chunks.filter { chunk in
            view.holders(of: form, in: chunk.id.partition).contains { chunk.pieces[$0] != nil }
        }.map { chunk in
            let gained = gainedFragments(in: chunk.id.partition, view).filter { $0.form == form }
            // Rule 2: a fragment with a deletion mark is written again.
            let targets = gained.filter { !chunk.isStored(at: $0) }
            return Transfer(
                chunk: chunk, targets: targets, source: form, isUrgent: !chunk.survivesLoss(form))
        }
        let errors = await carryOut(transfers, as: .repair, view)
        let left = transfers.filter { transfer in
            guard let error = errors[transfer.chunk.id] else { return false }
            let old = remainingHolders(of: form, in: transfer.chunk.id.partition, view)
            // Rule 3: a silent holder may have the fragments that are lacking.
            return !error.isLoss || old.contains(where: transfer.chunk.silent.contains)
        }
        // A conversion that has stopped halfway must not block the change, so try the other tiers.
        // Garbage collection takes care of unreferenced chunks.
        let references = await references(to: left.map(\.chunk.id))
        let retried = left.filter { references[$0.chunk.id] == true }.map {
            Transfer(chunk: $0.chunk, targets: $0.targets)
        }
        let failed = await carryOut(retried, as: .repair, view)
        return left.map(\.chunk.id).filter { references[$0] != true || failed[$0] != nil }
    }

    /// The number of fragments that this node has yet to take over, at least.
    func awaitedFragmentCount(
        in partitions: [Int], _ summary: PieceSummary, _ view: PlacementView
    ) -> Int {
        partitions.filter(summary.hasFragments).reduce(0) { sum, partition in
            gainedFragments(in: partition, view).reduce(sum) { sum, gained in
                let counts = view.holders(of: gained.form, in: partition).map {
                    summary[$0, partition].count
                }
                return sum + max(0, (counts.max() ?? 0) - summary[gained, partition].count)
            }
        }
    }
}
