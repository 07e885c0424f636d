internal import KeyValue
internal import Schema

// Multipart uploads: uploads whose content arrives as numbered parts, in any order.
//
// 1. A multipart upload is an upload of the drive's owner that has parts instead of pages. It is
//    counted, cancelled and expired like any other. No other operation on uploads accepts it.
// 2. A part refers to its chunks as a version does: inline, or through a manifest. So it protects
//    them from garbage collection.
// 3. The upload reserves exactly the bytes of its parts, and pays a fee for their rows.
// 4. Each change of the parts raises the upload's revision. A gateway lists the parts' chunks as a
//    file's content, and the transaction that saves the file finishes that revision.
// 5. When the upload ends, its quota and its name are freed at once. Its parts are swept later.
// 6. The editors of a team drive have multipart uploads too. Each sees only their own.
extension Transaction {
    func change(_ change: MultipartChange) throws(Failure) -> DriveResult {
        guard isOwner || drive.team != nil else { throw refusal(.noDrive) }
        if !isOwner { try require(.editor, on: walk(from: WellKnownItem.root)) }
        return switch change.step {
        case .begin(let begin): try self.begin(begin)
        case .put(let put): try putPart(put)
        case .remove(let remove): try removePart(remove)
        case .finish(let finish): try self.finish(finish)
        }
    }

    /// The rows of a multipart upload in progress.
    struct MultipartUpload {
        let number: UInt64
        var manifest: ManifestRow
        var mark: UploadMark
        var state: MultipartMark
    }

    func multipartUpload(_ number: UInt64) throws(Failure) -> MultipartUpload {
        guard isOwner || drive.team != nil,
            let manifest = try row(ManifestRow.self, at: keys.manifest(number)),
            let mark = manifest.upload, let state = mark.multipart, mark.user == actor.user
        else { throw refusal(.noUpload, value: number) }
        return MultipartUpload(number: number, manifest: manifest, mark: mark, state: state)
    }

    private func begin(_ begin: BeginMultipart) throws(Failure) -> DriveResult {
        if begin.isUnique, try multipartUpload(named: begin.name) != nil {
            throw refusal(.nameTaken, name: begin.draft?.name)
        }
        try checkSize(of: begin.headers)
        let root = ItemReference(number: WellKnownItem.root)
        try checkMayBegin(BeginUpload(byteCount: begin.byteCount, item: root))
        let fee = MetadataFee.multipart(name: begin.name, headers: begin.headers)
        let upload = MultipartUpload(
            number: takeNumber(),
            manifest: ManifestRow(versionCount: 0, pageCount: 0, byteCount: 0),
            mark: UploadMark(
                user: actor.user, expires: 0, byteCountReserved: 0, item: WellKnownItem.root,
                isOpen: true, draft: begin.draft, byteCountStored: 0, created: time),
            state: MultipartMark(name: begin.name, revision: 0, fee: fee, headers: begin.headers))
        drive.uploadCount += 1
        replaceFee(nil, with: fee)
        try put(bytes: [], at: keys.multipart(begin.name, upload.number), isNew: true)
        return try putRevision(of: upload, dueBefore: nil)
    }

    private func putPart(_ request: PutPart) throws(Failure) -> DriveResult {
        var upload = try multipartUpload(request.upload)
        let key = keys.part(request.upload, request.number)
        var part = try part(holding: request.content)
        (part.name, part.tag) = (request.name, request.tag)
        part.verifiedChecksum = request.verifiedChecksum
        part.fee += UInt64(request.name?.utf8.count ?? 0)
        if let old = try row(PartRow.self, at: key) {
            // A part that is sent again usually has the same chunks, which leaves no garbage.
            let isSame = old.chunks != nil && old.chunks == part.chunks
            try take(old, at: key, outOf: &upload, isAbandoned: !isSame)
        }
        let count = upload.manifest.partCount ?? 0
        guard count < limits.partCountMax else {
            throw refusal(.tooManyParts, limit: UInt64(limits.partCountMax))
        }
        upload.manifest.partCount = count + 1
        try reserve(part.byteCount, for: &upload.mark, fee: 0)
        upload.state.fee += part.fee
        replaceFee(nil, with: part.fee)
        try put(part, at: key)
        if let chunks = part.chunks.flatMap({ ChunkList($0) }) {
            try addReferences(chunks, from: key)
        }
        return try putRevision(of: upload, dueBefore: upload.mark.due)
    }

    /// Makes a part of a command's content. If that is an upload, the upload ends.
    private func part(holding content: Content) throws(Failure) -> PartRow {
        var part = PartRow(byteCount: 0, created: time, fee: 0)
        switch content.source {
        case .inlineChunks(let short):
            guard let chunks = ChunkList(short.chunks) else { throw refusal(.chunksMalformed) }
            if !chunks.bytes.isEmpty { try requireFreshCheck() }
            (part.byteCount, part.chunks) = (chunks.byteCount, short.chunks)
            part.fee = MetadataFee.version(chunkCount: chunks.count)
        case .upload(let reference):
            let (manifest, mark) = try upload(reference.number)
            guard mark.missingCount == nil else {
                throw refusal(.chunksMissing, value: mark.missingCount.map { UInt64($0) })
            }
            let count = try declaredCount(at: keys.expiring(mark.due, reference.number))
            (part.byteCount, part.manifest) = (manifest.byteCount, reference.number)
            part.fee = MetadataFee.version(chunkCount: Int(count))
            try end(reference.number, manifest, mark, versionCount: 1)
        case .small, .version: throw refusal(.chunksMalformed)
        }
        return part
    }

