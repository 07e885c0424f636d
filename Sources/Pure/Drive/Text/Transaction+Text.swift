internal import KeyValue
internal import Schema

// The text that servers extract from documents and images.
//
// 1. A text belongs to a version, and is stored in a manifest. So copies share it, and backups,
//    slot moves and garbage collection treat it like content.
// 2. It costs no quota. Instead, the size of its version limits it. An earlier version keeps its text
//    only in proportion to the quota that the version costs.
// 3. Its arrival changes no revision, ETag or feed. Indexers read the log of arrivals, which has at
//    most one row for each file and so is never trimmed.
// 4. A position in that log is a time. So a reader's position stays valid after a rollback.
// 5. A reader that finds a text's chunk lost discards the text, and a job extracts it again.
extension Transaction {
    func setText(_ set: SetText) throws(Failure) -> DriveResult {
        guard isOwner else { throw refusal(.noDrive) }
        let walk = try visible(set.file.item)
        var entry = try entry(of: walk)
        // Only character recognition replaces a text, so that repeated work has no effect.
        let isWanted =
            entry.text.map {
                $0.summary.awaitsRecognition == true && set.summary.awaitsRecognition != true
            } ?? true
        guard entry.version == set.file.version, entry.saved ?? 0 == set.file.saved, isWanted else {
            return result(walk.number, walk.item.name, entry)
        }
        var version = try storedVersion(set.file.version, of: walk.number)
        let position = nextArrival
        let manifest = try makeManifest(of: set, for: version)
        try dropText(of: version)
        version.text = VersionText(extracted: position, manifest: manifest, summary: set.summary)
        try put(version, at: keys.version(walk.number, set.file.version))
        try replaceText(of: &entry, with: version.text)
        try logArrival(of: &entry)
        try putEntry(entry, walk.item)
        return result(walk.number, walk.item.name, entry)
    }

    /// Afterwards the file needs its jobs again, like a new one.
    func discardText(_ discard: DiscardText) throws(Failure) -> DriveResult {
        guard isOwner else { throw refusal(.noDrive) }
        let walk = try visible(discard.item)
        var entry = try entry(of: walk)
        guard let number = entry.version, entry.text?.extracted == discard.extracted else {
            return result(walk.number, walk.item.name, entry)
        }
        var version = try storedVersion(number, of: walk.number)
        try dropText(of: version)
        version.text = nil
        try put(version, at: keys.version(walk.number, number))
        try replaceText(of: &entry, with: nil)
        try putEntry(entry, walk.item)
        return result(walk.number, walk.item.name, entry)
    }

    private func makeManifest(of set: SetText, for version: VersionRow) throws(Failure) -> UInt64? {
        let data = set.data ?? []
        guard let chunks = ChunkList(set.chunks ?? []), data.isEmpty || chunks.count == 0 else {
            throw refusal(.chunksMalformed)
        }
        let byteCount = chunks.byteCount + UInt64(data.count)
        let limit = UInt64(Limits.textByteCountMax(forFileOf: version.byteCount))
        guard byteCount <= limit else {
            throw refusal(.fileTooLarge, value: byteCount, limit: limit)
        }
        guard byteCount > 0 else { return nil }
        guard data.isEmpty else { return try makeManifest(of: data) }
        try requireFreshCheck()
        let number = takeNumber()
        try put(
            ManifestRow(versionCount: 1, pageCount: 1, byteCount: byteCount),
            at: keys.manifest(number), isNew: true)
        try put(ManifestPage(chunks: chunks.bytes, start: 0), at: keys.page(number, 0), isNew: true)
        try addReferences(chunks, from: keys.page(number, 0))
        return number
    }

    /// Counts another version that uses the text of `version`.
    func shareText(of version: VersionRow) throws(Failure) {
        if let manifest = version.text?.manifest { try share(manifest: manifest) }
    }

