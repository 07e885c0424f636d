internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import World
internal import XML

extension S3Call {
    var objectKey: ObjectKey { ObjectKey(bucket: bucket, key: key) }
}

// Reading, putting, copying and deleting objects.
extension S3Service {
    /// Serves `GET` and `HEAD`.
    func getObject(_ call: S3Call) async throws -> Response {
        let object =
            try await call.request.method == "HEAD"
            ? files.objectMetadata(call.objectKey, version: call.version(), for: call.caller)
            : files.object(call.objectKey, version: call.version(), for: call.caller)
        let conditions = ObjectConditions(of: call)
        guard conditions.isExpected(object.info) else { throw S3Error.conditionFailed }
        let tag = object.info.tag.description
        let validators = [
            HeaderField("ETag", tag), HeaderField("Last-Modified", object.info.saved.httpText),
        ]
        guard conditions.isModified(object.info) else {
            return Response(status: 304, headers: validators)
        }
        guard let content = object.content else {
            let type = HeaderField("Content-Type", "application/x-directory")
            return Response(headers: validators + [type, .privateCaching], body: .bytes([]))
        }
        var headers =
            try validators + ObjectMetadata.headers(of: content, for: call)
            + object.info.version.headers
        let facts = ContentFacts(of: content)
        var range = call.header("range")
        if let number = try call.number("partNumber") {
            guard range == nil else {
                throw S3Error(.invalidRequest, "ask for either a range or a part")
            }
            let part = try facts.range(ofPart: number, in: content.byteCount)
            if !facts.partSizes.isEmpty {
                headers.append(HeaderField("x-amz-mp-parts-count", "\(facts.partSizes.count)"))
            }
            if part.count < content.byteCount {
                guard !part.isEmpty else { return Response(headers: headers, body: .bytes([])) }
                range = "bytes=\(part.lowerBound)-\(part.upperBound - 1)"
            }
        }
        if range == nil, call.header("x-amz-checksum-mode")?.uppercased() == "ENABLED" {
            headers += facts.checksumHeaders
        }
        return try await .content(
            content, tag: tag, headers: headers, for: call.request, from: files, call.caller,
            range: range)
    }

    func getObjectAttributes(_ call: S3Call) async throws -> Response {
        let object = try await files.objectMetadata(
            call.objectKey, version: call.version(), for: call.caller)
        let (info, facts) = (object.info, ContentFacts(of: object.content))
        let wanted = call.header("x-amz-object-attributes")?.fields(separatedBy: ",").map(trimmed)
        guard let wanted else {
            throw S3Error(.invalidRequest, "name the attributes in x-amz-object-attributes")
        }
        let marker = max(0, call.header("x-amz-part-number-marker").flatMap { Int($0) } ?? 0)
        let limit = min(max(0, call.header("x-amz-max-parts").flatMap { Int($0) } ?? .max), 1_000)
        let headers = [HeaderField("Last-Modified", info.saved.httpText)] + info.version.headers
        return .xml("GetObjectAttributesResponse", headers: headers) { xml in
            if wanted.contains("ETag") {
                xml.element("ETag", info.tag.description.filter { $0 != "\"" })
            }
            if wanted.contains("Checksum"), facts.checksum != nil {
                xml.element("Checksum") { facts.writeChecksum(to: &$0, withPartCount: false) }
            }
            if wanted.contains("StorageClass") { xml.element("StorageClass", "STANDARD") }
            if wanted.contains("ObjectSize") {
                xml.element("ObjectSize", Int(clamping: info.byteCount))
            }
            guard wanted.contains("ObjectParts"), !facts.partSizes.isEmpty else { return }
            let shown = facts.partSizes.dropFirst(marker).prefix(limit)
            xml.open("ObjectParts")
            xml.element("PartsCount", facts.partSizes.count)
            xml.element("PartNumberMarker", marker)
            xml.element("NextPartNumberMarker", shown.endIndex)
            xml.element("MaxParts", limit)
            xml.element("IsTruncated", shown.endIndex < facts.partSizes.count)
            for index in shown.indices {
                xml.element("Part") {
                    $0.element("PartNumber", index + 1)
                    $0.element("Size", Int(clamping: shown[index]))
                }
            }
            xml.close("ObjectParts")
        }
    }

    // MARK: Putting

    func putObject(_ call: S3Call) async throws -> Response {
        var upload = try uploadRequest(for: call)
        upload.precondition = try await precondition(of: call)
        upload.computesMD5 = true
        let body = try call.body(for: &upload)
        if call.objectKey.isFolder {
            // Even an empty body has signatures and checksums, which reading it verifies.
            guard body.byteCount ?? 0 == 0, try await readXML(call, byteCountMax: 4 << 10) == nil
            else { throw Self.folderHasContent }
            try await putFolder(call, upload.precondition)
            return Response(headers: [HeaderField("ETag", ObjectTag.empty.description)])
        }
        let saved = try await files.uploads.upload(upload, from: body, for: call.caller) {
            body.checksumHeaders.map { ContentHeader(name: $0.name, value: $0.value) }
        }
        let tag = saved.item?.file.map { [HeaderField("ETag", $0.objectTag)] } ?? []
        let facts = ContentFacts(checksum: body.checksumHeaders.first)
        return Response(headers: tag + facts.checksumHeaders + saved.objectVersion.headers)
    }

