internal import Drive
internal import Files
internal import VirtualWorld
internal import World

// A seed of the scenario `sync` draws these settings, limits and plans.

extension Files.Settings {
    init(forSync seed: UInt64) {
        self.init()
        var random = SeededGenerator(seed: seed, for: "sync settings")
        func pick(_ values: Int...) -> Int { values.randomElement(using: &random)! }
        smallByteCountMax = pick(8, 40, 300)
        chunkByteCount = 4_000
        (answerTime, chunkTime) = (.seconds(3), .seconds(4))
        commitPartByteCountMax = pick(300, 900, 3_000)
        commitGroupByteCountMax = pick(50, 1_200)
        uploads.chunkCountPerPage = pick(2, 3, 4, 1_024)
        (uploads.freePageCount, uploads.averageChunkByteCountMin) = (pick(1, 16), 1)
    }
}

extension Limits {
    mutating func drawForSync(seed: UInt64) {
        var random = SeededGenerator(seed: seed, for: "sync limits")
        func pick<Value>(_ values: Value...) -> Value { values.randomElement(using: &random)! }
        // Devices converge only if the drive takes all their items.
        (depthMax, childCountMax, itemCountMax) = (30, 100, 1_000)
        (uploadCountMax, deviceCountMax) = (100, 3)
        changeCountMax = pick(8, 30, 30, 200)
        examinedChangeCountMax = pick(4, 2_000)
        raisedChangeCount = pick(2, 8)
        hashedPageCountMax = pick(1, 2, 128)
        fetchedByteCountMax = pick(40, 3 << 19)
    }
}

extension Plan {
    /// Devices sync while their shard loses most members, and the changes that only these had.
    static func syncWithSetback(seed: UInt64) -> Plan {
        var plan = Scenario.setbacks.plan(seed: seed)
        (plan.hasFiles, plan.hasSync, plan.clients) = (true, true, [100])
        // These amounts choose the first shard, and roll it back only once.
        plan.faults[0].amount &= ~3
        // Clients soon wait for the isolated node. They need time to give up, and to see commits
        // that the rollback then loses.
        plan.faults[0].duration = .seconds(7)
        return plan
    }
}
