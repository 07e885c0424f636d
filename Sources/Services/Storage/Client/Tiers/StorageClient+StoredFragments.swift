package import Crypto
internal import Placement
internal import Schema
package import World

// Checking whether chunks are stored, in any tier.
//
// 1. A chunk is stored if it has a write quorum of replicas. Otherwise it needs every fragment of a
//    code, without a deletion mark. During a placement change this must hold in both tables.
// 2. A silent holder confirms nothing. The save then writes replicas, instead of waiting for it.
// 3. An object in the cold store never counts, because nothing would stop its collection.
extension StorageClient {
    /// The fragments of a chunk, as bit masks by fragment index.
    private struct FragmentCensus {
        /// Some holder hasn't confirmed these fragments.
        var unconfirmed: UInt8 = 0
        /// Some holder has these fragments, or hasn't answered.
        var possible: UInt8 = 0
    }

    private static let censusTime = Duration.seconds(2)
    private static let concurrentHeaderCountMax = 16

    /// Returns each chunk's length if a file may refer to it, and nil if it must be stored first.
    /// Throws if too few nodes answer to decide.
    package func storedByteCounts(
        of ids: [Digest], until deadline: Instant
    ) async throws(StorageError) -> [Int?] {
        var byteCounts = try await replicatedByteCounts(of: ids, until: deadline)
        for code in view?.readableCodes ?? [] {
            let open = ids.indices.filter { byteCounts[$0] == nil }
            if open.isEmpty { break }
            let (found, view) = try await census(of: open.map { ids[$0] }, code, until: deadline)
            let whole = zip(open, found).filter { $1.unconfirmed == 0 }.map(\.0)
            // Fragments are padded, so only their headers have the exact length.
            for batch in whole.batches(countMax: Self.concurrentHeaderCountMax) {
                let results = await hedged(batch.count, of: batch.count) {
                    (client, position) throws(StorageError) in
                    try await client.chunkByteCount(
                        client.fragmentSources(
                            of: ids[batch[position]], code, view, until: deadline))
                }
                if let error = results.orderedErrors.first(where: { !$0.isLoss }) { throw error }
                for (position, count) in results.values { byteCounts[batch[position]] = count }
            }
        }
        return byteCounts
    }

    /// Checks a result of `storedByteCounts` before an upload leaves these chunks unsent. Where a
    /// chunk has only one replica, that is read, because nothing could repair it later.
    package func verify(
        _ byteCounts: [Int?], of ids: [Digest], within duration: Duration
    ) async -> [Int?] {
        var byteCounts = byteCounts
        guard view?.current.copyCount == 1 else { return byteCounts }
        let end = now + duration
        for case (let place, let byteCount?) in byteCounts.enumerated() {
            // A chunk that fails for any reason, or finds no time, is sent again.
            let read = TierRead(
                id: ids[place], range: 0..<byteCount, byteCount: byteCount, deadline: end)
            if now < end, (try? await readAnyTier(read)) != nil { continue }
            byteCounts[place] = nil
        }
        return byteCounts
    }

    /// Returns the chunks that surely have too few fragments without deletion marks to be decoded.
    func lackingFragments(
        _ ids: [Digest], until deadline: Instant
    ) async throws(StorageError) -> [Digest] {
        var ids = ids
        for code in view?.readableCodes ?? [] where !ids.isEmpty {
            let found = try await census(of: ids, code, until: deadline).chunks
            ids = zip(ids, found).filter { $1.possible.nonzeroBitCount < code.dataCount }.map(\.0)
        }
        return ids
    }

    private func census(
        of ids: [Digest], _ code: ErasureCode, until deadline: Instant
    ) async throws(StorageError) -> (chunks: [FragmentCensus], view: PlacementView) {
        while true {
            guard let view else { throw Self.noPlacement }
            do throws(StorageError) {
                let soon = min(deadline, now + Self.censusTime)
                return (try await census(of: ids, code, view, soon), view)
            } catch {
                guard now < deadline else { throw error }
                if self.view?.epoch == view.epoch { await newView(until: deadline) }
            }
        }
    }

    /// Throws only if the view is outdated.
    private func census(
        of ids: [Digest], _ code: ErasureCode, _ view: PlacementView, _ deadline: Instant
    ) async throws(StorageError) -> [FragmentCensus] {
        var chunks = [FragmentCensus](repeating: FragmentCensus(), count: ids.count)
        var tables = [view.fragmentTables[code]]
        if view.next != nil { tables.append(view.nextFragmentTables[code]) }
        // The places in `ids` to ask about, by fragment index and node.
        var places = [[UInt64: [Int]]](repeating: [:], count: code.fragmentCount)
        for (place, id) in ids.enumerated() {
            for holders in tables.map({ $0?.holders(of: id.partition) }) {
                for index in places.indices {
                    guard let node = holders?[index] else {
                        chunks[place].unconfirmed |= 1 << index
                        continue
                    }
                    if places[index][node]?.last == place { continue }
                    places[index][node, default: []].append(place)
                }
            }
        }
        let questions = places.enumerated().flatMap { index, nodes in
            nodes.sorted { $0.key < $1.key }.map { (index: index, node: $0.key, places: $0.value) }
        }
        let results = await hedged(questions.count, of: questions.count) {
            (client, position) throws(StorageError) in
            let (index, node, places) = questions[position]
            return try await client.byteCounts(
                of: places.map { ids[$0] }, at: node, view.epoch,
                client.isSilent(node) ? min(deadline, client.now + Self.hedgeDelay) : deadline,
                kind: .fragment(code, index: index))
        }
        for error in results.orderedErrors where error.kind == .refused(.stale) { throw error }
        for (position, question) in questions.enumerated() {
            let (answer, bit) = (results.values[position], UInt8(1) << question.index)
            for (offset, place) in question.places.enumerated() {
                let isConfirmed = answer?[offset] != nil
                if !isConfirmed { chunks[place].unconfirmed |= bit }
                if isConfirmed || answer == nil { chunks[place].possible |= bit }
            }
        }
        return chunks
    }
}
