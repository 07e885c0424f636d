internal import CZstd

/// Compresses data into zstd frames. The context is reused, so a frame needs no allocation.
///
/// Frames record their content size but carry no checksum, because their container has a better
/// checksum (CRC-32C per record, SHA-256 per chunk).
///
/// `@unchecked Sendable` because the context has one owner and every use of it is `mutating`.
@safe package struct Compressor: ~Copyable, @unchecked Sendable {
    /// The supported zstd levels. Levels above 19 need larger windows than `Decompressor` accepts.
    package static let levels = 1...19

    private let context: OpaquePointer

    package init(level: Int) throws(CompressionError) {
        guard Compressor.levels.contains(level) else { throw .unknownLevel(level) }
        guard let context = unsafe ZSTD_createCCtx() else {
            preconditionFailure("out of memory for a compressor")
        }
        unsafe self.context = context
        let result = unsafe ZSTD_CCtx_setParameter(
            context, ZSTD_c_compressionLevel, Int32(level))
        precondition(ZSTD_isError(result) == 0, "zstd rejects level \(level)")
    }

    deinit { unsafe ZSTD_freeCCtx(context) }

    /// The worst-case size of a frame, for incompressible content.
    package static func frameByteCountMax(contentByteCount: Int) -> Int {
        ZSTD_compressBound(contentByteCount)
    }

    /// Writes one frame and returns its size, or nil if `output` is too small. Pass a short
    /// `output` to compress only if that saves enough space.
    package mutating func compress(_ content: RawSpan, into output: inout MutableRawSpan) -> Int? {
        let result = unsafe content.withUnsafeBytes { content in
            unsafe output.withUnsafeMutableBytes { output in
                unsafe ZSTD_compress2(
                    context, output.baseAddress, output.count, content.baseAddress, content.count)
            }
        }
        guard ZSTD_isError(result) != 0 else { return result }
        precondition(
            ZSTD_getErrorCode(result) == ZSTD_error_dstSize_tooSmall, zstdReason(result))
        return nil
    }

    package mutating func compress(_ content: RawSpan) -> [UInt8] {
        let byteCountMax = Compressor.frameByteCountMax(contentByteCount: content.byteCount)
        return unsafe [UInt8](unsafeUninitializedCapacity: byteCountMax) { buffer, count in
            var output = unsafe MutableRawSpan(_unsafeBytes: UnsafeMutableRawBufferPointer(buffer))
            guard let frameByteCount = compress(content, into: &output) else {
                preconditionFailure("zstd exceeds its own bound")
            }
            count = frameByteCount
        }
    }
}

