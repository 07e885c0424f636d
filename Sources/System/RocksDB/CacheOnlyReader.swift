internal import CRocksDB
internal import KeyValue

/// Reads from memory tables and the block cache, and throws `wouldBlock` instead of reading a file.
///
/// `@unchecked Sendable` because the options never change, and RocksDB only reads them.
@safe final class CacheOnlyReader: StoreReader, @unchecked Sendable {
    private let database: Database
    private let family: ColumnFamily
    private let options: OpaquePointer

    /// RocksDB's `kBlockCacheTier`.
    private static let blockCacheTier: Int32 = 1
    /// The most deleted or overwritten keys that one step of a scan skips.
    private static let skippedKeyCountMax: UInt64 = 1_000

    init(_ database: Database, _ family: ColumnFamily) {
        self.database = database
        self.family = family
        unsafe options = Database.makeReadOptions()
        unsafe Self.restrict(options)
    }

    deinit { unsafe rocksdb_readoptions_destroy(options) }

    static func restrict(_ options: OpaquePointer) {
        unsafe rocksdb_readoptions_set_read_tier(options, blockCacheTier)
        unsafe rocksdb_readoptions_set_max_skippable_internal_keys(options, skippedKeyCountMax)
    }

    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result? {
        let found: Result??
        do throws(StoreError) {
            found = try unsafe database.withValue(of: key, in: family, options) { value in
                value.isEmpty ? nil : .some(body(value))
            }
        } catch {
            throw Self.classified(error)
        }
        guard let found else { return nil }
        if let found { return found }
        // RocksDB reports an empty value for any key that may be in a file which isn't open. A scan
        // tells that from a row that really is empty.
        let lower = [UInt8](copying: key)
        var result: Result?
        try scan(KeyRange(from: lower, to: lower + [0]), descending: false) { _, value in
            result = body(value)
            return false
        }
        return result
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (RawSpan, RawSpan) -> Bool
    ) throws(StoreError) {
        guard !range.isEmpty else { return }
        var options = ScanOptions()
        options.isCacheOnly = true
        let upper = range.upper ?? []
        var iterator = unsafe database.iterator(
            in: family, from: range.lower.span.bytes, to: upper.span.bytes, options: options)
        do throws(StoreError) {
            try walk(&iterator, descending: descending, body)
        } catch {
            throw Self.classified(error)
        }
    }

    /// RocksDB calls the result incomplete if it needs a file. No other failure is expected without
    /// I/O, and the blocking read would report it.
    private static func classified(_ error: StoreError) -> StoreError {
        error.kind == .failed ? .wouldBlock : error
    }
}
