internal import Chunks
package import Crypto
internal import Drive
package import Identity
internal import Schema
internal import Storage

/// Consecutive chunks of a file, as a client declares them.
package struct DeclaredChunks: Sendable {
    package static let defaultByteCount = 4 << 20

    let hashes: [Digest]
    let byteCounts: [Int]?

    /// Without `byteCounts`, all chunks but the file's last have the default size.
    package init(_ hashes: [Digest], byteCounts: [Int]? = nil) {
        self.hashes = hashes
        self.byteCounts = byteCounts
    }

    /// Pairs the chunks' hashes with their lengths. The chunks must cover the remaining `rest`
    /// bytes of the file, or fill one manifest page.
    func list(rest: Int, hasMore: Bool?, perPage: Int) throws -> [(id: Digest, byteCount: Int)] {
        let size = Self.defaultByteCount
        let lengths = byteCounts ?? hashes.indices.map { min(size, rest - $0 * size) }
        guard lengths.count == hashes.count,
            lengths.allSatisfy({ (1...ChunkBuffer.byteCountMax).contains($0) }),
            case let sum = lengths.reduce(0, +),
            sum == rest
                ? hasMore != true
                : sum < rest && hasMore != false && hashes.count == perPage
        else {
            throw ServiceError(
                .invalid, "bad_chunks",
                "the chunks don't add up to `size`; without `chunk_sizes`, all but the last have "
                    + "\(size) bytes, and each page but the last has \(perPage) chunks"
            )
        }
        return Array(zip(hashes, lengths))
    }
}

/// An upload whose chunk hashes are declared first, so that only the missing chunks have to be sent.
package struct ResumableUpload: Sendable {
    package let id: UploadID
    /// The chunks of this request that the client has to send, in file order.
    package let missing: [Digest]
}

// Resumable uploads, which declare their chunks first.
//
// 1. A chunk is missing unless a saved file of the same drive has it, or it was received for this
//    upload. Knowing the hash of a chunk is therefore not enough to read its bytes.
// 2. The same file and first chunks find the same upload again. So a client that crashed resumes by
//    repeating its requests, and has to remember nothing.
// 3. Of equal chunks in a file, only the first is missing.
// 4. A chunk that all nodes have lost is missing too, so saving a file again brings it back.
// 5. A large file declares its chunks in pages. No request holds more chunks than its body lists, and
//    none takes longer because the file is large.
// 6. Only uploads with a label are resumable. Clients can't add to other uploads, or complete them.
extension Uploads {
    /// Begins an upload, or resumes the matching one. With `hasMore`, the given chunks are only the
    /// first page of the file's chunk list.
    package func beginUpload(
        of file: UploadRequest, chunks declared: DeclaredChunks, hasMore: Bool = false,
        for caller: Caller
    ) async throws -> ResumableUpload {
        try file.check(for: caller)
        var file = file
        file.byteCount = file.byteCount ?? 0
        let perPage = files.settings.uploads.chunkCountPerPage
        let chunks = try declared.list(
            rest: file.byteCount ?? 0, hasMore: hasMore, perPage: perPage)
        if chunks.count <= 1 {
            let checksum = chunks.first?.id ?? FileHasher().finish()
            try check(checksum, file.checksum)
            file.checksum = checksum
        }
        var begin = file.beginning
        guard let details = try? begin.encoded() else { throw DriveError(code: .malformed) }
        let identity = Array("\(details.count) ".utf8) + details + ChunkList.encoded(chunks)
        begin.label = unsafe SHA256.digest(of: identity.span.bytes).hex
        begin.declaresChunks = true
        let (number, pageCount) = try await findOrBegin(begin, in: file.drive, caller)
        let id = UploadID(drive: file.drive, number: number)
        var missing: [Digest] = []
        for (page, start) in stride(from: 0, to: chunks.count, by: perPage).enumerated() {
            let part = Array(chunks[start...].prefix(perPage))
            missing += try await declare(part, page: page, of: id, isNew: page >= pageCount, caller)
        }
        return ResumableUpload(id: id, missing: missing)
    }

    /// Returns the upload's number, and how many of its pages are already declared (invariant 2).
    private func findOrBegin(
        _ begin: BeginUpload, in drive: DriveID, _ caller: Caller
    ) async throws -> (UInt64, pageCount: Int) {
        var question = UploadsQuery(countMax: 1, label: begin.label)
        repeat {
            let answer = try await files.query(question, in: drive, caller)
            if let found = answer.uploads.first {
                let renewal = ReserveSpace(upload: found.number, byteCount: 0)
                _ = try await files.change(.reserveSpace(renewal), in: drive, caller)
                return (found.number, Int(found.upload.pageCount))
            }
            question.cursor = answer.cursor
        } while question.cursor != nil
        return (try await ManifestWriter(files, begin, in: drive, caller).begun(), 0)
    }