/// Decompresses zstd frames, and reuses one context for all of them.
///
/// 1. The caller limits the output size, which bounds both memory and time. The size in the frame
///    header is checked against that limit, and never trusted.
/// 2. Exactly one frame is read; anything after it is an error.
///
/// `@unchecked Sendable` because the context has one owner and every use of it is `mutating`.
@safe package struct Decompressor: ~Copyable, @unchecked Sendable {
    /// The base-2 logarithm of the largest window of levels up to 19, in bytes. It limits the
    /// context's allocation for a frame without a content size.
    private static let windowLogMax: Int32 = 23

    private let context: OpaquePointer

    package init() {
        guard let context = unsafe ZSTD_createDCtx() else {
            preconditionFailure("out of memory for a decompressor")
        }
        unsafe self.context = context
        let result = unsafe ZSTD_DCtx_setParameter(
            context, ZSTD_d_windowLogMax, Decompressor.windowLogMax)
        precondition(ZSTD_isError(result) == 0, "zstd rejects the window size")
    }

    deinit { unsafe ZSTD_freeDCtx(context) }

    /// Decompresses a frame into `output`, whose size is the limit, and returns the content's size.
    package mutating func decompress(
        _ frame: RawSpan, into output: inout MutableRawSpan
    ) throws(CompressionError) -> Int {
        let claimed = try Decompressor.check(frame, byteCountMax: output.byteCount)
        let result = unsafe frame.withUnsafeBytes { frame in
            unsafe output.withUnsafeMutableBytes { output in
                unsafe ZSTD_decompressDCtx(
                    context, output.baseAddress, output.count, frame.baseAddress, frame.count)
            }
        }
        guard ZSTD_isError(result) == 0 else {
            if ZSTD_getErrorCode(result) == ZSTD_error_dstSize_tooSmall {
                throw .tooLarge(claimed: claimed, byteCountMax: output.byteCount)
            }
            throw .damaged(reason: zstdReason(result))
        }
        return result
    }

    /// Decompresses untrusted content of unknown size.
    package mutating func decompress(
        _ frame: RawSpan, byteCountMax: Int
    ) throws(CompressionError) -> [UInt8] {
        guard let claimed = try Decompressor.check(frame, byteCountMax: byteCountMax) else {
            return try grow(frame, byteCountMax: byteCountMax)
        }
        // The output buffer has at most `byteCountMax` bytes, and its untouched pages cost no
        // memory.
        var failure: CompressionError?
        let content = unsafe [UInt8](unsafeUninitializedCapacity: Int(claimed)) { buffer, count in
            var output = unsafe MutableRawSpan(_unsafeBytes: UnsafeMutableRawBufferPointer(buffer))
            do throws(CompressionError) {
                count = try decompress(frame, into: &output)
            } catch {
                failure = error
            }
        }
        if let failure { throw failure }
        return content
    }

    static func statedByteCount(in start: RawSpan) -> Int? {
        // The values for an unknown size and for an error don't fit.
        Int(
            exactly: unsafe start.withUnsafeBytes {
                unsafe ZSTD_getFrameContentSize($0.baseAddress, $0.count)
            })
    }

    /// Validates the frame and returns its declared content size, if any. The size is at most
    /// `byteCountMax`.
    private static func check(
        _ frame: RawSpan, byteCountMax: Int
    ) throws(CompressionError) -> UInt64? {
        let (claimed, frameByteCount) = unsafe frame.withUnsafeBytes { frame in
            unsafe (
                ZSTD_getFrameContentSize(frame.baseAddress, frame.count),
                ZSTD_findFrameCompressedSize(frame.baseAddress, frame.count)
            )
        }
        // The macros ZSTD_CONTENTSIZE_UNKNOWN and ZSTD_CONTENTSIZE_ERROR.
        let (isUnknown, isError) = (claimed == .max, claimed == .max - 1)
        if !isUnknown, !isError, claimed > byteCountMax {
            throw .tooLarge(claimed: claimed, byteCountMax: byteCountMax)
        }
        guard ZSTD_isError(frameByteCount) == 0 else {
            throw .damaged(reason: zstdReason(frameByteCount))
        }
        guard !isError else { throw .damaged(reason: "not a frame") }
        guard frameByteCount == frame.byteCount else {
            throw .trailingBytes(count: frame.byteCount - frameByteCount)
        }
        return isUnknown ? nil : claimed
    }

    /// Decompresses a frame without a declared size into an array that doubles up to the limit.
    private mutating func grow(
        _ frame: RawSpan, byteCountMax: Int
    ) throws(CompressionError) -> [UInt8] {
        unsafe ZSTD_DCtx_reset(context, ZSTD_reset_session_only)
        // One extra byte distinguishes content that just fits from content that is too large.
        let capacityMax = byteCountMax + 1
        var content = [UInt8](repeating: 0, count: min(1 << 16, capacityMax))
        var (frameUsed, contentUsed) = (0, 0)
        while true {
            let result = unsafe frame.withUnsafeBytes { frame in
                unsafe content.withUnsafeMutableBytes { content in
                    var input = unsafe ZSTD_inBuffer(
                        src: frame.baseAddress, size: frame.count, pos: frameUsed)
                    var output = unsafe ZSTD_outBuffer(
                        dst: content.baseAddress, size: content.count, pos: contentUsed)
                    let result = unsafe ZSTD_decompressStream(context, &output, &input)
                    unsafe (frameUsed, contentUsed) = (input.pos, output.pos)
                    return result
                }
            }
            guard ZSTD_isError(result) == 0 else { throw .damaged(reason: zstdReason(result)) }
            guard contentUsed <= byteCountMax else {
                throw .tooLarge(claimed: nil, byteCountMax: byteCountMax)
            }
            if result == 0 { break }
            if contentUsed == content.count {
                let count = min(content.count, capacityMax - content.count)
                content += [UInt8](repeating: 0, count: count)
            } else if frameUsed == frame.byteCount {
                throw .damaged(reason: "truncated")
            }
        }
        content.removeLast(content.count - contentUsed)
        return content
    }
}

private func zstdReason(_ result: Int) -> String {
    unsafe String(cString: ZSTD_getErrorName(result))
}
