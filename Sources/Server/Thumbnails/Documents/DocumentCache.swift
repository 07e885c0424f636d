internal import Glibc
internal import Platform
internal import Synchronization
internal import World

/// Keeps the PDFs that are being viewed, so that each page needn't fetch or convert its document
/// again. A workspace gets a hard link, so eviction never disturbs it. All calls block.
final class DocumentCache: Sendable {
    private struct Entry {
        let name: String
        let path: String
        let byteCount: Int
        var used: Instant
    }

    /// A document is removed when it hasn't been used for this long.
    static let lifetime = Duration.seconds(600)
    private static let countMax = 64

    private let folder: WorkFolder
    /// The least recently used document comes first.
    private let entries = Mutex<[Entry]>([])

    init(in folder: WorkFolder) { self.folder = folder }

    /// Links a cached document to `path`. Returns false if it isn't cached.
    func link(_ name: String, to path: String) -> Bool {
        entries.withLock { entries in
            guard let index = entries.firstIndex(where: { $0.name == name }) else { return false }
            var entry = entries.remove(at: index)
            guard unsafe Glibc.link(entry.path, path) == 0 else {
                _ = unsafe unlink(entry.path)
                return false
            }
            entry.used = SystemClock.shared.now()
            entries.append(entry)
            return true
        }
    }

    /// Adds the file at `path`. After a failure, the document is fetched again next time.
    func add(_ name: String, from path: String, byteCount: Int) {
        guard let parent = try? folder.makeFolder("documents") else { return }
        let entry = Entry(
            name: name, path: "\(parent)/\(name)", byteCount: byteCount,
            used: SystemClock.shared.now())
        entries.withLock { entries in
            guard unsafe Glibc.link(path, entry.path) == 0 else { return }
            entries.append(entry)
        }
        _ = evict()
    }

    /// Removes the documents that have expired or exceed the limits. Returns whether any remain.
    func evict() -> Bool {
        let now = SystemClock.shared.now()
        return entries.withLock { entries in
            while let first = entries.first,
                first.used + Self.lifetime < now || entries.count > Self.countMax
                    || entries.reduce(0, { $0 + $1.byteCount }) > folder.documentsByteCountMax
            {
                _ = unsafe unlink(entries.removeFirst().path)
            }
            return !entries.isEmpty
        }
    }
}
