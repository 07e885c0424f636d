package import Files
package import Identity
internal import Schema
package import World

/// Thumbnails of images, videos and PDF documents.
///
/// 1. External programs render them. Files are untrusted, and such programs have had many
///    vulnerabilities, so each runs in a `Sandbox`.
/// 2. Thumbnails are cached on this node, apart from the files, and can be rendered again at any
///    time. A cached thumbnail never waits for a renderer.
/// 3. A caller needs a share of the renderers before the source is fetched. Each version is rendered
///    once at a time, and a failure is remembered for an hour.
/// 4. A request never waits for memory while it holds a share of the renderers.
/// 5. If the programs aren't installed, there are no thumbnails, and the page shows icons.
/// 6. A second instance handles the files of other regions, and keeps everything in memory.
package actor Thumbnails {
    package enum Size: String, Sendable {
        case small, medium, large

        var pixelCount: Int {
            switch self {
            case .small: 128
            case .medium: 400
            case .large: 1_600
            }
        }
    }

    package struct Thumbnail: Sendable {
        /// The image. A thumbnail is in the WebP format.
        package let bytes: [UInt8]
        /// The memory reserved for the thumbnail, which counts against the caller's budget until it
        /// is sent.
        package let memory: FairShare.Lease
    }

    /// The file version that a thumbnail is rendered from. Its kind changes with the file's media
    /// type.
    private struct Source: Hashable {
        let version: String
        let kind: SourceFileType
    }

    /// The size limit for a rendered thumbnail.
    static let byteCountMax = 4 << 20
    /// Only a video's beginning and end are read. Many videos have their index at the end.
    private static let beginningByteCount: UInt64 = 32 << 20
    private static let endByteCount: UInt64 = 16 << 20

    /// The size limit for images and documents, which are read in full.
    let sourceByteCountMax: Int
    let files: Files
    private let admission: Admission
    let cache: any ThumbnailStore
    /// The instance for other regions. Nil in that instance.
    let foreign: Thumbnails?
    private let lane: any Lane
    var idleRenderers: [ThumbnailRenderer]
    /// The sources that are being rendered, and the requests that wait for each.
    private var waiting: [Source: [CheckedContinuation<Void, Never>]] = [:]
    private var failures = RecentFailures<Source>()
    let documents: DocumentCache
    var isEvictionScheduled = false
    /// The previews of pages that couldn't be rendered, by name.
    var previewFailures = RecentFailures<String>()

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// `disk` has the files of `dataFolder`. `makeLane` returns a new serial executor with the given
    /// name, which must allow blocking.
    package init(
        in dataFolder: String, _ disk: any FileSystem, _ workFolder: WorkFolder, _ files: Files,
        _ admission: Admission,
        makeLane: (String) throws -> any Lane
    ) rethrows {
        let lane = try makeLane("thumbnails")
        let lanes = try (0..<admission.thumbnails.limits.total).map {
            try makeLane("renderer-\($0)")
        }
        let foreign = Thumbnails(
            MemoryThumbnailCache(), workFolder.companion ?? workFolder, files, admission, on: lane,
            renderingOn: lanes, foreign: nil)
        self.init(
            ThumbnailCache(in: dataFolder, disk, on: lane), workFolder, files, admission, on: lane,
            renderingOn: lanes, foreign: foreign)
    }

    private init(
        _ cache: any ThumbnailStore, _ workFolder: WorkFolder, _ files: Files,
        _ admission: Admission,
        on lane: any Lane, renderingOn lanes: [any Lane], foreign: Thumbnails?
    ) {
        self.files = files
        self.admission = admission
        self.lane = lane
        self.cache = cache
        self.foreign = foreign
        documents = DocumentCache(in: workFolder)
        sourceByteCountMax = workFolder.fileByteCountMax
        // The two instances share the lanes, and begin at opposite ends of them.
        idleRenderers = (foreign == nil ? lanes.reversed() : lanes).map {
            ThumbnailRenderer(in: workFolder, on: $0)
        }
    }

    /// Identifies a thumbnail, in the cache and as an ETag.
    package static func name(of content: FileContent, _ size: Size) -> String {
        "\(version(of: content))-\(size)"
    }

    static func version(of content: FileContent) -> String {
        "\(content.id)-\(content.version)-\(content.saved)"
    }

    /// Any caller who may read a file may see its thumbnail.
    package func thumbnail(of content: FileContent, _ size: Size, for caller: Caller) async throws
        -> Thumbnail
    {
        if let foreign, !files.isInOwnRegion(content.id.drive) {
            return try await foreign.thumbnail(of: content, size, for: caller)
        }
        let source = try self.source(of: content)
        try files.recordRead(of: content, as: size == .large ? .preview : .thumbnail, by: caller)
        let name = Self.name(of: content, size)
        let reserveByteCount = files.reserveByteCount(for: content)
        while true {
            if let cached = try await cached(name, for: caller) { return cached }
            try failures.check(source, at: lane.clock.now())
            let (share, reserve) = try await acquireRenderer(and: reserveByteCount, for: caller)
            defer { for lease in [share, reserve] { lease.release() } }
            while waiting[source] != nil {
                await withCheckedContinuation { request in
                    if waiting[source]?.append(request) == nil { request.resume() }
                }
            }
            try Task.checkCancellation()
            waiting[source] = []
            defer { for request in waiting.removeValue(forKey: source) ?? [] { request.resume() } }
            // Another request may have rendered this thumbnail, or failed to, in the meantime.
            try failures.check(source, at: lane.clock.now())
            guard await cache.thumbnail(name) == nil else { continue }
            let output: ThumbnailRenderer.Output
            do {
                output = try await render(content, source, size, reserve, for: caller)
            } catch let error as SandboxFailure {
                throw Self.noThumbnail("the server can't render thumbnails now: \(error)")
            }
            if let set = output.description(of: content) {
                // A failure to store the BlurHash is harmless: rendering another thumbnail size
                // stores it again.
                Task { try? await files.setBlurHash(set, in: content.id.drive, for: caller) }
            }
            let bytes = output.bytes
            await cache.put(bytes, name)
            reserve.release()
            if let memory = admission.memory.tryAcquire(bytes.count, for: caller.client) {
                return Thumbnail(bytes: bytes, memory: memory)
            }
            break
        }
        guard let cached = try await cached(name, for: caller) else {
            throw ServiceError(.unavailable, "overloaded", "this server is busy; try again soon")
        }
        return cached
    }

    /// Renders and caches the thumbnail that galleries show. Returns nil if the file has no
    /// thumbnail.
    func renderInAdvance(_ content: FileContent, for caller: Caller) async throws -> SetBlurHash? {
        do {
            let source = try self.source(of: content)
            try failures.check(source, at: lane.clock.now())
            let (share, reserve) = try await acquireRenderer(
                and: files.reserveByteCount(for: content), for: caller)
            defer { for lease in [share, reserve] { lease.release() } }
            let output = try await render(content, source, .medium, reserve, for: caller)
            await cache.put(output.bytes, Self.name(of: content, .medium))
            return output.description(of: content)
        } catch let error as ServiceError where error.code == Self.unreadable.code {
            return nil
        }
    }

    /// Says why no sandbox can start, or returns nil.
    func sandboxObstacle() async -> String? {
        await ThumbnailRenderer(in: documents.folder, on: lane).sandboxObstacle()
    }

    /// Acquires a slot among the thumbnail renderers, and the memory to fetch the source file with.
    /// Requests usually queue for a renderer without holding memory, so that a gallery doesn't
    /// block its user's transfers.
    func acquireRenderer(and byteCount: Int, for caller: Caller) async throws
        -> (share: FairShare.Lease, reserve: FairShare.Lease)
    {
        let share = try await admission.thumbnails.acquire(for: caller.client)
        if let reserve = admission.memory.tryAcquire(byteCount, for: caller.client) {
            return (share, reserve)
        }
        share.release()
        let reserve = try await admission.memory.acquire(byteCount, for: caller.client)
        return (try await admission.thumbnails.acquire(for: caller.client), reserve)
    }

    /// Returns a cached thumbnail. A request that has to wait for memory doesn't hold the
    /// thumbnail's bytes meanwhile.
    func cached(_ name: String, for caller: Caller) async throws -> Thumbnail? {
        let byteCount: Int
        do {
            guard let bytes = await cache.thumbnail(name) else { return nil }
            if let memory = admission.memory.tryAcquire(bytes.count, for: caller.client) {
                return Thumbnail(bytes: bytes, memory: memory)
            }
            byteCount = bytes.count
        }
        let memory = try await admission.memory.acquire(byteCount, for: caller.client)
        return await cache.thumbnail(name).map { Thumbnail(bytes: $0, memory: memory) }
    }

    // MARK: Rendering

    private func source(of content: FileContent) throws -> Source {
        guard let kind = SourceFileType(mediaType: content.mediaType), content.byteCount > 0,
            kind == .video || content.byteCount <= sourceByteCountMax
        else {
            throw Self.noThumbnail(
                "thumbnails exist only for videos, and for images and PDFs up to "
                    + "\(sourceByteCountMax >> 20) MB")
        }
        if let advice = ToolPackage.advice(for: kind.packages) {
            throw Self.noThumbnail(
                "thumbnails of this type are off; an administrator can \(advice)")
        }
        return Source(version: Self.version(of: content), kind: kind)
    }

    /// Returns the byte ranges that a thumbnail is rendered from.
    private static func parts(of byteCount: UInt64, _ kind: SourceFileType) -> [Range<UInt64>] {
        guard kind == .video, byteCount > beginningByteCount + endByteCount else {
            return [0..<byteCount]
        }
        return [0..<beginningByteCount, byteCount - endByteCount..<byteCount]
    }

    /// Renders a thumbnail. The caller holds a renderer slot, so one renderer is idle.
    private func render(
        _ content: FileContent, _ source: Source, _ size: Size, _ reserve: FairShare.Lease,
        for caller: Caller
    ) async throws -> ThumbnailRenderer.Output {
        let renderer = idleRenderers.removeLast()
        defer { idleRenderers.append(renderer) }
        let files = files
        let output = try await renderer.render(
            source.kind, size, wantsBlurHash: !content.hasBlurHash
        ) {
            for part in Self.parts(of: content.byteCount, source.kind) {
                var offset = Int(part.lowerBound)
                try await files.read(content, part, as: .processing, reserve: reserve, for: caller)
                {
                    buffer, range in
                    try await renderer.write(buffer, range, at: offset)
                    offset += range.count
                }
            }
        }
        guard let output else {
            failures.record(Self.unreadable, of: source, at: lane.clock.now())
            throw Self.unreadable
        }
        return output
    }

    private static let unreadable = noThumbnail(
        "can't create a thumbnail; the file may be damaged, or its format isn't supported")

    private static func noThumbnail(_ reason: String) -> ServiceError {
        ServiceError(.notFound, "no_thumbnail", reason)
    }
}
