internal import KeyValue
internal import Schema

// Uploads: manifests that no version uses yet.
//
// 1. An upload reserves space for its chunks, as `Transaction+Reservations` says.
// 2. Its chunks are referenced as soon as they are named, long before there is a version.
// 3. An upload ends when it becomes a version, is cancelled, or expires; then its mark is removed.
//    New chunks postpone the expiry. The owner may cancel any upload, because it uses the owner's
//    quota.
// 4. A manifest without a mark and without versions is doomed: it is swept page by page.
// 5. An actor who may no longer edit an upload's target can't add to the upload. After a change
//    of access, sweeps end such uploads, and the owner's uploads whose target was deleted.
// 6. An upload whose chunks were named before their bytes arrived is complete when all have
//    arrived.
extension Transaction {
    func begin(_ begin: BeginUpload) throws(Failure) -> DriveResult {
        let walk = try checkMayBegin(begin)
        let number = takeNumber()
        var mark = UploadMark(
            user: actor.user, expires: time + uploadTime, byteCountReserved: 0,
            link: anonymousLink, item: walk.number, label: begin.label,
            isOpen: begin.byteCount == nil ? true : nil, draft: begin.draft,
            byteCount: begin.byteCount, limitingLink: try limitingLink()?.token, created: time)
        mark.replaced = try editableFile(numbered: begin.replaced)?.item
        if try isIncremental(begin) { mark.isIncremental = true }
        try changeLink(mark.limitingLink) { $0.uploadCount = ($0.uploadCount ?? 0) + 1 }
        try reserve(begin.byteCountStored ?? 0, for: &mark, fee: 0)
        drive.uploadCount += 1
        let manifest = ManifestRow(versionCount: 0, pageCount: 0, byteCount: 0)
        try putProgress(of: number, manifest, mark, dueBefore: nil)
        return DriveResult(upload: number)
    }

    /// Checks an upload's permissions, preconditions and quota. Returns the upload's target.
    @discardableResult
    func checkMayBegin(_ begin: BeginUpload) throws(Failure) -> AncestorWalk {
        let isObject = begin.isObject == true
        let walk = try isObject ? checkObjectDestination(of: begin) : extendable(begin.item)
        if let draft = begin.draft, !isObject { try checkDestination(of: draft, at: begin.item) }
        if drive.lockCount != nil, let file = try editableFile(numbered: begin.replaced) {
            try requireUnlocked(self.walk(from: file.item))
        }
        // A quarter of the drive's limit on uploads is reserved for the owner.
        let countMax = limits.uploadCountMax - (isOwner ? 0 : limits.uploadCountMax / 4)
        guard drive.uploadCount < countMax else {
            throw refusal(.tooManyUploads, limit: UInt64(countMax))
        }
        if let link = try limitingLink()?.row {
            guard link.uploadCount ?? 0 < limits.linkUploadCountMax else {
                throw refusal(.tooManyUploads, limit: UInt64(limits.linkUploadCountMax))
            }
            try requireAllowance(in: link, byteCount: begin.byteCount ?? 0, fileCount: 1)
        }
        if try !isIncremental(begin) { try requireUnreserved(begin.byteCount ?? 0) }
        try requireFewAbandoned()
        return walk
    }

    /// Whether the upload fits into the quota only if it shares chunks with the file that it replaces.
    /// An upload that lists the chunks of a multipart upload needs no reservation either.
    private func isIncremental(_ begin: BeginUpload) throws(Failure) -> Bool {
        if let number = begin.multipart {
            return try begin.byteCount ?? .max <= multipartUpload(number).mark.byteCountReserved
        }
        let free = byteCountFree(below: drive.byteCountMax)
        guard begin.declaresChunks == true, let size = begin.byteCount, size > free,
            size <= Limits.fileByteCountMax
        else { return false }
        guard let draft = begin.draft else {
            return try size - free <= editableFile(numbered: begin.replaced)?.byteCount ?? 0
        }
        return try size - free <= replacedByteCount(of: draft, at: begin.item)
    }

    /// The entry of the file that an upload will replace, if the actor may edit that file.
    func editableFile(numbered number: UInt64?) throws(Failure) -> EntryRow? {
        guard let number, try item(number) != nil, case let walk = try walk(from: number),
            try role(on: walk)?.includes(.editor) == true,
            case let entry = try entry(of: walk), entry.kind == .file
        else { return nil }
        return entry
    }

