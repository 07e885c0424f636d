internal import Platform
internal import Synchronization
internal import World

/// Keeps the PDFs that are being viewed, so that each page needn't fetch or convert its document
/// again. A workspace keeps a reference, so eviction never disturbs it. All calls block.
final class DocumentCache: Sendable {
    private struct Entry {
        let name: String
        let file: WorkFile
        var used: Instant
    }

    /// A document is removed when it hasn't been used for this long.
    static let lifetime = Duration.seconds(600)
    private static let countMax = 64

    let folder: WorkFolder
    /// The least recently used document comes first.
    private let entries = Mutex<[Entry]>([])

    init(in folder: WorkFolder) { self.folder = folder }

    func file(_ name: String) -> WorkFile? {
        entries.withLock { entries in
            guard let index = entries.firstIndex(where: { $0.name == name }) else { return nil }
            var entry = entries.remove(at: index)
            entry.used = SystemClock.shared.now()
            entries.append(entry)
            return entry.file
        }
    }

    func add(_ file: WorkFile, as name: String) {
        entries.withLock { entries in
            entries.removeAll { $0.name == name }
            entries.append(Entry(name: name, file: file, used: SystemClock.shared.now()))
        }
        _ = evict()
    }

    /// Removes the documents that have expired or exceed the limits. Returns whether any remain.
    func evict() -> Bool {
        let now = SystemClock.shared.now()
        return entries.withLock { entries in
            while let first = entries.first,
                first.used + Self.lifetime < now || entries.count > Self.countMax
                    || entries.reduce(0, { $0 + $1.file.byteCount }) > folder.documentsByteCountMax
            {
                entries.removeFirst()
            }
            return !entries.isEmpty
        }
    }
}
