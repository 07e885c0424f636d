package import Crypto
package import Schema

/// A cluster, as a backup gets the bytes of files from it.
package protocol ChunkSource: Sendable {
    /// The first of the chunks, as many as fit into an answer. Each `turn` begins with another node.
    func contents(of read: ClientReadChunks, turn: Int) async throws -> ChunkContents
    /// Whether a finished file refers to the chunk now. True if that isn't known.
    func isInFile(_ chunk: Digest) async throws -> Bool
    /// Waits before another attempt.
    func pause() async throws
}

/// Copies the bytes of files into an archive: the chunks that a backup needs and the archive lacks.
///
/// A chunk is left out silently only if its owners say that they don't have it, and no file refers to
/// it. It then belongs to an upload whose bytes haven't arrived. Every other gap is reported as lost.
package struct ChunkBackup: Sendable {
    package struct Copied: Sendable {
        package fileprivate(set) var count = 0
        package fileprivate(set) var byteCount = 0
        /// Chunks that the backup needs, and that no node could send.
        package fileprivate(set) var lost: [Digest] = []
        fileprivate var absent: [Digest] = []

        fileprivate mutating func add(_ other: Copied) {
            count += other.count
            byteCount += other.byteCount
            lost += other.lost
            absent += other.absent
        }
    }

    private let source: any ChunkSource
    private let archive: BackupArchive
    /// Whether what was written is read back.
    private let isVerified: Bool

    private static let batchCount = 64
    private static let batchCountAtOnce = 4
    private static let attemptCountMax = 3

    package init(from source: any ChunkSource, to archive: BackupArchive, isVerified: Bool) {
        self.source = source
        self.archive = archive
        self.isVerified = isVerified
    }

    /// Also notes in the manifest which chunks were left out.
    package func copy(
        for manifest: inout BackupManifest,
        progress: (_ copiedCount: Int, _ count: Int) -> Void = { _, _ in }
    ) async throws -> Copied {
        let stored = try archive.sums()
        let chunks = try archive.chunks(of: manifest).filter { !stored.contains($0.array) }.sorted()
        var copied = Copied()
        try await withThrowingTaskGroup(of: Copied.self) { group in
            for (turn, start) in stride(from: 0, to: chunks.count, by: Self.batchCount).enumerated()
            {
                if turn >= Self.batchCountAtOnce, let done = try await group.next() {
                    copied.add(done)
                    progress(copied.count, chunks.count)
                }
                group.addTask { try await copy(chunks[start...].prefix(Self.batchCount), turn) }
            }
            for try await done in group { copied.add(done) }
        }
        var inFiles: [Digest] = []
        for chunk in copied.absent where try await source.isInFile(chunk) { inFiles.append(chunk) }
        let ofUploads = Set(copied.absent).subtracting(inFiles)
        // Their uploads may have finished since the chunks were asked for.
        copied.absent = []
        copied.add(try await copy(inFiles[...], 0))
        copied.lost = (copied.lost + copied.absent).sorted()
        try archive.note(absent: ofUploads.sorted(), in: &manifest)
        return copied
    }

    private func copy(_ chunks: ArraySlice<Digest>, _ turn: Int) async throws -> Copied {
        var copied = Copied()
        var rest = chunks
        var begun: [UInt8] = []
        var attemptCount = 0
        while let first = rest.first {
            let read = ClientReadChunks(
                chunks: rest.prefix(Self.batchCount).flatMap(\.array), offset: UInt32(begun.count))
            let contents = try await source.contents(of: read, turn: turn + attemptCount)
            guard !contents.chunks.isEmpty else {
                throw BackupError.damaged("a node sends nothing of chunk \(first)")
            }
            for (id, content) in zip(rest, contents.chunks) {
                begun += content.data
                let isWhole = begun.count == Int(content.byteCount)
                if content.byteCount == 0 {
                    copied.absent.append(id)
                } else if isWhole, try save(begun, as: id) {
                    copied.count += 1
                    copied.byteCount += begun.count
                } else if !isWhole, !content.data.isEmpty {
                    break  // The next answer goes on with it.
                } else if attemptCount < Self.attemptCountMax {
                    begun = []
                    attemptCount += 1
                    try await source.pause()
                    break
                } else {
                    copied.lost.append(id)
                }
                rest.removeFirst()
                (begun, attemptCount) = ([], 0)
            }
        }
        return copied
    }

    /// False if the bytes aren't those of the chunk.
    private func save(_ bytes: [UInt8], as id: Digest) throws -> Bool {
        guard unsafe SHA256.digest(of: bytes.span.bytes) == id else { return false }
        _ = try archive.put(bytes)
        if isVerified {
            do throws(BackupError) { _ = try archive.blob(id.array) } catch {
                if case .damaged = error { try? archive.setAside(id.array) }
                throw error
            }
        }
        return true
    }
}
