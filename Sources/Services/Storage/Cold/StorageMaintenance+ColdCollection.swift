internal import Schema
internal import World

// Garbage collection in the cold store. The same listing counts the objects.
//
// 1. The collector marks each listed object whose chunk has no reference. The marks are in the
//    store, because the wait outlasts restarts and placements.
// 2. It waits by the clocks of all shards, for as long as deleted replicas are retained. By then no
//    save relies on the pieces that the object has replaced.
// 3. The collector asks all shards again, and deletes the object by name. A reference removes the mark.
extension StorageMaintenance {
    func collectColdGarbage() async -> Next {
        guard let view = latestView, let store = view.coldStore else {
            return .every(Self.interval)
        }
        let (began, changeCount) = (client.lane.clock.now(), cold.changeCount)
        var totals = ColdTotals()
        do {
            try await listOwnObjects(in: store.bucket, view) { page in
                await attempt(.coldStore) {
                    try await store.bucket.delete(page.strayMarks.map(\.name))
                }
                for objects in page.objects.batches(countMax: limits.askedCountMax) {
                    try await collect(objects, in: store.bucket, counting: &totals)
                }
            }
        } catch {
            if isUnchanged(view) { record(error, of: .coldStore) }
            return .retry(within: min(Self.retryTimeMax, settings.tierInterval))
        }
        (cold.totals, cold.countedView) = (totals, view)
        // Listings cost money, so they are daily by default. A count beside moves is inexact.
        let interval = settings.garbageCollectionInterval
        let recount = max(Self.interval, (client.lane.clock.now() - began) * 20)
        return .after(
            cold.changeCount == changeCount ? interval * 4 : min(interval * 4, recount),
            until: {
                !$0.hasSameTables(as: view) || self.settings.garbageCollectionInterval != interval
                    || $0.coldStore?.verification?.finished != store.verification?.finished
            })
    }

    private func collect(
        _ objects: [ColdObject], in bucket: ColdBucket, counting totals: inout ColdTotals
    ) async throws(StorageError) {
        // The clocks are read after the listing, and before the question.
        guard !isStopped, let times = await groups.times(),
            let areReferenced = await groups.areReferenced(objects.map(\.id))
        else { throw Self.shardIsSilent }
        let wait = UInt64(max(settings.deletedTime, settings.condemnedTime).nanoseconds)
        let unproven = UInt64(await groups.unprovenTime().nanoseconds)
        for (object, isReferenced) in zip(objects, areReferenced) {
            if isReferenced {
                try await bucket.delete(object.marks.map(\.name))
            } else if object.marks.isEmpty {
                // A full store refuses marks, and needs the other deletions all the more.
                await attempt(.coldStore) { try await bucket.mark(object, at: times.upperBound) }
            } else if object.marks.allSatisfy({ $0.time + wait + unproven <= times.lowerBound }) {
                try await bucket.delete(object)
                continue
            }
            totals.add(object)
            if !isReferenced { totals.garbageCount += 1 }
        }
    }
}
