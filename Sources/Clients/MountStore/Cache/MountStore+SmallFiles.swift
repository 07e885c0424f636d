internal import Descriptors
internal import Glibc
internal import Sync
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

    /// If a program reads small files in turn, it fetches the others of this folder with this one.
    /// The opened file has a request of its own, so that it arrives first.
    func fetchNeighbours(of inode: Inode, _ data: FileData) {
        guard data.byteCount <= SyncLimits.smallByteCountMax, let folder = inode.parent,
            fetches.lastSmallRead?.inode != inode.number
        else { return }
        let (now, last) = (clock.now(), fetches.lastSmallRead)
        let streak = last.map { now - $0.time < .seconds(1) ? $0.streak + 1 : 0 } ?? 0
        fetches.lastSmallRead = (inode.number, now, streak)
        guard streak >= 2, !data.isComplete, !data.download.ranges.overlaps(data.all) else {
            return
        }
        send(plan(data.all, of: inode, wholeChunks: true, byteCountMax: .max))
        // A program that stops early wastes at most about as much as it has read.
        var room = min(streak * (128 << 10), readAheadByteCountMax, SyncLimits.batchByteCountMax)
        var pieces: [Piece] = []
        var candidates = ArraySlice(Self.neighbours(of: inode, in: folder))
        for _ in 0..<4 * SyncLimits.batchCountMax where pieces.count < SyncLimits.batchCountMax {
            guard let next = candidates.popFirst() else { break }
            candidates += next.entries?.inodes.prefix(SyncLimits.batchCountMax) ?? []
            guard let other = next.data, !other.isComplete, other.download.failure == nil,
                other.byteCount <= min(room, SyncLimits.smallByteCountMax), next.keepMode != .online
            else { continue }
            room -= other.byteCount
            pieces += plan(
                other.all, of: next, wholeChunks: true, byteCountMax: Fetches.byteCountMax)
        }
        send(pieces)
    }

    /// The items that follow in the folder's listing, and then the earlier ones.
    private static func neighbours(of inode: Inode, in folder: Inode) -> [Inode] {
        let all = folder.entries?.inodes.filter { !$0.isHidden } ?? []
        let place = all.firstIndex { $0 === inode } ?? 0
        return Array(all[place...].dropFirst() + all[..<place])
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
