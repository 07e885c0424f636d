internal import Chunks
internal import Cluster
internal import Crypto
package import Drive
package import Identity
internal import KeyValue
package import Schema
internal import Storage
internal import World

/// The searchable text of a version.
package struct FileText: Sendable {
    package let version: UInt64
    package let saved: UInt64
    /// When the text was extracted; 0 if it wasn't. A version's text changes only with this value.
    package let stamp: UInt64
    /// The text's first MiB. It is empty if the version has no text yet.
    package let text: String
    /// Whether a form feed ends each page. Otherwise the text has no form feed.
    package let hasPages: Bool
}

extension FileContent {
    package var textSource: TextSource? { TextSource(name: name, mediaType: mediaType) }
}

// The text of files, for indexers and for the jobs that extract it.
extension Files {
    /// Returns the text of a version, or of the current one. Plain text and HTML are decoded here.
    package func text(
        of id: ItemID, version: UInt64? = nil, as purpose: ReadPurpose, for caller: Caller
    ) async throws
        -> FileText
    {
        let question = ManifestQuery(item: id.number, version: version, page: 0, prefersText: true)
        let page = try await query(question, in: id.drive, caller)
        let content = try content(page, in: id.drive)
        try recordRead(of: content, as: purpose, by: caller)
        var text = ""
        var original: [UInt8]?
        if let stored = page.text {
            do {
                let bytes = try await firstBytes(Limits.textByteCountMax, of: content, caller)
                text = String(decoding: bytes, as: UTF8.self)
            } catch let error as StorageError where error.isLoss {
                try await discardLostText(stored, of: id, for: caller)
                throw error
            }
        } else if let source = content.textSource, source.isDecodedDirectly {
            original = try await textBytes(of: content, caller)
            text = original.flatMap { Self.decode($0, isHTML: source == .html) } ?? ""
        }
        // A user on hold could otherwise hide words from an auditor by passing them off as markup,
        // or as another encoding.
        if case .download = purpose, page.text?.summary.pageCount == nil, !text.isEmpty {
            if original == nil {
                let file = try await self.content(of: id, version: content.version, for: caller)
                original = try await textBytes(of: file, caller)
            }
            let readings = original.map(PlainText.readings) ?? []
            text = ([text] + readings.filter { $0 != text }).joined(separator: "\n")
        }
        return FileText(
            version: content.version, saved: content.saved, stamp: page.text?.extracted ?? 0,
            text: text, hasPages: page.text?.summary.pageCount != nil)
    }

    /// Makes a job extract the text again. If the file is lost too, the disks may only be unmounted,
    /// and the text stays.
    private func discardLostText(_ text: VersionText, of id: ItemID, for caller: Caller)
        async throws
    {
        let file = try await content(of: id, for: caller)
        _ = try await firstBytes(1, of: file, caller)
        let discard = DiscardText(item: id.number, extracted: text.extracted)
        _ = try await change(.discardText(discard), in: id.drive, Caller(actingAsOwnerOf: id.drive))
    }

    /// Decodes the beginning of a file as text. Returns nil if the file is binary.
    package func decodedText(of content: FileContent, isHTML: Bool, for caller: Caller)
        async throws -> String?
    {
        try await textBytes(of: content, caller).flatMap { Self.decode($0, isHTML: isHTML) }
    }

    private func textBytes(of content: FileContent, _ caller: Caller) async throws -> [UInt8]? {
        // A look at its first bytes saves reading much of a large binary file.
        if content.byteCount > 16 * PlainText.probedByteCount,
            PlainText.isBinary(try await firstBytes(PlainText.probedByteCount, of: content, caller))
        {
            return nil
        }
        return try await firstBytes(Limits.textByteCountMax, of: content, caller)
    }

    private static func decode(_ bytes: [UInt8], isHTML: Bool) -> String? {
        guard let decoded = PlainText.utf8(of: bytes) else { return nil }
        let text = isHTML ? HTMLText.text(of: decoded) : decoded
        return String(decoding: PlainText.prefix(text, Limits.textByteCountMax), as: UTF8.self)
    }

    /// Returns the operation that gives a version its text, cut to the limit. A long text is stored
    /// as a chunk first, and `checked` is then the time that the transaction needs.
    package func prepareText(_ text: String, _ summary: TextSummary, of content: FileContent)
        async throws -> (action: DriveOperationAction, checked: UInt64?)
    {
        let limit = Limits.textByteCountMax(forFileOf: content.byteCount)
        let isBlank = text.utf8.allSatisfy { $0 <= 0x20 }
        let bytes = isBlank ? [] : Array(PlainText.prefix(Array(text.utf8), limit))
        let tag = FileTag(item: content.id.number, version: content.version, saved: content.saved)
        var set = SetText(file: tag, summary: summary)
        if !isBlank, text.utf8.count > limit { set.summary.isCut = true }
        guard bytes.count > settings.smallByteCountMax else {
            set.data = bytes
            return (.setText(set), nil)
        }
        let stored = try await storeChunk(of: bytes, in: content.id.drive)
        set.chunks = stored.chunks
        return (.setText(set), stored.checked)
    }

    /// Stores bytes as one chunk. Returns its list, and the time that the transaction needs.
    func storeChunk(of bytes: [UInt8], in drive: DriveID) async throws -> (
        chunks: [UInt8], checked: UInt64
    ) {
        let checked = await groups.timeAgreed()
        let hash = unsafe SHA256.digest(of: bytes.span.bytes)
        let capacity = ChunkBuffer.capacity(for: bytes.count)
        let chunk = ChunkBuffer(hash, in: AlignedBuffer(capacity: capacity))
        _ = unsafe chunk.append(bytes.span.bytes)
        try await storage(of: drive).store(chunk, until: clock.now() + settings.chunkTime)
        return (ChunkList.encoded([(hash, bytes.count)]), checked)
    }

    func firstBytes(_ countMax: Int, of content: FileContent, _ caller: Caller)
        async throws -> [UInt8]
    {
        if let data = content.firstPage.data { return Array(data.prefix(countMax)) }
        var bytes: [UInt8] = []
        try await read(
            content, 0..<min(content.byteCount, UInt64(countMax)), as: .processing, for: caller
        ) {
            buffer, range in
            bytes += buffer.withBytes { [UInt8](copying: $0.extracting(range)) }
        }
        return bytes
    }
}
