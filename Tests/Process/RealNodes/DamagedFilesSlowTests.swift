import Foundation
import RealNodes
import TestSupport
import Testing

/// Starts a node on files that a user or a disk has damaged, with a real file system and a real
/// RocksDB. The two other nodes of its cluster keep writing.
///
/// There are two valid outcomes. The node reports the damage, repairs itself, and votes again with
/// all acknowledged data. Or it refuses to start, says why and what to do, and changes nothing.
/// Each start is done twice, to check that the first start makes nothing worse.
@Suite(.serialized) struct DamagedFilesSlowTests {
    @Test func `a node whose journal is damaged reports it and recovers`() throws {
        try ThreeNodeCluster.run { try $0.heals(Self.journalDamages) }
    }

    @Test func `a node whose store is damaged reports it and recovers`() throws {
        try ThreeNodeCluster.run { try $0.heals(Self.storeDamages) }
    }

    @Test func `a node refuses to start on files that it can't use, and leaves them alone`() throws
    {
        try ThreeNodeCluster.run { try $0.refuses(Self.refusals) }
    }

    /// A way to damage the node's folder, and the text that the node's report must contain; nil if
    /// the damage loses nothing.
    struct Damage: Sendable {
        let name: String
        let says: String?
        let act: @Sendable (NodeFolder) throws -> Void

        init(
            _ name: String, says: String?, _ act: @escaping @Sendable (NodeFolder) throws -> Void
        ) {
            self.name = name
            self.says = says
            self.act = act
        }
    }

    static let journalDamages = [
        Damage("the oldest segment cut in the middle", says: "instead of") {
            try $0.change($0.segments.first) { $0.removeLast($0.count / 2) }
        },
        Damage("the newest segment cut behind its header", says: "instead of") {
            try $0.change($0.segments.last) { $0.removeLast($0.count - 4096) }
        },
        Damage("the newest segment cut in what was written last", says: "instead of") {
            try $0.change($0.segments.last) { $0.removeLast($0.count - ($0.end - 700)) }
        },
        Damage("the oldest segment zeroed", says: "the header is damaged") {
            try $0.change($0.segments.first) { $0 = Data(count: $0.count) }
        },
        Damage("the newest segment zeroed", says: "the header is damaged") {
            try $0.change($0.segments.last) { $0 = Data(count: $0.count) }
        },
        // Avoid the newest segment: with little data after them, zeroed blocks there look like a
        // torn tail.
        Damage("blocks zeroed in the middle of a segment", says: "damaged sectors") {
            try $0.change($0.segments.dropLast().last) { bytes in
                let start = bytes.end / 2 / 4096 * 4096
                bytes.replaceSubrange(start..<start + 8192, with: Data(count: 8192))
            }
        },
        Damage("a bit flipped in a segment's header", says: "the header is damaged") {
            try $0.change($0.segments.last) { $0[20] ^= 1 }
        },
        Damage("a bit flipped in the head of a sector", says: "damaged sectors") {
            try $0.change($0.segments.last) { $0[8192 + 5] ^= 1 }
        },
        Damage("a bit flipped in the payload of a sector", says: "damaged sectors") {
            try $0.change($0.segments.last) { $0[8192 + 100] ^= 1 }
        },
        Damage("a bit flipped in the last record", says: "damaged sectors") {
            try $0.change($0.segments.last) { $0[$0.end - 4096 + 30] ^= 1 }
        },
        Damage("the oldest segment emptied", says: "is empty") {
            try $0.change($0.segments.first) { $0 = Data() }
        },
        Damage("the newest segment emptied", says: "is empty") {
            try $0.change($0.segments.last) { $0 = Data() }
        },
        Damage("all segments emptied", says: "has lost this node's votes") {
            for segment in try $0.segments { try $0.change(segment) { $0 = Data() } }
        },
        Damage("a segment missing in the middle", says: "are missing") {
            try $0.remove($0.segments[1])
        },
        Damage("the newest segment missing", says: "was rolled back") {
            try $0.remove($0.segments.last)
        },
        Damage("what was written last zeroed", says: "was rolled back") {
            try $0.change($0.segments.last) { bytes in
                let start = 4096
                bytes.replaceSubrange(start..<bytes.count, with: Data(count: bytes.count - start))
            }
        },
        Damage("spares zeroed", says: "was not usable as a spare") { folder in
            for spare in try folder.names("journal") where spare.contains("spare") {
                try folder.change(spare) { $0 = Data(count: $0.count) }
            }
        },
        Damage("a file that does not belong there", says: "does not belong here") {
            try $0.add("journal/notes.txt")
        },
        Damage("the identity file emptied", says: "rewritten") {
            try $0.remove("journal/notes.txt")
            try $0.change("identity") { $0 = Data() }
        },
        Damage("a bit flipped in the identity file", says: "rewritten") {
            try $0.change("identity") { $0[30] ^= 4 }
        },
        Damage("the identity file missing", says: "rewritten") {
            try $0.remove("identity")
        },
        Damage("invalid snapshot files", says: nil) {
            try $0.add("snapshots/7-900000000-1.incoming")
            try $0.add("snapshots/7-900000000-2.built")
            try $0.add("snapshots/notes.txt")
        },
    ]

