internal import Chunks
internal import Crypto
internal import Placement
internal import World

// What the tasks for replicas need to know about the other tiers.
extension StorageMaintenance {
    /// Returns the chunks that are whole in another tier. The chunks must share a partition.
    func converted(among ids: [Digest], listedBy owners: [UInt64], _ view: PlacementView) async
        -> Set<Digest>
    {
        guard view.hasTiers, !ids.isEmpty else { return [] }
        var found = await coded(among: ids, lackingCountMax: 0, view)
        guard view.coldStore != nil else { return found }
        // A move to the cold store marks all replicas first. Others belong to a chunk that is in
        // use again, and are repaired although it has an object.
        let owners = owners.map { PieceHolder(kind: .replica, node: $0) }
        let counts = await storedCounts(of: ids.filter { !found.contains($0) }, view) { _ in owners
        }
        for id in ids where !found.contains(id) && counts[id] == nil {
            if await isCold(id, view) { found.insert(id) }
        }
        return found
    }

    /// Whether the cold store is known to have the chunk.
    func isCold(_ id: Digest, _ view: PlacementView) async -> Bool {
        guard view.coldStore != nil else { return false }
        return (try? await client.hasCold(id, until: client.now + Self.answerTime)) == true
    }

    /// Returns some of the sorted chunks that files need and no tier has, or nil if that isn't known.
    func lost(among ids: [Digest], countMax: Int, _ view: PlacementView) async -> [Digest]? {
        let coded = await coded(among: ids, lackingCountMax: ErasureCode.parityCount, view)
        var absent: [Digest] = []
        let byPartition = Dictionary(grouping: ids.filter { !coded.contains($0) }, by: \.partition)
        for (partition, ids) in byPartition.sorted(by: { $0.key < $1.key }) {
            let cold = view.coldStore == nil ? [] : try? await coldChunks(in: partition, view)
            guard let cold else { return nil }
            absent += ids.filter { !cold.contains($0) }
        }
        guard !absent.isEmpty else { return [] }
        guard let areInFiles = await groups.areInFiles(absent) else { return nil }
        var lost: [Digest] = []
        for (id, isInFile) in zip(absent, areInFiles) where isInFile && lost.count < countMax {
            // Only a read is certain, because a conversion may have overtaken the queries.
            do throws(StorageError) {
                let chunk = try await client.readChunk(id, until: client.now + Self.answerTime)
                await pace(chunk.byteCount, isThrottled: client.isBusy)
            } catch {
                guard error.isLoss else { return nil }
                lost.append(id)
            }
        }
        // A file may have been deleted during the reads.
        guard !lost.isEmpty else { return [] }
        return await groups.areInFiles(lost).map { zip(lost, $0).filter(\.1).map(\.0) }
    }

    /// The chunks that lack no more than this many fragments of some code.
    private func coded(
        among ids: [Digest], lackingCountMax: Int, _ view: PlacementView
    ) async -> Set<Digest> {
        var found: Set<Digest> = []
        for code in view.fragmentTables.keys.sorted() {
            let counts = await storedCounts(of: ids.filter { !found.contains($0) }, view) {
                // Waiting for a silent node in each partition would stall the repair of replicas.
                view.holders(of: .fragments(code), in: $0).filter {
                    !tiers.silent.contains($0.node)
                }
            }
            found.formUnion(counts.filter { code.fragmentCount - $0.value <= lackingCountMax }.keys)
        }
        return found
    }

    /// Counts the holders that have a piece of each chunk, without a deletion mark.
    private func storedCounts(
        of ids: [Digest], _ view: PlacementView, at holders: (_ partition: Int) -> [PieceHolder]
    ) async -> [Digest: Int] {
        var counts: [Digest: Int] = [:]
        for batch in ids.batches(countMax: limits.searchedCountMax) {
            var held: [PieceHolder: [Digest]] = [:]
            for id in batch {
                for holder in holders(id.partition) {
                    held[holder, default: []].append(id)
                }
            }
            let deadline = await client.now + .seconds(10)
            let results = await concurrently(held.sorted { $0.key < $1.key }) {
                try await $0.client.byteCounts(
                    of: $1.value, at: $1.key.node, view.epoch, deadline, kind: $1.key.kind)
            }
            for case (let asked, .success(let byteCounts)) in results {
                for case (let id, _?) in zip(asked.value, byteCounts) {
                    counts[id, default: 0] += 1
                }
            }
        }
        return counts
    }
}
