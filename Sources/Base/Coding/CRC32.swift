internal import CISAL

/// CRC-32 as in zip and gzip. Cairn's own formats use `CRC32C`.
package struct CRC32: Sendable {
    package private(set) var value: UInt32 = 0

    package init() {}

    /// Adds bytes to the checksum, at most 2 GiB per call.
    package mutating func update(_ bytes: RawSpan) {
        unsafe bytes.withUnsafeBytes { bytes in
            guard let start = bytes.baseAddress else { return }
            value = unsafe crc32_gzip_refl(
                value, start.assumingMemoryBound(to: UInt8.self), UInt64(bytes.count))
            cisal_finish()
        }
    }
}
