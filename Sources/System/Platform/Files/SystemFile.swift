internal import CLinux
internal import Glibc
internal import World

/// An open file of the operating system.
///
/// `Sendable` because the descriptor never changes and the kernel serialises access. The caller
/// owns the buffers for the duration of a call.
final class SystemFile: File {
    /// The most buffers that one system call gathers: the kernel's UIO_MAXIOV.
    private static let bufferCountMax = 1024

    private let descriptor: Int32
    /// The path shown in error messages.
    private let path: String
    private let isDirect: Bool
    /// False on a file system that doesn't count a file's names.
    private let hadLinks: Bool

    /// Takes ownership of the descriptor, even if it throws.
    init(descriptor: Int32, path: String, isDirect: Bool) throws(FileError) {
        self.descriptor = descriptor
        self.path = path
        self.isDirect = isDirect
        let status = Result { () throws(FileError) in try Self.status(descriptor, "open", path) }
        hadLinks = (try? status.get())?.st_nlink != 0
        // Check the file's type, because a folder can be opened for reading as if it were a file.
        guard try status.get().st_mode & S_IFMT != S_IFDIR else {
            throw FileError("open", path, code: EISDIR)
        }
    }

    deinit { Glibc.close(descriptor) }

    func preallocate(byteCount: Int) throws(FileError) {
        checkMayBlock()
        // Preallocate only past the file's end, to keep existing holes: their data was deleted.
        let start = try min(self.byteCount(), byteCount)
        guard start < byteCount else { return }
        let (result, code) = retryingOnEINTR {
            fallocate(descriptor, 0, start, byteCount - start)
        }
        if result == 0 { return }
        guard code == EOPNOTSUPP else { throw FileError("preallocate", path, code: code) }
        // The file system has no `fallocate` (NFSv3, FAT), so reserve the space by appending zeros.
        // Existing holes stay holes.
        try extendWithZeros(to: byteCount)
    }

    /// Extends the file with zeros. Rounds the write's start down and its end up to whole pages, as
    /// direct access requires.
    private func extendWithZeros(to target: Int) throws(FileError) {
        let size = try byteCount()
        guard size < target else { return }
        let pageByteCount = AlignedBuffer.alignment
        var tail = AlignedBuffer(capacity: pageByteCount)
        var offset = size / pageByteCount * pageByteCount
        if offset < size { try read(into: tail, at: offset) }
        let zeros = AlignedBuffer(capacity: 256 * pageByteCount)
        zeros.appendZeros()
        tail.appendZeros()
        while offset < target {
            try write([tail], at: offset)
            offset += tail.byteCount
            tail = zeros
        }
        try truncate(byteCount: target)
    }

    func write(_ buffers: [AlignedBuffer], at offset: Int) throws(FileError) {
        checkMayBlock()
        var cursor = VectoredWriteCursor(buffers)
        var offset = offset
        while !cursor.isAtEnd {
            let (written, code) = unsafe withUnsafeTemporaryAllocation(
                of: iovec.self, capacity: min(buffers.count, Self.bufferCountMax)
            ) { parts in
                let count = unsafe cursor.fill(parts)
                return retryingOnEINTR {
                    unsafe pwritev(descriptor, parts.baseAddress, Int32(count), offset)
                }
            }
            guard written >= 0 else { throw FileError("write", path, code: code) }
            guard written > 0 else { throw FileError("write", path, code: EIO) }
            cursor.advance(by: written)
            offset += written
        }
    }

    func read(into buffer: AlignedBuffer, at offset: Int) throws(FileError) {
        checkMayBlock()
        var offset = offset
        var isAtEnd = false
        while buffer.byteCountFree > 0 && !isAtEnd {
            try buffer.fill { (spare) throws(FileError) in
                let (count, code) = unsafe spare.withUnsafeMutableBytes { bytes in
                    retryingOnEINTR {
                        unsafe pread(descriptor, bytes.baseAddress, bytes.count, offset)
                    }
                }
                guard count >= 0 else { throw FileError("read", path, code: code) }
                offset += count
                // Direct access returns a partial page only at the end of the file, and can't
                // continue from there.
                isAtEnd = count == 0 || isDirect && count % AlignedBuffer.alignment != 0
                return count
            }
        }
    }

    func syncData() throws(FileError) {
        checkMayBlock()
        let (result, code) = retryingOnEINTR { fdatasync(descriptor) }
        guard result == 0 else { throw FileError("sync", path, code: code) }
    }

    func byteCount() throws(FileError) -> Int {
        checkMayBlock()
        return Int(try Self.status(descriptor, "get the size of", path).st_size)
    }

    func checkNotDeleted() throws(FileError) {
        checkMayBlock()
        guard hadLinks, try Self.status(descriptor, "write", path).st_nlink == 0 else { return }
        throw FileError("write", path, code: ENOENT)
    }

    func truncate(byteCount: Int) throws(FileError) {
        checkMayBlock()
        let (result, code) = retryingOnEINTR { ftruncate(descriptor, byteCount) }
        guard result == 0 else { throw FileError("truncate", path, code: code) }
    }

    func punchHole(_ range: Range<Int>) throws(FileError) {
        checkMayBlock()
        guard !range.isEmpty else { return }
        let (result, code) = retryingOnEINTR {
            fallocate(
                descriptor, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, range.lowerBound,
                range.count)
        }
        guard result != 0 else { return }
        guard code == EOPNOTSUPP else { throw FileError("punch a hole into", path, code: code) }
        try writeZeros(range)
    }

    private static func status(_ descriptor: Int32, _ operation: String, _ path: String)
        throws(FileError) -> stat
    {
        var status = stat()
        let (result, code) = retryingOnEINTR { unsafe fstat(descriptor, &status) }
        guard result == 0 else { throw FileError(operation, path, code: code) }
        return status
    }
}

/// The progress of a gathered write. A partial write may end in the middle of a buffer.
private struct VectoredWriteCursor {
    private let buffers: [AlignedBuffer]
    private var index = 0
    /// The bytes already written from the buffer at `index`.
    private var byteCountDone = 0

    init(_ buffers: [AlignedBuffer]) {
        self.buffers = buffers
        skipEmpty()
    }

    var isAtEnd: Bool { index == buffers.count }

    /// Fills `parts` with `iovec`s for the unwritten bytes, as many as fit. Returns the number
    /// used.
    func fill(_ parts: UnsafeMutableBufferPointer<iovec>) -> Int {
        var count = 0
        var skipped = byteCountDone
        for buffer in buffers[index...] {
            guard count < parts.count else { break }
            let bytes = unsafe buffer.storage
            // The pointer stays valid during the write call, because the array retains the buffers.
            unsafe parts[count] = iovec(
                iov_base: UnsafeMutableRawPointer(mutating: bytes.baseAddress! + skipped),
                iov_len: bytes.count - skipped)
            skipped = 0
            count += 1
        }
        return count
    }

    mutating func advance(by byteCount: Int) {
        var rest = byteCount
        while rest > 0 {
            let step = min(rest, buffers[index].byteCount - byteCountDone)
            byteCountDone += step
            rest -= step
            skipEmpty()
        }
    }

    private mutating func skipEmpty() {
        while index < buffers.count && byteCountDone == buffers[index].byteCount {
            index += 1
            byteCountDone = 0
        }
    }
}
