internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import World

// The collector's round, which moves each chunk to the tier that its last use calls for.
//
// 1. Large chunks become fragments after `warmAfter` without use, and objects after `coldAfter`.
//    A chunk that has fragments stays warm, so a conversion that has stopped is finished. With
//    coding off, fragments become replicas.
// 2. A chunk waits while one of its holders is silent, because that holder may have seen a use.
// 3. Only referenced chunks are converted, and only unreferenced ones are collected. So the two
//    don't keep voiding each other's deletion marks.
extension StorageMaintenance {
    struct TierState {
        /// The number of requests for a round, and how many of them have been served.
        var requestCount = 0
        var servedCount = 0
        /// The pause after a round that has left work. It doubles with each such round.
        var retryTime: Duration?
        /// The chunks that are being converted.
        var converting: Set<Digest> = []
        /// The chunks whose conversion has overlapped the current comparison of fragments.
        var converted: Set<Digest> = []
        /// When a write to each node failed last.
        var refusals: [UInt64: Instant] = [:]
        /// The nodes that are absent from the latest summary.
        var silent: Set<UInt64> = []
        /// The partitions whose fragments this node has taken over in the current change.
        var takenOver: Set<Int> = []
        var count: FragmentCount?
        var backlog: Backlog?
        /// Damaged fragments on this node that could not be replaced yet, and why.
        var unrepaired: [PieceKind: [Digest: FetchOutcome]] = [:]
    }

    private enum Destination: Hashable, Comparable {
        case disks(ChunkForm)
        case coldStore
    }

    private static let rememberedCountMax = 100_000

    /// Starts a round now, or as soon as the current one has ended.
    package func requestTierRound() { tiers.requestCount += 1 }

    func runTierRound() async -> Next {
        guard let view = latestView else { return .every(Self.interval) }
        let (requestCount, rules) = (tiers.requestCount, tierRules(view))
        let obstacle = view.hasTiers ? await moveChunks(view) : nil
        statistics.tierObstacle = obstacle.map { String($0.unicodeScalars.prefix(250)) }
        tiers.servedCount = requestCount
        tiers.retryTime = obstacle.map { _ in
            min(tiers.retryTime.map { $0 * 2 } ?? settings.comparisonIntervalShort, rules.interval)
        }
        return .after(
            tiers.retryTime ?? rules.interval,
            until: {
                self.tiers.requestCount != requestCount || !$0.hasSameTables(as: view)
                    || self.tierRules($0) != rules
            })
    }

    /// What a round depends on, besides the tables.
    private func tierRules(
        _ view: PlacementView
    ) -> (interval: Duration, Duration?, Duration?, Bool) {
        (settings.tierInterval, settings.warmAfter, settings.coldAfter, view.mayCode)
    }

    /// Returns the reason if a chunk has stayed in the wrong tier.
    private func moveChunks(_ view: PlacementView) async -> String? {
        let changing = "the placement is changing"
        guard mayConvert(view) else { return changing }
        let summary = await summarize(view)
        let movesReplicas = view.code != nil || acceptsCold(view)
        let partitions = summary.partitions(collectedBy: client.own, view).filter {
            movesReplicas || summary.hasFragments(in: $0)
        }
        var reason = hiddenHolder(in: summary, view).map { "node \($0.node) doesn't answer" }
        let isFinished = await survey(partitions, summary, view) { survey in
            if let holder = survey.silent.min() { reason = "node \(holder.node) doesn't answer" }
            // Rule 2: chunks with a silent holder wait.
            let moves = Dictionary(grouping: survey.chunks.filter(\.silent.isEmpty)) {
                destination(of: $0, view)
            }
            for destination in moves.keys.compactMap(\.self).sorted() {
                for batch in conversionBatches(moves[destination] ?? []) where isUnchanged(view) {
                    let left = await move(batch, to: destination, since: summary.time, view)
                    reason = reason ?? left
                }
            }
        }
        return isFinished ? reason : changing
    }

    /// A holder of fragments that this node collects but can't see, because all their holders are
    /// silent or don't know the epoch yet.
    private func hiddenHolder(in summary: PieceSummary, _ view: PlacementView) -> PieceHolder? {
        guard view.current.members.contains(where: { !summary.answering.contains($0.node) }) else {
            return nil
        }
        for form in view.codedForms {
            for partition in 0..<PlacementTable.partitionCount
            where view.collector(of: partition) == client.own {
                guard let holders = view.allHolders(of: form, in: partition),
                    !holders.contains(where: { summary.answering.contains($0.node) })
                else { continue }
                return holders.first
            }
        }
        return nil
    }

