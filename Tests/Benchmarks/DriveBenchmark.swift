internal import Drive
internal import Glibc
internal import KeyValue
internal import Platform
internal import RocksDB
internal import Schema
internal import TestSupport

/// Measures the drive state machine alone, on RocksDB and one core, with ten thousand files and
/// with FILES files (a million by default). The large drive is compared with the small one, with
/// caches as large as a node's on this machine. Creating ten million files takes a quarter of an
/// hour. If STORE names a folder, the filled store is kept there, and the next run starts from it.
let driveBenchmark = Benchmark(name: "drive") {
    let fileCount = unsafe getenv("FILES").flatMap { unsafe Int(String(cString: $0)) } ?? 1_000_000
    let kept = unsafe getenv("STORE").map { unsafe String(cString: $0) }
    let large = try DriveLoad(fileCount: fileCount, keptIn: kept)
    let small = try DriveLoad(fileCount: 10_000)
    var figures: [BenchmarkResult] = []
    /// Alternate between the two drives and take the median of five parts, because the machine's
    /// speed varies.
    func compare(_ measure: DriveLoad.Measure, _ few: DriveLoad.Measure) throws {
        var rates: (many: [Double], few: [Double]) = ([], [])
        for part in 0..<5 {
            rates.many.append(try measure.rate(part))
            rates.few.append(try few.rate(part))
        }
        let fewRate = rates.few.sorted()[2]
        figures.append(
            BenchmarkResult(
                name: "\(few.name), 10000 files", value: fewRate, unit: "a second",
                peer: few.target.map { (name: "target", value: $0, ratioMin: 1) }))
        figures.append(
            BenchmarkResult(
                name: "\(measure.name), \(large.fileCount) files", value: rates.many.sorted()[2],
                unit: "a second", peer: (name: "the small drive", value: fewRate, ratioMin: 0.8)))
    }
    try compare(large.creates, small.creates)
    let (whole, read) = try large.statAndRead()
    for (measure, few) in zip(try large.others(), try small.others()) { try compare(measure, few) }
    figures.append(
        BenchmarkResult(
            name: "time of a stat, \(large.fileCount) files", value: whole, unit: "µs",
            peer: (name: "the RocksDB read that it includes", value: read, ratioMin: nil)))
    for (name, milliseconds) in try large.searchTimes() {
        figures.append(
            BenchmarkResult(
                name: "first hits of \(name), \(large.fileCount) files", value: milliseconds,
                unit: "ms", limit: 100))
    }
    figures.append(
        BenchmarkResult(
            name: "bytes on disk for each of \(fileCount) files",
            value: try large.byteCountPerFile(), unit: "bytes", limit: 600))
    figures.append(
        BenchmarkResult(
            name: "permission check below 20 folders", value: try large.secondsPerCheck() * 1e6,
            unit: "µs", limit: 5))
    return figures
}

/// One drive with files at depth eight, a hundred per folder, each with one version and one chunk.
private final class DriveLoad {
    struct Measure {
        let name: String
        var target: Double?
        /// Measures the rate of one of the five parts, given its number.
        let rate: (Int) throws -> Double
    }

    static let drive: UInt64 = 0x0010_0000_0000_0001
    static let owner: UInt64 = 7
    private static let childCount = 100

    let fileCount: Int
    private let folder: ScratchFolder
    private let store: RocksStore
    private let machine = Drive()
    private let ancestors: AncestorCache
    private var rows: PendingWrites
    private var time: UInt64 = 1_700_000_000_000_000_000
    private var random: UInt64 = 0x9E37_79B9_7F4A_7C15
    /// The IDs and paths of the folders that contain the files.
    private var folders: [UInt64] = []
    private var paths: [String] = []
    private var top: UInt64 = 0

    /// The number of files whose creation is measured: the last ones. The same number of files
    /// before them warm the cache, as on a working node.
    private static let measuredCount = 50_000
    private var measuredFirst: Int { max(0, fileCount - Self.measuredCount) }

