internal import AllocationCounter
internal import Chunks
internal import Crypto
internal import Glibc
internal import KeyValue
internal import Placement
internal import Platform
internal import RealNodes
internal import RocksDB
internal import Schema
internal import Storage
internal import Synchronization
internal import TestCertificates
internal import TestSupport
internal import World

/// Storage nodes with their own disks under /var/tmp, and TLS between them, all in this process.
let chunksBenchmark = Benchmark(name: "chunks") { try await smallChunks() + largeChunks() }

let chunkIndexBenchmark = Benchmark(name: "chunk-index") { try measureIndex() }

private func smallChunks() async throws -> [BenchmarkResult] {
    let count = 100_000
    let nodes = try await ChunkNodes(count: 3)
    var figures = [
        BenchmarkResult(
            name: "8 KiB chunks stored in three replicas, 64 at a time",
            value: try await rate(count) { try await nodes.store(count, byteCount: 8 << 10) },
            unit: "a second")
    ]
    try await nodes.rest()
    let (median, slowest) = try await nodes.secondsPerCheck()
    let redis = try RedisSet(count: count).map { try $0.secondsPerCheck() }
    figures.append(
        BenchmarkResult(
            name: "existence checks of 512 chunks at their owners", value: 1 / median,
            unit: "a second",
            peer: redis.map { (name: "SMISMEMBER of a Redis set", value: 1 / $0, ratioMin: 1) }))
    figures.append(
        BenchmarkResult(
            name: "p99 of these checks", value: slowest * 1_000, unit: "ms", limit: 5))
    let seconds = try await nodes.secondsToReplaceNode()
    figures.append(
        BenchmarkResult(
            name: "until \(count) chunks of a lost node have their third replica", value: seconds,
            unit: "seconds"))
    let deleted = try await rate(count) { try await nodes.collectAll() }
    figures.append(
        BenchmarkResult(
            name: "unused chunks deleted at three owners", value: deleted, unit: "a second"))
    await nodes.stop()
    return figures
}

private func largeChunks() async throws -> [BenchmarkResult] {
    let (count, byteCount) = (256, 4 << 20)
    let megabytes = Double(count * byteCount) / 1e6
    let nodes = try await ChunkNodes(count: 3)
    try await nodes.store(count, byteCount: byteCount)
    let disk = try DiskSpeed(megabytes: megabytes, chunkByteCount: byteCount)
    try await nodes.rest()
    let verified = try await nodes.secondsToVerify()
    let replaced = try await nodes.secondsToReplaceNode()
    await nodes.stop()
    return [
        BenchmarkResult(
            name: "4 MiB chunks scrubbed", value: megabytes / verified,
            unit: "MB/s",
            peer: (name: "reading the disk", value: disk.readRate, ratioMin: nil)),
        BenchmarkResult(
            name: "4 MiB chunks copied to replace a lost node", value: megabytes / replaced,
            unit: "MB/s",
            peer: (name: "writing to the disk", value: disk.writeRate, ratioMin: nil)),
        BenchmarkResult(
            name: "the same", value: megabytes / replaced, unit: "MB/s",
            peer: (
                name: "one TLS connection on loopback",
                value: try await ConnectionSpeed(megabytes: megabytes).rate(), ratioMin: nil
            )),
    ]
}

// MARK: Nodes

/// A set of storage nodes. `@unchecked Sendable`: the benchmark changes it only between
/// measurements.
private final class ChunkNodes: @unchecked Sendable {
    private struct Node {
        let client: StorageClient
        let maintenanceClient: StorageClient
        var maintenance: StorageMaintenance
        let storage: StorageNode
        let address: Endpoint
        let loop: EventLoop
    }

    private let folder: ScratchFolder
    private let certificates: Cluster
    private var nodes: [UInt64: Node] = [:]
    private var view: PlacementView?
    private var names: [Digest] = []
    private let confirmedCount = Mutex(0)
    private let isReferenced = Mutex(true)

    init(count: UInt64) async throws {
        folder = try ScratchFolder()
        certificates = try Cluster("chunks")
        for number in 1...count { try await start(number) }
        let table = PlacementTable(
            for: (1...count).map { Placement.PlacementMember(node: $0, weight: 1, zone: nil) },
            after: nil)
        view = PlacementView(
            epoch: 1, current: table, next: nil, addresses: nodes.mapValues(\.address))
        await tellView()
    }

