package import Schema

/// Asks a region's shards whether they refer to certain chunks, before those are deleted. The caller sends
/// the requests, which all need linearizable answers:
///
///     slot table → references, of each shard in the table → slot table
///
/// 1. A chunk is unreferenced only if every shard in the table says so, and if the table is the
///    same after the last answer as before the first request. Otherwise a slot may have moved from
///    a shard that had not been asked to one that had already answered (`SlotTransaction`).
/// 2. If the table has changed, all shards are asked again, at most `roundCountMax` times.
/// 3. Without an answer to one request, the result is unknown.
package struct ChunkReferenceCheck {
    package enum Input: Sendable {
        case begin
        /// The answer with the slot table. Here and in a shard's answer, nil means that no answer
        /// came.
        case table(SlotsAnswer?)
        case references(shard: UInt64, ReferencesAnswer?)
    }

    package enum Outcome: Equatable, Sendable {
        /// Whether any shard refers to each chunk, in the order in which the chunks were given.
        case areReferenced([Bool])
        /// It is unknown whether the chunks are referenced. The caller should try again later.
        case unknown
    }

    package struct Effects: Equatable, Sendable {
        package var table: SlotsQuery?
        /// The shards to query, in any order.
        package var shards: [UInt64] = []
        package var outcome: Outcome?

        package init() {}
    }

    static let roundCountMax = 3

    /// The query for each shard.
    package let query: ReferencesQuery
    private let chunkCount: Int
    private let region: UInt32?
    private var areReferenced: [Bool] = []
    private var epoch: UInt64?
    private var waiting: Set<UInt64> = []
    private var roundCount = 0

    /// Each chunk ID has 32 bytes. With `isOfFiles`, only references from files count, not those
    /// from uploads in progress.
    package init(chunks: [[UInt8]], isOfFiles: Bool = false, in region: UInt32? = nil) {
        precondition(chunks.allSatisfy { $0.count == 32 }, "an id has 32 bytes")
        query = ReferencesQuery(chunks: chunks.flatMap { $0 }, isOfFiles: isOfFiles ? true : nil)
        chunkCount = chunks.count
        self.region = region
    }

    package mutating func step(_ input: Input, into effects: inout Effects) {
        switch input {
        case .begin: effects.table = SlotsQuery()
        case .table(let answer?): take(answer, into: &effects)
        case .references(let shard, let answer?) where answer.areReferenced.count == chunkCount:
            guard waiting.remove(shard) != nil else { return }
            for (place, found) in answer.areReferenced.enumerated() where found != 0 {
                areReferenced[place] = true
            }
            if waiting.isEmpty { effects.table = SlotsQuery() }
        // Invariant 3: if any request gets no answer, the result is unknown.
        case .table(nil), .references: effects.outcome = .unknown
        }
    }

    /// Finishes if the slot table is unchanged (invariant 1). Otherwise asks all its shards
    /// (invariant 2).
    private mutating func take(_ answer: SlotsAnswer, into effects: inout Effects) {
        if answer.epoch == epoch {
            effects.outcome = .areReferenced(areReferenced)
        } else if roundCount < Self.roundCountMax, !answer.shards(in: region).isEmpty {
            roundCount += 1
            epoch = answer.epoch
            areReferenced = Array(repeating: false, count: chunkCount)
            waiting = Set(answer.shards(in: region))
            effects.shards = waiting.sorted()
        } else {
            effects.outcome = .unknown
        }
    }
}
