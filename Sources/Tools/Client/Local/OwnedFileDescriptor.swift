internal import Glibc

/// An open file or folder, closed with the last reference.
final class OwnedFileDescriptor: Sendable {
    private let number: Int32

    /// Takes the result of a system call that returns a descriptor.
    init(_ number: Int32, orCannot operation: String) throws {
        guard number >= 0 else { throw TransferError(cannot: operation) }
        self.number = number
    }

    deinit { close(number) }

    /// Keeps the descriptor open while `body` uses its number.
    func use<Result>(_ body: (Int32) throws -> Result) rethrows -> Result {
        defer { withExtendedLifetime(self) {} }
        return try body(number)
    }

    func status() throws -> FileStatus {
        var status = stat()
        guard use({ unsafe fstat($0, &status) }) == 0 else { throw TransferError(cannot: "read") }
        return FileStatus(status)
    }

    /// Returns fewer bytes only at the end of the file. A pipe is read without an `offset`.
    func read(_ byteCount: Int, at offset: Int?) throws -> [UInt8] {
        try use { number in
            try unsafe [UInt8](unsafeUninitializedCapacity: byteCount) { buffer, count in
                while count < byteCount {
                    let start = unsafe buffer.baseAddress?.advanced(by: count)
                    let result: Int
                    if let offset {
                        result = unsafe pread(number, start, byteCount - count, offset + count)
                    } else {
                        result = unsafe Glibc.read(number, start, byteCount - count)
                    }
                    if result == 0 { break }
                    if result < 0, errno == EINTR { continue }
                    guard result > 0 else { throw TransferError(cannot: "read") }
                    count += result
                }
            }
        }
    }

    func write(_ bytes: [UInt8], at offset: Int) throws {
        var count = 0
        while count < bytes.count {
            let result = use { number in
                unsafe bytes.withUnsafeBytes { buffer in
                    unsafe pwrite(
                        number, buffer.baseAddress?.advanced(by: count), buffer.count - count,
                        offset + count)
                }
            }
            if result < 0, errno == EINTR { continue }
            guard result > 0 else { throw TransferError(cannot: "write") }
            count += result
        }
    }

    func sync() throws {
        // Some file systems can't sync folders, and answer EINVAL.
        guard use({ fsync($0) }) == 0 || errno == EINVAL else {
            throw TransferError(cannot: "sync")
        }
    }
}
