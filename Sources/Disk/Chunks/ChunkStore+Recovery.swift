internal import Crypto
internal import KeyValue
internal import Placement
internal import World

extension ChunkStore {
    /// Brings the chunk index up to date with the volume files. Later writes go to a new volume.
    func recover(at time: UInt64) throws(ChunkError) {
        // A killed process may have removed a volume, which a power cut could still bring back.
        do throws(FileError) { try files.syncFolder(".") } catch { throw .disk(error) }
        let byteCounts = try volumeByteCounts()
        var missing = try index.incompleteVolumes()
        var start = try index.position() ?? ChunkIndex.Position(volume: 0, blockCount: 0)
        // Invariant 3: the index may point into lost volume files, so their numbers are never
        // reused. The newest lost volume is recorded, because the scan below may move the index's
        // recovery position back before it.
        if start.volume > 0, byteCounts[start.volume] == nil {
            missing[start.volume] = 0
            try index.drop([], incompleteVolumes: missing)
        }
        // A pending hole may lie in a volume that was removed after a failed write.
        let holes = try index.pendingHoles()
        volumeNext =
            (Array(byteCounts.keys) + missing.keys + holes.map(\.volume)).reduce(0, max) + 1
        // A volume that was missing is back, for example because its disk is mounted again.
        let returned = missing.keys.filter { byteCounts[$0, default: 0] > missing[$0, default: 0] }
        if let first = returned.min(), first <= start.volume {
            start = ChunkIndex.Position(volume: first, blockCount: 0)
        }
        // The recovery scan must not index the records of failed writes, whose space is about to be
        // freed.
        let unpunched = holes.filter { (try? punch($0)) == nil }
        for number in byteCounts.keys.sorted() where number >= start.volume {
            try recover(
                number, from: number == start.volume ? Int(start.blockCount) : 0,
                skipping: unpunched.filter { $0.volume == number }.map(\.range), at: time)
        }
        try dropUnreadable(missing.filter { !returned.contains($0.key) })
    }

    private func volumeByteCounts() throws(ChunkError) -> [UInt32: Int] {
        var byteCounts: [UInt32: Int] = [:]
        do throws(FileError) {
            for number in try files.list(".").compactMap(Volume.number) {
                byteCounts[number] = try open(number).byteCount()
            }
        } catch { throw .disk(error) }
        return byteCounts
    }

    /// Drops the chunks of missing or truncated volumes from the index, and counts the remaining
    /// chunks. The next comparison with other nodes' replicas then finds the chunks that this disk
    /// has lost.
    private func dropUnreadable(_ incomplete: [UInt32: Int]) throws(ChunkError) {
        let byteCounts = try volumeByteCounts()
        var incomplete = incomplete
        var dropped: [Digest] = []
        try index.forEach { id, entry in
            let place = entry.place
            let byteCount = byteCounts[place.volume, default: 0]
            if place.range.upperBound <= byteCount {
                summarize(id, from: nil, to: entry)
            } else {
                dropped.append(id)
                incomplete[place.volume] = byteCount
            }
            return true
        }
        // Invariant 3: an unfinished chunk holds the recovery position back, so rows may point into
        // lost volumes after it.
        try index.forEachDeleted {
            if $0.place.volume >= volumeNext { incomplete[$0.place.volume] = 0 }
        }
        volumeNext = incomplete.keys.reduce(volumeNext) { max($0, $1 + 1) }
        try index.drop(dropped, incompleteVolumes: incomplete)
        missingVolumes = incomplete.keys.filter { byteCounts[$0] == nil }.sorted().map(Volume.name)
    }

    /// Scans a volume, and verifies each record's checksum. Blocks that start no valid record are
    /// skipped, because any part of a write may have survived a crash.
    private func recover(
        _ number: UInt32, from blockFirst: Int, skipping holes: [Range<Int>], at time: UInt64
    ) throws(ChunkError) {
        var changes = ChunkIndex.Changes()
        var end = blockFirst
        let scan: VolumeScan
        do {
            scan = try VolumeScan(open(number), number, of: settings.kind, from: blockFirst)
            while let record = try scan.next() {
                end = scan.block
                switch record {
                case .chunk(let id, let place, let byteCount):
                    // Don't index the record of a deleted chunk again: `purge` is going to free its
                    // space.
                    guard try index.deletedChunk(id)?.place != place,
                        !holes.contains(where: place.range.overlaps)
                    else { continue }
                    let known = try changes.place(of: id) ?? index.place(of: id)
                    // If the index has a later record of this chunk, the scan will reach that
                    // record too, and keep it.
                    if let known, known.precedes(place) { changes.holes.append(known) }
                    let lastUse = UInt32(secondsOf: time)
                    changes.put(id, .init(place: place, byteCount: byteCount, lastUse: lastUse))
                case .unfinished(let place): changes.holes.append(place)
                case .removals(let removals):
                    for removal in removals {
                        let place = try changes.place(of: removal.id) ?? index.place(of: removal.id)
                        if place == removal.place { changes.remove(removal.id) }
                        if try index.deletedChunk(removal.id)?.place == removal.place {
                            changes.purge(removal.id)
                        }
                        changes.holes.append(removal.place)
                    }
                }
            }
            // Frees preallocated space that was never written. Truncating a torn encrypted file to
            // its own size would enlarge it, which fails on a full disk.
            let byteCount = end * RecordHeader.blockByteCount
            if scan.badBlocks.isEmpty, try byteCount < scan.file.byteCount() {
                try scan.file.truncate(byteCount: byteCount)
            }
        } catch let error as ChunkError {
            throw error
        } catch let error as FileError {
            guard error.kind == .inputOutput || error.kind == .corrupt else { throw .disk(error) }
            let advice = "to start without this file's chunks, move it off the node"
            throw .disk(
                FileError(
                    kind: error.kind, operation: error.operation, path: error.path,
                    reason: "\(error.reason); \(advice)"))
        } catch { preconditionFailure("\(error)") }
        try index.write(
            changes, through: ChunkIndex.Position(volume: number, blockCount: UInt32(end)))
    }
}

