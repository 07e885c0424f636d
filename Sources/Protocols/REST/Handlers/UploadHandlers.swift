internal import APIModel
internal import Files
internal import Frontend
internal import HTTP
internal import Identity

// Handlers for uploads in one request and in chunks.
extension RESTService {
    static let uploadRoutes = [
        Route(uploadFile), Route(uploadVersion), Route(responding: uploadFromForm),
        Route(startUpload), Route(declareChunks), Route(uploadChunk), Route(uploadChunks),
        Route(responding: completeUpload), Route(uploadBatch), Route(checkHash), Route(listUploads),
        Route(cancelUpload),
    ]

    // MARK: One request

    private func uploadFile(_ input: API.UploadFile, _ call: APICall) async throws -> API.SavedFile
    {
        try await upload(to: .name(input.name, in: call.item(input.folder)), input.content, call)
    }

    private func uploadVersion(_ input: API.UploadVersion, _ call: APICall) async throws
        -> API.SavedFile
    {
        try await upload(to: .file(call.item(input.file)), input.content, call)
    }

    private func upload(
        to target: UploadRequest.Target, _ content: API.ContentParameters, _ call: APICall
    ) async throws -> API.SavedFile {
        let request = call.request
        var file = UploadRequest(target)
        file.byteCount = request.byteCountDeclared ?? (request.hasBody ? nil : 0)
        file.mediaType = try Self.mediaType(request.header("Content-Type"))
        file.modified = content.modified
        file.mode = content.mode?.bits
        file.checksum = try content.checksum.digest()
        (file.precondition, file.copiesOnConflict) = try call.conditions(content.conditions)
        return await describe(
            try await files.uploads.upload(
                file, from: BodySource(request: request), for: call.caller), call
        )
    }

    static func mediaType(_ header: String?) throws -> String? {
        do { return try header.map { try API.MediaType(json: $0.json, .reject).text } } catch {
            throw HTTPError(
                status: 400, code: "bad_media_type",
                message: "a media type has at most 127 printable ASCII characters")
        }
    }

    /// Converts a saved file, and adds its ETag to the response.
    func describe(_ saved: SavedFile, _ call: APICall) async -> API.SavedFile {
        guard let item = saved.item else { return API.SavedFile(nil) }
        if let file = item.file { call.responseHeaders.append(HeaderField("ETag", "\(file.tag)")) }
        return API.SavedFile(await describe(item, call))
    }

    // MARK: Chunks

    func startUpload(_ input: API.StartUpload, _ call: APICall) async throws -> API.ResumableUpload
    {
        var file = try UploadRequest(input.upload.file, input.conditions, call)
        file.byteCount = input.upload.size
        return try await describe(
            files.uploads.beginUpload(
                of: file, chunks: DeclaredChunks(input.upload.chunks),
                hasMore: input.upload.hasMore, for: call.caller), call)
    }

    private func declareChunks(_ input: API.DeclareChunks, _ call: APICall) async throws
        -> API.ResumableUpload
    {
        try await describe(
            files.uploads.declare(
                DeclaredChunks(input.chunks), page: input.page, of: Self.upload(input.upload),
                for: call.caller), call)
    }

    /// Converts an upload, and signs a URL for each of its missing chunks.
    func describe(_ upload: ResumableUpload, _ call: APICall) async throws -> API.ResumableUpload {
        var described = API.ResumableUpload(upload, call)
        let id = described.id
        (described.urls, described.isDirect) = try await signedURLs(
            for: upload.missing.map { hash in
                (hash, API.UploadChunk { ($0.upload, $0.hash) = (id, hash) })
            }, in: upload.id.drive, on: publicURLs(for: call), call)
        return described
    }

    private func uploadChunk(_ input: API.UploadChunk, _ call: APICall) async throws {
        try await files.uploads.receive(
            chunk: input.hash, of: Self.upload(input.upload),
            from: BodySource(request: call.request), encoding: call.request.contentEncoding,
            for: call.caller)
    }

    private func uploadChunks(_ input: API.UploadChunks, _ call: APICall) async throws {
        try await files.uploads.receive(
            chunks: input.first..<input.first + input.count, onPage: input.page,
            of: Self.upload(input.upload), from: BodySource(request: call.request),
            encoding: call.request.contentEncoding, for: call.caller)
    }

    private func completeUpload(_ input: API.CompleteUpload, _ call: APICall) async throws
        -> Response
    {
        var completion = UploadCompletion(chunks: input.chunkOrder)
        completion.checksum = input.checksum
        completion.cursor = input.cursor
        (completion.precondition, completion.copiesOnConflict) = try call.conditions(
            input.conditions, input.conditionFields)
        let id = try Self.upload(input.upload)
        switch try await files.uploads.completeUpload(id, completion, for: call.caller) {
        case .saved(let saved):
            let file = await describe(saved, call)
            return .json(file, status: 201, call.responseHeaders)
        case .unfinished(let cursor):
            return .json(API.UploadVerificationCursor { $0.cursor = cursor }, status: 202)
        }
    }

    private func checkHash(_ input: API.CheckHash, _ call: APICall) async throws
        -> API.HashCheckResult
    {
        guard input.checksum != nil || input.chunks != nil else {
            throw FieldError("is missing; give it, or `chunk_hashes`", name: "checksum", in: .body)
        }
        var known = API.HashCheckResult()
        if let checksum = input.checksum {
            known.exists = try await files.uploads.hasContent(
                withChecksum: checksum, for: call.caller)
        }
        if let chunks = input.chunks {
            known.missing = try await files.uploads.missingChunks(among: chunks, for: call.caller)
        }
        return known
    }

    // MARK: Unfinished uploads

    private func listUploads(_ input: API.ListUploads, _ call: APICall) async throws
        -> API.ResultPage<API.Upload>
    {
        let page = try await files.uploads.uploads(
            in: call.item(input.item).drive, page: PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { upload in
            var described = API.Upload()
            described.id = "\(upload.id)"
            described.name = upload.name
            described.target = "\(upload.target)"
            described.user = "\(upload.uploader)"
            described.userName = await directory.name(of: upload.uploader)
            described.size = upload.byteCount.map { Int(clamping: $0) }
            described.received = Int(clamping: upload.receivedByteCount)
            described.reserved = Int(clamping: upload.reservedByteCount)
            described.created = upload.started
            described.expires = upload.expires
            return described
        }
    }

    private func cancelUpload(_ input: API.CancelUpload, _ call: APICall) async throws {
        try await files.uploads.cancelUpload(Self.upload(input.upload), for: call.caller)
    }

    static func upload(_ id: String) throws -> UploadID {
        guard let upload = UploadID(id) else {
            throw HTTPError(status: 404, code: "no_upload", message: "\(id) is not an upload's id")
        }
        return upload
    }
}

extension DeclaredChunks {
    init(_ chunks: API.ChunkFields) {
        self.init(chunks.hashes, byteCounts: chunks.sizes)
    }
}

extension API.ResumableUpload {
    init(_ upload: ResumableUpload, _ call: APICall) {
        self.init()
        id = "\(upload.id)"
        chunkSize = DeclaredChunks.defaultByteCount
        missing = upload.missing
        chunkURL = "\(call.origin.url)\(API.prefix)files/upload/\(id)/chunks/{hash}"
    }
}
