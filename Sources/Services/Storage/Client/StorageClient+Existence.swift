internal import Crypto
internal import Placement
internal import Schema
internal import World

// Checking whether chunks have enough replicas.
//
// 1. Only a write quorum of owners is queried first. The others are queried if one of these lacks a
//    chunk, fails or is slow.
// 2. An owner that doesn't answer never makes a chunk count as missing.
extension StorageClient {
    /// The number of chunks that fit into `StatChunks`.
    private static let statCountMax = 1_024

    /// Returns each chunk's length if it has enough replicas, and nil otherwise. Throws if too few
    /// owners answer to decide.
    func replicatedByteCounts(
        of ids: [Digest], until deadline: Instant
    ) async throws(StorageError) -> [Int?] {
        guard !ids.isEmpty else { return [] }
        while true {
            guard let view else { throw Self.noPlacement }
            let count = ChunkReplicaTally(ids, by: view, nearest: own)
            await withCheckedContinuation { continuation in
                count.whenDone = { continuation.resume() }
                ask(count.first, count, view.epoch, deadline)
                ring(at: now + Self.hedgeDelay) { [self, weak count, isUse] in
                    guard let count else { return }
                    LastUse.$isRecorded.withValue(isUse) { askRest(count, view.epoch, deadline) }
                }
            }
            do throws(StorageError) { return try count.byteCounts() } catch {
                guard error.kind == .refused(.stale), now < deadline else { throw error }
                if self.view?.epoch == view.epoch { await newView(until: deadline) }
            }
        }
    }

    private func ask(
        _ questions: [ChunkReplicaTally.Question], _ count: ChunkReplicaTally, _ epoch: UInt64,
        _ deadline: Instant
    ) {
        for (node, places) in questions {
            Task(executorPreference: lane) {
                await self.ask(places, at: node, count, epoch, deadline)
            }
        }
    }

    private func ask(
        _ places: [Int], at node: UInt64, _ count: ChunkReplicaTally, _ epoch: UInt64,
        _ deadline: Instant
    ) async {
        do throws(StorageError) {
            let ids = places.map { count.ids[$0] }
            count.add(try await byteCounts(of: ids, at: node, epoch, deadline), places, of: node)
        } catch { count.failed(node, error) }
        if count.needsRest { askRest(count, epoch, deadline) }
    }

    private func askRest(_ count: ChunkReplicaTally, _ epoch: UInt64, _ deadline: Instant) {
        ask(count.takeRest(), count, epoch, deadline)
    }

    func byteCounts(
        of ids: [Digest], at node: UInt64, _ epoch: UInt64, _ deadline: Instant,
        kind: PieceKind = .replica
    ) async throws(StorageError) -> [Int?] {
        if node == own, let local {
            let counts = try await local.byteCounts(of: ids, epoch, kind: kind)
            if !isForMaintenance { local.recordUse(of: ids, stored: counts, kind) }
            return counts
        }
        guard ids.count <= Self.statCountMax else {
            var counts: [Int?] = []
            for batch in ids.batches(countMax: Self.statCountMax) {
                counts += try await byteCounts(of: batch, at: node, epoch, deadline, kind: kind)
            }
            return counts
        }
        let stat = StatChunks(chunks: ids.joinedBytes, epoch: epoch)
        guard
            case .lengths(let lengths) = try await ask(
                node, .stat(stat), kind: kind, until: deadline
            ).body,
            lengths.byteCounts.count == 4 * ids.count
        else { throw .malformed }
        return lengths.decoded
    }
}

/// Encodes chunk lengths as four little-endian bytes each, with all bits set for a missing chunk.
extension ChunkLengths {
    init(_ counts: [Int?]) {
        var bytes = [UInt8](repeating: 255, count: 4 * counts.count)
        for case (let place, let count?) in counts.enumerated() {
            for byte in 0..<4 {
                bytes[4 * place + byte] = UInt8(truncatingIfNeeded: count >> (8 * byte))
            }
        }
        self.init(byteCounts: bytes)
    }

    var decoded: [Int?] {
        (0..<byteCounts.count / 4).map { place in
            let count = (0..<4).reduce(0) { $0 | Int(byteCounts[4 * place + $1]) << (8 * $1) }
            return count == UInt32.max ? nil : count
        }
    }
}

/// Tracks which owners have confirmed each chunk. Uses bit sets instead of an array per chunk.
///
/// `@unchecked Sendable`: used in the client's isolation only.
private final class ChunkReplicaTally: @unchecked Sendable {
    /// A node, and the indices in `ids` of the chunks that it is asked about.
    typealias Question = (node: UInt64, places: [Int])

    /// The state of one chunk's check. Its sets of nodes are bit masks, with a bit for each index
    /// in `owners`.
    private struct Chunk {
        /// The nodes that own the chunk: three from the current placement, then three from the next
        /// one. 0 means no node.
        var owners = [6 of UInt64](repeating: 0)
        var asked: UInt8 = 0
        var holders: UInt8 = 0
        var answered: UInt8 = 0
        var byteCount = 0

