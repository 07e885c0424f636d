internal import KeyValue
internal import Schema

// The space that uploads hold, and the upload limits of links.
//
// 1. A gateway reserves space for a chunk after its bytes have arrived, and before it stores them.
//    These stored bytes stay reserved until the upload ends.
// 2. The owner's upload also reserves the rest of its size, so that it can finish. This part lapses
//    after minutes without progress, and is renewed when the upload continues. Other users can't
//    take the owner's quota by declaring a size.
// 3. The stored bytes of an upload that ends without a file wait for garbage collection. They no
//    longer count for the quota, but as abandoned bytes, as `Transaction+AbandonedBytes` says.
// 4. A link limits the bytes and files that are uploaded through it. Stored bytes count at once,
//    and still count after their upload is abandoned.
// 5. Declared chunks are rows, so an upload pays a fee for them until it ends. Its row in the table
//    `expiring` counts the chunks. Where the fee exceeds the stored bytes, it counts in their place
//    for the link and as abandoned bytes.
// 6. Listed chunks escape garbage collection, even if they never arrive and no space is reserved for
//    them. So they are limited like abandoned bytes, for the owner and for all other users apart.
extension Transaction {
    /// Nanoseconds without progress after which the actor's upload expires.
    var uploadTime: UInt64 { actor.user == 0 ? limits.uploadTime / 24 : limits.uploadTime }

    func reserveSpace(_ request: ReserveSpace) throws(Failure) -> DriveResult {
        let (manifest, before) = try extendableUpload(request.upload)
        var mark = before
        try reserve(request.byteCount, for: &mark, fee: chunkFee(of: request.upload, mark))
        try putProgress(of: request.upload, manifest, mark, dueBefore: before.due)
        return DriveResult(upload: request.upload)
    }

    /// Reserves quota for more bytes of an upload, and counts them as stored (invariants 1 and 2).
    /// The caller persists the changed `UploadMark`.
    func reserve(_ byteCount: UInt64, for mark: inout UploadMark, fee: UInt64) throws(Failure) {
        let (size, before) = (mark.size, mark.byteCountStored ?? 0)
        let sum = before + min(byteCount, Limits.fileByteCountMax + 1)
        // A chunk that is sent twice is counted twice, but stored once.
        let stored = min(sum, size ?? .max)
        guard stored <= Limits.fileByteCountMax else {
            throw refusal(.fileTooLarge, value: stored, limit: Limits.fileByteCountMax)
        }
        try chargeLink(
            mark.limitingLink, byteCount: max(stored, fee) - max(before, fee), fileCount: 0)
        let wanted = isOwner && mark.isIncremental != true ? size ?? stored : stored
        if wanted > mark.byteCountReserved {
            // Release the upload's own reservation first, so that a quota error reports only the
            // reservations of other uploads.
            drive.byteCountReserved -= mark.byteCountReserved
            try reserve(wanted)
            mark.byteCountReserved = wanted
        }
        if stored > before { try requireFewAbandoned() }
        mark.byteCount = size
        mark.byteCountStored = stored
    }

    /// Checks that the drive has enough unreserved quota for the bytes, without reserving them.
    func requireUnreserved(_ byteCount: UInt64) throws(Failure) {
        try reserve(byteCount)
        drive.byteCountReserved -= byteCount
    }

    /// Saves an upload that has made progress, and extends its quota reservation and its expiry.
    func putProgress(
        of number: UInt64, _ manifest: ManifestRow, _ mark: UploadMark, dueBefore: UInt64?
    ) throws(Failure) {
        var mark = mark
        // Postpone the expiry only by a 24th of the upload's lifetime or more, because it rewrites
        // two rows.
        if time + uploadTime > mark.expires + uploadTime / 24 { mark.expires = time + uploadTime }
        let isAhead = mark.byteCountReserved > mark.byteCountStored ?? .max
        mark.lapses = isAhead ? time + limits.reservationTime : nil
        if !isOwningAccount {
            let uploader = Actor(
                user: actor.user, groups: actor.groups, domain: actor.domain, link: actor.link)
            mark.actor = try encode(uploader)
        }
        try put(upload: number, manifest, mark, dueBefore: dueBefore)
    }

