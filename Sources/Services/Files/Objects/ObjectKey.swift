internal import Identity
internal import Names

/// The address of an S3 object. The bucket is a top-level folder of the caller's drive, and the key
/// is a path below it.
package struct ObjectKey: Sendable {
    /// The longest key that can be put, as in S3. Other protocols can make longer ones.
    package static let byteCountMax = 1_024
    /// The longest path that a command or query can contain. No item has a longer one.
    static let pathByteCountMax = 32 << 10
    /// The longest name that a command can contain. The shard refuses most that are shorter.
    static let bucketByteCountMax = 1 << 10
    static let slash = UInt8(ascii: "/")

    package let bucket: String
    package let key: String

    package init(bucket: String, key: String) {
        self.bucket = bucket
        self.key = key
    }

    /// The bucket and the key, joined by a slash.
    package var path: String { bucket + "/" + key }

    package var isFolder: Bool { key.utf8.last == Self.slash }

    /// Whether the key has the Unicode form in which it would be stored and listed.
    package var isNormalized: Bool { Names.normalized(key).utf8.elementsEqual(key.utf8) }

    /// The key after its last slash.
    var name: String { String(Substring(key.utf8[nameStart...])) }

    /// The key up to and including its last slash.
    var folderKey: String { String(Substring(key.utf8[..<nameStart])) }

    var folderPath: String { bucket + "/" + folderKey }

    private var nameStart: String.Index {
        key.utf8.lastIndex(of: Self.slash).map(key.utf8.index(after:)) ?? key.startIndex
    }

    /// Whether an item could have this path.
    var isPossible: Bool { bucket.utf8.count + key.utf8.count < Self.pathByteCountMax }

    /// Refuses a bucket name that would be taken for a path, or wouldn't fit into a command.
    func checkBucket() throws {
        guard !bucket.isEmpty, bucket.utf8.count <= Self.bucketByteCountMax,
            !bucket.utf8.contains(Self.slash)
        else {
            throw ServiceError(.notFound, "no_bucket", "no bucket can have that name")
        }
    }

    func checkMayPut() throws {
        try checkBucket()
        guard key.utf8.count > Self.byteCountMax else { return }
        throw ServiceError(
            .invalid, "key_too_long",
            "the key has \(key.utf8.count) bytes, and the limit is \(Self.byteCountMax); shorten it"
        )
    }
}
