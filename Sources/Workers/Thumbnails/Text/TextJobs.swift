internal import Control
internal import Drive
package import Files
internal import Identity
package import Jobs
package import Schema
internal import Synchronization
package import World

/// Runs the jobs that extract text from documents, or those that recognize it in scans and photos.
///
/// 1. Each job ends with a result, which is the text or the reason for its absence. Only a failure
///    of this machine is retried.
/// 2. The file's first bytes choose the program, because names and media types are often wrong.
package final class TextJobs: JobHandler {
    private struct Renderers {
        var idle: [ThumbnailRenderer] = []
        var count = 0
    }

    package let kind: JobKind
    private let folder: WorkFolder
    private let files: Files
    private let makeLane: @Sendable (String) throws -> any Lane
    /// A renderer is created when all are busy. The job runner limits their number.
    private let renderers = Mutex(Renderers())

    /// `kind` is `text` or `ocr`. `makeLane` returns a new serial executor with the given name,
    /// which must allow blocking.
    package init(
        _ kind: JobKind, in folder: WorkFolder, _ files: Files,
        makeLane: @escaping @Sendable (String) throws -> any Lane
    ) {
        self.kind = kind
        self.folder = folder
        self.files = files
        self.makeLane = makeLane
    }

    package func isEnabled(by settings: SettingsAnswer) -> Bool {
        settings[.searchEnabled]
    }

    package func obstacle() async -> String? {
        let packages: [ToolPackage] = kind == .ocr ? [.poppler, .tesseract, .vips] : []
        if let advice = ToolPackage.advice(for: packages) { return advice }
        do {
            return try await withWorkspace { renderer, _ in renderer.sandboxObstacle() }
        } catch { return "\(error)" }
    }

    package func run(_ job: Job) async throws -> JobResult {
        let id = ItemID(drive: job.drive, number: job.subject)
        let content = try await files.content(of: id, version: job.version, for: job.owner)
        var found: ExtractedText
        do {
            found = try await text(of: content, for: job.owner)
        } catch let error as UnreadableDocument {
            found = ExtractedText(problem: error.problem)
            // Keep the text that the file has from before character recognition.
            let known = try await files.text(
                of: id, version: content.version, as: .processing, for: job.owner)
            if known.hasPages {
                found = ExtractedText(Array(known.text.utf8))
                found.summary.problem = error.problem
            }
        }
        let prepared = try await files.prepareText(found.text, found.summary, of: content)
        return JobResult([prepared.action], checked: prepared.checked)
    }

    private func text(of content: FileContent, for owner: Caller) async throws -> ExtractedText {
        guard content.byteCount <= folder.fileByteCountMax else {
            throw UnreadableDocument(.tooLarge)
        }
        if content.textSource == .pdf { try Self.require([.poppler]) }
        let (files, kind) = (files, kind)
        return try await withWorkspace { renderer, workspace in
            try await renderer.fetch(content, from: files, into: workspace, for: owner)
            let signature = try workspace.signature()
            if kind == .ocr {
                return try signature == .pdf
                    ? workspace.recognizeScannedPages() : workspace.recognizeImage()
            }
            // Many programs export HTML or CSV under the name of an office file.
            if signature == .unknown, content.textSource == .legacyOffice,
                let text = try await files.decodedText(of: content, isHTML: true, for: owner)
            {
                return ExtractedText(Array(text.utf8))
            }
            return try Self.text(of: signature, content.textSource, in: workspace)
        }
    }

    private static func text(
        of signature: Workspace.Signature, _ source: TextSource?, in workspace: Workspace
    ) throws -> ExtractedText {
        switch signature {
        case .pdf:
            try require([.poppler])
            var found = try workspace.text(ofPDF: Workspace.source)
            let hasScans = ExtractedText.pages(of: found.text).contains(
                where: ExtractedText.isScanned)
            found.summary.awaitsRecognition = hasScans ? true : nil
            return found
        case .zip: return try workspace.textOfOfficeXML()
        // Microsoft Office wraps an encrypted archive in its old container format.
        case .compoundFile where source == .officeXML: throw UnreadableDocument(.encrypted)
        case .compoundFile, .richText:
            try require([.poppler, .libreOffice])
            return try workspace.text(ofPDF: workspace.makePDF())
        case .unknown: throw UnreadableDocument(.damaged)
        }
    }

    /// Makes only this job wait, because files of other types need no package.
    private static func require(_ packages: [ToolPackage]) throws {
        if let advice = ToolPackage.advice(for: packages) {
            throw JobPaused(advice, pausesKind: false)
        }
    }

    private func withWorkspace<Result: Sendable>(_ body: ThumbnailRenderer.Work<Result>)
        async throws -> Result
    {
        let renderer = try renderers.withLock { renderers in
            if let idle = renderers.idle.popLast() { return idle }
            renderers.count += 1
            return ThumbnailRenderer(in: folder, on: try makeLane("\(kind)-\(renderers.count)"))
        }
        defer { renderers.withLock { $0.idle.append(renderer) } }
        return try await renderer.withWorkspace(isBackground: true, body)
    }
}
