internal import Glibc

/// A failure of a sync command. The message says what to do.
package struct SyncClientError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }

    /// The failure of the last system call.
    init(code: Int32 = errno, cannot operation: @autoclosure () -> String) {
        description = "cannot \(operation()): \(unsafe String(cString: strerror(code)))"
    }
}
