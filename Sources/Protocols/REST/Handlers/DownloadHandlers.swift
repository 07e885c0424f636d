internal import APIModel
internal import Coding
internal import Crypto
internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import Thumbnails
internal import World

// Handlers that read the content of files.
extension RESTService {
    static let downloadRoutes = [
        Route(responding: downloadFile), Route(responding: downloadZip),
        Route(responding: getThumbnail), Route(listFileChunks), Route(responding: downloadChunk),
        Route(warmFile),
    ]

    private func downloadFile(_ input: API.DownloadFile, _ call: APICall) async throws -> Response {
        let content = try await files.content(
            of: call.item(input.id), version: input.version.map { UInt64($0) }, for: call.caller)
        let tag = "\(content.tag)"
        if let expected = input.ifMatch, expected != "*", !expected.contains(tag) {
            throw HTTPError(
                status: 412, code: "changed", message: "the file has changed; download it again")
        }
        // A file that was never saved has no version that a URL could name.
        if input.redirects == true, content.version > 0 {
            return try await redirect(to: content, call)
        }
        let validators = [HeaderField("ETag", tag), HeaderField.privateCaching]
        if let known = input.ifNoneMatch, known.contains(tag) || known == "*" {
            return Response(status: 304, headers: validators)
        }
        var headers = validators + HeaderField.attachment(content.name, type: content.mediaType)
        if let checksum = content.checksum {
            headers.append(HeaderField("Repr-Digest", "sha-256=:\(Base64.encode(checksum.array)):"))
        }
        return try await .content(
            content, tag: tag, headers: headers, for: call.request, from: files, call.caller,
            mayCompress: input.mayCompress == true)
    }

    private func warmFile(_ input: API.WarmFile, _ call: APICall) async throws -> API.WarmedFile {
        let (byteCount, next) = try await files.warm(
            call.item(input.id), version: input.version.map { UInt64($0) },
            from: UInt64(input.offset ?? 0), for: call.caller)
        return API.WarmedFile { ($0.byteCount, $0.nextOffset) = (byteCount, next.map { Int($0) }) }
    }

    private func downloadChunk(_ input: API.DownloadChunk, _ call: APICall) async throws -> Response
    {
        let (content, range) = try await files.chunk(
            at: UInt64(input.offset), of: call.item(input.id),
            version: input.version.map { UInt64($0) }, for: call.caller)
        let headers =
            [HeaderField.privateCaching, HeaderField("Vary", "Accept-Encoding")]
            + HeaderField.attachment("chunk", type: "application/octet-stream")
        guard call.request.method != "HEAD" else {
            return .stream(headers: headers, byteCount: range.count) { _ in }
        }
        let download = try await files.download(content, range, for: call.caller)
        if let encoding = call.request.acceptedEncoding,
            let body = try await download.compressed(as: encoding)
        {
            let headers = headers + [HeaderField("Content-Encoding", encoding.rawValue)]
            return .stream(headers: headers, byteCount: body.bytes.count) { writer in
                try await writer.write(body.bytes)
                withExtendedLifetime(body) {}
            }
        }
        return .stream(headers: headers, byteCount: range.count) { writer in
            try await download.read { try await writer.write($0, $1) }
        }
    }

