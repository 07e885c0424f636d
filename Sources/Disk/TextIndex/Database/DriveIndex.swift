internal import SQLite

/// The database of one drive. FTS5 only keeps the positions of stems. Words, scopes and scores are
/// computed here, because FTS5's own statistics always cover the whole drive.
final class DriveIndex {
    /// Raise this when the tables or the rules for words change. All indexes are then rebuilt.
    private static let formatVersion = 2

    /// A text gets a new number each time, because FTS5 is fast only for ascending rows. The number
    /// 0 means no text. FTS5's blocks are smaller than usual, to fit beside a page's checksum.
    /// Merging 16 segments at once, instead of 4, halves how often a word is written again.
    private static let schema = """
        CREATE TABLE state (format TEXT, cursor BLOB, last_text, item_count, text_count);
        CREATE TABLE items (
            id INTEGER PRIMARY KEY, parent, is_folder, version, text, word_count, model);
        CREATE INDEX children ON items (parent, is_folder, version, text, word_count, model)
            WHERE is_folder OR text > 0;
        CREATE TABLE texts (number INTEGER PRIMARY KEY, content BLOB);
        CREATE TABLE vectors (item INTEGER PRIMARY KEY, content BLOB);
        CREATE VIRTUAL TABLE words USING fts5 (stems, content = '', columnsize = 0, tokenize = ascii);
        INSERT INTO words (words, rank) VALUES ('pgsz', 4000), ('automerge', 16), ('crisismerge', 48);
        """

    struct Row {
        var item: IndexedItem
        var text: Int64
        var wordCount: Int64
    }

    let vfs: IndexVFS
    let database: SQLiteDatabase
    let codec: TextCodec
    /// The language that the drive has chosen. Nil if it has the cluster's.
    let ownLanguage: String?
    var vectorCache = VectorCache()
    private(set) var cursor: [UInt8]?
    private var erasure: Erasure = []
    private var lastText: Int64 = 0
    private var itemCount: Int64 = 0
    private var textCount: Int64 = 0

    /// An existing index keeps its own language. `codec` takes nil for the cluster's `language`.
    init(
        path: String, vfs: IndexVFS, language: String, ownLanguage: String?, isNew: Bool,
        codec: (String?) -> TextCodec
    ) throws {
        self.vfs = vfs
        let database = try SQLiteDatabase(path: path, vfs: vfs)
        try database.execute("PRAGMA cache_size = -2048; PRAGMA journal_size_limit = \(4 << 20)")
        try database.execute("PRAGMA secure_delete = ON")
        var own = isNew ? ownLanguage : nil
        if !isNew {
            try database.run("SELECT format FROM state") {
                let words = $0.text(0).split(separator: " ")
                if words.count == 3 { own = String(words[2]) }
            }
        }
        (self.database, self.ownLanguage, self.codec) = (database, own, codec(own))
        let format = "\(Self.formatVersion) \(own.map { "own \($0)" } ?? language)"
        if isNew {
            try database.execute("BEGIN; " + Self.schema)
            try setErasure(.isBegun)
            // The transaction stays open, and ends with the first changes.
            try database.run("INSERT INTO state VALUES (?, NULL, 0, 0, 0)", [.text(format)])
            return
        }
        try database.run("SELECT * FROM state WHERE format = ?", [.text(format)]) { row in
            cursor = row.blob(1)
            (lastText, itemCount, textCount) = (row.integer(2), row.integer(3), row.integer(4))
        }
        guard cursor != nil else { throw TextIndexError.damaged("it has another format") }
        try database.run("PRAGMA user_version") { erasure = Erasure(rawValue: $0.integer(0)) }
        try limitLog()
    }

    deinit { vfs.isDetached = true }

    /// Moves the log into the database, which saves space and makes opening fast. A failure does
    /// no harm, because the log is then kept.
    func shrinkLog() { try? database.execute("PRAGMA wal_checkpoint(TRUNCATE)") }

    /// Small segments are merged and erased within a long log, and so never leave it. But a node has
    /// many indexes, so a log may only grow as large as its index, between 4 and 32 MiB.
    private func limitLog() throws {
        let pageCount = try size().byteCount / IndexFile.pageByteCount
        try database.execute("PRAGMA wal_autocheckpoint = \(min(max(pageCount, 1000), 8192))")
    }

