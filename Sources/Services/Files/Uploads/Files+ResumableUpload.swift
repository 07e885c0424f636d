internal import Chunks
package import Crypto
package import Identity
internal import KeyValue
package import Schema
internal import Storage
internal import World

/// An upload whose chunk hashes were declared first, so that only the missing chunks have to be
/// sent.
package struct ResumableUpload: Sendable {
    package let number: UInt64
    /// The chunks that the client has to send, in file order.
    package let missing: [Digest]
}

/// The values that a client states when it completes an upload. They add to the values stated at
/// its start.
package struct UploadCompletion: Sendable {
    /// The order of the chunks, as the client knows it.
    package var chunks: [Digest]?
    package var checksum: Digest?
    package var conditions: [FileCondition] = []
    package var copiesOnConflict = false

    package init(chunks: [Digest]?) { self.chunks = chunks }
}

// Resumable uploads, which declare their chunks first.
//
// 1. A chunk is missing unless a saved file of the same drive has it, or it was received for this
//    upload. Knowing the hash of a chunk is therefore not enough to read its bytes.
// 2. The same order and chunks find the same upload again. So a client that crashed resumes by
//    repeating its request, and has to remember nothing.
// 3. Of equal chunks in a file, only the first is missing.
// 4. A chunk that all nodes have lost is missing too, so saving a file again brings it back.
// 5. Only the drive's owner is trusted to state the checksum of several chunks. With a false
//    checksum, an editor could replace a file and have the owner's client report it as unchanged.
//    So the gateway reads other users' uploads back, and stores no checksum if they are too large.
extension Files {
    package func begin(
        _ order: UploadRequest, _ chunks: [(id: Digest, byteCount: Int)], _ caller: Caller
    ) async throws -> ResumableUpload {
        let draft = FileDraft(
            name: order.target.name, modified: order.modified, type: order.type,
            checksum: try checksum(of: chunks, stated: order.checksum)?.fixed,
            conditions: order.conditions, copiesOnConflict: order.copiesOnConflict ? true : nil,
            mode: order.mode)
        let (number, pageCount) = try await upload(draft, order, chunks, caller)
        var missing: [Digest] = []
        var seen: Set<Digest> = []
        for page in 0..<(chunks.count + Self.pageCount - 1) / Self.pageCount {
            let start = page * Self.pageCount
            let part = chunks[start..<min(start + Self.pageCount, chunks.count)]
            var areMissing: [UInt8]
            if page < pageCount {
                let answer = try await self.upload(number, page: page, in: order.drive, caller)
                areMissing = answer.missing ?? []
                seen.formUnion(part.map(\.id))
            } else {
                let question = KnownChunksQuery(
                    chunks: part.flatMap { $0.id.array })
                let answer = try await query(.knownChunks(question), in: order.drive, caller)
                guard case .knownChunks(let known) = answer else {
                    throw DriveError(code: .malformed)
                }
                let lost = await lost(
                    among: zip(part, known.areKnown).filter { $1 != 0 }.map(\.0.id))
                areMissing = zip(part, known.areKnown).map { chunk, isKnown in
                    let isMissing = isKnown == 0 || lost.contains(chunk.id)
                    // Invariant 3: only the first of equal chunks is missing.
                    return isMissing && seen.insert(chunk.id).inserted ? 1 : 0
                }
                let add = AddChunks(
                    upload: number, page: UInt32(page), chunks: ChunkList.encoded(part),
                    missing: areMissing.contains(1) ? areMissing : nil)
                _ = try await change(.addChunks(add), in: order.drive, caller)
            }
            missing += zip(part, areMissing).filter { $1 == 1 }.map(\.0.id)
        }
        return ResumableUpload(number: number, missing: missing)
    }

    /// Returns the chunks that all nodes have lost (invariant 4). If storage nodes don't answer,
    /// the result is empty, and completing the upload checks again.
    private func lost(among chunks: [Digest]) async -> Set<Digest> {
        guard !chunks.isEmpty,
            let byteCounts = try? await storage.storedByteCounts(of: chunks, until: deadline)
        else { return [] }
        return Set(zip(chunks, byteCounts).filter { $1 == nil }.map(\.0))
    }

