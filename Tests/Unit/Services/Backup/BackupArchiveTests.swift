import Backup
import Schema
import Synchronization
import Testing
import VirtualWorld
import World

/// Tests for backups on a failing disk.
@Suite struct BackupArchiveTests {
    static let state = AppliedState(
        start: LogStart(
            index: 0, term: 0,
            membership: GroupMembership(epoch: 0, leavesJointByItself: false), membershipIndex: 0),
        time: 5, digest: FixedBytes { _ in 0 })

    /// A machine with backups on its disk, used on the test's thread.
    final class BackupFixture {
        let machine: Machine
        let archive: BackupArchive

        init() {
            machine = Machine(name: "vault", simulator: Simulator(seed: 1))
            machine.boot { _ in }
            archive = BackupArchive(FolderBackupStore(machine.disk))
        }

        /// Creates a backup of one group, with an empty state as of `index` and a log of these
        /// entries.
        func make(
            _ time: UInt64, log entries: [[UInt8]], from index: UInt64 = 0, isFallback: Bool = false
        ) throws -> String {
            var state = BackupArchiveTests.state
            state.start.index = index
            let log = BackupLog(
                group: 7, first: index + 1,
                entries: entries.map { LogEntry(term: 1, kind: .command, payload: $0) })
            let bytes = try log.encoded()
            let sum = try archive.put(bytes)
            return try archive.publish(
                BackupManifest(
                    version: FormatVersion.current, cluster: FixedBytes { _ in 1 }, time: time,
                    made: time,
                    groups: [
                        BackupGroup(
                            group: 7, state: state, stateByteCount: 0, lists: [],
                            logs: [
                                BackupBlob(
                                    sum: FixedBytes { sum[$0] }, byteCount: UInt64(bytes.count))
                            ],
                            through: index + UInt64(entries.count), throughTerm: 1)
                    ]), isFallback: isFallback)
        }

        func crash() {
            machine.crash()
            machine.boot { _ in }
        }

        /// The names in a folder of the disk, including those in its two-letter subfolders.
        func files(_ folder: String) throws -> [String] {
            try machine.disk.list(folder).flatMap { name in
                name.utf8.count == 2
                    ? try machine.disk.list("\(folder)/\(name)").map { "\(name)/\($0)" } : [name]
            }
        }
    }

    @Test func `a published backup survives a power loss, and reads back intact`() throws {
        let vault = BackupFixture()
        let name = try vault.make(10, log: [[1], [2, 3]])
        vault.crash()
        #expect(try vault.archive.list().backups.map(\.name) == [name])
        let verdict = try vault.archive.verify(name)
        #expect(verdict.findings == [] && verdict.blobCount == 1)
    }

