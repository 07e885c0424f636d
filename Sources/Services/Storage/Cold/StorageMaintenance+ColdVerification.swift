internal import Crypto
internal import Placement
internal import Schema

// The verification that `cairn admin cold verify` requests. Each collector checks its partitions,
// and sends its verdict to the control group.
//
// 1. It downloads the requested share of the objects. A damaged one is deleted only like any other:
//    after its chunk is confirmed on the disks.
// 2. The node checks that every chunk of a file is in at least one tier.
// 3. Without an answer there is no verdict. A download is repeated, because starting over is costly.
extension StorageMaintenance {
    private enum Finding {
        case intact, repaired, lost
    }

    private static let namedLossCountMax = 1_000

    func verifyColdStore() async -> Next {
        guard let view = latestView, let store = view.coldStore, mayConvert(view),
            let request = store.verification, request.finished == nil,
            view.current.members.contains(where: { $0.node == client.own }),
            !request.verdicts.contains(where: { $0.node == client.own && $0.epoch == view.epoch })
        else {
            cold.verificationObstacle = nil
            return .every(Self.interval)
        }
        do {
            let verdict = try await verify(store.bucket, request, view)
            try await repeating(for: request, view) {
                guard await store.submit(.verdict(verdict)) else {
                    throw StorageError(.noAnswer, "the control group doesn't answer")
                }
            }
            return .after(
                Self.retryTimeMax,
                until: { latest in
                    !self.isWanted(request, view)
                        || latest.coldStore?.verification?.verdicts.contains(verdict) == true
                })
        } catch {
            cold.verificationObstacle = isWanted(request, view) ? "\(error)" : nil
            return .retry(within: settings.comparisonInterval)
        }
    }

    private func verify(
        _ bucket: ColdBucket, _ request: ColdVerification, _ view: PlacementView
    ) async throws -> ColdVerdict {
        var verdict = ColdVerdict(
            verification: request.number, node: client.own, epoch: view.epoch, objectCount: 0,
            readCount: 0, repairedCount: 0, lostCount: 0)
        var damaged: Set<Digest> = []
        try await listOwnObjects(in: bucket, view) { page in
            verdict.objectCount += UInt64(page.objects.count)
            // A chunk that is known to be lost is never left out.
            let suspects = await node.lostChunks
            let sample = page.objects.filter { request.includes($0.id) || suspects.contains($0.id) }
            for group in requestGroups(sample, byteCount: \.byteCount) {
                let findings = try await repeating(for: request, view) {
                    try await concurrently(group) { try await $0.verify($1, in: bucket, view) }.map
                    { try $0.result.get() }
                }
                verdict.readCount += UInt64(group.count)
                verdict.repairedCount += UInt64(findings.count { $0 == .repaired })
                for case (let object, .lost) in zip(group, findings)
                where damaged.count < Self.namedLossCountMax {
                    damaged.insert(object.id)
                }
            }
        }
        let lost = try await repeating(for: request, view) {
            try await damaged.union(unlistedChunks(view))
        }
        for id in lost.sorted() { await node.markLost(id) }
        verdict.lostCount = UInt64(lost.count)
        isSearchDue = true
        return verdict
    }

    private func verify(
        _ object: ColdObject, in bucket: ColdBucket, _ view: PlacementView
    ) async throws(StorageError) -> Finding {
        await pace(object.byteCount, isThrottled: client.isBusy)
        guard try await isDamaged(object, in: bucket) == true else { return .intact }
        do throws(StorageError) {
            try await moveFromCold(object, in: bucket, view)
            return .repaired
        } catch {
            guard error.isLoss else { throw error }
            guard let areInFiles = await groups.areInFiles([object.id]) else {
                throw Self.shardIsSilent
            }
            return areInFiles == [true] ? .lost : .intact
        }
    }

    /// Rule 2.
    private func unlistedChunks(_ view: PlacementView) async throws -> [Digest] {
        var found: [Digest] = []
        try await listUnstoredChunks(view, where: { collects($0, view) }) { ids in
            guard
                let lost = await lost(
                    among: ids, countMax: Self.namedLossCountMax - found.count, view)
            else {
                throw StorageError(.noAnswer, "a node or the cold store doesn't answer")
            }
            found += lost
        }
        return found
    }

    /// New credentials come with a new bucket.
    private func isWanted(_ request: ColdVerification, _ view: PlacementView) -> Bool {
        let store = latestView?.coldStore
        return isUnchanged(view) && store?.verification?.number == request.number
            && store?.bucket === view.coldStore?.bucket
    }

    /// Rule 3.
    private func repeating<Value>(
        for request: ColdVerification, _ view: PlacementView, _ body: () async throws -> Value
    ) async throws -> Value {
        defer { cold.verificationObstacle = nil }
        while isWanted(request, view) {
            do { return try await body() } catch { cold.verificationObstacle = "\(error)" }
            await pause(settings.comparisonInterval, until: { _ in !self.isWanted(request, view) })
        }
        throw Self.placementChanged
    }
}

extension ColdVerification {
    /// Consecutive verifications take different samples.
    fileprivate func includes(_ id: Digest) -> Bool {
        let place = UInt64(id.bytes[30]) << 8 | UInt64(id.bytes[31])
        return (place + number % 100 * UInt64(percent)) % 100 < percent
    }
}
