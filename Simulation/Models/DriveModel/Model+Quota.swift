internal import Drive
internal import Schema

// The model's quota. It keeps no counters, and adds up all of the drive for each question.
extension Model {
    /// A unit of content for the quota: one occurrence of a chunk in a file, or the part of a
    /// manifest that isn't compared chunk by chunk.
    struct ContentSegment: Hashable {
        let name: [UInt8]
        let byteCount: UInt64
    }

    private var storedItems: [Item] { Array(items.values) + deleted.values }

    package var byteCountUsed: UInt64 {
        storedItems.reduce(0) { sum, item in
            item.versions.indices.reduce(sum) {
                let version = item.versions[$1]
                return $0
                    + (version.fixedCharge ?? charge(of: version, after: item.versions[..<$1]))
            }
        }
    }

    package var byteCountOfMetadata: UInt64 {
        // The root folder and the trash folder don't count against the quota.
        var sum = 512 * (storedItems.count - 2) + 1_024 * uploads.count + 128 * links.count
        sum += 128 * leftGrants.values.joined().count
        for upload in uploads.values { sum += Int(fee(of: upload)) + (upload.multipart?.fee ?? 0) }
        for item in storedItems {
            sum += 128 * item.grants.count
            for version in item.versions {
                sum += 128 + 36 * version.chargedChunkCount + Self.byteCount(of: version.headers)
            }
            for comment in item.comments.values { sum += 128 + comment.text.utf8.count }
            guard item.details != DetailsRow() else { continue }
            let properties = item.details.properties.map { $0.name + $0.value }
            let text = (item.details.description ?? "") + (item.details.tags + properties).joined()
            sum += 128 + text.utf8.count
        }
        return UInt64(sum)
    }

    func charge(of version: ModelFileVersion, after earlier: ArraySlice<ModelFileVersion>) -> UInt64
    {
        let held = compared(among: earlier).flatMap(\.pieces)
        return version.pieces.filter { !held.contains($0) }.reduce(0) { $0 + $1.byteCount }
    }

    /// The earlier versions that the next one is compared with.
    func compared(among earlier: ArraySlice<ModelFileVersion>) -> ArraySlice<ModelFileVersion> {
        var found = earlier.suffix(limits.comparedVersionCount)
        while found.dropFirst().reduce(0, { $0 + $1.chargedChunkCount })
            >= limits.comparedChunkCount
        {
            found.removeFirst()
        }
        return found
    }

    /// Refuses a guest's change to the content of a symbolic link.
    func requireMayReplace(_ number: UInt64) throws(Refusal) {
        if actor.user == 0, items[number]?.type?.lowercased() == "inode/symlink" {
            throw Refusal(code: .forbidden)
        }
    }

    /// Sets what the quota needs to know about a version's content.
    func describe(_ version: inout ModelFileVersion, pages: [[UInt8]], manifest: UInt64) {
        let bytes = Array(pages.prefix(Int(limits.comparedPageCount)).joined())
        let chunks = stride(from: 0, to: bytes.count, by: 36).map { Array(bytes[$0..<($0 + 36)]) }
        version.pieces = chunks.enumerated().map { place, chunk in
            let repetition = chunks[..<place].count { $0 == chunk }
            return ContentSegment(
                name: chunk + "\(repetition)".utf8, byteCount: Self.byteCount(of: chunk))
        }
        let rest = version.byteCount - Self.byteCount(of: bytes)
        if rest > 0 {
            version.pieces.append(ContentSegment(name: Array("\(manifest)".utf8), byteCount: rest))
        }
        version.pages = pages
        version.hasManifest = manifest != 0
        version.lengths = pages.flatMap { page in
            stride(from: 0, to: page.count, by: 36).map {
                Self.byteCount(of: Array(page[$0..<($0 + 36)]))
            }
        }
        version.chargedChunkCount =
            pages.last.map { 1_024 * (pages.count - 1) + $0.count / 36 } ?? 0
    }

    func fee(of upload: Upload) -> UInt64 {
        let count = UInt64(upload.pages.joined().count / 36)
        return 36 * (max(count, limits.freeChunkCount) - limits.freeChunkCount)
    }

    /// Counts the chunks of just-removed versions as abandoned bytes, which await garbage
    /// collection. Versions with a manifest are counted by the next sweep instead.
    mutating func abandon(_ removed: [ModelFileVersion]) {
        unswept += removed.filter(\.hasManifest)
        abandonChunks(of: removed.filter { !$0.hasManifest })
    }

    /// Counts removed versions' chunks as awaiting garbage collection. A chunk counts once, for the
    /// last removed version that has it, and only if no remaining version has it.
    mutating func abandonChunks(of removed: [ModelFileVersion]) {
        guard !removed.isEmpty else { return }
        var held = Set((storedItems.flatMap(\.versions) + unswept).flatMap(\.chunks))
        held.formUnion(chunksOfLongParts)
        for version in removed.reversed() {
            for (id, length) in zip(version.chunks, version.lengths) where held.insert(id).inserted
            {
                abandon(length, byOwner: version.isByOwner)
            }
        }
    }

    mutating func abandon(_ byteCount: UInt64, byOwner: Bool) {
        guard byteCount > 0 else { return }
        if abandoned[byOwner]?.expires ?? 0 <= time {
            abandoned[byOwner] = AbandonedBytes(byteCount: 0, expires: time + limits.abandonedTime)
        }
        abandoned[byOwner]?.byteCount += byteCount
    }

    var byteCountFree: UInt64 {
        let metadata = limits.chargesMetadata ? byteCountOfMetadata : 0
        return byteCountMax - min(byteCountUsed + byteCountReserved + metadata, byteCountMax)
    }

    func requireRoom(_ byteCount: UInt64) throws(Refusal) {
        if byteCount > 16 << 40 { throw Refusal(code: .fileTooLarge) }
        if byteCount > byteCountFree { throw Refusal(code: .quotaExceeded) }
    }

    func checkMetadata(after action: DriveOperationAction?, since before: Model) throws(Refusal) {
        let metadata = byteCountOfMetadata
        guard limits.chargesMetadata, metadata > before.byteCountOfMetadata,
            uploads.count >= before.uploads.count
        else { return }
        var taken = byteCountUsed + byteCountReserved + metadata
        if actor.user == owner {
            if case .restoreVersion = action { taken = metadata }
            if case .grantAccess(let grant) = action, grant.role == .denied { taken = metadata }
        }
        if taken > byteCountMax, taken - byteCountMax > min(byteCountMax, limits.metadataGraceMax) {
            throw Refusal(code: .quotaExceeded)
        }
    }
}
