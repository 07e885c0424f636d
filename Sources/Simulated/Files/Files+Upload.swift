internal import Chunks
internal import Cluster
package import Crypto
internal import KeyValue
package import Schema
internal import Storage
package import World

/// Where the bytes of an upload come from.
package protocol ByteSource {
    /// Fills the free part of the buffer. Less only at the end.
    nonisolated(nonsending) func read(into buffer: AlignedBuffer) async throws
}

/// Bytes that are all here.
///
/// `@unchecked Sendable`: one upload reads them.
package final class MemorySource: ByteSource, @unchecked Sendable {
    private let bytes: [UInt8]
    private var position = 0

    package init(_ bytes: [UInt8]) { self.bytes = bytes }

    nonisolated(nonsending) package func read(into buffer: AlignedBuffer) async throws {
        let bytes = bytes
        let rest = bytes.span.extracting(position...)
        position += unsafe buffer.append(rest.bytes)
    }
}

/// What to do with the bytes of an upload.
package struct UploadOrder: Sendable {
    package enum Target: Sendable {
        /// A new file in a folder. Another file of that name gets a new version if `replaces`.
        case name(String, in: UInt64, replaces: Bool, OnClash)
        /// A new version, based on `base`; nil: on whatever is current.
        case version(of: UInt64, base: UInt64?)

        /// The folder of a new file, or the file itself.
        var node: UInt64 {
            switch self {
            case .name(_, let folder, _, _): folder
            case .version(let node, _): node
            }
        }

        var name: String? {
            if case .name(let name, _, _, _) = self { name } else { nil }
        }
    }

    package var drive: UInt64
    package var target: Target
    /// Nil if the client doesn't know.
    package var byteCount: Int?
    package var modified: UInt64?
    package var type: String?
    /// SHA-256 of the whole, as the client has announced it.
    package var checksum: Digest?
    package var request: FixedBytes<16>?

    package init(drive: UInt64, target: Target) {
        self.drive = drive
        self.target = target
    }
}

// Uploads.
//
// 1. Small files are part of the command that saves them.
// 2. Other bytes are cut into chunks. Each is stored in enough copies before the command names it.
// 3. Up to eight chunks are named by the command. More are named page by page in an upload of the
//    shard, which protects them from collection and reserves room.
// 4. Memory comes from the storage client's pool. While little is left, chunks are cut earlier, so that
//    slow senders with half-filled buffers don't keep others waiting.
extension Files {
    /// Chunks that a command may name itself.
    fileprivate static let shortCount = 8
    static let pageCount = 1_024
    private static let pieceByteCountMin = 64 << 10

    package func upload(
        _ order: UploadOrder, from source: some ByteSource, _ person: Person
    ) async throws -> DriveResult {
        if person.isReadOnly { throw FilesError.readOnly }
        // Not this machine's own date, which may be wrong.
        let begun = await groups.timeAgreed()
        let first = try await buffer(for: order.byteCount ?? 0)
        try await first.fill { try await source.read(into: $0) }
        if first.byteCount <= settings.smallByteCountMax, first.byteCountFree > 0 {
            let data = first.withBytes { [UInt8](copying: $0) }
            if let checksum = order.checksum {
                try check(unsafe SHA256.digest(of: data.span.bytes), checksum)
            }
            let content = Content(
                checksum: order.checksum?.fixed, source: .small(SmallContent(data: data)))
            return try await save(content, order, person, checked: nil)
        }
        var chunks = ChunkedUpload(self, order, person)
        try await chunks.receive(first, from: source)
        let content = try await chunks.finish()
        return try await save(content, order, person, checked: begun)
    }

    func check(_ found: Digest, _ announced: Digest) throws {
        guard found == announced else {
            throw FilesError(
                .otherContent,
                "the content has SHA-256 \(found), not \(announced) as announced; send it again")
        }
    }

    // MARK: Memory

    /// (4). `byteCount` is what is still to come, if that is known.
    fileprivate func buffer(for byteCount: Int) async throws -> ChunkBuffer {
        let end = deadline
        while true {
            let pool = storage.pool
            let hasPlenty = pool.byteCountUsed < pool.byteCountMax / 2
            let wanted = min(max(byteCount, Self.pieceByteCountMin), settings.chunkByteCount)
            for size in hasPlenty ? [wanted, Self.pieceByteCountMin] : [Self.pieceByteCountMin] {
                if let buffer = pool.buffer(capacity: ChunkBuffer.capacity(for: size)) {
                    return ChunkBuffer(in: buffer)
                }
            }
            guard clock.now() < end else { throw FilesError.noMemory }
            await storage.sleep(.milliseconds(50))
        }
    }

    /// The same bytes with more room behind them; nil if there is no memory for that.
    fileprivate func larger(_ chunk: ChunkBuffer) -> ChunkBuffer? {
        let byteCount = min(4 * chunk.byteCount, settings.chunkByteCount)
        let pool = storage.pool
        guard byteCount > chunk.byteCount,
            let buffer = pool.buffer(
                capacity: ChunkBuffer.capacity(for: byteCount), sparing: pool.byteCountMax / 4)
        else { return nil }
        let larger = ChunkBuffer(in: buffer)
        _ = chunk.withBytes { larger.append($0) }
        return larger
    }

    // MARK: Saving

