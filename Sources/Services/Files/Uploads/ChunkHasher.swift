internal import Chunks
internal import Crypto
internal import Storage
package import World

/// Hashes chunks on dedicated threads, because a large chunk would block an event loop.
package struct ChunkHasher: Sendable {
    private let workers: [Worker]
    private let reserved: Worker

    /// The first of several lanes hashes nothing; see `runUntrusted`.
    package init(on lanes: [any Lane]) {
        precondition(!lanes.isEmpty)
        reserved = Worker(on: lanes[0])
        workers = lanes.count == 1 ? [reserved] : lanes.dropFirst().map { Worker(on: $0) }
    }

    /// Computes the chunk's hash. Also adds the chunk to the digest of the whole file, if a digest
    /// is given.
    func computeHash(_ chunk: ChunkBuffer, _ turn: Int, of whole: FileHasher?) async {
        await workers[turn % workers.count].computeHash(chunk, whole)
    }

    func add(_ bytes: ChunkBytes, _ turn: Int, to whole: FileHasher) async {
        await workers[turn % workers.count].add(bytes, to: whole)
    }

    /// Runs other work that would block an event loop. When Swift 6.3 specializes this function for
    /// a closure, it drops the switch back, and the caller continues on the worker's thread.
    @inline(never) @_optimize(none) @_semantics("optimize.sil.specialize.generic.never")
    func run<Value: Sendable>(_ turn: Int, _ work: @Sendable () throws -> Value)
        async throws
        -> Value
    {
        try await workers[turn % workers.count].run(work)
    }

    /// Runs work that a client can make slow, on a lane where no hashing waits for it.
    @inline(never) @_optimize(none) @_semantics("optimize.sil.specialize.generic.never")
    func runUntrusted<Value: Sendable>(_ work: @Sendable () throws -> Value)
        async throws -> Value
    {
        try await reserved.run(work)
    }

    private actor Worker {
        private let lane: any Lane

        nonisolated var unownedExecutor: UnownedSerialExecutor {
            unsafe lane.asUnownedSerialExecutor()
        }

        init(on lane: any Lane) { self.lane = lane }

        func computeHash(_ chunk: ChunkBuffer, _ whole: FileHasher?) {
            chunk.computeHash { whole?.add($0) }
        }

        func add(_ bytes: ChunkBytes, to whole: FileHasher) { whole.add(bytes) }

        func run<Value: Sendable>(_ work: @Sendable () throws -> Value) throws -> Value {
            try work()
        }
    }
}

extension Files {
    /// Hashes a chunk like `ChunkHasher`. A short chunk is hashed on the caller's lane, because that
    /// costs less than two crossings.
    func computeHash(_ chunk: ChunkBuffer, _ turn: Int, of whole: FileHasher?) async {
        guard chunk.byteCount > settings.uploads.hashedInPlaceByteCountMax else {
            return chunk.computeHash { whole?.add($0) }
        }
        await hashing.computeHash(chunk, turn, of: whole)
    }
}

/// The hashes of a file whose chunks come one after the other: its SHA-256, and on request its MD5
/// and SHA-1.
///
/// `@unchecked Sendable`: an upload waits for each chunk before it adds the next one.
final class FileHasher: @unchecked Sendable {
    var computesSHA256: Bool
    let computesLegacyHashes: Bool
    private var digest = SHA256()
    private var md5: MD5?
    private var sha1: SHA1?

    /// Also computes each hash that is `declared`.
    init(
        declared: ContentHashes = ContentHashes(), md5: Bool = false, sha1: Bool = false,
        sha256: Bool = true
    ) {
        let (hasMD5, hasSHA1) = (md5 || declared.md5 != nil, sha1 || declared.sha1 != nil)
        computesSHA256 = sha256
        computesLegacyHashes = hasMD5 || hasSHA1
        if hasMD5 { self.md5 = MD5() }
        if hasSHA1 { self.sha1 = SHA1() }
    }

    convenience init(for file: UploadRequest) {
        self.init(declared: file.declaredHashes, md5: file.computesMD5, sha1: file.computesSHA1)
    }

    func add(_ bytes: RawSpan) {
        if computesSHA256 { digest.update(bytes) }
        md5?.update(bytes)
        sha1?.update(bytes)
    }

    func add(_ bytes: ChunkBytes) {
        bytes.buffer.withBytes { add($0.extracting(bytes.range)) }
    }

    func finish() -> Digest { digest.finish() }

    /// Returns the MD5 and the SHA-1, as far as they were requested. Throws if the client has
    /// declared others.
    func finishLegacyHashes(declared: ContentHashes) throws -> ContentHashes {
        let hashes = ContentHashes(md5: md5?.finish(), sha1: sha1?.finish())
        try hashes.check(against: declared)
        return hashes
    }
}
