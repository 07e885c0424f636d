internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import World

// Garbage collection: deleting chunks that no file refers to. Deleting a needed chunk would lose
// data, and each of these rules prevents one way in which that could happen.
//
// 1. One owner of a partition collects its garbage (`PlacementView.collector`).
// 2. All owners condemn a chunk, except under rules 6 and 7, and each returns a number. They then
//    report the chunk as missing, so a new file that contains it uploads the bytes again.
// 3. The collector waits, by the clocks of all shards, until no save relies on an older check.
// 4. Then it asks all shards whether a file refers to the chunk. It deletes nothing unless every
//    shard answers.
// 5. The deletion presents the numbers. An owner that has received the chunk again keeps it.
// 6. Collection continues while the placement changes, because full disks can't finish the change
//    otherwise. It doesn't wait for an unreachable node that leaves the placement. That node's
//    replica is not deleted.
// 7. A new owner may fetch a chunk after it was condemned. So it also collects its own replicas.
// 8. Each fragment is collected like a replica. A silent holder isn't waited for, because one
//    condemned fragment already keeps the chunk from counting as stored.
extension StorageMaintenance {
    struct GarbageCollectorState {
        /// A batch of chunks that are marked for deletion, with the number that each owner gave
        /// each mark. The deletion must present these numbers.
        struct CondemnedBatch {
            let chunks: [Digest]
            let numbers: [PieceHolder: [UInt64]]
            let epoch: UInt64
            /// The time that all shards' clocks must reach before the deletion (rule 3).
            let due: UInt64
        }

        var condemned: [CondemnedBatch] = []
        /// All chunks that are marked for deletion. Searches for garbage skip them, because marking
        /// a chunk again would void the earlier mark.
        var waiting: Set<Digest> = []
        /// The chunks that the previous search found unreferenced. An upload in progress adds its
        /// references later, so a chunk is marked for deletion only if two searches in a row find
        /// it.
        var suspected: Set<Digest> = []
        /// The chunks that the current search has found unreferenced.
        var found: Set<Digest> = []
        /// Chunks that only one other owner has, because it missed their deletion.
        var strays: Set<Digest> = []
        /// Nodes that are leaving the chunk placement, and didn't answer when this search for
        /// garbage began.
        var silent: Set<UInt64> = []
        /// The totals of the deleted pieces whose bytes are retained.
        var deleted: [PieceKind: (count: UInt64, byteCount: UInt64)] = [:]
        /// The time since the last search.
        var rested = Duration.zero
        /// The number of searches since the node has started.
        var searchCount = 0
    }

    /// The maximum number of garbage candidates that are tracked. This many take 50 MB of memory.
    private static let suspectedCountMax = 1_000_000

    /// Garbage needs two searches by one process, so the first two come early. Otherwise a server
    /// that is switched off at night would never collect any.
    private static let pausesAfterStart: [Duration] = [.seconds(300), .seconds(1_800)]

    var garbageCheckInterval: Duration { min(settings.garbageCollectionInterval, .seconds(10)) }
    var deletionInterval: Duration {
        min(max(settings.condemnedTime / 4, .milliseconds(100)), .seconds(60))
    }

    /// Searches when the interval has passed, or earlier if the disk is nearly full.
    func searchForGarbage() async -> Next {
        garbage.rested += garbageCheckInterval
        let early = Self.pausesAfterStart.dropFirst(garbage.searchCount).first
        let interval = settings.garbageCollectionInterval
        guard await report().isNearlyFull || garbage.rested >= min(interval, early ?? interval)
        else { return .after(garbageCheckInterval) }
        garbage.rested = .zero
        guard !isStopped, let view = await client.view else { return .after(garbageCheckInterval) }
        let leaving = view.leavingNodes
        // Rule 6: garbage collection doesn't wait for unreachable nodes that are leaving.
        garbage.silent = await leaving.subtracting(client.digests(of: leaving, in: [0]).keys)
        garbage.found = []
        await condemnFragments(view)
        await condemnGarbage(view)
        garbage.suspected = garbage.found
        garbage.searchCount += 1
        return .after(garbageCheckInterval)
    }

    /// Deletion is a task of its own, so that new garbage doesn't wait for the deletion of older
    /// garbage.
    func deleteDueGarbage() async -> Next {
        if !garbage.condemned.isEmpty { await deleteGarbage() }
        return .after(deletionInterval)
    }