    static let storeDamages = [
        Damage("CURRENT missing", says: "CURRENT file is missing") {
            try $0.remove("state/CURRENT")
        },
        Damage("CURRENT of garbage", says: "it was moved to state-damaged") {
            try $0.change("state/CURRENT") { $0 = Data("garbage".utf8) }
        },
        Damage("CURRENT emptied", says: "it was moved to state-damaged") {
            try $0.change("state/CURRENT") { $0 = Data() }
        },
        Damage("the manifest cut", says: "it was moved to state-damaged") { folder in
            for manifest in try folder.names("state") where manifest.contains("MANIFEST") {
                try folder.change(manifest) { $0.removeLast($0.count - 40) }
            }
        },
        Damage("the manifest missing", says: "it was moved to state-damaged") { folder in
            for manifest in try folder.names("state") where manifest.contains("MANIFEST") {
                try folder.remove(manifest)
            }
        },
        Damage("tables missing", says: "damaged") { folder in
            for table in try folder.tables { try folder.remove(table) }
        },
        Damage("tables emptied", says: "damaged") { folder in
            for table in try folder.tables { try folder.change(table) { $0 = Data() } }
        },
        Damage("a bit flipped in the tables", says: "damaged") { folder in
            // A table that was being written when the node was killed may be empty.
            for table in try folder.tables {
                try folder.change(table) { if $0.count > 60 { $0[60] ^= 1 } }
            }
        },
        Damage("tables zeroed", says: "damaged") { folder in
            for table in try folder.tables {
                try folder.change(table) { $0 = Data(count: $0.count) }
            }
        },
        Damage("the whole store missing", says: "folder was missing") { try $0.remove("state") },
    ]

    static let refusals = [
        Damage("two segments swapped", says: "under the wrong name; restore the original") {
            let (first, second) = ($0.url(try $0.segments[0]), $0.url(try $0.segments[1]))
            let third = $0.url("journal/third")
            try FileManager.default.moveItem(at: first, to: third)
            try FileManager.default.moveItem(at: second, to: first)
            try FileManager.default.moveItem(at: third, to: second)
        },
        Damage("a segment of another node", says: "return the files to the node") {
            let other = $0.neighbour
            let segment = try other.segments[0]
            let bytes = try Data(contentsOf: other.url(segment))
            try bytes.write(to: $0.url(try $0.segments[0]))
        },
        Damage("a segment twice", says: "have the same segment number") {
            let segment = try $0.segments[0]
            try FileManager.default.copyItem(
                at: $0.url(segment), to: $0.url(segment.dropLast(16) + "000000ff.journal"))
        },
        Damage("a segment of a newer format", says: "has format version 2, and this program") {
            try $0.change($0.segments.last) { bytes in
                bytes[8] = 2
                bytes.replaceSubrange(40..<44, with: crc32c(bytes[0..<40]))
            }
        },
        Damage("no segment at all", says: "there is no journal in journal; if this node had one") {
            for segment in try $0.segments { try $0.remove(segment) }
        },
        Damage("a folder of a newer format", says: "start the newer release that wrote it") {
            try $0.change("identity") { bytes in
                bytes[8] = 2
                bytes.replaceSubrange(64..<68, with: crc32c(bytes[0..<64]))
            }
        },
        Damage("another node's folder", says: "belongs to node 1 (see its file `identity`") {
            let bytes = try Data(contentsOf: $0.neighbour.url("identity"))
            try bytes.write(to: $0.url("identity"))
        },
        Damage("a folder from before the disk was replaced", says: "is not the one it last used") {
            try $0.change("identity") { bytes in
                bytes[40] ^= 1
                bytes.replaceSubrange(64..<68, with: crc32c(bytes[0..<64]))
            }
        },
        Damage("no permission to a segment", says: "user that runs cairn must own") {
            try $0.forbid($0.segments.last)
        },
        Damage("no permission to the journal", says: "user that runs cairn must own") {
            try $0.forbid("journal")
        },
        Damage("no permission to the snapshots", says: "user that runs cairn must own") {
            try $0.forbid("snapshots")
        },
        Damage("no permission to the store", says: "Permission denied") { try $0.forbid("state") },
        Damage("no permission to the tables", says: "Permission denied") {
            for table in try $0.tables { try $0.forbid(table) }
        },
        Damage("no permission to CURRENT", says: "Permission denied") {
            try $0.forbid("state/CURRENT")
        },
        Damage("no permission to the identity", says: "user that runs cairn must own") {
            try $0.forbid("identity")
        },
    ]

