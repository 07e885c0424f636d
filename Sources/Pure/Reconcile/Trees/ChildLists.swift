/// The children of each folder in one tree, as doubly linked lists of slots.
struct ChildLists: Sendable {
    private var heads: [SyncID: Slot] = [:]
    private var links: [(previous: Slot, next: Slot)] = []

    mutating func insert(_ slot: Slot, in parent: SyncID) {
        while links.count <= slot { links.append((.max, .max)) }
        let next = heads.updateValue(slot, forKey: parent) ?? .max
        links[Int(slot)] = (.max, next)
        if next != .max { links[Int(next)].previous = slot }
    }

    mutating func remove(_ slot: Slot, from parent: SyncID) {
        let (previous, next) = links[Int(slot)]
        if next != .max { links[Int(next)].previous = previous }
        if previous != .max {
            links[Int(previous)].next = next
        } else {
            heads[parent] = next == .max ? nil : next
        }
    }

    func slots(in parent: SyncID) -> some Sequence<Slot> {
        sequence(state: heads[parent] ?? .max) { slot in
            guard slot != .max else { return nil }
            defer { slot = links[Int(slot)].next }
            return slot
        }
    }
}
