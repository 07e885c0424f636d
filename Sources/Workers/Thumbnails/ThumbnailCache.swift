internal import Glibc
internal import World

/// A disk cache of thumbnails with two generations, each in a folder. New entries go into the young
/// generation. When that is full, the old generation is emptied and the two swap. A hit in the old
/// generation is promoted.
actor ThumbnailCache: ThumbnailStore {
    /// The cache's folder in the data folder.
    static let folder = "pictures"
    private static let byteCountMaxOfEach = 512 << 20
    private static let (young, old) = (folder + "/new", folder + "/old")
    private let disk: any FileSystem
    private let lane: any Lane
    private var byteCount: Int

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// `disk` has the files of `dataFolder`. A full disk disables thumbnails, but nothing else. The
    /// executor `lane` must allow blocking.
    init(in dataFolder: String, _ disk: any FileSystem, on lane: any Lane) {
        self.disk = disk
        self.lane = lane
        for path in [Self.folder, Self.young, Self.old] { try? disk.makeFolder(path) }
        byteCount = ((try? disk.list(Self.young)) ?? []).reduce(0) { sum, name in
            // Opening each encrypted file would delay the start.
            var status = stat()
            let isFound = unsafe stat("\(dataFolder)/\(Self.young)/\(name)", &status) == 0
            return sum + (isFound ? Int(status.st_size) : 0)
        }
    }

    func thumbnail(_ name: String) -> [UInt8]? {
        if let bytes = try? read("\(Self.young)/\(name)") { return bytes }
        guard let bytes = try? read("\(Self.old)/\(name)") else { return nil }
        put(bytes, name)
        return bytes
    }

    /// Stores a thumbnail. If the disk is full, the thumbnail is rendered again next time.
    func put(_ bytes: [UInt8], _ name: String) {
        byteCount += bytes.count
        if byteCount > Self.byteCountMaxOfEach {
            byteCount = bytes.count
            for name in (try? disk.list(Self.old)) ?? [] {
                try? disk.remove("\(Self.old)/\(name)")
            }
            try? disk.rename(Self.young, to: Self.old)
            try? disk.makeFolder(Self.young)
        }
        try? write(bytes, to: "\(Self.young)/\(name)")
    }

    private func write(_ bytes: [UInt8], to path: String) throws(FileError) {
        guard !bytes.isEmpty else { return }
        let (draft, buffer) = (path + ".part", Self.buffer(for: bytes.count))
        _ = unsafe buffer.append(bytes.span.bytes)
        try? disk.remove(draft)
        try disk.open(draft, OpenMode(.mustBeNew)).write([buffer], at: 0)
        try disk.rename(draft, to: path)
    }

    private func read(_ path: String) throws(FileError) -> [UInt8]? {
        let file = try disk.open(path, OpenMode(.mustExist, isReadOnly: true))
        let size = try file.byteCount()
        guard 1...Thumbnails.byteCountMax ~= size else { return nil }
        let buffer = Self.buffer(for: size)
        try file.read(into: buffer, at: 0)
        return buffer.byteCount == size ? unsafe Array(buffer.storage) : nil
    }

    private static func buffer(for byteCount: Int) -> AlignedBuffer {
        AlignedBuffer(capacity: (byteCount / AlignedBuffer.alignment + 1) * AlignedBuffer.alignment)
    }

}
