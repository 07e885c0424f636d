internal import Cluster
internal import Replication
internal import Schema

// A backup has the drives of one region. The other regions' shards are restored empty, because
// every slot needs a shard.
extension ClusterRestore {
    /// Creates the shards that the backup lacks, and returns their numbers.
    static func addEmptyShards(
        to manifest: BackupManifest, _ applier: isolated Applier
    ) throws -> [UInt64] {
        let missing = try shards(applier).map(\.shard).filter { applier.time(of: $0) == nil }
        guard var state = manifest.groups.first?.state, !missing.isEmpty else { return [] }
        state.digest = FixedBytes { _ in 0 }
        for shard in missing { try applier.finish(PartialRestore(shard, state)) }
        let table = try slots(applier).runs.flatMap {
            repeatElement($0.shard, count: Int($0.slotCount))
        }
        for (slot, shard) in zip(0..<HashSlots.count, table) where missing.contains(shard) {
            try open(slot, in: shard, applier)
        }
        return missing
    }

    /// Lets a shard import a slot without rows. No real move has the number 0.
    private static func open(_ slot: UInt32, in shard: UInt64, _ applier: isolated Applier) throws {
        func perform(_ body: DriveCommandBody) throws -> SlotRow? {
            try DriveAnswer(decoding: applier.perform(shard, encoded(DriveCommand(body: body))))
                .slot
        }
        func step(_ step: SlotStep) throws -> SlotRow? {
            try perform(.stepSlot(StepSlot(slot: slot, move: 0, step: step, other: shard)))
        }
        if let start = try step(.takeIn)?.position {
            var end = start
            end.hasAllKeys = true
            _ = try perform(.importRows(ImportRows(slot: slot, move: 0, from: start, to: end)))
        }
        guard try step(.serve)?.state == .serving else {
            throw RestoreError.damagedState(group: shard)
        }
    }

    static func shards(_ applier: isolated Applier) throws -> [ShardInfo] {
        var shards: [ShardInfo] = []
        while case .shards(let page) = try RestoredUserDriveReader.control(
            .shards(ShardsQuery(after: shards.last?.shard, countMax: 1000)), applier)
        {
            shards += page.shards
            if !page.hasMore { return shards }
        }
        throw RestoreError.refused("its shards can't be read")
    }

    static func slots(_ applier: isolated Applier) throws -> SlotsAnswer {
        let answer = try RestoredUserDriveReader.control(.slots(SlotsQuery()), applier)
        guard case .slots(let slots) = answer else {
            throw RestoreError.refused("its slots can't be read")
        }
        return slots
    }
}
