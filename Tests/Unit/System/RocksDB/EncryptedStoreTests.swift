import Crypto
import Encryption
import Foundation
import KeyValue
import Platform
import RocksDB
import TestSupport
import Testing
import World

@Suite struct EncryptedStoreTests {
    private static let marker = "a secret that must not be on the disk"
    /// The last value goes to a blob file, which isn't compressed.
    private static let rows = [
        ("a " + marker, "1"), ("b", marker), ("c", String(repeating: marker, count: 10_000)),
    ]

    private let folder: ScratchFolder
    private let keys: DataKeys

    init() throws {
        folder = try ScratchFolder()
        keys = DataKeys(current: try .random())
    }

    private func open(_ keys: DataKeys?, _ name: String = "store") throws(StoreError) -> RocksStore
    {
        var settings = RocksStore.Settings()
        settings.keys = keys
        return try RocksStore(in: folder(name), settings)
    }

    /// Writes the rows, and loads the key "z" in bulk over a deleted one.
    private func fill(_ keys: DataKeys?) throws {
        let store = try open(keys)
        let z = Array("z".utf8)
        var batch = WriteBatch()
        for (key, value) in Self.rows { batch.put(Array(key.utf8), Array(value.utf8)) }
        batch.put(z, [1])
        try store.write(batch)
        try store.flush()
        batch = WriteBatch()
        batch.remove(z)
        try store.write(batch)
        try store.load { loader throws(StoreError) in
            let value = Array(Self.marker.utf8)
            try unsafe loader.add(z.span.bytes, value.span.bytes)
        }
    }

    private func expectRows(in store: RocksStore) throws {
        let expected = Self.rows + [("z", Self.marker)]
        let pairs = try store.pairs()
        #expect(pairs.map(\.key) == expected.map { Array($0.0.utf8) })
        let areEqual = pairs.map(\.value) == expected.map { Array($0.1.utf8) }
        #expect(areEqual)
    }

    private func content(of path: String) throws -> Data {
        try Data(contentsOf: URL(filePath: path))
    }

    /// The letters in the names of the files that contain the marker.
    private func leaks(in name: String = "store") throws -> Set<String> {
        let paths = try folder.files(in: name, ending: "").filter {
            try content(of: $0).range(of: Data(Self.marker.utf8)) != nil
        }
        return Set(paths.map { String($0.split(separator: "/").last!.filter(\.isLetter)) })
    }

    private func manifest() throws -> String {
        try #require(folder.files(in: "store", ending: "").last { $0.contains("/MANIFEST-") })
    }

    private func wrapper(_ keys: DataKeys, mayBePlain: Bool = false) throws -> EncryptedFileSystem {
        EncryptedFileSystem(
            try OSFileSystem(root: folder.path), keys: keys, random: SystemRandom()
        ) { _ in mayBePlain }
    }

    @Test func `ingested, compacted and checkpointed rows are encrypted and survive reopening`()
        throws
    {
        try fill(keys)
        #expect(try leaks() == [])
        do {
            let store = try open(keys)
            try expectRows(in: store)
            store.compact()
            try store.checkpoint(to: folder("copy"))
        }
        try expectRows(in: open(keys))
        try expectRows(in: open(keys, "copy"))
        for name in ["store", "copy"] {
            #expect(try leaks(in: name) == [])
            for path in try folder.files(in: name, ending: "") {
                let bytes = try content(of: path)
                #expect(bytes.isEmpty || bytes.starts(with: "CAIRNENC".utf8), "\(path)")
            }
        }
    }

    @Test func `the write-ahead log is encrypted and is replayed after a crash`() throws {
        let database = try Database(at: folder("store")) { ($0.keys, $0.log) = (keys, .synced) }
        try database.put(Self.rows)
        try copyAsAfterCrash(folder("store"), to: folder("copy"))
        #expect(try leaks(in: "copy") == [])
        let copy = try Database(at: folder("copy")) { ($0.keys, $0.log) = (keys, .synced) }
        #expect(try copy.get("b") == Self.marker)
    }

    @Test func `a plain store opens after conversion, and again after its key is renewed`() throws {
        try fill(nil)
        #expect(try leaks().isSuperset(of: ["MANIFEST", "blob"]))
        try wrapper(keys, mayBePlain: true).convertTree("store") { _ in .ctr }
        #expect(try leaks() == [])
        do {
            let store = try open(keys)
            try expectRows(in: store)
            store.compact()
        }
        let renewed = DataKeys(current: try .random(), older: [keys.current])
        try expectRows(in: open(renewed))
        try wrapper(renewed).convertTree("store") { _ in .ctr }
        try expectRows(in: open(DataKeys(current: renewed.current)))
    }

