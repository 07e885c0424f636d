internal import Caches

/// Keeps rendered thumbnails and pages for a while.
protocol ThumbnailStore: Actor {
    func thumbnail(_ name: String) -> [UInt8]?
    func put(_ bytes: [UInt8], _ name: String)
}

/// A small cache in memory.
actor MemoryThumbnailCache: ThumbnailStore {
    private var cache = BoundedCache<String, [UInt8]>(sizeMax: 16 << 20) { $0.count + 256 }

    func thumbnail(_ name: String) -> [UInt8]? { cache[name] }
    func put(_ bytes: [UInt8], _ name: String) { cache[name] = bytes }
}
