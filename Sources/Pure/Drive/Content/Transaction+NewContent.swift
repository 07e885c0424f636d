internal import Schema

// Turning the content of a command into a version.
extension Transaction {
    /// Creates a version from a command's content, and charges it to the quota. `file` is the entry
    /// of the file that gets the version, unless that file is new.
    func version(
        of content: Content, modified: UInt64, for file: EntryRow? = nil
    ) throws(Failure) -> VersionRow {
        var version = VersionRow(
            byteCount: 0, created: time, user: actor.user, device: actor.device,
            modified: modified, checksum: content.checksum, hashes: content.hashes,
            headers: content.headers)
        version.origin = content.origin
        try checkSize(of: content.headers)
        let earlier = try latestVersions(of: file)
        switch content.source {
        case .inlineChunks(let short):
            guard let chunks = ChunkList(short.chunks) else { throw refusal(.chunksMalformed) }
            if !chunks.bytes.isEmpty { try requireFreshCheck() }
            version.byteCount = chunks.byteCount
            version.chunks = short.chunks
            try compare(&version, with: earlier)
            try charge(version.byteCountCharged)
        case .upload(let reference):
            let (manifest, mark) = try upload(reference.number)
            guard mark.missingCount == nil else {
                throw refusal(.chunksMissing, value: mark.missingCount.map { UInt64($0) })
            }
            version.byteCount = manifest.byteCount
            version.manifest = reference.number
            try compare(&version, with: earlier)
            // Ending the upload frees its reservation.
            if version.byteCountCharged > mark.byteCountReserved {
                try requireUnreserved(version.byteCountCharged - mark.byteCountReserved)
            }
            try end(reference.number, manifest, mark, versionCount: 1)
            drive.byteCountUsed += version.byteCountCharged
        case .small(let small):
            let data = small.data
            guard data.count <= Limits.dataByteCountMax else {
                throw refusal(
                    .fileTooLarge, value: UInt64(data.count),
                    limit: UInt64(Limits.dataByteCountMax))
            }
            version.byteCount = UInt64(data.count)
            if let manifest = try manifest(holding: data, content.checksum, among: earlier) {
                version.manifest = manifest
                version.byteCountShared = version.byteCount
                try share(manifest: manifest)
            } else {
                try charge(version.byteCount)
                if !data.isEmpty { version.manifest = try makeManifest(of: data) }
            }
        case .version(let reference): try copyContent(of: reference, to: &version, after: earlier)
        }
        version.digest = try digest(of: version)
        return version
    }

    func checkSize(of headers: [VersionHeader]) throws(Failure) {
        guard MetadataFee.headers(headers) <= Limits.headersByteCountMax else {
            throw refusal(.headersTooLarge)
        }
    }

    /// Gives a new version the content of a version that the actor may download, and charges it.
    private func copyContent(
        of reference: VersionReference, to version: inout VersionRow, after earlier: [VersionRow]
    ) throws(Failure) {
        // A copy would get around the download limit of a link.
        guard actor.link == nil else { throw refusal(.forbidden, item: reference.item) }
        let walk = try visible(reference.item)
        if try entry(of: walk).version != reference.version { try require(.editor, on: walk) }
        let original = try readableVersion(reference.version, of: walk.number)
        (version.byteCount, version.chunks) = (original.byteCount, original.chunks)
        (version.manifest, version.digest) = (original.manifest, original.digest)
        (version.checksum, version.hashes) = (original.checksum, original.hashes)
        try compare(&version, with: earlier)
        try charge(version.byteCountCharged)
        if let manifest = version.manifest { try share(manifest: manifest) }
        (version.text, version.scan) = (original.text, original.scan)
        try shareText(of: version)
    }

    /// The file's latest versions. A new version costs no quota for bytes that it shares with them.
    func latestVersions(of file: EntryRow?) throws(Failure) -> [VersionRow] {
        guard let file, let current = file.version else { return [] }
        return try versions(of: file.item, before: current + 1).map(\.row)
    }

    func compare(_ version: inout VersionRow, with earlier: [VersionRow]) throws(Failure) {
        let isKnown =
            version.manifest != nil && earlier.contains { $0.manifest == version.manifest }
        let shared =
            try isKnown ? version.byteCount : sharedByteCounts(of: earlier + [version]).last ?? 0
        version.byteCountShared = shared == 0 ? nil : shared
    }

    /// Finds an earlier version of a small file with the same bytes. Comparing checksums first
    /// avoids most reads.
    private func manifest(
        holding data: [UInt8], _ checksum: FixedBytes<32>?, among versions: [VersionRow]
    ) throws(Failure) -> UInt64? {
        for version in versions.reversed()
        where version.byteCount == data.count && version.checksum == checksum {
            if let number = version.manifest, try self.data(of: number) == data { return number }
        }
        return nil
    }

    /// Returns the number of a version's chunks, assuming that all manifest pages but the last are
    /// full.
    func chunkCount(of version: VersionRow) throws(Failure) -> Int {
        guard let number = version.manifest else {
            return (version.chunks?.count ?? 0) / ChunkList.itemByteCount
        }
        let pageCount = try manifest(number).pageCount
        guard pageCount > 0 else { return 0 }
        return Int(pageCount - 1) * 1_024 + (try page(pageCount - 1, of: number).count)
    }

    func requireFreshCheck() throws(Failure) {
        guard let checked, limits.isFresh(checked, at: time) else { throw refusal(.checkTooOld) }
    }
}
