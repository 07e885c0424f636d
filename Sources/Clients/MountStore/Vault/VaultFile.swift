internal import Glibc
internal import Synchronization
internal import Vault

/// The plaintext of an open file, which all its handles share. The calls take the store's lock, and
/// throw `VaultError` if the ciphertext is damaged.
///
/// `@unchecked Sendable`: the monitor protects the counters, and only a writer touches `isNew`.
final class VaultFile: @unchecked Sendable {
    private static let chunk = FileCipher.chunkByteCount
    /// A hole is filled in steps of this size.
    private static let fillByteCount = 1 << 20

    /// The store's lock protects this count.
    var handleCount = 0

    private let store: MountStore
    private let inode: Inode
    private let key: VaultKey
    private let knownCipher = Mutex<FileCipher?>(nil)
    /// Whether the file was just created, and never synced. A power cut then has nothing to destroy.
    private var isNew: Bool

    private let monitor = Monitor()
    private var readerCount = 0
    private var isWriting = false

    init(_ inode: Inode, in store: MountStore, key: VaultKey, isNew: Bool) {
        (self.inode, self.store, self.key, self.isNew) = (inode, store, key, isNew)
    }

    /// A power cut can leave a new file without its header. Cryptomator takes that for empty too.
    static func plaintextByteCount(ofCiphertext byteCount: Int) throws -> Int {
        byteCount == 0 ? 0 : try FileCipher.plaintextByteCount(ofCiphertext: byteCount)
    }

    /// Returns fewer bytes only at the end of the file.
    func read(_ range: Range<Int>, _ handle: OpenFile, _ isAbandoned: () -> Bool) throws
        -> ArraySlice<UInt8>
    {
        try reading { try plaintext(range.clamped(to: 0..<byteCount()), handle, isAbandoned) }
    }

    func write(_ bytes: [UInt8], at offset: Int, _ handle: OpenFile, _ isAbandoned: () -> Bool)
        throws
    {
        try writing {
            // Filling up to a chunk's start leaves the rest of the hole to the write itself.
            try extend(to: offset - offset % Self.chunk, handle, isAbandoned)
            try replace(at: offset, with: bytes, handle, isAbandoned)
        }
    }

    func truncate(to newByteCount: Int, _ handle: OpenFile, _ isAbandoned: () -> Bool) throws {
        try writing {
            guard newByteCount > 0 else { return try reset() }
            guard newByteCount < (try byteCount()) else {
                return try extend(to: newByteCount, handle, isAbandoned)
            }
            let last = newByteCount / Self.chunk
            let tail = try plaintext(last * Self.chunk..<newByteCount, handle, isAbandoned)
            try store.replaceTail(
                handle, with: cipher(handle, isAbandoned).encrypt(Array(tail), firstChunk: last),
                at: FileCipher.offset(ofChunk: last), isAbandoned: isAbandoned)
        }
    }

    /// Keeps a crash from undoing the writes so far. `isSyncing` says that the disk is next.
    func commit(isSyncing: Bool = false) throws {
        try writing {
            if isSyncing { isNew = false }
            try store.commitWrites(to: inode)
        }
    }

    // MARK: Chunks

    private func storedByteCount() throws -> Int {
        try store.locked { try store.data(of: inode).byteCount }
    }

    private func byteCount() throws -> Int {
        try Self.plaintextByteCount(ofCiphertext: storedByteCount())
    }

    private func cipher(_ handle: OpenFile, _ isAbandoned: () -> Bool) throws -> FileCipher {
        if let cipher = knownCipher.withLock({ $0 }) { return cipher }
        let header = try ciphertext(0..<FileCipher.headerByteCount, handle, isAbandoned)
        let cipher = try FileCipher(header: header, key: key)
        knownCipher.withLock { $0 = cipher }
        return cipher
    }

