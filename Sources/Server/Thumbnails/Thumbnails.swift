internal import Glibc
internal import Platform
internal import Synchronization
package import World

/// Thumbnails of images, videos and PDF documents.
///
/// 1. External programs render them. Files are untrusted, and such programs have had many
///    vulnerabilities. So each runs in a sandbox (bubblewrap) without network, and sees only the
///    file and the system's libraries.
/// 2. Thumbnails are cached on this node, apart from the files, and can be rendered again at any
///    time.
/// 3. If the programs aren't installed, there are no thumbnails, and the page shows icons.
package final class Thumbnails: Sendable {
    enum Size: String, CaseIterable {
        case small, medium, large

        var pixelCount: Int {
            switch self {
            case .small: 128
            case .medium: 400
            case .large: 1_600
            }
        }
    }

    enum Kind {
        case image, video

        /// Returns nil for media types without thumbnails.
        init?(_ type: String?) {
            guard let type else { return nil }
            if type.hasPrefix("image/") || type == "application/pdf" {
                self = .image
            } else if type.hasPrefix("video/") {
                self = .video
            } else {
                return nil
            }
        }

        var program: String { self == .image ? "/usr/bin/vipsthumbnail" : "/usr/bin/ffmpeg" }
    }

    /// The size limit for images and documents, which are read in full.
    private static let byteCountMax: UInt64 = 200 << 20
    /// Only a video's beginning and end are read. Many videos have their index at the end.
    private static let beginningByteCount: UInt64 = 32 << 20
    private static let endByteCount: UInt64 = 16 << 20
    private static let box = "/usr/bin/bwrap"

    private let makers: [ThumbnailRenderer]
    private let next = Atomic<Int>(0)

    /// Each lane renders one thumbnail at a time.
    package init(in folder: String, on lanes: [any Lane]) {
        let cache = ThumbnailCache(in: folder)
        makers = lanes.map { ThumbnailRenderer(in: folder, cache, on: $0) }
    }

    static func hasPrograms(for kind: Kind) -> Bool {
        let programs: [String] = [box, kind.program]
        return programs.allSatisfy { unsafe access($0, X_OK) == 0 }
    }

    /// Returns the byte ranges that a thumbnail is rendered from, or nil if the file can't have a
    /// thumbnail.
    static func parts(of type: String?, byteCount: UInt64) -> (Kind, [Range<UInt64>])? {
        guard let kind = Kind(type), byteCount > 0 else { return nil }
        if kind == .image, byteCount > byteCountMax { return nil }
        guard kind == .video, byteCount > beginningByteCount + endByteCount else {
            return (kind, [0..<byteCount])
        }
        return (kind, [0..<beginningByteCount, byteCount - endByteCount..<byteCount])
    }

    struct Thumbnail {
        let bytes: [UInt8]
        /// The BlurHash, if it was requested and the thumbnail didn't come from the cache.
        var blurHash: String?
    }

    /// Returns nil if no thumbnail can be rendered. `name` identifies the file's version.
    func picture(
        _ name: String, _ kind: Kind, _ size: Size, wantsBlurHash: Bool,
        _ source: @escaping @Sendable (ThumbnailSource) async throws -> Void
    ) async throws -> Thumbnail? {
        let maker = makers[next.wrappingAdd(1, ordering: .relaxed).newValue % makers.count]
        return try await maker.picture(
            "\(name)-\(size)", kind, size, wantsBlurHash: wantsBlurHash, source)
    }

    /// Wraps a command in the sandbox (invariant 1). The program can write only to `folder`.
    ///
    /// The sandbox has no `/proc`: the kernel refuses that mount under a hardened systemd unit.
    private static func sandboxed(_ words: [String], in folder: String) -> [String] {
        [
            box, "--unshare-all", "--die-with-parent", "--new-session", "--ro-bind", "/usr", "/usr",
            "--symlink", "usr/lib", "/lib", "--symlink", "usr/lib64", "/lib64", "--ro-bind-try",
            "/etc/fonts", "/etc/fonts", "--ro-bind-try", "/etc/alternatives", "/etc/alternatives",
            "--dev", "/dev", "--tmpfs", "/tmp", "--bind", folder, "/work",
            "--chdir", "/work", "/usr/bin/prlimit", "--as=4000000000", "--cpu=20",
            "--fsize=20000000",
        ] + words
    }

    /// Returns the command that renders `file` to `picture.webp`.
    static func words(for kind: Kind, _ size: Size, in folder: String) -> [String] {
        let pixels = size.pixelCount
        let tool =
            switch kind {
            case .image:
                [
                    kind.program, "file", "--size", "\(pixels)x\(pixels)>", "-o",
                    "picture.webp[Q=75,strip]",
                ]
            case .video:
                // Pick the most representative of the first key frames, since the very first frame
                // is often black.
                [
                    kind.program, "-nostdin", "-loglevel", "error", "-threads", "2", "-skip_frame",
                    "nokey", "-t", "20", "-i", "file", "-frames:v", "1", "-vf",
                    "scale=w='min(\(pixels),iw)':h='min(\(pixels),ih)'"
                        + ":force_original_aspect_ratio=decrease,thumbnail=10", "picture.webp",
                ]
            }
        return sandboxed(tool, in: folder)
    }

    /// Returns the command that converts `picture.webp` to `colours.ppm`.
    static func blurHashCommand(in folder: String) -> [String] {
        sandboxed(
            [
                Kind.image.program, "picture.webp", "--size", "32x32", "-o", "colours.ppm[strip]",
            ], in: folder)
    }
}

