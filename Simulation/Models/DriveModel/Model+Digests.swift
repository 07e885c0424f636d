internal import Crypto
internal import Drive
package import Schema

extension Model {
    /// The digest as a shard tells it. It leaves that of a long chunk list to the gateway.
    func toldDigest(of version: ModelFileVersion) -> FixedBytes<32>? {
        version.pages.count > limits.hashedPageCountMax ? nil : version.digest
    }
}

extension Model.ModelFileVersion {
    /// The SHA-256 of the bytes if there is at most one chunk, and otherwise of the chunks' hashes.
    package var digest: FixedBytes<32> {
        if chunks.count == 1 { return FixedBytes(array: chunks[0]) }
        let bytes = data ?? chunks.flatMap(\.self)
        let digest = unsafe SHA256.digest(of: bytes.span.bytes)
        return FixedBytes(bytes: digest.bytes)
    }
}