    /// Resolves an item that the actor may upload to.
    private func extendable(_ place: ItemReference) throws(Failure) -> AncestorWalk {
        if try hasUploadLink(to: place) { return try walk(from: resolved(place)) }
        let walk = try visible(place)
        guard walk.isInTree else { throw refusal(.noItem, item: walk.number) }
        try require(.editor, on: walk)
        return walk
    }

    /// Loads an upload that the actor may add to (invariant 5).
    func extendableUpload(_ number: UInt64) throws(Failure) -> (ManifestRow, UploadMark) {
        let (manifest, mark) = try upload(number)
        if !isOwner { _ = try extendable(ItemReference(number: mark.item)) }
        return (manifest, mark)
    }

    func addChunks(_ add: AddChunks) throws(Failure) -> DriveResult {
        var (manifest, mark) = try extendableUpload(add.upload)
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
        let (start, due) = (manifest.byteCount, mark.due)
        let byteCount = start + chunks.byteCount
        if let size = mark.size {
            guard byteCount <= size else {
                throw refusal(.uploadTooLong, value: byteCount, limit: size)
            }
        } else if case let stored = mark.byteCountStored ?? 0, byteCount > stored {
            try reserve(byteCount - stored, for: &mark, fee: chunkFee(of: add.upload, mark))
        }
        replaceListed(start, with: byteCount, of: mark)
        try requireFewListed(byteCount, by: mark)
        manifest.byteCount = byteCount
        manifest.pageCount += 1
        if missingCount > 0 {
            mark.missingCount = (mark.missingCount ?? 0) + UInt32(missingCount)
        }
        try chargeChunks(chunks.count, to: add.upload, mark)
        try putProgress(of: add.upload, manifest, mark, dueBefore: due)
        let key = keys.page(add.upload, add.page)
        let page = ManifestPage(
            chunks: add.chunks, start: start, missing: missingCount > 0 ? add.missing : nil)
        try put(page, at: key, isNew: true)
        try addReferences(chunks, from: key)
        return DriveResult(upload: add.upload)
    }

    /// Marks a chunk as arrived (invariant 6). Does nothing if the chunk isn't missing.
    func receive(_ receive: ReceiveChunk) throws(Failure) -> DriveResult {
        let (manifest, before) = try extendableUpload(receive.upload)
        var mark = before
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
        try putProgress(of: receive.upload, manifest, mark, dueBefore: before.due)
        return DriveResult(upload: receive.upload)
    }

    func cancel(_ cancel: CancelUpload) throws(Failure) -> DriveResult {
        let (manifest, mark) = try upload(cancel.upload, orAnybodys: true)
        guard isOwner || isActors(mark) else { throw refusal(.noUpload, value: cancel.upload) }
        try end(cancel.upload, manifest, mark, versionCount: 0, isSaved: cancel.isSaved == true)
        return DriveResult(upload: cancel.upload)
    }

    /// The link token, which distinguishes actors without an account.
    private var anonymousLink: FixedBytes<32>? { actor.user == 0 ? actor.link?.token : nil }

    /// Loads an upload that belongs to the actor, or any upload with `orAnybodys`.
    func upload(
        _ number: UInt64, orAnybodys: Bool = false
    ) throws(Failure) -> (ManifestRow, UploadMark) {
        guard let manifest = try row(ManifestRow.self, at: keys.manifest(number)),
            let mark = manifest.upload, orAnybodys || isActors(mark) && mark.multipart == nil
        else { throw refusal(.noUpload, value: number) }
        return (manifest, mark)
    }

    func isActors(_ mark: UploadMark) -> Bool {
        mark.user == actor.user && mark.link == anonymousLink
    }

