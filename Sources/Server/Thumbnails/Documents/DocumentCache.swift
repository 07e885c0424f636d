internal import Glibc
internal import Platform
internal import Synchronization
internal import World

/// Keeps the PDFs that are being viewed on disk, so that each page needn't fetch or convert its
/// document again. A workspace gets a hard link, so eviction never disturbs it. All calls block.
final class DocumentCache: Sendable {
    private struct Entry {
        let name: String
        let byteCount: Int
        var used: Instant
    }

    /// A document is removed when it hasn't been used for this long.
    static let lifetime = Duration.seconds(600)
    private static let byteCountMax = 512 << 20
    private static let countMax = 64

    private let folder: String
    /// The least recently used document comes first.
    private let entries = Mutex<[Entry]>([])

    /// `ThumbnailCache` removes the folder at each start.
    init(in parent: String) { folder = parent + "/work-documents" }

    /// Links a cached document to `path`. Returns false if it isn't cached.
    func link(_ name: String, to path: String) -> Bool {
        entries.withLock { entries in
            guard let index = entries.firstIndex(where: { $0.name == name }) else { return false }
            var entry = entries.remove(at: index)
            guard unsafe Glibc.link("\(folder)/\(name)", path) == 0 else {
                _ = unsafe unlink("\(folder)/\(name)")
                return false
            }
            entry.used = SystemClock.shared.now()
            entries.append(entry)
            return true
        }
    }

    /// Adds the file at `path`. After a failure, the document is fetched again next time.
    func add(_ name: String, from path: String, byteCount: Int) {
        try? SmallFile.makeFolder(folder)
        entries.withLock { entries in
            guard unsafe Glibc.link(path, "\(folder)/\(name)") == 0 else { return }
            entries.append(Entry(name: name, byteCount: byteCount, used: SystemClock.shared.now()))
        }
        _ = evict()
    }

    /// Removes the documents that have expired or exceed the limits. Returns whether any remain.
    func evict() -> Bool {
        let now = SystemClock.shared.now()
        return entries.withLock { entries in
            while let first = entries.first,
                first.used + Self.lifetime < now || entries.count > Self.countMax
                    || entries.reduce(0, { $0 + $1.byteCount }) > Self.byteCountMax
            {
                _ = unsafe unlink("\(folder)/\(entries.removeFirst().name)")
            }
            return !entries.isEmpty
        }
    }
}
