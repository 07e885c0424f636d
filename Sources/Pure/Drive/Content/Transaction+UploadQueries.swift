internal import KeyValue
internal import Schema

// Queries about uploads, and about the content that a drive has already.
extension Transaction {
    func mayUpload(_ begin: BeginUpload) throws(Failure) -> UploadsAnswer {
        try checkMayBegin(begin)
        return UploadsAnswer()
    }

    func uploads(_ query: UploadsQuery) throws(Failure) -> UploadsAnswer {
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        var answer = UploadsAnswer()
        var last: [UInt8] = []
        var examinedCount = 0
        try scan(keys.table(.expiring), after: query.cursor?[...]) { (rest, _) throws(Failure) in
            guard answer.uploads.count < countMax, examinedCount < limits.examinedUploadCountMax
            else {
                answer.cursor = last
                return false
            }
            examinedCount += 1
            last = Array(rest)
            var (number, manifest, mark) = try upload(expiringAt: rest)
            let isListed =
                query.label == nil
                ? isOwner || isActors(mark) : isActors(mark) && mark.label == query.label
            guard isListed else { return true }
            (mark.actor, mark.multipart) = (nil, nil)
            manifest.upload = mark
            var info = UploadInfo(number: number, upload: manifest)
            if mark.draft?.name == nil, let target = try item(mark.item), try isVisible(mark.item) {
                info.name = target.name
            }
            answer.uploads.append(info)
            return true
        }
        return answer
    }

    func upload(_ query: UploadQuery) throws(Failure) -> UploadAnswer {
        // A gateway queries a chunk before it accepts the chunk's bytes, so such a query needs the
        // right to add to the upload.
        let manifest =
            if query.chunk != nil {
                try extendableUpload(query.upload).0
            } else if let committed = try committedUpload(query.upload) {
                committed
            } else {
                try upload(query.upload).0
            }
        var answer = UploadAnswer(upload: manifest)
        if let page = query.page, page < manifest.pageCount {
            let row = try pageRow(page, of: query.upload)
            answer.chunks = row.chunks
            answer.missing = row.missing
            answer.start = row.start
        }
        if let id = query.chunk.map({ [UInt8]($0)[...] }),
            let page = try firstPage(with: id, of: query.upload)
        {
            let row = try pageRow(page, of: query.upload)
            guard let found = ChunkList(row.chunks)?.first(id) else {
                throw damaged("a page", keys.page(query.upload, page))
            }
            answer.found = ChunkPlace(
                page: page, place: UInt32(found.place), byteCount: found.byteCount,
                isMissing: row.missing?.dropFirst(found.place).first == 1)
        }
        return answer
    }

    /// Finds the upload's first page that lists a chunk. It uses the chunk's reference rows, so the
    /// cost doesn't grow with the upload.
    private func firstPage(
        with chunk: ArraySlice<UInt8>, of upload: UInt64
    ) throws(Failure) -> UInt32? {
        var page: UInt32?
        let prefix = DriveKeys.reference(to: chunk, from: keys.pages(of: upload))
        try scan(prefix) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            page = reader.ordered().flatMap { UInt32(exactly: $0) }
            return false
        }
        return page
    }

    func knownChunks(_ query: KnownChunksQuery) throws(Failure) -> KnownChunksAnswer {
        guard query.chunks.count % ChunkList.idByteCount == 0 else {
            throw refusal(.chunksMalformed)
        }
        let mark = try query.upload.map { (number) throws(Failure) in try upload(number).1 }
        let replaced = try latestVersions(of: editableFile(numbered: mark?.replaced))
            .suffix(Self.replacedVersionCount).filter { obstacle(to: $0) == nil }[...]
        let infected = isOwner ? try infectedManifests() : nil
        var known: [UInt8] = []
        var rowCountLeft = limits.searchedRowCountMax
        for start in stride(from: 0, to: query.chunks.count, by: ChunkList.idByteCount) {
            let id = query.chunks[start..<(start + ChunkList.idByteCount)]
            if let upload = query.upload, try firstPage(with: id, of: upload) != nil {
                known.append(2)
            } else if isOwner, query.includesFiles == true, try hasVersion(withChecksum: id) {
                known.append(1)
            } else if try isChunk(id, ofAny: replaced) {
                known.append(1)
            } else {
                known.append(
                    isOwner ? try isSaved(id, outside: infected, &rowCountLeft) ? 1 : 0 : 0)
            }
        }
        return KnownChunksAnswer(areKnown: known)
    }

    /// An upload needn't send the chunks of this many latest versions of the file that it replaces.
    private static let replacedVersionCount = 4

    private func isChunk(
        _ chunk: ArraySlice<UInt8>, ofAny versions: ArraySlice<VersionRow>
    ) throws(Failure) -> Bool {
        for version in versions.reversed() {
            if version.chunks.flatMap({ ChunkList($0) })?.first(chunk) != nil { return true }
            guard let manifest = version.manifest else { continue }
            if try firstPage(with: chunk, of: manifest) != nil { return true }
        }
        return false
    }

    private func hasVersion(withChecksum checksum: ArraySlice<UInt8>) throws(Failure) -> Bool {
        try !rows(behind: keys.table(.checksum) + checksum, countMax: 1).isEmpty
    }

    /// Whether a saved file has the chunk. Incomplete uploads don't count, because a client can
    /// name any chunk in one. Once the read budget is spent, a chunk may count as unknown, and the
    /// client sends it again.
    private func isSaved(
        _ chunk: ArraySlice<UInt8>, outside infected: Set<UInt64>?, _ rowCountLeft: inout Int
    ) throws(Failure) -> Bool {
        var prefix = DriveKeys.references(to: chunk)
        prefix.append(fixed: keys.id)
        var isSaved = false
        try scan(prefix) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            switch reader.byte().flatMap({ DriveKeys.Table(rawValue: $0) }) {
            case .version where !mayBeBlocked: isSaved = true
            case .version:
                guard let file = reader.ordered(), let number = reader.ordered() else {
                    throw damaged("a reference", prefix)
                }
                isSaved = try obstacle(to: storedVersion(number, of: file)) == nil
            case .page:
                guard let number = reader.ordered() else { throw damaged("a reference", prefix) }
                guard let infected, !infected.contains(number) else { break }
                let manifest = try manifest(number)
                isSaved = manifest.versionCount > manifest.retainedCount ?? 0
                // A manifest doesn't list its versions, so a single chunk may be a blocked file.
                if isSaved, mayBeBlocked, manifest.pageCount == 1 {
                    isSaved = try page(0, of: number).count > 1
                }
            default: break
            }
            rowCountLeft -= 1
            return !isSaved && rowCountLeft > 0
        }
        return isSaved
    }
}