    /// Ends an upload and removes its `UploadMark` (invariant 3). `isSaved` means that a file was
    /// saved with the upload's chunks, though not with its manifest.
    func end(
        _ number: UInt64, _ manifest: ManifestRow, _ mark: UploadMark, versionCount: UInt64,
        isSaved: Bool = false
    ) throws(Failure) {
        var manifest = manifest
        manifest.upload = nil
        manifest.versionCount = versionCount
        drive.uploadCount -= 1
        if manifest.pageCount > 0 { replaceListed(manifest.byteCount, with: 0, of: mark) }
        try release(mark, fee: chunkFee(of: number, mark), isSaved: isSaved || versionCount > 0)
        try remove(keys.expiring(mark.due, number))
        if let state = mark.multipart { try release(state, of: number) }
        guard versionCount > 0 || manifest.pageCount > 0 || manifest.partCount != nil else {
            return try remove(keys.manifest(number))
        }
        try put(manifest, at: keys.manifest(number))
        if versionCount == 0 { try doom(manifest: number, of: nil) }
    }

    // MARK: Uploads that have lost their right

    /// Schedules background sweeps to check that each uploader still has access (invariant 5).
    /// Checking in this command would let an uploader make a revocation too large to apply.
    func requestUploadCheck() {
        guard drive.uploadCount > 0 else { return }
        drive.uploadCheck = []
        requestSweep(at: provenTime)
    }

    /// Checks the next few uploads, and ends those whose uploader has lost the right to add to them.
    func sweepRevokedUploads() throws(Failure) {
        guard let after = drive.uploadCheck else { return }
        let prefix = keys.table(.expiring)
        var found: [[UInt8]] = []
        try scan(prefix, after: after.isEmpty ? nil : after[...]) { (rest, _) throws(Failure) in
            found.append(Array(rest))
            return found.count < limits.sweptUploadCount
        }
        for key in found {
            guard hasSweepBudget else { return }
            let (number, manifest, mark) = try upload(expiringAt: key[...])
            if try !isPermitted(mark) { try end(number, manifest, mark, versionCount: 0) }
            drive.uploadCheck = key
        }
        if found.count < limits.sweptUploadCount { drive.uploadCheck = nil }
    }

    private func isPermitted(_ mark: UploadMark) throws(Failure) -> Bool {
        guard try item(mark.item) != nil, try !walk(from: mark.item).isDoomed else { return false }
        guard let uploader = mark.actor.flatMap({ decoded(Actor.self, $0) }) else { return true }
        do throws(Failure) {
            _ = try asked(as: uploader) { () throws(Failure) in
                try extendable(ItemReference(number: mark.item))
            }
            return true
        } catch {
            guard case .refused = error else { throw error }
            return false
        }
    }

    /// Loads the upload that a row of the table `expiring` names.
    func upload(
        expiringAt rest: ArraySlice<UInt8>
    ) throws(Failure) -> (number: UInt64, ManifestRow, UploadMark) {
        var reader = KeyReader(rest)
        guard reader.fixed() != nil, let number = reader.ordered(),
            case let manifest = try manifest(number), let mark = manifest.upload
        else { throw damaged("an upload", keys.table(.expiring) + rest) }
        return (number, manifest, mark)
    }

    // MARK: Manifests of versions

    func share(manifest number: UInt64) throws(Failure) {
        var manifest = try manifest(number)
        manifest.versionCount += 1
        try put(manifest, at: keys.manifest(number))
    }

    func drop(manifest number: UInt64, of maker: VersionCreator?) throws(Failure) {
        var manifest = try manifest(number)
        guard manifest.versionCount > 0 else { throw damaged("a manifest", keys.manifest(number)) }
        manifest.versionCount -= 1
        try put(manifest, at: keys.manifest(number))
        guard manifest.versionCount == 0 else { return }
        guard manifest.pageCount > 0 || manifest.byteCount == 0 else {
            try remove(keys.data(number))
            return try remove(keys.manifest(number))
        }
        try doom(manifest: number, of: maker)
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
        let data = try contentBytes(at: keys.data(manifest))
        try countWork(onByteCount: data?.count ?? 0)
        return data
    }

    private func doom(manifest number: UInt64, of maker: VersionCreator?) throws(Failure) {
        try put(bytes: maker.map { [$0.rawValue] } ?? [], at: keys.doomed(number))
        requestSweep(at: provenTime)
    }

    func manifest(_ number: UInt64) throws(Failure) -> ManifestRow {
        guard let manifest = try contentRow(ManifestRow.self, at: keys.manifest(number)) else {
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
        try countWork(onByteCount: row.chunks.count)
        return row
    }
}
