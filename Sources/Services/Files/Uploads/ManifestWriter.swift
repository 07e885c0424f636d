internal import Chunks
internal import Cluster
internal import Crypto
internal import Identity
internal import Schema
internal import Storage
internal import World

/// Content whose chunks are stored, ready to be named in a command.
struct StoredContent {
    var source: ContentSource
    /// For listed chunks: a time from before they were confirmed.
    var checked: UInt64?
    /// For listed chunks: the upload that has held their quota, which the command has to end.
    var reserved: UInt64?
}

/// Collects the chunks of new content, within one request.
///
/// 1. A command lists a few chunks itself. More are declared in an upload, in full pages, and only
///    the current page is kept in memory.
/// 2. Storage nodes confirm the chunks after they were declared, or just before they are listed.
///    So garbage collection spares them, even if their source is deleted.
final class ManifestWriter {
    private(set) var upload: UInt64?
    private(set) var pageCount: UInt32 = 0
    private let files: Files
    private let beginning: BeginUpload
    private let drive: DriveID
    private let caller: Caller
    private var undeclared: [(id: Digest, byteCount: Int)] = []
    private var byteCount: UInt64 = 0
    /// The writes of chunks that are still on their way to the storage nodes.
    private var writes: [Task<Void, any Error>] = []

    init(_ files: Files, _ beginning: BeginUpload, in drive: DriveID, _ caller: Caller) {
        self.files = files
        self.beginning = beginning
        self.drive = drive
        self.caller = caller
    }

    /// Runs `body`, and cancels the upload if it fails. If the shard doesn't answer, the upload has
    /// to expire.
    func cancellingOnFailure<Result>(_ body: (ManifestWriter) async throws -> Result) async throws
        -> Result
    {
        do { return try await body(self) } catch {
            if !(error is Schema.Failure), let upload {
                await files.uploads.cancel(upload, in: drive, caller)
            }
            throw error
        }
    }

    /// Cancels the upload unless the save has ended it. It hasn't if the shard had the answer to an
    /// earlier attempt, or if the file went to another drive.
    func release(after answer: DriveAnswer?, isSaved: Bool = true) async {
        guard let upload, answer?.results.contains(where: { $0.upload == upload }) != true else {
            return
        }
        await files.uploads.cancel(upload, in: drive, caller, isSaved: isSaved)
    }

    // MARK: Adding chunks

    /// Reserves quota for bytes that are about to be stored.
    func reserve(_ byteCount: Int) async throws {
        guard let upload else { return _ = try await begun(storing: UInt64(byteCount)) }
        let space = ReserveSpace(upload: upload, byteCount: UInt64(byteCount))
        _ = try await files.change(.reserveSpace(space), in: drive, caller)
    }

    /// Stores a new chunk. A few writes run at once.
    func store(_ chunk: ChunkBuffer) async throws {
        let deadline = files.clock.now() + files.settings.chunkTime
        writes.append(files.storage(of: drive).storing(chunk, until: deadline))
        if writes.count >= files.settings.chunkCountAtOnce { try await writes.removeFirst().value }
        try await append([(chunk.id, chunk.byteCount)])
    }

    /// Appends chunks that are stored already, without reading them.
    func append(_ chunks: [(id: Digest, byteCount: Int)]) async throws {
        for chunk in chunks {
            undeclared.append(chunk)
            byteCount += UInt64(chunk.byteCount)
            if undeclared.count == files.settings.uploads.chunkCountPerPage {
                try await declarePage()
            }
        }
    }

    /// Appends a range of a file that is stored in chunks. Only the chunks that the range's ends
    /// cut through are read, and their pieces are stored as new chunks. From another region, all
    /// chunks are.
    func append(_ range: Range<UInt64>, of content: FileContent) async throws {
        var position = range.lowerBound
        var chunks = content.firstPage.fileChunks.drop { $0.end <= position }
        while position < range.upperBound {
            if chunks.isEmpty {
                let page = try await files.manifestPage(
                    of: content.id, content.version, at: position, caller)
                chunks = page.fileChunks.drop { $0.end <= position }
            }
            guard let chunk = chunks.popFirst(), chunk.offset <= position else {
                throw ServiceError.unexpectedAnswer
            }
            let end = min(chunk.end, range.upperBound)
            let piece = Int(position - chunk.offset)..<Int(end - chunk.offset)
            let source = content.id.drive
            let isShared = piece.count == chunk.byteCount && files.areInSameRegion(source, drive)
            let id = isShared ? chunk.hash : try await store(piece, of: chunk, in: source)
            try await append([(id, piece.count)])
            position = end
        }
    }

    /// Stores a piece of a chunk as a new chunk, and returns its hash.
    private func store(_ piece: Range<Int>, of chunk: FileChunk, in source: DriveID) async throws
        -> Digest
    {
        let space = ReserveSpace(upload: try await begun(), byteCount: UInt64(piece.count))
        _ = try await files.change(.reserveSpace(space), in: drive, caller)
        return try await files.copy(
            piece, of: (chunk.hash, chunk.byteCount), from: source, to: drive, caller)
    }

    // MARK: Declaring

    /// Declares the chunks so far, and then confirms them (invariant 2).
    func declarePage() async throws {
        guard !undeclared.isEmpty else { return }
        let add = AddChunks(
            upload: try await begun(), page: pageCount, chunks: ChunkList.encoded(undeclared))
        _ = try await files.change(.addChunks(add), in: drive, caller)
        try await waitUntilStored()
        try await files.uploads.checkStored(undeclared, in: drive, caller)
        pageCount += 1
        undeclared = []
    }

    /// `storedAfter` is a time from before the first write, if this writer has stored all chunks
    /// itself. They then need no confirmation to be listed.
    func finish(storedAfter: UInt64? = nil) async throws -> StoredContent {
        guard storedAfter != nil || byteCount == beginning.byteCount else {
            throw ServiceError.unexpectedAnswer
        }
        guard pageCount == 0, undeclared.count <= files.settings.uploads.listedChunkCountMax else {
            try await declarePage()
            return StoredContent(source: .upload(UploadReference(number: try await begun())))
        }
        try await waitUntilStored()
        var checked = storedAfter
        if checked == nil {
            checked = await files.groups.timeAgreed()
            try await files.uploads.checkStored(undeclared, in: drive, caller)
        }
        let chunks = ShortContent(chunks: ChunkList.encoded(undeclared))
        return StoredContent(source: .inlineChunks(chunks), checked: checked, reserved: upload)
    }

    private func waitUntilStored() async throws {
        while !writes.isEmpty { try await writes.removeFirst().value }
    }

    func begun(storing byteCount: UInt64? = nil) async throws -> UInt64 {
        if let upload { return upload }
        var begin = beginning
        begin.byteCountStored = byteCount ?? begin.byteCountStored
        upload = try await files.change(.beginUpload(begin), in: drive, caller).upload
        guard let upload else { throw ServiceError.unexpectedAnswer }
        return upload
    }
}
