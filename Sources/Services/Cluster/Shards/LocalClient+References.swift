package import Schema
package import World

// Queries that the chunk storage sends to all shards of its region.
extension LocalClient {
    /// Whether drives refer to each chunk (`ChunkReferenceCheck`), or nil if that is unknown. Chunk IDs
    /// have 32 bytes. Pass `table` if no control group knows the shards.
    package func areReferenced(
        _ chunks: [[UInt8]], isOfFiles: Bool = false, by table: SlotsAnswer? = nil,
        in region: UInt32? = nil,
        until deadline: Instant
    ) async -> [Bool]? {
        var survey = ChunkReferenceCheck(chunks: chunks, isOfFiles: isOfFiles, in: region)
        var inputs = [ChunkReferenceCheck.Input.begin]
        while let input = inputs.popLast() {
            var effects = ChunkReferenceCheck.Effects()
            survey.step(input, into: &effects)
            switch effects.outcome {
            case .areReferenced(let answer): return answer
            case .unknown: return nil
            case nil: break
            }
            if effects.table != nil {
                inputs.append(.table(await slots(table, until: deadline)))
            }
            for shard in effects.shards {
                let answer = await references(survey.query, of: shard, until: deadline)
                inputs.insert(.references(shard: shard, answer), at: 0)
            }
        }
        return nil
    }

    private func slots(_ known: SlotsAnswer?, until deadline: Instant) async -> SlotsAnswer? {
        if let known { return known }
        let answer = try? await query(control: .slots(SlotsQuery()), by: 0, until: deadline)
        guard case .slots(let slots) = answer else { return nil }
        return slots
    }

    private func references(
        _ query: ReferencesQuery, of shard: UInt64, until deadline: Instant
    ) async -> ReferencesAnswer? {
        guard
            case .references(let found) = await ask(.references(query), of: shard, until: deadline)
        else { return nil }
        return found
    }

    private func ask(
        _ question: ShardQueryQuestion, of shard: UInt64, until deadline: Instant
    ) async -> ShardQueryAnswerAnswer? {
        let bytes = try? await query(
            group: shard, encoded(ShardQuery(question: question)), until: deadline)
        return bytes.flatMap { decoded(ShardQueryAnswer.self, $0)?.answer }
    }

    /// The next page of chunks that file versions or uploads refer to, sorted by ID and after
    /// `last`. Empty at the end; nil if a shard doesn't answer. May miss chunks of a drive that
    /// moves meanwhile.
    package func referencedChunks(
        after last: FixedBytes<32>?, by table: SlotsAnswer? = nil, in region: UInt32? = nil,
        until deadline: Instant
    ) async -> [[UInt8]]? {
        guard let slots = await slots(table, until: deadline) else { return nil }
        var names: Set<[UInt8]> = []
        var end: [UInt8]?
        for shard in slots.shards(in: region) {
            let query = ReferencedChunksQuery(after: last)
            guard
                case .referencedChunks(let answer) = await ask(
                    .referencedChunks(query), of: shard, until: deadline)
            else { return nil }
            let found = stride(from: 0, to: answer.chunks.count, by: 32).map {
                Array(answer.chunks[$0..<($0 + 32)])
            }
            names.formUnion(found)
            // The result ends at the earliest end of any shard's page, because that shard may have
            // more IDs after it.
            if let last = found.last, end.map({ last.lexicographicallyPrecedes($0) }) ?? true {
                end = last
            }
        }
        return names.sorted { $0.lexicographicallyPrecedes($1) }
            .filter { name in end.map { !$0.lexicographicallyPrecedes(name) } ?? true }
    }

    /// The earliest and the latest of the shards' clocks, in nanoseconds since 1970. Nil if one of
    /// them doesn't answer.
    package func shardTimes(
        by table: SlotsAnswer? = nil, in region: UInt32? = nil, until deadline: Instant
    ) async -> ClosedRange<UInt64>? {
        guard let slots = await slots(table, until: deadline) else { return nil }
        var times: [UInt64] = []
        for shard in slots.shards(in: region) {
            guard let time = try? await time(of: shard, until: deadline) else { return nil }
            times.append(time)
        }
        guard let first = times.min(), let last = times.max() else { return nil }
        return first...last
    }
}
