internal import Foundation  // For listing a folder.
internal import Glibc

/// The path of a program of this package, which is built into the same folder as this one.
package func builtProgram(_ name: String) -> String {
    var path = [UInt8](repeating: 0, count: 4096)
    let count = unsafe readlink("/proc/self/exe", &path, path.count)
    let own = String(decoding: path[..<max(0, count)], as: UTF8.self)
    return own.prefix(upTo: own.lastIndex(of: "/") ?? own.startIndex) + "/\(name)"
}

/// A program that a test or a benchmark starts, and then waits for or kills.
///
/// `@unchecked Sendable`: one thread reads its lines, and one thread does the rest.
package final class Child: @unchecked Sendable {
    /// The process ID.
    package let number: Int32
    /// The pipe that `readLine` reads; nil if the program writes to files.
    private let pipe: Int32?
    private var unread: [UInt8] = []
    /// The exit code, once the process has exited and its ID may be reused.
    private var code: Int32?

    package struct CannotStart: Error { let path: String, code: Int32 }

    /// The stream that `readLine` reads. The other stream is inherited from this process.
    package enum Stream { case output, errors }

    /// - Parameters:
    ///   - program: the name of a program in this package, or the path of any other program.
    ///   - variables: the program's whole environment; by default, the environment of this process.
    package init(
        _ program: String, _ arguments: [String], variables: [String: String]? = nil,
        reading stream: Stream = .output
    ) throws {
        var ends: [Int32] = [0, 0]
        guard unsafe Glibc.pipe(&ends) == 0 else { throw CannotStart(path: program, code: errno) }
        // Programs that this process starts in other ways must not keep the pipe open.
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        pipe = ends[0]
        defer { close(ends[1]) }
        number = try Self.spawn(
            program, arguments, variables, output: stream == .output ? ends[1] : 1,
            errors: stream == .errors ? ends[1] : 2)
    }

    /// Starts a program that writes to files. Both streams go to `output` if `errors` is nil.
    package init(
        _ program: String, _ arguments: [String], variables: [String: String]? = nil,
        output: String, errors: String? = nil
    ) throws {
        pipe = nil
        let output = try Self.open(output)
        defer { close(output) }
        let errors = try errors.map(Self.open)
        defer { if let errors { close(errors) } }
        number = try Self.spawn(
            program, arguments, variables, output: output, errors: errors ?? output)
    }

    deinit { if let pipe { close(pipe) } }

    private static func open(_ file: String) throws(CannotStart) -> Int32 {
        let descriptor = unsafe Glibc.open(file, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw CannotStart(path: file, code: errno) }
        return descriptor
    }

    private static func spawn(
        _ program: String, _ arguments: [String], _ variables: [String: String]?, output: Int32,
        errors: Int32
    ) throws(CannotStart) -> pid_t {
        let path = program.hasPrefix("/") ? program : builtProgram(program)
        var actions = unsafe posix_spawn_file_actions_t()
        unsafe posix_spawn_file_actions_init(&actions)
        defer { unsafe posix_spawn_file_actions_destroy(&actions) }
        unsafe posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0)
        unsafe posix_spawn_file_actions_adddup2(&actions, output, 1)
        unsafe posix_spawn_file_actions_adddup2(&actions, errors, 2)
        // Close all other descriptors, which would keep another test's pipe open or its port in
        // use.
        let open = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")) ?? []
        for descriptor in 3...(open.compactMap { Int32($0) }.max() ?? 3) + 16 {
            unsafe posix_spawn_file_actions_addclose(&actions, descriptor)
        }
        var words = unsafe ([path] + arguments).map { unsafe strdup($0) } + [nil]
        defer { unsafe words.forEach { unsafe free($0) } }
        let own = ProcessInfo.processInfo.environment
        var environment =
            unsafe (variables ?? own).map { unsafe strdup("\($0.key)=\($0.value)") } + [nil]
        defer { unsafe environment.forEach { unsafe free($0) } }
        var process: pid_t = 0
        let code = unsafe posix_spawn(&process, path, &actions, nil, &words, &environment)
        guard code == 0 else { throw CannotStart(path: path, code: code) }
        return process
    }

    /// The next whole line; nil when the program has ended.
    package func readLine() -> String? {
        guard let pipe else { return nil }
        while true {
            if let end = unread.firstIndex(of: 10) {
                defer { unread.removeFirst(end + 1) }
                return String(decoding: unread[..<end], as: UTF8.self)
            }
            var bytes = [UInt8](repeating: 0, count: 4096)
            let count = unsafe read(pipe, &bytes, bytes.count)
            guard count > 0 else { return nil }
            unread += bytes[..<count]
        }
    }

    /// Waits for the process to exit. A code of 128 or more means that a signal ended it.
    @discardableResult
    package func exitCode() -> Int32 {
        if let code { return code }
        var status: Int32 = 0
        while unsafe waitpid(number, &status, 0) < 0 && errno == EINTR {}
        let code = status & 0x7f == 0 ? status >> 8 & 0xff : 128 + status & 0x7f
        self.code = code
        return code
    }

    package func signal(_ signal: Int32) {
        if code == nil { _ = Glibc.kill(number, signal) }
    }

    /// Waits for the process to exit, and returns the remaining lines.
    @discardableResult
    package func end() -> [String] {
        var lines: [String] = []
        while let line = readLine() { lines.append(line) }
        exitCode()
        return lines
    }

    /// Kills the process, and returns the remaining lines.
    @discardableResult
    package func kill() -> [String] {
        signal(SIGKILL)
        return end()
    }
}
