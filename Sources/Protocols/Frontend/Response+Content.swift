package import Coding
package import Files
package import HTTP
package import Identity

extension Response {
    /// The response with a file's content, or with the part that the `Range` header asks for.
    /// `If-Range` is compared with `tag`. `stated` replaces that header. The caller checks all other conditions, and supplies all
    /// headers but those of ranges.
    package static func content(
        _ content: FileContent, tag: String, headers: [HeaderField], for request: Request,
        from files: Files, _ caller: Caller, range stated: String? = nil,
        mayCompress: Bool = false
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
        if mayCompress, status == 200, request.acceptedEncoding == .zstd,
            try await download.isWorthCompressing()
        {
            headers.removeAll { ["ETag", "Repr-Digest", "Accept-Ranges"].contains($0.name) }
            return .stream(headers: headers + HeaderField.encoded(.zstd)) { writer in
                try await download.readCompressed { try await writer.write($0) }
            }
        }
        return .stream(status: status, headers: headers, byteCount: range.count) { writer in
            try await download.read { try await writer.write($0, $1) }
        }
    }

    /// Compresses a listing to about a tenth, if the client accepts that. The listing must hold no
    /// credential.
    package func compressed(for request: Request) -> Response {
        guard case .bytes(let bytes) = body, bytes.count >= 4_096,
            let encoding = request.acceptedEncoding,
            let compressed = unsafe encoding.compress(bytes.span.bytes)
        else { return self }
        return Response(
            status: status, headers: headers + HeaderField.encoded(encoding),
            body: .bytes(compressed))
    }
}

extension HeaderField {
    /// Shared caches must not store the response, and a browser asks again before it reuses it.
    package static let privateCaching = HeaderField("Cache-Control", "private, no-cache")

    package static func encoded(_ encoding: ContentEncoding) -> [HeaderField] {
        [
            HeaderField("Content-Encoding", encoding.rawValue),
            HeaderField("Vary", "Accept-Encoding"),
        ]
    }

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