    @Test func `a damaged blob is reported, set aside, and stored again next time`() throws {
        let vault = BackupFixture()
        let name = try vault.make(10, log: [[1]])
        vault.machine.disk.rot(in: "blobs")
        let findings = try vault.archive.verify(name, settingAside: true).findings
        #expect(findings.count == 1 && findings[0].group == 7)
        #expect(findings.first?.reason.hasPrefix("blob ") == true)
        #expect(
            try vault.archive.verify(name).findings.first?.reason.hasSuffix("is missing") == true)
        // The damaged blob is kept while a backup needs it and there is no good copy.
        _ = try vault.archive.sweep()
        #expect(try vault.files("blobs").map { $0.hasSuffix(".damaged") } == [true])
        let again = try vault.make(11, log: [[1]])
        #expect(try vault.archive.verify(again).findings == [])
        #expect(try vault.archive.verify(name).findings == [])
        _ = try vault.archive.sweep()
        #expect(try vault.files("blobs").map { $0.hasSuffix(".damaged") } == [false])
    }

    @Test func `a promotion's mark survives a power loss, and fences only its own cluster`() throws
    {
        let vault = BackupFixture()
        let (cluster, other) = (FixedBytes<16> { _ in 1 }, FixedBytes<16> { _ in 2 })
        try vault.archive.markPromoted(cluster, at: 7_000_000_000)
        vault.crash()
        // A repeated promotion keeps the first time.
        try vault.archive.markPromoted(cluster, at: 9_000_000_000)
        let reason = try #require(try vault.archive.promotion(of: cluster)).reason
        #expect(reason.split(separator: " ").contains("1970-01-01T00:00:07Z,"))
        #expect(try vault.archive.promotion(of: other) == nil)
        try vault.archive.removePromotion(of: cluster)
        vault.crash()
        #expect(try vault.archive.promotion(of: cluster) == nil)
    }

    @Test func `a mirror keeps its last backup through a power loss, and copies only new blobs`()
        throws
    {
        let (vault, site) = (BackupFixture(), BackupFixture())
        var mirror = BackupMirror(site.archive)
        let first = try vault.archive.manifest(vault.make(10, log: [[1]]))
        try mirror.fetch(first, from: vault.archive)
        #expect(try mirror.commit(first))

        // The archive isn't asked again for what the mirror has.
        var same = first
        same.time = 11
        try mirror.fetch(same, from: BackupFixture().archive)
        #expect(try !mirror.commit(same))

        let next = try vault.archive.manifest(vault.make(12, log: [[2]], from: 1))
        try mirror.fetch(next, from: vault.archive)
        site.crash()
        mirror = BackupMirror(site.archive)
        #expect(try mirror.committed() == same)
        #expect(try site.archive.verify(BackupTime.name(of: 11)).findings == [])

        try mirror.fetch(next, from: vault.archive)
        #expect(try mirror.commit(next))
        try mirror.sweep()
        #expect(try site.archive.list().backups.map(\.manifest) == [next])
        #expect(try site.files("blobs").count == 1)
    }

    /// A store whose first read of each object returns damaged data.
    private final class FlakyReadStore: BackupStore {
        private let store: FolderBackupStore
        private let readNames = Mutex<Set<String>>([])

        init(_ store: FolderBackupStore) {
            self.store = store
        }

        func read(_ name: String) throws(FileError) -> [UInt8] {
            var bytes = try store.read(name)
            if readNames.withLock({ $0.insert(name).inserted }) { bytes[0] ^= 1 }
            return bytes
        }

        func names(in folder: String) throws(FileError) -> [String] { try store.names(in: folder) }
        func write(_ name: String, _ bytes: [UInt8]) throws(FileError) {
            try store.write(name, bytes)
        }
        func rename(_ name: String, to other: String) throws(FileError) {
            try store.rename(name, to: other)
        }
        func remove(_ name: String) throws(FileError) { try store.remove(name) }
        func sync() throws(FileError) { try store.sync() }
        func sweep() throws(FileError) { try store.sweep() }
    }

    @Test func `a single bad read does not count as damage`() throws {
        let vault = BackupFixture()
        let name = try vault.make(10, log: [[1]])
        let archive = BackupArchive(FlakyReadStore(FolderBackupStore(vault.machine.disk)))
        #expect(try archive.verify(name, settingAside: true).findings == [])
        #expect(try vault.files("blobs").map { $0.hasSuffix(".damaged") } == [false])
    }

    @Test func `a log-only backup does not continue a backup with a missing blob`() throws {
        let vault = BackupFixture()
        let name = try vault.make(10, log: [[1]])
        let cluster = FixedBytes<16> { _ in 1 }
        _ = try vault.archive.next(of: cluster, [7], groupNext: 8, isLogOnly: true, made: 11)
        vault.machine.disk.rot(in: "blobs")
        _ = try vault.archive.verify(name, settingAside: true)
        #expect(throws: BackupRun.Failure.needsStates(group: 7)) {
            try vault.archive.next(of: cluster, [7], groupNext: 8, isLogOnly: true, made: 11)
        }
        _ = try vault.archive.next(of: cluster, [7], groupNext: 8, isLogOnly: false, made: 11)
    }

    @Test func `pruning keeps the first and last backup of each of the newest states`() throws {
        let vault = BackupFixture()
        var names: [String] = []
        for state in 0..<3 as Range<UInt64> {
            for minute in 1...4 as ClosedRange<UInt64> {
                names.append(
                    try vault.make(
                        100 * (state + 1) + minute,
                        log: (0..<minute).map { [UInt8($0)] }, from: 50 * state))
            }
        }
        #expect(try vault.archive.keep(4) == [1, 2, 5, 6, 9, 10].map { names[$0] })
        #expect(try vault.archive.keep(2) == [0, 3].map { names[$0] })
        #expect(try vault.archive.keep(2) == [])
        #expect(try vault.archive.list().backups.map(\.name) == [4, 7, 8, 11].map { names[$0] })
        _ = try vault.archive.sweep()
        for name in [4, 7, 8, 11] { #expect(try vault.archive.verify(names[name]).findings == []) }
        // This time lies between two backups that were both removed.
        #expect(try vault.archive.backup(for: 202).name == names[7])
    }

    @Test func `full backups in place of log-only ones don't push older backups out`() throws {
        let vault = BackupFixture()
        let names = try (0..<7 as Range<UInt64>).map {
            try vault.make(100 + $0, log: [[1]], from: 50 * $0, isFallback: $0 != 0 && $0 != 3)
        }
        #expect(try vault.archive.newest().name == names[6])
        #expect(try vault.archive.keep(3) == [])
        #expect(try vault.archive.keep(2) == [])
        #expect(try vault.archive.keep(1) == Array(names[..<3]))
        #expect(try vault.archive.verify(names[6]).findings == [])
    }

    @Test func `a damaged manifest is listed as damaged, and then nothing is swept`() throws {
        let vault = BackupFixture()
        let name = try vault.make(10, log: [[1]])
        _ = try vault.archive.put([9, 9, 9])
        vault.machine.disk.rot(in: "backups")
        #expect(try vault.archive.list().backups.isEmpty)
        #expect(try vault.archive.list().damaged == [name])
        let swept = try vault.archive.sweep()
        #expect(swept.count == 0 && swept.damaged == [name])
        #expect(try vault.files("blobs").count == 2)
    }

    @Test func `a damaged manifest can be removed, and is never passed over for an older one`()
        throws
    {
        let vault = BackupFixture()
        let name = try vault.make(10, log: [[1]])
        vault.machine.disk.rot(in: "backups")
        let error = #expect(throws: BackupError.self) { try vault.archive.newest() }
        #expect("\(error, default: "")".contains("the newest backup, \(name), is damaged"))
        let later = try vault.make(11, log: [[2]])
        #expect(try vault.archive.newest().name == later)
        try vault.archive.remove(name)
        #expect(try vault.archive.sweep().count == 1)
        #expect(try vault.archive.list().damaged == [])
        #expect(throws: BackupError.self) { try vault.archive.remove(name) }
        #expect(throws: BackupError.self) { try vault.archive.remove("../blobs") }
    }

    @Test func `a full disk ends a backup with an error, and leaves earlier ones alone`() throws {
        let vault = BackupFixture()
        let name = try vault.make(10, log: [[1]])
        vault.machine.disk.settings.byteCountMax = 0
        let error = #expect(throws: BackupError.self) { try vault.make(11, log: [[2]]) }
        #expect("\(error, default: "")".contains("free space"))
        vault.machine.disk.settings.byteCountMax = 1 << 20
        #expect(try vault.archive.verify(name).findings == [])
        #expect(try vault.archive.list().backups.count == 1)
        #expect(try vault.files("blobs").count == 1)
    }

    @Test func `unreferenced blobs and half-written files are swept`() throws {
        let vault = BackupFixture()
        let first = try vault.make(10, log: [[1]])
        let second = try vault.make(11, log: [[2]])
        _ = try vault.archive.put([9, 9, 9])
        _ = try vault.machine.disk.open("backups/late.part", OpenMode(.createIfMissing))
        try vault.archive.remove(first)
        #expect(try vault.archive.sweep().count == 2)
        #expect(try vault.files("backups") == [second])
        #expect(try vault.files("blobs").count == 1)
        #expect(try vault.archive.verify(second).findings == [])
    }

    @Test func `a time is found in the first backup that covers it`() throws {
        let vault = BackupFixture()
        let first = try vault.make(10, log: [[1]])
        let second = try vault.make(20, log: [[1], [2]])
        #expect(try vault.archive.backup(for: 5).name == first)
        #expect(try vault.archive.backup(for: 11).name == second)
        #expect(throws: BackupError.self) { try vault.archive.backup(for: 4) }
        #expect(throws: BackupError.self) { try vault.archive.backup(for: 21) }
        // A time in whole seconds selects the latest moment in that second that a backup covers.
        let latest = try vault.archive.backup(forSecond: 0)
        #expect(latest.0.name == second && latest.time == 20)
        #expect(throws: BackupError.self) { try vault.archive.backup(forSecond: 1_000_000_000) }
    }
}