    init(fileCount: Int, keptIn kept: String? = nil) throws {
        self.fileCount = fileCount
        folder = try ScratchFolder()
        var settings = RocksStore.Settings()
        let cacheByteCount = (ProcessMemory().byteCountMax ?? 2 << 30) / 4
        ancestors = AncestorCache(byteCountMax: cacheByteCount / 2)
        settings.byteCountCached = cacheByteCount / 2
        let place = folder.path + "/store"
        let first = max(0, fileCount - 2 * Self.measuredCount)
        if let kept, unsafe access("\(kept)/CURRENT", F_OK) == 0 {
            try RocksStore(in: kept).checkpoint(to: place)
            store = try RocksStore(in: place, settings)
            rows = PendingWrites(on: store)
            try makeFolders { path, _, _ in try self.stat(path)?.entry.item ?? 0 }
        } else {
            if let kept, unsafe access(kept, F_OK) == 0 {
                preconditionFailure("there is a folder at \(kept), and no store in it")
            }
            store = try RocksStore(in: place, settings)
            rows = PendingWrites(on: store)
            let create = CreateDrive(drive: Self.drive, owner: Self.owner, byteCountMax: 1 << 50)
            try apply(
                DriveCommand(body: .openSlots(OpenSlots(first: 0, slotCount: HashSlots.count))))
            try apply(DriveCommand(body: .createDrive(create)))
            try makeFolders { _, name, parent in try make(name, in: parent) }
            for place in 0..<first { try makeFile(place) }
            try writeOut()
            try store.flush()
            if let kept { try store.checkpoint(to: kept) }
        }
        try writeOut()
        try store.flush()
        try settle()
        try warmUp(first)
        for place in first..<measuredFirst { try makeFile(place) }
    }

    // MARK: Filling the drive

    /// Creates `top/a/b/`, and below it four levels with as many folders as needed.
    private func makeFolders(
        _ make: (_ path: String, _ name: String, _ parent: UInt64) throws -> UInt64
    ) throws {
        top = try make("top", "top", WellKnownItem.root)
        let start = try make("top/a/b", "b", make("top/a", "a", top))
        let leafCount = max(1, fileCount / Self.childCount)
        var fan = 1
        while fan * fan * fan * fan < leafCount { fan += 1 }
        var level: [(number: UInt64, path: String)] = [(start, "top/a/b")]
        for depth in 0..<4 {
            var next: [(number: UInt64, path: String)] = []
            for above in level {
                for place in 0..<fan where depth < 3 || next.count < leafCount {
                    let (name, path) = ("folder \(place)", "\(above.path)/folder \(place)")
                    next.append((try make(path, name, above.number), path))
                }
            }
            level = next
        }
        folders = level.map(\.number)
        paths = level.map(\.path)
    }

    private func makeFile(_ place: Int) throws {
        var chunk: [UInt8] = []
        for _ in 0..<4 {
            let bits = draw()
            for shift in 0..<8 { chunk.append(UInt8(truncatingIfNeeded: bits >> (8 * shift))) }
        }
        chunk += [0, 0, 16, 0]
        try apply(
            .create(
                CreateItem(
                    parent: ItemReference(number: folders[place / Self.childCount % folders.count]),
                    name: "report-\(place % Self.childCount).txt", kind: .file, onClash: .rename,
                    content: Content(source: .inlineChunks(ShortContent(chunks: chunk))))))
    }

    private func make(_ name: String, in parent: UInt64) throws -> UInt64 {
        try apply(
            .create(
                CreateItem(
                    parent: ItemReference(number: parent), name: name, kind: .folder,
                    onClash: .refuse)))?.item ?? 0
    }

    // MARK: Measuring

    var creates: Measure {
        measure("creates", fileCount - measuredFirst, target: 60_000) { [self] place in
            try makeFile(measuredFirst + place)
        }
    }

