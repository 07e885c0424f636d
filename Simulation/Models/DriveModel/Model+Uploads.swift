internal import Drive
internal import Schema

// The model's uploads, their reservations and the upload limits of links.
extension Model {
    private var uploadTime: UInt64 { limits.uploadTime / (actor.user == 0 ? 24 : 1) }

    mutating func begin(_ begin: BeginUpload) throws(Refusal) -> DriveResult {
        let item = try extendable(begin.item)
        if let draft = begin.draft {
            let found = try occupant(of: begin.item, draft.name)
            if !holds(draft.conditions, for: found),
                draft.copiesOnConflict != true || !isVisibleFile(found)
            {
                throw Refusal(code: .changed)
            }
            if found != nil, !isVisibleFile(found) { throw Refusal(code: .nameTaken) }
            if let found, holds(draft.conditions, for: found), isLocked(found) {
                throw Refusal(code: .locked)
            }
        }
        if let file = editableFile(numbered: begin.replaced), isLocked(file) {
            throw Refusal(code: .locked)
        }
        let kept = actor.user == owner ? 0 : limits.uploadCountMax / 4
        let ofLink = limitingLink.flatMap { links[$0]?.uploadCount } ?? 0
        if uploads.count >= Int(limits.uploadCountMax - kept) || ofLink >= limits.linkUploadCountMax
        {
            throw Refusal(code: .tooManyUploads)
        }
        try requireAllowance(in: limitingLink, byteCount: begin.byteCount ?? 0, isFile: true)
        var isIncremental = false
        if begin.declaresChunks == true, let draft = begin.draft, let size = begin.byteCount,
            size > byteCountFree, let found = try occupant(of: begin.item, draft.name)
        {
            isIncremental = size - byteCountFree <= items[found]?.byteCount ?? 0
        }
        if begin.declaresChunks == true, begin.draft == nil, let size = begin.byteCount,
            size > byteCountFree, let file = begin.replaced, isEditor(role(at: file))
        {
            isIncremental = size - byteCountFree <= items[file]?.byteCount ?? 0
        }
        if let number = begin.multipart {
            isIncremental = try begin.byteCount ?? .max <= multipart(number).0.reserved
        }
        if !isIncremental { try requireRoom(begin.byteCount ?? 0) }
        try requireFewAbandoned()
        let number = takeNumber()
        var upload = Upload(
            user: actor.user, link: actor.user == 0 ? actor.link?.token : nil, item: item,
            expires: time + uploadTime, size: begin.byteCount, label: begin.label,
            limitingLink: limitingLink, actor: actor)
        upload.isIncremental = isIncremental
        upload.replaced = editableFile(numbered: begin.replaced)
        if let token = limitingLink { links[token]?.uploadCount = ofLink + 1 }
        try store(begin.byteCountStored ?? 0, in: &upload, fee: 0)
        return progress(number, upload)
    }

    func editableFile(numbered number: UInt64?) -> UInt64? {
        number.flatMap { items[$0]?.kind == .file && isEditor(role(at: $0)) ? $0 : nil }
    }

    func extendable(_ place: ItemReference) throws(Refusal) -> UInt64 {
        if hasUploadLink(to: place) { return place.number ?? 0 }
        let item = try visible(place)
        if way(up: item).contains(2) { throw Refusal(code: .noItem) }
        try require(.editor, at: item)
        return item
    }

    func upload(_ number: UInt64) throws(Refusal) -> Upload {
        guard let upload = uploads[number], upload.user == actor.user, upload.multipart == nil,
            upload.link == (actor.user == 0 ? actor.link?.token : nil)
        else { throw Refusal(code: .noUpload) }
        return upload
    }

    func extendableUpload(_ number: UInt64) throws(Refusal) -> Upload {
        let upload = try upload(number)
        if actor.user != owner { _ = try extendable(.item(upload.item)) }
        return upload
    }

    mutating func reserve(_ request: ReserveSpace) throws(Refusal) -> DriveResult {
        var upload = try extendableUpload(request.upload)
        try store(request.byteCount, in: &upload, fee: fee(of: upload))
        return progress(request.upload, upload)
    }

    mutating func add(_ add: AddChunks) throws(Refusal) -> DriveResult {
        var upload = try extendableUpload(add.upload)
        if add.page != upload.pages.count || add.page >= limits.pageCountOfManifestMax {
            throw Refusal(code: .uploadPage)
        }
        try Self.requireWellFormed(add.chunks)
        if add.chunks.isEmpty || add.missing.map({ 36 * $0.count != add.chunks.count }) ?? false {
            throw Refusal(code: .chunksMalformed)
        }
        let oldFee = fee(of: upload)
        upload.pages.append(add.chunks)
        upload.missing.append(Self.missingPlaces(add.missing))
        if upload.byteCount > upload.size ?? .max { throw Refusal(code: .uploadTooLong) }
        if upload.size == nil, upload.byteCount > upload.stored {
            try store(upload.byteCount - upload.stored, in: &upload, fee: oldFee)
        }
        let listed = uploads.values.filter { ($0.user == owner) == (upload.user == owner) }
            .reduce(Self.byteCount(of: add.chunks)) { $0 + $1.byteCount }
        if upload.byteCount > upload.stored, listed >= limits.abandonedByteCountMin,
            listed / 4 > byteCountMax
        {
            throw Refusal(code: .tooManyUploads)
        }
        let added = max(upload.stored, fee(of: upload)) - max(upload.stored, oldFee)
        try charge(upload.limitingLink, byteCount: added, isFile: false)
        if added > 0 { try requireFewAbandoned() }
        return progress(add.upload, upload)
    }

