internal import Glibc

/// A usage error that is detected only when the command runs. Ends the program with `wrongUsage`.
package struct UsageError: Error, CustomStringConvertible {
    package let description: String

    package init(description: String) {
        self.description = description
    }
}

/// The process's interface to users and scripts: arguments, data on standard output, messages on
/// standard error, and an exit code.
package enum Terminal {
    package enum ExitCode: Int32, Sendable {
        case done = 0
        case failed = 1
        /// `EX_USAGE` of sysexits.h. Also used for a wrong configuration, since restarting the
        /// program won't help until that is fixed.
        case wrongUsage = 64
    }

    /// Interprets the command line. Exits after printing help or a usage error.
    package static func start<Action>(_ program: Program<Action>) -> (Action, Settings) {
        switch program.interpret(environment) {
        case .action(let action, let settings):
            hideValues(of: settings.secretFlags)
            for warning in settings.warnings { say("\(settings.command): warning: \(warning)\n") }
            return (action, settings)
        case .answer(let text):
            put(text)
            exit(.done)
        case .refusal(let text):
            say(text)
            exit(.wrongUsage)
        }
    }

    /// Overwrites the values of flags in the process's arguments, which every user of the machine
    /// can read. The values were visible until this call, so environment variables are still safer
    /// for secrets.
    private static func hideValues(of flags: [String]) {
        let arguments = CommandLine.arguments
        for index in arguments.indices.dropFirst() {
            let joined = flags.first { arguments[index].utf8.starts(with: ($0 + "=").utf8) }
            guard joined != nil || flags.contains(arguments[index - 1]),
                let text = unsafe CommandLine.unsafeArgv[index]
            else { continue }
            let start = joined.map { $0.utf8.count + 1 } ?? 0
            unsafe (text + start).update(repeating: 0, count: unsafe strlen(text) - start)
        }
    }

    /// Writes data to standard output. Ends the process if that fails, so that a truncated answer
    /// isn't mistaken for a complete one.
    package static func put(_ text: String) {
        guard let error = write(text, to: STDOUT_FILENO) else { return }
        say("cannot write to standard output: \(error)\n")
        exit(.failed)
    }

    /// Whether standard output is a terminal.
    package static var isInteractive: Bool { isatty(STDOUT_FILENO) == 1 }

    /// Writes a message to standard error. Failures are ignored: there is nowhere to report them.
    package static func say(_ text: String) {
        _ = write(text, to: STDERR_FILENO)
    }

    /// Escapes control characters. Names come from other users, so they must not control the
    /// terminal or forge lines.
    package static func escaped(_ text: String, keepingLines: Bool = false) -> String {
        var result = ""
        for scalar in text.unicodeScalars {
            let properties = scalar.properties
            if scalar == "\n" {
                result += keepingLines ? "\n" : "\\n"
            } else if properties.generalCategory == .control || properties.isBidiControl {
                result += "\\u{\(String(scalar.value, radix: 16))}"
            } else {
                result.unicodeScalars.append(scalar)
            }
        }
        return result
    }

    /// Exits without running C++ destructors, which would free objects that other threads still
    /// use.
    package static func exit(_ code: ExitCode) -> Never {
        fflush(nil)
        _exit(code.rawValue)
    }

    private static var environment: Environment {
        Environment(
            arguments: Array(CommandLine.arguments.dropFirst()), variables: variables,
            width: width(of: STDOUT_FILENO), readFile: contents)
    }

    private static var variables: [String: String] {
        var variables: [String: String] = [:]
        // No other thread runs yet, so the environment can't change during this loop.
        var next = unsafe environ
        while let entry = unsafe next.pointee {
            let text = unsafe String(cString: entry)
            if let equals = text.firstIndex(of: "=") {
                variables[String(text[..<equals])] = String(text[text.index(after: equals)...])
            }
            unsafe next += 1
        }
        return variables
    }

    /// The number of columns of a terminal, or 80 if the file isn't one.
    package static func width(of file: Int32) -> Int {
        var size = winsize()
        guard unsafe ioctl(file, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else {
            return 80
        }
        return Int(size.ws_col)
    }

    private static func contents(
        of path: String, byteCountMax: Int
    ) throws(Refusal) -> [UInt8] {
        let file = unsafe open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { throw Refusal(lastError) }
        defer { close(file) }
        // Read one byte more than the limit, to detect files that are too large.
        var bytes = [UInt8](repeating: 0, count: byteCountMax + 1)
        var count = 0
        while count < bytes.count {
            let got = unsafe bytes.withUnsafeMutableBytes { buffer in
                unsafe read(file, buffer.baseAddress?.advanced(by: count), buffer.count - count)
            }
            if got == 0 { break }
            if got < 0, errno == EINTR { continue }
            guard got > 0 else { throw Refusal(lastError) }
            count += got
        }
        bytes.removeLast(bytes.count - count)
        return bytes
    }

    private static func write(_ text: String, to file: Int32) -> String? {
        let bytes = Array(text.utf8)
        var count = 0
        while count < bytes.count {
            let put = unsafe bytes.withUnsafeBytes { buffer in
                unsafe Glibc.write(
                    file, buffer.baseAddress?.advanced(by: count), buffer.count - count)
            }
            if put < 0, errno == EINTR { continue }
            guard put > 0 else { return lastError }
            count += put
        }
        return nil
    }

    private static var lastError: String {
        unsafe String(cString: strerror(errno))
    }
}
