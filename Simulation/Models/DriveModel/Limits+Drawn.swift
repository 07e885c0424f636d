package import Drive
package import RandomDraws

// Limits that a short run reaches. A seed draws them once, and all replicas use them.
extension Limits {
    private static let second: UInt64 = 1_000_000_000
    private static let hour = 3_600 * second

    /// Low limits on a drive's contents, and retention times of a few seconds.
    package static var low: Limits {
        var limits = Limits()
        limits.depthMax = 5
        limits.childCountMax = 9
        limits.itemCountMax = 40
        limits.copiedCountMax = 8
        limits.unorderedCountMax = 4
        limits.changeCountMax = 30
        // The model's feed has a fixed length. `RewindSimulation` covers longer feeds and alerts.
        (limits.rewind.changeCountMax, limits.rewind.alertCount) = (0, .max)
        limits.uploadCountMax = 3
        limits.uploadTime = 5 * second
        limits.reservationTime = 2 * second
        limits.trashTime = 6 * second
        limits.versionCount = 3
        limits.versionAge = 4 * second
        limits.versionAgeMax = 10 * second
        // The model doesn't thin out versions, because it can't tell which of them are retained.
        limits.runGap = 0
        limits.keptVersionCountMax = 2
        limits.grantCountMax = 3
        limits.linkCountMax = 2
        limits.deviceCountMax = 2
        limits.deliveryCountMax = 8
        limits.commentCountMax = 3
        limits.auditCountMax = 30
        // Never expire audit records: those written before the cluster agreed on the date would
        // look a year old afterwards.
        limits.auditTime = .max
        limits.noticeCountMax = 8
        // The model doesn't know how much a hold retains.
        limits.heldByteCountMin = .max
        limits.clearedRowCount = 20
        return limits
    }

    /// Makes expiry take longer than a run, so that a deletion has to request its own sweep.
    /// Otherwise frequent expiries cause sweeps anyway.
    package mutating func postponeExpiry() {
        (uploadTime, trashTime) = (Self.hour, Self.hour)
        (versionAge, versionAgeMax) = (Self.hour, Self.hour)
    }

    /// Draws how much one sweep command does, so that other commands meet half-finished sweeps.
    package mutating func drawSweepBudgets(_ draws: inout SeededRandom) {
        trashBatchCount = draws.pick([1, 2, trashBatchCount])
        prunedVersionCount = draws.pick([1, 2, 100])
        sweptUploadCount = draws.pick([1, 2, sweptUploadCount])
        sweptFileCount = draws.pick([1, 2, sweptFileCount])
        sweptItemCount = draws.pick([1, 2, 3, sweptItemCount])
        sweptPageCount = draws.pick([1, 2, 100])
    }

    /// Draws the sizes of the pages that queries return.
    package mutating func drawPageSizes(_ draws: inout SeededRandom) {
        pageCountMax = draws.pick([2, 3, 5, pageCountMax])
        commentPageCountMax = draws.pick([1, 2, commentPageCountMax])
        pathsByteCountMax = draws.pick([4, pathsByteCountMax])
        examinedUploadCountMax = draws.pick([1, examinedUploadCountMax])
        listedReferenceCountMax = draws.pick([1, 3, listedReferenceCountMax])
    }

    /// Draws how versions are compared for the quota, and when folders are indexed and updated.
    package mutating func drawBookkeeping(_ draws: inout SeededRandom) {
        comparedVersionCount = draws.pick([1, 2, 3, comparedVersionCount])
        comparedPageCount = draws.pick([1, 2, comparedPageCount])
        comparedChunkCount = draws.pick([2, 5, comparedChunkCount])
        unorderedCountMax = draws.pick([1, 4, 1_000])
        raisedChangeCount = draws.pick([1, 7, raisedChangeCount])
        countedRowCountMax = draws.pick([2, countedRowCountMax])
        pauseCountMax = draws.pick([2, pauseCountMax])
        pauseTimeMin = draws.pick([Self.second / 2, pauseTimeMin])
    }

    /// Draws the limits for exceeding which users' requests are refused or cut short.
    package mutating func drawAllowances(_ draws: inout SeededRandom) {
        itemCountMax = draws.pick([12, 25, 40])
        copiedCountMax = draws.pick([3, 8])
        propertyCountMax = draws.pick([1, propertyCountMax])
        tagCountMax = draws.pick([1, tagCountMax])
        versionCount = draws.pick([1, 3, 6, 100])
        uploadCountMax = draws.pick([3, 4, 8])
        linkUploadCountMax = draws.pick([1, 2, linkUploadCountMax])
        linkFileCountDefault = draws.pick([3, linkFileCountDefault])
        pageCountOfManifestMax = draws.pick([3, pageCountOfManifestMax])
        hashedPageCountMax = draws.pick([1, 2, hashedPageCountMax])
        freeChunkCount = draws.pick([0, 1, freeChunkCount])
        chargesMetadata = draws.chance(60)
        metadataGraceMax = draws.pick([0, 1_500, metadataGraceMax])
        abandonedByteCountMin = draws.pick([0, 0, 4_000, abandonedByteCountMin])
        abandonedTime = draws.pick([20 * Self.second, abandonedTime])
        requestCountMax = draws.pick([2, 6, requestCountMax])
        requestTime = draws.pick([10 * Self.second, requestTime])
        deliveryCountMax = draws.pick([3, 8, 100])
        sharedCountMax = draws.pick([2, sharedCountMax, sharedCountMax])
        earlyCountMax = draws.pick([2, earlyCountMax, earlyCountMax])
        collaboratorCountMax = draws.pick([2, collaboratorCountMax])
        searchedRowCountMax = draws.pick([3, searchedRowCountMax, searchedRowCountMax])
        examinedChangeCountMax = draws.pick([5, examinedChangeCountMax])
    }

    /// Draws how many locks a drive may have, and for how long.
    package mutating func drawLocks(_ draws: inout SeededRandom) {
        lockCountMax = draws.pick([4, 8, 12])
        sharedLockCountMax = draws.pick([2, sharedLockCountMax])
        lockTimeMax = draws.pick([2, 8]) * Self.second
    }

    /// Draws the work that one command may do. The model can't predict which commands exceed it.
    package mutating func drawWorkBudgets(_ draws: inout SeededRandom) {
        changedRowCountMax = draws.pick([15, 25, 60, changedRowCountMax])
        readRowCountMax = draws.pick([30, 30, 60, readRowCountMax])
        lookupCountMax = draws.pick([20, 40, lookupCountMax])
        comparedGrantCountMax = draws.pick([3, comparedGrantCountMax])
        // A delivery to a drive that isn't created yet reads all earlier ones.
        earlyCountMax = min(earlyCountMax, 2)
        // A sweep has to find its files within half of the read budget.
        (sweptFileCount, sweptUploadCount) = (min(sweptFileCount, 2), min(sweptUploadCount, 2))
    }

    /// Whether a command or a query of a short run may be refused for the work that it needs.
    package var hasLowWorkBudgets: Bool {
        min(changedRowCountMax, readRowCountMax, lookupCountMax, comparedGrantCountMax) < 1_000
    }
}
