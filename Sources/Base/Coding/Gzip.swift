internal import CISAL

/// Gzip compression for HTTP bodies.
package enum Gzip {
    package static func compressed(_ content: [UInt8]) -> [UInt8] {
        // Content that doesn't compress gets a few bytes longer.
        let byteCountMax = content.count + content.count / 100 + 1_000
        return unsafe [UInt8](unsafeUninitializedCapacity: byteCountMax) { output, count in
            unsafe content.withUnsafeBufferPointer { input in
                count = unsafe Int(
                    cisal_gzip(
                        input.baseAddress, UInt32(input.count), output.baseAddress,
                        UInt32(output.count)))
            }
            precondition(count > 0, "ISA-L exceeds its own bound")
        }
    }

    /// Decompresses an untrusted stream, and returns the content's size. Returns nil if the stream
    /// is corrupt, truncated or crafted to be slow, or if the content doesn't fit into `output`.
    package static func decompress(_ stream: RawSpan, into output: inout MutableRawSpan) -> Int? {
        let count = unsafe stream.withUnsafeBytes { stream in
            unsafe output.withUnsafeMutableBytes { output in
                unsafe cisal_gunzip(
                    stream.baseAddress, UInt32(clamping: stream.count), output.baseAddress,
                    UInt32(clamping: output.count))
            }
        }
        return count < 0 ? nil : Int(count)
    }
}
