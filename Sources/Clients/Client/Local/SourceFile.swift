internal import Descriptors
internal import Crypto
internal import Glibc
internal import Platform
internal import Vault
internal import World

/// A local file that is open for reading, and detects whether it changes meanwhile.
///
/// Bytes from `read` belong to one state of the file only if `verifyUnchanged` succeeds afterwards.
struct SourceFile: Sendable {
    struct ChangedWhileReading: Error, CustomStringConvertible {
        var description: String {
            "the file changed while it was being read; try again when no program is writing to it"
        }
    }

    /// How long a file must be unmodified before it is read, in nanoseconds. This is far more than
    /// a tick of the kernel's clock, so it also covers short pauses of a program that is still
    /// writing.
    private static let quietPeriod: Int64 = 250_000_000
    /// The quiet period for coarse timestamps, in nanoseconds. FAT's are the coarsest.
    private static let coarseQuietPeriod: Int64 = 2_000_000_000
    private static let bufferByteCount = 1 << 20

    let status: FileStatus
    private let content: Content
    /// If set, reads return the ciphertext for a vault.
    private var cipher: FileCipher?

    private enum Content: Sendable {
        case file(OwnedFileDescriptor)
        /// The content of a symbolic link is its target.
        case link(target: [UInt8])
        /// A temporary file with the ciphertext of a pipe.
        case encryptedSpool(OwnedFileDescriptor)
    }

    /// The number of bytes that `read` offers.
    var byteCount: Int {
        cipher == nil
            ? status.byteCount : FileCipher.ciphertextByteCount(ofPlaintext: status.byteCount)
    }

    /// Opens the file, and waits briefly if it has just been written, because a second write within
    /// the timestamps' granularity wouldn't change its `stat` result. After the wait every write
    /// does, so the uploaded mtime identifies the content that is read.
    init(_ path: LocalPath, isLink: Bool = false, encryptedWith key: VaultKey? = nil) throws {
        cipher = try key.map { try FileCipher(key: $0) }
        if isLink {
            let target = try path.linkTarget()
            guard let status = try path.status(), status.kind == .symbolicLink,
                status.byteCount == target.count
            else { throw ChangedWhileReading() }
            self.status = status
            content = .link(target: target)
            return
        }
        let descriptor = try path.openFile()
        content = .file(descriptor)
        status = try descriptor.status()
        guard status.kind == .file else { throw TransferError("is no longer a regular file") }
        let period = status.changed.isWholeSecond ? Self.coarseQuietPeriod : Self.quietPeriod
        let now = SystemClock.shared.wallTime()
        let age = now.nanosecondsSince1970 - status.changed.nanosecondsSince1970
        if (0..<period).contains(age) { usleep(UInt32((period - age) / 1_000) + 1) }
    }

    /// Copies a pipe to an unnamed temporary file. The upload can then state its checksum and be
    /// retried like any other. With a key, only ciphertext reaches the disk.
    init(spooling stream: OwnedFileDescriptor, encryptedWith key: VaultKey?) throws {
        let cipher = try key.map { try FileCipher(key: $0) }
        let variable = unsafe getenv("TMPDIR").map { unsafe String(cString: $0) } ?? ""
        let folder = variable.isEmpty ? "/var/tmp" : variable
        func explained<Result>(_ body: () throws -> Result) throws -> Result {
            do { return try body() } catch {
                throw TransferError(
                    "temporary file in \(folder): \(error); TMPDIR selects another folder")
            }
        }
        var template = Array((folder + "/cairn-XXXXXX").utf8CString)
        let file = try explained {
            try OwnedFileDescriptor(unsafe mkstemp(&template), orCannot: "create")
        }
        _ = unsafe unlink(template)
        var offset = 0
        try explained { try file.write(cipher?.header ?? [], at: 0) }
        while true {
            let bytes = try stream.read(Self.bufferByteCount, at: nil)
            let chunk = offset / FileCipher.chunkByteCount
            let stored = try cipher?.encrypt(bytes, firstChunk: chunk) ?? bytes
            let position = cipher == nil ? offset : FileCipher.offset(ofChunk: chunk)
            try explained { try file.write(stored, at: position) }
            offset += bytes.count
            if bytes.count < Self.bufferByteCount { break }
        }
        var status = try file.status()
        status.byteCount = offset
        self.status = status
        self.cipher = cipher
        content = cipher == nil ? .file(file) : .encryptedSpool(file)
    }

    func read(_ range: Range<Int>) throws -> [UInt8] {
        if case .encryptedSpool = content { return try readContent(range) }
        return try cipher?.ciphertext(in: range, ofPlaintext: status.byteCount, read: readContent)
            ?? readContent(range)
    }

    private func readContent(_ range: Range<Int>) throws -> [UInt8] {
        switch content {
        case .link(let target): return Array(target[range])
        case .file(let descriptor), .encryptedSpool(let descriptor):
            let bytes = try descriptor.read(range.count, at: range.lowerBound)
            guard bytes.count == range.count else { throw ChangedWhileReading() }
            return bytes
        }
    }

    func verifyUnchanged() throws {
        guard case .file(let descriptor) = content else { return }
        // Files in /proc are longer than `stat` reports.
        let rest = try descriptor.read(1, at: status.byteCount)
        guard rest.isEmpty, try descriptor.status() == status else { throw ChangedWhileReading() }
    }

    /// Reads the whole file. Throws if the file changed during the read.
    func readAll() throws -> [UInt8] {
        let bytes = try read(0..<byteCount)
        try verifyUnchanged()
        return bytes
    }

    /// Returns the file's SHA-256. Throws if the file changed during the read.
    func checksum() throws -> Digest {
        var hasher = SHA256()
        for range in ranges(of: Self.bufferByteCount) { hasher.update(array: try read(range)) }
        try verifyUnchanged()
        return hasher.finish()
    }

    /// Cuts the file into consecutive ranges.
    func ranges(of byteCount: Int) -> [Range<Int>] {
        stride(from: 0, to: self.byteCount, by: byteCount).map {
            $0..<min($0 + byteCount, self.byteCount)
        }
    }
}

extension SHA256 {
    mutating func update(array: [UInt8]) { unsafe update(array.span.bytes) }

    mutating func update(slice: ArraySlice<UInt8>) { unsafe update(slice.span.bytes) }

    static func digest(slice: ArraySlice<UInt8>) -> Digest { unsafe digest(of: slice.span.bytes) }

    static func digest(array: [UInt8]) -> Digest { unsafe digest(of: array.span.bytes) }
}
