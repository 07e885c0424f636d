internal import Cluster
internal import Crypto
package import Identity
internal import KeyValue
internal import Schema
internal import World

// Saving the content of an existing file, without moving its bytes.
extension Uploads {
    /// Saves a version's content as another file, or as the next version of its own file. The copy
    /// keeps the checksum and the hashes. All other metadata comes from `file`.
    package func save(
        copyOf content: FileContent, as file: UploadRequest, for caller: Caller
    ) async throws -> SavedFile {
        try file.check(for: caller)
        try beginCopy(of: content, to: file.drive, caller)
        func save(_ content: Content, _ stored: StoredContent? = nil) async throws -> DriveAnswer {
            try await self.save(
                content, as: file, caller, request: caller.request, reserved: stored?.reserved,
                checked: stored?.checked)
        }
        let page = content.firstPage
        let empty = ContentSource.small(SmallContent(data: []))
        var copy = Content(checksum: page.checksum, hashes: page.hashes, source: empty)
        let answer: DriveAnswer
        if content.id.drive == file.drive, content.version > 0 {
            copy.source = .version(
                VersionReference(item: content.id.number, version: content.version))
            answer = try await save(copy)
        } else if page.chunks.isEmpty {
            copy.source = .small(SmallContent(data: page.data ?? []))
            answer = try await save(copy)
        } else {
            // The owner of the source may have stated a false checksum for several chunks.
            if file.drive != caller.drive || caller.isInTeamDrive,
                page.pageCount > 1 || page.fileChunks.count > 1
            {
                copy.checksum = nil
            }
            var begin = file.beginning
            begin.byteCount = content.byteCount
            answer = try await ManifestWriter(files, begin, in: file.drive, caller)
                .cancellingOnFailure {
                    try await $0.append(0..<content.byteCount, of: content)
                    let stored = try await $0.finish()
                    copy.source = stored.source
                    let answer = try await save(copy, stored)
                    await $0.release(after: answer)
                    return answer
                }
        }
        return try SavedFile(answer.results, in: file.drive, for: caller)
    }

    /// Makes a range of a version a part of an upload. Without a range, the part is the whole version.
    package func copyPart(
        number: UInt64, of upload: MultipartUpload, from content: FileContent,
        range: Range<UInt64>? = nil, for caller: Caller
    ) async throws -> UploadPart {
        try beginCopy(of: content, to: upload.id.drive, caller)
        let range = range ?? 0..<content.byteCount
        guard range.upperBound <= content.byteCount else {
            throw ServiceError(
                .invalid, "invalid_range",
                "the source has only \(content.byteCount) bytes; copy a range within it")
        }
        if content.firstPage.chunks.isEmpty {
            let data = content.firstPage.data ?? []
            let bytes = Array(data.dropFirst(Int(range.lowerBound)).prefix(range.count))
            var part = PartRequest(number: number)
            (part.byteCount, part.computesMD5) = (bytes.count, true)
            return try await uploadPart(
                part, of: upload, from: InMemoryByteSource(bytes), for: caller)
        }
        let part = UploadPart(
            number: number, name: nil, byteCount: UInt64(range.count),
            tag: content.tag(ofPart: range),
            created: WallTime(stored: await files.groups.timeAgreed()))
        let begin = beginningOfPart(byteCount: range.count, caller)
        try await ManifestWriter(files, begin, in: caller.drive, caller).cancellingOnFailure {
            try await $0.append(range, of: content)
            try await put(part, of: upload, $0.finish(), caller)
        }
        return part
    }

    /// Records the read. Refuses a caller with a link, because a copy would get around the link's
    /// download limit.
    private func beginCopy(of content: FileContent, to drive: DriveID, _ caller: Caller) throws {
        if caller.isReadOnly { throw ServiceError.readOnly }
        guard caller.link == nil else { throw DriveError(code: .forbidden) }
        try files.recordRead(of: content, as: .copy(to: drive), by: caller)
    }
}

extension FileContent {
    /// Identifies a range of this version without reading it.
    fileprivate func tag(ofPart range: Range<UInt64>) -> MD5.Digest {
        if range == 0..<byteCount, let md5 = hashes.contentMD5 { return md5 }
        let numbers = [id.drive.rawValue, id.number, version, saved]
        let input = (numbers + [range.lowerBound, range.upperBound]).flatMap { [UInt8](fixed: $0) }
        return unsafe MD5.digest(of: input.span.bytes)
    }
}