    @Test func `a node whose store another process has open refuses to start`() throws {
        try ThreeNodeCluster.run { trio in
            let folder = trio.stop()
            let descriptor = unsafe open(folder.url("state/LOCK").path, O_RDWR)
            defer { close(descriptor) }
            var lock = flock()
            lock.l_type = Int16(F_WRLCK)
            try #require(unsafe fcntl(descriptor, F_SETLK, &lock) == 0)
            for _ in 0..<2 {
                let words = try trio.failure()
                #expect(words.contains("stop the other process that uses this folder"))
            }
        }
    }
}

/// Three nodes, each in a process: two work, and the third is damaged.
///
/// The third node runs as another user if the tests run as root, because root bypasses permissions.
final class ThreeNodeCluster {
    private let root: String
    private let ports: String
    private let user: UInt32
    private var others: [Child] = []
    private var third: Child?

    static func run(_ body: (ThreeNodeCluster) throws -> Void) throws {
        try withFolder { folder in
            let trio = try ThreeNodeCluster(folder)
            defer { trio.end() }
            try trio.start()
            try body(trio)
        }
    }

    private init(_ root: String) throws {
        self.root = root
        ports = try (0..<3).map { _ in String(try freePort()) }.joined(separator: ",")
        user = geteuid() == 0 ? 65_534 : 0
        try folder.permit(root, 0o711)
        try FileManager.default.createDirectory(
            atPath: folder.path, withIntermediateDirectories: false)
        try folder.permit(folder.path, 0o700, owner: user)
    }

    var folder: NodeFolder { NodeFolder(path: "\(root)/n3", neighbour: "\(root)/n1") }

    private func start() throws {
        others = [
            try Child("victim", ["node", root, "1", ports, "0", "write"]),
            try Child("victim", ["node", root, "2", ports, "0", "look"]),
        ]
        _ = try waitUntilRecovered("at first")
    }

    /// Whether the third node has several segments and a state on disk. The newest segment must
    /// hold batches that the other nodes know of. Two tables are needed, because the newer table
    /// may not count yet.
    private func hasFilesToDamage() throws -> Bool {
        // A running node may recycle one of the segments meanwhile.
        let ends = try folder.segments.suffix(3).compactMap { name in
            (try? Data(contentsOf: folder.url(name)))?.lastBatch
        }
        return try ends.count == 3 && ends[2] > ends[1] + 16 && folder.tables.count >= 2
    }

    private func stopWithFilesToDamage() throws -> NodeFolder {
        for _ in 0..<1500 {
            if try hasFilesToDamage() {
                _ = stop()
                // The node may have begun or recycled a segment just before it was killed.
                if try hasFilesToDamage() { return folder }
                _ = try waitUntilRecovered("after a kill")
            }
            usleep(20_000)
        }
        Issue.record("after 30 s too few: \(try folder.segments), \(try folder.tables)")
        return stop()
    }

