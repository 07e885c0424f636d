internal import Descriptors
internal import Glibc
internal import World

// Files that are read and written whole, such as a vault's folder ids and long names.
extension MountStore {
    static let smallFileByteCountMax = 16 << 10

    /// Writes cache files, which `body` gives to inodes. It releases the lock before `body` runs.
    /// So a row never names a file before the content is there.
    func withNewData<Result>(
        _ contents: [[UInt8]], isDurable: Bool, _ body: ([FileData]) throws -> Result
    ) throws -> Result {
        let new = contents.map { bytes in
            let data = FileData(number: tick().nanosecondsSince1970, replacing: nil)
            data.byteCount = bytes.count
            return data
        }
        // Only data that an inode has got is marked as written.
        defer { usage.garbage += new.filter { $0.written.nanosecondsSince1970 == 0 }.map(\.number) }
        let numbers = new.map(\.number)
        if !numbers.isEmpty {
            try retryingAfterEviction {
                try monitor.unlocked {
                    for (number, bytes) in zip(numbers, contents) {
                        try cache.open(number, creating: true).write(bytes, at: 0)
                    }
                    if isDurable { try cache.sync(numbers) }
                }
            }
        }
        return try body(new)
    }

    /// Creates a file with content from `withNewData`.
    @discardableResult
    func create(_ name: [UInt8], in folder: Inode, mode: mode_t, holding data: FileData) throws
        -> Inode
    {
        let inode = try create(name, in: folder, mode: S_IFREG | mode & 0o7777, by: .user)
        inode.data = data
        markWritten(inode)
        return inode
    }

    /// Returns nil if the content isn't on this computer. A file that is too large counts as empty.
    func cachedContent(of inode: Inode) -> [UInt8]? {
        guard let data = inode.data, (1...Self.smallFileByteCountMax).contains(data.byteCount)
        else { return [] }
        guard data.isComplete else { return nil }
        return try? cache.open(data.number, creating: false).read(data.byteCount, at: 0)
    }

    /// Waits until small files are cached or have failed. It releases the lock meanwhile.
    func awaitContent(of inodes: [Inode]) {
        prefetch()
        for inode in inodes {
            guard let data = inode.data, data.byteCount <= Self.smallFileByteCountMax,
                !data.isComplete
            else { continue }
            let all = data.all
            data.pins.append(all)
            defer { data.unpin(all) }
            // A silent server must not delay the caller once for each file.
            if (try? fetch(all, of: inode, ahead: 0..<0, { false })) == nil, fetches.isOffline {
                return
            }
        }
    }
}
