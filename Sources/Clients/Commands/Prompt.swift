internal import CommandLine
internal import Glibc

/// Reads answers from the terminal. Without a terminal, `advice` is the error message.
enum Prompt {
    static var isAvailable: Bool { isatty(STDIN_FILENO) == 1 }

    static func line(_ question: String, orElse advice: String) throws -> String {
        guard isAvailable else { throw UsageError(description: advice) }
        Terminal.say(question)
        guard let line = readLine(), !line.isEmpty else {
            throw UsageError(description: "nothing was entered")
        }
        return line
    }

    /// Reads a line without echoing it.
    static func secret(_ question: String, orElse advice: String) throws -> String {
        var old = termios()
        guard unsafe tcgetattr(STDIN_FILENO, &old) == 0 else {
            return try line(question, orElse: advice)
        }
        var new = old
        new.c_lflag &= ~tcflag_t(ECHO)
        unsafe tcsetattr(STDIN_FILENO, TCSAFLUSH, &new)
        defer {
            unsafe tcsetattr(STDIN_FILENO, TCSAFLUSH, &old)
            Terminal.say("\n")
        }
        return try line(question, orElse: advice)
    }
}
