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
    static let blockCacheTier: Int32 = 1

    init(_ database: Database, _ family: ColumnFamily) {
        self.database = database
        self.family = family
        unsafe options = Database.makeReadOptions()
        unsafe rocksdb_readoptions_set_read_tier(options, Self.blockCacheTier)
    }

    deinit { unsafe rocksdb_readoptions_destroy(options) }

    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result? {
        let found: Result??
        do throws(StoreError) {
            found = try unsafe database.withValue(of: key, in: family, options) { value in
                value.isEmpty ? nil : .some(body(value))
            }
        } catch {
            // RocksDB calls the result incomplete if it needs a file. The blocking read reports any
            // other failure.
            throw error.kind == .failed ? .wouldBlock : error
        }
        guard let found else { return nil }
        // RocksDB may report an empty value for a key whose file isn't open.
        guard let found else { throw .wouldBlock }
        return found
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (RawSpan, RawSpan) -> Bool
    ) throws(StoreError) {
        guard !range.isEmpty else { return }
        let upper = range.upper ?? []
        var iterator = unsafe Iterator(
            database, family, range.lower.span.bytes, upper.span.bytes, ScanOptions(), pin: nil)
        do throws(StoreError) {
            try walk(&iterator, descending: descending, body)
        } catch {
            // The blocking scan reports the failure, if there is one.
            throw .wouldBlock
        }
    }
}
