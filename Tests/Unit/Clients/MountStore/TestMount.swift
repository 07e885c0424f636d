import Foundation
import MountStore
import Platform
import Reconcile
import Sync
import TestSupport
import Testing
import World

let root: UInt64 = 1
let mebibyte = 1 << 20

func path(_ text: String) -> FolderPath {
    text.split(separator: "/").reduce(.top) { $0.appending($1.utf8) }
}

func name(_ text: String) -> [UInt8] { Array(text.utf8) }

/// Bytes without zeros, which differ by position and by seed.
func pattern(_ byteCount: Int, seed: UInt8 = 1) -> [UInt8] {
    let period = (0..<4099).map {
        UInt8(truncatingIfNeeded: $0 * 2 + $0 / 128 * 6) &+ 2 &* seed | 1
    }
    var bytes: [UInt8] = []
    while bytes.count < byteCount { bytes += period }
    bytes.removeLast(bytes.count - byteCount)
    return bytes
}

/// Runs blocking calls on a thread of their own, so that the store's tasks can run meanwhile.
func onThread<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value
{
    try await withCheckedThrowingContinuation { continuation in
        Thread.detachNewThread { continuation.resume(with: Result(catching: body)) }
    }
}

func withMount(
    cache: Int = 100 * mebibyte, freeByteCountMin: Int = 0, timeout: Duration = .seconds(20),
    _ body: @escaping @Sendable (TestMount) throws -> Void
) async throws {
    var settings = MountStore.Settings(cacheByteCountMax: cache)
    (settings.freeByteCountMin, settings.timeout) = (freeByteCountMin, timeout)
    try await onThread { [settings] in try body(TestMount(settings)) }
}

/// A store in a scratch folder. A test acts as the kernel and as the engine.
///
/// `@unchecked Sendable`: only a restart changes it, while no other thread uses it.
final class TestMount: @unchecked Sendable {
    let server = FakeServer()
    private let scratch: ScratchFolder
    private let settings: MountStore.Settings
    private var restartCount = 0
    private(set) var store: MountStore
    var folder: MountFolder { MountFolder(store) }

    init(_ settings: MountStore.Settings) throws {
        (scratch, self.settings) = (try ScratchFolder(), settings)
        try FileManager.default.createDirectory(
            atPath: scratch("0"), withIntermediateDirectories: false)
        store = try Self.makeStore(in: scratch("0"), server, settings)
        try folder.createFolder(path(".cairn"), mode: 0o700)
        try folder.watch(.top)
    }

    /// Continues with a copy of what a kill would leave now. `damage` gets the copy's folder.
    func killAndRestart(damage: (String) throws -> Void = { _ in }) throws {
        let (old, new) = (scratch("\(restartCount)"), scratch("\(restartCount + 1)"))
        restartCount += 1
        try FileManager.default.copyItem(atPath: old, toPath: new)
        try damage(new)
        store = try Self.makeStore(in: new, server, settings)
    }

    /// Continues after a power cut that loses the table's unsynced commits, but no write to the cache.
    func cutPowerAndRestart(damage: (String) throws -> Void = { _ in }) throws {
        try killAndRestart { folder in
            try damage(folder)
            unsafe unlink(folder + "/inodes.db-shm")
            for name in Self.tableFiles {
                unsafe rename("\(folder)/durable-\(name)", "\(folder)/\(name)")
            }
        }
    }

    private static let tableFiles = ["inodes.db", "inodes.db-wal"]

    private static func makeStore(
        in folder: String, _ server: FakeServer, _ settings: MountStore.Settings
    ) throws -> MountStore {
        var settings = settings
        settings.onTableSync = {
            // Closing a file of the table would release SQLite's locks, which no test relies on.
            for name in tableFiles {
                try? FileManager.default.contents(atPath: "\(folder)/\(name)")?
                    .write(to: URL(filePath: "\(folder)/durable-\(name)"))
            }
        }
        return try MountStore(
            folder: folder, server: server, clock: SystemClock.shared, settings: settings)
    }

