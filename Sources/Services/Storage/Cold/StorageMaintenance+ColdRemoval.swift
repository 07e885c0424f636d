internal import Crypto
internal import Placement
internal import Schema
internal import World

// Removing the cold store.
//
// 1. Each collector moves the objects of its partitions back to the disks.
// 2. One node has the store forgotten, after it has listed it empty. All holders must know the
//    removal's epoch before the listing. Otherwise a late move could remove pieces.
// 3. The store's key is forgotten with it. So the listing isn't trusted alone: the disks must have
//    every chunk that files need.
extension StorageMaintenance {
    func emptyColdStore() async -> Next {
        guard let view = latestView, let store = view.coldStore, store.isRemoving, mayConvert(view)
        else {
            cold.removalObstacle = nil
            return .every(Self.interval)
        }
        do {
            try await moveAllFromCold(store.bucket, view)
            if view.collector(of: 0) == client.own { try await forgetIfEmpty(store, view) }
            cold.removalObstacle = nil
        } catch {
            // Nodes learn of a new epoch at slightly different times.
            let isEarly =
                (error as? StorageError)?.kind == .refused(.behind)
                && countedView?.epoch != view.epoch
            cold.removalObstacle = isUnchanged(view) && !isEarly ? "\(error)" : nil
        }
        // A late request may still add an object.
        return .retry(within: min(Self.retryTimeMax, settings.tierInterval))
    }

    /// A lost chunk doesn't hold up the others.
    private func moveAllFromCold(_ bucket: ColdBucket, _ view: PlacementView) async throws {
        var loss: StorageError?
        try await listOwnObjects(in: bucket, view) { page in
            for group in requestGroups(page.objects, byteCount: \.byteCount) {
                let results = await concurrently(group) {
                    try await $0.moveFromCold($1, in: bucket, view)
                }
                for case (_, .failure(let error)) in results {
                    guard error.isLoss else { throw error }
                    loss = error
                }
                cold.removalObstacle = loss?.description
            }
        }
        if let loss { throw loss }
    }

    private func forgetIfEmpty(_ store: ColdStore, _ view: PlacementView) async throws {
        // Rule 2: a node refuses to list its pieces until it knows the epoch.
        for member in view.current.members {
            _ = try await client.listPieces(
                .replica, after: nil, through: Digest.last(before: 1), at: member.node, view.epoch)
        }
        var cursor = ColdBucket.Cursor()
        while !cursor.isAtEnd {
            guard try await store.bucket.nextPage(&cursor).objects.isEmpty else { return }
        }
        try await store.bucket.probe()
        try await requireAllChunksOnDisks(view)
        guard await store.submit(.forget(ForgetColdStore(epoch: view.epoch))) else { return }
        await attempt(.coldStore) { try await store.bucket.delete([ColdBucket.marker]) }
    }

    /// Rule 3.
    private func requireAllChunksOnDisks(_ view: PlacementView) async throws {
        try await listUnstoredChunks(view, where: { _ in true }) { ids in
            if let error = await absenceFromDisks(among: ids) { throw error }
        }
    }

    /// Returns its error, because Swift 6.3 crashes if it optimizes this loop in a throwing closure.
    @inline(never)
    private func absenceFromDisks(among ids: [Digest]) async -> StorageError? {
        do throws(StorageError) {
            for id in ids {
                let deadline = await client.now + Self.answerTime
                _ = try await client.readChunk(id, until: deadline)
                guard try await client.hasCold(id, until: deadline) else { continue }
                return StorageError(.noAnswer, "chunk \(id) isn't on the disks yet")
            }
            return nil
        } catch {
            return StorageError(
                .noAnswer, "a chunk isn't on the disks (\(error)); run `cairn admin cold verify`")
        }
    }
}
