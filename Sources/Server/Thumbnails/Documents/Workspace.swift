internal import Glibc
internal import Platform
internal import Schema
internal import World

/// A property of a file that keeps it from being read. Trying again wouldn't help.
struct UnreadableDocument: Error {
    let problem: TextProblem

    init(_ problem: TextProblem) { self.problem = problem }
}

/// A failure of this machine to run a program. It says nothing about the file.
struct SandboxFailure: Error, CustomStringConvertible {
    let description: String
}

/// A temporary folder in which sandboxed programs turn files into other files. All calls block.
struct Workspace {
    /// The name of the fetched file.
    static let source = "source"

    /// The container format of a file, as its first bytes show it.
    enum Signature { case pdf, zip, compoundFile, richText, unknown }

    let folder: String
    let fileByteCountMax: Int
    /// Background work has the lowest priority and more time, and it ends when its task is cancelled.
    let isBackground: Bool

    func path(_ name: String) -> String { "\(folder)/\(name)" }

    /// Runs a program, and returns its exit code. An exceeded limit on processor time throws
    /// `UnreadableDocument`.
    func run(_ tool: SandboxedTool, on input: String, to output: String) throws -> Int32 {
        let status = try launch(tool, input, output)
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
        if status == 1 { try checkSandbox(with: tool.options) }
        return status
    }

    /// Runs a program that must succeed.
    func convert(_ input: String, to output: String, with tool: SandboxedTool) throws {
        switch try run(tool, on: input, to: output) {
        case 0 where byteCount(of: output) > 0: return
        case 128 + SIGXFSZ: throw UnreadableDocument(.tooLarge)
        default:
            try checkSpace()
            throw UnreadableDocument(.damaged)
        }
    }

    /// Throws unless a program can be started in the sandbox.
    func checkSandbox(with options: [String] = []) throws {
        var tool = SandboxedTool.nothing
        tool.options = options
        guard try launch(tool, "probe", "probe") == 0 else {
            throw SandboxFailure(
                description: "bubblewrap can't create a sandbox; allow user namespaces")
        }
    }

    /// Throws if the folder is so full that an output may be incomplete.
    func checkSpace() throws {
        var status = statvfs()
        guard unsafe statvfs(folder, &status) == 0, status.f_bavail * status.f_frsize < 1 << 20
        else { return }
        throw SandboxFailure(description: "the file system of \(folder) is full; free some space")
    }

    private func launch(_ tool: SandboxedTool, _ input: String, _ output: String) throws -> Int32? {
        let file = unsafe open(path(output), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw FileError("create", path(output), code: errno) }
        close(file)
        var tool = tool
        tool.outputByteCountMax = min(tool.outputByteCountMax, fileByteCountMax)
        let command = Sandbox.command(
            tool, from: path(input), to: path(output), niceness: isBackground ? 19 : 10)
        let seconds = isBackground ? 5 * tool.processorSeconds : tool.processorSeconds + 10
        return HelperProcess.run(command, within: .seconds(seconds), isCancellable: isBackground)
    }

    // MARK: Files

    func byteCount(of name: String) -> Int {
        var status = stat()
        return unsafe stat(path(name), &status) == 0 ? Int(status.st_size) : 0
    }

    /// Reads the beginning of a file.
    func bytes(of name: String, countMax: Int = Thumbnails.byteCountMax) throws -> [UInt8] {
        let file = unsafe open(path(name), O_RDONLY | O_CLOEXEC | O_NOFOLLOW)
        guard file >= 0 else { throw FileError("read", path(name), code: errno) }
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: min(byteCount(of: name), countMax))
        guard unsafe pread(file, &bytes, bytes.count, 0) == bytes.count else {
            throw FileError("read", path(name), code: errno)
        }
        return bytes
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
