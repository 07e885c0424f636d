package import Crypto
internal import Drive
package import Identity
internal import Schema
internal import Storage
internal import World

/// The values that a client states when it completes an upload. They add to the values stated at
/// its start.
package struct UploadCompletion: Sendable {
    package enum Outcome: Sendable {
        case saved(SavedFile)
        /// Some chunks aren't checked yet. The client repeats its request with this cursor.
        case unfinished(cursor: String)
    }

    /// The order of the chunks, as the client knows it.
    package var chunks: [Digest]?
    package var checksum: Digest?
    package var precondition = Precondition()
    package var copiesOnConflict = false
    /// The cursor from an unfinished completion.
    package var cursor: String?

    package init(chunks: [Digest]? = nil) { self.chunks = chunks }
}

// The completion of resumable uploads.
//
// 1. Each page's chunks are confirmed with their lengths before the file is saved. The check begins
//    only when the pages add up to the file's size. The shard accepts no page after that, so none
//    escapes the check.
// 2. One request checks a bounded number of pages. Its cursor is sealed, so a client can't skip any.
// 3. Only the drive's owner is trusted to state the checksum of several chunks. With a false
//    checksum, an editor could replace a file and have the owner's client report it as unchanged.
//    So the gateway reads other users' uploads back, and stores no checksum if they are too large.
//    It does the same for an upload that states no checksum.
extension Uploads {
    private static let checkTime = Duration.seconds(10)

    /// Completes an upload. The file exists when this returns `saved`.
    package func completeUpload(
        _ id: UploadID, _ completion: UploadCompletion = UploadCompletion(), for caller: Caller
    ) async throws -> UploadCompletion.Outcome {
        do { return try await complete(id, completion, caller) } catch let error as DriveError
            where error.code == .noUpload
        {
            guard let first = try await files.firstAnswer(to: caller.request, in: id.drive, caller)
            else {
                throw error
            }
            return .saved(try SavedFile(first.results, in: id.drive, for: caller))
        }
    }

    private func complete(
        _ id: UploadID, _ completion: UploadCompletion, _ caller: Caller
    ) async throws -> UploadCompletion.Outcome {
        let (found, mark) = try await resumable(
            UploadQuery(upload: id.number), in: id.drive, caller)
        let manifest = found.upload
        guard manifest.byteCount == mark.size else {
            throw ServiceError(
                .invalid, "chunks_missing",
                "the declared chunks end before the file does; declare page \(manifest.pageCount)")
        }
        if let count = mark.missingCount {
            throw DriveError(code: .chunksMissing, value: UInt64(count))
        }
        let draft = mark.draft ?? FileDraft()
        let stated = draft.checksum.map { Digest(bytes: $0.bytes) }
        if let stated { try check(stated, completion.checksum) }
        if let cursor = try await checkPages(of: id, manifest.pageCount, completion, caller) {
            return .unfinished(cursor: cursor)
        }
        let item = ItemID(drive: id.drive, number: mark.item)
        var file = UploadRequest(draft.name.map { .name($0, in: item) } ?? .file(item))
        file.modified = draft.modified.map { WallTime(stored: $0) }
        file.mediaType = draft.type
        file.mode = draft.mode
        file.earlierConditions = draft.conditions
        file.precondition = completion.precondition
        file.copiesOnConflict = draft.copiesOnConflict == true || completion.copiesOnConflict
        do {
            var checksum = stated ?? completion.checksum
            if checksum == nil || id.drive != caller.drive {
                if let first = try await checkDestination(of: file, caller) {
                    return .saved(try SavedFile(first.results, in: id.drive, for: caller))
                }
                checksum = try await readBack(expecting: checksum, of: id, manifest, caller)
            }
            let content = Content(
                checksum: checksum?.fixed, source: .upload(UploadReference(number: id.number)))
            let answer = try await save(content, as: file, caller, request: caller.request)
            return .saved(try SavedFile(answer.results, in: id.drive, for: caller))
        } catch let error as DriveError where error.code == .changed && !draft.conditions.isEmpty {
            // The upload's preconditions can't change, so keeping it would only waste space until
            // expiry.
            await cancel(id.number, in: id.drive, caller)
            throw error
        }
    }

