internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import World

// Rebalancing: moving chunks when the placement changes.
//
// 1. A partition of the next placement is confirmed when this node has every acknowledged chunk.
//    Such a chunk has `writeQuorum` replicas in the current table, so the lists of enough
//    owners include all of them, even if one owner doesn't answer. The owners refuse writers of
//    older placements before they answer, and newer writers send their chunks to this node as well.
// 2. A node that the cluster has removed is not waited for. Nor is a chunk that is damaged at all of its
//    owners: they keep it, and report it as lost.
// 3. Chunks that this node doesn't own go to the owners that lack them. They are dropped once the
//    placement change has finished.
extension StorageMaintenance {
    // MARK: New partitions

    func takeOver(_ view: PlacementView) async {
        guard view.next != nil else { return statistics.awaitedCount = 0 }
        await node.follow(view.epoch)
        if epoch != view.epoch { (epoch, confirmed, tiers.takenOver) = (view.epoch, [], []) }
        let own = client.own
        var missing = (0..<PlacementTable.partitionCount).filter { partition in
            view.mustConfirm(own, partition) && !confirmed.contains(partition)
        }
        statistics.awaitedCount = UInt32(missing.count)
        let former = view.current.owners(ofAny: missing)
        let digests = await client.digests(of: former, in: missing, since: view.epoch)
        missing = leastReplicatedFirst(missing, digests)
        backlogs.placement = await backlog(
            in: missing.filter { view.mustConfirmReplicas(own, $0) }, digests)
        defer { backlogs.placement = nil }
        var summary = missing.isEmpty || view.fragmentTables.isEmpty ? nil : await summarize(view)
        if let summary {
            backlogs.placement?.count += UInt64(awaitedFragmentCount(in: missing, summary, view))
        }
        // Confirm partitions to the control group in batches.
        for batch in missing.batches(countMax: limits.confirmedCountMax) {
            var done: [Int] = []
            for partition in batch where !isStopped {
                guard view.mustConfirmReplicas(own, partition) else {
                    done.append(partition)
                    continue
                }
                let (owners, listCountMin) = sources(of: partition, view)
                let known = owners.compactMap { digests[$0]?[partition] }
                // Owners that gave no digests are down or behind, and would give no lists either.
                guard known.count >= listCountMin else {
                    if view.hasTiers { await rescue(partition, digests, view) }
                    continue
                }
                // Most partitions of a small cluster are empty, so their chunks needn't be listed. A
                // digest equal to this node's wouldn't be enough to skip the listing, because a local
                // replica may be marked for deletion.
                if known.contains(where: { $0.count > 0 }) {
                    guard await takeOver(partition, view) else { continue }
                }
                done.append(partition)
            }
            if let known = summary {
                let fresh = await refreshed(known, view)
                summary = fresh
                let open = batch.filter { !tiers.takenOver.contains($0) }
                tiers.takenOver.formUnion(await takeOverFragments(in: open, fresh, view))
                done = done.filter(tiers.takenOver.contains)
            }
            guard !isStopped, await client.view?.epoch == view.epoch else { return }
            guard !done.isEmpty else { continue }
            var bits = [UInt8](repeating: 0, count: PlacementTable.partitionCount / 8)
            for partition in done { bits[partition / 8] |= 1 << UInt8(partition % 8) }
            guard await groups.confirm(view.epoch, bits) else { return }
            confirmed.formUnion(done)
            statistics.awaitedCount -= min(statistics.awaitedCount, UInt32(done.count))
        }
    }

    /// The partition's remaining owners, and how many of their lists include all of its chunks
    /// (rules 1 and 2).
    private func sources(
        of partition: Int, _ view: PlacementView
    ) -> (owners: [UInt64], listCountMin: Int) {
        let all = view.current.owners(of: partition)
        let owners = all.filter { view.addresses[$0] != nil }
        let copyCountMin = max(1, PlacementView.writeQuorum(of: all) - all.count + owners.count)
        return (owners, max(0, owners.count - copyCountMin + 1))
    }

    /// Fetches the chunks of a partition that is newly assigned to this node, and returns whether it
    /// now has all of them.
    private func takeOver(_ partition: Int, _ view: PlacementView) async -> Bool {
        let (owners, listCountMin) = sources(of: partition, view)
        var listCountMissing = listCountMin
        // Throttle under user load, because listing thousands of partitions in a row would delay
        // requests.
        if await client.isBusy { await pace(0, isThrottled: true) }
        var lists: [[Digest: Int]] = []
        // All owners are asked, because the disk of one may be new and still incomplete.
        for owner in owners {
            guard
                let list = try? await client.list(
                    partition, at: owner, view.epoch, until: client.now + Self.answerTime)
            else { continue }
            listCountMissing -= 1
            lists.append(list)
        }
        guard listCountMissing <= 0 else { return false }
        let chunks = lists.reduce(into: [:]) { $0.merge($1) { one, _ in one } }
        let names = chunks.keys.sorted()
        guard let known = try? await node.byteCounts(of: names, view.epoch) else { return false }
        let missing = names.indices.filter { known[$0] == nil }.map { names[$0] }
        let wanted = missing.map { id in
            MissingChunk(
                id: id, byteCount: chunks[id] ?? 0, copyCount: lists.count { $0[id] != nil })
        }
        return await fetch(wanted, view).values.allSatisfy { $0 == .lost }
    }

