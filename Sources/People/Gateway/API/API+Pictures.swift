internal import Files
internal import HTTP
internal import Schema
internal import Storage

extension API {
    /// Who may read a file may see its picture.
    func thumbnail(_ call: Call) async throws -> Response {
        let id = try call.node(call.names[1])
        guard let size = Thumbnails.Size(rawValue: try call.query("size") ?? "medium") else {
            throw HTTPError(
                status: 400, code: "bad_query", message: "`size` is small, medium or large")
        }
        let content = try await files.content(
            of: id.number, version: version(call), in: id.drive, call.person)
        guard
            let (kind, parts) = Thumbnails.parts(
                of: content.item.entry.type, byteCount: content.byteCount)
        else {
            throw HTTPError(
                status: 404, code: "no_thumbnail",
                message:
                    "there are pictures of videos, and of images and PDF documents up to 200 MB")
        }
        guard Thumbnails.hasPrograms(for: kind) else {
            throw HTTPError(
                status: 404, code: "no_thumbnail",
                message:
                    "this server draws no pictures; the packages bubblewrap, libvips-tools and, for "
                    + "videos, ffmpeg are needed for it")
        }
        let name = "\(id.drive)-\(id.number)-\(content.version)-\(content.tag.saved)"
        let tag = "\"\(name)-\(size)\""
        let headers = [
            HeaderField("ETag", tag), HeaderField("Content-Type", "image/webp"),
            // Browsers keep it for this session only.
            HeaderField("Cache-Control", "private, max-age=86400"), HeaderField("Vary", "Cookie"),
            HeaderField("X-Content-Type-Options", "nosniff"),
        ]
        if call.request.header("If-None-Match")?.contains(tag) == true {
            return Response(status: 304, headers: [headers[0]])
        }
        let (files, person) = (files, call.person)
        let wantsBlurHash = content.item.entry.blurHash == nil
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
                message: "this file can't be drawn; it may be damaged")
        }
        if let blurHash = picture.blurHash {
            let set = SetBlurHash(
                node: NodeReference(number: id.number), version: content.version,
                blurHash: blurHash)
            // The next picture of another size says it again.
            Task { try? await files.change(.setBlurHash(set), in: id.drive, person) }
        }
        return Response(status: 200, headers: headers, body: .bytes(picture.bytes))
    }
}
