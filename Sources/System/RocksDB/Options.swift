package import Encryption

/// The options for opening a database.
package struct Options: Sendable {
    /// RocksDB's own write-ahead log.
    package enum Log: Sendable {
        /// No write-ahead log, for callers that replay their own log. A crash loses unflushed
        /// writes, and leaves a prefix of the writes over all families.
        case off
        /// Writes survive a crash of the machine.
        case synced
    }

    package var log: Log = .off
    package var cache: BlockCache
    package var rateLimiter: RateLimiter?
    /// The size limit of all families' memory tables together. Above it the oldest family is
    /// flushed.
    package var memtableByteCountMax: Int = 256 << 20
    /// The number of threads for flushes and compactions, at least 2. A quarter of them flush.
    package var backgroundJobCountMax: Int = 2
    /// Above this number of descriptors, files are closed and reopened as needed.
    package var openFileCountMax: Int = 1024
    /// Encrypts all files of the database.
    package var keys: DataKeys?

    package init(cache: BlockCache) {
        self.cache = cache
    }
}

/// How a column family is stored. Data with a different shape (short keys, large values, prefixes)
/// should have its own family.
package struct ColumnFamilyOptions: Sendable {
    /// The first bytes of a key that lookups and scans have in common.
    package enum Prefix: Sendable {
        case none
        /// The prefix has this many bytes, or is the whole key if that is shorter.
        case capped(byteCount: Int)
    }

    package enum Compression: Sendable {
        case none
        /// LZ4 costs almost no time, and saves a third to a half of the space.
        case lz4
        /// zstd compresses a third better than LZ4, at five times the cost.
        case zstd
    }

    package static let defaultName = "default"

    package var name: String
    package var prefix: Prefix = .none
    /// The size of the Bloom filter. With 10 bits, one in a hundred lookups of a missing key reads
    /// a block. 0 disables the filter.
    package var bloomBitsPerKey: Double = 10
    /// Whether memory tables have Bloom filters too. Misses are as common there as in files.
    package var filtersMemtables = true
    package var compression: Compression = .lz4
    /// The compression of the last level, which holds nine tenths of the data.
    package var bottomCompression: Compression = .zstd
    /// The size of one memory table. Larger tables mean fewer, larger flushes and less rewriting.
    package var memtableByteCount: Int = 64 << 20
    /// The size of a block, which is the unit that a lookup reads and decompresses.
    package var blockByteCount: Int = 8 << 10

    package init(name: String = ColumnFamilyOptions.defaultName) {
        self.name = name
    }
}
