internal import Crypto
internal import Glibc
internal import Reconcile
internal import SQLite
internal import World

/// The saved form of all inodes: a SQLite table with one row for each.
final class InodeTable {
    /// SQLite's write-ahead log. Syncing it makes all earlier commits durable. Unlike a durable
    /// commit, that doesn't need the connection, so the mount can keep serving meanwhile.
    let log: Descriptor
    private let database: SQLiteDatabase

    init(path: String) throws {
        let database = try SQLiteDatabase(path: path)
        self.database = database
        // The durable commit creates the log and syncs its name.
        try database.transaction(isDurable: true) { () throws(SQLiteError) in
            try database.execute(
                """
                CREATE TABLE IF NOT EXISTS inodes (
                    number INTEGER PRIMARY KEY, parent INTEGER, name BLOB, mode INTEGER,
                    birth INTEGER, modified INTEGER, changed INTEGER, keep INTEGER, target BLOB,
                    data INTEGER, size INTEGER, dirty INTEGER, cached TEXT,
                    source_id INTEGER, source_version INTEGER, source_size INTEGER,
                    source_digest BLOB)
                """)
            // The tables of earlier releases lack these columns.
            var columns: Set<String> = []
            try database.run("PRAGMA table_info(inodes)") { columns.insert($0.text(1)) }
            for column in ["read_only", "before_save", "renamed"] where !columns.contains(column) {
                try database.execute("ALTER TABLE inodes ADD COLUMN \(column) INTEGER")
            }
            // A row without bytes gives the size that the cache file `data` returns to.
            try database.execute(
                "CREATE TABLE IF NOT EXISTS undo (data INTEGER, position INTEGER, bytes BLOB)")
        }
        log = try Descriptor(path + "-wal", flags: O_RDONLY)
    }

    /// Returns all inodes by number, with their folders' entries filled in.
    func load() throws -> [UInt64: Inode] {
        var rows: [(inode: Inode, parent: UInt64)] = []
        try database.run("SELECT * FROM inodes") { row in
            rows.append((Self.inode(row), UInt64(bitPattern: row.integer(1))))
        }
        let inodes = Dictionary(uniqueKeysWithValues: rows.map { ($0.inode.number, $0.inode) })
        for (inode, parent) in rows where !inode.isRoot {
            let lacksContent = inode.data.map { !$0.isDirty && $0.source == nil } ?? false
            guard let entries = inodes[parent]?.entries, entries[inode.name] == nil, !lacksContent
            else { throw Errno(EUCLEAN) }
            inode.parent = inodes[parent]
            entries.insert(inode)
        }
        return inodes
    }

    /// Saves the inodes in one transaction, and deletes the rows of those that were removed.
    func save(_ inodes: some Sequence<Inode>) throws {
        try change { () throws(SQLiteError) in
            for inode in inodes {
                if inode.isLinked {
                    try database.run(
                        "REPLACE INTO inodes VALUES (?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)",
                        Self.values(inode))
                } else {
                    try database.run(
                        "DELETE FROM inodes WHERE number = ?", [Self.value(inode.number)])
                }
            }
        }
    }

    func loadUndoRecords() throws -> [(data: Int64, record: UndoRecord)] {
        var records: [(data: Int64, record: UndoRecord)] = []
        try database.run("SELECT data, position, bytes FROM undo") { row in
            let position = Int(row.integer(1))
            let record: UndoRecord =
                row.isNull(2) ? .size(position) : .bytes(row.blob(2), offset: position)
            records.append((row.integer(0), record))
        }
        return records
    }

    func add(_ records: [UndoRecord], of data: Int64) throws {
        try change { () throws(SQLiteError) in
            for record in records {
                let values: [SQLiteValue] =
                    switch record {
                    case .size(let size): [Self.value(size), .null]
                    case .bytes(let bytes, let offset): [Self.value(offset), .blob(bytes)]
                    }
                try database.run("INSERT INTO undo VALUES (?,?,?)", [.integer(data)] + values)
            }
        }
    }

    func removeUndoRecords(of data: Int64) throws {
        try change { () throws(SQLiteError) in
            try database.run("DELETE FROM undo WHERE data = ?", [.integer(data)])
        }
    }

    private func change(_ body: () throws(SQLiteError) -> Void) throws {
        do {
            try database.transaction(isDurable: false, body)
        } catch {
            throw Errno(error.kind == .noSpace ? ENOSPC : EIO)
        }
    }

    private static func value(_ number: (some BinaryInteger)?) -> SQLiteValue {
        number.map { .integer(Int64(truncatingIfNeeded: $0)) } ?? .null
    }

    private static func values(_ inode: Inode) -> [SQLiteValue] {
        let (data, source) = (inode.data, inode.data?.source)
        return [
            value(inode.number), value(inode.parent?.number), .blob(inode.name), value(inode.mode),
            .integer(inode.birthTime.nanosecondsSince1970),
            .integer(inode.modified.nanosecondsSince1970),
            .integer(inode.changed.nanosecondsSince1970),
            value(inode.ownKeepMode?.rawValue), .blob(inode.target),
            value(data?.number), value(data?.byteCount), .integer(data?.isDirty == true ? 1 : 0),
            .text(data?.durable.text ?? ""),
            value(source?.id.rawValue), value(source?.number), value(source?.content.byteCount),
            .blob(source?.content.digest.array ?? []),
            .integer(inode.isWritable ? 0 : 1),
            value(inode.modifiedBeforeSave?.nanosecondsSince1970),
            .integer(inode.isIDOfRenamedFolder ? 1 : 0),
        ]
    }

    private static func inode(_ row: borrowing SQLiteRow) -> Inode {
        let inode = Inode(
            number: UInt64(bitPattern: row.integer(0)),
            mode: mode_t(truncatingIfNeeded: row.integer(3)),
            birthTime: WallTime(nanosecondsSince1970: row.integer(4)))
        inode.name = row.blob(2)
        inode.modified = WallTime(nanosecondsSince1970: row.integer(5))
        inode.changed = WallTime(nanosecondsSince1970: row.integer(6))
        inode.ownKeepMode = KeepMode(rawValue: Int32(truncatingIfNeeded: row.integer(7)))
        inode.target = row.blob(8)
        inode.isWritable = row.integer(17) == 0
        inode.modifiedBeforeSave =
            row.isNull(18) ? nil : WallTime(nanosecondsSince1970: row.integer(18))
        inode.isIDOfRenamedFolder = row.integer(19) != 0
        guard !row.isNull(9) else { return inode }

        let data = FileData(number: row.integer(9), replacing: nil)
        data.byteCount = Int(row.integer(10))
        data.isDirty = row.integer(11) != 0
        data.durable = ByteRanges(text: row.text(12))
        data.cached = data.durable
        if let digest = row.withBytes(16, { Digest(copying: $0) }) {
            data.source = FileVersion(
                id: SyncID(UInt64(bitPattern: row.integer(13))),
                number: UInt64(bitPattern: row.integer(14)),
                content: SyncItem.Content(digest: digest, byteCount: Int(row.integer(15))))
        }
        inode.data = data
        return inode
    }
}
