internal import KeyValue
internal import Schema

/// A child of a folder, with its part of an S3 key: its name, and a slash if it is a folder.
struct KeyedChild {
    let key: [UInt8]
    let entry: EntryRow

    init(_ name: String, _ entry: EntryRow) {
        var key = Array(name.utf8)
        if entry.kind == .folder { key.append(UInt8(ascii: "/")) }
        self.key = key
        self.entry = entry
    }
}

// The key index, which sorts a large folder's children as S3 does: by their bytes, and folders as
// "name/". The entries themselves are sorted without regard to case.
//
// 1. A small folder needs no index, because a listing sorts it in memory.
// 2. Only commands of S3 clients give a folder an index. From then on, each command maintains the
//    rows of the children that it adds, renames or removes, until the folder is empty.
// 3. The rows of the other children are added in batches, in the order of their entries. The
//    folder's cursor says how far that has come. Listings use only a complete index.
extension Transaction {
    /// The final NUL lets a scan that begins *after* a child's key find that child.
    func keyIndexRow(of child: KeyedChild, in folder: UInt64) -> [UInt8] {
        keys.keyIndex(of: folder) + child.key + [0]
    }

    func addToKeyIndex(_ item: ItemRow, _ entry: EntryRow) throws(Failure) {
        let key = keyIndexRow(of: KeyedChild(item.name, entry), in: item.parent)
        try put(bytes: [], at: key, isNew: true)
    }

    func removeFromKeyIndex(_ item: ItemRow, _ entry: EntryRow) throws(Failure) {
        try remove(keyIndexRow(of: KeyedChild(item.name, entry), in: item.parent))
    }

    /// Updates the index for a child that is renamed within its folder.
    func renameInKeyIndex(_ item: ItemRow, to newItem: ItemRow, _ entry: EntryRow) throws(Failure) {
        guard let parent = try self.item(item.parent),
            try self.entry(of: item.parent, parent).folder?.hasKeyIndex == true
        else { return }
        try removeFromKeyIndex(item, entry)
        try addToKeyIndex(newItem, entry)
    }

    // MARK: Building

    /// Indexes a folder that puts are about to make large, while one batch still covers it.
    func addKeyIndexIfDue(to folder: EntryRow) throws(Failure) {
        guard let shape = folder.folder, shape.hasKeyIndex != true,
            shape.childCount >= limits.unorderedCountMax, shape.childCount <= limits.indexedCountMax
        else { return }
        try indexNextBatch(in: walk(from: folder.item), folder, shape)
    }

    func buildKeyIndex(_ build: BuildKeyIndex) throws(Failure) -> DriveResult {
        // Every member of a team may list its bucket, and so needs the index.
        let folder = ItemReference(number: build.folder)
        let walk = try drive.team == nil ? editableFolder(folder) : shareable(folder)
        if drive.team == nil { try require(.owner, on: walk) }
        let entry = try entry(of: walk)
        let shape = try folderShape(walk.number, entry)
        guard shape.childCount > limits.unorderedCountMax, !shape.isKeyIndexComplete else {
            return DriveResult(count: 0)
        }
        return DriveResult(count: try indexNextBatch(in: walk, entry, shape) ? 0 : 1)
    }

    /// Returns whether the index is complete now.
    @discardableResult
    private func indexNextBatch(
        in walk: AncestorWalk, _ entry: EntryRow, _ shape: FolderShape
    ) throws(Failure) -> Bool {
        let prefix = keys.entries(of: walk.number)
        var batch: [[UInt8]] = []
        var (last, hasMore) = ([] as ArraySlice<UInt8>, false)
        try scan(prefix, after: shape.keyIndexCursor?[...]) { (rest, value) throws(Failure) in
            hasMore = batch.count >= limits.indexedCountMax
            guard !hasMore else { return false }
            let child = try keyed(
                NameKey(stored: rest), decode(EntryRow.self, value, at: prefix + rest),
                in: walk.number)
            batch.append(keyIndexRow(of: child, in: walk.number))
            last = rest
            return true
        }
        for key in batch { try put(bytes: [], at: key, isNew: shape.hasKeyIndex != true) }
        var entry = entry
        entry.folder?.hasKeyIndex = true
        entry.folder?.keyIndexCursor = hasMore ? Array(last) : nil
        try putEntry(entry, walk.item)
        return !hasMore
    }

