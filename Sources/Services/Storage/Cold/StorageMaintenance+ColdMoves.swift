internal import Chunks
internal import Crypto
internal import World

// Moving chunks to the cold store and back. Like a conversion, a move keeps no state, and may stop
// anywhere or run twice at once. Listing an object is the counterpart of condemning a piece.
//
// 1. A move to the store first condemns the pieces, and lists the older objects.
// 2. Only then does it write a new object. An older one confirms nothing, because another node may
//    have listed it for deletion.
// 3. It removes the pieces and the older objects once the store lists the new one. One object in a
//    hundred is read back first.
// 4. A move from the store deletes only objects that it has listed before every holder confirmed
//    its piece.
extension StorageMaintenance {
    private static let readBackInterval = 100

    func acceptsCold(_ view: PlacementView) -> Bool {
        // A loss is noted without a new epoch.
        view.coldStore?.isRemoving == false && latestView?.coldStore?.loss == nil
    }

    /// Returns the chunks for which every step has succeeded.
    func moveToCold(_ chunks: [ChunkPieces], _ view: PlacementView) async -> Set<Digest> {
        guard let store = view.coldStore, acceptsCold(view), mayConvert(view) else { return [] }
        // After a failure, the round's other batches would be condemned in vain.
        if let failure = cold.moveFailure, client.lane.clock.now() - failure.time < Self.interval {
            return []
        }
        do throws(StorageError) { try await store.bucket.probe() } catch {
            recordMoveFailure(error)
            return []
        }
        cold.moveFailure = nil
        let marks = await condemnPieces(of: chunks, view)
        let older = await putObjects(
            for: chunks.filter { !marks.failed.contains($0.id) }, store, view)
        let moved = await removePieces(marks, of: Set(older.keys), view)
        await attempt(.coldStore) {
            try await delete(moved.sorted().flatMap { older[$0] ?? [] }, in: store.bucket)
        }
        return moved
    }

    /// Returns the older objects of each chunk that has got a new one.
    private func putObjects(
        for chunks: [ChunkPieces], _ store: ColdStore, _ view: PlacementView
    ) async -> [Digest: [ColdObject]] {
        var older: [Digest: [ColdObject]] = [:]
        var isTrusted = true
        for group in requestGroups(chunks, byteCount: \.byteCount)
        where isUnchanged(view) && cold.moveFailure == nil {
            for (chunk, result) in await concurrently(
                group, { try await $0.putObject(for: $1, store, view) })
            {
                do throws(StorageError) {
                    older[chunk.id] = try result.get()
                    await pace(chunk.byteCount, isThrottled: client.isBusy)
                } catch {
                    recordMoveFailure(error)
                    if error == ColdBucket.readBackFailed { isTrusted = false }
                }
            }
        }
        return isTrusted ? older : [:]
    }

    /// Returns the chunk's older objects.
    private func putObject(
        for pieces: ChunkPieces, _ store: ColdStore, _ view: PlacementView
    ) async throws(StorageError) -> [ColdObject] {
        let chunk = try await readChunk(pieces, view)
        let older = try await store.bucket.objects(of: chunk.id)
        let object = try await store.bucket.put(chunk)
        cold.totals.add(object)
        cold.changeCount += 1
        // The count advances only after a check has passed, so a failed check is repeated.
        if cold.putCount % Self.readBackInterval == 0 {
            let isDamaged = try await isDamaged(object, in: store.bucket)
            // An object that is gone may have been replaced by another node.
            if isDamaged == true {
                await store.noteLoss("the new object of chunk \(chunk.id) is damaged")
            }
            guard isDamaged == false else { throw ColdBucket.readBackFailed }
        }
        cold.putCount += 1
        return older
    }

    private func recordMoveFailure(_ error: StorageError) {
        record(error, of: .coldStore)
        guard error.kind == .coldStoreUnavailable else { return }
        cold.moveFailure = ("\(error)", client.lane.clock.now())
    }

    /// Downloads an object. Returns nil if the store no longer lists it.
    func isDamaged(_ object: ColdObject, in bucket: ColdBucket) async throws(StorageError) -> Bool?
    {
        // The bytes may have been damaged on their way.
        for _ in 0..<2 {
            let deadline = await client.now + ColdBucket.transferTime
            if try await client.read(object, in: bucket, until: deadline) != nil { return false }
        }
        return try await bucket.objects(of: object.id).contains { $0.name == object.name }
            ? true : nil
    }

    /// Returns a listed object's chunk to the disks, and deletes the object (rule 4).
    func moveFromCold(_ object: ColdObject, in bucket: ColdBucket, _ view: PlacementView)
        async throws(StorageError)
    {
        guard mayConvert(view), isUnchanged(view) else { throw Self.placementChanged }
        let form = view.code.flatMap { view.mayCode ? ChunkForm.fragments($0) : nil } ?? .replicas
        let chunk = try await client.readChunk(
            object.id, byteCount: object.byteCount, until: client.now + ColdBucket.transferTime)
        try await write(chunk, as: form, view)
        guard await confirm([object.id], as: form, view).contains(object.id) else {
            throw StorageError(.noAnswer, "a node hasn't confirmed its piece of chunk \(object.id)")
        }
        try await delete([object], in: bucket)
    }

    private func delete(_ objects: [ColdObject], in bucket: ColdBucket) async throws(StorageError) {
        for object in objects {
            try await bucket.delete(object)
            cold.totals.add(object, sign: -1)
            cold.changeCount += 1
        }
    }
}
