package import Crypto
package import Identity
package import Schema

/// A version of a file that the caller may read.
package struct FileContent: Sendable {
    package let id: ItemID
    package let name: String
    package let mediaType: String
    package let version: UInt64
    package let tag: EntityTag
    package let byteCount: UInt64
    /// The SHA-256 of the bytes, if it is known.
    package let checksum: Digest?
    /// The time at which the version was saved, in nanoseconds since 1970.
    package let saved: UInt64
    package let hasBlurHash: Bool
    /// The first page of the version's manifest (its list of chunks). For a small file, it holds
    /// the content itself.
    let firstPage: ManifestAnswer

    /// The file as it was when the version was looked up. It may have a later version. Nil for
    /// the content of a single chunk.
    package var item: Item? { firstPage.info.map { Item($0, in: id.drive) } }
}

extension Files {
    /// Looks up a version of a file, or the current version if `version` is nil.
    package func content(of id: ItemID, version: UInt64? = nil, for caller: Caller) async throws
        -> FileContent
    {
        try content(await manifestPage(of: id, version, at: nil, caller), in: id.drive)
    }

    /// Looks up the current version of the file at a path below an item, in one query.
    package func content(of id: ItemID, path: [String], for caller: Caller) async throws
        -> FileContent
    {
        let question = ManifestQuery(
            item: id.number, page: 0, path: try id.reference(at: path).path)
        let page = try await query(question, in: id.drive, caller)
        return try content(page, in: id.drive)
    }

    /// Converts the first page of a version's manifest.
    func content(_ page: ManifestAnswer, in drive: DriveID) throws -> FileContent {
        guard let info = page.info else { throw ServiceError.unexpectedAnswer }
        let id = ItemID(drive: drive, number: info.entry.item)
        let tag = FileTag(item: id.number, version: page.version, saved: page.saved ?? 0)
        return FileContent(
            id: id, name: info.name, mediaType: info.entry.type ?? "application/octet-stream",
            version: page.version, tag: EntityTag(tag), byteCount: page.byteCount,
            checksum: page.checksum.map { Digest(bytes: $0.bytes) }, saved: tag.saved,
            hasBlurHash: info.entry.blurHash != nil, firstPage: page)
    }

    /// Stores an image's placeholder and facts, unless the file has a newer version by now.
    package func setBlurHash(_ set: SetBlurHash, in drive: DriveID, for caller: Caller) async throws
    {
        _ = try await change(.setBlurHash(set), in: drive, caller)
    }

    /// Returns the page of a manifest that contains the byte at `offset`, or else the first page.
    func manifestPage(of id: ItemID, _ version: UInt64?, at offset: UInt64?, _ caller: Caller)
        async throws -> ManifestAnswer
    {
        let question = ManifestQuery(item: id.number, version: version, page: 0, offset: offset)
        return try await query(question, in: id.drive, caller)
    }
}