    @Test func `a store that the wrapper decrypts file by file is a plain store`() throws {
        try fill(keys)
        let (encrypted, plain) = (try wrapper(keys), try OSFileSystem(root: folder.path))
        try plain.makeFolder("plain")
        for name in try plain.list("store") {
            let buffer = AlignedBuffer(capacity: 1 << 20)
            try encrypted.open("store/" + name, OpenMode(.mustExist)).read(into: buffer, at: 0)
            try plain.open("plain/" + name, OpenMode(.mustBeNew)).write([buffer], at: 0)
        }
        try expectRows(in: open(nil, "plain"))
    }

    @Test func `a wrong, missing or needless key is no corruption and changes nothing`() throws {
        func refusal(_ keys: DataKeys?, _ name: String) throws -> String {
            let error = try #require(throws: StoreError.self) { try open(keys, name) }
            #expect(error.kind == .failed)
            return error.reason
        }
        try fill(keys)
        _ = try open(nil, "plain")
        #expect(try refusal(DataKeys(current: .random()), "store").contains("another node's key"))
        #expect(try refusal(nil, "store").contains("give the node's key"))
        #expect(try refusal(keys, "plain").contains("isn't encrypted yet"))
        try expectRows(in: open(keys))
    }

    @Test(arguments: [0, 1, 4095, 4096])
    func `a file no longer than its header is empty`(byteCount: Int) throws {
        try fill(keys)
        for name in ["000900.log", "000901.sst", "MANIFEST-000902"] {
            try Data(count: byteCount).write(to: URL(filePath: folder("store/" + name)))
        }
        try expectRows(in: open(keys))
        for path in try folder.files(in: "store", ending: ".sst") {
            try content(of: path).prefix(byteCount).write(to: URL(filePath: path))
        }
        #expect(#expect(throws: StoreError.self) { try open(keys).pairs() }?.kind == .corrupt)
    }

    @Test func `one copy of a header is enough, and none is corruption`() throws {
        try fill(keys)
        let path = try #require(folder.files(in: "store", ending: ".sst").last)
        var bytes = try content(of: path)
        bytes[30] ^= 1
        try bytes.write(to: URL(filePath: path))
        try expectRows(in: open(keys))
        bytes[2048 + 30] ^= 1
        try bytes.write(to: URL(filePath: path))
        #expect(#expect(throws: StoreError.self) { try open(keys).pairs() }?.kind == .corrupt)
    }

    @Test(arguments: [1, 7, 600, 100_000], [false, true])
    func `zeros that a power cut leaves after the manifest are ignored`(
        byteCount: Int, isRenewed: Bool
    ) throws {
        try fill(keys)
        let path = try manifest()
        try (content(of: path) + Data(count: byteCount)).write(to: URL(filePath: path))
        let renewed = DataKeys(current: try .random(), older: [keys.current])
        if isRenewed { try wrapper(renewed).convertTree("store") { _ in .ctr } }
        try expectRows(in: open(renewed))
    }

    @Test func `a manifest whose ciphertext ends with a zero keeps its last record`() throws {
        try fill(keys)
        let path = try manifest()
        let name = String(path.dropFirst(folder.path.count + 1))
        let buffer = AlignedBuffer(capacity: 1 << 16)
        try wrapper(keys).open(name, OpenMode(.mustExist)).read(into: buffer, at: 0)
        let plain = unsafe Data(buffer.storage)
        // One salt in 256 has this effect.
        let files = try wrapper(keys, mayBePlain: true)
        repeat {
            try plain.write(to: URL(filePath: path))
            try files.convert(name, to: .ctr)
        } while try content(of: path).last != 0
        try copyAsAfterCrash(folder("store"), to: folder("copy"))
        try expectRows(in: open(keys, "copy"))
        try (content(of: path) + Data(count: 40_000)).write(to: URL(filePath: path))
        try expectRows(in: open(keys))
    }

    @Test func `zeros in place of written records of the manifest are corruption`() throws {
        try fill(keys)
        let path = try manifest()
        try (content(of: path).dropLast(20) + Data(count: 20)).write(to: URL(filePath: path))
        #expect(#expect(throws: StoreError.self) { try open(keys) }?.kind == .corrupt)
    }
}
