internal import Coding

/// Converts texts to the forms in which they are stored. The indexes of one language share a codec.
final class TextCodec {
    let stemmer: Stemmer
    private var compressor: Compressor
    private var decompressor = Decompressor()

    init(language: String) {
        stemmer = Stemmer(language: language, cachedCount: 1 << 14)
        do { compressor = try Compressor(level: 3) } catch { preconditionFailure("\(error)") }
    }

    func compressed(_ text: [UInt8]) -> [UInt8] { unsafe compressor.compress(text.span.bytes) }

    func decompressed(_ frame: [UInt8]) throws -> [UInt8] {
        try unsafe decompressor.decompress(
            frame.span.bytes, byteCountMax: TextIndexStore.textByteCountMax)
    }
}
