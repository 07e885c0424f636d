internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import World

// Handlers for GET, HEAD and PUT.
extension DAVService {
    func get(_ call: DAVCall) async throws -> Response {
        let content: FileContent
        do {
            content = try await files.content(at: call.path, for: call.caller)
        } catch  where ServiceError(error)?.code == "not_a_file" {
            let entry = try await files.entry(at: call.path, for: call.caller)
            // A file has taken the folder's place between the two queries.
            guard entry.item.isFolder else { throw DAVError.replacedMeanwhile }
            let modified = entry.item.modified
            let validators = Self.validators("\(entry.tag)", modified)
            return try call.isCached(entry.tag, modified: modified, saved: modified)
                ? Response(status: 304, headers: validators) : .folderPage(headers: validators)
        }
        return try await download(content, call)
    }

    /// Answers GET or HEAD with a version of a file.
    func download(_ content: FileContent, _ call: DAVCall) async throws -> Response {
        let saved = WallTime(stored: content.saved)
        let (tag, modified) = (content.tag.description, content.item?.modified ?? saved)
        var headers = Self.validators(tag, modified)
        if try call.isCached(content.tag, modified: modified, saved: saved) {
            return Response(status: 304, headers: headers)
        }
        headers += HeaderField.attachment(content.name, type: content.mediaType)
        if let checksum = content.hashes.ownCloudChecksums(sha256: content.checksum).first {
            headers.append(HeaderField("OC-Checksum", checksum))
        }
        return try await .content(
            content, tag: tag, headers: headers, for: call.request, from: files, call.caller)
    }

    /// The apps prefer `OC-ETag`, because proxies that compress a response change its `ETag`.
    private static func validators(_ tag: String, _ modified: WallTime) -> [HeaderField] {
        [
            HeaderField("ETag", tag), HeaderField("OC-ETag", tag),
            HeaderField("Last-Modified", modified.httpText), .privateCaching,
        ]
    }

    func put(_ call: DAVCall) async throws -> Response {
        let request = call.request
        guard !call.path.isEmpty, !request.target.path.hasSuffix("/") else {
            throw DAVError.folderInTheWay
        }
        guard request.header("OC-Chunked") == nil else {
            throw DAVError(
                501, "old_chunking", "this form of chunked upload is not supported; update the app")
        }
        let byteCount = request.byteCountDeclared ?? (request.hasBody ? nil : 0)
        if let byteCount, let total = try call.totalByteCount(), byteCount != total {
            throw DAVError(
                400, "size_mismatch",
                "the body has \(byteCount) bytes, not \(total) as declared; send the whole file")
        }
        do {
            if request.header("X-NC-WebDAV-Auto-Mkcol") ?? request.header("X-NC-WebDAV-AutoMkcol")
                == "1"
            {
                try await files.createFolders(at: call.path.dropLast(), for: call.caller)
            }
            var file = UploadRequest(try await files.uploadTarget(at: call.path, for: call.caller))
            (file.byteCount, file.properties) = (byteCount, call.statedProperties)
            file.modified = try call.modified()
            // The name's extension determines the type if the header is unusable.
            file.mediaType = request.header("Content-Type").flatMap { type in
                type.utf8.count <= 127 && type.utf8.allSatisfy { 32...126 ~= $0 } ? type : nil
            }
            // Clients send a symbolic link's type with the content that they have read through it.
            if file.mediaType?.lowercased() == "inode/symlink" { file.mediaType = nil }
            (file.checksum, file.declaredHashes) = try call.checksums()
            file.precondition = try await writePrecondition(of: call)
            let source = BodySource(request: request)
            return saved(try await files.uploads.upload(file, from: source, for: call.caller), call)
        } catch {
            throw DAVError.translating(errorOfSave: error)
        }
    }

    /// The answer to a request that has saved a file.
    func saved(_ file: SavedFile, _ call: DAVCall) -> Response {
        Response(status: file.version > 1 ? 204 : 201, headers: call.headers(describing: file.item))
    }

    /// The conditions of a change. The shard compares only ETags, so `If-Unmodified-Since` becomes
    /// the ETag of an entry that meets it.
    func writePrecondition(of call: DAVCall, at path: [String]? = nil) async throws -> Precondition
    {
        var precondition = call.precondition
        guard precondition.ifMatch == nil, let date = call.date(in: "If-Unmodified-Since") else {
            return precondition
        }
        do {
            let entry = try await files.entry(at: path ?? call.path, for: call.caller)
            guard entry.item.modified.secondsSince1970 <= date.secondsSince1970 else {
                throw DAVError.changed
            }
            precondition.ifMatch = .tags([entry.tag])
        } catch  where ServiceError(error)?.kind == .notFound {
            precondition.ifNoneMatch = .any
        }
        return precondition
    }
}

extension DAVCall {
    /// Evaluates the conditions of a read (RFC 9110, section 13.2.2). Returns whether the client's
    /// copy is current.
    fileprivate func isCached(_ tag: EntityTag, modified: WallTime, saved: WallTime) throws -> Bool
    {
        func matches(_ match: Precondition.Match) -> Bool {
            if case .tags(let tags) = match { tags.contains(tag) } else { true }
        }
        if let match = precondition.ifMatch {
            guard matches(match) else { throw DAVError.changed }
        } else if let date = date(in: "If-Unmodified-Since") {
            guard modified.secondsSince1970 <= date.secondsSince1970 else { throw DAVError.changed }
        }
        if let match = precondition.ifNoneMatch { return matches(match) }
        guard let date = date(in: "If-Modified-Since") else { return false }
        // A new version may have an old modification time, because clients choose that time.
        return max(modified, saved).secondsSince1970 <= date.secondsSince1970
    }

    /// The headers that tell a sync client what its change has made.
    func headers(describing item: Item?) -> [HeaderField] {
        guard let item else { return [] }
        var headers = [HeaderField("OC-FileId", item.id.ownCloudID)]
        if let tag = item.file?.tag.description {
            headers += [HeaderField("ETag", tag), HeaderField("OC-ETag", tag)]
        }
        if request.header("X-OC-Mtime") != nil {
            headers.append(HeaderField("X-OC-MTime", "accepted"))
        }
        return headers
    }
}

extension DAVError {
    fileprivate static let folderInTheWay = notAllowed(
        "not_a_file", "this is the address of a folder; choose another name for the file")
    fileprivate static let replacedMeanwhile = DAVError(
        503, "changed", "the item was replaced during the request; try again")
    static let parentMissing = DAVError(
        409, "parent_missing", "the parent folder doesn't exist; create it first")

    /// Gives an error of saving a file at a path the status that WebDAV has for it.
    static func translating(errorOfSave error: any Error) -> any Error {
        switch ServiceError(error)?.code {
        case "no_item", "not_a_folder": parentMissing
        case "name_taken", "not_a_file": folderInTheWay
        default: error
        }
    }
}