    /// The measurements that need all files to exist.
    func others() throws -> [Measure] {
        try writeOut()
        try store.flush()
        try settle()
        // Most requests are for the files that users work on. So nine in ten go to one folder in a
        // hundred, after each of these files was requested once.
        let busy = stride(from: 0, to: paths.count, by: 100)
        for folder in busy {
            for file in 0..<Self.childCount {
                try ask(.stat(StatQuery(path: path(in: folder, file))))
            }
        }
        var files: [(number: UInt64, version: UInt64)] = []
        for _ in 0..<20_000 {
            guard let info = try stat(path(in: below(paths.count))) else { continue }
            files.append((info.entry.item, info.entry.version ?? 0))
        }
        let other = try make("other", in: WellKnownItem.root)
        return [
            measureStats("stats by path, 8 deep", 100_000, target: 300_000) { [self] in
                path(in: below(paths.count))
            },
            measureStats("stats, 9 of 10 in 1 % of the folders", 200_000) { [self] in
                path(
                    in: below(10) != 0
                        ? below(busy.underestimatedCount) * 100 : below(paths.count))
            },
            measure("lists of 100", 2_000) { [self] _ in
                try ask(
                    .list(
                        ListQuery(
                            folder: folders[below(folders.count)], order: .name,
                            isDescending: false, countMax: 100)))
            },
            measure("renames", files.count) { [self] place in
                try apply(
                    .move(
                        MoveItem(
                            item: ItemReference(number: files[place].number),
                            name: "renamed \(place)", onClash: .refuse)))
            },
            measure("saves", files.count) { [self] place in
                try apply(
                    .save(
                        SaveFile(
                            item: ItemReference(number: files[place].number),
                            baseVersion: files[place].version,
                            content: Content(source: .inlineChunks(ShortContent(chunks: []))))))
            },
            measure("moves of the folder with all of them", 20_000) { [self] place in
                try apply(
                    .move(
                        MoveItem(
                            item: ItemReference(number: top),
                            parent: ItemReference(
                                number: place % 2 == 0 ? other : WellKnownItem.root),
                            onClash: .refuse)))
            },
        ]
    }

    private func measure(
        _ name: String, _ count: Int, target: Double? = nil, _ body: @escaping (Int) throws -> Void
    ) -> Measure {
        Measure(name: name, target: target) { part in
            let length = count / 5
            return try Self.perSecond(length) { try body(part * length + $0) }
        }
    }

    /// Measures stats, excluding the time to generate the paths.
    private func measureStats(
        _ name: String, _ count: Int, target: Double? = nil, of path: @escaping () -> String
    ) -> Measure {
        Measure(name: name, target: target) { [self] _ in
            let paths = (0..<count / 5).map { _ in path() }
            return try Self.perSecond(paths.count) { try ask(.stat(StatQuery(path: paths[$0]))) }
        }
    }

    /// Measures, in microseconds, a stat and the one store read that it needs for an uncached file.
    /// Both pick uniformly at random from the same files.
    func statAndRead() throws -> (stat: Double, read: Double) {
        let count = 100_000
        let prefix = DriveKeys(drive: Self.drive).table(.entry)
        var keys: [[UInt8]] = []
        var seenCount = 0
        let step = max(1, fileCount / count)
        try store.scan(KeyRange(prefix: prefix)) { key, _ in
            if seenCount % step == 0 { keys.append([UInt8](copying: key)) }
            seenCount += 1
            return true
        }
        for place in keys.indices.reversed() { keys.swapAt(place, below(place + 1)) }
        let read = try Self.perSecond(keys.count) { place in
            let key = keys[place]
            _ = try unsafe store.read(key.span.bytes) { _ in }
        }
        let stat = try Self.perSecond(count) { _ in
            try ask(.stat(StatQuery(path: path(in: below(paths.count)))))
        }
        return (1e6 / stat, 1e6 / read)
    }

    /// Measures the time to the first fifty search results, when all file names have two words in
    /// common.
    func searchTimes() throws -> [(name: String, milliseconds: Double)] {
        _ = try make("zebra report", in: WellKnownItem.root)
        try apply(
            .create(
                CreateItem(
                    parent: ItemReference(number: WellKnownItem.root), name: "photo", kind: .file,
                    onClash: .refuse, type: "image/jpeg")))
        let queries = [
            ("one letter", SearchQuery(text: "r", countMax: 50)),
            ("three words", SearchQuery(text: "txt report 42", countMax: 50)),
            ("a rare word after a common one", SearchQuery(text: "report zebra", countMax: 50)),
            ("photos, where there is one", SearchQuery(type: "image/", countMax: 50)),
        ]
        return try queries.map { name, query in
            let rate = try Self.perSecond(20) { _ in
                guard case .found(let page) = try ask(.search(query)), !page.items.isEmpty else {
                    preconditionFailure("nothing found")
                }
            }
            return (name, 1_000 / rate)
        }
    }

