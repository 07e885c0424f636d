import Assembly
import Backup
import Foundation  // Files and folders.
import KeyValue
import Platform
import Raft
import Replication
import Schema
import TestSupport
import Testing

/// Replicas and restores diverge if a build gives an old log another meaning.
@Suite struct FrozenFormatTests {
    private static let frozen = "\(checkout)/Tests/EndToEnd/formats/frozen"

    @Test(arguments: try FileManager.default.contentsOfDirectory(atPath: frozen))
    func `a frozen log leads to the same rows as in the build that wrote it`(version: String)
        async throws
    {
        let archive = BackupArchive(
            FolderBackupStore(try OSFileSystem(root: "\(Self.frozen)/\(version)/backups")))
        let manifest = try #require(archive.list().backups.last).manifest
        try await withFolder { folder in
            let lane = try EventLoop(name: "restore", mayBlock: true)
            defer { lane.stop() }
            let applier = ClusterRestore.applier(
                on: MemoryStore(on: InMemoryDisk()), try OSFileSystem(root: folder), lane)
            var digests = ""
            for group in manifest.groups {
                try await archive.restore(group, at: manifest.time, into: applier)
                let (index, digest) = try #require(await applier.digest(of: group.group))
                let bytes = Data(digest.bytes.array).base64EncodedString()
                digests += "group \(group.group), entry \(index.rawValue): \(bytes)\n"
            }
            let path = "\(Self.frozen)/\(version)/digests.txt"
            let known = try? String(contentsOfFile: path, encoding: .utf8)
            if known == nil { try digests.write(toFile: path, atomically: true, encoding: .utf8) }
            #expect(digests == known, "raise the format version, or commit the new digests.txt")
        }
    }
}