/// Iterates over the intact records of a volume.
private final class VolumeScan {
    enum Record {
        case chunk(Digest, ChunkLocation, byteCount: Int)
        case removals([ChunkRemovalRecord.Removal])
        case unfinished(ChunkLocation)
    }

    let file: any File
    private let volume: UInt32
    private let kind: PieceKind
    private let blockCount: Int
    /// The first block at which the next record may start.
    private(set) var block: Int
    /// A read-ahead buffer for finding headers, starting at block `windowFirst`.
    private let window = AlignedBuffer(capacity: 256 * RecordHeader.blockByteCount)
    private var windowFirst = 0
    /// The blocks in bad sectors. The search for lost chunks reports what they had.
    private(set) var badBlocks: Set<Int> = []
    private let record = AlignedBuffer(
        capacity: ChunkBuffer.capacity(for: ChunkBuffer.byteCountMax))

    init(_ file: any File, _ volume: UInt32, of kind: PieceKind, from block: Int) throws(FileError)
    {
        self.file = file
        self.volume = volume
        self.kind = kind
        self.block = block
        // Sync the volume file before trusting it: readable data may still be only in the device's
        // volatile cache.
        try file.syncData()
        blockCount = try file.byteCount() / RecordHeader.blockByteCount
    }

    func next() throws(FileError) -> Record? {
        while block < blockCount {
            if let header = try header(), let found = try read(header) {
                block += header.place.range.count / RecordHeader.blockByteCount
                return found
            }
            block += 1
        }
        return nil
    }

    private func header() throws(FileError) -> RecordHeader? {
        let size = RecordHeader.blockByteCount
        if block < windowFirst || (block - windowFirst + 1) * size > window.byteCount {
            window.removeAll()
            windowFirst = block
            try fill(window, from: block)
        }
        let offset = (block - windowFirst) * size
        return window.withBytes { bytes in
            guard offset + size <= bytes.byteCount else { return nil }
            return RecordHeader(
                bytes.extracting(offset..<offset + size), volume: volume, block: UInt32(block))
        }
    }

    /// Fills bad sectors with zeros, so that the scan can continue with the next record.
    private func fill(_ buffer: AlignedBuffer, from first: Int) throws(FileError) {
        let size = RecordHeader.blockByteCount
        do throws(FileError) { return try file.read(into: buffer, at: first * size) } catch {
            guard error.kind == .inputOutput else { throw error }
        }
        buffer.removeAll()
        for number in first..<min(blockCount, first + buffer.byteCountFree / size) {
            let bytes = try bytes(ofBlock: number) ?? [UInt8](repeating: 0, count: size)
            _ = unsafe buffer.append(bytes.span.bytes)
        }
    }

    /// Returns nil for a bad sector, which fails again and again while another block can be read.
    /// Throws any other error, because it may be transient.
    private func bytes(ofBlock number: Int) throws(FileError) -> [UInt8]? {
        func readBlock(_ number: Int) throws(FileError) -> [UInt8] {
            let buffer = AlignedBuffer(capacity: RecordHeader.blockByteCount)
            try file.read(into: buffer, at: number * RecordHeader.blockByteCount)
            return buffer.withBytes { [UInt8](copying: $0) }
        }
        guard !badBlocks.contains(number) else { return nil }
        for _ in 0..<10 {
            do throws(FileError) { return try readBlock(number) } catch {
                guard error.kind == .inputOutput else { throw error }
            }
            _ = try readBlock((number + blockCount / 2) % blockCount)
        }
        badBlocks.insert(number)
        return nil
    }

    /// Reads a record. Returns nil if its content doesn't match its header. A replica must also match
    /// its hash, because an apparent record may be part of a user's file. A fragment has no hash of
    /// its own, and relies on invariant 5.
    private func read(_ header: RecordHeader) throws(FileError) -> Record? {
        guard header.place.byteCount <= ChunkBuffer.byteCountMax else { return nil }
        guard header.kind != .reservation else { return .unfinished(header.place) }
        // A record that is torn in its padding would replace an older one, and then be dropped.
        let end = blockCount * RecordHeader.blockByteCount
        guard header.place.range.upperBound <= end else { return nil }
        record.removeAll()
        try record.withCapacityLimit(header.place.range.count) { () throws(FileError) in
            try fill(record, from: block)
        }
        guard header.kind == .chunk else {
            return record.withBytes { bytes -> Record? in
                guard header.matches(bytes) else { return nil }
                return .removals(
                    ChunkRemovalRecord.removals(in: bytes.extracting(header.contentRange)))
            }
        }
        let chunk = ChunkBuffer.parse(record, at: header.place) { AlignedBuffer(capacity: $0) }
        guard let chunk, kind != .replica || chunk.matchesHash else { return nil }
        return .chunk(header.id, header.place, byteCount: chunk.byteCount)
    }
}