    func save(
        _ content: Content, _ order: UploadOrder, _ person: Person, checked: UInt64?
    ) async throws -> DriveResult {
        switch order.target {
        case .version(let node, let base):
            return try await save(
                content, of: node, base: base, order, person, checked: checked)
        case .name(let name, let folder, let replaces, let onClash):
            let create = CreateNode(
                parent: NodeReference(number: folder), name: name, kind: .file, onClash: onClash,
                modified: order.modified,
                type: MediaType.of(name, announced: order.type), content: content)
            do {
                return try await change(
                    .create(create), in: order.drive, person, request: order.request,
                    checked: checked)
            } catch let error as DriveError where error.code == .nameTaken && replaces {
                let known: Item
                do {
                    known = try await child(name, of: folder, in: order.drive, person)
                } catch let error as DriveError where error.code == .noNode {
                    // Who may only add files replaces none.
                    var order = order
                    order.target = .name(name, in: folder, replaces: false, .rename)
                    return try await save(content, order, person, checked: checked)
                }
                guard known.entry.kind == .file else { throw error }
                return try await save(
                    content, of: known.entry.node, base: known.entry.version ?? 0, order, person,
                    checked: checked)
            }
        }
    }

    private func save(
        _ content: Content, of node: UInt64, base: UInt64?, _ order: UploadOrder,
        _ person: Person, checked: UInt64?
    ) async throws -> DriveResult {
        var version = base
        if version == nil {
            version = try await stat(node, in: order.drive, person).item.entry.version ?? 0
        }
        let save = SaveFile(
            node: NodeReference(number: node), baseVersion: version ?? 0, content: content,
            modified: order.modified)
        return try await change(
            .save(save), in: order.drive, person, request: order.request, checked: checked)
    }
}

/// The chunks of one upload, on their way to storage nodes.
private struct ChunkedUpload {
    private let files: Files
    private let order: UploadOrder
    private let person: Person
    /// Stored or under way, in the order of the file.
    private var chunks: [(id: Digest, byteCount: Int)] = []
    private var tasks: [Task<Void, any Error>] = []
    private let whole: WholeDigest?
    private let begun: Instant
    private var upload: UInt64?
    private var pageNext: UInt32 = 0
    private var namedCount = 0

    init(_ files: Files, _ order: UploadOrder, _ person: Person) {
        self.files = files
        self.order = order
        self.person = person
        whole = order.checksum.map { _ in WholeDigest() }
        begun = files.clock.now()
    }

    mutating func receive(_ first: ChunkBuffer, from source: some ByteSource) async throws {
        var chunk = first
        var byteCount = 0
        while true {
            // The buffer is full, or this is the end.
            while chunk.byteCountFree == 0, let larger = files.larger(chunk) {
                chunk = larger
                try await chunk.fill { try await source.read(into: $0) }
            }
            let isEnd = chunk.byteCountFree > 0
            if chunk.byteCount > 0 { try await send(chunk) }
            byteCount += chunk.byteCount
            if isEnd { break }
            chunk = try await files.buffer(for: (order.byteCount ?? .max) - byteCount)
            try await chunk.fill { try await source.read(into: $0) }
        }
    }

    private mutating func send(_ chunk: ChunkBuffer) async throws {
        await files.hashing.giveName(chunk, chunks.count, of: whole)
        chunks.append((chunk.id, chunk.byteCount))
        let deadline = files.clock.now() + files.settings.chunkTime
        tasks.append(await files.storage.storing(chunk, until: deadline))
        if tasks.count >= files.settings.chunkCountAtOnce { try await tasks.removeFirst().value }
        if chunks.count - namedCount >= Files.pageCount { try await namePage() }
    }

    mutating func finish() async throws -> Content {
        if let whole, let announced = order.checksum {
            try files.check(whole.finish(), announced)
        }
        // The shard refuses a command whose chunks were stored long ago.
        let isSlow = files.clock.now() - begun > .seconds(900)
        guard upload != nil || chunks.count > Files.shortCount || isSlow else {
            for task in tasks { try await task.value }
            let content = ShortContent(chunks: ChunkList.encoded(chunks))
            return Content(checksum: order.checksum?.fixed, source: .inlineChunks(content))
        }
        if namedCount < chunks.count { try await namePage() }
        for task in tasks { try await task.value }
        try await files.checkStored(chunks)
        return Content(
            checksum: order.checksum?.fixed,
            source: .upload(UploadReference(number: upload ?? 0)))
    }

    /// From now on these chunks are not collected.
    private mutating func namePage() async throws {
        let page = chunks[namedCount...].prefix(Files.pageCount)
        if upload == nil {
            let begin = BeginUpload(
                byteCount: order.byteCount.map { UInt64($0) },
                node: NodeReference(number: order.target.node))
            upload = try await files.change(.beginUpload(begin), in: order.drive, person).upload
        }
        let add = AddChunks(upload: upload ?? 0, page: pageNext, chunks: ChunkList.encoded(page))
        _ = try await files.change(.addChunks(add), in: order.drive, person)
        pageNext += 1
        namedCount += page.count
    }
}

extension Files {
    func checkStored(_ chunks: [(id: Digest, byteCount: Int)]) async throws {
        for start in stride(from: 0, to: chunks.count, by: Self.pageCount) {
            let page = chunks[start..<min(start + Self.pageCount, chunks.count)]
            do throws(StorageError) {
                try await storage.keepStored(Array(page), within: settings.chunkTime)
            } catch {
                guard error.kind == .refused(.malformed) else { throw error }
                throw FilesError(.otherContent, "a chunk has another length than the upload says")
            }
        }
    }
}