    private func start(_ number: UInt64) async throws {
        let loop = try EventLoop(name: "storage \(number)")
        let network = FramedNetwork(over: TCPNetwork(tls: try certificates.tls("\(number)")))
        let path = folder("\(number)")
        try SmallFile.makeFolder(path)
        try SmallFile.makeFolder(path + "/volumes")
        let disk = StorageNode.Disk(try OSFileSystem(root: path + "/volumes")) {
            () throws(StoreError) in
            var settings = RocksStore.Settings()
            settings.byteCountCached = 64 << 20
            return try RocksStore(in: path + "/index", settings)
        }
        let storage = try await StorageNode.start(
            number, disk, on: loop,
            makeLane: { (name, mayBlock) throws(NetworkError) in
                try EventLoop(name: name, mayBlock: mayBlock)
            })
        let address = try await storage.listen(
            at: Endpoint(host: "127.0.0.1", port: 0), over: network, isMember: { _ in true },
            refused: { _, _ in })
        let peer = certificates.peer
        let client = StorageClient(
            number, local: storage, on: loop, over: network, byteCountMax: 512 << 20,
            peerName: { peer("\($0)") })
        let maintenanceClient = StorageClient(
            number, local: storage, on: try EventLoop(name: "maintenance \(number)"), over: network,
            byteCountMax: 32 << 20, isForMaintenance: true, peerName: { peer("\($0)") })
        nodes[number] = Node(
            client: client, maintenanceClient: maintenanceClient,
            maintenance: keepUp(storage, maintenanceClient),
            storage: storage, address: address, loop: loop)
    }

    private func keepUp(
        _ storage: StorageNode, _ client: StorageClient,
        _ change: (inout StorageMaintenance.Settings) -> Void = { _ in }
    ) -> StorageMaintenance {
        var settings = StorageMaintenance.Settings()
        settings.repairRate = .max
        change(&settings)
        let groups = StorageMaintenance.Groups(
            confirm: { [self] _, partitions in
                let count = partitions.reduce(0) { $0 + $1.nonzeroBitCount }
                confirmedCount.withLock { $0 += count }
                return true
            },
            areReferenced: { [self] chunks in
                isReferenced.withLock { Array(repeating: $0, count: chunks.count) }
            },
            times: {
                let now = UInt64(SystemClock.shared.wallTime().nanosecondsSince1970)
                return now...now
            }, referencedChunks: { _ in [] }, areInFiles: { _ in nil })
        let maintenance = StorageMaintenance(of: storage, client, groups, settings)
        Task { await maintenance.run() }
        return maintenance
    }

    private func tellView() async {
        guard let view else { return }
        for node in nodes.values {
            await node.client.follow(view)
            await node.maintenance.follow(view)
            await node.storage.follow(view.epoch)
        }
    }

    func stop() async {
        for number in nodes.keys.sorted() { await lose(number) }
    }

    private func lose(_ number: UInt64) async {
        guard let node = nodes.removeValue(forKey: number) else { return }
        await node.maintenance.end()
        await node.storage.stopListening()
        await node.storage.closeRemovedPeers { _ in false }
    }

    private var first: Node { nodes[nodes.keys.min()!]! }

    // MARK: Measuring

    func store(_ count: Int, byteCount: Int) async throws {
        let client = first.client
        let countAtOnce = byteCount > 1 << 20 ? 8 : 64
        names = try await withThrowingTaskGroup(of: Digest.self) { tasks in
            var names: [Digest] = []
            for place in 0..<count {
                if place >= countAtOnce, let name = try await tasks.next() { names.append(name) }
                tasks.addTask {
                    let chunk = Self.chunk(place, byteCount: byteCount)
                    try await client.store(chunk, until: SystemClock.shared.now() + .seconds(60))
                    return chunk.id
                }
            }
            for try await name in tasks { names.append(name) }
            return names
        }
    }

    /// Waits until maintenance runs at full speed. It yields for some seconds after user requests,
    /// and again as long after a peer has reported such requests.
    func rest() async throws { try await Task.sleep(for: .seconds(11)) }