/// Receives the bytes of the file that a thumbnail is rendered from.
actor ThumbnailSource {
    private let file: any File
    private let lane: any Lane
    private var byteCount = 0

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    fileprivate init(_ file: any File, on lane: any Lane) {
        self.file = file
        self.lane = lane
    }

    /// Leaves a hole in the file up to `position`.
    func skip(to position: UInt64) { byteCount = Int(position) }

    func write(_ buffer: AlignedBuffer, _ range: Range<Int>) throws {
        try buffer.withBytes { try write($0.extracting(range)) }
    }

    func write(_ bytes: [UInt8]) throws { try unsafe write(bytes.span.bytes) }

    private func write(_ bytes: RawSpan) throws {
        let page = AlignedBuffer.alignment
        let copy = AlignedBuffer(
            capacity: max(page, (bytes.byteCount + page - 1) / page * page))
        _ = copy.append(bytes)
        try file.write([copy], at: byteCount)
        byteCount += bytes.byteCount
    }
}

/// Renders one thumbnail at a time, on a blocking lane.
private actor ThumbnailRenderer {
    private let folder: String
    private let cache: ThumbnailCache
    private let lane: any Lane
    private var workLast = 0

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(in folder: String, _ cache: ThumbnailCache, on lane: any Lane) {
        self.folder = folder
        self.cache = cache
        self.lane = lane
    }

    func picture(
        _ name: String, _ kind: Thumbnails.Kind, _ size: Thumbnails.Size, wantsBlurHash: Bool,
        _ source: @Sendable (ThumbnailSource) async throws -> Void
    ) async throws -> Thumbnails.Thumbnail? {
        if let known = cache.picture(name) { return Thumbnails.Thumbnail(bytes: known) }
        workLast += 1
        let work = "\(folder)/work-\(lane.clock.now().nanoseconds)-\(workLast)"
        try SmallFile.makeFolder(work)
        let files = try OSFileSystem(root: work)
        defer { ThumbnailCache.remove(work) }
        let file = try files.open("file", OpenMode(.mustBeNew))
        try await source(ThumbnailSource(file, on: lane))
        let words = Thumbnails.words(for: kind, size, in: work)
        guard HelperProcess.run(words, within: .seconds(30)) == 0,
            let picture = ThumbnailCache.bytes(of: "\(work)/picture.webp")
        else { return nil }
        cache.put(picture, name)
        guard wantsBlurHash else { return Thumbnails.Thumbnail(bytes: picture) }
        let colours = Thumbnails.blurHashCommand(in: work)
        let hasColours = HelperProcess.run(colours, within: .seconds(30)) == 0
        let pixels = hasColours ? ThumbnailCache.bytes(of: "\(work)/colours.ppm") : nil
        return Thumbnails.Thumbnail(bytes: picture, blurHash: pixels.flatMap(BlurHash.text))
    }
}

/// A disk cache of thumbnails with two generations, each in a folder. New entries go into the young
/// generation. When that is full, the old generation is emptied and the two swap. A hit in the old
/// generation is promoted.
private final class ThumbnailCache: Sendable {
    private static let byteCountMaxOfEach = 512 << 20
    private let folders: [String]
    private let byteCount = Mutex(0)

    /// A full disk disables thumbnails, but nothing else.
    init(in folder: String) {
        folders = ["\(folder)/new", "\(folder)/old"]
        for path in [folder] + folders { try? SmallFile.makeFolder(path) }
        // Remove leftovers from a crash.
        for name in (try? SmallFile.names(in: folder)) ?? [] where name.hasPrefix("work-") {
            Self.remove("\(folder)/\(name)")
        }
        let known = ((try? SmallFile.names(in: folders[0])) ?? []).reduce(0) { sum, name in
            var status = stat()
            let isFound = unsafe stat("\(folders[0])/\(name)", &status) == 0
            return sum + (isFound ? Int(status.st_size) : 0)
        }
        byteCount.withLock { $0 = known }
    }

    func picture(_ name: String) -> [UInt8]? {
        if let bytes = Self.bytes(of: "\(folders[0])/\(name)") { return bytes }
        guard let bytes = Self.bytes(of: "\(folders[1])/\(name)") else { return nil }
        put(bytes, name)
        return bytes
    }

    /// Stores a thumbnail. If the disk is full, the thumbnail is rendered again next time.
    func put(_ bytes: [UInt8], _ name: String) {
        let isFull = byteCount.withLock { count in
            count += bytes.count
            guard count > Self.byteCountMaxOfEach else { return false }
            count = bytes.count
            return true
        }
        if isFull {
            Self.remove(folders[1])
            _ = unsafe rename(folders[0], folders[1])
            try? SmallFile.makeFolder(folders[0])
        }
        let path = "\(folders[0])/\(name)"
        let file = unsafe open(path + ".part", O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard file >= 0 else { return }
        let count = unsafe bytes.withUnsafeBytes { unsafe write(file, $0.baseAddress, $0.count) }
        close(file)
        if count == bytes.count { _ = unsafe rename(path + ".part", path) }
    }

    /// Removes a folder and the files in it.
    static func remove(_ folder: String) {
        for name in (try? SmallFile.names(in: folder)) ?? [] {
            _ = unsafe unlink("\(folder)/\(name)")
        }
        _ = unsafe rmdir(folder)
    }

    static func bytes(of path: String) -> [UInt8]? {
        let file = unsafe open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        let size = max(0, Int(lseek(file, 0, SEEK_END)))
        return unsafe [UInt8](unsafeUninitializedCapacity: size) { room, count in
            count = max(0, unsafe pread(file, room.baseAddress, size, 0))
        }
    }
}