    /// The target and the metadata of the object that a request puts.
    func uploadRequest(for call: S3Call) throws -> UploadRequest {
        // A program that mirrors a folder would take the listed form of such a key for another
        // object, and delete what it has just put. Only rclone is known to compare normalized keys.
        guard call.objectKey.isNormalized || call.header("user-agent")?.hasPrefix("rclone/") == true
        else { throw Self.keyIsNotNormalized }
        // The object's headers are sent with each download.
        guard call.headers.allSatisfy(\.isValid) else {
            throw S3Error(
                .invalidArgument, "a header has characters that HTTP forbids; encode such metadata")
        }
        var upload = UploadRequest(.object(call.objectKey, in: call.caller.drive))
        ObjectMetadata.read(from: call, into: &upload)
        return upload
    }

    private func putFolder(_ call: S3Call, _ precondition: Precondition) async throws {
        try await files.putFolder(
            call.objectKey, mustBeNew: precondition.ifNoneMatch != nil, for: call.caller)
    }

    private static let keyIsNotNormalized = S3Error(
        .invalidArgument,
        "the key is not in Unicode form C, so a listing would spell it differently; "
            + "rename the file (`convmv -f utf8 -t utf8 --nfc`), or upload it with rclone")

    private static let folderHasContent = S3Error(
        .invalidArgument, "a key that ends in a slash is a folder, so its object must be empty")

    // MARK: Copying

    func copyObject(_ call: S3Call) async throws -> Response {
        let directive = call.header("x-amz-metadata-directive") ?? "COPY"
        guard directive == "COPY" || directive == "REPLACE" else {
            throw S3Error(.invalidArgument, "x-amz-metadata-directive must be COPY or REPLACE")
        }
        var upload = try uploadRequest(for: call)
        upload.precondition = try await precondition(of: call)
        let source = try await sourceObject(of: call)
        let from = try call.copySource()
        guard
            from != (call.bucket, call.key, nil) || directive == "REPLACE"
                || call.header("x-amz-storage-class") != nil
        else {
            throw S3Error(
                .invalidRequest, "a copy of an object onto itself must change its metadata")
        }
        if call.objectKey.isFolder {
            guard source.info.byteCount == 0 else { throw Self.folderHasContent }
            try await putFolder(call, upload.precondition)
            return copyResult(tag: ObjectTag.empty.description, saved: files.clock.wallTime())
        }
        guard let content = source.content else { throw Self.sourceIsFolder }
        if directive == "COPY" {
            // Without a time of its own, the copy is as old as its content, like any object.
            let modified = source.info.isCurrent ? content.item?.modified : nil
            upload.modified = modified == source.info.saved ? nil : modified
            (upload.mediaType, upload.headers) = (content.mediaType, content.headers)
        } else {
            ContentFacts(of: content).add(to: &upload.headers)
            // Clients set a modification time by such a copy, which must leave a link a link.
            if content.mediaType == "inode/symlink" {
                upload.mediaType = upload.mediaType ?? content.mediaType
            }
        }
        // The type is that of the current version, and an earlier text must not become a link.
        if !source.info.isCurrent, upload.mediaType == "inode/symlink" { upload.mediaType = nil }
        let saved = try await files.uploads.save(copyOf: content, as: upload, for: call.caller)
        guard let file = saved.item?.file else {
            throw S3Error(.internalError, "the copy was saved, but can't be described")
        }
        var response = copyResult(tag: file.objectTag, saved: file.saved)
        response.headers += saved.objectVersion.headers
        return response
    }

    /// The file that `x-amz-copy-source` names, if it meets the request's conditions.
    func copySource(of call: S3Call) async throws -> FileContent {
        guard let content = try await sourceObject(of: call).content else {
            throw Self.sourceIsFolder
        }
        return content
    }

    private func sourceObject(of call: S3Call) async throws -> StoredObject {
        let (bucket, key, version) = try call.copySource()
        let caller = try await files.caller(inBucket: bucket, call.signer)
        let source = ObjectKey(bucket: bucket, key: key)
        if let lifetime = call.lifetime {
            try await files.requireMayPresign(
                in: bucket, showing: source, for: .seconds(lifetime), caller)
        }
        let object = try await files.object(source, version: version, for: caller)
        let conditions = ObjectConditions(of: call, prefix: "x-amz-copy-source-")
        guard conditions.isExpected(object.info), conditions.isModified(object.info) else {
            throw S3Error.conditionFailed
        }
        return object
    }

    private static let sourceIsFolder = S3Error(
        .invalidArgument, "the source is a folder, so the destination must end in a slash too")

    private func copyResult(tag: String, saved: WallTime) -> Response {
        .xml("CopyObjectResult") {
            $0.element("LastModified", saved.s3Text)
            $0.element("ETag", tag)
        }
    }

