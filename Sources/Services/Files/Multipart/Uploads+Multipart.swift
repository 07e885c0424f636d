internal import Crypto
internal import Drive
package import Identity
internal import Schema
internal import World

// Multipart uploads, as S3 and the Nextcloud apps make them.
//
// 1. A gateway keeps nothing between requests, so any gateway can take any step.
// 2. A part is streamed like a file, and has its own reservation until it is stored whole. So a
//    part that breaks off leaves the upload as it was.
extension Uploads {
    /// Begins a multipart upload. If the future `file` is known, its target is checked now, and its
    /// metadata is kept for the completion. `byteCount` has to fit into the quota.
    package func beginMultipartUpload(
        named name: String, in namespace: MultipartUpload.Namespace, of file: UploadRequest? = nil,
        byteCount: Int? = nil, for caller: Caller
    ) async throws -> UploadID {
        if caller.isReadOnly { throw ServiceError.readOnly }
        guard let stored = namespace.stored(name) else { throw ServiceError.badUploadName }
        if let file {
            try file.check(for: caller)
            try files.requireSameRegion(staging: caller.drive, for: file)
            _ = try await files.query(.mayUpload(file.beginning), in: file.drive, caller)
        }
        // The draft's name only labels the upload in the list of unfinished uploads.
        let draft = FileDraft(
            name: String(decoding: name.utf8.suffix(1_000), as: UTF8.self),
            modified: file?.modified?.stored, type: file?.mediaType, mode: file?.mode)
        let begin = BeginMultipart(
            name: stored, isUnique: namespace == .folders,
            byteCount: byteCount.map { UInt64(clamping: $0) }, draft: draft,
            headers: file?.headers.map(\.stored) ?? [])
        let result = try await files.change(
            .multipart(MultipartChange(step: .begin(begin))), in: caller.drive, caller,
            request: caller.request)
        guard let number = result.upload else { throw ServiceError.unexpectedAnswer }
        return UploadID(drive: caller.drive, number: number)
    }

    /// Ends an upload without a file, and frees its space.
    package func abortMultipartUpload(_ upload: MultipartUpload, for caller: Caller) async throws {
        try await cancelUpload(upload.id, for: caller)
    }

    // MARK: Finding uploads

    package func multipartUpload(
        _ id: UploadID, in namespace: MultipartUpload.Namespace, for caller: Caller
    ) async throws -> MultipartUpload {
        guard id.drive == caller.drive else { throw DriveError(code: .noUpload, value: id.number) }
        let found = try await files.query(
            PartsQuery(upload: id.number, first: 0, countMax: 0), in: caller.drive, caller)
        return try MultipartUpload(found.upload, in: namespace, of: caller.drive)
    }

    /// Finds an upload in the namespace `folders`.
    package func multipartUpload(
        named name: String, for caller: Caller
    ) async throws -> MultipartUpload {
        guard let stored = MultipartUpload.Namespace.folders.stored(name) else {
            throw ServiceError.badUploadName
        }
        let found = try await files.query(
            PartsQuery(name: stored, first: 0, countMax: 0), in: caller.drive, caller)
        return try MultipartUpload(found.upload, in: .folders, of: caller.drive)
    }

    /// Lists the caller's uploads in the byte order of their names, and then oldest first. Without an
    /// id, `after` skips all uploads with that name. A page can be shorter than `limit`.
    package func multipartUploads(
        in namespace: MultipartUpload.Namespace, prefix: String = "",
        after: (name: String, id: UploadID?)? = nil, limit: Int, for caller: Caller
    ) async throws -> (uploads: [MultipartUpload], hasMore: Bool) {
        guard let prefix = namespace.stored(prefix) else { return ([], false) }
        var question = MultipartsQuery(
            prefix: Array(prefix.utf8), countMax: UInt32(clamping: limit))
        if let after {
            guard let name = namespace.stored(after.name) else { throw ServiceError.badUploadName }
            (question.afterName, question.afterUpload) = (Array(name.utf8), after.id?.number)
        }
        let page = try await files.query(question, in: caller.drive, caller)
        let uploads = try page.uploads.map {
            try MultipartUpload($0, in: namespace, of: caller.drive)
        }
        return limit > 0 ? (uploads, page.hasMore) : ([], !uploads.isEmpty)
    }

