internal import Drive
package import Files
package import Identity
internal import Schema
internal import World

// Previews of the pages of PDF and office documents. They are rendered on demand, and share the
// renderers, the cache and the rules of thumbnails.
extension Thumbnails {
    private typealias Rendering = @Sendable (Workspace, _ pdf: String) throws -> [UInt8]

    private static let pageTextCountMax = 10_000

    /// Identifies the image of a page, in the cache and as an ETag.
    package static func name(of content: FileContent, page: Int) -> String {
        "\(version(of: content))-page-\(page)"
    }

    package func pageCount(of content: FileContent, for caller: Caller) async throws -> Int {
        // The pages together are as good as the file, and none of them counts as a download.
        guard caller.link?.hasDownloadLimit != true else {
            throw Self.noPreview("this link limits its downloads, so download the file instead")
        }
        let name = "\(Self.version(of: content))-pages"
        let count = try await preview(name, of: content, for: caller) { workspace, pdf in
            Array("\(try workspace.pageCount(of: pdf))".utf8)
        }
        defer { count.memory.release() }
        return Int(String(decoding: count.bytes, as: UTF8.self)) ?? 0
    }

    /// Returns a page as a JPEG image. Pages are counted from 1.
    package func image(ofPage page: Int, of content: FileContent, for caller: Caller) async throws
        -> Thumbnail
    {
        let name = Self.name(of: content, page: page)
        return try await preview(name, ofPage: page, with: .pageImage(page), content, caller)
    }

    /// A scanned page has no words, but the text from character recognition if that has run.
    package func layout(ofPage page: Int, of content: FileContent, for caller: Caller) async throws
        -> PageLayout
    {
        let name = Self.name(of: content, page: page) + "-words"
        let table = try await preview(name, ofPage: page, with: .pageWords(page), content, caller)
        var layout = PageLayout(WordTable(table.bytes))
        table.memory.release()
        guard content.textSource == .pdf, ExtractedText.isScanned(layout.text[...]) else {
            return layout
        }
        let stored = try await files.text(
            of: content.id, version: content.version, as: .preview, for: caller)
        let pages = ExtractedText.pages(of: stored.text)
        if stored.hasPages, page <= pages.count { layout.text = String(pages[page - 1]) }
        return layout
    }

    /// The text of each page of the preview. An office file's own text doesn't say where its pages
    /// end, because only the layout decides that.
    package func pageTexts(of content: FileContent, for caller: Caller) async throws -> [String] {
        let count = min(try await pageCount(of: content, for: caller), Self.pageTextCountMax)
        let name = "\(Self.version(of: content))-texts"
        let text = try await preview(name, of: content, for: caller) { workspace, pdf in
            Array(try workspace.text(ofPDF: pdf).text.utf8.prefix(SandboxedTool.textByteCountMax))
        }
        defer { text.memory.release() }
        return text.bytes.split(separator: 0x0C, maxSplits: count, omittingEmptySubsequences: false)
            .prefix(count).map { String(decoding: $0, as: UTF8.self) }
    }

    private func preview(
        _ name: String, ofPage page: Int, with tool: SandboxedTool, _ content: FileContent,
        _ caller: Caller
    ) async throws -> Thumbnail {
        let count = try await pageCount(of: content, for: caller)
        guard page >= 1, page <= count else {
            throw ServiceError(.notFound, "no_page", "the document has the pages 1 to \(count)")
        }
        return try await preview(name, of: content, for: caller) { workspace, pdf in
            try workspace.convert(pdf, to: "page", with: tool)
            return try workspace.bytes(of: "page")
        }
    }