    private func end() {
        for child in others + [third].compactMap(\.self) { _ = child.kill() }
    }

    /// The last number that was acknowledged.
    private var acknowledged: UInt64 {
        let bytes = (try? Data(contentsOf: URL(filePath: "\(root)/acknowledged"))) ?? Data()
        return bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }

    private func begin() throws -> Child {
        let child = try Child("victim", ["node", root, "3", ports, String(user), "look"])
        third = child
        return child
    }

    func stop() -> NodeFolder {
        _ = third?.kill()
        third = nil
        return folder
    }

    /// Starts the third node, waits until it is healthy, and returns its notices.
    ///
    /// Damage that can't be attributed to a group stops the node once; the next start knows about
    /// it.
    private func waitUntilRecovered(_ name: String, mayEnd: Bool = false) throws -> [String] {
        let acknowledged = acknowledged
        let child = try begin()
        var noticed: [String] = []
        while let line = child.readLine() {
            let words = line.split(separator: " ", maxSplits: 1)
            switch words[0] {
            case "noticed": noticed.append(String(words[1]))
            case "found":
                let found = UInt64(words[1])
                try #require(found != nil, "\(name): \(line)")
                #expect(found ?? 0 >= acknowledged, "\(name)")
            case "whole": return noticed
            case "failed" where mayEnd && line.contains(/Corruption|Input\/output error/):
                _ = stop()  // its port is free once it is gone
                return try [line] + waitUntilRecovered(name)
            default:
                Issue.record("\(name): \(line); it noticed \(noticed)")
                return noticed
            }
        }
        Issue.record("\(name): the node has ended; it noticed \(noticed)")
        return noticed
    }

    func heals(_ damages: [DamagedFilesSlowTests.Damage]) throws {
        for damage in damages {
            // The cluster has to make progress meanwhile, or the test would prove nothing.
            let before = acknowledged
            let folder = try stopWithFilesToDamage()
            try damage.act(folder)
            let noticed = try waitUntilRecovered(damage.name, mayEnd: true)
            if let says = damage.says {
                #expect(noticed.contains { $0.contains(says) }, "\(damage.name): \(noticed)")
            } else {
                #expect(noticed.isEmpty, "\(damage.name): \(noticed)")
            }
            _ = stop()
            _ = try waitUntilRecovered("\(damage.name), again", mayEnd: true)
            #expect(acknowledged > before)
        }
    }

    func refuses(_ damages: [DamagedFilesSlowTests.Damage]) throws {
        let copy = URL(filePath: "\(root)/copy")
        for damage in damages {
            let folder = try stopWithFilesToDamage()
            try folder.copy(to: copy.path)
            try damage.act(folder)
            let damaged = try folder.fingerprint()
            for _ in 0..<2 {
                let words = try failure()
                #expect(words.contains(damage.says ?? ""), "\(damage.name): \(words)")
            }
            #expect(try folder.fingerprint() == damaged, "\(damage.name)")
            try folder.takeBack(copy.path)
            _ = try waitUntilRecovered("\(damage.name), undone")
        }
    }

    /// Starts the third node, and returns the reason why it fails.
    func failure() throws -> String {
        let child = try begin()
        defer { _ = stop() }
        while let line = child.readLine() {
            if line.hasPrefix("failed ") { return line }
            if line == "whole" { return "it started" }
        }
        return "it exited without a message"
    }
}

/// The data folder of one node.
struct NodeFolder {
    let path: String
    private let neighbourPath: String

    init(path: String, neighbour: String) {
        self.path = path
        neighbourPath = neighbour
    }

    var neighbour: NodeFolder { NodeFolder(path: neighbourPath, neighbour: path) }

    func url(_ name: String) -> URL { URL(filePath: "\(path)/\(name)") }

