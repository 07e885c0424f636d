internal import Chunks
internal import Cluster
internal import Crypto
internal import Identity
internal import KeyValue
internal import Schema
internal import Storage
internal import World

/// A file whose bytes come in one stream, on their way to storage nodes.
///
/// 1. A small file is stored inline, in the one command that saves it.
/// 2. A larger file is split into chunks. An upload on the shard reserves space for each chunk
///    before the chunk is stored. It reserves in growing steps, but never more than twice the bytes
///    that have arrived. An account's file of one chunk uses `UploadCredit` instead, if it can.
/// 3. Each chunk has enough replicas before a file refers to it.
/// 4. The chunks of a slow stream are declared early, before garbage collection could take them.
/// 5. A retry gets its first answer, although the first attempt may have changed the file or filled
///    the quota. If the shard refuses a request whose key it knows, the rest of the body is only
///    hashed. Its checksum distinguishes a retry from another request.
final class StreamedUpload {
    private static let stepByteCountMax = 64 << 20

    private let files: Files
    private let beginning: BeginUpload
    private let drive: DriveID
    private let caller: Caller
    private let client: ClientID?
    private let manifest: ManifestWriter
    private var (byteCount, chunkCount) = (0, 0)
    /// Whether the shard has confirmed the caller's rights and quota before the first byte.
    private var isPermitted = false
    private var loan: UploadCredit.Loan?
    private var reservedByteCount = 0
    private var reservedAt: Instant
    private var declaredAt: Instant
    private let whole: FileHasher
    private var firstChunk: Digest?
    /// Invariant 5: why the shard refused a request that may be a retry.
    private var refusal: DriveError?

    init(
        _ files: Files, _ beginning: BeginUpload, in drive: DriveID, _ caller: Caller,
        chargingMemoryTo client: ClientID?, hasher: FileHasher = FileHasher()
    ) throws {
        if caller.isReadOnly { throw ServiceError.readOnly }
        self.files = files
        self.beginning = beginning
        self.drive = drive
        self.caller = caller
        self.client = client
        whole = hasher
        manifest = ManifestWriter(files, beginning, in: drive, caller)
        reservedAt = files.clock.now()
        declaredAt = reservedAt
    }

    private var limits: Files.UploadLimits { files.settings.uploads }

    func checkMayBegin() async throws {
        do {
            _ = try await files.query(.mayUpload(beginning), in: drive, caller)
            isPermitted = true
        } catch { try await deferRefusal(error) }
    }

    /// Throws the error, unless the request may be a retry (invariant 5).
    private func deferRefusal(_ error: any Error) async throws {
        guard let refused = error as? DriveError,
            try await files.isUsed(caller.request, in: drive, caller)
        else { throw error }
        refusal = refused
    }

    /// Streams the file to storage and saves it. `describe` supplies the file's name and metadata
    /// after the last byte.
    func save(
        from source: some ByteSource, as describe: () async throws -> UploadRequest
    ) async throws -> SavedFile {
        // Use the cluster time, since this machine's clock may be wrong.
        let begun = await files.groups.timeAgreed()
        return try await manifest.cancellingOnFailure { _ in
            let data = try await receive(from: source)
            let file = try await describe()
            try file.check(for: caller)
            let answer: DriveAnswer
            if let data {
                let checksum = unsafe SHA256.digest(of: data.span.bytes)
                var content = try files.uploads.smallContent(data, checksum, of: file)
                whole.computesSHA256 = false
                unsafe whole.add(data.span.bytes)
                content.hashes = try whole.finishLegacyHashes(declared: file.declaredHashes).stored
                answer = try await files.uploads.save(
                    content, as: file, caller,
                    request: file.completing(caller.request, with: checksum))
            } else {
                try files.requireSameRegion(staging: drive, for: file)
                answer = try await saveChunks(as: file, checked: begun)
            }
            return try SavedFile(answer.results, in: file.drive, for: caller)
        }
    }

    /// Streams a part of a multipart upload to storage, and adds it to the upload. Even a small part
    /// is stored as a chunk, because its file may be large.
    func savePart(
        _ request: PartRequest, of multipart: MultipartUpload, from source: some ByteSource,
        _ verifiedChecksum: () -> String?
    ) async throws -> UploadPart {
        let begun = await files.groups.timeAgreed()
        return try await manifest.cancellingOnFailure { _ in
            _ = try await receive(from: source, mayBeInline: false)
            if let declared = request.checksum {
                try files.uploads.check(finishChecksum(), declared)
            }
            let hashes = try whole.finishLegacyHashes(declared: request.declaredHashes)
            let part = UploadPart(
                number: request.number, name: request.name, byteCount: UInt64(byteCount),
                tag: hashes.md5, created: WallTime(stored: begun),
                verifiedChecksum: verifiedChecksum())
            try await files.uploads.put(part, of: multipart, finishChunks(checked: begun), caller)
            if let loan { files.credit.repay(loan) }
            return part
        }
    }

    // MARK: Receiving