    /// Finds unreferenced chunks and marks them for deletion (rules 1 and 2).
    private func condemnGarbage(_ view: PlacementView) async {
        var last: Digest?
        while !isStopped, await client.view?.epoch == view.epoch,
            let page = await attempt(
                .garbageListing,
                { try await node.list(after: last, countMax: limits.searchedCountMax) }),
            let end = page.last?.0
        {
            await condemnGarbage(among: page.map(\.0), view)
            last = end
        }
        // This node can't fetch a chunk whose only replica is damaged, so it never lists it.
        let strays = garbage.strays.union(unfetchable).sorted()
        await condemnGarbage(among: strays, view)
        garbage.strays.subtract(strays)
    }

    private func condemnGarbage(among chunks: [Digest], _ view: PlacementView) async {
        guard garbage.waiting.count < Self.suspectedCountMax else { return }
        func isCollector(_ chunk: Digest) -> Bool {
            view.collector(of: chunk.partition) == client.own
        }
        func owners(of chunk: Digest) -> [UInt64] {
            // Rule 7: a node that isn't the partition's garbage collector deletes only its own
            // replica.
            guard isCollector(chunk) else { return [client.own] }
            return Set(view.owners(of: chunk)).subtracting(garbage.silent).sorted()
        }
        let own = chunks.filter {
            !garbage.waiting.contains($0)
                && (isCollector($0) || view.isGaining(client.own, $0.partition))
        }
        for part in own.batches(countMax: limits.askedCountMax) {
            guard let areReferenced = await groups.areReferenced(part) else { continue }
            let unreferenced = zip(part, areReferenced).filter { !$0.1 }.map(\.0)
            if garbage.found.count < Self.suspectedCountMax {
                garbage.found.formUnion(unreferenced)
            }
            let found = unreferenced.filter(garbage.suspected.contains)
            let byOwners = Dictionary(grouping: found, by: owners)
            for (owners, chunks) in byOwners.sorted(by: { $0.value[0] < $1.value[0] }) {
                await condemn(chunks, at: owners, view)
            }
        }
    }

    private func condemn(_ chunks: [Digest], at owners: [UInt64], _ view: PlacementView) async {
        var numbers: [PieceHolder: [UInt64]] = [:]
        for owner in owners {
            guard
                let condemned = await attempt(
                    .condemning, { try await client.condemn(chunks, at: owner, view.epoch) })
            else {
                return
            }
            numbers[PieceHolder(kind: .replica, node: owner)] = condemned
        }
        await scheduleDeletion(of: chunks, numbers, view)
    }

    /// Finds the fragments of unreferenced chunks and marks them for deletion (rule 8).
    private func condemnFragments(_ view: PlacementView) async {
        guard !view.fragmentTables.isEmpty else { return }
        let summary = await summarize(view)
        let partitions = summary.partitions(collectedBy: client.own, view)
        await survey(partitions.filter(summary.hasFragments), summary, view) { survey in
            let coded = survey.chunks.map { $0.filter { $0.kind != .replica } }.filter {
                !$0.pieces.isEmpty && !garbage.waiting.contains($0.id)
            }
            let references = await references(to: coded.map(\.id))
            let unreferenced = coded.filter { references[$0.id] == false }
            if garbage.found.count < Self.suspectedCountMax {
                garbage.found.formUnion(unreferenced.map(\.id))
            }
            await collect(unreferenced.filter { garbage.suspected.contains($0.id) }, view)
        }
    }

    /// Marks the listed pieces of chunks that seem unreferenced, and schedules their deletion.
    func collect(_ chunks: [ChunkPieces], _ view: PlacementView) async {
        let unmarked = chunks.filter { !garbage.waiting.contains($0.id) }
        for batch in unmarked.batches(countMax: limits.askedCountMax)
        where garbage.waiting.count < Self.suspectedCountMax {
            let numbers = await condemnPieces(of: batch, view).numbers.mapValues { marks in
                batch.map { chunk in marks.first { $0.id == chunk.id }?.number ?? 0 }
            }
            if !numbers.isEmpty { await scheduleDeletion(of: batch.map(\.id), numbers, view) }
        }
    }

