internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import World

// Reading a chunk from its fragments.
//
// 1. The data fragments are the chunk's consecutive parts. A download joins those of its range,
//    and relies on their checksums as it would on a replica's.
// 2. If one is slow or bad, the chunk is decoded from any others, and checked against its hash.
//    After a mismatch the remaining fragments are read too.
// 3. The fragments are lost only if more are known to be missing or damaged than there are parities.
extension StorageClient {
    /// Where the fragments of a chunk are.
    struct FragmentSources: Sendable {
        let id: Digest
        let code: ErasureCode
        /// The nodes that may have each fragment.
        let nodes: [[UInt64]]
        let deadline: Instant
    }

    func fragmentSources(
        of id: Digest, _ code: ErasureCode, _ view: PlacementView, until deadline: Instant
    ) -> FragmentSources {
        let nodes = view.fragmentSources(of: id, code).map { nodes in
            (nodes.filter { !isSilent($0) } + nodes.filter(isSilent)).filter(isMember)
        }
        return FragmentSources(id: id, code: code, nodes: nodes, deadline: deadline)
    }

    func readFragments(
        _ read: TierRead, _ code: ErasureCode, _ view: PlacementView
    ) async throws(StorageError) -> FoundChunk {
        let sources = fragmentSources(of: read.id, code, view, until: read.deadline)
        let byteCount =
            if let known = read.byteCount { known } else { try await chunkByteCount(sources) }
        guard let range = read.range, !range.isEmpty, range.count < byteCount,
            range.upperBound <= byteCount
        else { return try await readWhole(read.range, byteCount, sources) }
        let results = await hedged(of: 2) { (client, position) throws(StorageError) in
            if position == 1 { return try await client.readWhole(range, byteCount, sources) }
            return FoundChunk(bytes: try await client.readParts(range, byteCount, sources))
        }
        // Only the attempt to decode has seen all fragments.
        if results.values.isEmpty, let error = results.errors[1] { throw error }
        return try results.first()
    }

    /// Reads the chunk's length from the header of its nearest fragment.
    func chunkByteCount(_ sources: FragmentSources) async throws(StorageError) -> Int {
        let order = sources.order { distance(to: $0).rawValue }
        let results = await hedged(of: order.count, lossCountMax: ErasureCode.parityCount) {
            (client, position) throws(StorageError) in
            let header = try await client.read(
                0..<Fragments.headerByteCount, ofFragment: order[position], sources)
            guard let byteCount = header.announcedChunkByteCount else { throw .malformed }
            return byteCount
        }
        guard let byteCount = results.values.values.first else { throw sources.error(results) }
        return byteCount
    }

    /// Reads a range from only the data fragments that it touches (rule 1).
    private func readParts(
        _ range: Range<Int>, _ byteCount: Int, _ sources: FragmentSources
    ) async throws(StorageError) -> ChunkBytes {
        let size = Fragments.partByteCount(ofChunk: byteCount, sources.code)
        let indexes = Array(range.lowerBound / size...(range.upperBound - 1) / size)
        guard !indexes.contains(where: { sources.nodes[$0].allSatisfy(isSilent) }) else {
            throw StorageError(.noAnswer, "the holder of a fragment doesn't answer")
        }
        let results = await hedged(indexes.count, of: indexes.count, lossCountMax: 0) {
            (client, position) throws(StorageError) in
            let index = indexes[position]
            let part = range.clamped(to: index * size..<(index + 1) * size)
            let start = Fragments.headerByteCount + part.lowerBound - index * size
            return try await client.read(start..<start + part.count, ofFragment: index, sources)
        }
        guard results.errors.isEmpty else { throw StorageError(combining: results.orderedErrors) }
        let parts = indexes.indices.compactMap { results.values[$0] }
        if parts.count == 1 { return parts[0] }
        let joined = await computing { self.joining(parts, as: sources.id) }
        return ChunkBytes(buffer: joined.storage.buffer, range: joined.storage.range)
    }