    /// Releases the quota that an idle upload has reserved for bytes that it hasn't sent yet
    /// (invariant 2).
    func lapse(_ number: UInt64, _ manifest: ManifestRow, _ before: UploadMark) throws(Failure) {
        var mark = before
        mark.byteCountReserved = min(mark.byteCountStored ?? 0, before.byteCountReserved)
        mark.lapses = nil
        drive.byteCountReserved -= before.byteCountReserved - mark.byteCountReserved
        try put(upload: number, manifest, mark, dueBefore: before.due)
    }

    /// Writes an upload's manifest and its row in the expiry index. If the expiry moves later, the
    /// cleanup sweep scheduled for the old time still runs, harmlessly.
    func put(
        upload number: UInt64, _ manifest: ManifestRow, _ mark: UploadMark, dueBefore: UInt64?
    ) throws(Failure) {
        var manifest = manifest
        manifest.upload = mark
        try put(manifest, at: keys.manifest(number))
        guard mark.due != dueBefore else { return }
        var declared: [UInt8] = []
        if let dueBefore {
            declared = try bytes(at: keys.expiring(dueBefore, number)) ?? []
            try remove(keys.expiring(dueBefore, number))
        }
        try put(bytes: declared, at: keys.expiring(mark.due, number))
        requestSweep(at: sweepTime(forUploadsAt: mark.due + 1))
    }

    /// Frees the reservation of an upload that ends.
    func release(_ mark: UploadMark, fee: UInt64, isSaved: Bool) throws(Failure) {
        let stored = mark.byteCountStored ?? 0
        drive.byteCountReserved -= mark.byteCountReserved
        try changeLink(mark.limitingLink) { link in
            link.uploadCount = max(link.uploadCount ?? 0, 1) - 1
            // Refund the upload's charge, because saving the file charges the link for its whole
            // size.
            if isSaved {
                let refund = max(stored, min(fee, mark.size ?? 0))
                link.uploadedByteCount = max(link.uploadedByteCount ?? 0, refund) - refund
            }
        }
        replaceFee(fee, with: nil)
        if !isSaved { abandon(max(stored, fee), byOwner: mark.user == drive.owner) }
    }

    // MARK: The fee of declared chunks

    /// The bytes of quota that an upload was charged for its list of chunks (invariant 5).
    func chunkFee(of number: UInt64, _ mark: UploadMark) throws(Failure) -> UInt64 {
        chunkFee(count: try declaredCount(at: keys.expiring(mark.due, number)))
    }

    func chunkFee(count: UInt64) -> UInt64 {
        (count - min(count, limits.freeChunkCount)) * MetadataFee.chunk
    }

    /// Reads an upload's number of declared chunks from its row in the expiry index. An empty row
    /// means zero.
    func declaredCount(at key: [UInt8]) throws(Failure) -> UInt64 {
        guard let value = try bytes(at: key), !value.isEmpty else { return 0 }
        var reader = KeyReader(value[...])
        guard let count = reader.ordered(), count <= UInt32.max else {
            throw damaged("an upload", key)
        }
        return count
    }

    /// Charges quota for more entries in an upload's chunk list. Call it before `putProgress`,
    /// because the chunk count is stored under the upload's due time, which that call changes.
    func chargeChunks(_ added: Int, to number: UInt64, _ mark: UploadMark) throws(Failure) {
        let key = keys.expiring(mark.due, number)
        let before = try declaredCount(at: key)
        let count = before + UInt64(added)
        let (old, new) = (chunkFee(count: before), chunkFee(count: count))
        let stored = mark.byteCountStored ?? 0
        try chargeLink(
            mark.limitingLink, byteCount: max(stored, new) - max(stored, old), fileCount: 0)
        if new > max(stored, old) { try requireFewAbandoned() }
        replaceFee(old, with: new)
        var value: [UInt8] = []
        value.append(ordered: count)
        try put(bytes: value, at: key)
    }

