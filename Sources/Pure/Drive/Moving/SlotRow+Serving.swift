internal import KeyValue
internal import Schema

extension SlotRow {
    static let served = SlotRow(state: .serving, move: 0, noteFirst: 1, noteNext: 1)

    /// Whether this shard answers requests for the slot's drives.
    var isServed: Bool { state == .serving || state == .leaving }

    var hasNotes: Bool { noteFirst < noteNext }
}

/// Nil if this shard has no row for the slot.
func slotRow(
    _ slot: UInt32, in state: any StoreReader, _ ancestors: AncestorCache?
) throws(Failure) -> SlotRow? {
    if let known = ancestors?.slot(slot) { return known }
    let key = DriveKeys.slot(slot)
    guard let bytes = try Failure.rethrowing({ () throws(StoreError) in try state.read(key) })
    else {
        return nil
    }
    guard let row = decoded(SlotRow.self, bytes) else { throw damaged("a slot", key) }
    ancestors?.put(row, slot)
    return row
}

/// Returns the slot's row, or refuses if this shard doesn't serve the slot.
func servedSlot(
    _ slot: UInt32, in state: any StoreReader, _ ancestors: AncestorCache?
) throws(Failure) -> SlotRow {
    let row = try slotRow(slot, in: state, ancestors)
    switch row?.state {
    case nil: throw refusal(.slotElsewhere, value: UInt64(slot))
    case .frozen, .importing: throw refusal(.slotFrozen, value: UInt64(slot))
    case .clearing, .moved: throw refusal(.slotMoved, value: row?.other, limit: UInt64(slot))
    case .serving, .leaving: return row ?? .served
    }
}
