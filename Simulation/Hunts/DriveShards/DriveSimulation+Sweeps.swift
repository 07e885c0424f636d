internal import Drive
internal import DriveModel
internal import KeyValue
internal import RandomDraws
internal import Schema

// Sweeps, and the answers on which the garbage collection of chunks relies.
extension DriveSimulation {
    /// Sweeps while a sweep is due, as a leader does. A deposed leader may propose one too many.
    func sweep(_ shard: SimulatedShard, countMax: Int) throws {
        for _ in 0..<countMax {
            let next = try nextSweep(of: shard)
            let writeCount = shard.rows.writeCount
            let answer = try apply(.sweep(SweepDrives()), on: shard)
            try require(answer.refused == nil, "sweeps") { "a sweep got \(answer)" }
            guard let drive = next.drive, next.due ?? .max <= time else {
                return try require(shard.rows.writeCount == writeCount, "sweeps") {
                    "a sweep that isn't due has changed rows"
                }
            }
            let stored = try StoredDrive(drive, in: shard.rows)
            count(stored.row?.sweepDue ?? .max <= time ? "unfinished sweeps" : "finished sweeps")
            models[drive]?.sweep(time: time, leaving: stored)
            try compareRows(of: drive, after: "a sweep")
            if draws.chance(5) { try audit(shard) }
        }
        try require(countMax < 1_000, "sweeps") { "shard \(shard.number) sweeps for ever" }
    }

    /// Asks for the shard's next sweep, which must be the earliest of the drives that it serves.
    private func nextSweep(of shard: SimulatedShard) throws -> DueAnswer {
        guard case .due(let next) = try shard.ask(.due(DueQuery())) else {
            throw Flaw(checker: "sweeps", "shard \(shard.number) doesn't say what is due")
        }
        let served = Self.drives.filter { home(of: $0) === shard && moves.serves($0) }
        let due = try served.compactMap { drive in
            try shard.rows.read(DriveKeys(drive: drive).drive)
                .flatMap { decoded(DriveRow.self, $0)?.sweepDue }
        }
        let mayPause = moves.current != nil && limits.noteCountMax < 1_000
        try require(
            next.drive.map(served.contains) ?? true && (mayPause || next.due == due.min()), "sweeps"
        ) { "the sweeps of shard \(shard.number) are due at \(due), and it says \(next)" }
        return next
    }

    /// Checks that a shard's rows are consistent, and that it reports exactly their chunks.
    func audit(_ shard: SimulatedShard) throws {
        let problems = try ConsistencyChecker.problems(in: shard.rows, limits: limits)
        try require(problems.isEmpty, "consistency") { "shard \(shard.number): \(problems)" }
        let drives = try Self.drives.map { try StoredDrive($0, in: shard.rows) }
        let all = Set(drives.flatMap { $0.chunks(ofFiles: false) })
        let sorted = all.sorted { $0.lexicographicallyPrecedes($1) }
        let listed = try referencedChunks(of: shard)
        try require(listed == sorted, "references") {
            "shard \(shard.number) lists \(listed.count) referenced chunks, and has \(all.count)"
        }
        let asked = Workload.chunkIDs + sorted
        let referenced = try references(among: asked, of: shard, isOfFiles: false)
        try require(referenced == all, "references") {
            "shard \(shard.number) is wrong about \(referenced.symmetricDifference(all).count) chunks"
        }
        let saved = Set(drives.flatMap { $0.chunks(ofFiles: true) })
        let inFiles = try references(among: asked, of: shard, isOfFiles: true)
        // A shard that runs out of budget counts the chunks of uploads too.
        let possible = limits.hasLowWorkBudgets ? all : saved
        try require(saved.isSubset(of: inFiles) && inFiles.isSubset(of: possible), "references") {
            "shard \(shard.number) finds \(inFiles.count) chunks in files, and has \(saved.count)"
        }
    }

    private func references(
        among chunks: [[UInt8]], of shard: SimulatedShard, isOfFiles: Bool
    ) throws -> Set<[UInt8]> {
        let query = ReferencesQuery(chunks: chunks.flatMap(\.self), isOfFiles: isOfFiles)
        guard case .references(let answer) = try shard.ask(.references(query)),
            answer.areReferenced.count == chunks.count
        else { throw Flaw(checker: "references", "shard \(shard.number) refuses \(query)") }
        return Set(zip(chunks, answer.areReferenced).filter { $1 == 1 }.map(\.0))
    }

    private func referencedChunks(of shard: SimulatedShard) throws -> [[UInt8]] {
        var chunks: [[UInt8]] = []
        while chunks.count < 10_000 {
            let query = ReferencedChunksQuery(after: chunks.last.map { FixedBytes(array: $0) })
            guard case .referencedChunks(let page) = try shard.ask(.referencedChunks(query)),
                !page.chunks.isEmpty
            else { break }
            chunks += Self.ids(in: page.chunks)
        }
        return chunks
    }

    /// Checks that nothing is left of deleted drives, except deliveries that came afterwards.
    func checkDeletedDrives() throws {
        for drive in deletedDrives.sorted() {
            let keys = DriveKeys(drive: drive)
            let left = try home(of: drive).rows.pairs(in: keys.all).map(\.key).filter {
                !$0.starts(with: keys.table(.incoming)) && !$0.starts(with: keys.table(.early))
            }
            try require(left.isEmpty, "sweeps") { "the deleted drive \(drive) keeps \(left)" }
        }
    }
}