    // MARK: Deleting

    func deleteObject(_ call: S3Call) async throws -> Response {
        let deletion = Deletion(
            key: call.key, versionID: call.parameter("versionId"), tag: call.header("if-match"),
            size: call.header("x-amz-if-match-size"),
            time: call.header("x-amz-if-match-last-modified-time"))
        guard call.header("if-none-match") == nil else {
            throw S3Error.notImplemented("If-None-Match with a deletion")
        }
        try await delete(deletion, call)
        return Response(status: 204, headers: try call.version().headers)
    }

    /// The shard knows only versions, so the conditions become the version that meets them now.
    private func delete(_ deletion: Deletion, _ call: S3Call) async throws {
        let key = ObjectKey(bucket: call.bucket, key: deletion.key)
        let version = try S3Call.version(deletion.versionID)
        var precondition = Precondition()
        if deletion.isConditional {
            let object: StoredObject
            do {
                object = try await files.objectMetadata(key, version: version, for: call.caller)
            } catch {
                guard [.noSuchKey, .noSuchVersion].contains(S3Error(error)?.code) else {
                    throw error
                }
                return
            }
            guard deletion.accepts(object.info) else { throw S3Error.conditionFailed }
            if version == nil { precondition.ifMatch = object.content.map { .tags([$0.tag]) } }
        }
        try await files.deleteObject(key, version: version, if: precondition, for: call.caller)
    }

    func deleteObjects(_ call: S3Call) async throws -> Response {
        let document = try await readXML(call, byteCountMax: Self.deletionMax.byteCount)
        let deletions = try Self.deletions(in: document)
        let isQuiet = document?.child(local: "Quiet")?.trimmedText == "true"
        let plain = deletions.filter { !$0.isConditional }
        var versions: [Int: ObjectVersion] = [:]
        for (index, deletion) in plain.enumerated() {
            versions[index] = try S3Call.version(deletion.versionID)
        }
        var refusals = try await files.deleteObjects(
            plain.map(\.key), versions: versions, in: call.bucket, for: call.caller
        ).map { $0.flatMap { S3Error($0) } }
        let conditional = deletions.filter(\.isConditional)
        for deletion in conditional {
            do {
                try await delete(deletion, call)
                refusals.append(nil)
            } catch {
                guard let refusal = S3Error(error), refusal.code != .noSuchBucket else {
                    throw error
                }
                refusals.append(refusal)
            }
        }
        return .xml("DeleteResult") { xml in
            for (deletion, refusal) in zip(plain + conditional, refusals)
            where refusal != nil || !isQuiet {
                xml.element(refusal == nil ? "Deleted" : "Error") {
                    $0.element("Key", deletion.key)
                    if let id = deletion.versionID { $0.element("VersionId", id) }
                    guard let refusal else { return }
                    $0.element("Code", refusal.code.rawValue)
                    $0.element("Message", refusal.message)
                }
            }
        }
    }

    private static let deletionMax = (keyCount: 1_000, byteCount: 2 << 20)

    private static func deletions(in document: XMLElement?) throws -> [Deletion] {
        let malformed = S3Error(
            .malformedXML, "the body must be a Delete with 1 to \(deletionMax.keyCount) keys")
        guard let document, document.name.local == "Delete" else { throw malformed }
        let objects = document.children.filter { $0.name.local == "Object" }
        guard (1...deletionMax.keyCount).contains(objects.count) else { throw malformed }
        return try objects.map { object in
            // A condition that was ignored would delete more than the client intends.
            let known = ["Key", "VersionId", "ETag", "Size", "LastModifiedTime"]
            if let child = object.children.first(where: { !known.contains($0.name.local) }) {
                throw S3Error.notImplemented("\(child.name.local) in a list of deletions")
            }
            guard let key = object.child(local: "Key")?.text else { throw malformed }
            let texts = known.map { object.child(local: $0)?.trimmedText }
            return Deletion(
                key: key, versionID: texts[1] == "" ? nil : texts[1], tag: texts[2], size: texts[3],
                time: texts[4])
        }
    }
}

/// One object or version to delete, and what it must be like.
private struct Deletion {
    let key: String
    let versionID: String?
    let tag: String?
    let size: String?
    let time: String?

    var isConditional: Bool { tag ?? size ?? time != nil }

    func accepts(_ object: ObjectInfo) -> Bool {
        let stated = time.flatMap { WallTime(httpText: $0) ?? WallTime(text: $0) }
        return tag.map(object.tag.isAmong) != false
            && (size == nil || size == "\(object.byteCount)")
            && (time == nil || stated?.secondsSince1970 == object.saved.secondsSince1970)
    }
}

extension ObjectInfo {
    var versionID: String { version?.description ?? "null" }
}

extension ObjectVersion? {
    var headers: [HeaderField] { map { [HeaderField("x-amz-version-id", "\($0)")] } ?? [] }
}

extension SavedFile {
    var objectVersion: ObjectVersion? { item?.file.map { ObjectVersion($0.tag) } }
}
