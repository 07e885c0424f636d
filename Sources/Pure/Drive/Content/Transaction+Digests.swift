internal import Crypto
internal import KeyValue
internal import Schema

// The digests of versions.
//
// 1. A digest is the SHA-256 of the bytes if a version has at most one chunk, and otherwise of its
//    chunks' hashes. Unlike a checksum, it never rests on a client's claim.
// 2. A save stores the digest in the version and in the file's entry. Queries compute the digests
//    that older releases didn't store, within a budget.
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

    /// The digest of a file's current version. Nil for a folder, and once the budget is used up.
    func digest(of entry: EntryRow) throws(Failure) -> FixedBytes<32>? {
        guard entry.kind == .file, entry.digest == nil, hasHashBudget else { return entry.digest }
        guard let version = entry.version else { return try hash([]) }
        return try digest(of: storedVersion(version, of: entry.item))
    }

    var hasHashBudget: Bool { hashedByteCount < limits.hashedByteCountMax && hasPageBudget }

    /// Adds the digests that aren't stored to the items and versions of an answer (invariant 2).
    func addingDigests(to answer: DriveQueryAnswerAnswer) throws(Failure) -> DriveQueryAnswerAnswer
    {
        switch answer {
        case .stat(var stat):
            stat.info.entry.digest = try digest(of: stat.info.entry)
            return .stat(stat)
        case .list(var list):
            try addDigests(to: &list.items)
            return .list(list)
        case .found(var found):
            try addDigests(to: &found.items)
            return .found(found)
        case .versions(var list):
            for index in list.versions.indices where hasHashBudget {
                list.versions[index].version.digest = try digest(of: list.versions[index].version)
            }
            return .versions(list)
        default: return answer
        }
    }

    private func addDigests(to items: inout [ItemInfo]) throws(Failure) {
        // The array is shared with the answer, so the first assignment copies it.
        for index in items.indices
        where items[index].entry.kind == .file && items[index].entry.digest == nil {
            items[index].entry.digest = try digest(of: items[index].entry)
        }
    }

    private func hash(_ bytes: [UInt8]) throws(Failure) -> FixedBytes<32> {
        try countWork(onByteCount: bytes.count)
        hashedByteCount += bytes.count
        let digest = unsafe SHA256.digest(of: bytes.span.bytes)
        return FixedBytes(bytes: digest.bytes)
    }
}
