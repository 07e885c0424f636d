internal import Files
internal import Identity
internal import Schema
internal import World

/// Renders one thumbnail or document at a time, on an executor that may block.
actor ThumbnailRenderer {
    struct Output {
        let bytes: [UInt8]
        let blurHash: String?
        let media: MediaFacts?

        /// The operation that stores what was learned about the file.
        func description(of content: FileContent) -> SetBlurHash? {
            blurHash.map {
                SetBlurHash(
                    item: ItemReference(number: content.id.number), version: content.version,
                    blurHash: $0, media: media)
            }
        }
    }

    typealias Work<Result> =
        @Sendable (isolated ThumbnailRenderer, Workspace) async throws -> Result

    private let workFolder: WorkFolder
    private let lane: any Lane
    private var source: WorkFile?

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(in workFolder: WorkFolder, on lane: any Lane) {
        self.workFolder = workFolder
        self.lane = lane
    }

    /// `fetch` passes the source's bytes to `write`. Returns nil if the program can't render them.
    func render(
        _ kind: SourceFileType, _ size: Thumbnails.Size, wantsBlurHash: Bool,
        fetch: @Sendable () async throws -> Void
    ) async throws -> Output? {
        let workspace = Workspace(in: workFolder, isBackground: false)
        try workspace.chooseSandbox()
        source = try workspace.makeFile(Workspace.source)
        defer { source = nil }
        try await fetch()
        func convert(_ input: String, to output: String, with tool: SandboxedTool) -> [UInt8]? {
            guard (try? workspace.convert(input, to: output, with: tool)) != nil,
                let file = workspace.files[output], file.byteCount <= Thumbnails.byteCountMax
            else { return nil }
            return try? workspace.bytes(of: output)
        }
        var input = Workspace.source
        let pixels = size.pixelCount
        // Media types are often wrong. libvips would read a PDF only with all its loaders enabled.
        if kind != .video, try workspace.bytes(of: input, countMax: 5) == Array("%PDF-".utf8) {
            guard convert(input, to: "page", with: .pageImage(1, pixelCount: pixels)) != nil else {
                return nil
            }
            input = "page"
        }
        let tool: SandboxedTool = kind == .video ? .videoThumbnail(pixels) : .imageThumbnail(pixels)
        guard let bytes = convert(input, to: "thumbnail", with: tool) else { return nil }
        let map = wantsBlurHash ? convert("thumbnail", to: "pixels", with: .blurHashPixels) : nil
        let reader: SandboxedTool = kind == .video ? .videoHeader : .imageHeader
        let header =
            wantsBlurHash && kind != .pdf ? convert(input, to: "header", with: reader) : nil
        return Output(
            bytes: bytes, blurHash: map.flatMap(BlurHash.text),
            media: header.flatMap { MediaFacts(header: $0) })
    }

    /// Says why no sandbox can start, or returns nil.
    func sandboxObstacle() -> String? {
        do { try Workspace(in: workFolder, isBackground: false).chooseSandbox() } catch {
            return "\(error)"
        }
        return nil
    }

    /// Runs `work` in an empty workspace.
    func withWorkspace<Result: Sendable>(isBackground: Bool, _ work: Work<Result>) async throws
        -> Result
    {
        defer { source = nil }
        return try await work(self, Workspace(in: workFolder, isBackground: isBackground))
    }

    /// Writes a whole version into the workspace, as its source.
    func fetch(
        _ content: FileContent, from files: Files, into workspace: Workspace,
        reserve: FairShare.Lease? = nil, for caller: Caller
    ) async throws {
        source = try workspace.makeFile(Workspace.source)
        try await Self.copy(content, from: files, to: self, reserve, caller)
    }

    private nonisolated static func copy(
        _ content: FileContent, from files: Files, to renderer: ThumbnailRenderer,
        _ reserve: FairShare.Lease?, _ caller: Caller
    ) async throws {
        var offset = 0
        try await files.read(
            content, 0..<content.byteCount, as: .processing, reserve: reserve, for: caller
        ) {
            buffer, range in
            try await renderer.write(buffer, range, at: offset)
            offset += range.count
        }
    }

    /// Writes a part of the source. Parts that are never written stay holes in the file.
    func write(_ buffer: AlignedBuffer, _ range: Range<Int>, at offset: Int) throws {
        try buffer.withBytes { try source?.write($0.extracting(range), at: offset) }
    }
}
