internal import Encryption
internal import Platform
internal import Storage
internal import World

/// Where a gateway keeps its edge cache.
package struct EdgeCacheFolder: Sendable {
    private let path: String
    private let byteCountMax: Int

    package init(path: String, byteCountMax: Int) {
        self.path = path
        self.byteCountMax = byteCountMax
    }

    /// The cache is encrypted if the node is. It drops its volumes instead of converting them.
    func open(for node: DataFolder) throws -> EdgeCache {
        try SmallFile.makeFolder(path)
        let plain: any FileSystem = try OSFileSystem(root: path)
        let encrypted = node.encryption.map {
            EncryptedFileSystem(plain, keys: $0.keys, random: SystemRandom())
        }
        return EdgeCache(
            encrypted ?? plain, EdgeCache.Limits(byteCountMax: byteCountMax),
            writer: try EventLoop(name: "cache", mayBlock: true),
            readers: try (0..<2).map { try EventLoop(name: "cache-reader-\($0)", mayBlock: true) }
        ) { name in encrypted.map { (try? $0.isUnderCurrentKey(name)) == true } ?? true }
    }
}
