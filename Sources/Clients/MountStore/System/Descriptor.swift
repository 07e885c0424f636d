internal import CLinux
internal import Descriptors
internal import Glibc

/// An open file or folder on the local disk.
typealias Descriptor = OwnedDescriptor<Errno>

extension Descriptor {
    convenience init(_ path: String, flags: Int32) throws {
        try self.init(unsafe open(path, flags | O_CLOEXEC, 0o600))
    }

    /// Returns the number of bytes written, which is short if the disk is full.
    func writeSome(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws -> Int {
        try call { unsafe pwrite($0, bytes.baseAddress, bytes.count, offset) }
    }

    func sync() throws { try call { fdatasync($0) } }

    /// Frees the disk space of a range, which then reads as zeros.
    func punchHole(_ range: Range<Int>) throws {
        try call {
            fallocate($0, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, range.lowerBound, range.count)
        }
    }
}
