import Backup
import Crypto
import Schema
import Synchronization
import Testing

/// Tests for how a backup reports chunks that it can't get.
@Suite struct ChunkBackupTests {
    private static let content: [UInt8] = [1, 2, 3]
    private static let id = unsafe SHA256.digest(of: content.span.bytes)
    private static let whole = ChunkContent(byteCount: 3, data: content)
    private static let unreadable = ChunkContent(byteCount: 3, data: [])
    private static let none = ChunkContent(byteCount: 0, data: [])

    /// Gives its answers in turn, and repeats the last one.
    private final class Source: ChunkSource {
        private let answers: Mutex<[ChunkContent]>
        private let isInFile: Bool

        init(_ answers: [ChunkContent], isInFile: Bool) {
            self.answers = Mutex(answers)
            self.isInFile = isInFile
        }

        func contents(of read: ClientReadChunks, turn: Int) -> ChunkContents {
            ChunkContents(chunks: [answers.withLock { $0.count > 1 ? $0.removeFirst() : $0[0] }])
        }

        func areInFiles(_ chunks: [Digest]) -> [Bool] { chunks.map { _ in isInFile } }
        func pause() {}
    }

    /// Has no chunk, and no file. Like a shard's read budget, a batch ends with a false positive.
    private final class EmptySource: ChunkSource {
        let queryCount = Atomic(0)

        func contents(of read: ClientReadChunks, turn: Int) -> ChunkContents {
            ChunkContents(
                chunks: Array(repeating: ChunkBackupTests.none, count: read.chunks.count / 32))
        }

        func areInFiles(_ chunks: [Digest]) -> [Bool] {
            queryCount.add(1, ordering: .relaxed)
            return chunks.map { chunks.count > 1 && $0 == chunks.last }
        }

        func pause() {}
    }

    private enum Fate { case copied, absent, lost }

    private func fate(_ answers: ChunkContent..., isInFile: Bool) async throws -> Fate {
        let vault = BackupArchiveTests.BackupFixture()
        var manifest = try vault.archive.manifest(vault.make(10, log: []))
        let list = try vault.archive.put(Self.id.array)
        manifest.groups[0].chunks = [BackupBlob(sum: FixedBytes { list[$0] }, byteCount: 32)]
        let source = Source(answers, isInFile: isInFile)
        let copied = try await ChunkBackup(from: source, to: vault.archive, isVerified: true)
            .copy(for: &manifest)
        if try vault.archive.absentChunks(of: manifest) == [Self.id] { return .absent }
        if copied.lost == [Self.id] { return .lost }
        #expect(try vault.archive.blob(Self.id.array) == Self.content)
        return .copied
    }

    @Test func `only a chunk that neither a node nor a file has is left out silently`() async throws
    {
        #expect(try await fate(Self.none, isInFile: false) == .absent)
        #expect(try await fate(Self.none, isInFile: true) == .lost)
    }

    @Test func `an unreadable chunk is lost, although its file was deleted after the cut`()
        async throws
    {
        #expect(try await fate(Self.unreadable, isInFile: false) == .lost)
        #expect(try await fate(Self.unreadable, Self.whole, isInFile: false) == .copied)
    }

    @Test func `an upload that finishes during the backup isn't reported as a loss`() async throws {
        #expect(try await fate(Self.none, Self.whole, isInFile: true) == .copied)
    }

    @Test func `chunks that were announced and never sent are checked in batches`() async throws {
        let fixture = BackupArchiveTests.BackupFixture()
        var manifest = try fixture.archive.manifest(fixture.make(10, log: []))
        let ids = (0..<2_000).map { n in
            Digest(bytes: .init { UInt8(truncatingIfNeeded: n >> ($0 * 8)) })
        }
        let list = try fixture.archive.put(ids.flatMap(\.array))
        manifest.groups[0].chunks = [BackupBlob(sum: FixedBytes { list[$0] }, byteCount: 64_000)]
        let source = EmptySource()
        let copied = try await ChunkBackup(from: source, to: fixture.archive, isVerified: true)
            .copy(for: &manifest)
        let queryCount = source.queryCount.load(ordering: .relaxed)
        #expect(copied.absent == ids.sorted() && copied.lost.isEmpty && queryCount == 4)
    }
}
