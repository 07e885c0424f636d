internal import Names
internal import Schema

extension Transaction {
    func objects(_ query: ObjectsQuery) throws(Failure) -> ObjectsAnswer {
        guard isOwner || drive.team != nil && !query.folder.isEmpty else { throw refusal(.noDrive) }
        guard !query.folder.isEmpty else {
            return try ObjectListing.page(
                query, of: entry(of: walk(from: WellKnownItem.root)), isObject: false, self)
        }
        let lookup = try lookUpObject(at: query.folder)
        guard lookup.isFolder, let folder = lookup.item else { return ObjectsAnswer() }
        return try ObjectListing.page(query, of: folder, isObject: lookup.object != nil, self)
    }
}

/// One page of the S3 objects below a folder. A depth-first walk that takes each folder's children
/// in key order finds the keys in the order of their bytes.
///
/// 1. All keys below `position` are done. So any position can begin the next page, and changes
///    between two pages don't cause other keys to be repeated or skipped.
/// 2. The cost of a page doesn't depend on the number of keys before or after it. A page resumes by
///    following the names in its position, and reads a folder only when it needs its next child.
/// 3. A page that has spent its budget ends early, but only after its position has advanced.
private struct ObjectListing {
    /// No key contains this byte. Appending it to a prefix skips all keys with that prefix.
    private static let pastAll: [UInt8] = [0xff]
    private static let slash = UInt8(ascii: "/")
    /// A delimiter other than the slash may skip most of a batch of children, so it gets small ones.
    private static let skippingBatchCount = 16

    private let rows: Transaction
    private let query: ObjectsQuery
    private let delimiter: [UInt8]
    private let countMax: Int
    private var position: [UInt8]
    private var hasAdvanced = false
    private var keyByteCount = 0
    private var answer = ObjectsAnswer()

    static func page(
        _ query: ObjectsQuery, of folder: EntryRow, isObject: Bool, _ rows: Transaction
    ) throws(Failure) -> ObjectsAnswer {
        var listing = ObjectListing(query, rows)
        if isObject, listing.position.isEmpty { listing.addObject([], folder) }
        if try !listing.addChildren(of: folder, key: []) { listing.answer.next = listing.position }
        return listing.answer
    }

    private init(_ query: ObjectsQuery, _ rows: Transaction) {
        self.rows = rows
        self.query = query
        delimiter = query.delimiter ?? []
        countMax = min(max(1, Int(query.countMax)), rows.limits.pageCountMax)
        position = query.start.lexicographicallyPrecedes(query.prefix) ? query.prefix : query.start
    }

    /// Lists the rest of a folder, whose key `position` begins with. Returns false if the page has
    /// ended before the folder.
    private mutating func addChildren(of folder: EntryRow, key: [UInt8]) throws(Failure) -> Bool {
        if let child = try folderAtPosition(in: folder, key: key),
            try !add(child.entry, key: key + child.key)
        {
            return false
        }
        while true {
            guard rows.hasPageBudget || !hasAdvanced else { return false }
            let isSkipping = !delimiter.isEmpty && delimiter != [Self.slash]
            let batch = try rows.keyedChildren(
                of: folder, from: position[key.count...], prefix: key.isEmpty ? query.prefix : [],
                countMax: isSkipping ? Self.skippingBatchCount : countMax - answer.objects.count + 1
            )
            guard let batch else {
                answer.unindexedFolder = folder.item
                return false
            }
            for child in batch.children {
                guard try add(child.entry, key: key + child.key) else { return false }
            }
            guard batch.hasMore else { return true }
        }
    }

    /// The subfolder that `position` is in, if any (invariant 2).
    private func folderAtPosition(in folder: EntryRow, key: [UInt8]) throws(Failure) -> KeyedChild?
    {
        let rest = position[key.count...].prefix(Names.byteCountMax + 1)
        guard position.starts(with: query.prefix), let end = rest.firstIndex(of: Self.slash),
            end >= query.prefix.count, let name = String(validating: rest[..<end], as: UTF8.self),
            let entry = try rows.child(of: folder.item, named: name), entry.kind == .folder
        else { return nil }
        return KeyedChild(name, entry)
    }

    /// Lists a child and everything below it. Returns false if the page has ended.
    private mutating func add(_ entry: EntryRow, key: [UInt8]) throws(Failure) -> Bool {
        // Only a grant can hide a child of a visible folder: its own, or that of a copy's original.
        if !rows.isOwner {
            guard rows.hasPageBudget || !hasAdvanced else { return false }
            let item = try rows.item(entry.item)
            if item?.grantCount != nil || item?.accessOf != nil, try !rows.isVisible(entry.item) {
                advance(to: key + (entry.kind == .folder ? Self.pastAll : [0]))
                return true
            }
        }
        if let common = commonPrefix(of: key) {
            if !common.lexicographicallyPrecedes(position) {
                guard !isFull else { return false }
                append(ListedObject(key: text(common), created: entry.created))
            }
            advance(to: common + Self.pastAll)
            return true
        }
        if !key.lexicographicallyPrecedes(position) {
            guard !isFull else { return false }
            if entry.isObject { addObject(key, entry) } else { advance(to: key) }
        }
        guard entry.kind == .folder, position.starts(with: key) else { return true }
        guard try addChildren(of: entry, key: key) else { return false }
        advance(to: key + Self.pastAll)
        return true
    }

    private mutating func addObject(_ key: [UInt8], _ entry: EntryRow) {
        append(ListedObject(key: text(key), entry: entry))
        advance(to: key + [0])
    }

    private mutating func append(_ object: ListedObject) {
        keyByteCount += object.key.utf8.count
        answer.objects.append(object)
    }

    private mutating func advance(to key: [UInt8]) {
        guard position.lexicographicallyPrecedes(key) else { return }
        position = key
        hasAdvanced = true
    }

    private var isFull: Bool {
        answer.objects.count >= countMax || keyByteCount >= rows.limits.pathsByteCountMax
    }

    /// The key up to the end of the first delimiter after the query's prefix.
    private func commonPrefix(of key: [UInt8]) -> [UInt8]? {
        guard let first = delimiter.first else { return nil }
        let start = key.indices.dropFirst(query.prefix.count).first {
            key[$0] == first && key[$0...].starts(with: delimiter)
        }
        return start.map { Array(key[..<($0 + delimiter.count)]) }
    }

    private func text(_ key: [UInt8]) -> String { String(decoding: key, as: UTF8.self) }
}
