internal import Glibc

/// A failed file operation, with the error number that the calling program gets.
package struct Errno: Error, Equatable, CustomStringConvertible {
    package let code: Int32

    package init(_ code: Int32) { self.code = code }

    /// Any other error counts as an I/O error.
    package init(_ error: any Error) { self = error as? Errno ?? Errno(EIO) }

    package var description: String { unsafe String(cString: strerror(code)) }

    /// Returns the result of a system call, or throws its error.
    @discardableResult
    package static func check<Result: SignedInteger>(_ result: Result) throws -> Result {
        guard result >= 0 else { throw Errno(errno) }
        return result
    }
}
