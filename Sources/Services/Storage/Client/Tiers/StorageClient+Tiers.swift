package import Chunks
package import Crypto
internal import Placement
internal import Schema
internal import Synchronization
package import World

// Reading a chunk from whichever tier has it.
//
// 1. A read starts with the tier of the file's previous chunk. The cold store always comes last,
//    because its requests cost time and money.
// 2. The next tier is tried when one fails or is slow.
// 3. A chunk is lost only after two passes over all tiers, because a conversion can overtake one.
// 4. Nor is it lost while a node knows a newer placement, which may have a further tier.
extension StorageClient {
    /// What to read of a chunk.
    struct TierRead: Sendable {
        let id: Digest
        /// Nil for the whole chunk, whose hash is then checked.
        var range: Range<Int>?
        /// The chunk's true length, if it is known. Fragments need a further request without it.
        var byteCount: Int?
        var hint: TierHint?
        let deadline: Instant
    }

    struct FoundChunk: Sendable {
        /// The requested bytes.
        let bytes: ChunkBytes
        /// The whole chunk, if the read has assembled or downloaded it.
        var whole: ChunkBuffer?
    }

    private enum Source: Equatable {
        case replicas, cold
        case fragments(ErasureCode)
    }

    private static let passCount = 2

    /// Reads a whole chunk from any tier, but from no cache, and checks its hash.
    package func readChunk(
        _ id: Digest, byteCount: Int? = nil, hint: TierHint? = nil, until deadline: Instant
    ) async throws(StorageError) -> ChunkBuffer {
        let read = TierRead(id: id, byteCount: byteCount, hint: hint, deadline: deadline)
        guard let chunk = try await readAnyTier(read).whole else { throw .malformed }
        return chunk
    }

    func readAnyTier(_ read: TierRead) async throws(StorageError) -> FoundChunk {
        var errors: [StorageError] = []
        while true {
            guard let view else { throw Self.noPlacement }
            do throws(StorageError) { return try await pass(read, view) } catch {
                errors.append(error)
            }
            let error = StorageError(combining: errors)
            if !view.hasTiers || errors.count >= Self.passCount {
                if error.isLoss, await isOutdated(view, for: read.id) {
                    if self.view?.epoch == view.epoch { await newView(until: read.deadline) }
                } else if self.view?.epoch == view.epoch {
                    throw error
                }
                errors = []
            } else if self.view?.epoch != view.epoch {
                errors = []
            }
            guard now < read.deadline else {
                throw error.isLoss
                    ? StorageError(.noAnswer, "the search for chunk \(read.id) timed out") : error
            }
        }
    }

    private func pass(
        _ read: TierRead, _ view: PlacementView
    ) async throws(StorageError) -> FoundChunk {
        guard view.hasTiers else { return try await self.read(read, from: .replicas, view) }
        let sources = Self.sources(view, first: read.hint?.code.withLock { $0 })
        // The replicas can't be ruled out before the deadline if one of their owners is silent.
        let mayHang = sources[0] == .replicas && view.owners(of: read.id).contains(where: isSilent)
        let delay = mayHang ? Self.hedgeDelay : Self.hedgeDelay * 4
        let results = await hedged(of: sources.count, after: delay) {
            (client, position) throws(StorageError) in
            try await client.read(read, from: sources[position], view)
        }
        let found = try results.first()
        let source = results.values.keys.first.map { sources[$0] }
        read.hint?.code.withLock { hint in
            if case .fragments(let code) = source { hint = code } else { hint = nil }
        }
        if source == .cold, read.range != nil, isUse, let chunk = found.whole { rewarm(chunk) }
        return found
    }

    /// Whether the current task reads for a user, and not for maintenance, a job or a backup.
    nonisolated var isUse: Bool { !isForMaintenance && LastUse.isRecorded }

    private static func sources(_ view: PlacementView, first: ErasureCode?) -> [Source] {
        let codes = view.readableCodes
        var sources = codes.filter { $0 == first }.map(Source.fragments) + [.replicas]
        sources += codes.filter { $0 != first }.map(Source.fragments)
        return view.coldStore == nil ? sources : sources + [.cold]
    }

    private func read(
        _ read: TierRead, from source: Source, _ view: PlacementView
    ) async throws(StorageError) -> FoundChunk {
        switch source {
        case .fragments(let code): return try await readFragments(read, code, view)
        case .cold: return try await readCold(read)
        case .replicas:
            if let range = read.range {
                return FoundChunk(
                    bytes: try await self.read(
                        read.id, range, until: read.deadline, forDownload: !isForMaintenance))
            }
            let byteCount = try await replicaByteCount(read, view)
            let chunk = try await copy(of: read.id, byteCount, until: read.deadline)
            return try FoundChunk(nil, of: chunk, isFromAfar: false)
        }
    }

    private func replicaByteCount(
        _ read: TierRead, _ view: PlacementView
    ) async throws(StorageError) -> Int {
        if let byteCount = read.byteCount { return byteCount }
        let owners = nearestFirst(view.owners(of: read.id).filter(isMember))
        return try await hedged(of: owners.count) { (client, position) throws(StorageError) in
            let node = owners[position]
            guard let state = await client.states(of: read.id, at: [node])[node] else {
                throw StorageError(.noAnswer, "storage node \(node) doesn't answer")
            }
            guard let byteCount = state.byteCount ?? state.byteCountDeleted else {
                throw StorageError(.refused(.missing), "node \(node) has no chunk \(read.id)")
            }
            return Int(byteCount)
        }.first()
    }

    /// Whether a node that should hold a piece of the chunk refuses the view's epoch (rule 4).
    private func isOutdated(_ view: PlacementView, for id: Digest) async -> Bool {
        let holders = view.readableCodes.flatMap { view.fragmentSources(of: id, $0).joined() }
        let nodes = Set(view.owners(of: id) + holders).filter(isMember).sorted()
        let deadline = now + .seconds(2)
        let results = await hedged(nodes.count, of: nodes.count) {
            (client, position) throws(StorageError) in
            try await client.byteCounts(of: [], at: nodes[position], view.epoch, deadline)
        }
        return results.errors.values.contains { $0.kind == .refused(.stale) }
    }
}

extension StorageClient.FoundChunk {
    init(_ range: Range<Int>?, of chunk: ChunkBuffer, isFromAfar: Bool) throws(StorageError) {
        let range = range ?? 0..<chunk.byteCount
        guard range.upperBound <= chunk.byteCount else { throw .malformed }
        let start = chunk.storage.range.lowerBound + range.lowerBound
        var bytes = ChunkBytes(buffer: chunk.storage.buffer, range: start..<start + range.count)
        bytes.isFromAfar = isFromAfar
        self.init(bytes: bytes, whole: chunk)
    }
}

extension PlacementView {
    /// The codes in which chunks may be stored. The wanted one comes first.
    var readableCodes: [ErasureCode] {
        let codes = Set(fragmentTables.keys).union(nextFragmentTables.keys).sorted()
        return codes.filter { $0 == code } + codes.filter { $0 != code }
    }

    /// The nodes that may have each fragment of a chunk: its holder, and then its next one.
    func fragmentSources(of id: Digest, _ code: ErasureCode) -> [[UInt64]] {
        let now = fragmentTables[code]?.holders(of: id.partition)
        let next = nextFragmentTables[code]?.holders(of: id.partition)
        return (0..<code.fragmentCount).map { index in
            let (now, next) = (now?[index], next?[index])
            return (now == next ? [now] : [now, next]).compactMap(\.self)
        }
    }
}
