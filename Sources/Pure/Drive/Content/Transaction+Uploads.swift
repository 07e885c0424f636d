internal import KeyValue
internal import Schema

// Uploads: manifests that no version uses yet.
//
// 1. An upload reserves its space when it begins, so every upload that begins can finish. An upload
//    of unknown size reserves space with each page instead.
// 2. Its chunks are referenced as soon as they are named, long before there is a version.
// 3. An upload ends when it becomes a version, is cancelled, or expires; then its mark is removed.
//    New chunks postpone the expiry. The owner may cancel any upload, because it uses the owner's
//    quota.
// 4. A manifest without a mark and without versions is doomed: it is swept page by page.
// 5. An actor who may no longer edit an upload's target can't add to the upload.
// 6. An upload whose chunks were named before their bytes arrived is complete when all have
//    arrived.
extension Transaction {
    func begin(_ begin: BeginUpload) throws(Failure) -> DriveResult {
        let walk = try extendable(begin.item)
        if let draft = begin.draft { try checkConditions(of: draft, at: begin.item) }
        guard drive.uploadCount < limits.uploadCountMax else {
            throw refusal(.tooManyUploads, limit: UInt64(limits.uploadCountMax))
        }
        try reserve(begin.byteCount ?? 0)
        let number = takeNumber()
        let mark = UploadMark(
            user: actor.user, expires: time + limits.uploadTime,
            byteCountReserved: begin.byteCount ?? 0, link: anonymousLink, item: walk.number,
            label: begin.label, isOpen: begin.byteCount == nil ? true : nil, draft: begin.draft)
        drive.uploadCount += 1
        try put(
            ManifestRow(versionCount: 0, pageCount: 0, byteCount: 0, upload: mark),
            at: keys.manifest(number))
        try put(bytes: [], at: keys.expiring(mark.expires, number))
        requestSweep(at: mark.expires + 1)
        return DriveResult(upload: number)
    }

    /// Resolves an item that the actor may upload to.
    private func extendable(_ place: ItemReference) throws(Failure) -> AncestorWalk {
        if try hasUploadLink(to: place) { return try walk(from: resolved(place)) }
        let walk = try visible(place)
        guard walk.isInTree else { throw refusal(.noItem, item: walk.number) }
        try require(.editor, on: walk)
        return walk
    }

    func addChunks(_ add: AddChunks) throws(Failure) -> DriveResult {
        var (manifest, mark) = try upload(add.upload)
        // Invariant 5: adding chunks requires that the actor may still edit the upload's target.
        if !isOwner { _ = try extendable(ItemReference(number: mark.item)) }
        guard add.page == manifest.pageCount, add.page < limits.pageCountOfManifestMax else {
            throw refusal(.uploadPage, value: UInt64(add.page), limit: UInt64(manifest.pageCount))
        }
        guard let chunks = ChunkList(add.chunks), !chunks.bytes.isEmpty else {
            throw refusal(.chunksMalformed)
        }
        let missingCount = add.missing?.count { $0 == 1 } ?? 0
        guard add.missing.map({ $0.count == chunks.count }) ?? true else {
            throw refusal(.chunksMalformed)
        }
        let start = manifest.byteCount
        let byteCount = start + chunks.byteCount
        if byteCount > mark.byteCountReserved {
            guard mark.isOpen == true else {
                throw refusal(.uploadTooLong, value: byteCount, limit: mark.byteCountReserved)
            }
            guard byteCount <= Limits.fileByteCountMax else {
                throw refusal(.fileTooLarge, value: byteCount, limit: Limits.fileByteCountMax)
            }
            try reserve(byteCount - mark.byteCountReserved)
            mark.byteCountReserved = byteCount
        }
        manifest.byteCount = byteCount
        manifest.pageCount += 1
        if missingCount > 0 {
            mark.missingCount = (mark.missingCount ?? 0) + UInt32(missingCount)
        }
        try postponeExpiry(of: add.upload, &mark)
        manifest.upload = mark
        try put(manifest, at: keys.manifest(add.upload))
        let key = keys.page(add.upload, add.page)
        let page = ManifestPage(
            chunks: add.chunks, start: start, missing: missingCount > 0 ? add.missing : nil)
        try put(page, at: key, isNew: true)
        try addReferences(chunks, from: key)
        return DriveResult(upload: add.upload)
    }

