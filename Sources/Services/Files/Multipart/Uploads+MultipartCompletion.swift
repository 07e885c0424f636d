internal import Crypto
package import Identity
internal import KeyValue
internal import Schema
internal import Storage
internal import World

// The completion of multipart uploads.
//
// 1. The file's content is the chunks of the chosen parts, so no bytes are moved. They are read only
//    if the client wants a hash of the whole file.
// 2. All parts are read at one revision of the upload. If they change, the client has to retry.
// 3. In the uploader's own drive, one command ends the upload and saves the file, so the quota
//    never counts the bytes twice. In another drive, the file is saved first.
// 4. The save has an idempotency key that is derived from the upload. So a repeated completion gets
//    the first result, and never saves a second version.
// 5. A refused completion leaves the upload as it was, unless its content is damaged. The client
//    would otherwise resume it forever.
extension Uploads {
    /// Joins an upload's parts into a file, and ends the upload. Metadata that `file` lacks comes
    /// from the upload's start. Its size and checksums are verified, and `verify` may refuse the
    /// chosen parts, and change the file's headers.
    package func completeMultipartUpload(
        _ id: UploadID, _ selection: PartSelection, as file: UploadRequest, for caller: Caller,
        verifying verify: ([UploadPart], inout [ContentHeader]) throws -> Void = { _, _ in }
    ) async throws -> SavedFile {
        if caller.isReadOnly { throw ServiceError.readOnly }
        try file.check(for: caller)
        try files.requireSameRegion(staging: id.drive, for: file)
        let key = completionKey(of: id, selection, file)
        let answer: DriveAnswer
        do {
            answer = try await complete(id, selection, as: file, key, caller, verify)
        } catch let error as DriveError {
            guard let first = try await firstCompletion(key, in: file.drive, caller) else {
                throw error
            }
            answer = first
        }
        if file.drive != id.drive { await cancel(id.number, in: id.drive, caller, isSaved: true) }
        return try SavedFile(answer.results, in: file.drive, for: caller)
    }

    /// Invariant 4: the id depends on the upload, and the digest on the parts and the target.
    private func completionKey(
        of id: UploadID, _ selection: PartSelection, _ file: UploadRequest
    ) -> IdempotencyKey {
        let name = Array("multipart \(id)".utf8)
        let hash = unsafe SHA256.digest(of: name.span.bytes)
        let target = UploadRequest(file.target).write(
            Content(source: .small(SmallContent(data: []))))
        var content = (try? target.encoded()) ?? []
        if case .listed(let parts, _, _) = selection {
            for part in parts { content += [UInt8](fixed: part.number) + part.tag.array }
        }
        return IdempotencyKey(id: FixedBytes { hash.bytes[$0] }).including(content)
    }

    /// The answer to an earlier completion with the same parts and target.
    private func firstCompletion(
        _ key: IdempotencyKey, in drive: DriveID, _ caller: Caller
    ) async throws -> DriveAnswer? {
        do { return try await files.firstAnswer(to: key, in: drive, caller) } catch let error
            as DriveError where error.code == .requestReused
        { return nil }
    }

    private func complete(
        _ id: UploadID, _ selection: PartSelection, as request: UploadRequest,
        _ key: IdempotencyKey, _ caller: Caller,
        _ verify: ([UploadPart], inout [ContentHeader]) throws -> Void
    ) async throws -> DriveAnswer {
        let upload = try await multipartUpload(id, in: selection.namespace, for: caller)
        let parts = try await choose(selection, of: upload, caller)
        var file = request.adding(metadataOf: upload)
        try verify(parts, &file.headers)
        let byteCount = parts.reduce(0) { $0 + $1.byteCount }
        if let stated = request.byteCount, stated != byteCount {
            throw ServiceError(
                .invalid, "size_mismatch",
                "the parts have \(byteCount) bytes, not \(stated); send the missing parts")
        }
        var begin = file.beginning
        begin.byteCount = byteCount
        if file.drive == id.drive { begin.multipart = id.number }
        let verifier = verifier(of: file, byteCount: byteCount)
        if verifier != nil { _ = try await files.query(.mayUpload(begin), in: file.drive, caller) }
        do {
            return try await ManifestWriter(files, begin, in: file.drive, caller)
                .cancellingOnFailure { joined in
                    try await forEachPage(of: parts, in: upload, caller) { chunks in
                        try await joined.append(chunks)
                        if let verifier {
                            try await readBack(chunks, in: id.drive, into: verifier, caller)
                        }
                    }
                    let stored = try await joined.finish()
                    let content = try content(stored, of: file, selection, verifier)
                    let ending = file.drive == id.drive ? [upload.finishing(saved: byteCount)] : []
                    let answer = try await save(
                        content, as: file, caller, request: key, after: ending,
                        reserved: stored.reserved, checked: stored.checked)
                    await joined.release(after: answer)
                    return answer
                }
        } catch let error where Self.isDamage(error) {
            // Invariant 5. The upload stays if the client has replaced a part meanwhile.
            _ = try? await files.change([upload.finishing(saved: 0)], in: id.drive, caller)
            throw error
        }
    }

    private static func isDamage(_ error: any Error) -> Bool {
        (error as? StorageError)?.kind == .refused(.missing)
            || (error as? ServiceError)?.code == "checksum_mismatch"
    }

    // MARK: Choosing parts

