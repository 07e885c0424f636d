internal import Drive
internal import Schema

// The model's multipart uploads, and content that is copied from a version.
extension Model {
    struct Multipart: Equatable {
        let name: String
        let headers: [VersionHeader]
        var revision: UInt64 = 0
        var parts: [UInt64: Part] = [:]

        var fee: Int {
            parts.values.reduce(2 * name.utf8.count + Model.byteCount(of: headers)) {
                $0 + 128 + $1.pages.joined().count + ($1.name ?? "").utf8.count
            }
        }
    }

    struct Part: Equatable {
        let name: String?
        let tag: FixedBytes<16>?
        let created: UInt64
        var pages: [[UInt8]] = []
        var hasManifest = false

        var byteCount: UInt64 { pages.reduce(0) { $0 + Model.byteCount(of: $1) } }
        var chunks: [[UInt8]] { pages.flatMap(Model.ids) }
    }

    static func byteCount(of headers: [VersionHeader]) -> Int {
        headers.map { $0.name + $0.value }.joined().utf8.count
    }

    private var parts: [Part] { uploads.values.compactMap(\.multipart).flatMap(\.parts.values) }

    /// The chunks of the parts of all multipart uploads in progress.
    package var chunksOfParts: [[UInt8]] { parts.flatMap(\.chunks) }

    /// The chunks in the manifests of parts. Until they are swept, they count as saved content.
    var chunksOfLongParts: [[UInt8]] {
        (parts + unsweptParts).filter(\.hasManifest).flatMap(\.chunks)
    }

    func multipart(_ number: UInt64) throws(Refusal) -> (Upload, Multipart) {
        guard actor.user == owner, let upload = uploads[number], let state = upload.multipart else {
            throw Refusal(code: .noUpload)
        }
        return (upload, state)
    }

    // MARK: Commands

    mutating func change(_ change: MultipartChange) throws(Refusal) -> DriveResult {
        if actor.user != owner { throw Refusal(code: .noDrive) }
        switch change.step {
        case .begin(let begin): return try self.begin(begin)
        case .put(let put): return try self.put(put)
        case .remove(let remove):
            _ = try multipart(remove.upload)
            guard let part = takePart(remove.number, of: remove.upload) else {
                throw Refusal(code: .noPart)
            }
            abandon(part.byteCount, byOwner: true)
            return revise(remove.upload, try multipart(remove.upload).0)
        case .finish(let finish):
            let (upload, state) = try multipart(finish.upload)
            if state.revision != finish.revision { throw Refusal(code: .partsChanged) }
            abandon(upload.stored - min(upload.stored, finish.byteCountSaved), byOwner: true)
            endUpload(finish.upload, isSaved: true)
            return DriveResult(upload: finish.upload)
        }
    }

    private mutating func begin(_ request: BeginMultipart) throws(Refusal) -> DriveResult {
        if request.isUnique, multiparts.contains(where: { $0.name == Array(request.name.utf8) }) {
            throw Refusal(code: .nameTaken)
        }
        if Self.byteCount(of: request.headers) > 8_192 { throw Refusal(code: .headersTooLarge) }
        var trial = self
        _ = try trial.begin(BeginUpload(byteCount: request.byteCount, item: .item(1)))
        var upload = Upload(
            user: owner, link: nil, item: 1, expires: 0, size: nil, label: nil, limitingLink: nil,
            actor: actor)
        upload.multipart = Multipart(name: request.name, headers: request.headers)
        return revise(takeNumber(), upload)
    }

    private mutating func put(_ put: PutPart) throws(Refusal) -> DriveResult {
        _ = try multipart(put.upload)
        var part = Part(name: put.name, tag: put.tag, created: time)
        switch put.content.source {
        case .inlineChunks(let inline):
            try requireFresh(inline.chunks)
            part.pages = [inline.chunks]
        case .upload(let reference):
            let upload = try upload(reference.number)
            guard upload.missing.allSatisfy(\.isEmpty) else { throw Refusal(code: .chunksMissing) }
            (part.pages, part.hasManifest) = (upload.pages, true)
            endUpload(reference.number, isSaved: true)
        case .small, .version: throw Refusal(code: .chunksMalformed)
        }
        if let old = takePart(put.number, of: put.upload),
            old.hasManifest || part.hasManifest || old.pages != part.pages
        {
            abandon(old.byteCount, byOwner: true)
        }
        var (upload, state) = try multipart(put.upload)
        if state.parts.count >= limits.partCountMax { throw Refusal(code: .tooManyParts) }
        try store(part.byteCount, in: &upload, fee: 0)
        state.parts[put.number] = part
        upload.multipart = state
        return revise(put.upload, upload)
    }

