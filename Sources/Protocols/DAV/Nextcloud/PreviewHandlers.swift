internal import Files
internal import HTTP
internal import Identity
internal import Thumbnails

// Thumbnails for the apps. An app gets the nearest of the sizes that the web page uses, so all clients
// share one cache.
extension DAVService {
    /// The query has the size, and the file's id or path.
    func getPreview(_ call: DAVCall) async throws -> Response {
        let fields = try await readFields(call)
        let pixelCount = max(try fields.number("x") ?? 0, try fields.number("y") ?? 0)
        if let path = fields.path("file") {
            let content = try await files.content(at: path, for: call.caller)
            return try await preview(of: content, pixelCount: pixelCount, call)
        }
        let file = try await item(withFileID: try fields.required("fileId"), call)
        let content = try await files.content(of: file.id, for: call.caller)
        return try await preview(of: content, pixelCount: pixelCount, call)
    }

    func getTrashPreview(_ call: DAVCall) async throws -> Response {
        let fields = try await readFields(call)
        let number = ItemID.number(inFileID: try fields.required("fileId")) ?? 0
        let content = try await files.content(
            of: ItemID(drive: call.caller.drive, number: number), for: call.caller)
        return try await preview(of: content, pixelCount: try fields.number("x") ?? 0, call)
    }

    /// The URL ends in the width, the height and the file's path.
    func getPreview(sizeAndPath names: ArraySlice<String>, _ call: DAVCall) async throws -> Response
    {
        let content = try await files.content(at: Array(names.dropFirst(2)), for: call.caller)
        let pixelCount = names.prefix(2).compactMap { Int($0) }.max() ?? 0
        return try await preview(of: content, pixelCount: pixelCount, call)
    }

    private func preview(of content: FileContent, pixelCount: Int, _ call: DAVCall) async throws
        -> Response
    {
        let size: Thumbnails.Size =
            pixelCount <= 128 ? .small : pixelCount <= 512 ? .medium : .large
        let tag = "\"\(Thumbnails.name(of: content, size))\""
        // The same URL shows the file's next version, so a cache has to ask each time.
        let validators = [
            HeaderField("ETag", tag), HeaderField("Cache-Control", "private, no-cache"),
        ]
        if call.request.list("If-None-Match")?.contains(tag) == true {
            return Response(status: 304, headers: validators)
        }
        let thumbnail = try await thumbnails.thumbnail(of: content, size, for: call.caller)
        call.request.whenFinished { _ in thumbnail.memory.release() }
        let headers = [
            HeaderField("Content-Type", "image/webp"),
            HeaderField("X-Content-Type-Options", "nosniff"),
        ]
        return .stream(headers: validators + headers, byteCount: thumbnail.bytes.count) { writer in
            try await writer.write(thumbnail.bytes)
        }
    }
}
