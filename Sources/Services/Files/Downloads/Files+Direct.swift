package import Crypto
package import Identity
internal import Schema
internal import Storage

// Direct transfers, in which a client exchanges chunks with the nodes that store them.
//
// 1. Any node can serve any request. Choosing an owner of the chunk only saves a hop.
// 2. A chunk is downloaded like a range of its file, with the same checks and the same counting.
extension Files {
    /// Picks an owner of each chunk among `nodes`.
    package func owners(of chunks: [Digest], in drive: DriveID, among nodes: Set<UInt64>) async
        -> [UInt64?]
    {
        nodes.isEmpty
            ? chunks.map { _ in nil } : await storage(of: drive).owners(of: chunks, among: nodes)
    }

    /// Whether the caller can download a file chunk by chunk from storage nodes. A small file is
    /// stored with the metadata, and each chunk would count against a link's download limit.
    package func suitsDirectDownload(_ content: FileContent, for caller: Caller) -> Bool {
        content.firstPage.data == nil && caller.link?.hasDownloadLimit != true
    }

    /// One of `nodes` that has the file's first chunk. It has just answered, because a client that
    /// follows a redirect has no fallback.
    package func holder(of content: FileContent, among nodes: Set<UInt64>) async -> UInt64? {
        guard !nodes.isEmpty, let first = content.firstPage.fileChunks.first else { return nil }
        return await storage(of: content.id.drive).holder(of: first.hash, among: nodes)
    }

    /// Looks up the chunk that begins at `offset` in a version of a file. The content is good only
    /// for downloading that range.
    package func chunk(
        at offset: UInt64, of id: ItemID, version: UInt64?, for caller: Caller
    ) async throws -> (content: FileContent, range: Range<UInt64>) {
        let page = try await manifestPage(of: id, version, at: offset, caller)
        let byteCount =
            page.data.flatMap { offset == 0 ? $0.count : nil }
            ?? page.fileChunks.first { $0.offset == offset }?.byteCount
        guard let byteCount else {
            throw ServiceError(
                .notFound, "no_chunk", "no chunk begins at byte \(offset); list the file's chunks")
        }
        // A download needs only the page that its range begins in.
        let tag = FileTag(item: id.number, version: page.version, saved: page.saved ?? 0)
        let content = FileContent(
            id: id, name: "", mediaType: "", version: page.version, tag: EntityTag(tag),
            byteCount: page.byteCount, checksum: nil, saved: tag.saved, hasBlurHash: false,
            firstPage: page)
        return (content, offset..<offset + UInt64(byteCount))
    }
}
