package import Crypto
internal import Placement
package import Schema
internal import World

extension StorageClient {
    /// Asks all nodes and the cold store at once what they have of a chunk. This reads no data.
    package func locate(_ id: Digest) async -> LocatedChunk {
        let owners = Set(view?.owners(of: id) ?? [])
        let nodes = owners.union(view?.addresses.keys.map { $0 } ?? []).union([own]).sorted()
        let holders = (view?.pieceHolders(in: id.partition) ?? []).filter { $0.kind != .replica }
        let fragments = holders.sorted().map { holder in
            Task(executorPreference: lane) { await self.locateFragment(of: id, at: holder) }
        }
        let coldObject = Task(executorPreference: lane) { await self.coldObjectState(of: id) }
        let states = await states(of: id)
        var found = LocatedChunk(
            copies: nodes.map {
                ChunkReplica(node: $0, isOwner: owners.contains($0), state: states[$0])
            })
        for fragment in fragments { found.fragments.append(await fragment.value) }
        found.coldObject = await coldObject.value
        return found
    }

    private func locateFragment(of id: Digest, at holder: PieceHolder) async -> LocatedFragment {
        let states = await states(of: id, at: [holder.node], kind: holder.kind)
        return LocatedFragment(
            kind: holder.kind.number,
            holder: ChunkReplica(node: holder.node, isOwner: true, state: states[holder.node]))
    }

    private func coldObjectState(of id: Digest) async -> ColdObjectState? {
        guard view?.coldStore != nil else { return nil }
        guard let objects = try? await coldObjects(of: id, until: now + .seconds(10)) else {
            return .unavailable
        }
        return objects.isEmpty ? .absent : .present
    }
}
