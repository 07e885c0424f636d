/// Keeps rendered thumbnails and pages for a while.
protocol ThumbnailStore: Actor {
    func thumbnail(_ name: String) -> [UInt8]?
    func put(_ bytes: [UInt8], _ name: String)
}

/// A small cache in memory, with two generations like `ThumbnailCache`.
actor MemoryThumbnailCache: ThumbnailStore {
    private static let byteCountMaxOfEach = 16 << 20
    private static let entryOverhead = 256
    private var young: [String: [UInt8]] = [:]
    private var old: [String: [UInt8]] = [:]
    private var byteCount = 0

    func thumbnail(_ name: String) -> [UInt8]? {
        if let bytes = old.removeValue(forKey: name) { put(bytes, name) }
        return young[name]
    }

    func put(_ bytes: [UInt8], _ name: String) {
        if byteCount > Self.byteCountMaxOfEach { (old, young, byteCount) = (young, [:], 0) }
        young[name] = bytes
        byteCount += bytes.count + Self.entryOverhead
    }
}
