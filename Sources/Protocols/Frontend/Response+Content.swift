internal import Coding
package import Files
package import HTTP
package import Identity

extension Response {
    /// The response with a file's content, or with the part that the `Range` header asks for.
    /// `If-Range` is compared with `tag`. `stated` replaces that header. The caller checks all other conditions, and supplies all
    /// headers but those of ranges.
    package static func content(
        _ content: FileContent, tag: String, headers: [HeaderField], for request: Request,
        from files: Files, _ caller: Caller, range stated: String? = nil
    ) async throws -> Response {
        var headers = headers + [HeaderField("Accept-Ranges", "bytes")]
        var (range, status) = (0..<content.byteCount, 200)
        if let asked = stated ?? request.list("Range"), request.list("If-Range") ?? tag == tag {
            switch ByteRange(asked, of: content.byteCount) {
            case .whole: break
            case .part(let part):
                (range, status) = (part, 206)
                headers.append(
                    HeaderField(
                        "Content-Range",
                        "bytes \(part.lowerBound)-\(part.upperBound - 1)/\(content.byteCount)"))
            case .none:
                var error = HTTPError(
                    status: 416, code: "bad_range",
                    message: "the file has \(content.byteCount) bytes; request a range within them")
                error.headers = [HeaderField("Content-Range", "bytes */\(content.byteCount)")]
                throw error
            }
        }
        guard request.method != "HEAD" else {
            return .stream(status: status, headers: headers, byteCount: range.count) { _ in }
        }
        let download = try await files.download(content, range, for: caller)
        if let bytes = download.inlineBytes {
            return Response(status: status, headers: headers, body: .bytes(bytes))
        }
        return .stream(status: status, headers: headers, byteCount: range.count) { writer in
            try await download.read { try await writer.write($0, $1) }
        }
    }

    /// Compresses a listing to about a tenth, if the client accepts that. A file's content is left
    /// as it is, because ranges and ETags refer to its bytes.
    package func compressed(for request: Request) -> Response {
        guard case .bytes(let bytes) = body, bytes.count >= 4_096,
            headers.contains(where: { Self.compressedTypes.contains($0.value) }),
            !headers.contains(where: { $0.name == "Accept-Ranges" }),
            request.header("Accept-Encoding")?.contains("gzip") == true
        else { return self }
        var response = self
        response.body = .bytes(Gzip.compressed(bytes))
        response.headers += [
            HeaderField("Content-Encoding", "gzip"), HeaderField("Vary", "Accept-Encoding"),
        ]
        return response
    }

    private static let compressedTypes = ["application/json", "application/xml; charset=utf-8"]
}

extension HeaderField {
    /// Shared caches must not store the response, and a browser asks again before it reuses it.
    package static let privateCaching = HeaderField("Cache-Control", "private, no-cache")

    private static let activeTypeWords = ["script", "text/css", "wasm"].map { Array($0.utf8) }

    /// The headers of a download. Uploaded content must never run as a page, a script or a style
    /// sheet of this server.
    package static func attachment(_ name: String, type: String) -> [HeaderField] {
        let disposition = "attachment; filename*=UTF-8''\(percentEncoded(name))"
        return sandboxed(type: type) + [HeaderField("Content-Disposition", disposition)]
    }

    /// The part of `attachment` that keeps content from running. `keepsType` is for responses that
    /// no page can load as a script or a style sheet.
    package static func sandboxed(type: String, keepsType: Bool = false) -> [HeaderField] {
        // Search the whole `Content-Type` value, because a browser uses the last of several types.
        let lowered = Array(type.lowercased().utf8)
        let isActive = activeTypeWords.contains { word in
            lowered.indices.contains { lowered[$0] == word[0] && lowered[$0...].starts(with: word) }
        }
        let isKept = keepsType || type == "application/postscript"
        return [
            HeaderField("Content-Type", isActive && !isKept ? "text/plain" : type),
            HeaderField("X-Content-Type-Options", "nosniff"),
            HeaderField("Content-Security-Policy", "sandbox"),
        ]
    }
}