    /// Streams a ZIP archive. A failure after the HTTP status was sent closes the connection before
    /// the archive's central directory. A note takes the place of a file that the virus scan blocks.
    private func downloadZip(_ input: API.DownloadZip, _ call: APICall) async throws -> Response {
        let caller = call.caller
        let tree = try await files.tree(of: input.ids.map(call.item), for: caller)
        if call.request.method != "HEAD" { try await files.startDownload(of: tree, for: caller) }
        let headers = HeaderField.attachment(
            (tree.name ?? "Files") + ".zip", type: "application/zip")
        // Each file lookup queues for a concurrency slot like a request, so ZIP downloads can't
        // flood the shards.
        func lookUp(_ index: Int, _ caller: Caller) async throws -> FileContent? {
            try await call.ticket.beginWork()
            defer { call.ticket.endWork() }
            return try await files.content(at: index, of: tree, for: caller)
        }
        return .stream(headers: headers + [HeaderField.privateCaching]) { [self] writer in
            var archive = ZipArchive()
            var blocked: Set<Int> = []
            func header(_ index: Int) throws -> ZipArchive.Header {
                try ZipArchive.Header(tree, index, isBlocked: blocked.contains(index))
            }
            var caller = caller
            for (index, entry) in tree.entries.enumerated() {
                caller = try await authenticator.rechecked(caller)
                let content: FileContent?
                do { content = entry.isFolder ? nil : try await lookUp(index, caller) } catch {
                    guard let refusal = ServiceError(error), refusal.isFromScan else { throw error }
                    blocked.insert(index)
                    try await writer.write(archive.add(header(index), text: "\(refusal)\n"))
                    continue
                }
                let header = try header(index)
                if entry.isFolder {
                    try await writer.write(archive.begin(header))
                } else if let content {
                    try await writer.write(archive.begin(header))
                    var checksum = CRC32()
                    try await files.download(treeFile: content, for: caller) {
                        buffer, range in
                        buffer.withBytes { checksum.update($0.extracting(range)) }
                        try await writer.write(buffer, range)
                    }
                    try await writer.write(
                        archive.end(checksum.value, byteCount: content.byteCount))
                }
            }
            while let bytes = try archive.nextDirectoryPart(header) {
                try await writer.write(bytes)
            }
            try await writer.write(archive.finish())
        }
    }

    private func getThumbnail(_ input: API.GetThumbnail, _ call: APICall) async throws -> Response {
        let content = try await files.content(
            of: call.item(input.id), version: input.version.map { UInt64($0) }, for: call.caller)
        let size: Thumbnails.Size =
            switch input.size {
            case .small: .small
            case .medium: .medium
            case .large: .large
            }
        let tag = "\"\(Thumbnails.name(of: content, size))\""
        let validators = [
            HeaderField("ETag", tag), HeaderField("Cache-Control", "private, max-age=86400"),
            // Browsers cache the thumbnail for this session only.
            HeaderField("Vary", "Cookie"),
        ]
        if input.ifNoneMatch?.contains(tag) == true {
            return Response(status: 304, headers: validators)
        }
        let thumbnail = try await thumbnails.thumbnail(of: content, size, for: call.caller)
        let headers = [
            HeaderField("Content-Type", "image/webp"),
            HeaderField("X-Content-Type-Options", "nosniff"),
        ]
        return .stream(headers: validators + headers, byteCount: thumbnail.bytes.count) { writer in
            defer { thumbnail.memory.release() }
            try await writer.write(thumbnail.bytes)
        }
    }

    private func listFileChunks(_ input: API.ListFileChunks, _ call: APICall) async throws
        -> API.FileChunks
    {
        let (content, page) = try await files.chunks(
            of: call.item(input.id), version: input.version.map { UInt64($0) },
            from: UInt64(input.offset ?? 0), PageRequest(input.paging), for: call.caller)
        let (id, version) = ("\(content.id)", Int(clamping: content.version))
        let signed = try await signedURLs(
            for: page.elements.map { chunk in
                let offset = Int(clamping: chunk.offset)
                return (
                    chunk.hash,
                    API.DownloadChunk { ($0.id, $0.offset, $0.version) = (id, offset, version) }
                )
            },
            in: content.id.drive,
            on: files.suitsDirectDownload(content, for: call.caller) ? publicURLs(for: call) : [:],
            call)
        var chunks = await API.ResultPage(page) { chunk in
            API.FileChunk {
                $0.hash = chunk.hash
                $0.offset = Int(clamping: chunk.offset)
                $0.size = chunk.byteCount
            }
        }
        for (index, url) in signed.urls.enumerated() { chunks.items[index].url = url }
        return API.FileChunks {
            ($0.version, $0.isDirect) = (version, signed.isDirect)
            $0.size = Int(clamping: content.byteCount)
            $0.etag = "\(content.tag)"
            $0.checksum = content.checksum
            $0.chunks = chunks
        }
    }
}

extension ZipArchive.Header {
    fileprivate init(_ tree: ItemTree, _ index: Int, isBlocked: Bool) throws {
        let entry = tree.entries[index]
        self.init(
            id: index, path: try tree.path(at: index) + (isBlocked ? ".blocked.txt" : ""),
            modified: entry.modified,
            permissions: isBlocked ? nil : entry.mode, isFolder: entry.isFolder,
            isSymlink: entry.isSymlink && !isBlocked)
    }
}
