package import Crypto
package import Schema

/// The cluster from which a backup reads file contents.
package protocol ChunkSource: Sendable {
    /// Reads as many of the requested chunks as fit into one answer. Each `turn` starts with a
    /// different node.
    func contents(of read: ClientReadChunks, turn: Int) async throws -> ChunkContents
    /// Whether a finished file refers to each chunk now. True if that isn't known.
    func areInFiles(_ chunks: [Digest]) async throws -> [Bool]
    /// Waits before another attempt.
    func pause() async throws
}

/// Copies file contents into an archive: the chunks that a backup needs and the archive lacks.
///
/// A chunk is absent if its owners say that they don't have it, and no file refers to it. It then
/// belongs to an upload whose bytes haven't arrived, or to a deleted file whose bytes were purged.
/// Only a restore can tell the two apart, and it reports such a file as lost. Any other missing
/// chunk is reported as lost at once.
///
/// Users can announce any number of chunks without sending them, and the search for each takes
/// several requests. So after `searchedAbsentCountMax` absent chunks, a backup only asks for those
/// that a file refers to, or that are stored and not yet marked as garbage. The others count as
/// absent, and the next backup considers them again.
package struct ChunkBackup: Sendable {
    package struct ChunkCopyResult: Sendable {
        package fileprivate(set) var count = 0
        package fileprivate(set) var byteCount = 0
        /// Chunks that the backup needs, and that no node could send.
        package fileprivate(set) var lost: [Digest] = []
        /// Chunks that no node has, and that no file needs any more.
        package fileprivate(set) var absent: [Digest] = []
        /// How many of the absent chunks weren't searched for. They may be among the garbage.
        package fileprivate(set) var skippedCount = 0

        package mutating func addCounts(of other: Self) {
            count += other.count
            byteCount += other.byteCount
            // Consecutive backups skip mostly the same chunks.
            skippedCount = max(skippedCount, other.skippedCount)
        }
    }

    /// The result of one attempt to copy a batch of chunks.
    private struct Attempt {
        var byteCounts: [Int] = []
        var absent: [Digest] = []
        var unread: [Digest] = []
    }

    package var searchedAbsentCountMax = 100_000
    private let source: any ChunkSource
    private let archive: BackupArchive
    /// Whether each chunk is read back after it is written.
    private let isVerified: Bool

    private static let batchCount = 64
    private static let batchCountAtOnce = 4
    private static let checkedCountMax = 1_024
    /// The number of chunks that fit into `ClientReadChunks`.
    private static let readCountMax = 256
    private static let attemptCountMax = 4

    package init(from source: any ChunkSource, to archive: BackupArchive, isVerified: Bool) {
        self.source = source
        self.archive = archive
        self.isVerified = isVerified
    }

    /// Copies the missing chunks, and records the absent ones in the manifest.
    package func copy(
        for manifest: inout BackupManifest,
        progress: (_ copiedCount: Int, _ count: Int) -> Void = { _, _ in }
    ) async throws -> ChunkCopyResult {
        var wanted = try archive.chunksToCopy(for: manifest)
        let count = wanted.count
        var copied = ChunkCopyResult()
        for turn in 0..<Self.attemptCountMax where !wanted.isEmpty {
            if turn > 0 { try await source.pause() }
            var (absent, unread): ([Digest], [Digest]) = ([], [])
            for start in stride(from: 0, to: wanted.count, by: Self.checkedCountMax) {
                var part = Array(wanted[start...].prefix(Self.checkedCountMax))
                if turn == 0, absent.count >= searchedAbsentCountMax {
                    let answers = zip(part, try await mayExist(part))
                    copied.absent += answers.filter { !$1 }.map(\.0)
                    copied.skippedCount += answers.count { !$1 }
                    part = answers.filter { $1 }.map(\.0)
                }
                try await copy(part, turn + start / Self.batchCount) { attempt in
                    copied.count += attempt.byteCounts.count
                    copied.byteCount += attempt.byteCounts.reduce(0, +)
                    absent += attempt.absent
                    unread += attempt.unread
                    progress(copied.count, count)
                }
            }
            // A chunk's upload may have finished since the chunk was requested.
            let saved = try await inFiles(among: absent)
            unread += saved
            copied.absent += absent.filter { !saved.contains($0) }
            wanted = unread.sorted()
        }
        copied.lost = wanted
        copied.absent.sort()
        try archive.note(absent: copied.absent, in: &manifest)
        if copied.lost.isEmpty { try archive.noteComplete(manifest) }
        return copied
    }

    /// Whether a file refers to each chunk, or it is stored. True if that isn't known.
    private func mayExist(_ chunks: [Digest]) async throws -> [Bool] {
        var answers = try await source.areInFiles(chunks)
        for start in stride(from: 0, to: chunks.count, by: Self.readCountMax) {
            let batch = chunks[start...].prefix(Self.readCountMax)
            let read = ClientReadChunks(chunks: batch.flatMap(\.array), offset: .max)
            var found = try await source.contents(of: read, turn: 0).chunks[...]
            for place in batch.indices where found.popFirst()?.byteCount != 0 {
                answers[place] = true
            }
        }
        return answers
    }

    /// Users can announce many chunks without sending them, so this asks in batches.
    private func inFiles(among chunks: [Digest]) async throws -> Set<Digest> {
        var found: Set<Digest> = []
        for start in stride(from: 0, to: chunks.count, by: Self.checkedCountMax) {
            let batch = Array(chunks[start...].prefix(Self.checkedCountMax))
            for (chunk, isInFile) in zip(batch, try await source.areInFiles(batch)) where isInFile {
                // A batch may exhaust a shard's read budget, and then every reference counts.
                if try await source.areInFiles([chunk]) != [false] { found.insert(chunk) }
            }
        }
        return found
    }

    private func copy(_ chunks: [Digest], _ turn: Int, whenDone: (Attempt) -> Void) async throws {
        try await withThrowingTaskGroup(of: Attempt.self) { group in
            for (place, start) in stride(from: 0, to: chunks.count, by: Self.batchCount)
                .enumerated()
            {
                if place >= Self.batchCountAtOnce, let done = try await group.next() {
                    whenDone(done)
                }
                let batch = chunks[start...].prefix(Self.batchCount)
                group.addTask { try await copy(batch: batch, turn + place) }
            }
            for try await done in group { whenDone(done) }
        }
    }

    private func copy(batch: ArraySlice<Digest>, _ turn: Int) async throws -> Attempt {
        var attempt = Attempt()
        var rest = batch
        var begun: [UInt8] = []
        while let first = rest.first {
            let read = ClientReadChunks(chunks: rest.flatMap(\.array), offset: UInt32(begun.count))
            let contents = try await source.contents(of: read, turn: turn)
            guard !contents.chunks.isEmpty else {
                throw BackupError.damaged("a node returned no data for chunk \(first)")
            }
            var received: [(id: Digest, bytes: [UInt8])] = []
            for (id, content) in zip(rest, contents.chunks) {
                begun += content.data
                // The next answer has the rest of this chunk.
                if !content.data.isEmpty, begun.count < content.byteCount { break }
                if content.byteCount == 0 {
                    attempt.absent.append(id)
                } else {
                    received.append((id, begun))
                }
                rest.removeFirst()
                begun = []
            }
            let saved = try archive.store.map(received) { try save($0.bytes, as: $0.id) }
            for (chunk, isSaved) in zip(received, saved) {
                if isSaved {
                    attempt.byteCounts.append(chunk.bytes.count)
                } else {
                    attempt.unread.append(chunk.id)
                }
            }
        }
        return attempt
    }

    /// Stores a chunk. Returns false if the bytes don't match the chunk's hash.
    private func save(_ bytes: [UInt8], as id: Digest) throws -> Bool {
        guard unsafe SHA256.digest(of: bytes.span.bytes) == id else { return false }
        _ = try archive.put(bytes)
        if isVerified { try archive.readBack(id.array) }
        return true
    }
}
