internal import Descriptors
internal import Glibc

/// A failed file operation, with the error number that the calling program gets.
package struct Errno: SystemCallError, Equatable, CustomStringConvertible {
    package let code: Int32

    package init(_ code: Int32) { self.code = code }

    package init(code: Int32, cannot operation: String) { self.code = code }

    /// Any other error counts as an I/O error.
    package init(_ error: any Error) { self = error as? Errno ?? Errno(EIO) }

    package var description: String { unsafe String(cString: strerror(code)) }
}