    private func scheduleDeletion(
        of chunks: [Digest], _ numbers: [PieceHolder: [UInt64]], _ view: PlacementView
    ) async {
        guard let times = await groups.times() else { return }
        let due = times.upperBound + UInt64(settings.condemnedTime.nanoseconds)
        garbage.condemned.append(
            GarbageCollectorState.CondemnedBatch(
                chunks: chunks, numbers: numbers, epoch: view.epoch, due: due))
        garbage.waiting.formUnion(chunks)
    }

    /// Deletes the marked chunks whose grace period is over and that are still unreferenced (rules
    /// 3 to 5).
    private func deleteGarbage() async {
        guard let times = await groups.times(), let view = await client.view else { return }
        // If the date was set back, a later search marks these chunks again.
        let latest =
            times.upperBound + UInt64(settings.condemnedTime.nanoseconds) + ClockState.tolerance
        for batch in garbage.condemned where batch.due > latest {
            garbage.waiting.subtract(batch.chunks)
        }
        garbage.condemned.removeAll { $0.due > latest }
        let due = garbage.condemned.filter { $0.due <= times.lowerBound }
        garbage.condemned.removeAll { $0.due <= times.lowerBound }
        for condemned in due {
            defer { garbage.waiting.subtract(condemned.chunks) }
            guard !isStopped, view.epoch == condemned.epoch,
                let areReferenced = await groups.areReferenced(condemned.chunks)
            else { continue }
            for (owner, numbers) in condemned.numbers.sorted(by: { $0.key < $1.key }) {
                let deleted = condemned.chunks.indices.filter {
                    !areReferenced[$0] && numbers[$0] != 0
                }
                // An owner that doesn't answer keeps its replicas until the next search for
                // garbage.
                await attempt(.deleting) {
                    try await client.delete(
                        deleted.map { (condemned.chunks[$0], numbers[$0]) }, at: owner.node,
                        view.epoch, kind: owner.kind)
                }
            }
        }
    }

    // MARK: Deleted chunks

    /// Purges old deleted chunks. They are retained for point-in-time restores while there is
    /// space.
    func purgeOldChunks() async -> Next {
        // The date is read once, so that a jump of the clock during the pass purges nothing.
        let now = node.clock.time
        let keptTime = await settings.deletedTime + groups.unprovenTime()
        for age in [keptTime, .seconds(86_400), .seconds(3_600), .zero] {
            // The last round includes the chunks that were deleted while the clock was ahead.
            let end = age == .zero ? .max : now - min(now, UInt64(age.nanoseconds))
            for kind in node.kinds {
                await purge(kind, deletedBefore: end)
                guard
                    let totals = await attempt(
                        .purgeListing, { try await node.deletedTotals(of: kind) })
                else { continue }
                garbage.deleted[kind] = (UInt64(totals.count), UInt64(totals.byteCount))
            }
            statistics.deletedCount = garbage.deleted.values.reduce(0) { $0 + $1.count }
            statistics.deletedByteCount = garbage.deleted.values.reduce(0) { $0 + $1.byteCount }
            // Without the retained bytes, a disk that holds nothing else would never seem full.
            var usage = await report()
            usage.byteCount += statistics.deletedByteCount
            guard usage.isNearlyFull, statistics.deletedCount > 0 else { break }
        }
        return .after(settings.purgeInterval)
    }

    /// Purges the retained bytes of chunks that were deleted before `end`. It checks for
    /// references first, because after a rollback of the metadata, files may refer to deleted
    /// chunks again.
    private func purge(_ kind: PieceKind, deletedBefore end: UInt64) async {
        var last: Digest?
        while !isStopped,
            let deleted = await attempt(
                .purgeListing, { try await node.deleted(before: end, after: last, kind: kind) })
        {
            guard !deleted.isEmpty else { return }
            last = deleted.last
            for part in deleted.batches(countMax: limits.askedCountMax) {
                guard let areReferenced = await groups.areReferenced(part) else { return }
                var purged: [Digest] = []
                for (id, isReferenced) in zip(part, areReferenced) {
                    if isReferenced {
                        // Reading a deleted chunk restores it. Check that this worked, since it may
                        // fail on a full disk.
                        guard (try? await node.read(id, for: .maintenance, kind: kind)) != nil,
                            (try? await node.state(of: id, kind: kind))?.byteCount != nil
                        else { continue }
                    }
                    purged.append(id)
                }
                guard await attempt(.purging, { try await node.purge(purged, kind: kind) }) != nil
                else {
                    return
                }
            }
        }
    }
}
