internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import World

// Finding and rebuilding the fragments that holders lack.
//
// 1. The collector of a partition compares the digests of its holders, and their lists only if
//    these differ. It reads a chunk once, and sends all of its missing fragments.
// 2. A chunk is below the target if no form is whole. Other incomplete forms are left to the next
//    conversion, because repair must not undo a conversion.
// 3. Unreferenced chunks are neither counted nor rebuilt, because a holder may have missed their
//    deletion. If the shards don't answer, they are rebuilt.
// 4. A holder replaces its damaged fragments itself.
extension StorageMaintenance {
    /// The result of a comparison of fragments.
    struct FragmentCount {
        let view: PlacementView
        let began: UInt64
        var belowTargetCount = 0
        var lost: Set<Digest> = []
    }

    func compareFragments() async -> Next {
        guard let view = latestView, !view.fragmentTables.isEmpty else {
            tiers.converted = []
            return .after(settings.comparisonInterval, until: { !$0.fragmentTables.isEmpty })
        }
        var count = FragmentCount(view: view, began: node.clock.time)
        tiers.converted = tiers.converting
        let summary = await summarize(view)
        var differing: [(holderCount: Int, partition: Int)] = []
        var lackingCount = 0
        for partition in summary.partitions(collectedBy: client.own, view)
        where summary.hasFragments(in: partition) {
            let found = compareDigests(in: partition, summary, view)
            if let holderCount = found.holderCount {
                differing.append((holderCount, partition))
                lackingCount += found.lackingCount
            } else {
                count.belowTargetCount += found.unconfirmedCount
            }
        }
        let backlog = Backlog(
            count: UInt64(lackingCount), began: summary.time,
            repairedCountBefore: statistics.repairedCount)
        defer { tiers.backlog = nil }
        let partitions = differing.sorted { $0 < $1 }.map(\.partition)
        let isFinished = await survey(partitions, summary, view) { survey in
            let chunks = await belowTarget(among: survey.chunks, view)
            count.belowTargetCount += chunks.count
            if count.belowTargetCount > tiers.count?.belowTargetCount ?? 0 {
                // A repair may take days, so report what is known before it begins.
                tiers.count?.belowTargetCount = count.belowTargetCount
            }
            if !chunks.isEmpty { tiers.backlog = backlog }
            let lost = await rebuild(chunks, since: summary.time, view)
            if count.lost.count < StorageNode.lostCountMax { count.lost.formUnion(lost) }
        }
        if isFinished { tiers.count = count }
        let isQuiet = count.belowTargetCount == 0 && view.next == nil
        return .after(
            isQuiet ? settings.comparisonInterval : settings.comparisonIntervalShort,
            until: { !$0.hasSameTables(as: view) })
    }

    /// Compares a partition's digests (rule 1). If they differ, `holderCount` is the number of
    /// holders that could still be lost. `unconfirmedCount` counts chunks with a silent holder.
    private func compareDigests(
        in partition: Int, _ summary: PieceSummary, _ view: PlacementView
    ) -> (holderCount: Int?, lackingCount: Int, unconfirmedCount: Int) {
        var spareCounts: [Int] = []
        var (lackingCount, unconfirmedCount) = (0, 0)
        for form in view.codedForms {
            let digests = view.holders(of: form, in: partition)
                .filter { summary.answering.contains($0.node) }.map { summary[$0, partition] }
            let most = digests.map(\.count).max() ?? 0
            if digests.count < form.neededCount + ErasureCode.parityCount {
                unconfirmedCount += most
            }
            guard Set(digests).count > 1 else { continue }
            spareCounts.append(digests.count { $0.count * 10 >= most * 9 } - form.neededCount)
            lackingCount += digests.reduce(0) { $0 + most - $1.count }
        }
        return (spareCounts.min(), lackingCount, unconfirmedCount)
    }

    /// The chunks whose fragments need repair, each with its best code (rules 2 and 3).
    private func belowTarget(
        among chunks: [ChunkPieces], _ view: PlacementView
    ) async -> [(chunk: ChunkPieces, form: ChunkForm)] {
        let incomplete = chunks.filter { chunk in
            chunk.forms != [.replicas] && !chunk.forms.contains { chunk.isWhole($0, view) }
                && !tiers.converted.contains(chunk.id)
        }
        let references = await references(to: incomplete.map(\.id))
        var found: [(chunk: ChunkPieces, form: ChunkForm)] = []
        for chunk in incomplete where references[chunk.id] != false {
            let coded = chunk.forms.filter { $0 != .replicas }
            guard let form = coded.max(by: { chunk.spareCount(of: $0) < chunk.spareCount(of: $1) })
            else { continue }
            let isReadable = chunk.spareCount(of: form) >= 0
            // The comparison of replicas counts and repairs such a chunk.
            if !isReadable, chunk.forms.contains(.replicas) { continue }
            if !isReadable || chunk.pieces.values.allSatisfy(\.isCondemned),
                await isCold(chunk.id, view)
            {
                continue
            }
            found.append((chunk, form))
        }
        return found
    }

    /// Returns the chunks that files need, and no tier can give.
    private func rebuild(
        _ chunks: [(chunk: ChunkPieces, form: ChunkForm)], since began: Instant,
        _ view: PlacementView
    ) async -> [Digest] {
        let transfers = chunks.map { chunk, form in
            let targets = view.holders(of: form, in: chunk.id.partition).filter {
                chunk.pieces[$0] == nil && !chunk.silent.contains($0)
                    && !hasRefused($0, since: began)
            }
            return Transfer(chunk: chunk, targets: targets, isUrgent: !chunk.survivesLoss(form))
        }
        let errors = await carryOut(transfers, as: .repair, view)
        let lost = Array(errors.filter(\.value.isLoss).keys.sorted().prefix(limits.askedCountMax))
        guard !lost.isEmpty, let areInFiles = await groups.areInFiles(lost) else { return [] }
        return zip(lost, areInFiles).filter(\.1).map(\.0)
    }

    // MARK: Damaged fragments

    /// Replaces the fragments that reads have found damaged (rule 4).
    func repairDamagedFragments() async {
        for kind in node.kinds where kind != .replica {
            let damaged = await node.damagedPieces(kind: kind)
            tiers.unrepaired[kind] = tiers.unrepaired[kind]?.filter { damaged.contains($0.key) }
            for id in damaged.sorted() {
                let outcome = await replace(id, kind)
                tiers.unrepaired[kind, default: [:]][id] = outcome == .copied ? nil : outcome
            }
        }
    }

    /// Replaces a damaged piece from any tier.
    func replace(_ id: Digest, _ kind: PieceKind) async -> FetchOutcome {
        do throws(StorageError) {
            // The piece may have been deleted or converted meanwhile.
            guard try await node.state(of: id, kind: kind).byteCount != nil else { return .copied }
            let chunk = try await client.readChunk(id, until: client.now + Self.answerTime)
            for (_, piece) in pieces(of: chunk, for: [PieceHolder(kind: kind, node: client.own)]) {
                try await node.replace(piece, kind: kind)
                statistics.repairedCount += 1
                statistics.repairedByteCount += UInt64(piece.byteCount)
            }
            return .copied
        } catch {
            record(error, of: .repair)
            guard error.isLoss else { return .failed }
            return await groups.areInFiles([id]) == [true] ? .lost : .failed
        }
    }
}