    // MARK: Reading

    func row(of id: UInt64) throws -> Row? {
        var found: Row?
        try database.run("SELECT * FROM items WHERE id = ?", [.id(id)]) { found = Row($0) }
        return found
    }

    func items(after: UInt64?, countMax: Int) throws -> [IndexedItem] {
        guard after != .max else { return [] }
        var items: [IndexedItem] = []
        try database.run(
            "SELECT * FROM items WHERE id >= ? ORDER BY id LIMIT ?",
            [.id(after.map { $0 + 1 } ?? 0), .integer(Int64(max(0, countMax)))]
        ) { items.append(Row($0).item) }
        return items
    }

    func content(ofText number: Int64) throws -> [UInt8] {
        var frame: [UInt8] = []
        try database.run("SELECT content FROM texts WHERE number = ?", [.integer(number)]) {
            frame = $0.blob(0)
        }
        return try codec.decompressed(frame)
    }

    func size() throws -> IndexSize {
        var pageCount: Int64 = 0
        try database.run("PRAGMA page_count") { pageCount = $0.integer(0) }
        return IndexSize(
            itemCount: Int(itemCount), textCount: Int(textCount),
            byteCount: Int(pageCount) * IndexFile.pageByteCount)
    }

    // MARK: Erasing

    /// FTS5 keeps the words of a removed text until it has merged all its segments. Its option
    /// `secure-delete` needs SQLite 3.42, and Debian 12 has 3.40.
    private struct Erasure: OptionSet {
        let rawValue: Int64
        /// No text was removed since the last merge began.
        static let isBegun = Erasure(rawValue: 1)
        static let isMerging = Erasure(rawValue: 2)
    }

    var hasRemovedWords: Bool { erasure != .isBegun }

    /// Merges about a megabyte, so that searches needn't wait. Returns whether the merge has ended.
    func eraseRemovedWords() throws -> Bool {
        func changeCount() throws -> Int64 {
            var count: Int64 = 0
            try database.run("SELECT total_changes()") { count = $0.integer(0) }
            return count
        }
        let (before, isFirst) = (try changeCount(), !erasure.contains(.isMerging))
        // A negative number of pages begins a merge of all segments.
        try database.run(
            "INSERT INTO words (words, rank) VALUES ('merge', ?)", [.integer(isFirst ? -256 : 256)])
        if isFirst { try setErasure([.isBegun, .isMerging]) }
        // The statement itself counts as one change.
        guard try changeCount() - before < 2 else { return false }
        try setErasure(erasure.subtracting(.isMerging))
        shrinkLog()
        return true
    }

    private func setErasure(_ new: Erasure) throws {
        if new != erasure { try database.execute("PRAGMA user_version = \(new.rawValue)") }
        erasure = new
    }

    // MARK: Writing

    /// The index must be closed after an error.
    func apply(_ changes: [IndexChange], cursor: [UInt8]) throws {
        if self.cursor != nil { try database.run("BEGIN") }
        var batch = Batch()
        for change in changes {
            switch change {
            case .put(let item): try put(item, &batch)
            case .text(let id, let version, let text): try setText(text, id, version, &batch)
            case .vectors(let id, let version, let model, let values):
                try setVectors(values, of: model, id, version)
            case .remove(let id): try remove(id, &batch)
            }
        }
        try updateWords(batch)
        if !batch.removed.isEmpty { try setErasure(erasure.subtracting(.isBegun)) }
        try database.run(
            "UPDATE state SET cursor = ?, last_text = ?, item_count = ?, text_count = ?",
            [.blob(cursor), .integer(lastText), .integer(itemCount), .integer(textCount)])
        try limitLog()
        try database.run("COMMIT")
        self.cursor = cursor
    }

    /// The texts that a transaction adds and removes. FTS5 gets them last and in order, because it
    /// writes a new segment whenever a row number decreases.
    private struct Batch {
        var added: [Int64: (content: [UInt8], stems: [UInt8])] = [:]
        var removed: [Int64] = []
    }

