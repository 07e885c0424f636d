import Backup
import Crypto
import Schema
import Synchronization
import Testing
import World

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

    /// Has one chunk. Either a file refers to it, or it has enough replicas.
    private final class CountingSource: ChunkSource {
        let searchedCount = Atomic(0)
        let isInFile: Bool

        init(isInFile: Bool) { self.isInFile = isInFile }

        func contents(of read: ClientReadChunks, turn: Int) -> ChunkContents {
            guard read.offset != .max else {
                let areStored = stride(from: 0, to: read.chunks.count, by: 32).map {
                    !isInFile && read.chunks[$0...].starts(with: ChunkBackupTests.id.array)
                }
                return ChunkContents(
                    chunks: areStored.map { ChunkContent(byteCount: $0 ? 1 : 0, data: []) })
            }
            searchedCount.add(1, ordering: .relaxed)
            let isThere = read.chunks.starts(with: ChunkBackupTests.id.array)
            return ChunkContents(chunks: [isThere ? ChunkBackupTests.whole : ChunkBackupTests.none])
        }

        func areInFiles(_ chunks: [Digest]) -> [Bool] {
            chunks.map { isInFile && $0 == ChunkBackupTests.id }
        }
        func pause() {}
    }

    @Test(arguments: [true, false])
    func `a backup stops searching for chunks that were never sent, but copies all files`(
        isInFile: Bool
    )
        async throws
    {
        let fixture = BackupArchiveTests.BackupFixture()
        var manifest = try fixture.archive.manifest(fixture.make(10, log: []))
        // All of these sort before the file's chunk.
        let ids = (0..<5_000).map { n in
            Digest(bytes: .init { $0 < 30 ? 0 : UInt8(truncatingIfNeeded: n >> (($0 - 30) * 8)) })
        }
        let list = try fixture.archive.put((ids + [Self.id]).flatMap(\.array))
        manifest.groups[0].chunks = [BackupBlob(sum: FixedBytes { list[$0] }, byteCount: 160_032)]
        let source = CountingSource(isInFile: isInFile)
        var backup = ChunkBackup(from: source, to: fixture.archive, isVerified: true)
        backup.searchedAbsentCountMax = 1_000
        let copied = try await backup.copy(for: &manifest)
        let searchedCount = source.searchedCount.load(ordering: .relaxed)
        #expect(copied.skippedCount == 5_000 - 1_024)
        #expect(searchedCount == 1_025 && copied.absent == ids.sorted() && copied.lost.isEmpty)
        #expect(try fixture.archive.blob(Self.id.array) == Self.content)
    }

    /// Stands for a store whose listing of blobs wouldn't fit into memory.
    private struct EndlessStore: BackupStore {
        let store = MemoryBackupStore()

        func names(in folder: String) -> [String] {
            #expect(folder != BackupArchive.blobs)
            return store.names(in: folder)
        }

        func forEachName(in folder: String, _ body: (String) -> Void) {
            for name in store.names(in: folder) { body(name) }
        }

        func read(_ name: String) throws(FileError) -> [UInt8] { try store.read(name) }
        func write(_ name: String, _ bytes: [UInt8]) {
            store.objects.withLock { $0[name] = bytes }
        }
        func rename(_ name: String, to other: String) {}
        func remove(_ name: String) { store.objects.withLock { $0[name] = nil } }
        func sync() {}
        func sweep() {}
    }

    @Test func `neither a backup nor a sweep keeps the whole listing of blobs`() async throws {
        let archive = BackupArchive(EndlessStore())
        var manifest = BackupManifest(
            version: FormatVersion.current, cluster: FixedBytes { _ in 1 }, time: 10, made: 10,
            groups: [])
        _ = try await ChunkBackup(from: EmptySource(), to: archive, isVerified: true)
            .copy(for: &manifest)
        _ = try archive.put(Self.content)
        #expect(try archive.sums { $0 != Self.id }.isEmpty)
        #expect(try archive.sweep().count == 1)
    }
}