    private func ciphertext(_ range: Range<Int>, _ handle: OpenFile, _ isAbandoned: () -> Bool)
        throws -> [UInt8]
    {
        try unsafe [UInt8](unsafeUninitializedCapacity: range.count) { buffer, count in
            let bytes = unsafe UnsafeMutableRawBufferPointer(
                start: buffer.baseAddress, count: range.count)
            count = try unsafe store.read(
                handle, into: bytes, at: range.lowerBound, isAbandoned: isAbandoned)
        }
    }

    /// The range must lie within the file.
    private func plaintext(_ range: Range<Int>, _ handle: OpenFile, _ isAbandoned: () -> Bool)
        throws -> ArraySlice<UInt8>
    {
        guard !range.isEmpty else { return [] }
        let (first, last) = (range.lowerBound / Self.chunk, (range.upperBound - 1) / Self.chunk)
        let cipher = try cipher(handle, isAbandoned)
        let stored = FileCipher.offset(ofChunk: first)..<FileCipher.offset(ofChunk: last + 1)
        let chunks = try cipher.decrypt(
            ciphertext(stored, handle, isAbandoned)[...], firstChunk: first)
        let bytes = chunks.dropFirst(range.lowerBound % Self.chunk).prefix(range.count)
        guard bytes.count == range.count else { throw VaultError.damaged("the file is truncated") }
        return bytes
    }

    /// Encrypts all chunks anew that the bytes touch. The file must reach the first of them.
    private func replace(
        at offset: Int, with bytes: [UInt8], _ handle: OpenFile, _ isAbandoned: () -> Bool
    ) throws {
        guard !bytes.isEmpty else { return }
        if try storedByteCount() == 0 { try reset() }
        let file = try 0..<byteCount()
        let (first, end) = (offset / Self.chunk, offset + bytes.count)
        let before = first * Self.chunk..<offset
        let after = end..<(end + Self.chunk - 1) / Self.chunk * Self.chunk
        var chunks = try Array(plaintext(before.clamped(to: file), handle, isAbandoned))
        chunks += [UInt8](repeating: 0, count: before.count - chunks.count)
        chunks += bytes
        chunks += try plaintext(after.clamped(to: file), handle, isAbandoned)
        try store.writeUndoably(
            handle, cipher(handle, isAbandoned).encrypt(chunks, firstChunk: first),
            at: FileCipher.offset(ofChunk: first), isDurable: !isNew || !file.isEmpty,
            isAbandoned: isAbandoned)
    }

    /// The format has no holes, so zeros are stored like other bytes.
    private func extend(to newByteCount: Int, _ handle: OpenFile, _ isAbandoned: () -> Bool) throws
    {
        var end = try byteCount()
        guard end < newByteCount else { return }
        guard try newByteCount - end <= store.space().freeByteCount else { throw Errno(ENOSPC) }
        while end < newByteCount {
            if isAbandoned() { throw Errno(EINTR) }
            let count = min(newByteCount - end, Self.fillByteCount - end % Self.chunk)
            try replace(at: end, with: [UInt8](repeating: 0, count: count), handle, isAbandoned)
            end += count
        }
    }

    /// Empties the file, and gives it a new key. So it needn't be fetched, and may be damaged.
    private func reset() throws {
        let cipher = try FileCipher(key: key)
        knownCipher.withLock { $0 = nil }
        try store.replaceContent(of: inode, with: cipher.header, isDurable: !isNew)
    }

    // MARK: Many readers or one writer

    private func reading<Result>(_ body: () throws -> Result) rethrows -> Result {
        monitor.locked {
            while isWriting { monitor.wait(atMost: .seconds(1)) }
            readerCount += 1
        }
        defer {
            monitor.locked {
                readerCount -= 1
                monitor.wakeAll()
            }
        }
        return try body()
    }

    private func writing(_ body: () throws -> Void) rethrows {
        monitor.locked {
            while isWriting { monitor.wait(atMost: .seconds(1)) }
            isWriting = true
            while readerCount > 0 { monitor.wait(atMost: .seconds(1)) }
        }
        defer {
            monitor.locked {
                isWriting = false
                monitor.wakeAll()
            }
        }
        try body()
    }
}
