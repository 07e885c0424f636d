internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import World

// Anti-entropy: finding and repairing replicas that owners lack.
//
// 1. Owners exchange digests of their partitions. They compare chunk lists only if the digests
//    differ twice in a row, because uploads in flight cause brief differences.
// 2. Each owner fetches its own missing chunks, beginning with the chunks that have the fewest
//    replicas.
// 3. The first reachable owner of each partition counts its chunks. A chunk is below the target
//    unless every owner has shown that it has it. If an owner doesn't answer, all chunks of the
//    partition count as below the target.
// 4. A chunk that this node has deleted is fetched again only if two other owners have it. A single
//    holder has missed the deletion. Nobody repairs its replica, so it counts only if it is referenced.
// 5. While the replica count grows, the owners in the next placement set the target.
// 6. A chunk that is whole in another tier is neither counted nor fetched. Its replicas are being
//    written or removed by a conversion.
// 7. A chunk that no file needs raises no alarm if none of its replicas can be read. Repair can't
//    fix it, and garbage collection takes hours. A readable one counts: a rewind may need it.
extension StorageMaintenance {
    func compareReplicas() async -> Next {
        guard let view = await client.view, await node.diskFailure == nil else { return .poll }
        let isNew = countedView?.hasSameTables(as: view) != true
        let isQuiet = await compare(view) && !isNew && view.next == nil
        let interval = isQuiet ? settings.comparisonInterval : settings.comparisonIntervalShort
        return .after(interval, until: { !$0.hasSameTables(as: view) })
    }

    /// Compares and repairs this node's partitions. Returns whether all chunks are fully
    /// replicated.
    private func compare(_ view: PlacementView) async -> Bool {
        let began = node.clock.time
        let own = client.own
        let partitions = (0..<PlacementTable.partitionCount).filter {
            view.current.includes(own, in: $0)
        }
        let larger = view.largerTable
        let owners = view.current.owners(ofAny: partitions)
            .union([own] + (larger?.members.map(\.node) ?? []))
        var digests = await client.digests(of: owners, in: partitions)
        func differ(_ partition: Int) -> Bool {
            let known = view.current.owners(of: partition).compactMap { digests[$0]?[partition] }
            return known.contains { $0 != known[0] }
        }
        // Most partitions are equal on all nodes, which is quicker to see than who owns them.
        let all = Array(digests.values)
        var differing = partitions.filter { partition in
            all.contains { $0[partition] != all[0][partition] } && differ(partition)
        }
        if !differing.isEmpty {
            await pause(.seconds(1))
            // Rule 1: compare the digests again, because uploads in flight cause brief differences.
            let compared = Set(digests.keys)
            digests = await client.digests(of: owners, in: partitions)
            // An owner that answers only now may lack chunks in any partition.
            differing = (compared.isSuperset(of: digests.keys) ? differing : partitions).filter(
                differ)
        }
        guard !isStopped, digests[own] != nil, await client.view?.epoch == view.epoch else {
            return false
        }
        var (countedCount, belowTargetCount, uncopiedCount) = (0, 0, 0)
        let silent = owners.filter { digests[$0] == nil }
        for partition in partitions {
            let first = view.current.firstOwner(of: partition) { !silent.contains($0) }
            guard first == own else { continue }
            countedCount += 1
            if silent.contains(where: { view.current.includes($0, in: partition) }) {
                belowTargetCount += Int(digests[own]?[partition].count ?? 0)
            }
            guard let next = larger?.owners(of: partition) else { continue }
            let counts = (view.current.owners(of: partition) + next).map {
                Int(digests[$0]?[partition].count ?? 0)
            }
            // Rule 5: while the replica count grows, count the chunks that the owners in the next
            // placement still lack.
            uncopiedCount += (counts.max() ?? 0) - (counts.suffix(next.count).min() ?? 0)
        }
        let missingCount = await getMissing(
            in: leastReplicatedFirst(differing, digests), digests, view)
        // A node with a full disk keeps reporting the replicas that it has no space to fetch.
        if await node.byteCountFree >= ChunkBuffer.byteCountMax { backlogs.comparison = nil }
        guard await isCurrent(view), let missingCount else { return false }
        belowTargetCount += missingCount
        statistics.partitionCount = UInt32(countedCount)
        statistics.belowTargetCount = UInt64(max(belowTargetCount, uncopiedCount))
        statistics.checked = began
        countedView = view
        return belowTargetCount == 0 && differing.isEmpty
    }

