internal import Files
internal import HTTP
internal import Schema
internal import Storage

extension API {
    /// Any caller who may read a file may see its thumbnail.
    func thumbnail(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        guard let size = Thumbnails.Size(rawValue: try call.query("size") ?? "medium") else {
            throw HTTPError(
                status: 400, code: "bad_query", message: "`size` is small, medium or large")
        }
        let content = try await files.content(
            of: id.number, version: version(call), in: id.drive, call.person)
        guard
            let (kind, parts) = Thumbnails.parts(
                of: content.info.entry.type, byteCount: content.byteCount)
        else {
            throw HTTPError(
                status: 404, code: "no_thumbnail",
                message:
                    "thumbnails exist only for videos, and for images and PDFs up to 200 MB")
        }
        guard Thumbnails.hasPrograms(for: kind) else {
            throw HTTPError(
                status: 404, code: "no_thumbnail",
                message:
                    "thumbnails are off; the packages bubblewrap, libvips-tools and, for "
                    + "videos, ffmpeg are needed for them")
        }
        let name = "\(id.drive)-\(id.number)-\(content.version)-\(content.tag.saved)"
        let tag = "\"\(name)-\(size)\""
        let headers = [
            HeaderField("ETag", tag), HeaderField("Content-Type", "image/webp"),
            // Browsers cache the thumbnail for this session only.
            HeaderField("Cache-Control", "private, max-age=86400"), HeaderField("Vary", "Cookie"),
            HeaderField("X-Content-Type-Options", "nosniff"),
        ]
        if call.request.header("If-None-Match")?.contains(tag) == true {
            return Response(status: 304, headers: [headers[0]])
        }
        let (files, person) = (files, call.person)
        let wantsBlurHash = content.info.entry.blurHash == nil
        let picture = try await thumbnails.picture(
            name, kind, size, wantsBlurHash: wantsBlurHash
        ) { source in
            if let data = content.data { return try await source.write(data) }
            for part in parts {
                await source.skip(to: part.lowerBound)
                try await files.read(content, part, person) { piece in
                    try await source.write(piece.buffer, piece.range)
                }
            }
        }
        guard let picture else {
            throw HTTPError(
                status: 404, code: "no_thumbnail",
                message: "can't create a thumbnail; the file may be damaged")
        }
        if let blurHash = picture.blurHash {
            let set = SetBlurHash(
                item: ItemReference(number: id.number), version: content.version,
                blurHash: blurHash)
            // A failure is harmless: rendering another size stores the BlurHash again.
            Task { try? await files.change(.setBlurHash(set), in: id.drive, person) }
        }
        return Response(status: 200, headers: headers, body: .bytes(picture.bytes))
    }
}
