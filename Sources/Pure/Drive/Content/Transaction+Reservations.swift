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
//    longer count for the quota, but as abandoned bytes, which have a limit of their own. The owner
//    and all other users are counted apart, so nobody can stop the owner's uploads.
// 4. A link limits the bytes and files that are uploaded through it. Stored bytes count at once,
//    and still count after their upload is abandoned.
extension Transaction {
    /// Nanoseconds without progress after which the actor's upload expires.
    var uploadTime: UInt64 { actor.user == 0 ? limits.uploadTime / 24 : limits.uploadTime }

    func reserveSpace(_ request: ReserveSpace) throws(Failure) -> DriveResult {
        let (manifest, before) = try extendableUpload(request.upload)
        var mark = before
        try reserve(request.byteCount, for: &mark)
        try putProgress(of: request.upload, manifest, mark, dueBefore: before.due)
        return DriveResult(upload: request.upload)
    }

    /// Counts more bytes as stored (invariants 1 and 2). The caller writes the mark.
    func reserve(_ byteCount: UInt64, for mark: inout UploadMark) throws(Failure) {
        let (size, before) = (mark.size, mark.byteCountStored ?? 0)
        let sum = before + min(byteCount, Limits.fileByteCountMax + 1)
        // A chunk that is sent twice is counted twice, but stored once.
        let stored = min(sum, size ?? .max)
        guard stored <= Limits.fileByteCountMax else {
            throw refusal(.fileTooLarge, value: stored, limit: Limits.fileByteCountMax)
        }
        try chargeLink(mark.limitingLink, byteCount: stored - before, fileCount: 0)
        let wanted = isOwner && mark.isIncremental != true ? size ?? stored : stored
        if wanted > mark.byteCountReserved {
            // The upload reserves anew, so that a refusal names only other uploads' reservations.
            drive.byteCountReserved -= mark.byteCountReserved
            try reserve(wanted)
            mark.byteCountReserved = wanted
        }
        if stored > before { try requireFewAbandoned() }
        mark.byteCount = size
        mark.byteCountStored = stored
    }

    /// Checks that the bytes could be reserved, and reserves nothing.
    func requireUnreserved(_ byteCount: UInt64) throws(Failure) {
        try reserve(byteCount)
        drive.byteCountReserved -= byteCount
    }

    /// Writes an upload that has made progress, which postpones its lapse and its expiry.
    func putProgress(
        of number: UInt64, _ manifest: ManifestRow, _ mark: UploadMark, dueBefore: UInt64?
    ) throws(Failure) {
        var mark = mark
        // A smaller gain isn't worth writing two rows.
        if time + uploadTime > mark.expires + uploadTime / 24 { mark.expires = time + uploadTime }
        let isAhead = mark.byteCountReserved > mark.byteCountStored ?? .max
        mark.lapses = isAhead ? time + limits.reservationTime : nil
        if !isOwner {
            let uploader = Actor(
                user: actor.user, groups: actor.groups, domain: actor.domain, link: actor.link)
            mark.actor = try encode(uploader)
        }
        try put(upload: number, manifest, mark, dueBefore: dueBefore)
    }

    /// Releases the space that an idle upload has reserved for bytes to come (invariant 2).
    func lapse(_ number: UInt64, _ manifest: ManifestRow, _ before: UploadMark) throws(Failure) {
        var mark = before
        mark.byteCountReserved = min(mark.byteCountStored ?? 0, before.byteCountReserved)
        mark.lapses = nil
        drive.byteCountReserved -= before.byteCountReserved - mark.byteCountReserved
        try put(upload: number, manifest, mark, dueBefore: before.due)
    }

    /// The sweep for an earlier due time still runs, and finds nothing.
    private func put(
        upload number: UInt64, _ manifest: ManifestRow, _ mark: UploadMark, dueBefore: UInt64?
    ) throws(Failure) {
        var manifest = manifest
        manifest.upload = mark
        try put(manifest, at: keys.manifest(number))
        guard mark.due != dueBefore else { return }
        if let dueBefore { try remove(keys.expiring(dueBefore, number)) }
        try put(bytes: [], at: keys.expiring(mark.due, number))
        requestSweep(at: mark.due + 1)
    }

    /// Frees the reservation of an upload that ends.
    func release(_ mark: UploadMark, isSaved: Bool) throws(Failure) {
        let stored = mark.byteCountStored ?? 0
        drive.byteCountReserved -= mark.byteCountReserved
        try changeLink(mark.limitingLink) { link in
            link.uploadCount = max(link.uploadCount ?? 0, 1) - 1
            // The save charges the link for the whole file.
            if isSaved {
                link.uploadedByteCount = max(link.uploadedByteCount ?? 0, stored) - stored
            }
        }
        guard !isSaved, stored > 0 else { return }
        let byOwner = mark.user == drive.owner
        var count =
            abandoned(byOwner: byOwner)
            ?? AbandonedBytes(byteCount: 0, expires: time + limits.abandonedTime)
        count.byteCount = min(count.byteCount + stored, Limits.driveByteCountMax)
        if byOwner { drive.abandonedByOwner = count } else { drive.abandonedByOthers = count }
    }

    // MARK: Abandoned bytes

    private func abandoned(byOwner: Bool) -> AbandonedBytes? {
        let count = byOwner ? drive.abandonedByOwner : drive.abandonedByOthers
        return isOver(count?.expires) ? nil : count
    }

    /// Enforces invariant 3.
    func requireFewAbandoned() throws(Failure) {
        guard let count = abandoned(byOwner: isOwner) else { return }
        let quota = min(drive.byteCountMax, Limits.driveByteCountMax)
        guard count.byteCount < max(2 * quota, limits.abandonedByteCountMin) else {
            let minutes = (count.expires - time) / 60_000_000_000 + 1
            throw refusal(.tooManyAbandoned, value: count.byteCount, limit: minutes)
        }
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

    /// Counts an upload for a link (invariant 4). `fileCount` is 0 or 1.
    func chargeLink(_ token: FixedBytes<32>?, byteCount: UInt64, fileCount: UInt64) throws(Failure)
    {
        guard let token, var link = try row(LinkRow.self, at: keys.link(token)) else { return }
        try requireAllowance(in: link, byteCount: byteCount, fileCount: fileCount)
        link.uploadedByteCount = (link.uploadedByteCount ?? 0) + byteCount
        link.uploadedFileCount = (link.uploadedFileCount ?? 0) + fileCount
        try put(link, at: keys.link(token))
    }

    /// Does nothing if the link has been removed.
    func changeLink(_ token: FixedBytes<32>?, _ change: (inout LinkRow) -> Void) throws(Failure) {
        guard let token, var link = try row(LinkRow.self, at: keys.link(token)) else { return }
        change(&link)
        try put(link, at: keys.link(token))
    }
}

extension UploadMark {
    /// The file's size; nil if it isn't known.
    package var size: UInt64? { isOpen == true ? nil : byteCount ?? byteCountReserved }

    /// When a sweep has to look at the upload.
    var due: UInt64 { min(lapses ?? .max, expires) }
}
