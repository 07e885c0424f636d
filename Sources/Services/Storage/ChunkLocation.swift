package import Crypto
package import Placement
package import Schema
internal import World

/// Where a chunk is stored, in all tiers.
package struct ChunkLocation: Sendable {
    /// The replicas, and whether files refer to the chunk.
    package let replicas: LocatedChunk
    /// The holders of the chunk's fragments, for each code that has ever been on.
    package var fragments: [(kind: PieceKind, holder: ChunkReplica)] = []
    /// The cold store, in the role of a holder. Nil if there is no cold store.
    package var cold: ChunkReplica?

    private static let coldTicket = UInt64.max

    /// The answer to `ClientLocate`. A `LocatedChunk` describes only one kind of piece, so a cluster
    /// with tiers sends a list of them. Each has its kind's number as the ticket.
    package var answer: ClientAnswerBody {
        var others = fragments.map { (UInt64($0.kind.number), $0.holder) }
        if let cold { others.append((Self.coldTicket, cold)) }
        guard !others.isEmpty else { return .located(replicas) }
        let parts =
            [ClientAnswer(ticket: 0, body: .located(replicas))]
            + others.map { ClientAnswer(ticket: $0, body: .located(LocatedChunk(copies: [$1]))) }
        return .done(ClientDone(answer: encoded(ClientAnswers(answers: parts))))
    }
}

extension ChunkLocation {
    /// Returns nil if the answer is malformed.
    package init?(_ answer: ClientAnswerBody) {
        var parts = [ClientAnswer(ticket: 0, body: answer)]
        if case .done(let done) = answer {
            parts = decoded(ClientAnswers.self, done.answer)?.answers ?? []
        }
        guard case .located(let replicas) = parts.first?.body else { return nil }
        self.replicas = replicas
        for part in parts.dropFirst() {
            guard case .located(let found) = part.body, let holder = found.copies.first else {
                return nil
            }
            if part.ticket == Self.coldTicket {
                cold = holder
            } else {
                guard let kind = PieceKind(number: UInt32(clamping: part.ticket)) else {
                    return nil
                }
                fragments.append((kind, holder))
            }
        }
    }
}

extension StorageClient {
    /// Asks the holders of the chunk's fragments, and lists its objects. This reads no data.
    package func location(of id: Digest, replicas: LocatedChunk) async -> ChunkLocation {
        var location = ChunkLocation(replicas: replicas)
        guard let view else { return location }
        let holders = view.pieceHolders(in: id.partition).filter { $0.kind != .replica }
        for holder in holders.sorted(by: { ($0.kind, $0.node) < ($1.kind, $1.node) }) {
            let states = await states(of: id, at: [holder.node], kind: holder.kind)
            location.fragments.append(
                (
                    holder.kind,
                    ChunkReplica(node: holder.node, isOwner: true, state: states[holder.node])
                ))
        }
        if view.coldStore != nil {
            let objects = try? await coldObjects(of: id, until: now + .seconds(10))
            let state = objects.map { objects in
                ChunkState(byteCount: objects.first.map { UInt32(clamping: $0.byteCount) })
            }
            location.cold = ChunkReplica(node: 0, isOwner: true, state: state)
        }
        return location
    }
}