    func dropText(of version: VersionRow) throws(Failure) {
        if let manifest = version.text?.manifest { try drop(manifest: manifest, of: nil) }
    }

    /// Drops the text of a version that is being replaced, if its quota doesn't cover it (invariant 2).
    /// Versions that share their bytes cost almost nothing, but each gets a text of its own.
    func dropUncoveredText(of entry: EntryRow) throws(Failure) {
        guard let number = entry.version, let text = entry.text?.manifest else { return }
        var version = try storedVersion(number, of: entry.item)
        guard try manifest(text).byteCount / UInt64(Limits.textRatioMax) > version.byteCountCharged
        else { return }
        try dropText(of: version)
        version.text = nil
        try put(version, at: keys.version(entry.item, number))
    }

    /// Also removes the file's vectors, and its row in the log of arrivals. The caller persists the
    /// changed entry.
    func replaceText(of entry: inout EntryRow, with text: VersionText?) throws(Failure) {
        if let position = entry.textArrival { try remove(keys.textArrival(position, entry.item)) }
        if entry.vectors != nil { try remove(keys.vectors(entry.item)) }
        (entry.text, entry.textArrival, entry.vectors) = (text, nil, nil)
    }

    var nextArrival: UInt64 { max(time, (drive.textLast ?? 0) + 1) }

    /// Moves the file to the end of the log of arrivals. The caller persists the changed entry.
    func logArrival(of entry: inout EntryRow) throws(Failure) {
        if let position = entry.textArrival { try remove(keys.textArrival(position, entry.item)) }
        let position = nextArrival
        (entry.textArrival, drive.textLast) = (position, position)
        try put(bytes: [], at: keys.textArrival(position, entry.item), isNew: true)
    }

    // MARK: Reading

    /// Makes an answer about a version describe the version's text.
    func describe(_ text: VersionText, in answer: inout ManifestAnswer) throws(Failure) {
        answer.text = text
        (answer.byteCount, answer.pageCount, answer.page, answer.checksum) = (0, 0, 0, nil)
        guard let number = text.manifest else { return }
        let manifest = try manifest(number)
        (answer.byteCount, answer.pageCount) = (manifest.byteCount, manifest.pageCount)
        if manifest.pageCount == 0 {
            answer.data = try data(of: number)
        } else {
            answer.chunks = try pageRow(0, of: number).chunks
        }
    }

    /// A page of the files whose current versions have received their text, in the order of arrival.
    /// The page covers the log up to the position `last`.
    func textArrivals(after start: UInt64) throws(Failure) -> (
        items: [UInt64], last: UInt64, hasMore: Bool
    ) {
        var answer = (items: [UInt64](), last: start, hasMore: false)
        guard let last = drive.textLast, last > start else { return answer }
        let prefix = keys.table(.textArrival)
        try scan(prefix, after: [UInt8](fixed: start + 1)[...]) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let position = reader.fixed(), let item = reader.ordered() else {
                throw damaged("a text's arrival", prefix + rest)
            }
            answer.hasMore = answer.items.count >= limits.pageCountMax
            guard !answer.hasMore else { return false }
            answer.items.append(item)
            answer.last = position
            return true
        }
        if !answer.hasMore { answer.last = last }
        return answer
    }
}

extension DriveKeys {
    func textArrival(_ position: UInt64, _ file: UInt64) -> [UInt8] {
        var key = table(.textArrival)
        key.append(fixed: position)
        key.append(ordered: file)
        return key
    }
}

extension Limits {
    package static let textByteCountMax = 1 << 20
    /// The bytes of text that one byte of a file may have.
    static let textRatioMax = 64

    /// A small, highly compressed file must not take much storage that no quota covers.
    package static func textByteCountMax(forFileOf byteCount: UInt64) -> Int {
        min(
            textByteCountMax,
            (16 << 10) + textRatioMax * Int(min(byteCount, UInt64(textByteCountMax))))
    }
}
