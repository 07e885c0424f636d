internal import Crypto
package import Schema

// The digests of versions.
//
// 1. A digest is the SHA-256 of the bytes if a version has at most one chunk, and otherwise of its
//    chunks' hashes. Unlike a checksum, it never rests on a client's claim.
// 2. A save stores the digest in the version and in the file's entry.
// 3. A shard doesn't hash very long chunk lists. A gateway that needs such a digest computes it.
// 4. Hashing counts against the read budget, and versions that share a manifest share the work.
extension Transaction {
    /// Returns nil if the chunk list is too long (invariant 3).
    func digest(of version: VersionRow) throws(Failure) -> FixedBytes<32>? {
        if let digest = version.digest { return digest }
        var ids: [UInt8] = []
        guard let number = version.manifest else {
            ChunkList(version.chunks ?? [])?.forEachID { ids += $0 }
            return try digest(ofChunks: ids)
        }
        if let known = knownDigests[number] { return known }
        let pageCount = try manifest(number).pageCount
        guard pageCount > 0 else { return try hash(data(of: number) ?? []) }
        guard pageCount <= limits.hashedPageCountMax else { return nil }
        for index in 0..<pageCount { try page(index, of: number).forEachID { ids += $0 } }
        let digest = try digest(ofChunks: ids)
        knownDigests[number] = digest
        return digest
    }

    private func digest(ofChunks ids: [UInt8]) throws(Failure) -> FixedBytes<32>? {
        try ids.count == ChunkList.idByteCount ? FixedBytes(array: ids) : hash(ids)
    }

    private func hash(_ bytes: [UInt8]) throws(Failure) -> FixedBytes<32> {
        try countWork(onByteCount: bytes.count)
        let digest = unsafe SHA256.digest(of: bytes.span.bytes)
        return FixedBytes(bytes: digest.bytes)
    }
}

extension EntryRow {
    /// The digest of a file's current content. A file without a version is empty.
    package var contentDigest: FixedBytes<32>? {
        kind == .file && version == nil ? Self.emptyDigest : digest
    }

    private static let emptyDigest: FixedBytes<32> = {
        let empty: [UInt8] = []
        let digest = unsafe SHA256.digest(of: empty.span.bytes)
        return FixedBytes(bytes: digest.bytes)
    }()
}
