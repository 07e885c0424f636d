internal import CLinux
internal import Glibc

/// An open file or folder on the local disk. It is closed when it is released.
final class Descriptor: Sendable {
    let number: Int32

    init(_ path: String, flags: Int32) throws {
        number = try Errno.check(unsafe open(path, flags | O_CLOEXEC, 0o600))
    }

    deinit { close(number) }

    /// Returns the number of bytes read, which is short only at the end of the file.
    func read(into buffer: UnsafeMutableRawBufferPointer, at offset: Int) throws -> Int {
        guard let start = buffer.baseAddress else { return 0 }
        var done = 0
        while done < buffer.count {
            let count = try Errno.check(
                unsafe pread(number, start + done, buffer.count - done, offset + done))
            if count == 0 { break }
            done += count
        }
        return done
    }

    /// Returns the number of bytes written, which is short if the disk is full.
    func writeSome(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws -> Int {
        try Errno.check(unsafe pwrite(number, bytes.baseAddress, bytes.count, offset))
    }

    func write(_ bytes: [UInt8], at offset: Int) throws {
        var done = 0
        while done < bytes.count {
            done += try unsafe bytes[done...].withUnsafeBytes {
                try unsafe writeSome($0, at: offset + done)
            }
        }
    }

    func truncate(to byteCount: Int) throws { try Errno.check(ftruncate(number, byteCount)) }

    func sync() throws { try Errno.check(fdatasync(number)) }

    /// Frees the disk space of a range, which then reads as zeros.
    func punchHole(_ range: Range<Int>) throws {
        try Errno.check(
            fallocate(
                number, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, range.lowerBound, range.count))
    }
}
