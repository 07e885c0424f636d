internal import Chunks
internal import VirtualWorld

// Damage to the disk. Data is lost only after a checkpoint, so that exactly its chunks are affected.
extension ChunkStoreSimulation {
    func flipBit(of number: Int, _ store: ChunkStore, _ reader: ChunkReader) {
        guard checkpoint(store, hasFaults: false), number != sliced,
            let place = (rows.stored[chunks[number].id]?.place), damaged.insert(place).inserted
        else { return }
        count("bit of a record flipped")
        let header = RecordLocation.headerByteCount
        let bit = random.index(
            below: 8 * random.pick(header, header + place.byteCount, header + place.byteCount))
        machine.disk.flipBit(
            8 * (machine.contentOffset + place.range.lowerBound) + bit, of: place.path)
        chunks[number].promise = .none
        for _ in 0..<3 where !injector.isDead { readRange(of: number, reader) }
        if !injector.isDead { read(number, store, reader) }
    }

    /// Removes or truncates a volume.
    func loseVolume(_ store: ChunkStore) {
        guard sliced == nil, checkpoint(store, hasFaults: false),
            let path = machine.disk.paths.randomElement(using: &random)
        else { return }
        restart { [self] in
            let bytes = machine.disk.content(of: path) ?? []
            let cut = random.index(below: bytes.count + 1)
            let byteCount = random.pick(nil, nil, cut, cut - cut % RecordLocation.blockByteCount)
            count(byteCount == nil ? "volume lost" : "volume truncated")
            machine.disk.setContent(of: path, to: byteCount.map { Array(bytes.prefix($0)) })
            let byteCountLeft = machine.content(of: path)?.count ?? 0
            var lost: [Int] = []
            var deleted: [RecordLocation] = []
            for (number, chunk) in chunks.enumerated() {
                let stored = rows.stored[chunk.id]?.place
                for case let place? in [stored, rows.deleted[chunk.id]?.place]
                where place.path == path && place.range.upperBound > byteCountLeft {
                    (chunks[number].promise, chunks[number].isCheckpointed) = (.none, false)
                    // The index keeps the row of a deleted chunk until it is purged.
                    if place != stored, damaged.insert(place).inserted { deleted.append(place) }
                    if place == stored, !damaged.contains(place) { lost.append(number) }
                }
            }
            freed = []
            if byteCount == nil, !lost.isEmpty, random.chance(0.7) {
                unmounted = (path, bytes, lost, deleted)
            }
        }
    }

    /// Brings a lost volume back, as mounting its disk again does.
    func returnVolume() {
        guard let (path, bytes, lost, deleted) = unmounted.take() else { return }
        restart { [self] in
            count("volume returned")
            machine.disk.setContent(of: path, to: bytes)
            (mayRescan, freed) = (true, [])
            damaged.subtract(deleted)
            for number in chunks.indices {
                chunks[number].isCheckpointed = false
                if chunks[number].promise == .gone { chunks[number].promise = .none }
            }
            for number in lost { chunks[number].promise = .stored }
        }
    }

    func limitSpace() {
        let room = random.pick(0, settings.reservedByteCount) + random.index(below: 40_000)
        machine.disk.settings.byteCountMax =
            isSpaceLimited ? DiskSettings().byteCountMax : machine.disk.byteCountUsed + room
        count(isSpaceLimited ? "disk nearly full" : "disk enlarged")
    }

    /// Fails all writes until the store gives up its disk.
    func failPermanently(_ store: ChunkStore, _ reader: ChunkReader) {
        guard !isSpaceLimited, settings.probeFailureCountMax < 10, isSettled, store.failure == nil
        else { return }
        count("disk failed")
        let content = ChunkContent(byteCount: 8, &random)
        machine.disk.settings.writeErrorProbability = 1
        try? store.write([content.buffer], at: time)
        for _ in 0..<settings.probeFailureCountMax { store.probe() }
        machine.disk.settings.writeErrorProbability = 0
        if (try? store.write([content.buffer], at: time)) != nil {
            return fail("a disk that keeps failing stays in service")
        }
        read(random.index(below: chunks.count), store, reader)
        restart()
    }
}