    /// The space that the cache takes on the disk.
    func diskByteCount() throws -> Int {
        try files(in: scratch("\(restartCount)/cache")).reduce(0) { sum, path in
            var status = stat()
            unsafe stat(path, &status)
            return sum + status.st_blocks * 512
        }
    }

    /// Brings a version from the server to a path, as the engine does.
    @discardableResult
    func place(_ bytes: [UInt8], at text: String, chunkByteCount: Int = 256 << 10) throws
        -> ServerItem
    {
        let (item, staged) = (server.add(bytes, chunkByteCount: chunkByteCount), path(".cairn/new"))
        try folder.createPlaceholder(staged, for: item)
        if try folder.status(of: path(text)) == nil {
            try folder.rename(staged, to: path(text))
        } else {
            try folder.exchange(staged, path(text))
            try folder.removeFile(staged)
        }
        return item
    }

    /// Uploads a file, as the engine does.
    func upload(_ text: String) throws {
        let status = try status(text)
        let bytes = try folder.open(path(text)).read(at: 0, count: status.byteCount)
        folder.markSynced(status.identity, changeTime: status.changeTime, as: server.add(bytes))
    }

    func status(_ text: String) throws -> LocalStatus {
        try #require(try folder.status(of: path(text)))
    }

    func isSynced(_ text: String) throws -> Bool {
        folder.knownContent(of: try status(text).identity) != nil
    }

    func number(_ text: String) throws -> UInt64 {
        try path(text).names.reduce(root) {
            try #require(try store.lookUp(Array($1), in: $0)).number
        }
    }

    func open(_ text: String, _ flags: Int32 = O_RDONLY) throws -> OpenFile {
        try store.open(number(text), flags: flags)
    }

    func create(_ text: String, _ bytes: [UInt8]) throws {
        let (_, handle) = try store.createAndOpen(
            name(text), in: root, mode: 0o644, flags: O_WRONLY)
        defer { store.close(handle) }
        try write(handle, bytes)
    }

    func write(_ handle: OpenFile, _ bytes: [UInt8], at offset: Int = 0) throws {
        _ = try unsafe bytes.withUnsafeBytes { try unsafe store.write(handle, $0, at: offset) }
    }

    func read(_ handle: OpenFile, at offset: Int = 0, count: Int = 128 << 10) throws -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: count)
        let readCount = try unsafe bytes.withUnsafeMutableBytes {
            try unsafe store.read(handle, into: $0, at: offset)
        }
        return Array(bytes.prefix(readCount))
    }

    /// Reads a whole file sequentially.
    func read(_ text: String, afterEach: () throws -> Void = {}) throws -> Data {
        let handle = try open(text)
        defer { store.close(handle) }
        var data = Data()
        while case let part = try read(handle, at: data.count), !part.isEmpty {
            data.append(contentsOf: part)
            try afterEach()
        }
        return data
    }

    /// Whether reading the file gives `bytes` without asking the server.
    func hasCached(_ text: String, _ bytes: [UInt8]) throws -> Bool {
        let sent = server[\.sentByteCount]
        return try read(text) == Data(bytes) && server[\.sentByteCount] == sent
    }

    func names(after position: Int = 2, limit: Int = .max) throws -> [(String, position: Int)] {
        var names: [(String, position: Int)] = []
        try store.list(root, after: position) { name, _, position in
            guard names.count < limit else { return false }
            names.append((String(decoding: name, as: UTF8.self), position))
            return true
        }
        return names
    }

    func waitUntil(_ isDone: () throws -> Bool) throws {
        let deadline = ContinuousClock.now + .seconds(20)
        while try !isDone() {
            try #require(ContinuousClock.now < deadline)
            try store.maintain()
            sched_yield()
        }
    }
}

func files(in folder: String) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: folder).map { "\(folder)/\($0)" }
}
