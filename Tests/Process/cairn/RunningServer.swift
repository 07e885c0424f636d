import Foundation  // Threads and files.
import Glibc
import Synchronization
import TestSupport
import Testing

/// A server in its own process and folder, on ports that the system chooses.
final class RunningServer {
    private let child: Child
    private let lines: LogLines
    /// The folder that contains the data folder.
    let folder: String

    /// Creates a cluster, unless the flags join one or the folder already belongs to a node.
    /// Returns when the server logs that it is ready, logs the awaited text, or exits.
    init(
        _ flags: [String] = [], folder: String, isPlain: Bool = true,
        program: String = "cairn",
        awaiting part: String = #""message":"ready""#
    ) throws {
        self.folder = folder
        let isNodes = FileManager.default.fileExists(atPath: folder + "/data/node.json")
        if !isNodes, !flags.contains("--join") {
            let made = try Run(["init", "--data", folder + "/data", "--json"])
            guard made.code == 0 else { throw NotReady(talk: made.talk) }
            try made.output.write(
                toFile: folder + "/made", atomically: true, encoding: .utf8)
        }
        // Use the lowest file descriptor limit that a shell is likely to set.
        let arguments =
            [
                "-c", #"ulimit -Sn 256; exec "$0" "$@""#, builtProgram(program),
                "server", "--data", folder + "/data", "--loops", "2",
            ]
            + (flags.contains("--client-listen") ? [] : ["--client-listen", "127.0.0.1:0"])
            + ["--metrics-listen", "127.0.0.1:0"] + (isPlain ? ["--client-plain"] : [])
            + (flags.contains("--storage-listen") ? [] : ["--storage-listen", "127.0.0.1:0"])
            + (flags.contains("--node-listen")
                ? [] : ["--node-listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"]) + flags
        // An expected crash needs no backtrace, which takes seconds.
        let variables = program == "cairn" ? [:] : ["SWIFT_BACKTRACE": "enable=no"]
        child = try Child("/bin/sh", arguments, variables: variables, reading: .errors)
        lines = LogLines(of: child)
        _ = lines.first { $0.contains(part) }
    }

    deinit {
        child.signal(SIGKILL)
        child.exitCode()
    }

    /// Returns a field of the JSON output of `init`.
    func made(_ name: String) throws -> String {
        try value(of: name, in: String(contentsOfFile: folder + "/made", encoding: .utf8))
    }

    /// Runs a command against the cluster, as its administrator.
    func cairn(_ words: String..., token: String? = nil) throws -> Run {
        try cairn(words, token: token)
    }

    func cairn(_ words: [String], token: String? = nil) throws -> Run {
        try Run(
            words,
            variables: [
                "CAIRN_ADMIN_TOKEN": try token ?? made("token"),
                "CAIRN_ADDRESS": "127.0.0.1:\(try port(of: "admin"))",
            ])
    }

    func signal(_ signal: Int32) {
        child.signal(signal)
    }

    /// Stops the server and waits for it to exit.
    func stop() -> Int32 {
        signal(SIGTERM)
        return exitCode()
    }

    func exitCode() -> Int32 {
        child.exitCode()
    }

    /// Returns the first log line that contains all parts, waiting for it if necessary.
    func line(with parts: String...) -> String? {
        lines.first { line in parts.allSatisfy { line.contains($0) } }
    }

    var processID: Int32 { child.number }

    /// Whether the process has ended, judging by the end of its log output.
    var hasEnded: Bool { lines.isAtEnd }

    var talk: String { lines.all.joined(separator: "\n") }

    /// Returns the port of the first address in the named log field.
    func port(of field: String) throws -> UInt16 {
        guard let line = line(with: #""message":"started""#),
            let start = line.range(of: "\"\(field)\":\"127.0.0.1:"),
            let port = UInt16(line[start.upperBound...].prefix { $0.isNumber })
        else { throw NotReady(talk: talk) }
        return port
    }

    struct NotReady: Error {
        let talk: String
    }

    /// Sends a request on a new connection, and returns the response.
    func answer(to request: String, token: String? = nil) throws -> String {
        try begin(request, token: token)()
    }

    /// Sends a request to the operators' address, and returns the response.
    func metricsAnswer(to request: String) throws -> String {
        try begin(request, at: "metrics")()
    }

    /// Sends a request. The returned function waits for the answer.
    func begin(
        _ request: String, token: String? = nil, headers: [String] = [], body: String = "",
        at field: String = "clients"
    ) throws -> () throws -> String {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        let handle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = try port(of: field).bigEndian
        address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
        let code = unsafe withUnsafePointer(to: &address) { address in
            unsafe address.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
                unsafe connect(descriptor, address, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard code == 0 else { throw NotReady(talk: talk) }
        var lines = ["\(request) HTTP/1.1", "Host: cairn", "Connection: close"] + headers
        if let token { lines.append("Authorization: Bearer \(token)") }
        if !body.isEmpty { lines.append("Content-Length: \(body.utf8.count)") }
        let text = lines.joined(separator: "\r\n") + "\r\n\r\n" + body
        _ = unsafe send(descriptor, text, text.utf8.count, Int32(MSG_NOSIGNAL))
        return { String(decoding: try handle.readToEnd() ?? Data(), as: UTF8.self) }
    }
}

/// Reads a program's log as it comes, on a thread of its own. It copies the log into the folder
/// `TEST_OUTPUT`, which `Tests/run` keeps if a test fails.
private final class LogLines: Sendable {
    private struct State {
        var lines: [String] = []
        var isAtEnd = false
    }

    private let state = Mutex(State())
    private let changed = DispatchSemaphore(value: 0)

    init(of child: Child) {
        let copy = Self.createFile(for: child)
        Thread.detachNewThread { [self] in
            while let line = child.readLine() {
                copy?.write(Data((line + "\n").utf8))
                state.withLock { $0.lines.append(line) }
                changed.signal()
            }
            state.withLock { $0.isAtEnd = true }
            changed.signal()
        }
    }

    private static func createFile(for child: Child) -> FileHandle? {
        guard let folder = ProcessInfo.processInfo.environment["TEST_OUTPUT"] else { return nil }
        let words = (Test.current?.name ?? "node").split { !$0.isLetter && !$0.isNumber }
        let path = "\(folder)/\(words.joined(separator: "-")).\(child.number).log"
        _ = FileManager.default.createFile(atPath: path, contents: nil)
        return FileHandle(forWritingAtPath: path)
    }

    var all: [String] { state.withLock { $0.lines } }
    var isAtEnd: Bool { state.withLock { $0.isAtEnd } }

    /// Waits for a matching line. Returns nil on a timeout, or if the log ends first.
    func first(where matches: (String) -> Bool) -> String? {
        let deadline = DispatchTime.now() + 180
        while true {
            let (line, isAtEnd) = state.withLock { ($0.lines.first(where: matches), $0.isAtEnd) }
            if line != nil || isAtEnd { return line }
            guard changed.wait(timeout: deadline) == .success else { return nil }
        }
    }
}