    /// Marks a chunk as arrived (invariant 6). Does nothing if the chunk isn't missing.
    func receive(_ receive: ReceiveChunk) throws(Failure) -> DriveResult {
        var (manifest, mark) = try upload(receive.upload)
        // Invariant 5: adding chunks requires that the actor may still edit the upload's target.
        if !isOwner { _ = try extendable(ItemReference(number: mark.item)) }
        guard receive.page < manifest.pageCount else {
            throw refusal(
                .uploadPage, value: UInt64(receive.page), limit: UInt64(manifest.pageCount))
        }
        var page = try pageRow(receive.page, of: receive.upload)
        let place = Int(receive.place)
        guard var missing = page.missing, place < missing.count, missing[place] == 1 else {
            return DriveResult(upload: receive.upload)
        }
        missing[place] = 0
        page.missing = missing.contains(1) ? missing : nil
        try put(page, at: keys.page(receive.upload, receive.page))
        let missingCount = (mark.missingCount ?? 0) - 1
        mark.missingCount = missingCount > 0 ? missingCount : nil
        try postponeExpiry(of: receive.upload, &mark)
        manifest.upload = mark
        try put(manifest, at: keys.manifest(receive.upload))
        return DriveResult(upload: receive.upload)
    }

    /// Postpones the expiry. A gain below a 24th of `uploadTime` isn't worth writing two rows. The
    /// sweep for the old time still runs, and finds nothing.
    private func postponeExpiry(of number: UInt64, _ mark: inout UploadMark) throws(Failure) {
        let expires = time + limits.uploadTime
        guard expires > mark.expires + limits.uploadTime / 24 else { return }
        try remove(keys.expiring(mark.expires, number))
        try put(bytes: [], at: keys.expiring(expires, number))
        mark.expires = expires
    }

    func cancel(_ cancel: CancelUpload) throws(Failure) -> DriveResult {
        let (manifest, mark) = try upload(cancel.upload, orAnybodys: isOwner)
        try end(cancel.upload, manifest, mark, versionCount: 0)
        return DriveResult(upload: cancel.upload)
    }

    /// The link token, which distinguishes actors without an account.
    private var anonymousLink: FixedBytes<32>? { actor.user == 0 ? actor.link?.token : nil }

    /// Loads an upload that belongs to the actor, or any upload with `orAnybodys`.
    func upload(
        _ number: UInt64, orAnybodys: Bool = false
    ) throws(Failure) -> (ManifestRow, UploadMark) {
        guard let manifest = try row(ManifestRow.self, at: keys.manifest(number)),
            let mark = manifest.upload, orAnybodys || isActors(mark)
        else { throw refusal(.noUpload, value: number) }
        return (manifest, mark)
    }

    private func isActors(_ mark: UploadMark) -> Bool {
        mark.user == actor.user && mark.link == anonymousLink
    }

    func uploads(_ query: UploadsQuery) throws(Failure) -> UploadsAnswer {
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let prefix = keys.table(.expiring)
        var answer = UploadsAnswer()
        var last: [UInt8] = []
        try scan(prefix, after: query.cursor?[...]) { (rest, _) throws(Failure) in
            guard answer.uploads.count < countMax else {
                answer.cursor = last
                return false
            }
            var reader = KeyReader(rest)
            guard reader.fixed() != nil, let number = reader.ordered(),
                case let manifest = try manifest(number), let mark = manifest.upload
            else { throw damaged("an upload", prefix + rest) }
            if isOwner || isActors(mark) {
                answer.uploads.append(UploadInfo(number: number, upload: manifest))
                last = Array(rest)
            }
            return true
        }
        return answer
    }

    /// Ends an upload and removes its mark (invariant 3).
    func end(
        _ number: UInt64, _ manifest: ManifestRow, _ mark: UploadMark, versionCount: UInt64
    ) throws(Failure) {
        var manifest = manifest
        manifest.upload = nil
        manifest.versionCount = versionCount
        drive.uploadCount -= 1
        drive.byteCountReserved -= mark.byteCountReserved
        try remove(keys.expiring(mark.expires, number))
        try put(manifest, at: keys.manifest(number))
        if versionCount == 0 { try doom(manifest: number) }
    }