    private static func chunk(_ place: Int, byteCount: Int) -> ChunkBuffer {
        let buffer = AlignedBuffer(capacity: ChunkBuffer.capacity(for: byteCount))
        let chunk = ChunkBuffer(in: buffer)
        var bytes = [UInt8](repeating: UInt8(truncatingIfNeeded: place), count: byteCount)
        for shift in 0..<4 { bytes[shift] = UInt8(truncatingIfNeeded: place >> (8 * shift)) }
        _ = unsafe chunk.append(bytes.span.bytes)
        chunk.computeHash()
        return chunk
    }

    /// Measures the time to check 512 chunks, with one caller in a closed loop.
    func secondsPerCheck() async throws -> (median: Double, slowestHundredth: Double) {
        var seconds: [Double] = []
        for _ in 0..<3_000 {
            let asked = (0..<512).map { _ in names[Int.random(in: 0..<names.count)] }
            let start = SystemClock.shared.now()
            let counts = try await first.client.storedByteCounts(
                of: asked, until: start + .seconds(9))
            precondition(counts.allSatisfy { $0 != nil })
            seconds.append((SystemClock.shared.now() - start) / .seconds(1))
        }
        seconds.sort()
        return (seconds[seconds.count / 2], seconds[seconds.count / 100 * 99])
    }

    /// Removes the last node, and measures the time until a new node has replicas of its chunks.
    func secondsToReplaceNode() async throws -> Double {
        guard var view, let old = nodes.keys.max() else { return 0 }
        await lose(old)
        try await start(old + 1)
        let start = SystemClock.shared.now()
        let members = nodes.keys.sorted().map {
            Placement.PlacementMember(node: $0, weight: 1, zone: nil)
        }
        view.epoch += 1
        view.next = PlacementTable(for: members, after: view.current)
        view.addresses = nodes.mapValues(\.address)
        self.view = view
        confirmedCount.withLock { $0 = 0 }
        await tellView()
        try await wait { [self] in
            await nodes[old + 1]?.maintenance.report().chunkCount == UInt64(names.count)
        }
        let seconds = (SystemClock.shared.now() - start) / .seconds(1)
        try await wait { [self] in confirmedCount.withLock { $0 } >= PlacementTable.partitionCount }
        view.current = view.next ?? view.current
        view.next = nil
        self.view = view
        await tellView()
        return seconds
    }

    func secondsToVerify() async throws -> Double {
        let node = first
        // The node has already started a slow scrub by itself.
        try await Task.sleep(for: .seconds(1))
        let before = await node.maintenance.report()
        let start = SystemClock.shared.now()
        await node.maintenance.verify()
        try await wait { await node.maintenance.report().verified != before.verified }
        return (SystemClock.shared.now() - start) / .seconds(1)
    }

    func collectAll() async throws {
        for (number, node) in nodes {
            await node.maintenance.end()
            nodes[number]?.maintenance = keepUp(node.storage, node.maintenanceClient) { settings in
                settings.garbageCollectionInterval = .milliseconds(100)
                settings.condemnedTime = .zero
            }
        }
        isReferenced.withLock { $0 = false }
        try await wait { [self] in
            for node in nodes.values where await node.maintenance.report().chunkCount > 0 {
                return false
            }
            return true
        }
    }

    private func wait(until condition: () async -> Bool) async throws {
        for _ in 0..<60_000 {
            if await condition() { return }
            try await Task.sleep(for: .milliseconds(10))
        }
        preconditionFailure("timed out after ten minutes")
    }
}

// MARK: Baselines

/// The disk's throughput for a single program that writes and reads the same bytes with direct I/O.
private struct DiskSpeed {
    let writeRate: Double
    let readRate: Double

