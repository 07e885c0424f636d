internal import Glibc
internal import Schema
internal import Synchronization

/// A property of a file that keeps it from being read. Trying again wouldn't help.
struct UnreadableDocument: Error {
    let problem: TextProblem

    init(_ problem: TextProblem) { self.problem = problem }
}

/// The files of one task, which sandboxed programs turn into other files. All calls block.
final class Workspace {
    /// The name of the fetched file.
    static let source = "source"

    /// The container format of a file, as its first bytes show it.
    enum Signature { case pdf, zip, compoundFile, richText, unknown }

    /// The sandbox that has last worked on this machine.
    private static let chosen = Mutex<Sandbox?>(nil)

    var files: [String: WorkFile] = [:]
    private let folder: WorkFolder
    private let isBackground: Bool

    init(in folder: WorkFolder, isBackground: Bool) {
        self.folder = folder
        self.isBackground = isBackground
    }

    /// Runs a program, and returns its exit code. An exceeded limit on processor time throws
    /// `UnreadableDocument`.
    func run(_ tool: SandboxedTool, on input: String, to output: String) throws -> Int32 {
        let sandbox = try chooseSandbox()
        var tool = tool
        tool.outputByteCountMax = min(tool.outputByteCountMax, folder.fileByteCountMax)
        let status = try sandbox.run(
            tool, from: file(input), to: makeFile(output), in: folder, isBackground: isBackground)
        if status == 128 + SIGXCPU || status == nil && !isBackground {
            throw UnreadableDocument(.tooSlow)
        }
        // A shell and `prlimit` report a program that can't be started as 126 or 127.
        guard let status, ![126, 127, 128 + SIGINT, 128 + SIGKILL, 128 + SIGTERM].contains(status)
        else {
            throw SandboxFailure(
                description: "\(tool.words[0]) didn't start, was killed or got no processor time")
        }
        // Bubblewrap reports its own failures as 1, like many programs.
        if status == 1, try !works(sandbox, for: tool) {
            Self.chosen.withLock { $0 = nil }
            throw SandboxFailure(description: "the sandbox didn't start for \(tool.words[0])")
        }
        return status
    }

    /// Runs a program that must succeed.
    func convert(_ input: String, to output: String, with tool: SandboxedTool) throws {
        switch try run(tool, on: input, to: output) {
        case 0 where files[output]?.byteCount != 0: return
        case 128 + SIGXFSZ: throw UnreadableDocument(.tooLarge)
        default:
            try checkSpace()
            throw UnreadableDocument(.damaged)
        }
    }

    /// Returns the best sandbox that works on this machine, or throws what an operator can do.
    @discardableResult
    func chooseSandbox() throws -> Sandbox {
        if let known = Self.chosen.withLock({ $0 }) { return known }
        var failure = ""
        for sandbox in Sandbox.allCases {
            do {
                guard try works(sandbox, for: SandboxedTool([])) else { continue }
                Self.chosen.withLock { $0 = sandbox }
                return sandbox
            } catch { failure = " (\(error))" }
        }
        throw SandboxFailure(
            description: "no sandbox can start\(failure); install bubblewrap and allow user "
                + "namespaces, or use Linux 5.13 or later with Landlock enabled")
    }

    /// Whether a harmless program can use its two files, with the settings of `tool`.
    private func works(_ sandbox: Sandbox, for tool: SandboxedTool) throws -> Bool {
        var probe = tool
        (probe.words, probe.output) = (["/usr/bin/sh", "-c", ": <input && echo >output"], "output")
        let output = try folder.makeFile()
        let status = try sandbox.run(
            probe, from: folder.makeFile(), to: output, in: folder, isBackground: false)
        if status != 0 { try checkSpace() }
        return status == 0 && output.byteCount == 1
    }

    func checkSpace() throws { try folder.checkSpace() }

    // MARK: Files

    func makeFile(_ name: String) throws -> WorkFile {
        let file = try folder.makeFile()
        files[name] = file
        return file
    }

    func file(_ name: String) throws -> WorkFile { try files[name] ?? makeFile(name) }

    /// Reads the beginning of a file.
    func bytes(of name: String, countMax: Int = Thumbnails.byteCountMax) throws -> [UInt8] {
        try file(name).bytes(countMax: countMax)
    }

    func signature() throws -> Signature {
        let start = try bytes(of: Self.source, countMax: 1_024)
        if start.starts(with: "PK".utf8) { return .zip }
        if start.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) { return .compoundFile }
        if start.starts(with: "{\\rtf".utf8) { return .richText }
        return start.contains(Array("%PDF-".utf8)) ? .pdf : .unknown
    }

    // MARK: Documents

    /// Converts the source unless it is a PDF, and returns the name of the PDF.
    func makePDF() throws -> String {
        switch try signature() {
        case .pdf: return Self.source
        // LibreOffice would print any other file as plain text.
        case .unknown: throw UnreadableDocument(.damaged)
        case .zip, .compoundFile, .richText:
            try convert(Self.source, to: "converted", with: .officeToPDF)
            return "converted"
        }
    }

    func pageCount(of pdf: String) throws -> Int {
        let status = try run(.pdfInfo, on: pdf, to: "info")
        // These stay bytes, because a `String` compares combining marks in quadratic time.
        let lines = try bytes(of: "info").split(separator: 0x0A)
        if status != 0, lines.contains(where: { $0.ends(with: "Incorrect password") }) {
            throw UnreadableDocument(.encrypted)
        }
        // The document's title comes earlier, and may contain any line.
        let field = lines.last { $0.starts(with: "Pages:".utf8) }?.split(separator: 0x20).last
            .map { String(decoding: $0, as: UTF8.self) }
        guard status == 0, let count = field.flatMap({ Int($0) }), count > 0 else {
            throw UnreadableDocument(.damaged)
        }
        return count
    }
}