    // MARK: Listed bytes

    private func listedByteCount(with mark: UploadMark) -> UInt64 {
        (mark.user == drive.owner ? drive.listedByOwner : drive.listedByOthers) ?? 0
    }

    /// Replaces an upload's part of the listed bytes (invariant 6).
    func replaceListed(_ old: UInt64, with new: UInt64, of mark: UploadMark) {
        let sum = min(listedByteCount(with: mark), Limits.driveByteCountMax) + new
        let count = sum > old ? sum - old : nil
        if mark.user == drive.owner {
            drive.listedByOwner = count
        } else {
            drive.listedByOthers = count
        }
    }

    /// Refuses an upload that lists more than it has stored, if too much is listed (invariant 6).
    func requireFewListed(_ byteCount: UInt64, by mark: UploadMark) throws(Failure) {
        let listed = listedByteCount(with: mark)
        guard byteCount > mark.byteCountStored ?? 0, listed >= limits.abandonedByteCountMin,
            listed / Limits.abandonedQuotaCount > drive.byteCountMax
        else { return }
        throw refusal(.tooManyUploads, value: listed)
    }

    // MARK: Upload limits of links

    /// The actor's link, if it is a link for uploading to this drive.
    func limitingLink() throws(Failure) -> (token: FixedBytes<32>, row: LinkRow)? {
        guard !isOwner, let token = actor.link?.token,
            let link = try row(LinkRow.self, at: keys.link(token)),
            link.isUploadOnly == true || link.role.includes(.editor)
        else { return nil }
        return (token, link)
    }

    func requireAllowance(in link: LinkRow, byteCount: UInt64, fileCount: UInt64) throws(Failure) {
        let fileCountMax = link.uploadFileCountMax ?? limits.linkFileCountDefault
        guard fileCount == 0 || link.uploadedFileCount ?? 0 < fileCountMax else {
            throw refusal(.linkFileLimit, limit: fileCountMax)
        }
        let byteCountMax =
            link.uploadByteCountMax ?? min(drive.byteCountMax / 2, limits.linkByteCountDefault)
        let left = byteCountMax - min(link.uploadedByteCount ?? 0, byteCountMax)
        guard byteCount <= left else {
            throw refusal(.linkByteLimit, value: byteCount, limit: left)
        }
    }

    /// Counts uploaded bytes and files against a public link's upload limits (invariant 4).
    /// `fileCount` is 0 or 1.
    func chargeLink(_ token: FixedBytes<32>?, byteCount: UInt64, fileCount: UInt64) throws(Failure)
    {
        guard let token, var link = try row(LinkRow.self, at: keys.link(token)) else { return }
        try requireAllowance(in: link, byteCount: byteCount, fileCount: fileCount)
        link.uploadedByteCount = (link.uploadedByteCount ?? 0) + byteCount
        link.uploadedFileCount = (link.uploadedFileCount ?? 0) + fileCount
        try put(link, at: keys.link(token))
    }

    /// Updates a link's row. Does nothing if the link has been removed.
    func changeLink(_ token: FixedBytes<32>?, _ change: (inout LinkRow) -> Void) throws(Failure) {
        guard let token, var link = try row(LinkRow.self, at: keys.link(token)) else { return }
        change(&link)
        try put(link, at: keys.link(token))
    }
}

extension UploadMark {
    /// The file's size; nil if it isn't known.
    package var size: UInt64? { isOpen == true ? nil : byteCount }

    /// When the cleanup sweep must next visit the upload: the end of its quota reservation, or its
    /// expiry if that is earlier.
    var due: UInt64 { min(lapses ?? .max, expires) }
}
