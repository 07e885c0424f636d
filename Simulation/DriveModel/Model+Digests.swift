internal import Crypto
internal import Schema

extension Model.ModelFileVersion {
    /// The SHA-256 of the bytes if there is at most one chunk, and otherwise of the chunks' hashes.
    var digest: FixedBytes<32> {
        if chunks.count == 1 { return FixedBytes(array: chunks[0]) }
        let bytes = data ?? chunks.flatMap(\.self)
        let digest = unsafe SHA256.digest(of: bytes.span.bytes)
        return FixedBytes(bytes: digest.bytes)
    }
}
