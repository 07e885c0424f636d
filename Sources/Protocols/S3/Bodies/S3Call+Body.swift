internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import XML

extension S3Call {
    /// Returns the content of an object, and adds its declared size and hashes to the upload.
    func body(for upload: inout UploadRequest) throws -> S3Body {
        let body = try S3Body(BodySource(request: request), head, payload)
        upload.byteCount = body.byteCount
        upload.checksum = body.sha256
        upload.declaredHashes.md5 = body.md5
        return body
    }

    /// Returns the content of a part, and adds its declared size and hashes to the part.
    func body(for part: inout PartRequest) throws -> S3Body {
        let body = try S3Body(BodySource(request: request), head, payload)
        part.byteCount = body.byteCount
        part.checksum = body.sha256
        part.declaredHashes.md5 = body.md5
        return body
    }
}

extension S3Service {
    /// The memory that a parsed element takes.
    private static let bytesPerNode = 200

    /// Reads and verifies a document. Returns nil if the body is empty.
    func readXML(_ call: S3Call, byteCountMax: Int, ignoringChecksum: Bool = false) async throws
        -> XMLElement?
    {
        let nodeCountMax = max(byteCountMax / 64, 100)
        let (sent, lease, caller) = try await call.request.readBody(
            byteCountMax: byteCountMax, from: call.caller, call.ticket, authenticator
        ) { $0 + min($0 / 4, nodeCountMax) * Self.bytesPerNode }
        call.caller = caller
        call.request.whenFinished { _ in lease?.release() }
        let body = try S3Body(
            InMemoryByteSource(sent), call.head, call.payload, ignoringChecksum: ignoringChecksum)
        let bytes = try await body.readAll(byteCountMax: sent.count)
        guard !bytes.isEmpty else { return nil }
        let limits = XMLLimits(byteCountMax: byteCountMax, depthMax: 8, nodeCountMax: nodeCountMax)
        return try XMLElement(parsing: bytes, limits: limits)
    }
}