    /// Fetches the last replicas of a partition that can't be confirmed while its other owners are
    /// silent. A cluster with an erasure code is expected to survive the loss of two nodes.
    private func rescue(
        _ partition: Int, _ digests: [UInt64: [PartitionDigests.Partition]], _ view: PlacementView
    ) async {
        for owner in view.current.owners(of: partition) {
            guard let digest = digests[owner]?[partition], digest.count > 0,
                await node.digests.partitions[partition].count < digest.count,
                let list = try? await client.list(
                    partition, at: owner, view.epoch, until: client.now + Self.answerTime),
                let own = try? await client.list(
                    partition, at: client.own, view.epoch, until: client.now + Self.answerTime)
            else { continue }
            let wanted = list.filter { own[$0.key] == nil }
            _ = await fetch(wanted.map { MissingChunk(id: $0, byteCount: $1, copyCount: 1) }, view)
        }
    }

    // MARK: Owed replicas

    func sendOwedReplicas(_ view: PlacementView) async {
        guard
            let owed = await attempt(
                .owedListing, { try await node.owedReplicas(countMax: limits.owedCountMax) })
        else { return }
        let isDegraded = await node.isDegraded
        for (other, chunk) in owed where !isStopped {
            let isOwner = view.owners(of: chunk.partition).joined().contains(other)
            do throws(StorageError) {
                // A replica on a disk that is out of service must not hold up the others.
                if isOwner, !isDegraded || node.replicaByteCounts(of: [chunk]) != [nil] {
                    let copy = try await node.read(chunk, revives: false, for: .maintenance)
                    let deadline = await client.now + Self.answerTime
                    try await client.store(copy, at: other, view.epoch, until: deadline)
                    await pace(copy.byteCount, isThrottled: client.isBusy)
                }
            } catch {
                // Stop the hinted handoff to this node: sending its other chunks would fail in the
                // same way.
                if error.kind == .noAnswer || error.kind == .refused(.disk) { return }
                if error.kind == .refused(.busy) { return }
                // A deleted chunk isn't owed any more. A full node fetches its chunks when it has space.
                guard error.kind == .refused(.missing) || error.kind == .refused(.full) else {
                    continue
                }
            }
            await attempt(.owedClearing) { try await node.paid(chunk, to: other) }
        }
    }

    // MARK: Handoff

    /// This is a task of its own, because a handoff may take days, and repairs can't wait for it.
    func runHandoff() async -> Next {
        guard let view = latestView else { return .every(Self.interval) }
        // Readers get a moment to learn of a new placement before former owners drop chunks.
        await pause(settings.comparisonIntervalShort)
        if isUnchanged(view), await node.diskFailure == nil { await handOff(latestView ?? view) }
        return .after(settings.comparisonInterval, until: { !$0.hasSameTables(as: view) })
    }

    /// Hands chunks that this node no longer owns to their owners, and drops them (rule 3).
    func handOff(_ view: PlacementView) async {
        if view.hasTiers { return await handOffPieces(view) }
        guard view.next == nil else { return }
        let own = client.own
        let partitions = await node.digests.partitions
        for (partition, digest) in partitions.enumerated()
        where digest.count > 0 && !view.current.owners(of: partition).contains(own) {
            var last: Digest?
            while !isStopped, await client.view?.epoch == view.epoch {
                guard let page = try? await node.list(partition, after: last, view.epoch) else {
                    return
                }
                var dropped: [Digest] = []
                for (id, _) in page.chunks where await handOff(id, view) {
                    dropped.append(id)
                    // Drop local replicas in small batches, while the owners' confirmations that
                    // they have the chunks are still recent.
                    guard dropped.count == limits.droppedCountMax else { continue }
                    await attempt(.dropping) { try await node.drop(dropped, view.epoch) }
                    dropped = []
                }
                await attempt(.dropping) { try await node.drop(dropped, view.epoch) }
                for _ in page.chunks where await client.isBusy { await pace(0, isThrottled: true) }
                last = page.chunks.last?.0
                guard page.hasMore else { break }
            }
        }
    }

    /// Whether this node may drop its replica: all owners have the chunk, or the replica is damaged
    /// and no file needs it.
    private func handOff(_ id: Digest, _ view: PlacementView) async -> Bool {
        for owner in view.current.owners(of: id.partition) {
            let deadline = await client.now + Self.answerTime
            do throws(StorageError) {
                let known = try await client.byteCounts(of: [id], at: owner, view.epoch, deadline)
                if known != [nil] { continue }
                try await client.store(
                    node.read(id, revives: false, for: .maintenance), at: owner, view.epoch,
                    until: deadline)
                statistics.repairedCount += 1
            } catch {
                guard error.kind == .refused(.damaged) else { return false }
                return await groups.areReferenced([id]) == [false]
            }
        }
        return true
    }
}
