internal import Drive
internal import DriveModel
internal import Files
internal import RandomDraws
internal import StorageMachines
internal import VirtualWorld

extension Files.Settings {
    mutating func drawForSync(_ random: inout SeededGenerator) {
        smallByteCountMax = random.pick(8, 40, 300)
        commitPartByteCountMax = random.pick(300, 900, 3_000)
        commitGroupByteCountMax = random.pick(50, 1_200)
        uploads.chunkCountPerPage = random.pick(2, 3, 4, 1_024)
        uploads.freePageCount = random.pick(1, 16)
    }
}

extension Limits {
    /// Draws the drives' limits for one of `Feature.modelled`.
    init(for feature: Feature, hasDevices: Bool, _ random: inout SeededGenerator) {
        var draws = SeededRandom(seed: random.next())
        if feature == .collaboration {
            self.init()
            shortenPages(&random)
        } else {
            self = .low
            if random.chance(0.3) { postponeExpiry() }
            drawSweepBudgets(&draws)
            drawBookkeeping(&draws)
            drawPageSizes(&draws)
        }
        guard hasDevices || feature == .commits else { return }
        // Devices converge only if the drive takes all their items.
        (depthMax, childCountMax, itemCountMax) = (30, 100, 1_000)
        (uploadCountMax, deviceCountMax) = (100, 3)
        guard feature == .commits else { return }
        changeCountMax = random.pick(8, 30, 30, 200)
        examinedChangeCountMax = random.pick(4, 2_000)
        raisedChangeCount = random.pick(2, 8)
        hashedPageCountMax = random.pick(1, 2, 128)
        fetchedByteCountMax = random.pick(40, 3 << 19)
    }

    /// Makes some pages so short that a gateway has to ask several times.
    private mutating func shortenPages(_ random: inout SeededGenerator) {
        if random.chance(0.5) { pageCountMax = 4 }
        if random.chance(0.3) { searchedRowCountMax = Int.random(in: 1...4, using: &random) }
        if random.chance(0.4) { changeCountMax = UInt64.random(in: 6...20, using: &random) }
        if random.chance(0.5) { unorderedCountMax = 2 }
        if random.chance(0.5) { commentPageCountMax = 2 }
        if random.chance(0.3) { auditCountMax = 6 }
        noticeCountMax = UInt64(min(pageCountMax, 8))
        (grantCountMax, linkCountMax, deviceCountMax, auditTime) = (4, 3, 2, .max)
        // The model's feed has a fixed length, and it doesn't thin out versions.
        (rewind.changeCountMax, rewind.alertCount, runGap) = (0, .max, 0)
    }
}