    init(megabytes: Double, chunkByteCount: Int) throws {
        let folder = try ScratchFolder()
        let files = try OSFileSystem(root: folder.path)
        let file = try files.open("bytes", OpenMode(.mustBeNew, isDirect: true))
        let buffer = AlignedBuffer(capacity: chunkByteCount)
        buffer.appendZeros(byteCount: chunkByteCount)
        let offsets = stride(from: 0, to: Int(megabytes * 1e6), by: chunkByteCount)
        let clock = SystemClock.shared
        var start = clock.now()
        for offset in offsets { try file.write([buffer], at: offset) }
        try file.syncData()
        writeRate = megabytes / ((clock.now() - start) / .seconds(1))
        start = clock.now()
        for offset in offsets {
            try file.read(into: AlignedBuffer(capacity: chunkByteCount), at: offset)
        }
        readRate = megabytes / ((clock.now() - start) / .seconds(1))
        withExtendedLifetime(folder) {}
    }
}

/// The throughput of one connection between two nodes, without any disk. This class handles both
/// ends.
///
/// `@unchecked Sendable`: each end uses only its own counter.
private final class ConnectionSpeed: ConnectionHandler, @unchecked Sendable {
    private let message = AlignedBuffer(capacity: 256 << 10)
    private let megabytes: Double
    private var unsentCount: Int
    private let unreceivedCount: Atomic<Int>
    private let sending = Mutex<(any MessageConnection)?>(nil)

    init(megabytes: Double) {
        self.megabytes = megabytes
        message.appendZeros()
        unsentCount = Int(megabytes * 1e6) / message.byteCount
        unreceivedCount = Atomic(unsentCount)
    }

    func rate() async throws -> Double {
        let certificates = try Cluster("link")
        let networks = try ["1", "2"].map {
            FramedNetwork(over: TCPNetwork(tls: try certificates.tls($0)))
        }
        let (sender, receiver) = (try EventLoop(name: "sender"), try EventLoop(name: "receiver"))
        let listener = try networks[1].listen(
            at: Endpoint(host: "127.0.0.1", port: 0), settings: ConnectionSettings(), on: receiver,
            accept: { _ in self }, refused: { _, _ in })
        defer { listener.close() }
        let (start, peer) = (SystemClock.shared.now(), certificates.peer("2"))
        sender.run { [self] in
            let link = networks[0].connect(
                to: listener.endpoint, expecting: peer, settings: ConnectionSettings(), on: sender,
                handler: self)
            sending.withLock { $0 = link }
        }
        while unreceivedCount.load(ordering: .relaxed) > 0 {
            precondition(
                SystemClock.shared.now() - start < .seconds(60), "the connection is stuck")
            try await Task.sleep(for: .milliseconds(10))
        }
        return megabytes / ((SystemClock.shared.now() - start) / .seconds(1))
    }

    func connectionOpened(_ link: any MessageConnection) { connectionDrained(link) }

    func connectionDrained(_ link: any MessageConnection) {
        guard sending.withLock({ $0 === link }) else { return }
        while unsentCount > 0 {
            unsentCount -= 1
            let outcome = message.withBytes { link.send($0, RawSpan()) }
            guard outcome == .accepted else { return }
        }
    }

    func link(_ link: any MessageConnection, received message: RawSpan) {
        unreceivedCount.subtract(1, ordering: .relaxed)
    }

    func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {}
}

/// A Redis set as a baseline. The initializer returns nil if Redis isn't installed
/// (`apt-get install redis-server`).
private struct RedisSet {
    private let folder: ScratchFolder
    private let port: UInt16
    private let server: Child
    private let count: Int
    /// With twelve digits after this prefix, a member is as long as a chunk's hash.
    private static let prefix = String(repeating: "c", count: 20)

    init?(count: Int) throws {
        self.count = count
        guard unsafe access("/usr/bin/redis-server", X_OK) == 0 else { return nil }
        folder = try ScratchFolder()
        port = try freePort()
        server = try Child(
            "/usr/bin/redis-server", ["--port", "\(port)", "--save", "", "--dir", folder.path],
            output: folder("log"))
        let member = "string.format('\(Self.prefix)%012d', i)"
        let fill = "for i = 0, \(count - 1) do redis.call('SADD', 'chunks', \(member)) end"
        while true {
            let client = try Child(
                "/usr/bin/redis-cli", ["-p", "\(port)", "EVAL", fill, "0"], output: folder("out"))
            if client.exitCode() == 0 { break }
            usleep(50_000)  // it has just been started
        }
    }

