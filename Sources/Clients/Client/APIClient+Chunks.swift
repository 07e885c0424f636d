internal import APIModel
package import Chunking

extension APIClient {
    /// Lists the chunks of a version of a file.
    package func chunkList(ofFile id: String, version: Int) throws -> [ChunkInfo] {
        var request = API.ListFileChunks { ($0.id, $0.version) = (id, version) }
        request.paging.limit = 1_000
        var chunks: [ChunkInfo] = []
        var offset = 0
        while true {
            let page = try call(request)
            for chunk in page.chunks.items {
                guard chunk.offset == offset, chunk.size >= 0, page.size >= offset,
                    chunk.size <= page.size - offset
                else { throw Refused.malformed }
                if chunk.size > 0 {
                    chunks.append(ChunkInfo(hash: chunk.hash, byteCount: chunk.size))
                }
                offset += chunk.size
            }
            if offset == page.size { return chunks }
            guard let cursor = page.chunks.cursor, page.chunks.items.last?.size ?? 0 > 0 else {
                throw Refused.malformed
            }
            request.paging.cursor = cursor
        }
    }
}
