package enum CompressionError: Error, Equatable, Sendable, CustomStringConvertible {
    case unknownLevel(Int)
    /// The content exceeds the caller's limit. `claimed` is the untrusted size from the frame
    /// header, if the header has a size.
    case tooLarge(claimed: UInt64?, byteCountMax: Int)
    /// The input is not a zstd frame, or is corrupt or truncated. `reason` comes from zstd.
    case damaged(reason: String)
    /// Extra bytes follow a complete frame.
    case trailingBytes(count: Int)

    package var description: String {
        switch self {
        case .unknownLevel(let level):
            "there is no compression level \(level); it must be within \(Compressor.levels)"
        case .tooLarge(let claimed?, let byteCountMax):
            "the frame declares \(claimed) bytes of content; the limit is \(byteCountMax)"
        case .tooLarge(nil, let byteCountMax):
            "the content exceeds the limit of \(byteCountMax) bytes"
        case .damaged(let reason):
            "corrupt zstd frame (\(reason)); use another copy"
        case .trailingBytes(let count):
            "\(count) bytes follow the zstd frame"
        }
    }
}