    /// Checks that the chunks of the upload's next pages are stored. Returns a cursor if pages
    /// remain (invariant 2).
    private func checkPages(
        of id: UploadID, _ pageCount: UInt32, _ completion: UploadCompletion, _ caller: Caller
    ) async throws -> String? {
        let scope = CursorScope("upload", [id, files.epoch], for: caller)
        let first = UInt32(clamping: try await files.number(of: completion.cursor, in: scope) ?? 0)
        let end = files.clock.now() + Self.checkTime
        let otherOrder = ServiceError(
            .invalid, "checksum_mismatch",
            "the chunk order differs from the one declared at the start")
        // All pages of the upload's chunk list but the last are full.
        var order = completion.chunks?.dropFirst(
            Int(first) * files.settings.uploads.chunkCountPerPage)
        for page in min(first, pageCount)..<pageCount {
            let limits = files.settings.uploads.checkedPageCounts
            if page - first >= (files.clock.now() < end ? limits.upperBound : limits.lowerBound) {
                return try await files.cursor(atNumber: UInt64(page), in: scope)
            }
            let chunks = try await self.chunks(onPage: page, of: id, caller)
            guard order?.starts(with: chunks.map(\.id)) != false else { throw otherOrder }
            order = order?.dropFirst(chunks.count)
            do { try await checkStored(chunks, in: id.drive, caller) } catch {
                // The client has to restart the upload, and either resend the lost chunk or declare
                // the right chunk lengths.
                if (error as? StorageError)?.isLoss == true
                    || error as? ServiceError == .wrongChunkLength
                {
                    await cancel(id.number, in: id.drive, caller)
                }
                throw error
            }
        }
        guard order?.isEmpty != false else { throw otherOrder }
        return nil
    }

    func chunks(
        onPage page: UInt32, of id: UploadID, _ caller: Caller
    ) async throws -> [(id: Digest, byteCount: Int)] {
        let question = UploadQuery(upload: id.number, page: page)
        return ChunkList.decoded(try await files.query(question, in: id.drive, caller).chunks ?? [])
    }

    /// Refuses a file whose name or preconditions would fail its save, so that it isn't read back in
    /// vain. Returns the first answer instead if an earlier attempt has saved the file meanwhile.
    private func checkDestination(
        of file: UploadRequest, _ caller: Caller
    ) async throws -> DriveAnswer? {
        // A draft has room for the conditions of only one request.
        let lists = [file.earlierConditions, file.precondition.conditions].filter { !$0.isEmpty }
        for conditions in lists.isEmpty ? [[]] : lists {
            var begin = file.beginning
            begin.draft?.conditions = conditions
            do {
                _ = try await files.query(.mayUpload(begin), in: file.drive, caller)
            } catch let error as DriveError {
                // The save decides the rest, since limits on new uploads don't apply to this one.
                guard error.code == .changed || error.code == .nameTaken else { continue }
                guard
                    let first = try await files.firstAnswer(
                        to: caller.request, in: file.drive, caller)
                else { throw error }
                return first
            }
        }
        return nil
    }

    /// Reads the upload's chunks back to compute the file's checksum (invariant 3). Returns nil if
    /// they are too many or too large.
    private func readBack(
        expecting checksum: Digest?, of id: UploadID, _ manifest: ManifestRow, _ caller: Caller
    ) async throws -> Digest? {
        guard manifest.pageCount <= files.settings.uploads.readBackPageCountMax,
            manifest.byteCount <= files.settings.uploads.readBackByteCountMax
        else { return nil }
        let whole = FileHasher()
        for page in 0..<manifest.pageCount {
            let chunks = try await chunks(onPage: page, of: id, caller)
            if manifest.pageCount == 1, chunks.count == 1, checksum ?? chunks[0].id == chunks[0].id
            {
                return chunks[0].id
            }
            try await readBack(chunks, in: id.drive, into: whole, caller)
        }
        let found = whole.finish()
        if let checksum, found != checksum { await cancel(id.number, in: id.drive, caller) }
        try check(found, checksum)
        return found
    }

    /// Reads chunks from storage, and adds their bytes to the hashes of their file.
    func readBack(
        _ chunks: [(id: Digest, byteCount: Int)], in drive: DriveID, into whole: FileHasher,
        _ caller: Caller
    ) async throws {
        for (turn, chunk) in chunks.enumerated() {
            let lease = try await files.admission.memory.acquire(
                chunk.byteCount, for: caller.client)
            defer { lease.release() }
            let reading = files.storage(of: drive).reading(
                chunk.id, 0..<chunk.byteCount, until: files.clock.now() + files.settings.chunkTime)
            await files.hashing.add(try await reading.bytes(), turn, to: whole)
        }
    }
}
