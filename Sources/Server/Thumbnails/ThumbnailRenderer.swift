internal import Files
internal import Identity
internal import Platform
internal import World

/// Renders one thumbnail or document at a time, on an executor that may block and in a folder of
/// its own.
actor ThumbnailRenderer {
    struct Output {
        let bytes: [UInt8]
        let blurHash: String?
    }

    typealias Work<Result> =
        @Sendable (isolated ThumbnailRenderer, Workspace) async throws -> Result

    private let name: String
    private let workFolder: WorkFolder
    private let lane: any Lane
    private var source: (any File)?
    private var startsAsPDF = false

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    init(_ name: String, in workFolder: WorkFolder, on lane: any Lane) {
        self.name = name
        self.workFolder = workFolder
        self.lane = lane
    }

    /// `fetch` passes the source's bytes to `write`. Returns nil if the program can't render them.
    func render(
        _ kind: SourceFileType, _ size: Thumbnails.Size, wantsBlurHash: Bool,
        fetch: @Sendable () async throws -> Void
    ) async throws -> Output? {
        let folder = try workFolder.makeFolder(name)
        defer {
            source = nil
            ThumbnailCache.remove(folder)
        }
        let files = try OSFileSystem(root: folder)
        source = try files.open("source", OpenMode(.mustBeNew))
        for name in ["thumbnail", "pixels"] { _ = try files.open(name, OpenMode(.mustBeNew)) }
        try await fetch()
        // Tell PDFs from images by content, as the image loader does. Otherwise a false media type
        // could enable all loaders.
        let kind = kind == .video ? kind : startsAsPDF ? .pdf : .image
        let (thumbnail, pixels) = ("\(folder)/thumbnail", "\(folder)/pixels")
        let command = Sandbox.thumbnailCommand(kind, size, from: "\(folder)/source", to: thumbnail)
        guard let bytes = run(command, output: thumbnail) else { return nil }
        guard wantsBlurHash else { return Output(bytes: bytes, blurHash: nil) }
        let map = run(Sandbox.pixelsCommand(from: thumbnail, to: pixels), output: pixels)
        return Output(bytes: bytes, blurHash: map.flatMap(BlurHash.text))
    }

    /// Runs `work` in an empty folder, which is removed afterwards.
    func withWorkspace<Result: Sendable>(isBackground: Bool, _ work: Work<Result>) async throws
        -> Result
    {
        let folder = try workFolder.makeFolder(name)
        defer {
            source = nil
            ThumbnailCache.remove(folder)
        }
        let workspace = Workspace(
            folder: folder, fileByteCountMax: workFolder.fileByteCountMax,
            isBackground: isBackground)
        return try await work(self, workspace)
    }

    /// Writes a whole version into the workspace, as its source.
    func fetch(
        _ content: FileContent, from files: Files, into workspace: Workspace,
        reserve: FairShare.Lease? = nil, for caller: Caller
    ) async throws {
        source = try OSFileSystem(root: workspace.folder).open(
            Workspace.source, OpenMode(.mustBeNew))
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
        let copy = AlignedBuffer(capacity: 256 << 10)
        for start in stride(from: range.lowerBound, to: range.upperBound, by: copy.capacity) {
            copy.removeAll()
            _ = buffer.withBytes { copy.append($0.extracting(start..<range.upperBound)) }
            let position = offset + start - range.lowerBound
            if position == 0 {
                startsAsPDF = copy.withBytes { bytes in
                    unsafe bytes.withUnsafeBytes { unsafe $0.starts(with: "%PDF-".utf8) }
                }
            }
            try source?.write([copy], at: position)
        }
    }

    private func run(_ command: [String], output: String) -> [UInt8]? {
        guard HelperProcess.run(command, within: .seconds(30)) == 0 else { return nil }
        return ThumbnailCache.bytes(of: output)
    }
}
