import Foundation
import KeyValue
import RocksDB
import TestSupport
import Testing

/// Tests of checkpoints, file ingestion and file errors.
@Suite struct FilesTests {
    let folder: ScratchFolder

    init() throws { folder = try ScratchFolder() }

    private func write(
        _ pairs: [(String, String)], to path: String
    ) throws {
        var writer = try SortedFileWriter(
            path: path, family: ColumnFamilyOptions(), cache: BlockCache(byteCountMax: 1 << 20))
        for (key, value) in pairs {
            try key.withSpan { key in try value.withSpan { value in try writer.put(key, value) } }
        }
        try writer.finish()
    }

    @Test func `a checkpoint is a point-in-time database, including unflushed writes`() throws {
        let database = try Database(at: folder("db"))
        try database.put([("flushed", "1")])
        try database.flush()
        try database.put([("in memory", "1")])
        try database.checkpoint(to: folder("copy"))
        try database.put([("later", "1")])
        let copy = try Database(at: folder("copy"))
        #expect(try copy.keys() == ["flushed", "in memory"])
        try copy.put([("own", "1")])
        #expect(try database.get("own") == nil)
        let error = try #require(throws: StoreError.self) {
            try database.checkpoint(to: folder("copy"))
        }
        #expect(error.reason.contains("Invalid argument"))
    }

    @Test func `files are ingested atomically, and override existing keys`() throws {
        let database = try Database(at: folder("db"))
        try database.put([("a", "old"), ("b", "old"), ("z", "old")])
        let snapshot = database.snapshot()
        try write([("a", "new"), ("c", "new")], to: folder("1.sst"))
        try write([("x", "new"), ("y", "new")], to: folder("2.sst"))
        try database.ingest([folder("1.sst"), folder("2.sst")], in: database.family())
        #expect(try database.keys() == ["a", "b", "c", "x", "y", "z"])
        #expect(try database.get("a") == "new")
        #expect(try snapshot.get("a") == "old")
        #expect(try snapshot.get("c") == nil)
        try copyAsAfterCrash(folder("db"), to: folder("found"))
        #expect(try Database(at: folder("found")).keys() == ["a", "b", "c", "x", "y", "z"])
    }

    @Test func `unsorted keys, an empty file and an invalid file are rejected`() throws {
        var error = try #require(throws: StoreError.self) {
            try write([("b", ""), ("a", "")], to: folder("1.sst"))
        }
        #expect(error.reason.contains("Invalid argument"))
        error = try #require(throws: StoreError.self) { try write([], to: folder("2.sst")) }
        #expect(error.reason.contains("Invalid argument"))
        let database = try Database(at: folder("db"))
        try Data("no table".utf8).write(to: URL(fileURLWithPath: folder("3.sst")))
        error = try #require(throws: StoreError.self) {
            try database.ingest([folder("3.sst")], in: database.family())
        }
        #expect(error.kind == .corrupt)
        error = try #require(throws: StoreError.self) {
            try database.ingest([folder("missing.sst")], in: database.family())
        }
        #expect(error.reason.contains("No such file"))
        try database.put([("a", "1")])
    }

    @Test func `opening twice says that it is locked`() throws {
        let database = try Database(at: folder("db"))
        let error = try #require(throws: StoreError.self) { try Database(at: folder("db")) }
        #expect(error.reason.contains(folder("db")))
        #expect(error.reason.contains("stop the other process"))
        try database.put([("a", "1")])
    }

    @Test func `a folder that cannot be created gives an error with advice`() throws {
        try Data().write(to: URL(fileURLWithPath: folder("file")))
        let error = try #require(throws: StoreError.self) {
            try Database(at: folder("file") + "/db")
        }
        #expect(error.reason.contains("folder's permissions"))
    }

    @Test(
        arguments: [
            (
                "IO error: No space left on device: While appending to file: /d/12.sst", .full,
                "free"
            ),
            ("IO error: While pwrite: /d/12.sst: Disk quota exceeded", .full, "free"),
            ("IO error: While open a file: /d/12.sst: Permission denied", .failed, "check"),
            ("IO error: While fdatasync: /d/12.sst: Input/output error", .failed, "check"),
            ("IO error: While pread offset 0 len 9: /d/1.sst: Input/output error", .corrupt, nil),
            ("IO error: While open a file: /d/1.blob: No such file or directory", .corrupt, nil),
            (
                "IO error: While lock file: /d/LOCK: Resource temporarily unavailable", .failed,
                "stop"
            ),
            ("Corruption: block checksum mismatch: stored = 1, computed = 2", .corrupt, nil),
            ("Result incomplete: Write stall", .failed, "try again"),
            ("Resource busy: ", .failed, "try again"), ("NotFound: ", .failed, nil),
            ("Operation failed. Try again.: ", .failed, "try again"),
            ("Shutdown in progress: ", .failed, nil),
        ] as [(String, StoreError.Kind, String?)])
    func `a status message maps to an error kind and advice`(
        _ status: String, _ kind: StoreError.Kind, _ advice: String?
    ) {
        let error = StoreError(operation: "write to /d", status: status)
        #expect(error.kind == kind)
        let words = "cannot write to /d: \(status)"
        #expect(error.reason.hasPrefix(advice.map { "\(words); \($0)" } ?? words))
        #expect(advice != nil || error.reason == words)
    }

    /// This runs only where a 1 MB disk can be mounted. Elsewhere the status message tests above
    /// have to suffice.
    @Test(.enabled(if: SmallDisk.isAvailable, "mounting needs root"))
    func `a full disk fails a flush, is counted, and writes say why`() throws {
        let disk = try #require(SmallDisk(at: folder("disk"), byteCount: 1 << 20))
        defer { withExtendedLifetime(disk) {} }
        let error = try #require(throws: StoreError.self) {
            var family = ColumnFamilyOptions()
            family.compression = .none
            family.bottomCompression = .none
            let database = try Database(at: folder("disk/db"), families: [family])
            var garbage = SystemRandomNumberGenerator()
            defer {
                #expect(database.backgroundErrorCount > 0)
                #expect(throws: StoreError.self) { try database.put([("later", "")]) }
            }
            for _ in 0..<10 {
                try database.put((0..<1000).map { _ in ("\(garbage.next())", "\(garbage.next())") })
                try database.put([("large", String(repeating: "x", count: 300_000))])
                try database.flush()
            }
        }
        #expect(error.kind == .full)
        #expect(error.reason.contains("free space"))
    }

    @Test func `reading a corrupt block is an error, and returns no data`() throws {
        do {
            let database = try Database(at: folder("db"))
            try database.put((0..<5000).map { ("\(10000 + $0)", "value \($0)") })
            try database.flush()
        }
        let file = try #require(try folder.files(in: "db", ending: ".sst").first)
        var bytes = try Data(contentsOf: URL(fileURLWithPath: file))
        bytes[100] ^= 1
        try bytes.write(to: URL(fileURLWithPath: file))

        let database = try Database(at: folder("db"))
        var error = try #require(throws: StoreError.self) { try database.get("10000") }
        #expect(error.kind == .corrupt)
        #expect(error.reason.contains("checksum"))
        error = try #require(throws: StoreError.self) { try database.keys() }
        #expect(error.kind == .corrupt)
        #expect(try database.get("14999") == "value 4999")
    }

    @Test func `a damaged manifest is an error on opening`() throws {
        do {
            let database = try Database(at: folder("db"))
            try database.put([("a", "1")])
        }
        let manifest = try #require(
            try FileManager.default.contentsOfDirectory(atPath: folder("db"))
                .first { $0.hasPrefix("MANIFEST") })
        let url = URL(fileURLWithPath: folder("db") + "/" + manifest)
        var bytes = try Data(contentsOf: url)
        bytes[20] ^= 1
        try bytes.write(to: url)
        let error = try #require(throws: StoreError.self) { try Database(at: folder("db")) }
        #expect(error.kind == .corrupt)
    }
}
