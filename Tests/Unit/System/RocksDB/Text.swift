import Foundation
import KeyValue
import RocksDB
import TestSupport

extension ScratchFolder {
    func files(in name: String, ending end: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: self(name))
            .filter { $0.hasSuffix(end) }.sorted().map { self(name) + "/" + $0 }
    }
}

// Decodes bytes as text, because the tests use strings for keys and values.

func text(_ bytes: RawSpan) -> String {
    unsafe bytes.withUnsafeBytes { unsafe String(decoding: $0, as: UTF8.self) }
}

extension String {
    func withSpan<Result: ~Copyable, Failure: Error>(
        _ body: (RawSpan) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        let bytes = Array(utf8)
        return try body(RawSpan(_elements: bytes.span))
    }
}

extension Batch {
    mutating func put(_ key: String, _ value: String, in family: ColumnFamily) {
        key.withSpan { key in value.withSpan { value in put(key, value, in: family) } }
    }

    mutating func delete(_ key: String, in family: ColumnFamily) {
        key.withSpan { delete($0, in: family) }
    }

    mutating func delete(_ keys: Range<String>, in family: ColumnFamily) {
        keys.lowerBound.withSpan { lower in
            keys.upperBound.withSpan { upper in delete(from: lower, to: upper, in: family) }
        }
    }
}

extension Database {
    convenience init(
        at path: String, families: [ColumnFamilyOptions] = [ColumnFamilyOptions()],
        change: (inout Options) -> Void = { _ in }
    ) throws(StoreError) {
        var options = Options(cache: BlockCache(byteCountMax: 8 << 20))
        change(&options)
        try self.init(path: path, options: options, families: families)
    }

    func put(_ pairs: [(String, String)], in family: ColumnFamily? = nil) throws {
        var batch = self.batch()
        for (key, value) in pairs { batch.put(key, value, in: family ?? self.family()) }
        try write(&batch)
    }

    func get(_ key: String, in family: ColumnFamily? = nil) throws -> String? {
        try key.withSpan { try withValue(of: $0, in: family ?? self.family()) { text($0) } }
    }

    func iterator(_ keys: Range<String>, options: ScanOptions = ScanOptions()) -> RocksDB.Iterator {
        keys.lowerBound.withSpan { lower in
            keys.upperBound.withSpan { upper in
                iterator(in: family(), from: lower, to: upper, options: options)
            }
        }
    }

    func keys(in family: ColumnFamily? = nil) throws -> [String] {
        var iterator = iterator(in: family ?? self.family())
        return try iterator.keysToEnd(from: iterator.seekToFirst())
    }
}

extension Snapshot {
    func get(_ key: String) throws -> String? {
        try key.withSpan { try withValue(of: $0, in: database.family()) { text($0) } }
    }
}

extension RocksDB.Iterator {
    mutating func keysToEnd(from isFirstAtEntry: Bool) throws -> [String] {
        var keys: [String] = []
        var isAtEntry = isFirstAtEntry
        while isAtEntry {
            keys.append(withEntry { key, _ in text(key) })
            isAtEntry = try next()
        }
        return keys
    }

    var key: String? { isAtEntry ? withEntry { key, _ in text(key) } : nil }
}
