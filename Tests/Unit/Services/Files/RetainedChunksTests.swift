import APIModel
import Administration
import Crypto
import Files
import Identity
import Schema
import StorageMachines
import Testing
import VirtualWorld
import World

/// Legal holds and rewinds against the real garbage collector. Anna's drive is protected. Ben does
/// the same to his drive and loses his chunks, which shows that the collector has run.
@Suite struct RetainedChunksTests {
    private typealias Sample = VirtualFiles.Sample

    /// Long enough for storage nodes to find, condemn, delete and purge an unreferenced chunk.
    private static let collectionTime = Duration.seconds(60)
    private static let paths = [["overwritten"], ["deleted"], ["folder", "trashed"]]

    private let node: VirtualFiles
    private let storage: StorageMachines

    init() throws {
        node = try VirtualFiles(hasStorage: true)
        storage = try #require(node.storage)
        for name in ["root", "anna", "ben"] { _ = try node.addUser(name) }
    }

    private var storedChunks: Set<Digest> { Set(storage.inventory().values.joined()) }

    private func setRewindTime(seconds: UInt64) throws {
        let value = SettingValue(number: seconds * 1_000_000_000)
        try node.command(.putSetting(PutSetting(name: "rewind.time", value: value)))
    }

    /// Saves the files at `paths`, destroys each in another way, and returns their versions.
    private func saveAndDestroy(chunkCount: Int, for user: Caller) throws
        -> (samples: [Sample], intactAt: WallTime)
    {
        let folder = try node.run {
            try await $0.createFolder("folder", in: .root(of: user.drive), for: user).id
        }
        let samples = try Self.paths.map { try node.save($0, chunkCount: chunkCount, for: user) }
        node.simulator.run(for: .seconds(1))
        let intactAt = node.now
        node.simulator.run(for: .seconds(1))
        try node.run {
            let first = samples[0].content
            _ = try await $0.uploads.upload(
                UploadRequest(.file(first.id)), from: InMemoryByteSource([1]), for: user)
            try await $0.deleteVersion(first.version, of: first.id, for: user)
            try await $0.delete(samples[1].content.id, for: user)
            try await $0.trash(folder, for: user)
            try await $0.emptyTrash(for: user)
        }
        node.simulator.run(for: .seconds(1))
        return (samples, intactAt)
    }

    /// Runs the collector, after which each node must have exactly the `kept` chunks.
    private func collect(keeping kept: Set<Digest>, purging purged: [Sample], of user: Caller) {
        node.simulator.run(for: Self.collectionTime)
        #expect(storage.inventory() == [1: kept, 2: kept, 3: kept])
        #expect(storage.reports().values.map(\.deletedCount) == [0, 0, 0])
        // A read would restore a chunk that was deleted, but not purged.
        for sample in purged {
            #expect(node.refusal { try await $0.downloadAll(sample.content, for: user) } != nil)
        }
        #expect(storage.flaw == nil)
    }

    /// A version lists two chunks itself, and needs a manifest for ten.
    @Test(arguments: [2, 10])
    func `a held drive keeps its chunks until the hold is released`(chunkCount: Int) throws {
        try setRewindTime(seconds: 5)
        let account = try node.addUser("ada").account.rawValue
        try node.command(.updateAccount(UpdateAccount(account: account, isAuditor: true)))
        let (ada, anna, ben) = try (node.logIn("ada"), node.logIn("anna"), node.logIn("ben"))
        let authenticator = try #require(node.authenticator)

        let administration = Administration(authenticator) { _, _ in nil }
        let auditor = try node.run { _ in
            try await administration.perform(
                API.AddHold { ($0.caseName, $0.name) = ("case", "anna") }, for: ada)
            return try await authenticator.auditor(of: anna.account, in: "case", ada)
        }
        let held = try saveAndDestroy(chunkCount: chunkCount, for: anna).samples
        let heldChunks = storedChunks
        let unheld = try saveAndDestroy(chunkCount: chunkCount, for: ben).samples
        #expect(heldChunks.count == 3 * chunkCount && storedChunks.count == 6 * chunkCount)
        let now = node.now.stored
        try node.send(SetRetention(drive: anna.drive.rawValue, purged: now, evicted: now))

        collect(keeping: heldChunks, purging: unheld, of: ben)
        for sample in held {
            let bytes = try node.run {
                let content = try await $0.content(
                    of: sample.content.id, version: sample.content.version, for: auditor)
                return try await $0.downloadAll(content, for: auditor)
            }
            #expect(bytes == sample.bytes)
        }

        try node.run { _ in
            _ = try await administration.perform(
                API.ReleaseHold { ($0.caseName, $0.account) = ("case", "\(anna.account)") },
                for: ada)
        }
        collect(keeping: [], purging: held, of: anna)
    }

    @Test(arguments: [2, 10])
    func `a rewind restores deleted files after garbage collection`(chunkCount: Int) throws {
        try setRewindTime(seconds: 100)
        let (anna, ben) = try (node.logIn("anna"), node.logIn("ben"))
        let (retained, intactAt) = try saveAndDestroy(chunkCount: chunkCount, for: anna)
        let retainedChunks = storedChunks
        let purged = try saveAndDestroy(chunkCount: chunkCount, for: ben).samples
        #expect(retainedChunks.count == 3 * chunkCount && storedChunks.count == 6 * chunkCount)
        try node.send(SetRetention(drive: ben.drive.rawValue, purged: node.now.stored))
        // This file is newer than the rewind's target, so it stays deleted and expires.
        let expiring = try node.save(["later"], chunkCount: chunkCount, for: anna)
        try node.run { try await $0.delete(expiring.content.id, for: anna) }

        collect(keeping: retainedChunks.union(expiring.chunks), purging: purged, of: ben)
        let root = ItemID.root(of: anna.drive)
        let rewind = try node.run { try await $0.rewind(root, to: intactAt, for: anna) }
        node.simulator.run(for: .seconds(40))
        let result = try node.run { try await $0.rewindStatus(rewind.id, of: root, for: anna) }
        #expect(result.state == .done && result.skippedCount == 0)

        collect(keeping: retainedChunks, purging: [expiring], of: anna)
        for (path, sample) in zip(Self.paths, retained) {
            let bytes = try node.run {
                try await $0.downloadAll($0.content(of: root, path: path, for: anna), for: anna)
            }
            #expect(bytes == sample.bytes)
        }
    }
}
