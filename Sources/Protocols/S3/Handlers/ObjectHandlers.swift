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
        // The parts of an upload aren't remembered, so each object counts as one part.
        guard try call.number("partNumber") ?? 1 == 1 else {
            throw S3Error(.invalidPartNumber, "objects have one part here; request a range instead")
        }
        let object =
            try await call.request.method == "HEAD"
            ? files.objectMetadata(call.objectKey, for: call.caller)
            : files.object(call.objectKey, for: call.caller)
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
        return try await .content(
            content, tag: tag, headers: validators + ObjectMetadata.headers(of: content, for: call),
            for: call.request, from: files, call.caller)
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
        let saved = try await files.uploads.upload(upload, from: body, for: call.caller)
        let tag = saved.item?.file.map { [HeaderField("ETag", $0.objectTag)] } ?? []
        return Response(headers: tag + body.checksumHeaders)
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
        if call.objectKey.isFolder {
            guard source.info.byteCount == 0 else { throw Self.folderHasContent }
            try await putFolder(call, upload.precondition)
            return copyResult(tag: ObjectTag.empty.description, saved: files.clock.wallTime())
        }
        guard let content = source.content else { throw Self.sourceIsFolder }
        if directive == "COPY" {
            // Without a time of its own, the copy is as old as its content, like any object.
            let modified = content.item?.modified
            upload.modified = modified == source.info.saved ? nil : modified
            (upload.mediaType, upload.headers) = (content.mediaType, content.headers)
        } else if upload.mediaType == nil, content.mediaType == "inode/symlink" {
            // Clients set a modification time by such a copy, which must leave a link a link.
            upload.mediaType = content.mediaType
        }
        guard
            let file = try await files.uploads.save(copyOf: content, as: upload, for: call.caller)
                .item?
                .file
        else { throw S3Error(.internalError, "the copy was saved, but can't be described") }
        return copyResult(tag: file.objectTag, saved: file.saved)
    }

    /// The file that `x-amz-copy-source` names, if it meets the request's conditions.
    func copySource(of call: S3Call) async throws -> FileContent {
        guard let content = try await sourceObject(of: call).content else {
            throw Self.sourceIsFolder
        }
        return content
    }

    private func sourceObject(of call: S3Call) async throws -> StoredObject {
        let (bucket, key) = try call.copySource()
        let caller = try await files.caller(inBucket: bucket, call.signer)
        let source = ObjectKey(bucket: bucket, key: key)
        if let lifetime = call.lifetime {
            try await files.requireMayPresign(
                in: bucket, showing: source, for: .seconds(lifetime), caller)
        }
        let object = try await files.object(source, for: caller)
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
        let precondition: Precondition
        do { precondition = try await self.precondition(of: call) } catch {
            guard S3Error(error)?.code == .noSuchKey else { throw error }
            return Response(status: 204)
        }
        try await files.deleteObject(call.objectKey, if: precondition, for: call.caller)
        return Response(status: 204)
    }

    func deleteObjects(_ call: S3Call) async throws -> Response {
        let document = try await readXML(call, byteCountMax: Self.deletionMax.byteCount)
        let keys = try Self.keys(inDeletion: document)
        let isQuiet = document?.child(local: "Quiet")?.trimmedText == "true"
        let refusals = try await files.deleteObjects(keys, in: call.bucket, for: call.caller)
        return .xml("DeleteResult") { xml in
            for (key, refusal) in zip(keys, refusals) {
                if let refusal {
                    xml.element("Error") {
                        $0.element("Key", key)
                        $0.element("Code", (S3Error(refusal)?.code ?? .internalError).rawValue)
                        $0.element("Message", refusal.description)
                    }
                } else if !isQuiet {
                    xml.element("Deleted") { $0.element("Key", key) }
                }
            }
        }
    }

    private static let deletionMax = (keyCount: 1_000, byteCount: 2 << 20)

    private static func keys(inDeletion document: XMLElement?) throws -> [String] {
        let malformed = S3Error(
            .malformedXML, "the body must be a Delete with 1 to \(deletionMax.keyCount) keys")
        guard let document, document.name.local == "Delete" else { throw malformed }
        let objects = document.children.filter { $0.name.local == "Object" }
        guard (1...deletionMax.keyCount).contains(objects.count) else { throw malformed }
        return try objects.map { object in
            // A version or a condition that was ignored would delete more than the client intends.
            for child in object.children where child.name.local != "Key" {
                guard child.name.local == "VersionId", ["", "null"].contains(child.text) else {
                    throw S3Error.notImplemented("\(child.name.local) in a list of deletions")
                }
            }
            guard let key = object.child(local: "Key")?.text else { throw malformed }
            return key
        }
    }
}
