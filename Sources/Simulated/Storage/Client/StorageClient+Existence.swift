internal import Chunks
package import Crypto
internal import KeyValue
internal import Placement
internal import Schema
package import World

// Asking whether chunks are stored.
//
// 1. As many owners are asked first as have to have a copy. The others are asked if one of these lacks
//    a chunk, fails or is slow.
// 2. No answer isn't "missing".
extension StorageClient {
    /// The lengths of chunks that have as many copies as they need; nil for others. Fails if too few owners
    /// answer to say so.
    package func storedByteCounts(
        of ids: [Digest], until deadline: Instant
    ) async throws(StorageError) -> [Int?] {
        guard !ids.isEmpty else { return [] }
        while true {
            guard let view else { throw Self.noPlacement }
            let count = CopyCount(ids, by: view, nearest: own)
            await withCheckedContinuation { continuation in
                count.whenDone = { continuation.resume() }
                ask(count.first, count, view.epoch, deadline)
                ring(at: now + Self.patience) { [self] in
                    askRest(count, view.epoch, deadline)
                }
            }
            do throws(StorageError) { return try count.byteCounts() } catch {
                guard error.kind == .refused(.stale), now < deadline else { throw error }
                if self.view?.epoch == view.epoch { await newView(until: deadline) }
            }
        }
    }

    private func ask(
        _ places: [UInt64: [Int]], _ count: CopyCount, _ epoch: UInt64, _ deadline: Instant
    ) {
        for (node, places) in places.sorted(by: { $0.key < $1.key }) {
            Task(executorPreference: lane) {
                await self.ask(places, at: node, count, epoch, deadline)
            }
        }
    }

    private func ask(
        _ places: [Int], at node: UInt64, _ count: CopyCount, _ epoch: UInt64,
        _ deadline: Instant
    ) async {
        do throws(StorageError) {
            let ids = places.map { count.ids[$0] }
            count.add(try await byteCounts(of: ids, at: node, epoch, deadline), places, of: node)
        } catch { count.failed(node, error) }
        if count.needsRest { askRest(count, epoch, deadline) }
    }

    private func askRest(_ count: CopyCount, _ epoch: UInt64, _ deadline: Instant) {
        ask(count.takeRest(), count, epoch, deadline)
    }

    func byteCounts(
        of ids: [Digest], at node: UInt64, _ epoch: UInt64, _ deadline: Instant
    ) async throws(StorageError) -> [Int?] {
        if node == own, let local { return try await local.byteCounts(of: ids, epoch) }
        let stat = StatChunks(chunks: ids.joinedBytes, epoch: epoch)
        guard case .lengths(let lengths) = try await ask(node, .stat(stat), until: deadline).body,
            lengths.byteCounts.count == 4 * ids.count
        else { throw .malformed }
        return ids.indices.map { place in
            let count = (0..<4).reduce(0 as UInt32) {
                $0 | UInt32(lengths.byteCounts[4 * place + $1]) << (8 * UInt32($1))
            }
            return count == .max ? nil : Int(count)
        }
    }
}

/// Which owners have chunks, as far as they have said so.
///
/// `@unchecked Sendable`: used in the client's isolation only.
private final class CopyCount: @unchecked Sendable {
    private struct Chunk {
        let tables: [[UInt64]]
        var asked: [UInt64] = []
        var holders: [UInt64] = []
        var byteCount = 0

        func isEnough(_ has: (UInt64) -> Bool) -> Bool {
            tables.allSatisfy { $0.count(where: has) >= PlacementView.copyCountNeeded(of: $0) }
        }

        var isStored: Bool { isEnough(holders.contains) }
    }

    let ids: [Digest]
    /// (1). The places of chunks in `ids`, by the node to be asked.
    private(set) var first: [UInt64: [Int]] = [:]
    /// Called once.
    var whenDone: (() -> Void)?
    private var chunks: [Chunk]
    private var failures: [UInt64: StorageError] = [:]
    private var answerCountMissing: Int
    private var hasAskedAll = false

    init(_ ids: [Digest], by view: PlacementView, nearest: UInt64) {
        self.ids = ids
        chunks = ids.map { Chunk(tables: view.owners(of: $0.partition)) }
        for place in chunks.indices {
            for owners in chunks[place].tables {
                let order = owners.filter { $0 == nearest } + owners.filter { $0 != nearest }
                for node in order.prefix(PlacementView.copyCountNeeded(of: owners))
                where !chunks[place].asked.contains(node) {
                    chunks[place].asked.append(node)
                    first[node, default: []].append(place)
                }
            }
        }
        answerCountMissing = first.count
    }

    func add(_ byteCounts: [Int?], _ places: [Int], of node: UInt64) {
        for (place, byteCount) in zip(places, byteCounts) {
            guard let byteCount else { continue }
            chunks[place].holders.append(node)
            chunks[place].byteCount = byteCount
        }
        answered()
    }

    func failed(_ node: UInt64, _ error: StorageError) {
        failures[node] = error
        answered()
    }

    private func answered() {
        answerCountMissing -= 1
        endIfKnown()
    }

    private func endIfKnown() {
        guard (hasAskedAll && answerCountMissing == 0) || chunks.allSatisfy(\.isStored) else {
            return
        }
        whenDone?()
        whenDone = nil
    }

    /// Whether it is known that the first owners aren't enough.
    var needsRest: Bool {
        whenDone != nil && !hasAskedAll && (answerCountMissing == 0 || !failures.isEmpty)
    }

    /// Whom to ask about chunks that may have too few copies.
    func takeRest() -> [UInt64: [Int]] {
        guard whenDone != nil, !hasAskedAll else { return [:] }
        hasAskedAll = true
        var rest: [UInt64: [Int]] = [:]
        for (place, chunk) in chunks.enumerated() where !chunk.isStored {
            for node in Set(chunk.tables.joined()).subtracting(chunk.asked) {
                rest[node, default: []].append(place)
            }
        }
        answerCountMissing += rest.count
        endIfKnown()
        return rest
    }

    func byteCounts() throws(StorageError) -> [Int?] {
        try chunks.map { (chunk) throws(StorageError) in
            if chunk.isStored { return chunk.byteCount }
            let failed = Set(chunk.tables.joined()).sorted().filter { failures[$0] != nil }
            if let first = failed.first, let error = failures[first],
                chunk.isEnough({ chunk.holders.contains($0) || failed.contains($0) })
            {
                throw error  // (2)
            }
            return nil
        }
    }
}