    private func removePart(_ request: RemovePart) throws(Failure) -> DriveResult {
        var upload = try multipartUpload(request.upload)
        let key = keys.part(request.upload, request.number)
        guard let part = try row(PartRow.self, at: key) else {
            throw refusal(.noPart, value: request.number)
        }
        try take(part, at: key, outOf: &upload, isAbandoned: true)
        return try putRevision(of: upload, dueBefore: upload.mark.due)
    }

    private func finish(_ finish: FinishMultipart) throws(Failure) -> DriveResult {
        let upload = try multipartUpload(finish.upload)
        guard upload.state.revision == finish.revision else { throw refusal(.partsChanged) }
        let stored = upload.mark.byteCountReserved
        abandon(stored - min(stored, finish.byteCountSaved), byOwner: isOwningAccount)
        try end(finish.upload, upload.manifest, upload.mark, versionCount: 0, isSaved: true)
        return DriveResult(upload: finish.upload)
    }

    /// Removes a part from an upload in progress, and frees its quota (invariant 3).
    private func take(
        _ part: PartRow, at key: [UInt8], outOf upload: inout MultipartUpload, isAbandoned: Bool
    ) throws(Failure) {
        guard let count = upload.manifest.partCount, count > 0, part.fee <= upload.state.fee,
            part.byteCount <= upload.mark.byteCountReserved
        else { throw damaged("a part", key) }
        upload.manifest.partCount = count > 1 ? count - 1 : nil
        upload.mark.byteCountReserved -= part.byteCount
        upload.mark.byteCountStored = upload.mark.byteCountReserved
        drive.byteCountReserved -= part.byteCount
        upload.state.fee -= part.fee
        replaceFee(part.fee, with: nil)
        if isAbandoned { abandon(part.byteCount, byOwner: isOwningAccount) }
        try remove(part, at: key)
    }

    private func remove(_ part: PartRow, at key: [UInt8]) throws(Failure) {
        if let chunks = part.chunks.flatMap({ ChunkList($0) }) {
            try dropReferences(chunks, from: key)
        }
        if let manifest = part.manifest { try drop(manifest: manifest, of: nil) }
        try remove(key)
    }

    /// Writes the upload's next revision, and postpones its expiry.
    private func putRevision(
        of upload: MultipartUpload, dueBefore: UInt64?
    ) throws(Failure) -> DriveResult {
        var mark = upload.mark
        mark.multipart = upload.state
        mark.multipart?.revision += 1
        // The expiry moves in steps, because moving it rewrites two rows.
        let expires = time + limits.multipartTime
        if expires > mark.expires + limits.multipartTime / 48 { mark.expires = expires }
        try putProgress(of: upload.number, upload.manifest, mark, dueBefore: dueBefore)
        return DriveResult(upload: upload.number)
    }

    // MARK: Ending (invariant 5)

    /// Frees the name and the fees of a multipart upload that ends.
    func release(_ state: MultipartMark, of number: UInt64) throws(Failure) {
        replaceFee(state.fee, with: nil)
        try remove(keys.multipart(state.name, number))
    }

    /// Removes some parts of an upload that has ended, and at least one. The caller persists the
    /// changed manifest.
    func sweepParts(of number: UInt64, _ manifest: inout ManifestRow) throws(Failure) {
        guard var count = manifest.partCount else { return }
        let prefix = keys.parts(of: number)
        var found: [(key: [UInt8], part: PartRow)] = []
        try scan(prefix) { (rest, value) throws(Failure) in
            found.append((prefix + rest, try decode(PartRow.self, value, at: prefix + rest)))
            return found.count < limits.sweptItemCount
        }
        guard !found.isEmpty, found.count <= count else { throw damaged("parts", prefix) }
        for (key, part) in found {
            try remove(part, at: key)
            count -= 1
            guard hasSweepBudget else { break }
        }
        manifest.partCount = count > 0 ? count : nil
    }
}

extension DriveKeys {
    func parts(of upload: UInt64) -> [UInt8] {
        var key = table(.part)
        key.append(ordered: upload)
        return key
    }

    func part(_ upload: UInt64, _ number: UInt64) -> [UInt8] {
        var key = parts(of: upload)
        key.append(ordered: number)
        return key
    }

    /// The zero byte ends the name, because the schema allows none inside a string.
    func multiparts(named name: String) -> [UInt8] { table(.multipart) + name.utf8 + [0] }

    func multipart(_ name: String, _ upload: UInt64) -> [UInt8] {
        var key = multiparts(named: name)
        key.append(ordered: upload)
        return key
    }
}
