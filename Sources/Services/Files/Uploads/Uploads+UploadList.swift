package import Crypto
internal import Drive
package import Identity
internal import Schema
package import World

/// An upload that is neither saved nor cancelled yet.
package struct UnfinishedUpload: Sendable {
    package let id: UploadID
    /// The file's name. Nil for a multipart form upload that hasn't sent the name yet.
    package let name: String?
    /// The folder that gets the file, or the file that gets a new version.
    package let target: ItemID
    package let uploader: AccountID
    /// The file's size, if it is known.
    package let byteCount: UInt64?
    package let receivedByteCount: UInt64
    package let reservedByteCount: UInt64
    package let started: WallTime?
    /// When the upload ends, unless it makes progress.
    package let expires: WallTime
}

// Listing and cancelling uploads, and asking for content that needs no upload.
extension Uploads {
    /// Lists the uploads into a drive. The owner sees all, and other users see their own.
    package func uploads(
        in drive: DriveID, page: PageRequest, for caller: Caller
    ) async throws -> ResultPage<UnfinishedUpload> {
        // All guests of a link are one uploader, and must not see each other's files.
        guard caller.account != .guest else { throw DriveError(code: .forbidden) }
        let scope = CursorScope("uploads", [drive], for: caller)
        let question = UploadsQuery(
            countMax: UInt32(clamping: page.limit),
            cursor: try await files.position(of: page.cursor, in: scope))
        let answer = try await files.query(question, in: drive, caller)
        let uploads = answer.uploads.compactMap { info -> UnfinishedUpload? in
            guard let mark = info.upload.upload else { return nil }
            return UnfinishedUpload(
                id: UploadID(drive: drive, number: info.number),
                name: mark.draft?.name ?? (mark.draft == nil ? nil : info.name),
                target: ItemID(drive: drive, number: mark.item),
                uploader: AccountID(rawValue: mark.user), byteCount: mark.size,
                receivedByteCount: mark.byteCountStored ?? 0,
                reservedByteCount: mark.byteCountReserved,
                started: mark.created.map { WallTime(stored: $0) },
                expires: WallTime(stored: mark.expires))
        }
        return ResultPage(
            elements: uploads, cursor: try await files.cursor(at: answer.cursor, in: scope))
    }

    /// Ends an upload and frees its space. The drive's owner may cancel any upload.
    package func cancelUpload(_ id: UploadID, for caller: Caller) async throws {
        _ = try await files.change(
            .cancelUpload(CancelUpload(upload: id.number)), in: id.drive, caller,
            request: caller.request)
    }

    /// Whether the caller's own drive has a file version or a chunk with this checksum.
    package func hasContent(withChecksum checksum: Digest, for caller: Caller) async throws -> Bool
    {
        let question = KnownChunksQuery(chunks: checksum.array, includesFiles: true)
        let known = try await files.query(question, in: caller.drive, caller)
        return known.areKnown == [1]
    }

    /// Returns the chunks that an upload to the caller's own drive would have to send. One call takes
    /// up to a page of chunks.
    package func missingChunks(among chunks: [Digest], for caller: Caller) async throws -> [Digest]
    {
        let question = KnownChunksQuery(chunks: chunks.flatMap(\.array))
        var missing = try await unknown(chunks, question, in: caller.drive, caller)
        return chunks.filter { missing.remove($0) != nil }
    }
}