    mutating func receive(_ receive: ReceiveChunk) throws(Refusal) -> DriveResult {
        var upload = try extendableUpload(receive.upload)
        let page = Int(receive.page)
        if page >= upload.pages.count { throw Refusal(code: .uploadPage) }
        guard upload.missing[page].remove(Int(receive.place)) != nil else {
            return DriveResult(upload: receive.upload)
        }
        return progress(receive.upload, upload)
    }

    mutating func store(_ byteCount: UInt64, in upload: inout Upload, fee: UInt64)
        throws(Refusal)
    {
        let stored = min(UInt128(upload.stored) + UInt128(byteCount), UInt128(upload.size ?? .max))
        if stored > 16 << 40 { throw Refusal(code: .fileTooLarge) }
        let added = UInt64(stored) - upload.stored
        let uncovered = max(upload.stored + added, fee) - max(upload.stored, fee)
        try charge(upload.limitingLink, byteCount: uncovered, isFile: false)
        upload.stored += added
        let isAhead = actor.user == owner && !upload.isIncremental
        let wanted = max(upload.stored, isAhead ? upload.size ?? 0 : 0)
        try requireRoom(wanted - upload.reserved)
        upload.reserved = wanted
        if added > 0 { try requireFewAbandoned() }
    }

    mutating func progress(_ number: UInt64, _ upload: Upload) -> DriveResult {
        var upload = upload
        if time + uploadTime > upload.expires + uploadTime / 24 {
            upload.expires = time + uploadTime
        }
        upload.lapses = upload.reserved > upload.stored ? time + limits.reservationTime : nil
        upload.actor = actor
        uploads[number] = upload
        return DriveResult(upload: number)
    }

    mutating func endUpload(_ number: UInt64, isSaved: Bool) {
        guard let upload = uploads.removeValue(forKey: number) else { return }
        unsweptParts += upload.multipart.map { Array($0.parts.values) } ?? []
        if let token = upload.limitingLink, var link = links[token] {
            link.uploadCount = max(link.uploadCount ?? 0, 1) - 1
            let uploaded = link.uploadedByteCount ?? 0
            let refund = max(upload.stored, min(fee(of: upload), upload.size ?? 0))
            if isSaved { link.uploadedByteCount = uploaded - min(refund, uploaded) }
            links[token] = link
        }
        if !isSaved { abandon(max(upload.stored, fee(of: upload)), byOwner: upload.user == owner) }
    }

    private func requireFewAbandoned() throws(Refusal) {
        if let count = abandoned[actor.user == owner], count.expires > time,
            count.byteCount / 4 >= byteCountMax, count.byteCount >= limits.abandonedByteCountMin
        {
            throw Refusal(code: .tooManyAbandoned)
        }
    }

    // MARK: Links

    var limitingLink: FixedBytes<32>? {
        guard actor.user != owner, let token = actor.link?.token, let link = links[token],
            link.isUploadOnly == true || link.role == .editor
        else { return nil }
        return token
    }

    func requireAllowance(in token: FixedBytes<32>?, byteCount: UInt64, isFile: Bool)
        throws(Refusal)
    {
        guard let token, let link = links[token] else { return }
        if isFile,
            link.uploadedFileCount ?? 0 >= link.uploadFileCountMax ?? limits.linkFileCountDefault
        {
            throw Refusal(code: .linkFileLimit)
        }
        let limit = link.uploadByteCountMax ?? min(byteCountMax / 2, limits.linkByteCountDefault)
        if byteCount > 0, UInt128(link.uploadedByteCount ?? 0) + UInt128(byteCount) > limit {
            throw Refusal(code: .linkByteLimit)
        }
    }

    mutating func charge(_ token: FixedBytes<32>?, byteCount: UInt64, isFile: Bool) throws(Refusal)
    {
        try requireAllowance(in: token, byteCount: byteCount, isFile: isFile)
        guard let token, var link = links[token] else { return }
        link.uploadedByteCount = (link.uploadedByteCount ?? 0) + byteCount
        link.uploadedFileCount = (link.uploadedFileCount ?? 0) + (isFile ? 1 : 0)
        links[token] = link
    }
}

extension Model.Upload {
    var due: UInt64 { min(expires, lapses ?? .max) }

    /// The total size of the chunks that the upload has declared.
    var byteCount: UInt64 { pages.reduce(0) { $0 + Model.byteCount(of: $1) } }
}
