internal import KeyValue
internal import Schema

// The bytes that a version shares with earlier versions of its file. They are stored once, and so
// cost no quota again.
//
// 1. A version is compared with the `comparedVersionCount` stored versions before it, and never with
//    another file. So a charge reveals nothing that an editor of the file can't read anyway.
//    To bound the work, it looks no further back once it has passed `comparedChunkCount` chunks.
// 2. When a version is removed, the later ones are compared again. They take over the charge for the
//    chunks that they still need, and the rest is freed.
// 3. A version that states no shared bytes is charged in full.
extension Transaction {
    typealias StoredVersion = (number: UInt64, row: VersionRow)

    /// A chunk, or the part of a manifest that isn't compared chunk by chunk.
    private struct ContentSegment: Hashable {
        let id: SIMD4<UInt64>
        let byteCount: UInt64

        func hash(into hasher: inout Hasher) { hasher.combine(id.wrappedSum() &+ byteCount) }
    }

    /// The last version that held each occurrence of each segment. A chunk that repeats within a
    /// file has a chain of occurrences, since the file's size counts each of them.
    private struct Holders {
        private var firsts: [ContentSegment: Int] = [:]
        /// `latest` is the occurrence that was recorded last. Only the first of a chain keeps it.
        private var occurrences: [(holder: Int, next: Int?, latest: Int)] = []

        /// Records the segment's next occurrence in a version, and returns its previous holder, or
        /// -1 if it had none.
        mutating func record(_ segment: ContentSegment, in place: Int) -> Int {
            let new = occurrences.count
            // Passing the entry as `inout` inserts the default, so the segment is hashed only once.
            func inserted(_ value: inout Int) -> Int { value }
            let first = inserted(&firsts[segment, default: new])
            var index = first
            if first != new, occurrences[first].holder == place {
                let latest = occurrences[first].latest
                index = occurrences[latest].next ?? new
                occurrences[latest].next = index
            }
            if index == new { occurrences.append((holder: -1, next: nil, latest: new)) }
            let holder = occurrences[index].holder
            occurrences[index].holder = place
            occurrences[first].latest = index
            return holder
        }
    }

    /// The preceding versions with which the given version can share bytes at no quota cost, oldest
    /// first.
    func versions(of file: UInt64, before number: UInt64) throws(Failure) -> [StoredVersion] {
        var found: [StoredVersion] = []
        if number <= min(4, limits.comparedVersionCount + 1) {
            // A few lookups are cheaper than a scan, which must sort the pending changes.
            for earlier in stride(from: 1, to: number, by: 1) {
                let key = keys.version(file, earlier)
                guard let bytes = try uncountedBytes(at: key) else { continue }
                found.append((earlier, try decode(VersionRow.self, bytes, at: key)))
            }
            try countReads(1 + found.count)
        } else {
            found = try versions(of: file, beyond: number, descending: true, laterThan: .max)
            found.reverse()
        }
        return Array(found[firstCompared(with: found.count, in: found.map(\.row))...])
    }

    /// The place of the oldest version that the one at `place` is compared with (invariant 1).
    private func firstCompared(with place: Int, in versions: [VersionRow]) -> Int {
        var (first, passed) = (place, 0)
        while first > max(0, place - limits.comparedVersionCount),
            passed < limits.comparedChunkCount
        {
            first -= 1
            passed += chargedChunkCount(of: versions[first])
        }
        return first
    }

    /// Derives the number of a version's chunks from its fee, which saves reading its manifest.
    private func chargedChunkCount(of version: VersionRow) -> Int {
        let fee = version.fee ?? 0
        let base = MetadataFee.version(chunkCount: 0) + MetadataFee.headers(version.headers)
        return Int(Int32(clamping: (fee - min(fee, base)) / MetadataFee.chunk))
    }

    /// Scans a file's versions from `start`, until it has read `countMax` versions that lie past
    /// `end` too. The default is `comparedVersionCount`.
    func versions(
        of file: UInt64, beyond start: UInt64, descending: Bool, laterThan end: UInt64,
        countMax: Int? = nil
    ) throws(Failure) -> [StoredVersion] {
        let prefix = keys.versions(of: file)
        var found: [StoredVersion] = []
        var countLeft = countMax ?? limits.comparedVersionCount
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
        var holders = Holders()
        var counts: [UInt64] = []
        for (place, version) in versions.enumerated() {
            let first = firstCompared(with: place, in: versions)
            var shared: UInt64 = 0
            for piece in try pieces(of: version) {
                if holders.record(piece, in: place) >= first { shared += piece.byteCount }
            }
            counts.append(min(shared, version.byteCount))
        }
        return counts
    }

    /// Recomputes the quota charge of the versions that follow removed ones, since they may have
    /// shared bytes with them (invariant 2).
    func recharge(_ file: UInt64, afterRemoving removed: [UInt64]) throws(Failure) {
        guard let first = removed.min(), let last = removed.max() else { return }
        let used = drive.byteCountUsed
        // Only the versions whose comparison reaches back to a removed one can change. They form
        // runs of consecutive versions.
        var run: [StoredVersion] = []
        var (previous, passed) = (first, 0)
        for version in try versions(of: file, beyond: first, descending: false, laterThan: last) {
            if removed.contains(where: { previous < $0 && $0 < version.number }) { passed = 0 }
            previous = version.number
            if passed < limits.comparedChunkCount {
                run.append(version)
                passed += chargedChunkCount(of: version.row)
            } else {
                try recharge(file, consecutive: run)
                run = []
            }
        }
        try recharge(file, consecutive: run)
        try discountRetained(removed, of: file, by: max(used, drive.byteCountUsed) - used)
    }

    private func recharge(_ file: UInt64, consecutive later: [StoredVersion]) throws(Failure) {
        guard let first = later.first else { return }
        let earlier = try versions(of: file, before: first.number)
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
            var value: UInt64 = 0
            for place in 0..<byteCount { value |= UInt64(chunks[start + place]) &<< (8 * place) }
            return value
        }
        var pieces: [ContentSegment] = []
        pieces.reserveCapacity(count + 1)
        var rest = version.byteCount
        for start in (0..<count).lazy.map({ $0 * ChunkList.itemByteCount }) {
            var id = SIMD4<UInt64>()
            for word in id.indices { id[word] = integer(at: start + 8 * word, byteCount: 8) }
            let chunk = ContentSegment(
                id: id, byteCount: integer(at: start + ChunkList.idByteCount, byteCount: 4))
            pieces.append(chunk)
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