    /// Returns a cached preview, or renders it.
    private func preview(
        _ name: String, of content: FileContent, for caller: Caller,
        _ rendering: @escaping Rendering
    ) async throws -> Thumbnail {
        if let foreign, !files.isInOwnRegion(content.id.drive) {
            return try await foreign.preview(name, of: content, for: caller, rendering)
        }
        try Self.checkPreviewable(content, byteCountMax: sourceByteCountMax)
        try files.recordRead(of: content, as: .preview, by: caller)
        if let cached = try await cached(name, for: caller) { return cached }
        try previewFailures.check(name, at: files.clock.now())
        let (share, reserve) = try await acquireRenderer(
            and: files.reserveByteCount(for: content), for: caller)
        defer { for lease in [share, reserve] { lease.release() } }
        // Another request may have rendered it while this one waited.
        try previewFailures.check(name, at: files.clock.now())
        var bytes = await cache.thumbnail(name) ?? []
        if bytes.isEmpty {
            do {
                bytes = try await render(content, reserve, for: caller, rendering)
            } catch let error as UnreadableDocument {
                previewFailures.record(Self.noPreview(error), of: name, at: files.clock.now())
                throw Self.noPreview(error)
            } catch let error as SandboxFailure {
                throw Self.noPreview("the server can't render previews now: \(error)")
            }
            await cache.put(bytes, name)
        }
        for lease in [share, reserve] { lease.release() }
        if let memory = files.admission.memory.tryAcquire(bytes.count, for: caller.client) {
            return Thumbnail(bytes: bytes, memory: memory)
        }
        bytes = []
        guard let cached = try await cached(name, for: caller) else {
            throw ServiceError(.unavailable, "overloaded", "this server is busy; try again soon")
        }
        return cached
    }

    /// The caller holds a renderer slot, so one renderer is idle.
    private func render(
        _ content: FileContent, _ reserve: FairShare.Lease, for caller: Caller,
        _ rendering: @escaping Rendering
    ) async throws -> [UInt8] {
        let renderer = idleRenderers.removeLast()
        defer {
            idleRenderers.append(renderer)
            scheduleEviction()
        }
        let (files, documents, version) = (files, documents, Self.version(of: content))
        return try await renderer.withWorkspace(isBackground: false) { renderer, workspace in
            if let cached = documents.file(version) {
                workspace.files["cached"] = cached
                return try rendering(workspace, "cached")
            }
            try await renderer.fetch(
                content, from: files, into: workspace, reserve: reserve, for: caller)
            let isMisnamed = try content.textSource == .pdf && workspace.signature() != .pdf
            if isMisnamed { throw UnreadableDocument(.damaged) }
            let pdf = try workspace.makePDF()
            documents.add(try workspace.file(pdf), as: version)
            return try rendering(workspace, pdf)
        }
    }

    private func scheduleEviction() {
        guard !isEvictionScheduled else { return }
        isEvictionScheduled = true
        Task {
            repeat { try? await Task.sleep(for: DocumentCache.lifetime) } while documents.evict()
            isEvictionScheduled = false
        }
    }

    // MARK: Refusals

    private static func checkPreviewable(_ content: FileContent, byteCountMax: Int) throws {
        let source = content.textSource
        guard source == .pdf || source == .officeXML || source == .legacyOffice else {
            throw noPreview("only PDF and office documents have pages")
        }
        guard content.byteCount > 0 else { throw noPreview("the file is empty") }
        guard content.byteCount <= byteCountMax else {
            throw noPreview(UnreadableDocument(.tooLarge))
        }
        let packages: [ToolPackage] = source == .pdf ? [.poppler] : [.poppler, .libreOffice]
        if let advice = ToolPackage.advice(for: packages) {
            throw noPreview("previews of this type are off; an administrator can \(advice)")
        }
    }

    private static func noPreview(_ error: UnreadableDocument) -> ServiceError {
        switch error.problem {
        case .damaged: noPreview("the file is damaged or protected, or its format is unknown")
        case .encrypted: noPreview("the file is protected by a password; download it instead")
        case .tooLarge: noPreview("the file is too large for a preview; download it instead")
        case .tooSlow: noPreview("rendering the preview took too long; download the file instead")
        }
    }

    private static func noPreview(_ reason: String) -> ServiceError {
        ServiceError(.notFound, "no_preview", reason)
    }
}
