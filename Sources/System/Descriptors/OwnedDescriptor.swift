internal import Glibc

/// An error that describes a failed system call.
package protocol SystemCallError: Error {
    /// `code` is the value of `errno`, and `operation` is a verb such as "read".
    init(code: Int32, cannot operation: String)
}

/// An open file or folder, closed with the last reference. Its calls block, and throw the error
/// type of the module that uses it.
package final class OwnedDescriptor<Failure: SystemCallError>: Sendable {
    private let number: Int32

    /// Takes the result of a system call that returns a descriptor.
    package init(_ number: Int32, orCannot operation: String = "open") throws(Failure) {
        guard number >= 0 else { throw Failure(code: errno, cannot: operation) }
        self.number = number
    }

    deinit { close(number) }

    /// Keeps the descriptor open while `body` uses its number.
    package func use<Result>(_ body: (Int32) throws -> Result) rethrows -> Result {
        defer { withExtendedLifetime(self) {} }
        return try body(number)
    }

    /// Runs a system call that returns a negative number on failure, and repeats it after a signal.
    @discardableResult
    package func call<Result: BinaryInteger>(
        orCannot operation: String = "access", _ body: (Int32) -> Result
    ) throws(Failure) -> Result {
        while true {
            let result = use(body)
            if result >= 0 { return result }
            let code = errno
            guard code == EINTR else { throw Failure(code: code, cannot: operation) }
        }
    }

    /// Returns the number of bytes read, which is short only at the end of the file. A pipe is read
    /// without an `offset`.
    package func read(
        into buffer: UnsafeMutableRawBufferPointer, at offset: Int?
    ) throws(Failure) -> Int {
        guard let start = buffer.baseAddress else { return 0 }
        var done = 0
        while done < buffer.count {
            let count = try call(orCannot: "read") { number in
                if let offset {
                    unsafe pread(number, start + done, buffer.count - done, offset + done)
                } else {
                    unsafe Glibc.read(number, start + done, buffer.count - done)
                }
            }
            if count == 0 { break }
            done += count
        }
        return done
    }

    /// Returns fewer bytes only at the end of the file. A pipe is read without an `offset`.
    package func read(_ byteCount: Int, at offset: Int?) throws(Failure) -> [UInt8] {
        var failure: Failure?
        let bytes = unsafe [UInt8](unsafeUninitializedCapacity: byteCount) { buffer, count in
            let wanted = unsafe UnsafeMutableRawBufferPointer(
                start: buffer.baseAddress, count: byteCount)
            do throws(Failure) { count = try unsafe read(into: wanted, at: offset) } catch {
                failure = error
            }
        }
        if let failure { throw failure }
        return bytes
    }

    package func write(_ bytes: [UInt8], at offset: Int) throws(Failure) {
        var done = 0
        while done < bytes.count {
            let count = try call(orCannot: "write") { number in
                unsafe bytes[done...].withUnsafeBytes {
                    unsafe pwrite(number, $0.baseAddress, $0.count, offset + done)
                }
            }
            guard count > 0 else { throw Failure(code: EIO, cannot: "write") }
            done += count
        }
    }

    package func truncate(to byteCount: Int) throws(Failure) {
        try call(orCannot: "truncate") { ftruncate($0, byteCount) }
    }
}