    func keyed(_ name: NameKey, _ entry: EntryRow, in folder: UInt64) throws(Failure) -> KeyedChild
    {
        guard let text = name.name else { throw damaged("a name", keys.entry(folder, name)) }
        return KeyedChild(text, entry)
    }

    // MARK: Reading

    /// Returns a folder's children in key order, from the key `start` on and as long as their keys
    /// begin with `prefix`. Returns nil if the folder needs an index and has no complete one.
    func keyedChildren(
        of folder: EntryRow, from start: ArraySlice<UInt8>, prefix: [UInt8], countMax: Int
    ) throws(Failure) -> (children: [KeyedChild], hasMore: Bool)? {
        guard let shape = folder.folder, shape.childCount > 0 else { return ([], false) }
        if shape.isKeyIndexComplete {
            let found = try indexedChildren(
                of: folder.item, from: start, prefix: prefix, countMax: countMax)
            return (found, found.count == countMax)
        }
        guard shape.childCount <= limits.unorderedCountMax else { return nil }
        var found: [KeyedChild] = []
        for (name, entry) in try children(of: folder.item) {
            let child = try keyed(name, entry, in: folder.item)
            guard child.key.starts(with: prefix), !child.key.lexicographicallyPrecedes(start)
            else { continue }
            found.append(child)
        }
        found.sort { $0.key.lexicographicallyPrecedes($1.key) }
        return (found, false)
    }

    private func indexedChildren(
        of folder: UInt64, from start: ArraySlice<UInt8>, prefix: [UInt8], countMax: Int
    ) throws(Failure) -> [KeyedChild] {
        var names: [String] = []
        try scan(keys.keyIndex(of: folder), after: start) { (rest, _) throws(Failure) in
            guard rest.dropLast().starts(with: prefix) else { return false }
            names.append(Self.name(inKeyIndexRow: rest))
            return names.count < countMax
        }
        return zip(names, try entries(names.map(NameKey.init), in: folder)).map(KeyedChild.init)
    }

    static func name(inKeyIndexRow rest: ArraySlice<UInt8>) -> String {
        let key = rest.dropLast()
        return String(decoding: key.last == UInt8(ascii: "/") ? key.dropLast() : key, as: UTF8.self)
    }

    /// Reads the entries of children. Most folders have the same order with and without regard to
    /// case. So one scan usually finds all of them, which is much cheaper than a read for each.
    private func entries(_ names: [NameKey], in folder: UInt64) throws(Failure) -> [EntryRow] {
        guard let first = names.first else { return [] }
        let prefix = keys.entries(of: folder)
        var found: [EntryRow] = []
        found.reserveCapacity(names.count)
        var skippedCount = 0
        try scan(prefix, after: first.bytes.dropLast()) { (rest, value) throws(Failure) in
            if rest == names[found.count].bytes[...] {
                found.append(try decode(EntryRow.self, value, at: prefix + rest))
            } else {
                skippedCount += 1
            }
            return found.count < names.count && skippedCount < Self.skippedEntryCountMax
        }
        for name in names[found.count...] {
            let key = keys.entry(folder, name)
            guard let entry = try row(EntryRow.self, at: key) else {
                throw damaged("an indexed entry", key)
            }
            found.append(entry)
        }
        return found
    }

    private static let skippedEntryCountMax = 16
}

extension FolderShape {
    var isKeyIndexComplete: Bool { hasKeyIndex == true && keyIndexCursor == nil }
}
