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

/// Makes new content of chunks that are stored already, without reading them.
///
/// 1. A command lists a few chunks itself. More are declared in an upload, in full pages, and only
///    the current page is kept in memory.
/// 2. Storage nodes confirm the chunks after they were declared, or just before they are listed.
///    So garbage collection spares them, even if their source is deleted.
final class ContentAssembler {
    private let files: Files
    private let beginning: BeginUpload
    private let drive: DriveID
    private let caller: Caller
    private var upload: UInt64?
    private var pageCount: UInt32 = 0
    private var undeclared: [(id: Digest, byteCount: Int)] = []
    private var byteCount: UInt64 = 0

    /// `beginning` has the size of the content.
    private init(_ files: Files, _ beginning: BeginUpload, in drive: DriveID, _ caller: Caller) {
        self.files = files
        self.beginning = beginning
        self.drive = drive
        self.caller = caller
    }

    /// Runs `body` with a new assembler. Cancels the assembler's upload if `body` fails.
    static func run<Result>(
        _ files: Files, _ beginning: BeginUpload, in drive: DriveID, _ caller: Caller,
        _ body: (ContentAssembler) async throws -> Result
    ) async throws -> Result {
        let assembler = ContentAssembler(files, beginning, in: drive, caller)
        do { return try await body(assembler) } catch {
            // If the shard doesn't answer, the upload has to expire.
            if !(error is Schema.Failure), let upload = assembler.upload {
                await files.cancel(upload, in: drive, caller)
            }
            throw error
        }
    }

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

    func finish() async throws -> StoredContent {
        guard byteCount == beginning.byteCount else { throw ServiceError.unexpectedAnswer }
        guard pageCount == 0, undeclared.count <= files.settings.uploads.listedChunkCountMax else {
            try await declarePage()
            return StoredContent(source: .upload(UploadReference(number: try await begun())))
        }
        let checked = await files.groups.timeAgreed()
        try await files.checkStored(undeclared, in: drive, caller)
        let chunks = ShortContent(chunks: ChunkList.encoded(undeclared))
        return StoredContent(source: .inlineChunks(chunks), checked: checked, reserved: upload)
    }

    /// Cancels the upload if the save didn't end it, because the shard had the answer to an earlier
    /// attempt.
    func release(after answer: DriveAnswer) async {
        guard let upload, !answer.results.contains(where: { $0.upload == upload }) else { return }
        await files.cancel(upload, in: drive, caller, isSaved: true)
    }

    private func begun() async throws -> UInt64 {
        if let upload { return upload }
        upload = try await files.change(.beginUpload(beginning), in: drive, caller).upload
        guard let upload else { throw ServiceError.unexpectedAnswer }
        return upload
    }

    private func declarePage() async throws {
        guard !undeclared.isEmpty else { return }
        let add = AddChunks(
            upload: try await begun(), page: pageCount, chunks: ChunkList.encoded(undeclared))
        _ = try await files.change(.addChunks(add), in: drive, caller)
        try await files.checkStored(undeclared, in: drive, caller)
        pageCount += 1
        undeclared = []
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
}
