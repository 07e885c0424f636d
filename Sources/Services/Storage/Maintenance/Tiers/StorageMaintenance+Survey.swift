internal import Chunks
internal import Crypto
internal import World

// Merging the holders' lists, to learn which pieces each chunk has.
extension StorageMaintenance {
    struct Survey {
        let partitions: [Int]
        /// The chunks with at least one piece, in hash order.
        let chunks: [ChunkPieces]
        /// The holders that gave no list under the survey's epoch.
        let silent: Set<PieceHolder>
    }

    /// One list covers two partitions if no more than this many pieces lie between them.
    private static let skippedCountMax = 64
    private static let summaryAgeMax = Duration.seconds(30)

    /// Lists the partitions in batches that fit in memory. `withStrays` adds this node's pieces
    /// that no table assigns to it. Returns false if the placement has changed meanwhile.
    @discardableResult
    func survey(
        _ partitions: [Int], _ summary: PieceSummary, _ view: PlacementView,
        withStrays: Bool = false, _ visit: (Survey) async -> Void
    ) async -> Bool {
        var summary = summary
        let batches = partitions.batches(weightMax: limits.surveyedCountMax) {
            summary.pieceCount(in: $0)
        }
        for batch in batches where isUnchanged(view) {
            summary = await refreshed(summary, view)
            if await client.isBusy { await pause(.milliseconds(40)) }
            await visit(list(batch.sorted(), summary, view, withStrays: withStrays))
        }
        return isUnchanged(view)
    }

    func refreshed(_ summary: PieceSummary, _ view: PlacementView) async -> PieceSummary {
        await client.now - summary.time > Self.summaryAgeMax ? summarize(view) : summary
    }

    /// Like `isCurrent`, but false also once a placement change has finished.
    func isUnchanged(_ view: PlacementView) -> Bool {
        !isStopped && latestView?.hasSameTables(as: view) == true
    }

    private func list(
        _ partitions: [Int], _ summary: PieceSummary, _ view: PlacementView, withStrays: Bool
    ) async -> Survey {
        let own = withStrays ? node.kinds.map { PieceHolder(kind: $0, node: client.own) } : []
        var holders: [Int: Set<PieceHolder>] = [:]
        var silent: Set<PieceHolder> = []
        var wanted: [PieceHolder: [Int]] = [:]
        for partition in partitions {
            holders[partition] = view.pieceHolders(in: partition).union(own)
            for holder in holders[partition] ?? [] {
                if !summary.answering.contains(holder.node) { silent.insert(holder) }
                if summary[holder, partition].count > 0 {
                    wanted[holder, default: []].append(partition)
                }
            }
        }
        let lists = await concurrently(wanted.sorted { $0.key < $1.key }) {
            try await $0.list($1.value, at: $1.key, summary, view.epoch)
        }
        for case (let asked, .failure) in lists { silent.insert(asked.key) }
        var chunks: [Digest: ChunkPieces] = [:]
        for case (let asked, .success(let pieces)) in lists {
            for piece in pieces {
                let id = piece.id
                guard let all = holders[id.partition], all.contains(asked.key) else { continue }
                chunks[id, default: ChunkPieces(id: id, silent: all.intersection(silent))]
                    .pieces[asked.key] = piece
            }
        }
        return Survey(
            partitions: partitions, chunks: chunks.values.sorted { $0.id < $1.id }, silent: silent)
    }

    /// Lists a holder's pieces in the sorted partitions, and perhaps some between them.
    private func list(
        _ partitions: [Int], at holder: PieceHolder, _ summary: PieceSummary, _ epoch: UInt64
    ) async throws(StorageError) -> [ListedPiece] {
        var pieces: [ListedPiece] = []
        var rest = partitions[...]
        while let first = rest.popFirst() {
            var end = first + 1
            while let next = rest.first,
                (end..<next).reduce(0, { $0 + summary[holder, $1].count }) <= Self.skippedCountMax
            {
                end = rest.removeFirst() + 1
            }
            var last = Digest.last(before: first)
            while true {
                let page = try await client.listPieces(
                    holder.kind, after: last, through: Digest.last(before: end), at: holder.node,
                    epoch)
                pieces += page.pieces
                guard page.hasMore else { break }
                guard let id = page.pieces.last?.id, last.map({ $0 < id }) ?? true else {
                    throw .malformed
                }
                last = id
            }
        }
        return pieces
    }

    /// Whether files or uploads refer to the chunks. Omits those for which a shard didn't answer.
    func references(to ids: [Digest]) async -> [Digest: Bool] {
        var references: [Digest: Bool] = [:]
        for batch in ids.batches(countMax: limits.askedCountMax) {
            guard let answers = await groups.areReferenced(batch) else { break }
            for (id, isReferenced) in zip(batch, answers) { references[id] = isReferenced }
        }
        return references
    }

    /// Runs `body` for all items at once, and returns the results in their order.
    func concurrently<Item: Sendable, Value: Sendable>(
        _ items: [Item],
        _ body: @escaping @Sendable (isolated StorageMaintenance, Item) async throws -> Value
    ) async -> [(item: Item, result: Result<Value, StorageError>)] {
        let tasks = items.map { item in
            Task(executorPreference: client.lane) { try await body(self, item) }
        }
        var results: [(item: Item, result: Result<Value, StorageError>)] = []
        for (item, task) in zip(items, tasks) {
            results.append((item, await task.result.mapError { $0 as? StorageError ?? .malformed }))
        }
        return results
    }
}
