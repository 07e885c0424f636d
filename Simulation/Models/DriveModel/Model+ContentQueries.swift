internal import Drive
internal import Schema

// The model's checks of answers about chunk lists and uploads.
extension Model {
    func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: ManifestQuery
    ) throws(Refusal) -> Bool {
        let item = try item(query.item)
        if item.kind != .file { throw Refusal(code: .notAFile) }
        let number = query.version ?? item.versionLast
        if number != item.versionLast || query.version == 0 { try require(.editor, at: query.item) }
        let version = item.versions.first { $0.number == number }
        if query.version != nil, version == nil { throw Refusal(code: .noVersion) }
        guard case .manifest(let told) = answer else { return false }
        guard let version else { return told.version == 0 && told.chunks.isEmpty }
        let isPaged = version.hasManifest || version.data != nil
        let starts = Self.starts(of: version.pages)
        var page = Int(query.page)
        if isPaged, let offset = query.offset { page = starts.lastIndex { $0 <= offset } ?? 0 }
        let isThere = page < version.pages.count
        return told.version == number && told.byteCount == version.byteCount
            && told.data == version.data && told.checksum == version.checksum
            && told.saved == version.created && told.page == page
            && told.hashes == version.hashes
            && told.headers == (told.info == nil ? [] : version.headers)
            && told.pageCount == (isPaged ? version.pages.count : 1)
            && told.chunks == (isThere ? version.pages[page] : [])
            && told.start == (isThere ? starts[page] : 0)
    }

    /// The offset in the file at which each page of a chunk list begins.
    private static func starts(of pages: [[UInt8]]) -> [UInt64] {
        pages.indices.map { byteCount(of: Array(pages[..<$0].joined())) }
    }

    func isRight(_ answer: DriveQueryAnswerAnswer, to query: UploadQuery) throws(Refusal) -> Bool {
        if query.chunk == nil, committedUpload(query.upload) != nil {
            guard case .upload(let told) = answer else { return false }
            return told.upload.upload == nil
        }
        let upload = try query.chunk == nil ? upload(query.upload) : extendableUpload(query.upload)
        guard case .upload(let told) = answer else { return false }
        let page = query.page.flatMap { $0 < upload.pages.count ? Int($0) : nil }
        return told.upload.upload?.expires == upload.expires
            && told.upload.upload?.label == upload.label
            && told.chunks == page.map { upload.pages[$0] }
            && told.start == page.map { Self.starts(of: upload.pages)[$0] }
            && Self.missingPlaces(told.missing) == page.map { upload.missing[$0] } ?? []
            && told.found == query.chunk.flatMap { place(of: $0.array, in: upload) }
    }

    private func place(of chunk: [UInt8], in upload: Upload) -> ChunkPlace? {
        for (page, list) in upload.pages.enumerated() {
            guard let place = Self.ids(of: list).firstIndex(of: chunk) else { continue }
            let byteCount = Self.byteCount(of: Array(list[(36 * place)...].prefix(36)))
            return ChunkPlace(
                page: UInt32(page), place: UInt32(place), byteCount: UInt32(byteCount),
                isMissing: upload.missing[page].contains(place))
        }
        return nil
    }

    func isRight(_ told: UploadsAnswer, to query: UploadsQuery) -> Bool {
        let listed = uploads.filter { number, upload in
            let isOwn = (try? self.upload(number)) != nil
            return query.label == nil
                ? isOwn || actor.user == owner : isOwn && upload.label == query.label
        }
        .sorted { ($0.value.due, $0.key) < ($1.value.due, $1.key) }
        return told.cursor == nil && told.uploads.map(\.number) == listed.map(\.key)
            && zip(told.uploads, listed).allSatisfy {
                $0.name == nil || actor.user == owner || role(at: $1.value.item) != nil
            }
    }

    func isRight(_ answer: DriveQueryAnswerAnswer, to begin: BeginUpload) throws(Refusal) -> Bool {
        var model = self
        _ = try model.begin(begin)
        return answer == .uploads(UploadsAnswer())
    }

    /// A client needn't send a known chunk. So only a chunk that the actor can read may be known.
    func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: KnownChunksQuery
    ) throws(Refusal) -> Bool {
        if query.chunks.count % 32 != 0 { throw Refusal(code: .chunksMalformed) }
        var upload: Upload?
        if let number = query.upload { upload = try self.upload(number) }
        guard case .knownChunks(let told) = answer else { return false }
        let listed = upload?.pages.flatMap { Self.ids(of: $0) } ?? []
        let file = editableFile(numbered: upload?.replaced).flatMap { items[$0] }
        let replaced = compared(among: (file?.versions ?? [])[...]).suffix(4).flatMap(\.chunks)
        let own = actor.user == owner ? (Array(items.values) + deleted.values) : []
        let versions = own.flatMap(\.versions)
        let checksums =
            query.includesFiles == true ? versions.compactMap { $0.checksum?.array } : []
        let mayGiveUp = limits.searchedRowCountMax < 1_000
        return told.areKnown.count == query.chunks.count / 32
            && told.areKnown.enumerated().allSatisfy { place, known in
                let id = Array(query.chunks[(32 * place)...].prefix(32))
                if listed.contains(id) { return known == 2 }
                if replaced.contains(id) || checksums.contains(id) { return known == 1 }
                guard versions.contains(where: { $0.chunks.contains(id) }) else {
                    return known == 0 || actor.user == owner && chunksOfLongParts.contains(id)
                }
                return known == 1 || known == 0 && mayGiveUp
            }
    }
}