    func names(_ folder: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: "\(path)/\(folder)").sorted()
            .map { "\(folder)/\($0)" }
    }

    /// The journal's segments, oldest first.
    var segments: [String] {
        get throws { try names("journal").filter { $0.hasPrefix("journal/0") } }
    }

    var tables: [String] { get throws { try names("state").filter { $0.hasSuffix(".sst") } } }

    func change(_ name: String?, _ body: (inout Data) -> Void) throws {
        let url = url(try #require(name))
        var bytes = try Data(contentsOf: url)
        body(&bytes)
        // Write in place, so that the file keeps its owner.
        let file = try FileHandle(forWritingTo: url)
        try file.truncate(atOffset: 0)
        try file.write(contentsOf: bytes)
        try file.close()
    }

    /// Adds a file that the node's user owns.
    func add(_ name: String) throws {
        let owner = try FileManager.default.attributesOfItem(atPath: path)[.ownerAccountID]
        try Data("notes".utf8).write(to: url(name))
        try permit(url(name).path, 0o600, owner: (owner as? NSNumber)?.uint32Value ?? 0)
    }

    func remove(_ name: String?) throws {
        try FileManager.default.removeItem(at: url(#require(name)))
    }

    func forbid(_ name: String?) throws {
        try permit(url(#require(name)).path, 0, owner: 0)
    }

    /// Sets a file's mode. Sets its owner too, but only if the tests run as root.
    func permit(_ path: String, _ mode: Int, owner: UInt32 = 0) throws {
        var attributes: [FileAttributeKey: Any] = [.posixPermissions: mode]
        if geteuid() == 0 { attributes[.ownerAccountID] = owner }
        try FileManager.default.setAttributes(attributes, ofItemAtPath: path)
    }

    /// Lets a test that doesn't run as root into forbidden folders. Returns the previous modes.
    private func unlock() throws -> [(path: String, mode: mode_t)] {
        func unlock(_ path: String) -> (path: String, mode: mode_t) {
            var status = stat()
            _ = unsafe stat(path, &status)
            _ = unsafe chmod(path, status.st_mode | 0o700)
            return (path, status.st_mode)
        }
        return try [unlock(path)] + names(".").map { unlock(url($0).path) }
    }

    func copy(to copy: String) throws {
        try? FileManager.default.removeItem(atPath: copy)
        try FileManager.default.copyItem(atPath: path, toPath: copy)
    }

    /// Restores the folder from a copy, with the files' original owner.
    func takeBack(_ copy: String) throws {
        let owner = try FileManager.default.attributesOfItem(atPath: path)[.ownerAccountID]
        _ = try unlock()
        try FileManager.default.removeItem(atPath: path)
        try FileManager.default.moveItem(atPath: copy, toPath: path)
        for name in try [""] + FileManager.default.subpathsOfDirectory(atPath: path) {
            guard geteuid() == 0, let owner else { break }
            try FileManager.default.setAttributes(
                [.ownerAccountID: owner], ofItemAtPath: "\(path)/\(name)")
        }
    }

    /// The names and sizes of the files that a node must not touch when it refuses to start.
    /// RocksDB's own files are excluded, and so are unfinished segments, which hold no data.
    func fingerprint() throws -> [String] {
        let modes = try unlock()
        defer { for (path, mode) in modes.reversed() { _ = unsafe chmod(path, mode) } }
        return try FileManager.default.subpathsOfDirectory(atPath: path).sorted()
            .filter { !$0.hasPrefix("state/") && !$0.hasPrefix("journal/new-") }
            .map { name in
                let size = try FileManager.default.attributesOfItem(atPath: "\(path)/\(name)")
                return "\(name) \(size[.size] ?? 0)"
            }
    }
}

extension Data {
    /// The offset after a segment's last batch. Each sector starts with its batch's number. The
    /// data after the last batch is from an earlier use of the file.
    fileprivate var end: Int {
        let last = lastBatch
        return (sectors.last { batch(at: $0) == last } ?? 4096) / 4096 * 4096 + 4096
    }

    fileprivate var lastBatch: UInt64 { sectors.map(batch).max() ?? 0 }

    private var sectors: [Int] { Array(stride(from: 4096, to: count, by: 512)) }

    private func batch(at start: Int) -> UInt64 {
        self[start + 4..<start + 10].reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }
}

private func crc32c(_ bytes: Data) -> Data {
    var value = UInt32.max
    for byte in bytes {
        value ^= UInt32(byte)
        for _ in 0..<8 { value = value & 1 == 0 ? value >> 1 : value >> 1 ^ 0x82F6_3B78 }
    }
    return unsafe withUnsafeBytes(of: (~value).littleEndian) { unsafe Data($0) }
}