        func bits(of node: UInt64) -> UInt8 {
            (0..<6).reduce(0) { $0 | (owners[$1] == node ? 1 &<< UInt8($1) : 0) }
        }
    }

    let ids: [Digest]
    /// The first round of queries, which goes to only a write quorum of each chunk's owners (rule
    /// 1).
    private(set) var first: [Question] = []
    /// Called once, when the result is known.
    var whenDone: (() -> Void)?
    private var chunks: [Chunk] = []
    /// The number of replicas that a chunk needs in the current placement and in the next one.
    private let needed: (current: Int, next: Int)
    private var failures: [UInt64: StorageError] = [:]
    private var answerCountMissing = 0
    private var hasAskedAll = false
    /// With other tiers, chunks without replicas are common, and must not wait for a silent owner.
    private let endsWhenRefuted: Bool

    init(_ ids: [Digest], by view: PlacementView, nearest: UInt64) {
        self.ids = ids
        endsWhenRefuted = view.hasTiers
        let counts = view.owners(of: 0).map(PlacementView.writeQuorum) + [0]
        needed = (counts[0], counts[1])
        var chunks = [Chunk](repeating: Chunk(), count: ids.count)
        for (number, table) in [view.current, view.next].compactMap(\.self).enumerated() {
            for copy in 0..<table.copyCount {
                for (place, id) in ids.enumerated() {
                    chunks[place].owners[3 * number + copy] = table.owner(
                        of: id.partition, copy: copy)
                }
            }
        }
        var first: [Question] = []
        for place in chunks.indices {
            Self.ask(nearest, about: &chunks[place], place, &first)
            for seat in 0..<6 where !isEnough(chunks[place].asked, inTable: seat / 3) {
                Self.ask(chunks[place].owners[seat], about: &chunks[place], place, &first)
            }
        }
        // The local query comes last, so that the other nodes work in parallel with it.
        self.first = first.filter { $0.node != nearest } + first.filter { $0.node == nearest }
        self.chunks = chunks
        answerCountMissing = first.count
    }

    /// Adds a chunk to a node's query, unless the node doesn't own the chunk or was already asked
    /// about it.
    private static func ask(
        _ node: UInt64, about chunk: inout Chunk, _ place: Int, _ questions: inout [Question]
    ) {
        let bits = chunk.bits(of: node)
        guard node != 0, bits & ~chunk.asked != 0 else { return }
        chunk.asked |= bits
        if let known = questions.indices.first(where: { questions[$0].node == node }) {
            questions[known].places.append(place)
        } else {
            questions.append((node, [place]))
        }
    }

    private func isEnough(_ owners: UInt8, inTable table: Int) -> Bool {
        table == 0
            ? (owners & 7).nonzeroBitCount >= needed.current
            : (owners >> 3).nonzeroBitCount >= needed.next
    }

    private func isEnough(_ owners: UInt8) -> Bool {
        isEnough(owners, inTable: 0) && isEnough(owners, inTable: 1)
    }

    func add(_ byteCounts: [Int?], _ places: [Int], of node: UInt64) {
        for place in places { chunks[place].answered |= chunks[place].bits(of: node) }
        for case (let place, let byteCount?) in zip(places, byteCounts) {
            chunks[place].holders |= chunks[place].bits(of: node)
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

    private func isDecided(_ chunk: Chunk) -> Bool {
        if isEnough(chunk.holders) { return true }
        let open = ~(chunk.answered | chunk.bits(of: 0)) & 0b111_111
        return endsWhenRefuted && !isEnough(chunk.holders | open)
    }

    private func endIfKnown() {
        guard
            (hasAskedAll && answerCountMissing == 0) || chunks.allSatisfy(isDecided)
        else { return }
        whenDone?()
        whenDone = nil
    }

    /// Whether the first round of queries has proved insufficient, so that the remaining owners
    /// must be queried.
    var needsRest: Bool {
        whenDone != nil && !hasAskedAll && (answerCountMissing == 0 || !failures.isEmpty)
    }

    /// Returns the queries to the remaining owners, for chunks that may have too few replicas.
    func takeRest() -> [Question] {
        guard whenDone != nil, !hasAskedAll else { return [] }
        hasAskedAll = true
        var rest: [Question] = []
        for place in chunks.indices where !isEnough(chunks[place].holders) {
            for seat in 0..<6 {
                Self.ask(chunks[place].owners[seat], about: &chunks[place], place, &rest)
            }
        }
        answerCountMissing += rest.count
        endIfKnown()
        return rest
    }

    func byteCounts() throws(StorageError) -> [Int?] {
        let failures = failures.sorted { $0.key < $1.key }
        return try chunks.map { (chunk) throws(StorageError) in
            if isEnough(chunk.holders) { return chunk.byteCount }
            let silent = failures.reduce(0) { $0 | chunk.bits(of: $1.key) }
            if isEnough(chunk.holders | silent),
                let failure = failures.first(where: { chunk.bits(of: $0.key) != 0 })
            {
                // Rule 2: fail if too few owners have answered, instead of reporting the chunk as
                // missing.
                throw failure.value
            }
            return nil
        }
    }
}