    /// Invariant 5: returns the checksum that may be stored with the file.
    private func checksum(
        of chunks: [(id: Digest, byteCount: Int)], stated: Digest?
    ) throws -> Digest? {
        guard chunks.count <= 1 else { return stated }
        let checksum = chunks.first?.id ?? FileHasher().finish()
        try check(checksum, stated)
        return checksum
    }

    /// Reading back a file of this size delays the completion of its upload by a few seconds.
    private static let readBackByteCountMax = 1 << 30

    /// Reads stored chunks and returns their checksum. Nil if they are too many or too large.
    private func readChecksum(of chunks: [(id: Digest, byteCount: Int)]) async throws -> Digest? {
        guard chunks.count <= 4_096,
            chunks.reduce(0, { $0 + $1.byteCount }) <= Self.readBackByteCountMax
        else { return nil }
        let whole = FileHasher()
        for (turn, chunk) in chunks.enumerated() {
            let reading = await storage.reading(
                chunk.id, 0..<chunk.byteCount, until: clock.now() + settings.chunkTime)
            await hashing.add(try await reading.value, turn, to: whole)
        }
        return whole.finish()
    }

    /// Invariant 2: the label by which the same request finds its upload again.
    private func label(
        of draft: FileDraft, at item: UInt64, _ chunks: [(id: Digest, byteCount: Int)]
    ) throws -> String {
        guard let details = try? draft.encoded() else { throw DriveError(code: .malformed) }
        let bytes = Array("\(item) \(details.count) ".utf8) + details + ChunkList.encoded(chunks)
        return unsafe SHA256.digest(of: bytes.span.bytes).hex
    }

    /// Returns the upload's number, and how many of its manifest pages are already declared.
    private func upload(
        _ draft: FileDraft, _ order: UploadRequest, _ chunks: [(id: Digest, byteCount: Int)],
        _ caller: Caller
    ) async throws -> (UInt64, pageCount: Int) {
        let label = try label(of: draft, at: order.target.item, chunks)
        var cursor: [UInt8]?
        repeat {
            let question = UploadsQuery(countMax: 1_000, cursor: cursor)
            guard
                case .uploads(let answer) = try await query(
                    .uploads(question), in: order.drive, caller)
            else { throw DriveError(code: .malformed) }
            let found = answer.uploads.first { item in
                item.upload.upload?.label == label
                    && item.upload.upload?.user == caller.account.rawValue
            }
            if let found { return (found.number, Int(found.upload.pageCount)) }
            cursor = answer.cursor
        } while cursor != nil
        let begin = BeginUpload(
            byteCount: chunks.reduce(0) { $0 + UInt64($1.byteCount) },
            item: ItemReference(number: order.target.item), label: label, draft: draft)
        let begun = try await change(.beginUpload(begin), in: order.drive, caller)
        return (begun.upload ?? 0, 0)
    }

    private func upload(
        _ number: UInt64, page: Int, in drive: DriveID, _ caller: Caller
    ) async throws -> UploadAnswer {
        let question = UploadQuery(upload: number, page: UInt32(page))
        guard case .upload(let answer) = try await query(.upload(question), in: drive, caller)
        else {
            throw DriveError(code: .malformed)
        }
        return answer
    }

    /// Stores a chunk of an upload. A chunk may be sent more than once.
    package func receive(
        _ id: Digest, for upload: UInt64, from source: some ByteSource, in drive: DriveID,
        _ caller: Caller
    ) async throws {
        if caller.isReadOnly { throw ServiceError.readOnly }
        let (page, place, byteCount) = try await find(id, in: upload, drive, caller)
        // One extra byte detects a body that is too long.
        let capacity = ChunkBuffer.capacity(for: byteCount + 1)
        let pool = storage.pool
        guard let buffer = pool.buffer(capacity: capacity, sparing: pool.byteCountMax / 4) else {
            throw ServiceError.noMemory
        }
        let chunk = ChunkBuffer(in: buffer)
        try await chunk.fill { try await source.read(into: $0) }
        await hashing.computeHash(chunk, page + place, of: nil)
        guard chunk.byteCount == byteCount else {
            throw ServiceError(
                .invalid, "checksum_mismatch",
                "the chunk was declared with \(byteCount) bytes; send exactly that many")
        }
        try check(chunk.id, id)
        try await storage.store(chunk, until: clock.now() + settings.chunkTime)
        let receive = ReceiveChunk(upload: upload, page: UInt32(page), place: UInt32(place))
        _ = try await change(.receiveChunk(receive), in: drive, caller)
    }