    private func readWhole(
        _ range: Range<Int>?, _ byteCount: Int, _ sources: FragmentSources
    ) async throws(StorageError) -> FoundChunk {
        let code = sources.code
        let size = Fragments.headerByteCount + Fragments.partByteCount(ofChunk: byteCount, code)
        // Decoding costs less than a transfer from another site, but more than one within a site.
        var untried = sources.order { max(distance(to: $0).rawValue, Distance.otherZone.rawValue) }
        var all = HedgedResults<ChunkBytes>()
        while !untried.isEmpty {
            let order = untried
            let results = await hedged(
                max(1, code.dataCount - all.values.count), of: order.count,
                lossCountMax: ErasureCode.parityCount
            ) { (client, position) throws(StorageError) in
                let bytes = try await client.read(0..<size, ofFragment: order[position], sources)
                guard bytes.announcedChunkByteCount == byteCount else { throw .malformed }
                return bytes
            }
            for (position, bytes) in results.values { all.values[order[position]] = bytes }
            for (position, error) in results.errors { all.errors[order[position]] = error }
            guard all.values.count >= code.dataCount else { throw sources.error(all) }
            let chunk = await computing { [fragments = all.values] in
                self.assemble(fragments, byteCount, sources, checksHash: range == nil)
            }
            if let chunk {
                let isFromAfar = all.values.values.contains(where: \.isFromAfar)
                return try FoundChunk(range, of: chunk, isFromAfar: isFromAfar)
            }
            untried.removeAll { all.values[$0] != nil || all.errors[$0] != nil }
        }
        let mismatch = StorageError(
            .refused(.damaged), "the fragments of chunk \(sources.id) don't match its hash")
        throw StorageError(combining: [mismatch] + all.orderedErrors)
    }

    private func read(
        _ range: Range<Int>, ofFragment index: Int, _ sources: FragmentSources
    ) async throws(StorageError) -> ChunkBytes {
        let nodes = sources.nodes[index]
        let read = ReadChunk(
            chunk: sources.id.fixed, offset: UInt32(range.lowerBound),
            byteCount: UInt32(range.count), forMaintenance: isForMaintenance)
        return try await hedged(of: nodes.count) { (client, position) throws(StorageError) in
            var bytes = try await client.read(
                read, at: nodes[position], forDownload: true, sources.deadline,
                kind: .fragment(sources.code, index: index))
            guard bytes.byteCount == range.count else { throw .malformed }
            bytes.isFromAfar = !client.isInOwnZone(nodes[position])
            return bytes
        }.first()
    }

    private nonisolated func assemble(
        _ fragments: [Int: ChunkBytes], _ byteCount: Int, _ sources: FragmentSources,
        checksHash: Bool
    ) -> ChunkBuffer? {
        let data = (0..<sources.code.dataCount).compactMap { fragments[$0] }
        // There are spare fragments only after a mismatch.
        guard !checksHash, data.count == fragments.count else {
            let chunk = Fragments.decode(
                fragments.mapValues { joining([$0], as: sources.id) }, sources.code,
                into: downloadBuffer)
            chunk?.lastUse = fragments.values.compactMap(\.lastUse).max()
            return chunk
        }
        var rest = byteCount
        let parts = data.map { fragment in
            let range = fragment.range.dropFirst(Fragments.headerByteCount).prefix(rest)
            rest -= range.count
            return ChunkBytes(buffer: fragment.buffer, range: range)
        }
        return joining(parts, as: sources.id)
    }

    private nonisolated func joining(_ parts: [ChunkBytes], as id: Digest) -> ChunkBuffer {
        let capacity = ChunkBuffer.capacity(for: parts.reduce(0) { $0 + $1.byteCount })
        let joined = ChunkBuffer(id, in: downloadBuffer(capacity))
        for part in parts { _ = part.buffer.withBytes { joined.append($0.extracting(part.range)) } }
        return joined
    }

    nonisolated func downloadBuffer(_ capacity: Int) -> AlignedBuffer {
        downloadPool.buffer(capacity: capacity) ?? AlignedBuffer(capacity: capacity)
    }
}

extension StorageClient.FragmentSources {
    /// The fragment indexes, by the cost of their first nodes. Data comes before parity.
    fileprivate func order(by cost: (UInt64) -> Int) -> [Int] {
        let costs = nodes.map { $0.first.map(cost) ?? .max }
        return nodes.indices.sorted { (costs[$0], $0) < (costs[$1], $1) }
    }

    /// Explains why too few fragments were read (rule 3).
    fileprivate func error<Value>(_ results: HedgedResults<Value>) -> StorageError {
        let errors = results.orderedErrors
        let isLoss = results.lossCount > ErasureCode.parityCount
        return StorageError(
            isLoss ? StorageError(combining: errors.filter(\.isLoss)).kind : .tooFewCopies,
            "fewer than \(code.dataCount) fragments can be read: "
                + errors.map(\.description).joined(separator: "; "))
    }
}

extension ChunkBytes {
    /// The chunk's length, if these bytes begin with a fragment's header.
    fileprivate var announcedChunkByteCount: Int? {
        buffer.withBytes { Fragments.chunkByteCount(inHeader: $0.extracting(range)) }
    }
}
