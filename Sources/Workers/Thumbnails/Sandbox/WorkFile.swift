internal import CSandbox
internal import Glibc

/// A file without a name. It disappears with its last reference, and so also in a crash.
final class WorkFile: Sendable {
    let descriptor: Int32

    /// Takes the result of a call that has opened a descriptor.
    init(_ descriptor: Int32) throws(SandboxFailure) {
        guard descriptor >= 0 else { throw SandboxFailure("open a work file") }
        self.descriptor = descriptor
    }

    deinit { close(descriptor) }

    static func inMemory() throws(SandboxFailure) -> WorkFile { try WorkFile(make_memory_file()) }

    var byteCount: Int {
        var status = stat()
        return unsafe fstat(descriptor, &status) == 0 ? Int(status.st_size) : 0
    }

    /// Makes the file read-only for programs, and returns a descriptor that can only read it.
    func reader() throws(SandboxFailure) -> WorkFile {
        guard fchmod(descriptor, 0o400) == 0 else { throw SandboxFailure("protect a work file") }
        return try WorkFile(unsafe open("/proc/self/fd/\(descriptor)", O_RDONLY | O_CLOEXEC))
    }

    /// Reads the beginning of the file.
    func bytes(countMax: Int) throws(SandboxFailure) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: min(byteCount, countMax))
        guard unsafe pread(descriptor, &bytes, bytes.count, 0) == bytes.count else {
            throw SandboxFailure("read a work file")
        }
        return bytes
    }

    func write(_ bytes: RawSpan, at offset: Int) throws(SandboxFailure) {
        var done = 0
        while done < bytes.byteCount {
            let count = unsafe bytes.extracting(done...).withUnsafeBytes {
                unsafe pwrite(descriptor, $0.baseAddress, $0.count, offset + done)
            }
            guard count > 0 else { throw SandboxFailure("write a work file") }
            done += count
        }
    }
}