    /// Where the chunk belongs (rule 1), or nil if it is only there.
    private func destination(of chunk: ChunkPieces, _ view: PlacementView) -> Destination? {
        let idleTime = Duration.seconds(Int(node.clock.time / 1_000_000_000) - Int(chunk.lastUse))
        func isOlder(than age: Duration?) -> Bool {
            chunk.byteCount >= limits.codedByteCountMin && age.map { idleTime > $0 } == true
        }
        if isOlder(than: settings.coldAfter), acceptsCold(view) { return .coldStore }
        var form = ChunkForm.replicas
        if let code = view.code, chunk.forms != [.replicas] || isOlder(than: settings.warmAfter) {
            form = .fragments(code)
        }
        // Repair leaves alone what a move to the cold store has left behind.
        let isLeftOver =
            view.coldStore != nil && !chunk.isWhole(form, view)
            && (chunk.spareCount(of: form) < 0 || chunk.pieces.values.allSatisfy(\.isCondemned))
        return chunk.forms == [form] && !isLeftOver ? nil : .disks(form)
    }

    /// Moves one batch. Returns the reason if a chunk has stayed.
    private func move(
        _ batch: [ChunkPieces], to destination: Destination, since began: Instant,
        _ view: PlacementView
    ) async -> String? {
        let obstacles = batch.map { obstacle(to: destination, $0, since: began, view) }
        let free = zip(batch, obstacles).filter { $1 == nil }.map(\.0)
        let references = await references(to: free.map(\.id))
        guard references.count == free.count else { return "a shard doesn't answer" }
        // Rule 3: garbage stays where it is.
        let chunks = free.filter { references[$0.id] == true }
        let reason = obstacles.compactMap(\.self).first
        guard !chunks.isEmpty else { return reason }
        tiers.converting = Set(chunks.map(\.id))
        if tiers.converted.count > Self.rememberedCountMax { tiers.converted = [] }
        tiers.converted.formUnion(tiers.converting)
        let moved =
            switch destination {
            case .coldStore: await moveToCold(chunks, view)
            case .disks(let form):
                await convert(chunks, to: form, view) { holder, _ in holder.form != form }
            }
        // A conversion that keeps failing must not keep its chunks from being repaired.
        tiers.converted.subtract(tiers.converting.subtracting(moved))
        tiers.converting = []
        let byteCount = chunks.reduce(0) { $0 + (moved.contains($1.id) ? $1.byteCount : 0) }
        statistics.convertedCount = (statistics.convertedCount ?? 0) + UInt64(moved.count)
        statistics.convertedByteCount = (statistics.convertedByteCount ?? 0) + UInt64(byteCount)
        guard moved.count < chunks.count else { return reason }
        guard destination != .coldStore else {
            return cold.moveFailure?.reason ?? "a move to the cold store has failed"
        }
        return failures.reason(of: .converting, since: began) ?? "a holder hasn't confirmed a piece"
    }

    private func obstacle(
        to destination: Destination, _ chunk: ChunkPieces, since began: Instant,
        _ view: PlacementView
    ) -> String? {
        guard case .disks(let form) = destination else { return nil }
        guard let holders = view.allHolders(of: form, in: chunk.id.partition),
            form == .replicas || view.mayCode
        else { return "fragments would survive fewer losses than were accepted; add a node" }
        return holders.first { !chunk.isStored(at: $0) && hasRefused($0, since: began) }.map {
            "node \($0.node) has failed to store a piece"
        }
    }

    /// Adds this node's fragments, and the result of their comparison.
    func addTiers(to report: inout StorageReport, _ view: PlacementView?) async {
        if tiers.servedCount != tiers.requestCount { report.isTierRoundPending = true }
        let saved = await node.byteCountSaved
        if saved > 0 { report.byteCountSaved = UInt64(saved) }
        for code in ErasureCode.allCases {
            var totals = FragmentTotals(dataCount: UInt32(code.dataCount), count: 0, byteCount: 0)
            for kind in node.kinds where ChunkForm(of: kind) == .fragments(code) {
                let digests = await node.digests(of: kind)
                totals.count += UInt64(digests.count)
                totals.byteCount += UInt64(digests.byteCount)
            }
            guard totals.count > 0 else { continue }
            report.fragments.append(totals)
            report.chunkCount += totals.count
            report.byteCount += totals.byteCount
        }
        guard let view, !view.fragmentTables.isEmpty else { return }
        let damaged = tiers.unrepaired.values.joined()
        report.belowTargetCount += UInt64(damaged.count + (tiers.count?.belowTargetCount ?? 0))
        let lost = damaged.filter { $0.value == .lost }.map(\.key) + (tiers.count?.lost ?? [])
        report.lost = Array(
            Set(report.lost + lost.map { "\($0)" }).sorted().prefix(StorageNode.lostCountMax))
        if let count = tiers.count, count.view.hasSameTables(as: view) {
            report.checked = min(report.checked, count.began)
        } else {
            (report.partitionCount, report.checked) = (0, 0)
            (report.epoch, report.isPlacementChanging, report.replicaCount) = (nil, nil, nil)
        }
    }
}
