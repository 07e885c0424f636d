internal import Coding
internal import Crypto
internal import Drive
internal import Files
internal import HTTP
internal import JSON
internal import Schema
internal import Storage
internal import World

// Handlers that upload and download file content.
extension API {
    // MARK: Downloads

    func download(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        let version = try self.version(call)
        let content = try await files.content(
            of: id.number, version: version, in: id.drive, call.person)
        let info = content.info
        let tag = content.tag.etag
        var headers = [
            HeaderField("ETag", tag), HeaderField("Accept-Ranges", "bytes"),
            HeaderField("Content-Type", info.entry.type ?? "application/octet-stream"),
            // Uploaded content must never run as a page of this server.
            HeaderField("X-Content-Type-Options", "nosniff"),
            HeaderField("Content-Security-Policy", "sandbox"),
            HeaderField(
                "Content-Disposition", "attachment; filename*=UTF-8''\(percentEncoded(info.name))"),
        ]
        if let checksum = content.checksum {
            headers.append(HeaderField("Repr-Digest", checksum.reprDigest))
        }
        if let known = call.request.header("If-None-Match"), known.contains(tag) || known == "*" {
            return Response(status: 304, headers: [headers[0]])
        }
        var range = 0..<content.byteCount
        var status = 200
        let condition = call.request.header("If-Range")
        if let asked = call.request.header("Range"), condition == nil || condition == tag {
            switch ByteRange(asked, of: content.byteCount) {
            case .whole: break
            case .part(let part):
                (range, status) = (part, 206)
                headers.append(
                    HeaderField(
                        "Content-Range",
                        "bytes \(part.lowerBound)-\(part.upperBound - 1)/\(content.byteCount)"))
            case .none:
                let error = HTTPError(
                    status: 416, code: "bad_range",
                    message: "the file has \(content.byteCount) bytes; request a range within them")
                var response = error.response
                response.headers.append(
                    HeaderField("Content-Range", "bytes */\(content.byteCount)"))
                return response
            }
        }
        // Read the first bytes early: neither a sent status nor a link's counted download can be
        // undone.
        var start: ChunkBytes?
        if content.data == nil, call.request.method != "HEAD" {
            start = try await files.readStart(of: content, range, call.person)
        }
        try await countDownload(call, id.drive, isBegin: range.lowerBound == 0)
        if let data = content.data {
            let part = Array(data[Int(range.lowerBound)..<Int(range.upperBound)])
            return Response(status: status, headers: headers, body: .bytes(part))
        }
        let (files, person) = (files, call.person)
        let rest = range.lowerBound + UInt64(start?.byteCount ?? 0)..<range.upperBound
        return .stream(status: status, headers: headers, byteCount: range.count) { writer in
            // The first piece's buffer returns to the pool before the rest is sent.
            if let piece = start.take() { try await writer.write(piece.buffer, piece.range) }
            try await files.read(content, rest, person) { piece in
                try await writer.write(piece.buffer, piece.range)
            }
        }
    }

    /// Returns the requested version, or nil for the current version.
    func version(_ call: APICall) throws -> UInt64? {
        try call.query("version").map { (text) throws(DriveError) in
            guard let number = UInt64(text) else { throw DriveError(code: .noVersion) }
            return number
        }
    }

    /// Counts a download through a link. Media players request many ranges of a file; if the link
    /// has a download limit, each request counts.
    func countDownload(_ call: APICall, _ drive: UInt64, isBegin: Bool) async throws {
        guard call.isGuest, call.request.method != "HEAD",
            isBegin || call.session.hasDownloadLimit
        else { return }
        _ = try await files.change(.countDownload(CountDownload()), in: drive, call.person)
    }

    // MARK: Uploads

    /// `PUT folders/ID/files/NAME` creates a file, or a new version of the file with that name.
    func upload(_ call: APICall) async throws -> Response {
        let folder = try call.item(call.names[1])
        let target = UploadRequest.Target.name(call.names[3], in: folder.number)
        return try await upload(UploadRequest(drive: folder.drive, target: target), call)
    }

    /// `PUT files/ID/content` saves a new version.
    func replace(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        return try await upload(UploadRequest(drive: id.drive, target: .file(id.number)), call)
    }

    private func upload(_ order: UploadRequest, _ call: APICall) async throws -> Response {
        var order = order
        let request = call.request
        order.byteCount = request.byteCountDeclared ?? (request.hasBody ? nil : 0)
        order.type = try Self.mediaType(request.header("Content-Type"))
        order.mode = try Self.mode(call.query("mode"))
        order.checksum = try call.bodyChecksum()
        order.require(try Preconditions(call))
        order.request = call.requestID
        if let text = try call.query("modified_at") {
            guard let time = WallTime(text: text) else {
                throw HTTPError(
                    status: 400, code: "bad_query", message: "`modified_at` is no RFC 3339 date")
            }
            order.modified = UInt64(clamping: time.nanosecondsSince1970)
        }
        let made = try await files.upload(order, from: BodySource(request: request), call.person)
        return try await created(made, order.drive, call)
    }

    /// Validates a media type. Downloads send it as a header, so it must be a valid header value.
    static func mediaType(_ text: String?) throws(HTTPError) -> String? {
        guard let text else { return nil }
        guard text.utf8.count <= 127, text.utf8.allSatisfy({ (32...126).contains($0) }) else {
            throw HTTPError(
                status: 400, code: "bad_media_type",
                message: "a media type has at most 127 printable ASCII characters")
        }
        return text
    }

    /// Parses POSIX permission bits, which are written in octal as for `chmod`.
    static func mode(_ text: String?) throws(HTTPError) -> UInt32? {
        guard let text else { return nil }
        guard (3...4).contains(text.utf8.count), text.utf8.allSatisfy({ (48...55).contains($0) })
        else {
            throw HTTPError(
                status: 400, code: "bad_mode",
                message: "`mode` must have three or four octal digits, such as 0644")
        }
        return UInt32(text, radix: 8)
    }

    struct BodySource: ByteSource {
        let request: Request

        nonisolated(nonsending) func read(into buffer: AlignedBuffer) async throws {
            try await request.read(into: buffer)
        }
    }
}

extension UploadRequest {
    mutating func require(_ preconditions: Preconditions) {
        conditions = preconditions.conditions
        copiesOnConflict = preconditions.copiesOnConflict
    }
}

/// The bytes that a `Range` header requests. A header with several ranges is ignored, as the
/// standard allows.
enum ByteRange {
    case whole
    case part(Range<UInt64>)
    /// The range lies outside the file.
    case none

    init(_ header: String, of byteCount: UInt64) {
        guard header.hasPrefix("bytes="), !header.contains(",") else {
            self = .whole
            return
        }
        let ends = header.dropFirst(6).split(separator: "-", omittingEmptySubsequences: false)
        guard ends.count == 2 else {
            self = .whole
            return
        }
        switch (UInt64(ends[0]), UInt64(ends[1])) {
        case (let first?, let last) where ends[1].isEmpty || last != nil:
            if let last, last < first {
                self = .whole
            } else {
                self =
                    first < byteCount
                    ? .part(first..<min(last ?? .max, byteCount - 1) + 1) : .none
            }
        case (nil, let count?) where ends[0].isEmpty:
            self =
                count > 0 && byteCount > 0
                ? .part(byteCount - min(count, byteCount)..<byteCount) : .none
        default: self = .whole
        }
    }
}
