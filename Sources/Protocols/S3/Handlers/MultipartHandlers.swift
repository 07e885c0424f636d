internal import Crypto
internal import Files
internal import HTTP
internal import Identity
internal import XML

// Handlers for multipart uploads. An upload's name is its bucket and key.
extension S3Service {
    private static let partNumbers = 1...10_000
    /// The least size of every part but the last.
    private static let partByteCountMin: UInt64 = 5 << 20
    /// Enough for the list of all parts with their checksums.
    private static let partListByteCountMax = 3 << 20

    func createMultipartUpload(_ call: S3Call) async throws -> Response {
        var file = try uploadRequest(for: call)
        let chosen = call.headers.filter {
            [ContentFacts.algorithmName, ContentFacts.typeName].contains($0.name)
        }
        file.headers.append(ifTheyFit: chosen.map { ContentHeader(name: $0.name, value: $0.value) })
        let id = try await files.uploads.beginMultipartUpload(
            named: call.objectKey.path, in: .objects, of: file, for: call.caller)
        return .xml("InitiateMultipartUploadResult", headers: chosen) {
            $0.element("Bucket", call.bucket)
            $0.element("Key", call.key)
            $0.element("UploadId", id.description)
        }
    }

    func uploadPart(_ call: S3Call) async throws -> Response {
        var request = PartRequest(number: try Self.partNumber(call.parameter("partNumber")))
        request.computesMD5 = true
        let body = try call.body(for: &request)
        let part = try await files.uploads.uploadPart(
            request, of: upload(of: call), from: body, for: call.caller
        ) {
            body.checksumHeaders.first.map(PartChecksums.stored)
        }
        return Response(headers: [HeaderField("ETag", part.entityTag)] + body.checksumHeaders)
    }

    func uploadPartCopy(_ call: S3Call) async throws -> Response {
        let number = try Self.partNumber(call.parameter("partNumber"))
        let range = try call.header("x-amz-copy-source-range").map(Self.range)
        let upload = try await upload(of: call)
        let part = try await files.uploads.copyPart(
            number: number, of: upload, from: copySource(of: call), range: range, for: call.caller)
        return .xml("CopyPartResult") {
            $0.element("LastModified", part.created.s3Text)
            $0.element("ETag", part.entityTag)
        }
    }

    /// Doesn't look the upload up, because a repeated completion succeeds although it is gone.
    func completeMultipartUpload(_ call: S3Call) async throws -> Response {
        let id = try uploadID(of: call)
        // A checksum in this request's header is that of the whole object.
        let document = try await readXML(
            call, byteCountMax: Self.partListByteCountMax, ignoringChecksum: true)
        let elements = try Self.partElements(in: document)
        let checksums = try PartChecksums(of: call.head, parts: elements)
        let parts = PartSelection.listed(
            try Self.parts(elements), name: call.objectKey.path,
            byteCountMin: Self.partByteCountMin)
        var file = UploadRequest(.object(call.objectKey, in: call.caller.drive))
        file.byteCount = call.header("x-amz-mp-object-size").flatMap { UInt($0) }
            .map { Int(clamping: $0) }
        do { file.precondition = try await precondition(of: call) } catch let error as S3Error
            where error.code == .preconditionFailed
        {
            // The first attempt may have changed the object. Any other completion fails on this.
            file.precondition.ifMatch = .tags([])
        }
        let saved = try await files.uploads.completeMultipartUpload(
            id, parts, as: file, for: call.caller, verifying: checksums.verify)
        // A repeated completion has verified nothing, so the checksum is read from the version.
        let object = try? await files.objectMetadata(
            call.objectKey, version: saved.objectVersion, for: call.caller)
        return .xml("CompleteMultipartUploadResult", headers: saved.objectVersion.headers) {
            ContentFacts(of: object?.content).writeChecksum(to: &$0)
            $0.element("Location", String(call.head.path))
            $0.element("Bucket", call.bucket)
            $0.element("Key", call.key)
            if let tag = saved.item?.file?.objectTag { $0.element("ETag", tag) }
        }
    }

    func abortMultipartUpload(_ call: S3Call) async throws -> Response {
        try await files.uploads.abortMultipartUpload(upload(of: call), for: call.caller)
        return Response(status: 204)
    }

    // MARK: Parameters

    private func uploadID(of call: S3Call) throws -> UploadID {
        guard let id = call.parameter("uploadId").flatMap({ UploadID($0) }),
            id.drive == call.caller.drive
        else { throw Self.noUpload }
        return id
    }

    /// The upload must be for the request's key.
    func upload(of call: S3Call) async throws -> MultipartUpload {
        let upload = try await files.uploads.multipartUpload(
            uploadID(of: call), in: .objects, for: call.caller)
        guard upload.name.utf8.elementsEqual(call.objectKey.path.utf8) else { throw Self.noUpload }
        return upload
    }

    private static let noUpload = S3Error(
        .noSuchUpload, "this key has no such upload; it may have been completed, or have expired")

    private static func partNumber(_ text: String?) throws -> UInt64 {
        guard let number = text.flatMap({ Int($0) }), partNumbers.contains(number) else {
            throw S3Error(
                .invalidArgument, "a part's number must be from 1 to \(partNumbers.upperBound)")
        }
        return UInt64(number)
    }

    private static func range(_ text: String) throws -> Range<UInt64> {
        let ends = text.dropFirst(6).split(separator: "-", omittingEmptySubsequences: false)
        guard text.hasPrefix("bytes="), ends.count == 2, let first = UInt64(ends[0]),
            let last = UInt64(ends[1]), first <= last, last < .max
        else {
            throw S3Error(
                .invalidArgument, "x-amz-copy-source-range must have the form bytes=FIRST-LAST")
        }
        return first..<last + 1
    }

    private static func partElements(in document: XMLElement?) throws -> [XMLElement] {
        let elements = document?.children.filter { $0.name.local == "Part" } ?? []
        guard document?.name.local == "CompleteMultipartUpload",
            partNumbers.contains(elements.count)
        else {
            throw S3Error(
                .malformedXML, "the body must list from 1 to \(partNumbers.upperBound) parts")
        }
        return elements
    }

    private static func parts(_ elements: [XMLElement]) throws -> [(
        number: UInt64, tag: MD5.Digest
    )] {
        try elements.map { part in
            let number = try partNumber(part.child(local: "PartNumber")?.trimmedText)
            let text = part.child(local: "ETag")?.trimmedText.filter { $0 != "\"" }
            guard let tag = text.flatMap({ MD5.Digest(hex: $0) }) else {
                throw S3Error(
                    .invalidPart, "part \(number) lacks the ETag that its upload returned")
            }
            return (number, tag)
        }
    }
}

extension UploadPart {
    var entityTag: String { "\"\(tag?.hex ?? "")\"" }
}