    private func put(_ item: IndexedItem, _ batch: inout Batch) throws {
        guard var row = try row(of: item.id) else {
            itemCount += 1
            var row = Row(item: item, text: 0, wordCount: 0)
            row.item.model = nil
            return try write(row)
        }
        if row.item.version != item.version || item.isFolder { try dropText(of: &row, &batch) }
        (row.item.parent, row.item.isFolder) = (item.parent, item.isFolder)
        row.item.version = item.version
        try write(row)
    }

    private func setText(
        _ text: [UInt8], _ id: UInt64, _ version: UInt64, _ batch: inout Batch
    ) throws {
        guard var row = try row(of: id), row.item.version == version, !row.item.isFolder else {
            return
        }
        try dropText(of: &row, &batch)
        let content = [UInt8](text.prefix(TextIndexStore.textByteCountMax))
        let stems = codec.stemmer.stems(of: content)
        lastText += 1
        textCount += 1
        batch.added[lastText] = (codec.compressed(content), stems.bytes)
        (row.text, row.wordCount) = (lastText, Int64(stems.count))
        try write(row)
    }

    private func setVectors(_ values: [UInt8], of model: UInt64, _ id: UInt64, _ version: UInt64)
        throws
    {
        guard var row = try row(of: id), row.item.version == version, row.item.hasText else {
            return
        }
        vectorCache.remove(id)
        try database.run("INSERT OR REPLACE INTO vectors VALUES (?, ?)", [.id(id), .blob(values)])
        row.item.model = model
        try write(row)
    }

    private func remove(_ id: UInt64, _ batch: inout Batch) throws {
        guard var row = try row(of: id) else { return }
        try dropText(of: &row, &batch)
        itemCount -= 1
        try database.run("DELETE FROM items WHERE id = ?", [.id(id)])
    }

    private func dropText(of row: inout Row, _ batch: inout Batch) throws {
        guard row.text > 0 else { return }
        if row.item.model.take() != nil {
            vectorCache.remove(row.item.id)
            try database.run("DELETE FROM vectors WHERE item = ?", [.id(row.item.id)])
        }
        if batch.added.removeValue(forKey: row.text) == nil { batch.removed.append(row.text) }
        textCount -= 1
        (row.text, row.wordCount) = (0, 0)
    }

    private func write(_ row: Row) throws {
        let item = row.item
        try database.run(
            "INSERT OR REPLACE INTO items VALUES (?, ?, ?, ?, ?, ?, ?)",
            [
                .id(item.id), item.parent.map { .id($0) } ?? .null, .integer(item.isFolder ? 1 : 0),
                .integer(Int64(bitPattern: item.version)), .integer(row.text),
                .integer(row.wordCount), item.model.map { .id($0) } ?? .null,
            ])
    }

    private func updateWords(_ batch: Batch) throws {
        for number in batch.removed.sorted() {
            // FTS5 keeps no copy of a row, so it needs the stems again to delete them.
            let stems = codec.stemmer.stems(of: try content(ofText: number)).bytes
            try database.run(
                "INSERT INTO words (words, rowid, stems) VALUES ('delete', ?, ?)",
                [.integer(number), .blob(stems)])
            try database.run("DELETE FROM texts WHERE number = ?", [.integer(number)])
        }
        for (number, text) in batch.added.sorted(by: { $0.key < $1.key }) {
            try database.run(
                "INSERT INTO texts VALUES (?, ?)", [.integer(number), .blob(text.content)])
            try database.run(
                "INSERT INTO words (rowid, stems) VALUES (?, ?)",
                [.integer(number), .blob(text.stems)])
        }
    }
}

extension DriveIndex.Row {
    /// Reads all columns of `items`.
    init(_ row: borrowing SQLiteRow) {
        let text = row.integer(4)
        self.init(
            item: IndexedItem(
                id: row.id(0), parent: row.isNull(1) ? nil : row.id(1),
                isFolder: row.integer(2) != 0, version: UInt64(bitPattern: row.integer(3)),
                hasText: text > 0, model: row.isNull(6) ? nil : row.id(6)), text: text,
            wordCount: row.integer(5))
    }
}

// SQLite's integers are signed. Flipping the top bit of an id preserves the order.
extension SQLiteValue {
    static func id(_ id: UInt64) -> SQLiteValue { .integer(Int64(bitPattern: id) ^ .min) }
}

extension SQLiteRow {
    func id(_ column: Int32) -> UInt64 { UInt64(bitPattern: integer(column) ^ .min) }
}