    /// Reads the source to its end. Returns the content of a small file; a larger file is stored in
    /// chunks instead.
    private func receive(
        from source: some ByteSource, mayBeInline: Bool = true
    ) async throws -> [UInt8]? {
        let settings = files.settings
        while true {
            // Ask for one byte more than the rest of the file, so that a short read shows the end
            // of the stream.
            let rest = beginning.byteCount.map { Int(clamping: $0) - byteCount } ?? .max
            let wanted = max(min(rest, settings.chunkByteCount) + 1, limits.firstBufferByteCount)
            // A file that is a little larger than the first buffer gets its whole buffer at once.
            let expected = wanted <= 2 * limits.firstBufferByteCount ? wanted : 8 * byteCount
            let chunk = try await files.uploads.fillBuffer(
                upTo: min(wanted, settings.chunkByteCount), expecting: expected,
                mayStopEarly: true, from: source, for: client)
            let isLast = chunk.byteCountFree > 0
            if mayBeInline, isLast, byteCount == 0, chunk.byteCount <= settings.smallByteCountMax {
                return chunk.withBytes { [UInt8](copying: $0) }
            }
            if chunk.byteCount > 0 { try await store(chunk, isLast: isLast) }
            if isLast { return nil }
        }
    }

    private func store(_ chunk: ChunkBuffer, isLast: Bool) async throws {
        // If the file has a single chunk, that chunk's id is the file's checksum, so the bytes are
        // hashed only once.
        let isOnly = isLast && chunkCount == 0
        if isOnly { whole.computesSHA256 = false }
        await files.computeHash(chunk, chunkCount, of: whole)
        firstChunk = firstChunk ?? chunk.id
        chunkCount += 1
        byteCount += chunk.byteCount
        guard refusal == nil else { return }
        // A link's limits count every stored byte, so its uploads always reserve.
        if isOnly, isPermitted, caller.link == nil, !isSlow {
            loan = files.credit.borrow(
                byteCount, for: caller.account, at: files.clock.now(), limits)
        }
        do {
            if loan == nil { try await reserve(isLast: isLast) }
            let pageCount = manifest.pageCount
            try await manifest.store(chunk)
            if isSlow { try await manifest.declarePage() }
            if manifest.pageCount > pageCount { declaredAt = files.clock.now() }
        } catch { try await deferRefusal(error) }
    }

    private var isSlow: Bool { files.clock.now() - declaredAt > limits.undeclaredTimeMax }

    /// Reserves space for all bytes that have arrived (invariant 2).
    private func reserve(isLast: Bool) async throws {
        let needed = max(0, byteCount - reservedByteCount)
        guard needed > 0 || files.clock.now() - reservedAt > limits.progressInterval else { return }
        let ahead = isLast || needed == 0 ? 0 : min(byteCount, Self.stepByteCountMax)
        do { try await reserve(needed + ahead) } catch is DriveError where ahead > 0 {
            // Reserve only the bytes that are needed now, because the rest of the file may still
            // fit.
            try await reserve(needed)
        }
    }

    private func reserve(_ byteCount: Int) async throws {
        try await manifest.reserve(byteCount)
        reservedByteCount += byteCount
        reservedAt = files.clock.now()
    }

    // MARK: Saving

    private func finishChecksum() -> Digest {
        (chunkCount == 1 ? firstChunk : nil) ?? whole.finish()
    }

    /// Waits until all chunks are stored, and declares them unless the command can list them.
    private func finishChunks(checked: UInt64) async throws -> StoredContent {
        if isSlow, manifest.upload != nil { try await manifest.declarePage() }
        return try await manifest.finish(storedAfter: checked)
    }

    private func saveChunks(as file: UploadRequest, checked: UInt64) async throws -> DriveAnswer {
        let checksum = finishChecksum()
        let request = file.completing(caller.request, with: checksum)
        var answer: DriveAnswer
        do {
            if let refusal { throw refusal }
            try files.uploads.check(checksum, file.checksum)
            let hashes = try whole.finishLegacyHashes(declared: file.declaredHashes)
            answer = try await saveChunks(checksum, hashes, as: file, request, checked)
            if let loan { files.credit.repay(loan) }
        } catch let error as DriveError {
            guard let first = try await files.firstAnswer(to: request, in: file.drive, caller)
            else { throw error }
            answer = first
        }
        await manifest.release(
            after: file.drive == drive ? answer : nil, isSaved: file.drive != drive)
        return answer
    }

    private func saveChunks(
        _ checksum: Digest, _ hashes: ContentHashes, as file: UploadRequest,
        _ request: IdempotencyKey?, _ checked: UInt64
    ) async throws -> DriveAnswer {
        let stored = try await finishChunks(checked: checked)
        var content = Content(
            checksum: checksum.fixed, hashes: hashes.stored, source: stored.source)
        guard let upload = manifest.upload, case .upload = stored.source else {
            return try await files.uploads.save(
                content, as: file, caller, request: request,
                reserved: file.drive == drive ? stored.reserved : nil, checked: checked)
        }
        func save(_ upload: UInt64) async throws -> DriveAnswer {
            content.source = .upload(UploadReference(number: upload))
            return try await files.uploads.save(content, as: file, caller, request: request)
        }
        if file.drive == drive { return try await save(upload) }
        // An upload belongs to one drive, so its pages are declared again in the file's drive.
        var begin = file.beginning
        begin.byteCount = UInt64(byteCount)
        return try await ManifestWriter(files, begin, in: file.drive, caller).cancellingOnFailure {
            copy in
            for page in 0..<manifest.pageCount {
                let found = try await files.query(
                    UploadQuery(upload: upload, page: page), in: drive, caller)
                try await copy.append(ChunkList.decoded(found.chunks ?? []))
                try await copy.declarePage()
            }
            let answer = try await save(copy.begun())
            await copy.release(after: answer, isSaved: false)
            return answer
        }
    }
}
