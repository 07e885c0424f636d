internal import Glibc
internal import World

/// The system's message for an error code.
func systemReason(_ code: Int32) -> String {
    unsafe String(cString: strerror(code))
}

extension NetworkError {
    /// Maps an `errno` value to an error that needs no address in its message.
    static func system(_ code: Int32) -> NetworkError {
        switch code {
        case EMFILE, ENFILE: .tooManyOpenFiles
        case ECONNRESET, EPIPE: .reset
        default: .other(code: code, reason: systemReason(code))
        }
    }
}

/// Makes writing to a closed socket an error, instead of a signal that kills the process.
let brokenPipesAreIgnored: Void = {
    signal(SIGPIPE, SIG_IGN)
}()
