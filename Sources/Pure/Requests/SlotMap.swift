package import Schema

/// The shard of each drive, as far as this node knows. The map may be out of date: a shard that no
/// longer has a drive refuses requests and names the new shard. The control group's slot table is
/// authoritative.
package struct SlotMap: Sendable {
    /// The shard of each slot.
    private var shards: [UInt64]
    /// The epoch of the slot table that was read last; 0 before that.
    package private(set) var epoch: UInt64 = 0

    /// Finds a drive's region in a table of regions. If nil, regions are ignored.
    package var findRegion: (@Sendable (RegionTable, _ drive: UInt64) -> UInt32?)?
    /// The latest answer that had regions, and the default region's shards at that time.
    private var regional: (table: SlotsAnswer, defaultShards: Set<UInt64>)?

    package init(_ shard: (_ slot: UInt32) -> UInt64) {
        shards = (0..<HashSlots.count).map(shard)
    }

    package func shard(of drive: UInt64) -> UInt64 { shards[Int(HashSlots.slot(of: drive))] }

    /// Whether the drive's shard is known to be in the drive's region. Until then it must not get a
    /// command, because a shard writes even a refused command to its log.
    package func staysInRegion(_ drive: UInt64) -> Bool {
        guard let region = findRegion?(regional?.table.regions ?? .empty, drive) else {
            return true
        }
        return regional?.table.region(ofShard: shard(of: drive)) == region
    }

    /// Records the new shard that a drive's former shard has named. A late answer may name a shard
    /// that has since lost the drive and was removed. So the next read asks for the whole table,
    /// not only for changes.
    package mutating func learn(_ drive: UInt64, isIn shard: UInt64) {
        // A slot leaves its region only when that is removed, and the next table says so. Until then a shard outside it can only be a former one.
        if let regional, regional.defaultShards.contains(shard),
            regional.table.region(ofShard: self.shard(of: drive)) != nil
        {
            return
        }
        shards[Int(HashSlots.slot(of: drive))] = shard
        epoch = 0
    }

    package mutating func take(_ answer: SlotsAnswer) {
        // Once a refusal has updated a slot (`learn`), accept only a whole slot table. A list of
        // changes couldn't correct that slot.
        guard answer.epoch >= epoch, epoch > 0 || !answer.runs.isEmpty else { return }
        guard answer.epoch >= regional?.table.epoch ?? 0 else { return }
        let table = answer.runs.flatMap {
            Array(repeating: $0.shard, count: Int(min($0.slotCount, HashSlots.count)))
        }
        if table.count == shards.count { shards = table }
        for change in answer.changes where change.slot < HashSlots.count {
            shards[Int(change.slot)] = change.shard
        }
        epoch = answer.epoch
        if answer.regions != nil {
            regional = (answer, Set(shards).subtracting(answer.shardRegions.map(\.shard)))
        }
    }
}