    private func find(
        _ id: Digest, in upload: UInt64, _ drive: DriveID, _ caller: Caller
    ) async throws -> (page: Int, place: Int, byteCount: Int) {
        var page = 0
        while true {
            let answer = try await self.upload(upload, page: page, in: drive, caller)
            let chunks = ChunkList.decoded(answer.chunks ?? [])
            if let place = chunks.firstIndex(where: { $0.id == id }) {
                return (page, place, chunks[place].byteCount)
            }
            page += 1
            guard page < answer.upload.pageCount else {
                throw ServiceError(
                    .notFound, "no_chunk", "the upload has no chunk \(id); begin one that names it")
            }
        }
    }

    /// Completes an upload. The file exists when this returns.
    package func complete(
        _ upload: UInt64, _ completion: UploadCompletion, in drive: DriveID, _ caller: Caller,
        request: IdempotencyKey?
    ) async throws -> DriveResult {
        let mark: UploadMark
        let chunks: [(id: Digest, byteCount: Int)]
        do {
            (mark, chunks) = try await receivedChunks(of: upload, in: drive, caller)
        } catch let error as DriveError where error.code == .noUpload {
            guard let known = try await firstAnswer(to: request, in: drive, caller) else {
                throw error
            }
            return known.saved
        }
        guard completion.chunks == nil || completion.chunks == chunks.map(\.id) else {
            throw ServiceError(
                .invalid, "checksum_mismatch",
                "the chunk order differs from the one declared at the start")
        }
        let draft = mark.draft ?? FileDraft()
        let stated = draft.checksum.map { Digest(bytes: $0.bytes) }
        if let stated { try check(stated, completion.checksum) }
        var checksum = try self.checksum(of: chunks, stated: stated ?? completion.checksum)
        do throws(any Error) { try await checkStored(chunks) } catch let error as StorageError
            where error.kind == .refused(.missing)
        {
            // No node has the chunk, so the client has to start again and send it.
            await cancel(upload, in: drive, caller)
            throw error
        }
        if checksum != nil, chunks.count > 1, drive != caller.drive {
            let found = try await readChecksum(of: chunks)  // Invariant 5: not the owner.
            if let found, found != checksum {
                await cancel(upload, in: drive, caller)
                try check(found, checksum)
            }
            checksum = found
        }
        let content = Content(
            checksum: checksum?.fixed, source: .upload(UploadReference(number: upload)))
        var order = UploadRequest(
            drive: drive, target: draft.name.map { .name($0, in: mark.item) } ?? .file(mark.item))
        order.modified = draft.modified
        order.type = draft.type
        order.mode = draft.mode
        order.conditions = draft.conditions + completion.conditions
        order.copiesOnConflict = draft.copiesOnConflict == true || completion.copiesOnConflict
        order.request = request
        do { return try await save(content, order, caller, checked: nil) } catch let error
            as DriveError where error.code == .changed && !draft.conditions.isEmpty
        {
            // The upload's preconditions can't change, so keeping it would only waste space until
            // expiry.
            await cancel(upload, in: drive, caller)
            throw error
        }
    }

    /// Returns all chunks of an upload. Throws if any chunk hasn't been received yet.
    private func receivedChunks(
        of upload: UInt64, in drive: DriveID, _ caller: Caller
    ) async throws -> (UploadMark, [(id: Digest, byteCount: Int)]) {
        let first = try await self.upload(upload, page: 0, in: drive, caller)
        let manifest = first.upload
        guard let mark = manifest.upload, mark.missingCount == nil,
            manifest.byteCount == mark.byteCountReserved
        else {
            throw DriveError(
                code: .chunksMissing, value: manifest.upload?.missingCount.map { UInt64($0) })
        }
        var chunks = ChunkList.decoded(first.chunks ?? [])
        for page in 1..<max(1, Int(manifest.pageCount)) {
            let answer = try await self.upload(upload, page: page, in: drive, caller)
            chunks += ChunkList.decoded(answer.chunks ?? [])
        }
        return (mark, chunks)
    }
}