    /// Fetches missing chunks (rule 2). Returns the number of under-replicated chunks in the
    /// partitions whose statistics this node reports, or nil if it could not list its own chunks.
    private func getMissing(
        in partitions: [Int], _ digests: [UInt64: [PartitionDigests.Partition]],
        _ view: PlacementView
    ) async -> Int? {
        let answering = digests.keys
        var belowTargetCount = 0
        var (unfetchable, unreadable): (Set<Digest>, Set<Digest>) = ([], [])
        // Deletions and conversions make counts differ too, so report no backlog until a chunk is missing.
        var unreported: Backlog? = await backlog(in: partitions, digests)
        defer { (self.unfetchable, self.unreadable) = (unfetchable, unreadable) }
        // Work in batches of partitions whose lists fit in memory.
        for batch in partitions.batches(countMax: limits.comparedCountMax) {
            var missing: [MissingChunk] = []
            var single: Set<Digest> = []
            for (place, partition) in batch.enumerated() {
                // Pause under user load, because listing thousands of partitions in a row would
                // delay requests. The pauses total about a minute.
                if place % 4 == 3, await client.isBusy { await pause(.milliseconds(40)) }
                let owners = view.current.owners(of: partition)
                var lists: [UInt64: [Digest: Int]] = [:]
                for owner in owners where answering.contains(owner) {
                    lists[owner] = try? await client.list(
                        partition, at: owner, view.epoch, until: client.now + Self.answerTime)
                }
                guard !isStopped, let known = lists[client.own] else { return nil }
                let isCounted = owners.first(where: answering.contains) == client.own
                let all = lists.values.reduce(into: [:]) { $0.merge($1) { one, _ in one } }
                // Rule 3: the chunks of an owner whose list is missing count as well.
                let unlisted = owners.filter { lists[$0] == nil }.map {
                    digests[$0]?[partition].count
                }
                let unlistedCount = Int(unlisted.compactMap(\.self).max() ?? 0)
                if isCounted { belowTargetCount += max(0, unlistedCount - all.count) }
                let partial = all.filter { id, byteCount in
                    byteCount >= limits.codedByteCountMin && lists.values.contains { $0[id] == nil }
                }.keys
                // Rule 6: leave converted chunks alone. Small chunks are never converted.
                let converted = await converted(
                    among: partial.sorted(), listedBy: lists.keys.sorted(), view)
                for (id, byteCount) in all where !converted.contains(id) {
                    let copyCount = lists.values.count { $0[id] != nil }
                    // Rule 4: don't fetch a chunk that this node has deleted if only one other
                    // owner has it. That owner has missed the deletion.
                    if copyCount < 2, known[id] == nil, await hasDeleted(id) {
                        if view.collector(of: partition) == client.own { garbage.strays.insert(id) }
                        continue
                    }
                    if isCounted, copyCount < owners.count {
                        belowTargetCount += 1
                        if copyCount == 1, unlisted.isEmpty { single.insert(id) }
                    }
                    guard known[id] == nil else { continue }
                    missing.append(MissingChunk(id: id, byteCount: byteCount, copyCount: copyCount))
                }
            }
            if !missing.isEmpty, let backlog = unreported.take() { backlogs.comparison = backlog }
            let left = await fetch(missing, view)
            guard await isCurrent(view) else { break }
            let failed = missing.map(\.id).filter { left[$0] == .lost }.sorted()
            unfetchable.formUnion(failed)
            // Rule 7: leftovers are neither under-replicated nor lost.
            let beyondRepair = single.intersection(unneeded).union(failed)
            let leftovers = await leftovers(among: beyondRepair.sorted())
            belowTargetCount -= single.intersection(leftovers).count
            belowTargetCount -= await strayCount(among: single.subtracting(leftovers), view)
            let needed = failed.filter { !leftovers.contains($0) }
            let lost =
                view.hasTiers
                ? await lost(among: needed, countMax: StorageNode.lostCountMax, view) : needed
            unreadable.formUnion(lost ?? [])
        }
        if unreported != nil { backlogs.comparison = nil }
        return belowTargetCount
    }

    /// The chunks of which the shards say that no file needs them.
    private func leftovers(among ids: [Digest]) async -> Set<Digest> {
        var leftovers: Set<Digest> = []
        for batch in ids.batches(countMax: limits.askedCountMax) {
            guard let areInFiles = await groups.areInFiles(batch) else { break }
            leftovers.formUnion(zip(batch, areInFiles).filter { !$1 }.map(\.0))
        }
        return leftovers
    }

    /// Counts the unreferenced chunks that an owner has deleted (rule 4).
    private func strayCount(among ids: Set<Digest>, _ view: PlacementView) async -> Int {
        let unreferenced = await references(to: ids.sorted()).filter { !$1 }.keys
        var count = 0
        for id in unreferenced.sorted() where !isStopped {
            let states = await client.states(of: id, at: Set(view.current.owners(of: id.partition)))
            if states.values.contains(where: { $0.deleted != nil }) { count += 1 }
        }
        return count
    }

    private func hasDeleted(_ id: Digest) async -> Bool {
        (try? await node.state(of: id))?.deleted != nil
    }

    // MARK: Damaged replicas

    /// Repairs the replicas that reads have found damaged.
    func repairDamaged(_ view: PlacementView) async {
        // The scrub and the periodic repair take turns, or both would copy the same chunk.
        while isRepairingDamaged {
            guard !isStopped else { return }
            await pause(.milliseconds(100))
        }
        isRepairingDamaged = true
        defer { isRepairingDamaged = false }
        let damaged = await node.damagedPieces()
        unrepaired = unrepaired.filter { damaged.contains($0.key) }
        unneeded.formIntersection(damaged)
        for id in damaged.sorted() {
            await repair(id, view)
            let areInFiles = unrepaired[id] == nil ? [true] : await groups.areInFiles([id])
            if areInFiles == [false] { unneeded.insert(id) }
            if areInFiles == [true] { unneeded.remove(id) }
        }
        await repairDamagedFragments()
    }

    private func repair(_ id: Digest, _ view: PlacementView) async {
        guard let byteCount = (try? await node.state(of: id))?.byteCount else {
            // The chunk was deleted meanwhile, or has moved to another owner.
            unrepaired[id] = nil
            return
        }
        var outcome = await fetch(id, byteCount, view, replacing: true)
        if outcome == .lost, view.hasTiers { outcome = await replace(id, .replica) }
        // The last replica gets a second chance, because the fault may have been in a cable.
        if outcome == .lost, unrepaired[id] != .lost { await node.recheck(id, .replica) }
        unrepaired[id] = outcome == .copied ? nil : outcome
    }
}
