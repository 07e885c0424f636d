/// The entries of a folder. Each name has a position that stays the same until the name is removed.
/// So a listing can resume after any change, without skipping or repeating other names.
final class FolderEntries {
    /// The positions up to this one belong to "." and "..".
    static let reservedPositionMax = 2

    private var slots: [(position: Int, inode: Inode?)] = []
    private var indices: [[UInt8]: Int] = [:]
    private var lastPosition = reservedPositionMax

    var isEmpty: Bool { indices.isEmpty }
    var inodes: [Inode] { slots.compactMap(\.inode) }

    subscript(name: [UInt8]) -> Inode? { indices[name].flatMap { slots[$0].inode } }

    /// Adds an item under its name, or replaces the item that has this name.
    func insert(_ inode: Inode) {
        if let index = indices[inode.name] {
            slots[index].inode = inode
        } else {
            lastPosition += 1
            indices[inode.name] = slots.count
            slots.append((lastPosition, inode))
        }
    }

    func remove(_ name: [UInt8]) {
        guard let index = indices.removeValue(forKey: name) else { return }
        slots[index].inode = nil
        guard slots.count > 2 * indices.count else { return }
        slots.removeAll { $0.inode == nil }
        for (index, slot) in slots.enumerated() {
            if let inode = slot.inode { indices[inode.name] = index }
        }
    }

    /// Visits the entries after a position, until `visit` returns false.
    func forEach(after position: Int, _ visit: (Inode, _ position: Int) -> Bool) {
        for slot in slots[slots.partitionPoint { $0.position > position }...] {
            if let inode = slot.inode, !visit(inode, slot.position) { return }
        }
    }
}
