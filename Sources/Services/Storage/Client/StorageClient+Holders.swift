package import Crypto
internal import World

// Choosing the storage node that a client should talk to about a chunk.
extension StorageClient {
    /// Picks one of each chunk's owners among `nodes`, without asking any node. The hash decides,
    /// which spreads the chunks evenly.
    package func owners(of ids: [Digest], among nodes: Set<UInt64>) -> [UInt64?] {
        ids.map { candidates(for: $0, among: nodes).first }
    }

    /// Finds one of `nodes` that answers now, and has the chunk.
    package func holder(of id: Digest, among nodes: Set<UInt64>) async -> UInt64? {
        for node in candidates(for: id, among: nodes) {
            let counts = try? await byteCounts(
                of: [id], at: node, view?.epoch ?? 0, now + Self.hedgeDelay)
            if counts?.contains(where: { $0 != nil }) == true { return node }
        }
        return nil
    }

    private func candidates(for id: Digest, among nodes: Set<UInt64>) -> [UInt64] {
        var owners = view?.owners(of: id).filter(nodes.contains) ?? []
        // A client is probably in its gateway's site, and must not bypass the cache there.
        let near = owners.filter { edgeCache == nil ? !isInOtherSite($0) : isInOwnZone($0) }
        if !near.isEmpty || edgeCache != nil { owners = near }
        guard !owners.isEmpty else { return [] }
        let first = Int(id.bytes[Digest.byteCount - 1]) % owners.count
        return Array(owners[first...] + owners[..<first])
    }
}
