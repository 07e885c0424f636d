// A region is identified by its number. The default region is nil.
extension RegionTable {
    /// The table of a cluster that has never had a region.
    package static let empty = RegionTable(first: 1)
    package static let defaultName = "default"

    /// All regions, beginning with the default one.
    package var numbers: [UInt32?] { [nil] + regions.map { $0.number } }

    package subscript(number: UInt32?) -> RegionRow? { regions.first { $0.number == number } }

    package func name(of region: UInt32?) -> String {
        self[region]?.name ?? region.map { "\($0)" } ?? Self.defaultName
    }

    package func region(ofSlot slot: UInt32) -> UInt32? {
        regions.first { $0.contains(slot) }?.number
    }

    /// The region whose backups have the shard. A new region has no drives while its slots arrive.
    /// Its shards count as the default region's until then, so a backup has both ends of each move.
    package func backupRegion(of shard: ShardRow) -> UInt32? {
        self[shard.region]?.pendingSlotCount == 0 ? shard.region : nil
    }

    // MARK: Account numbers

    /// Six bits of an account's number name its region. The bits below them are a time in
    /// microseconds, and those above them mark groups and domains.
    package static let accountShift: UInt64 = 56
    package static let numberMax: UInt32 = 63

    /// The region of an account's drive. An outdated table gives the same answer, so a node that
    /// hasn't heard of a region never mistakes its drives for the default region's.
    package func region(ofAccount account: UInt64) -> UInt32? {
        let number = UInt32(account >> Self.accountShift)
        return number >= first && number <= Self.numberMax && !wasRemoved(number) ? number : nil
    }

    package func wasRemoved(_ region: UInt32?) -> Bool {
        region.map { (removed ?? 0) >> $0 & 1 == 1 } ?? false
    }

    /// Numbers are never reused.
    package var nextNumber: UInt32 {
        first + UInt32(regions.count + (removed ?? 0).nonzeroBitCount)
    }
}

extension RegionRow {
    /// Whether the region has its shards and storage nodes, and so can hold drives.
    package var isReady: Bool { pendingSlotCount == 0 && placementEpoch > 0 }

    package func contains(_ slot: UInt32) -> Bool {
        slot / 8 < slots.count && slots[Int(slot / 8)] & 1 << UInt8(slot % 8) != 0
    }
}

extension SlotsAnswer {
    package func region(ofShard shard: UInt64) -> UInt32? {
        shardRegions.first { $0.shard == shard }?.region
    }

    /// The region's shards that have slots, in ascending order.
    package func shards(in region: UInt32?) -> [UInt64] {
        Set(runs.map(\.shard)).filter { self.region(ofShard: $0) == region }.sorted()
    }
}

extension [ShardInfo] {
    /// The control group, and the shards that belong in a region's backup.
    package func backedUp(by region: UInt32?, _ regions: RegionTable) -> [UInt64] {
        filter { $0.shard == 0 || regions.backupRegion(of: $0.row) == region }.map(\.shard)
    }
}
