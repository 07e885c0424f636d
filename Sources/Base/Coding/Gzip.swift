internal import CISAL

/// Gzip compression for responses to browsers.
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
}