    private func choose(
        _ selection: PartSelection, of upload: MultipartUpload, _ caller: Caller
    ) async throws -> [UploadPart] {
        var stored: [UploadPart] = []
        try await forEachPart(in: upload, page: nil, caller) { stored.append(UploadPart($0)) }
        guard case .listed(let listed, let name, let byteCountMin) = selection else {
            return stored
        }
        guard name.utf8.elementsEqual(upload.name.utf8) else {
            throw DriveError(code: .noUpload, value: upload.id.number)
        }
        guard zip(listed, listed.dropFirst()).allSatisfy({ $0.number < $1.number }) else {
            throw ServiceError(
                .invalid, "invalid_part_order", "list the parts in ascending order, each once")
        }
        var rest = stored[...]
        let chosen = try listed.map { number, tag in
            rest = rest.drop { $0.number < number }
            guard let part = rest.first, part.number == number, part.tag == tag else {
                throw ServiceError(
                    .invalid, "invalid_part",
                    "the upload has no part \(number) with the ETag \(tag); send the part again")
            }
            return part
        }
        if chosen.isEmpty { throw ServiceError(.invalid, "invalid_part", "list at least one part") }
        if let small = chosen.dropLast().first(where: { $0.byteCount < byteCountMin }) {
            throw ServiceError(
                .invalid, "part_too_small",
                "part \(small.number) has \(small.byteCount) bytes; each part but the last needs "
                    + "\(byteCountMin)")
        }
        return chosen
    }

    /// Passes each part to `body`, in order. With a `page`, they come with that page of chunks.
    private func forEachPart(
        in upload: MultipartUpload, page: UInt32?, _ caller: Caller,
        _ body: (PartInfo) async throws -> Void
    ) async throws {
        var question = PartsQuery(upload: upload.id.number, first: 0, countMax: .max, page: page)
        while true {
            let answer = try await queryParts(question, unchanged: upload, caller)
            for part in answer.parts { try await body(part) }
            guard answer.hasMore, let last = answer.parts.last, last.number < .max else { return }
            question.first = last.number + 1
        }
    }

    /// Passes the chunks of the chosen parts to `body`, in order and at most a page at a time.
    private func forEachPage(
        of chosen: [UploadPart], in upload: MultipartUpload, _ caller: Caller,
        _ body: ([(id: Digest, byteCount: Int)]) async throws -> Void
    ) async throws {
        var rest = chosen[...]
        try await forEachPart(in: upload, page: 0, caller) { part in
            guard part.number == rest.first?.number else { return }
            rest.removeFirst()
            try await body(ChunkList.decoded(part.chunks ?? []))
            for page in (0..<(part.pageCount ?? 0)).dropFirst() {
                let question = PartsQuery(
                    upload: upload.id.number, first: part.number, countMax: 1, page: page)
                let answer = try await queryParts(question, unchanged: upload, caller)
                try await body(ChunkList.decoded(answer.parts.first?.chunks ?? []))
            }
        }
    }

    /// Invariant 2: refuses an answer from another revision of the upload.
    private func queryParts(
        _ question: PartsQuery, unchanged upload: MultipartUpload, _ caller: Caller
    ) async throws -> PartsAnswer {
        let answer = try await files.query(question, in: caller.drive, caller)
        guard answer.upload.upload.upload?.multipart?.revision == upload.revision else {
            throw DriveError(code: .partsChanged)
        }
        return answer
    }

    // MARK: Hashes

    /// Returns a hasher if the file's bytes have to be read back, and aren't too many for that.
    private func verifier(of file: UploadRequest, byteCount: UInt64) -> FileHasher? {
        let hasher = FileHasher(for: file)
        guard file.checksum != nil || hasher.computesLegacyHashes,
            byteCount <= files.settings.uploads.verifiedMultipartByteCountMax
        else { return nil }
        return hasher
    }

    /// The content with its hashes. Throws if they differ from those that the client has declared.
    private func content(
        _ stored: StoredContent, of file: UploadRequest, _ selection: PartSelection,
        _ verifier: FileHasher?
    ) throws -> Content {
        var (checksum, hashes) = (nil as Digest?, ContentHashes())
        if let verifier {
            let found = verifier.finish()
            try check(found, file.checksum)
            checksum = found
            hashes = try verifier.finishLegacyHashes(declared: file.declaredHashes)
        } else if case .inlineChunks(let short) = stored.source,
            case let chunks = ChunkList.decoded(short.chunks), chunks.count <= 1
        {
            checksum = chunks.first?.id ?? FileHasher().finish()
        }
        if case .listed(let parts, _, _) = selection {
            // A key path into a type with an integer parameter crashes the compiler.
            let tags = parts.flatMap { $0.tag.array }
            hashes.md5 = unsafe MD5.digest(of: tags.span.bytes)
            hashes.partCount = parts.count
        }
        return Content(checksum: checksum?.fixed, hashes: hashes.stored, source: stored.source)
    }
}

extension MultipartUpload {
    /// The operation that ends this revision of the upload.
    fileprivate func finishing(saved byteCount: UInt64) -> DriveOperation {
        let finish = FinishMultipart(
            upload: id.number, revision: revision, byteCountSaved: byteCount)
        return DriveOperation(action: .multipart(MultipartChange(step: .finish(finish))))
    }
}

extension UploadRequest {
    fileprivate func adding(metadataOf upload: MultipartUpload) -> UploadRequest {
        var file = self
        file.modified = modified ?? upload.draft?.modified.map { WallTime(stored: $0) }
        file.mediaType = mediaType ?? upload.draft?.type
        file.mode = mode ?? upload.draft?.mode
        if headers.isEmpty { file.headers = upload.headers }
        return file
    }
}
