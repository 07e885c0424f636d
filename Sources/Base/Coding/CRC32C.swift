internal import CISAL

/// CRC-32C (Castagnoli; RFC 3720 appendix B.4). It detects torn writes and flipped bits, but not
/// deliberate tampering. The result doesn't depend on how the input is split into pieces.
package struct CRC32C: Hashable, Sendable {
    /// The checksum of all bytes so far, or 0 for no bytes. To resume from a stored checksum, pass
    /// it to `init`.
    package private(set) var value: UInt32

    package init(_ value: UInt32 = 0) {
        self.value = value
    }

    package mutating func update(_ bytes: RawSpan) {
        unsafe bytes.withUnsafeBytes { bytes in
            guard let start = bytes.baseAddress else { return }
            // ISA-L leaves the initial and final inversion to its callers, and takes a 32-bit
            // length. Its pointer parameter isn't `const`, although it only reads.
            var register = ~value
            var position = 0
            while position < bytes.count {
                let count = min(bytes.count - position, 1 << 30)
                register = unsafe crc32_iscsi(
                    UnsafeMutablePointer(
                        mutating: start.advanced(by: position).assumingMemoryBound(to: UInt8.self)),
                    Int32(count), register)
                position += count
            }
            cisal_finish()
            value = ~register
        }
    }

    package static func checksum(of bytes: RawSpan) -> UInt32 {
        var checksum = CRC32C()
        checksum.update(bytes)
        return checksum.value
    }
}