    // MARK: Manifests of versions

    func share(manifest number: UInt64) throws(Failure) {
        var manifest = try manifest(number)
        manifest.versionCount += 1
        try put(manifest, at: keys.manifest(number))
    }

    func drop(manifest number: UInt64) throws(Failure) {
        var manifest = try manifest(number)
        guard manifest.versionCount > 0 else { throw damaged("a manifest", keys.manifest(number)) }
        manifest.versionCount -= 1
        try put(manifest, at: keys.manifest(number))
        guard manifest.versionCount == 0 else { return }
        guard manifest.pageCount > 0 || manifest.byteCount == 0 else {
            try remove(keys.data(number))
            return try remove(keys.manifest(number))
        }
        try doom(manifest: number)
    }

    /// Creates a manifest that one version uses.
    func makeManifest(of data: [UInt8]) throws(Failure) -> UInt64 {
        let number = takeNumber()
        try put(
            ManifestRow(versionCount: 1, pageCount: 0, byteCount: UInt64(data.count)),
            at: keys.manifest(number), isNew: true)
        try put(bytes: data, at: keys.data(number), isNew: true)
        return number
    }

    func data(of manifest: UInt64) throws(Failure) -> [UInt8]? {
        try bytes(at: keys.data(manifest))
    }

    private func doom(manifest number: UInt64) throws(Failure) {
        try put(bytes: [], at: keys.doomed(number))
        requestSweep(at: time)
    }

    func manifest(_ number: UInt64) throws(Failure) -> ManifestRow {
        guard let manifest = try row(ManifestRow.self, at: keys.manifest(number)) else {
            throw damaged("a manifest", keys.manifest(number))
        }
        return manifest
    }

    func page(_ page: UInt32, of manifest: UInt64) throws(Failure) -> ChunkList {
        let row = try pageRow(page, of: manifest)
        guard let chunks = ChunkList(row.chunks) else {
            throw damaged("a page", keys.page(manifest, page))
        }
        return chunks
    }

    func pageRow(_ page: UInt32, of manifest: UInt64) throws(Failure) -> ManifestPage {
        let key = keys.page(manifest, page)
        guard let row = try row(ManifestPage.self, at: key) else { throw damaged("a page", key) }
        return row
    }

    // MARK: Reading

    func upload(_ query: UploadQuery) throws(Failure) -> UploadAnswer {
        let manifest = try upload(query.upload).0
        var answer = UploadAnswer(upload: manifest)
        if let page = query.page, page < manifest.pageCount {
            let row = try pageRow(page, of: query.upload)
            answer.chunks = row.chunks
            answer.missing = row.missing
        }
        return answer
    }

    func knownChunks(_ query: KnownChunksQuery) throws(Failure) -> KnownChunksAnswer {
        guard query.chunks.count % ChunkList.idByteCount == 0 else {
            throw refusal(.chunksMalformed)
        }
        var known: [UInt8] = []
        var rowCountLeft = limits.searchedRowCountMax
        for start in stride(from: 0, to: query.chunks.count, by: ChunkList.idByteCount) {
            let id = query.chunks[start..<(start + ChunkList.idByteCount)]
            let isKnown = isOwner ? try isSaved(id, &rowCountLeft) : false
            known.append(isKnown ? 1 : 0)
        }
        return KnownChunksAnswer(areKnown: known)
    }

    /// Whether a saved file has the chunk. Incomplete uploads don't count, because a client can
    /// name any chunk in one. Past the budget of rows a chunk may count as unknown, and the client
    /// sends it again.
    private func isSaved(
        _ chunk: ArraySlice<UInt8>, _ rowCountLeft: inout Int
    ) throws(Failure) -> Bool {
        var prefix = DriveKeys.references(to: chunk)
        prefix.append(fixed: keys.id)
        var isSaved = false
        try scan(prefix) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            switch reader.byte().flatMap({ DriveKeys.Table(rawValue: $0) }) {
            case .version: isSaved = true
            case .page:
                guard let number = reader.ordered() else { throw damaged("a reference", prefix) }
                isSaved = try manifest(number).versionCount > 0
            default: break
            }
            rowCountLeft -= 1
            return !isSaved && rowCountLeft > 0
        }
        return isSaved
    }
}