    // MARK: Parts

    /// Stores a part. It replaces an earlier part with the same number. `verifiedChecksum` is called
    /// after the source has ended, because the checksum may follow the bytes.
    package func uploadPart(
        _ part: PartRequest, of upload: MultipartUpload, from source: some ByteSource,
        for caller: Caller, verifiedChecksum: () -> String? = { nil }
    ) async throws -> UploadPart {
        guard part.name?.utf8.count ?? 0 <= Limits.nameByteCountMax else {
            throw ServiceError.badUploadName
        }
        var caller = caller
        caller.request = nil  // Sending a part again is safe without a key.
        let hasher = FileHasher(
            declared: part.declaredHashes, md5: part.computesMD5, sha256: part.checksum != nil)
        let stream = try StreamedUpload(
            files, beginningOfPart(byteCount: part.byteCount, caller), in: caller.drive, caller,
            chargingMemoryTo: caller.client, hasher: hasher)
        try await stream.checkMayBegin()
        return try await stream.savePart(part, of: upload, from: source, verifiedChecksum)
    }

    /// Lists an upload's parts by number.
    package func parts(
        of upload: MultipartUpload, after: UInt64? = nil, limit: Int = .max, for caller: Caller
    ) async throws -> (parts: [UploadPart], hasMore: Bool) {
        var (parts, last) = ([] as [UploadPart], after)
        while last != .max {
            let question = PartsQuery(
                upload: upload.id.number, first: last.map { $0 + 1 } ?? 0,
                countMax: UInt32(clamping: max(1, max(0, limit) - parts.count)))
            let page = try await files.query(question, in: caller.drive, caller)
            guard limit > 0 else { return ([], !page.parts.isEmpty) }
            parts += page.parts.map(UploadPart.init)
            guard page.hasMore, parts.count < limit else { return (parts, page.hasMore) }
            last = parts.last?.number
        }
        return (parts, false)
    }

    package func deletePart(
        _ number: UInt64, of upload: MultipartUpload, for caller: Caller
    ) async throws {
        let remove = RemovePart(upload: upload.id.number, number: number)
        _ = try await files.change(
            .multipart(MultipartChange(step: .remove(remove))), in: caller.drive, caller,
            request: caller.request)
    }

    /// The upload that holds a part's quota until the part is complete (invariant 2).
    func beginningOfPart(byteCount: Int?, _ caller: Caller) -> BeginUpload {
        BeginUpload(
            byteCount: byteCount.map { UInt64(clamping: $0) },
            item: ItemID.root(of: caller.drive).reference)
    }

    /// Adds a part whose chunks are stored. The command first ends the upload that held its quota.
    func put(
        _ part: UploadPart, of upload: MultipartUpload, _ content: StoredContent, _ caller: Caller
    ) async throws {
        let put = PutPart(
            upload: upload.id.number, number: part.number, name: part.name,
            tag: part.tag.map { FixedBytes(bytes: $0.bytes) },
            content: Content(source: content.source), verifiedChecksum: part.verifiedChecksum)
        var actions = [DriveOperationAction.multipart(MultipartChange(step: .put(put)))]
        if let reserved = content.reserved {
            actions.insert(.cancelUpload(CancelUpload(upload: reserved, isSaved: true)), at: 0)
        }
        _ = try await files.change(
            actions.map { DriveOperation(action: $0) }, in: caller.drive, caller,
            checked: content.checked)
    }
}

extension ServiceError {
    fileprivate static let badUploadName = ServiceError(
        .invalid, "bad_upload_name",
        "the name of the upload or part is too long, or has a zero byte; choose another")
}