    /// Declares the next page of an upload's chunks, or repeats an earlier page.
    package func declare(
        _ declared: DeclaredChunks, page: Int, of id: UploadID, for caller: Caller
    ) async throws -> ResumableUpload {
        let question = UploadQuery(upload: id.number, page: UInt32(clamping: page))
        let (found, mark) = try await resumable(question, in: id.drive, caller)
        let (manifest, limits) = (found.upload, files.settings.uploads)
        let perPage = limits.chunkCountPerPage
        guard page <= manifest.pageCount else {
            throw DriveError(
                code: .uploadPage, value: UInt64(page), limit: UInt64(manifest.pageCount))
        }
        guard (1...perPage).contains(declared.hashes.count) else {
            throw ServiceError(
                .invalid, "bad_chunks", "a page has 1 to \(perPage) chunks")
        }
        let start = Int(clamping: found.start ?? manifest.byteCount)
        let chunks = try declared.list(
            rest: Int(clamping: mark.size ?? 0) - start, hasMore: nil, perPage: perPage)
        let isNew = page == manifest.pageCount
        if isNew, page >= limits.freePageCount {
            guard start >= page * perPage * limits.averageChunkByteCountMin else {
                throw ServiceError(
                    .invalid, "bad_chunks",
                    "a file with this many chunks needs chunks of at least "
                        + "\(limits.averageChunkByteCountMin) bytes on average; use larger chunks")
            }
            // A sync device declares all pages first. Their fees count against the quota.
            if let count = mark.missingCount, count >= limits.freePageCount * perPage,
                !Files.isForCommit(mark)
            {
                throw DriveError(code: .chunksMissing, value: UInt64(count))
            }
        }
        return ResumableUpload(
            id: id, missing: try await declare(chunks, page: page, of: id, isNew: isNew, caller))
    }

    /// Declares one page of an upload's chunks, and returns those that the client has to send.
    private func declare(
        _ chunks: [(id: Digest, byteCount: Int)], page: Int, of id: UploadID, isNew: Bool,
        _ caller: Caller
    ) async throws -> [Digest] {
        let encoded = ChunkList.encoded(chunks)
        if isNew {
            let flags = try await missingFlags(of: chunks.map(\.id), in: id, caller)
            let add = AddChunks(
                upload: id.number, page: UInt32(page), chunks: encoded,
                missing: flags.contains(1) ? flags : nil)
            do {
                _ = try await files.change(.addChunks(add), in: id.drive, caller)
                return zip(chunks, flags).filter { $1 == 1 }.map(\.0.id)
            } catch let error as DriveError
                where error.code == .uploadPage && error.limit ?? 0 > page
            {
                // Another attempt of this request has declared the page in the meantime.
            }
        }
        let found = try await files.query(
            UploadQuery(upload: id.number, page: UInt32(page)), in: id.drive, caller)
        guard found.chunks == encoded else {
            throw ServiceError(
                .conflict, "other_chunks",
                "page \(page) was declared with other chunks; cancel the upload, and start again")
        }
        return zip(chunks, found.missing ?? []).filter { $1 == 1 }.map(\.0.id)
    }

    /// Returns a flag for each chunk of a newly declared page: 1 if the client has to send it
    /// (invariants 1, 3 and 4).
    private func missingFlags(
        of chunks: [Digest], in id: UploadID, _ caller: Caller
    ) async throws -> [UInt8] {
        var seen: Set<Digest> = []
        let distinct = chunks.filter { seen.insert($0).inserted }
        let question = KnownChunksQuery(chunks: distinct.flatMap(\.array), upload: id.number)
        var missing = try await unknown(distinct, question, in: id.drive, caller, isReliedOn: true)
        return chunks.map { missing.remove($0) == nil ? 0 : 1 }
    }

    /// Returns the chunks that the drive doesn't have, or that all nodes have lost. If storage nodes
    /// don't answer, no chunk counts as lost, and completing the upload checks again.
    func unknown(
        _ chunks: [Digest], _ question: KnownChunksQuery, in drive: DriveID, _ caller: Caller,
        isReliedOn: Bool = false
    ) async throws -> Set<Digest> {
        guard
            case .knownChunks(let known) = try await files.query(
                .knownChunks(question), in: drive, caller),
            known.areKnown.count == chunks.count
        else { throw ServiceError.unexpectedAnswer }
        let saved = zip(chunks, known.areKnown).filter { $1 == 1 }.map(\.0)
        var byteCounts =
            (try? await files.storage(of: drive).storedByteCounts(of: saved, until: files.deadline))
            ?? []
        if isReliedOn {
            byteCounts = await files.storage(of: drive).verify(
                byteCounts, of: saved, within: files.settings.chunkTime / 3)
        }
        return Set(zip(chunks, known.areKnown).filter { $1 == 0 }.map(\.0))
            .union(zip(saved, byteCounts).filter { $1 == nil }.map(\.0))
    }

    /// Refuses an upload that wasn't begun as a resumable one (invariant 6).
    func resumable(
        _ question: UploadQuery, in drive: DriveID, _ caller: Caller
    ) async throws -> (UploadAnswer, UploadMark) {
        if caller.isReadOnly { throw ServiceError.readOnly }
        let found = try await files.query(question, in: drive, caller)
        guard let mark = found.upload.upload, mark.label != nil else {
            throw DriveError(code: .noUpload, value: question.upload)
        }
        return (found, mark)
    }
}