    /// Waits until RocksDB is idle, as it is on a node for most of the day.
    private func settle() throws {
        while true {
            let figures = store.figures()
            let names = ["rocksdb.num-running-compactions", "rocksdb.num-running-flushes"]
            if names.allSatisfy({ figures[$0] == 0 }) { return }
            usleep(20_000)
        }
    }

    /// Warms the caches like a node that has run for a while. Each file is requested once by path
    /// and once by ID, and stays in memory if there is space.
    private func warmUp(_ fileCount: Int) throws {
        for place in 0..<fileCount {
            let path = path(in: place / Self.childCount, place % Self.childCount)
            guard let info = try stat(path) else { continue }
            try ask(.stat(StatQuery(item: info.entry.item)))
        }
        // Read the files' versions too.
        let versions = DriveKeys(drive: Self.drive).table(.version)
        try store.scan(KeyRange(prefix: versions)) { _, _ in true }
    }

    private func path(in folder: Int, _ file: Int? = nil) -> String {
        "\(paths[folder])/report-\(file ?? below(Self.childCount)).txt"
    }

    func byteCountPerFile() throws -> Double {
        try writeOut()
        try store.flush()
        return Double(try store.approximateByteCount(of: .all)) / Double(fileCount)
    }

    /// Measures a permission check for a user who was granted access to the topmost folder.
    func secondsPerCheck() throws -> Double {
        var item = try make("checked", in: WellKnownItem.root)
        try apply(
            .grantAccess(
                GrantAccess(
                    item: ItemReference(number: item),
                    principal: Principal(kind: .user, number: 20), role: .viewer)))
        for depth in 0..<20 { item = try make("\(depth)", in: item) }
        try writeOut()
        try store.flush()
        let rate = try Self.perSecond(200_000) { _ in
            let role = try machine.role(
                of: Actor(user: 20), on: item, in: Self.drive, time: time, from: rows,
                ancestors)
            precondition(role == .viewer)
        }
        return 1 / rate
    }

    /// Measures a rate by this thread's CPU time, so that other processes on the machine don't
    /// count.
    private static func perSecond(_ count: Int, _ body: (Int) throws -> Void) throws -> Double {
        let start = threadSeconds
        for place in 0..<count { try body(place) }
        return Double(count) / (threadSeconds - start)
    }

    private static var threadSeconds: Double {
        var time = timespec()
        _ = unsafe clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        return Double(time.tv_sec) + Double(time.tv_nsec) * 1e-9
    }

    // MARK: Commands and queries

    @discardableResult
    private func apply(_ action: DriveOperationAction) throws -> DriveResult? {
        let transaction = DriveTransaction(
            drive: Self.drive, actor: Actor(user: Self.owner),
            operations: [DriveOperation(action: action)], checked: time)
        return try apply(DriveCommand(body: .transaction(transaction))).results.first
    }

    @discardableResult
    private func apply(_ command: DriveCommand) throws -> DriveAnswer {
        time += 1_000
        let answer = try machine.apply(command, time: time, to: &rows, ancestors)
        precondition(answer.refused == nil, "\(command): \(answer)")
        if rows.byteCount > 1 << 20 { try writeOut() }  // as a node does
        return answer
    }

    private func writeOut() throws { try rows.write(to: store) }

    private func stat(_ path: String) throws -> ItemInfo? {
        guard case .stat(let answer) = try ask(.stat(StatQuery(path: path))) else { return nil }
        return answer.info
    }

    @discardableResult
    private func ask(_ question: DriveQueryQuestion) throws -> DriveQueryAnswerAnswer {
        let query = DriveQuery(
            drive: Self.drive, actor: Actor(user: Self.owner), time: time, question: question)
        guard
            case .drive(let answer) = try machine.answer(
                ShardQuery(question: .drive(query)), from: rows, ancestors)
        else { preconditionFailure("no such drive") }
        if case .refused(let error) = answer.answer { preconditionFailure("\(error)") }
        return answer.answer
    }

    private func below(_ bound: Int) -> Int { Int(draw() >> 33) % bound }

    private func draw() -> UInt64 {
        random ^= random << 13
        random ^= random >> 7
        random ^= random << 17
        return random
    }
}
