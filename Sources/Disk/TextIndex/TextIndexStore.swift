package import World

/// The full-text indexes of one node, with one SQLite database for each drive. All calls block, and
/// the store has one user at a time.
///
/// 1. An index is a cache. A damaged one is removed when the damage is noticed, and then reads as
///    missing. So does an index of another format, or of the cluster's former language.
/// 2. Changes and their cursor are committed together. A power cut may undo the latest commits.
/// 3. Neither the hits nor the statistics of a search depend on texts outside its scope.
/// 4. Releasing the store touches no file, so that may happen on any lane.
package final class TextIndexStore {
    package static let languages = Stemmer.languages
    /// The rest of a longer text is ignored.
    package static let textByteCountMax = 1 << 20

    private let files: any FileSystem
    private let folder: String
    private let clock: any Clock
    private let language: String
    private let openCountMax: Int
    private let byteCountFreeMin: Int
    private var codecs: [String: TextCodec] = [:]
    /// The open databases. The most recently used one is last.
    private var open: [(drive: UInt64, index: DriveIndex)] = []
    /// The texts that the latest search could see. Users often refine a search.
    private var latestScope: (drive: UInt64, scope: IndexScope, texts: ScopedTexts)?

    /// - Parameters:
    ///   - openCountMax: limits the open databases. Each has two open files and caches 2 MiB.
    ///   - byteCountFreeMin: no text is added while the disk has less free space.
    package init(
        files: any FileSystem, folder: String, clock: any Clock, language: String = "english",
        openCountMax: Int = 32, byteCountFreeMin: Int = 0
    ) {
        self.files = files
        self.folder = folder
        self.clock = clock
        self.language = language
        self.openCountMax = max(1, openCountMax)
        self.byteCountFreeMin = byteCountFreeMin
    }

    // MARK: Building

    /// The cursor of the latest changes, or nil if the drive has no index.
    package func cursor(of drive: UInt64) throws -> [UInt8]? {
        do {
            return try withIndex(of: drive) { $0.cursor }
        } catch let error as TextIndexError where error.kind == .missing || error.kind == .damaged {
            return nil
        }
    }

    /// The language that the drive had chosen when its index was created, if any.
    package func ownLanguage(of drive: UInt64) throws -> String? {
        try withIndex(of: drive) { $0.ownLanguage }
    }

    /// Applies all changes in order, or none. After an error, `cursor(of:)` tells which.
    ///
    /// - Parameters:
    ///   - previous: the cursor from which the changes continue, or nil to create the index.
    ///   - ownLanguage: the language of a new index, unless it is the cluster's.
    package func apply(
        _ changes: [IndexChange], cursor: [UInt8], after previous: [UInt8]?, to drive: UInt64,
        ownLanguage: String? = nil
    ) throws {
        guard try self.cursor(of: drive) == previous else {
            throw TextIndexError(
                kind: .cursorChanged, description: "the search index was removed or has changed")
        }
        try requireSpace(for: changes)
        if !changes.isEmpty, latestScope?.drive == drive { latestScope = nil }
        try withIndex(of: drive, creating: true, ownLanguage) {
            try $0.apply(changes, cursor: cursor)
        }
    }

    /// Whether the index's files may still contain words of removed texts.
    package func hasRemovedWords(in drive: UInt64) throws -> Bool {
        try withIndex(of: drive) { $0.hasRemovedWords }
    }

    /// Does one step of overwriting such words, which rewrites all words of the index. Returns
    /// whether it was the last step.
    package func eraseRemovedWords(in drive: UInt64) throws -> Bool {
        try withIndex(of: drive) { try $0.eraseRemovedWords() }
    }

    package func item(_ id: UInt64, of drive: UInt64) throws -> IndexedItem? {
        try withIndex(of: drive) { try $0.row(of: id)?.item }
    }

    /// Lists items in the order of their ids.
    package func items(of drive: UInt64, after: UInt64?, countMax: Int) throws -> [IndexedItem] {
        try withIndex(of: drive) { try $0.items(after: after, countMax: countMax) }
    }

    package func size(of drive: UInt64) throws -> IndexSize {
        try withIndex(of: drive) { try $0.size() }
    }

    /// The drives that have files here, in ascending order.
    package func drives() throws -> [UInt64] {
        do {
            let names = try files.list(folder)
            return Set(names.compactMap { UInt64($0.prefix { $0 != "." }) }).sorted()
        } catch {
            guard error.kind == .notFound else { throw TextIndexError(error) }
            return []
        }
    }

    package func remove(_ drive: UInt64) throws {
        forget(drive)
        do throws(FileError) {
            // The folder is synced each time, so that a database never outlives its log.
            for suffix in ["", "-wal", "-journal"] {
                if try files.removeIfPresent(path(of: drive) + suffix) {
                    try files.syncFolder(folder)
                }
            }
        } catch {
            throw TextIndexError(kind: .unavailable, description: error.description)
        }
    }

    // MARK: Searching

    package func search(
        _ query: TextQuery, in drive: UInt64, scope: IndexScope, hitCountMax: Int = 1000,
        timeLimit: Duration = .seconds(1)
    ) throws -> DriveMatches {
        try withTexts(in: scope, of: drive, timeLimit) {
            try $0.search(query, among: $1, hitCountMax: max(0, hitCountMax))
        }
    }

    /// The texts that are most similar to a meaning, best first. They have the query's phrases and
    /// none of its exclusions. A search that runs out of time makes the next one faster.
    package func texts(
        like meaning: Meaning, _ query: TextQuery, in drive: UInt64, scope: IndexScope,
        countMax: Int = 1000, timeLimit: Duration = .seconds(1)
    ) throws -> [SimilarText] {
        // The other drives share a quarter of the memory that this one may use.
        var room = VectorCache.byteCountMax / 4
        for (other, index) in open.reversed() where other != drive {
            if index.vectorCache.byteCount > room { index.vectorCache = VectorCache() }
            room -= index.vectorCache.byteCount
        }
        return try withTexts(in: scope, of: drive, timeLimit) {
            try $0.texts(like: meaning, query, among: $1, countMax: max(0, countMax))
        }
    }

    private func withTexts<Result>(
        in scope: IndexScope, of drive: UInt64, _ timeLimit: Duration,
        _ body: (DriveIndex, ScopedTexts) throws -> Result
    ) throws -> Result {
        try withIndex(of: drive) { index in
            index.vfs.deadline = clock.now() + min(max(timeLimit, .zero), .seconds(3600))
            defer { index.vfs.deadline = nil }
            let texts: ScopedTexts
            if let latestScope, latestScope.drive == drive, latestScope.scope == scope {
                texts = latestScope.texts
            } else {
                latestScope = nil
                texts = try index.texts(in: scope)
                latestScope = (drive, scope, texts)
            }
            return try body(index, texts)
        }
    }

    /// Returns nil if the index doesn't have the text of this version. No rights are checked.
    package func snippet(
        for query: TextQuery, item: UInt64, version: UInt64, in drive: UInt64
    ) throws -> Snippet? {
        try withIndex(of: drive) { index in
            guard let row = try index.row(of: item), row.item.version == version, row.item.hasText
            else { return nil }
            return Snippet(of: try index.content(ofText: row.text), for: query, index.codec.stemmer)
        }
    }

    // MARK: Databases

    private func path(of drive: UInt64) -> String { "\(folder)/\(drive).db" }

    private func withIndex<Result>(
        of drive: UInt64, creating: Bool = false, _ ownLanguage: String? = nil,
        _ body: (DriveIndex) throws -> Result
    ) throws -> Result {
        do {
            let index = try index(of: drive, creating: creating, ownLanguage)
            return try index.vfs.checked { try body(index) }
        } catch {
            let error = TextIndexError(error)
            switch error.kind {
            case .damaged: try remove(drive)
            // Closing the database also abandons an unfinished transaction.
            case .noSpace, .unavailable: forget(drive)
            case .missing, .cursorChanged, .timedOut, .tooLarge: break
            }
            throw error
        }
    }

    private func index(of drive: UInt64, creating: Bool, _ ownLanguage: String?) throws
        -> DriveIndex
    {
        if let place = open.lastIndex(where: { $0.drive == drive }) {
            open.append(open.remove(at: place))
            return open[open.count - 1].index
        }
        let exists = try files.exists(path(of: drive))
        guard exists || creating else { throw TextIndexError.missing }
        if !exists {
            try remove(drive)
            try files.makeFolderIfMissing(folder)
            try files.syncFolder(folder.lastIndex(of: "/").map { String(folder[..<$0]) } ?? ".")
        }
        if open.count >= openCountMax { open.removeFirst().index.shrinkLog() }
        let vfs = IndexVFS(files: files, folder: folder, clock: clock)
        let index = try vfs.checked {
            try DriveIndex(
                path: path(of: drive), vfs: vfs, language: language, ownLanguage: ownLanguage,
                isNew: !exists, codec: { codec(of: $0 ?? language) })
        }
        open.append((drive, index))
        return index
    }

    private func codec(of language: String) -> TextCodec {
        let codec = codecs[language] ?? TextCodec(language: language)
        codecs[language] = codec
        return codec
    }

    private func forget(_ drive: UInt64) {
        open.removeAll { $0.drive == drive }
        if latestScope?.drive == drive { latestScope = nil }
    }

    private func requireSpace(for changes: [IndexChange]) throws {
        let addsText = changes.contains {
            switch $0 {
            case .text, .vectors: true
            case .put, .remove: false
            }
        }
        guard addsText, byteCountFreeMin > 0,
            let free = try? files.byteCountFree(), free < byteCountFreeMin
        else { return }
        throw TextIndexError(
            kind: .noSpace,
            description: "indexing is paused, because the disk is nearly full; free space on it")
    }
}

extension FileSystem {
    func exists(_ path: String) throws(FileError) -> Bool {
        do {
            _ = try open(path, OpenMode(.mustExist, isReadOnly: true))
            return true
        } catch {
            guard error.kind == .notFound else { throw error }
            return false
        }
    }

    /// Returns whether the file was there.
    func removeIfPresent(_ path: String) throws(FileError) -> Bool {
        do {
            try remove(path)
            return true
        } catch {
            guard error.kind == .notFound else { throw error }
            return false
        }
    }
}
