package import Crypto
package import Identity
internal import KeyValue
internal import Schema
internal import Storage

/// One of the chunks that a file consists of.
package struct FileChunk: Sendable {
    /// The SHA-256 of the chunk's bytes.
    package let hash: Digest
    package let offset: UInt64
    package let byteCount: Int

    var end: UInt64 { offset + UInt64(byteCount) }

    /// Decodes a part of a manifest whose first chunk begins at `start`.
    static func list(_ chunks: [UInt8], startingAt start: UInt64) -> [FileChunk] {
        var offset = start
        return ChunkList.decoded(chunks).map { id, byteCount in
            defer { offset += UInt64(byteCount) }
            return FileChunk(hash: id, offset: offset, byteCount: byteCount)
        }
    }
}

extension ManifestAnswer {
    var fileChunks: [FileChunk] { FileChunk.list(chunks, startingAt: start) }
}

extension Files {
    /// Lists the chunks of a version in order. All pages describe the version of the first page. A
    /// small file, which is stored inline, is listed as one chunk.
    package func chunks(
        of id: ItemID, version: UInt64? = nil, from start: UInt64 = 0, _ request: PageRequest,
        for caller: Caller
    ) async throws -> (content: FileContent, chunks: ResultPage<FileChunk>) {
        let scope = CursorScope("chunks", [id, version ?? 0], for: caller)
        var (version, offset) = (version, start)
        if let position = try await position(of: request.cursor, in: scope) {
            var reader = KeyReader(position[...])
            version = reader.fixed()
            offset = reader.fixed() ?? 0
        }
        let content = try await content(of: id, version: version, for: caller)
        if let data = content.firstPage.data {
            let chunk = FileChunk(
                hash: unsafe SHA256.digest(of: data.span.bytes), offset: 0, byteCount: data.count)
            return (content, ResultPage(elements: offset == 0 ? [chunk] : []))
        }
        var page = content.firstPage
        if offset > 0 { page = try await manifestPage(of: id, content.version, at: offset, caller) }
        let chunks = Array(page.fileChunks.drop { $0.offset < offset }.prefix(request.limit))
        var next: [UInt8]?
        if let end = chunks.last?.end, end < content.byteCount {
            next = [UInt8](fixed: content.version) + [UInt8](fixed: end)
        }
        return (
            content, ResultPage(elements: chunks, cursor: try await cursor(at: next, in: scope))
        )
    }
}
