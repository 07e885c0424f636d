import Backup
import Crypto
import Schema
import Synchronization
import Testing

/// Tests for what a log-only backup costs, and for what it takes on trust.
@Suite struct LogOnlyBackupTests {
    private final class Source: ChunkSource {
        /// An empty value stands for a chunk that exists and can't be read.
        let chunks = Mutex<[Digest: [UInt8]]>([:])

        func contents(of read: ClientReadChunks, turn: Int) -> ChunkContents {
            let data = chunks.withLock { $0[Digest(array: Array(read.chunks.prefix(32)))] }
            return ChunkContents(chunks: [
                ChunkContent(byteCount: data == nil ? 0 : 2, data: data ?? [])
            ])
        }

        func areInFiles(_ chunks: [Digest]) -> [Bool] { chunks.map { _ in false } }
        func pause() {}
    }

    private struct Site {
        let store = MemoryBackupStore()
        let source = Source()
        var archive: BackupArchive { BackupArchive(store) }
        var manifest = BackupManifest(
            version: FormatVersion.current, cluster: FixedBytes { _ in 1 }, time: 10, made: 10,
            groups: [
                BackupGroup(
                    group: 7, state: BackupArchiveTests.state, stateByteCount: 0, lists: [],
                    logs: [], through: 0, throughTerm: 0)
            ])

        @discardableResult
        mutating func upload(_ contents: [[UInt8]]) throws -> [Digest] {
            let ids = contents.map { SHA256.digest(of: RawSpan(_elements: $0.span)) }
            source.chunks.withLock { $0.merge(zip(ids, contents)) { $1 } }
            let list = try archive.put(ids.flatMap(\.array))
            manifest.groups[0].chunks.append(
                BackupBlob(sum: FixedBytes { list[$0] }, byteCount: UInt64(32 * ids.count)))
            return ids
        }

        @discardableResult
        mutating func backUp() async throws -> ChunkBackup.ChunkCopyResult {
            _ = try archive.next(
                of: manifest.cluster, [7], groupNext: 8, isLogOnly: !archive.isEmpty(), made: 0)
            var next = manifest
            manifest.time += 1
            let copied = try await ChunkBackup(from: source, to: archive, isVerified: true)
                .copy(for: &next)
            _ = try archive.publish(next)
            return copied
        }
    }

    @Test func `ten times the chunks and backups don't make a log-only backup cost more`()
        async throws
    {
        var costs: [Int] = []
        for count in [4, 40] as [UInt8] {
            var site = Site()
            for backup in 0..<count {
                try site.upload((0..<5).map { [backup, $0] })
                try await site.backUp()
            }
            // One of these chunks is stored already.
            try site.upload([[0, 0], [200, 0], [200, 1]])
            _ = site.store.takeCost()
            #expect(try await site.backUp().count == 2)
            try site.archive.removeSuperseded(keeping: [])
            costs.append(site.store.takeCost())
        }
        #expect(costs[1] == costs[0])
    }

    @Test func `a chunk that was lost, absent or damaged is tried again by the next backup`()
        async throws
    {
        var site = Site()
        let ids = try site.upload([[1, 1], [2, 2], [3, 3]])
        site.source.chunks.withLock { ($0[ids[0]], $0[ids[1]]) = ([], nil) }
        for _ in 0..<2 { #expect(try await site.backUp().lost == [ids[0]]) }
        site.source.chunks.withLock { $0[ids[0]] = [1, 1] }
        for _ in 0..<2 { #expect(try await site.backUp().absent == [ids[1]]) }
        site.source.chunks.withLock { $0[ids[1]] = [2, 2] }
        #expect(try await site.backUp().count == 1)
        try site.archive.setAside(ids[2].array)
        #expect(try await site.backUp().count == 1)
        #expect(try site.archive.missing(of: ids.map(\.array)).isEmpty)
    }

    @Test func `only a backup between two others of the same states is superseded`() async throws {
        var site = Site()
        for expected in [[10], [10, 11], [10, 12], [10, 13]] as [[UInt64]] {
            try await site.backUp()
            try site.archive.removeSuperseded(keeping: [])
            #expect(try site.archive.list().backups.map(\.manifest.time) == expected)
        }
        site.manifest.groups[0].state.time += 1
        for expected in [[10, 13, 14], [10, 13, 14, 15]] as [[UInt64]] {
            try await site.backUp()
            try site.archive.removeSuperseded(keeping: [])
            #expect(try site.archive.list().backups.map(\.manifest.time) == expected)
        }
    }

    @Test func `a backup that is listed and not found stops a sweep, and is never passed over`()
        async throws
    {
        var site = Site()
        try await site.backUp()
        _ = try site.archive.put([9])
        let name = BackupTime.name(of: 99)
        site.store.ghosts.withLock { $0 = ["backups/\(name)"] }
        #expect(try site.archive.sweep() == (0, [name]))
        #expect(throws: BackupError.self) { try site.archive.newest() }
    }
}
