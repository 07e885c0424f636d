internal import KeyValue
internal import Schema

// The bytes that a version shares with earlier versions of its file. They are stored once, and so
// cost no quota again.
//
// 1. A version is compared with the `comparedVersionCount` stored versions before it, and never with
//    another file. So a charge reveals nothing that an editor of the file can't read anyway.
// 2. When a version is removed, the later ones are compared again. They take over the charge for the
//    chunks that they still need, and the rest is freed.
// 3. A version that states no shared bytes is charged in full.
extension Transaction {
    typealias StoredVersion = (number: UInt64, row: VersionRow)

    /// A chunk, or the part of a manifest that isn't compared chunk by chunk.
    private struct ContentSegment: Hashable {
        let id: SIMD4<UInt64>
        let byteCount: UInt64
        /// Distinguishes the occurrences of a chunk that repeats within a file, since the file's
        /// size counts each of them.
        var repetition = 0
    }

    /// The preceding versions with which the given version can share bytes at no quota cost, oldest
    /// first.
    func versions(of file: UInt64, before number: UInt64) throws(Failure) -> [StoredVersion] {
        try versions(of: file, beyond: number, descending: true, laterThan: .max).reversed()
    }

    /// Scans a file's versions from `start`, until it has read `comparedVersionCount` versions that
    /// lie past `end` too.
    private func versions(
        of file: UInt64, beyond start: UInt64, descending: Bool, laterThan end: UInt64
    ) throws(Failure) -> [StoredVersion] {
        let prefix = keys.versions(of: file)
        var found: [StoredVersion] = []
        var countLeft = limits.comparedVersionCount
        let key = keys.version(file, start)[prefix.count...]
        try scan(prefix, after: key, descending: descending) { (rest, value) throws(Failure) in
            var reader = KeyReader(rest)
            guard let number = reader.ordered() else { throw damaged("a version", prefix + rest) }
            found.append((number, try decode(VersionRow.self, value, at: prefix + rest)))
            if descending || number > end { countLeft -= 1 }
            return countLeft > 0
        }
        return found
    }

    /// The bytes that each of these consecutive versions shares with those before it (invariant 1).
    func sharedByteCounts(of versions: [VersionRow]) throws(Failure) -> [UInt64] {
        guard versions.count > 1 else { return versions.map { _ in 0 } }
        var lastHolders: [ContentSegment: Int] = [:]
        var counts: [UInt64] = []
        for (place, version) in versions.enumerated() {
            var shared: UInt64 = 0
            for piece in try pieces(of: version) {
                guard let holder = lastHolders.updateValue(place, forKey: piece) else { continue }
                if place - holder <= limits.comparedVersionCount { shared += piece.byteCount }
            }
            counts.append(min(shared, version.byteCount))
        }
        return counts
    }

    /// Recomputes the quota charge of the versions that follow removed ones, since they may have
    /// shared bytes with them (invariant 2).
    func recharge(_ file: UInt64, afterRemoving removed: [UInt64]) throws(Failure) {
        guard let first = removed.min(), let last = removed.max() else { return }
        let earlier = try versions(of: file, before: first)
        let later = try versions(of: file, beyond: first, descending: false, laterThan: last)
        let counts = try sharedByteCounts(of: (earlier + later).map(\.row))
        for (version, shared) in zip(later, counts.dropFirst(earlier.count))
        where shared != version.row.byteCountShared ?? 0 {
            var row = version.row
            row.byteCountShared = shared == 0 ? nil : shared
            drive.byteCountUsed += row.byteCountCharged
            drive.byteCountUsed -= version.row.byteCountCharged
            try put(row, at: keys.version(file, version.number))
        }
    }

    private func pieces(of version: VersionRow) throws(Failure) -> [ContentSegment] {
        var chunks = version.chunks ?? []
        if let number = version.manifest {
            for page in 0..<min(try manifest(number).pageCount, limits.comparedPageCount) {
                chunks += try pageRow(page, of: number).chunks
            }
        }
        let count = chunks.count / ChunkList.itemByteCount
        // Charge the comparison to the command's lookup budget: four chunks take about as long as
        // one lookup.
        try countLookups(count / 4)
        func integer(at start: Int, byteCount: Int) -> UInt64 {
            chunks[start..<(start + byteCount)].reversed().reduce(0) { $0 << 8 | UInt64($1) }
        }
        var pieces: [ContentSegment] = []
        var repetitions: [ContentSegment: Int] = [:]
        var rest = version.byteCount
        for start in (0..<count).lazy.map({ $0 * ChunkList.itemByteCount }) {
            var id = SIMD4<UInt64>()
            for word in id.indices { id[word] = integer(at: start + 8 * word, byteCount: 8) }
            let chunk = ContentSegment(
                id: id, byteCount: integer(at: start + ChunkList.idByteCount, byteCount: 4))
            let repetition = repetitions[chunk, default: 0] + 1
            repetitions[chunk] = repetition
            pieces.append(
                ContentSegment(id: id, byteCount: chunk.byteCount, repetition: repetition))
            rest -= min(rest, chunk.byteCount)
        }
        if let number = version.manifest, rest > 0 {
            pieces.append(ContentSegment(id: SIMD4(repeating: number), byteCount: rest))
        }
        return pieces
    }
}

extension VersionRow {
    /// The part of the content that costs quota.
    package var byteCountCharged: UInt64 { byteCount - min(byteCount, byteCountShared ?? 0) }
}
