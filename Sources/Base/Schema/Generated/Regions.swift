// Made from regions.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package struct RegionTable: Message {
    /// The number of the first region. Lower numbers date from before a restore, and now stand for the
    /// default region.
    package var first: UInt32
    /// The regions, with consecutive numbers. At most 15 items.
    package var regions: [RegionRow]

    package init(first: UInt32, regions: [RegionRow] = []) {
        self.first = first
        self.regions = regions
    }

    package static let layout = unsafe Layout(cairn__region_table__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RegionTable.self)
        first = unsafe c.pointee.first
        regions = unsafe try readList(
            c.pointee.regions, count: c.pointee.n_regions, max: 15, "RegionTable.regions"
        ) { item throws(SchemaError) in unsafe try RegionRow(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__region_table__init, for: "RegionTable")
        unsafe c.pointee.first = first
        unsafe (c.pointee.regions, c.pointee.n_regions) = try arena.list(
            regions, max: 15, "RegionTable.regions"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__RegionRow.self)
        }
        return unsafe Native(c)
    }
}

package struct RegionRow: Message {
    package var number: UInt32
    /// The unique, lowercase name. At most 63 bytes.
    package var name: String
    /// A bitmap of the region's slots, starting with the lowest bit of the first byte.
    /// At most 512 bytes.
    package var slots: [UInt8]
    /// The number of the region's slots that have not yet moved to its shards.
    package var pendingSlotCount: UInt32
    /// The epochs of the region's current and pending chunk placement, as in `ClusterRow`.
    package var placementEpoch: UInt64
    package var placementNext: UInt64?

    package init(
        number: UInt32, name: String, slots: [UInt8], pendingSlotCount: UInt32,
        placementEpoch: UInt64, placementNext: UInt64? = nil
    ) {
        self.number = number
        self.name = name
        self.slots = slots
        self.pendingSlotCount = pendingSlotCount
        self.placementEpoch = placementEpoch
        self.placementNext = placementNext
    }

    package static let layout = unsafe Layout(cairn__region_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RegionRow.self)
        number = unsafe c.pointee.number
        name = unsafe try readText(c.pointee.name, max: 63, "RegionRow.name")
        slots = unsafe try readBytes(c.pointee.slots, max: 512, "RegionRow.slots")
        pendingSlotCount = unsafe c.pointee.pending_slot_count
        placementEpoch = unsafe c.pointee.placement_epoch
        placementNext = unsafe c.pointee.has_placement_next != 0 ? c.pointee.placement_next : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__region_row__init, for: "RegionRow")
        unsafe c.pointee.number = number
        unsafe c.pointee.name = try arena.text(name, max: 63, "RegionRow.name")
        unsafe c.pointee.slots = try arena.bytes(slots, max: 512, "RegionRow.slots")
        unsafe c.pointee.pending_slot_count = pendingSlotCount
        unsafe c.pointee.placement_epoch = placementEpoch
        if let placementNext {
            unsafe c.pointee.has_placement_next = 1
            unsafe c.pointee.placement_next = placementNext
        }
        return unsafe Native(c)
    }
}

package struct ShardRegion: Message {
    package var shard: UInt64
    package var region: UInt32

    package init(shard: UInt64, region: UInt32) {
        self.shard = shard
        self.region = region
    }

    package static let layout = unsafe Layout(cairn__shard_region__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShardRegion.self)
        shard = unsafe c.pointee.shard
        region = unsafe c.pointee.region
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shard_region__init, for: "ShardRegion")
        unsafe c.pointee.shard = shard
        unsafe c.pointee.region = region
        return unsafe Native(c)
    }
}

package struct AddRegion: Message {
    /// At most 253 bytes.
    package var name: String

    package init(name: String) {
        self.name = name
    }

    package static let layout = unsafe Layout(cairn__add_region__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AddRegion.self)
        name = unsafe try readText(c.pointee.name, max: 253, "AddRegion.name")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__add_region__init, for: "AddRegion")
        unsafe c.pointee.name = try arena.text(name, max: 253, "AddRegion.name")
        return unsafe Native(c)
    }
}
