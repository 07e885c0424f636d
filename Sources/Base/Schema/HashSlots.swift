/// Hash slots, the unit in which drives are assigned to shards and moved between them. The upper 12
/// bits of a drive's ID are its slot.
package enum HashSlots {
    package static let count: UInt32 = 4_096
    private static let shift: UInt64 = 52

    package static func slot(of drive: UInt64) -> UInt32 { UInt32(drive >> shift) }

    /// The lowest drive ID in the slot. The slot's IDs are contiguous, up to the next slot's first.
    package static func firstDrive(of slot: UInt32) -> UInt64 { UInt64(slot) << shift }
}