    private mutating func takePart(_ number: UInt64, of upload: UInt64) -> Part? {
        guard let part = uploads[upload]?.multipart?.parts.removeValue(forKey: number) else {
            return nil
        }
        uploads[upload]?.stored -= part.byteCount
        uploads[upload]?.reserved -= part.byteCount
        return part
    }

    private mutating func revise(_ number: UInt64, _ upload: Upload) -> DriveResult {
        var upload = upload
        upload.multipart?.revision += 1
        let lifetime = 2 * limits.uploadTime
        if time + lifetime > upload.expires + lifetime / 48 { upload.expires = time + lifetime }
        return progress(number, upload)
    }

    /// Returns `new` with the content of an existing version.
    func copy(
        _ source: VersionReference, as new: ModelFileVersion, after earlier: [ModelFileVersion]
    ) throws(Refusal) -> ModelFileVersion {
        if actor.link != nil { throw Refusal(code: .forbidden) }
        let item = try item(source.item)
        if source.version != item.versionLast || source.version == 0 {
            try require(.editor, at: source.item)
        }
        guard var copy = item.versions.first(where: { $0.number == source.version }) else {
            throw Refusal(code: .noVersion)
        }
        (copy.modified, copy.headers, copy.isKept) = (new.modified, new.headers, false)
        try requireRoom(charge(of: copy, after: earlier[...]))
        return copy
    }

    // MARK: Queries

    /// The multipart uploads, in the order of their names and numbers.
    private var multiparts: [(name: [UInt8], number: UInt64)] {
        uploads.compactMap { number, upload in
            upload.multipart.map { (name: Array($0.name.utf8), number: number) }
        }
        .sorted { $0.name == $1.name ? $0.number < $1.number : $0.name.precedes($1.name) }
    }

    func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: MultipartsQuery
    ) throws(Refusal) -> Bool {
        if actor.user != owner { throw Refusal(code: .noDrive) }
        guard case .multiparts(let told) = answer else { return false }
        let listed = multiparts.filter { name, number in
            guard name.starts(with: query.prefix) else { return false }
            guard let after = query.afterName else { return true }
            return name == after ? number > query.afterUpload ?? .max : after.precedes(name)
        }
        return Self.isPage(told.uploads.map(\.number), told.hasMore, of: listed.map(\.number))
    }

    func isRight(_ answer: DriveQueryAnswerAnswer, to query: PartsQuery) throws(Refusal) -> Bool {
        let named = multiparts.first { $0.name == Array((query.name ?? "").utf8) }
        let number = query.upload ?? named?.number ?? 0
        let (upload, state) = try multipart(number)
        guard case .parts(let told) = answer, told.upload.number == number,
            let mark = told.upload.upload.upload, mark.byteCountReserved == upload.reserved,
            mark.multipart?.revision == state.revision, mark.multipart?.headers == state.headers
        else { return false }
        let listed = state.parts.keys.filter { $0 >= query.first && query.countMax > 0 }.sorted()
        return Self.isPage(told.parts.map(\.number), told.hasMore, of: listed)
            && told.parts.count <= query.countMax
            && told.parts.allSatisfy { info in
                guard let part = state.parts[info.number] else { return false }
                return info.row.byteCount == part.byteCount && info.row.name == part.name
                    && info.row.tag == part.tag && info.row.created == part.created
                    && info.chunks == query.page.flatMap { part.pages.dropFirst(Int($0)).first }
                    && info.pageCount == query.page.map { _ in UInt32(part.pages.count) }
            }
    }

    /// Whether a page is the start of the whole list, makes progress, and says if more follows.
    private static func isPage(_ page: [UInt64], _ hasMore: Bool, of all: [UInt64]) -> Bool {
        all.starts(with: page) && hasMore == (page.count < all.count) && !(hasMore && page.isEmpty)
    }
}

extension [UInt8] {
    fileprivate func precedes(_ other: [UInt8]) -> Bool { lexicographicallyPrecedes(other) }
}