    /// Measures the time to check 512 random members of the set, with one caller in a closed loop.
    func secondsPerCheck() throws -> Double {
        defer { server.kill() }
        let arguments =
            [
                "-p", "\(port)", "-c", "1", "-n", "3000", "-r", "\(count)", "--csv", "SMISMEMBER",
                "chunks",
            ]
            + Array(repeating: Self.prefix + "__rand_int__", count: 512)
        let client = try Child("/usr/bin/redis-benchmark", arguments, output: folder("out"))
        precondition(client.exitCode() == 0, "redis-benchmark has failed")
        let last = try SmallFile.text(at: folder("out")).split(separator: "\n").last ?? ""
        // The CSV columns are the name, requests per second, and the mean, minimum and median
        // latency in ms.
        let fields = last.split(separator: ",").map { $0.filter { $0 != "\"" } }
        return (Double(fields[4]) ?? .nan) / 1_000
    }
}

// MARK: Index

/// Measures the index's cost per chunk, for CHUNKS chunks (a million by default). The chunks' bytes
/// are discarded.
private func measureIndex() throws -> [BenchmarkResult] {
    let count = unsafe getenv("CHUNKS").flatMap { unsafe Int(String(cString: $0)) } ?? 1_000_000
    let folder = try ScratchFolder()
    let index = try RocksStore(in: folder("index"))
    let files = NullFileSystem()
    let store = try ChunkStore(files: files, index: index)
    for start in stride(from: 0, to: count, by: 256) {
        let chunks = (start..<min(start + 256, count)).map { place in
            var bytes = [UInt8](repeating: 0, count: 8)
            for shift in 0..<8 { bytes[shift] = UInt8(truncatingIfNeeded: place >> (8 * shift)) }
            let chunk = ChunkBuffer(
                unsafe SHA256.digest(of: bytes.span.bytes),
                in: AlignedBuffer(capacity: ChunkBuffer.capacity(for: 8)))
            _ = unsafe chunk.append(bytes.span.bytes)
            return chunk
        }
        try store.write(chunks, at: 1)
    }
    try store.checkpoint()
    let byteCount = Double(try index.approximateByteCount(of: .all)) / Double(count)
    let start = SystemClock.shared.now()
    let before = Int(heap_byte_count())
    let restarted = try ChunkStore(files: files, index: index)
    let byteCountInMemory = Double(Int(heap_byte_count()) - before) / Double(count)
    let seconds = (SystemClock.shared.now() - start) / .seconds(1)
    precondition(restarted.digests.count == count)
    withExtendedLifetime(folder) {}
    return [
        BenchmarkResult(
            name: "bytes of the index for each of \(count) chunks", value: byteCount, unit: "bytes"),
        BenchmarkResult(
            name: "bytes of memory for each chunk", value: byteCountInMemory, unit: "bytes"),
        BenchmarkResult(name: "startup with that index", value: seconds, unit: "seconds"),
    ]
}

/// A file system that keeps the lengths of files, and discards their bytes.
private final class NullFileSystem: FileSystem {
    private let files = Mutex<[String: NullFile]>([:])

    func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File {
        files.withLock { files in
            let file = files[path] ?? NullFile()
            files[path] = file
            return file
        }
    }

    func makeFolder(_ path: String) throws(FileError) {}
    func list(_ folder: String) throws(FileError) -> [String] { files.withLock { Array($0.keys) } }
    func rename(_ source: String, to target: String) throws(FileError) {}
    func remove(_ path: String) throws(FileError) {}
    func syncFolder(_ path: String) throws(FileError) {}
    func byteCountFree() throws(FileError) -> Int { 1 << 50 }
}

private final class NullFile: File {
    private let length = Mutex(0)

    func preallocate(byteCount: Int) throws(FileError) {
        length.withLock { $0 = max($0, byteCount) }
    }
    func write(_ buffers: [AlignedBuffer], at offset: Int) throws(FileError) {}
    func read(into buffer: AlignedBuffer, at offset: Int) throws(FileError) {}
    func syncData() throws(FileError) {}
    func byteCount() throws(FileError) -> Int { length.withLock { $0 } }
    func truncate(byteCount: Int) throws(FileError) { length.withLock { $0 = byteCount } }
    func punchHole(_ range: Range<Int>) throws(FileError) {}
}
