/// Maps hashes to the slots of a `RecordTable`, at eight bytes per entry.
///
/// It stores no keys, so the caller checks each candidate. A hash may have several slots. The table
/// uses linear probing, and is never more than three quarters full.
struct SlotIndex: Sendable {
    private struct Entry {
        var hash: UInt32 = 0
        var slot = Slot.max

        var isFree: Bool { slot == .max }
    }

    private var entries = [Entry](repeating: Entry(), count: 8)
    private var count = 0
    private var mask: Int { entries.count - 1 }

    private mutating func reserveCapacity(_ capacity: Int) {
        var size = entries.count
        while size / 4 * 3 < capacity { size *= 2 }
        guard size > entries.count else { return }
        let old = entries
        entries = [Entry](repeating: Entry(), count: size)
        for entry in old where !entry.isFree { place(entry) }
    }

    mutating func insert(_ slot: Slot, hash: UInt32) {
        count += 1
        reserveCapacity(count)
        place(Entry(hash: hash, slot: slot))
    }

    mutating func remove(_ slot: Slot, hash: UInt32) {
        guard var hole = position(of: hash, where: { $0 == slot }) else { return }
        count -= 1
        // Later entries move back, so that no free entry separates one from its first position.
        var next = (hole + 1) & mask
        while !entries[next].isFree {
            if (next - Int(entries[next].hash)) & mask >= (next - hole) & mask {
                entries[hole] = entries[next]
                hole = next
            }
            next = (next + 1) & mask
        }
        entries[hole] = Entry()
    }

    func first(hash: UInt32, where matches: (Slot) -> Bool) -> Slot? {
        position(of: hash, where: matches).map { entries[$0].slot }
    }

    func forEach(hash: UInt32, _ body: (Slot) -> Void) {
        _ = position(of: hash) {
            body($0)
            return false
        }
    }

    private func position(of hash: UInt32, where matches: (Slot) -> Bool) -> Int? {
        var position = Int(hash) & mask
        while !entries[position].isFree {
            if entries[position].hash == hash, matches(entries[position].slot) { return position }
            position = (position + 1) & mask
        }
        return nil
    }

    private mutating func place(_ entry: Entry) {
        var position = Int(entry.hash) & mask
        while !entries[position].isFree { position = (position + 1) & mask }
        entries[position] = entry
    }

    /// Hashes a number and a text, with the same result in every process.
    static func hash(_ number: UInt64, _ text: String = "") -> UInt32 {
        var state = number &* 0x9E37_79B9_7F4A_7C15
        for byte in text.utf8 { state = (state ^ UInt64(byte)) &* 0x100_0000_01B3 }
        state = (state ^ (state >> 32)) &* 0xBF58_476D_1CE4_E5B9
        return UInt32(truncatingIfNeeded: state >> 32)
    }
}
