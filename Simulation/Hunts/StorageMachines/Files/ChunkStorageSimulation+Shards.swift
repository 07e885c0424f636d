package import Crypto
internal import VirtualWorld
internal import World

// A naive model of two shards.
extension ChunkStorageSimulation: ChunkReferences {
    func time(of shard: Int) -> Instant { simulator.now + skews[shard] }

    private func drawIsAnswered() -> Bool { isCalm || isOver || random.chance(0.9) }

    /// Simulates the shards' answers about which chunks are referenced. They answer one after the
    /// other, and sometimes late or not at all.
    package func areReferenced(
        _ chunks: [Digest], isOfFiles: Bool, _ answer: @escaping @Sendable ([Bool]?) -> Void
    ) {
        let delays = (0..<3).map { _ in
            let factor = isOver ? 0.1 : random.chance(0.1) ? 16 : 1
            return random.duration(in: .zero...(shardDelayMax * factor))
        }
        answeredAt = max(answeredAt, delays.reduce(simulator.now) { $0 + $1 })
        let isAnswered = drawIsAnswered()
        simulator.schedule(after: delays[0]) { [self] in
            let first = referenced(in: 0, isOfFiles)
            simulator.schedule(after: delays[1]) { [self] in
                let found = chunks.map(first.union(referenced(in: 1, isOfFiles)).contains)
                if !isOfFiles { saveGarbage(chunks, found) }
                simulator.schedule(after: delays[2]) { answer(isAnswered ? found : nil) }
            }
        }
    }

    /// Saves a file with a chunk just before the garbage collector marks that chunk for deletion or
    /// deletes it.
    private func saveGarbage(_ chunks: [Digest], _ areReferenced: [Bool]) {
        for (id, isReferenced) in zip(chunks, areReferenced) {
            searchCounts[id] = isReferenced ? nil : searchCounts[id, default: 0] + 1
        }
        guard !isOver, flaw == nil, random.chance(0.4),
            let id = chunks.filter({ searchCounts[$0, default: 0] > 1 })
                .randomElement(using: &random), !pool[id].isEmpty
        else { return }
        let shard = Int.random(in: 0...1, using: &random)
        let file = File(shard: shard, chunks: [id], isKept: random.chance(0.5))
        if random.chance(0.5) { saveShort(file) } else { saveNamed(file) }
    }

    private func referenced(in shard: Int, _ isOfFiles: Bool) -> Set<Digest> {
        let holders = Array(files.values) + (isOfFiles ? [] : Array(uploads.values))
        return Set(holders.filter { $0.shard == shard }.flatMap(\.chunks))
    }

    package func chunks(after last: Digest?, _ answer: @escaping @Sendable ([Digest]?) -> Void) {
        guard drawIsAnswered() else { return answer(nil) }
        let all = referenced(in: 0, false).union(referenced(in: 1, false))
        answer(Array(all.filter { id in last.map { $0 < id } ?? true }.sorted().prefix(30)))
    }

    package func times(_ answer: @escaping @Sendable (ClosedRange<UInt64>?) -> Void) {
        let times = [0, 1].map { time(of: $0).nanoseconds }
        answer(drawIsAnswered() ? min(times[0], times[1])...max(times[0], times[1]) : nil)
    }
}
