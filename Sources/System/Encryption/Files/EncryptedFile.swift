internal import World

/// An open file of an `EncryptedFileSystem`.
///
/// Invariants:
/// 1. The header is durable before the file grows beyond it, and never changes while there is
///    content. So a crash can't leave content without its salt. The same holds for a spare header.
/// 2. Content is written with XTS, in whole sectors. A sector decrypts without its neighbours, and
///    unchanged bytes stay the same. So a torn write damages nothing that it didn't cover.
/// 3. The stored size alone gives the content's size, and always includes the whole last sector. So
///    it doesn't matter whether a crash keeps a new size, a new last sector, or both.
///
/// `@unchecked Sendable`: a file must not be used concurrently.
final class EncryptedFile: File, @unchecked Sendable {
    enum Content {
        case empty
        case encrypted(FileCipher)
        case plain
        case damaged
    }

    private static let page = FileCipher.pageByteCount
    private static let sector = FileCipher.sectorByteCount
    /// A larger write is split, which bounds the memory for its ciphertext.
    private static let writeByteCountMax = 2 << 20
    private static let pool = BufferPool(byteCountMax: 32 << 20)

    let stored: any File
    private let path: String
    private let files: EncryptedFileSystem
    /// Nil while the file is empty or its header can't be read, because both may change.
    private var known: Content?
    private var isHeaderDurable = false

    init(_ path: String, _ mode: OpenMode, in files: EncryptedFileSystem) throws(FileError) {
        stored = try files.base.open(path, mode)
        self.path = path
        self.files = files
        // Users expect a bad sector to fail a read, and not the opening.
        do { _ = try content() } catch {
            guard error.kind == .inputOutput || error.kind == .corrupt else { throw error }
        }
    }

    // MARK: Header

    func content() throws(FileError) -> Content {
        if let known { return known }
        let byteCount = try stored.byteCount()
        guard byteCount > 0 else { return .empty }
        let own = Result<FileHeader.Finding, FileError> { () throws(FileError) in
            let block = AlignedBuffer(capacity: FileHeader.byteCount)
            try stored.read(into: block, at: 0)
            return FileHeader.examine(
                block, fileByteCount: byteCount, keys: files.keys,
                mayBePlain: files.mayBePlain(path))
        }
        let content: Content
        switch try files.reconcile(own, withSpareOf: path) {
        case .empty: return .empty
        case .plain: content = .plain
        case .damaged: content = .damaged
        case .header(let header):
            content = .encrypted(FileCipher(header, files.keys[header.keyID]!))
        case .unknownKey(let id):
            throw error(
                .unknownKey, "open",
                "its data key \(id) is not in the keyring; restore the keyring that belongs to it")
        case .unknownFormat:
            throw error(.unsupported, "open", "a newer cairn has encrypted it; use that version")
        }
        (known, isHeaderDurable) = (content, byteCount > FileHeader.byteCount)
        return content
    }

    /// Returns the cipher for new content, once the header is durable (invariant 1).
    private func prepareToWrite() throws(FileError) -> FileCipher {
        let cipher: FileCipher
        switch try content() {
        case .empty:
            let key = files.keys.current
            cipher = FileCipher(FileHeader(mode: .xts, keyID: key.id, random: files.random), key)
        case .encrypted(let found) where found.header.mode == .xts:
            // A killed process may have written the header without syncing it.
            if isHeaderDurable { return found }
            cipher = found
        case .encrypted, .plain:
            throw error(.unsupported, "write", "it is plain, or it belongs to RocksDB")
        case .damaged: throw damage("write")
        }
        try stored.write([cipher.header.block], at: 0)
        try stored.syncData()
        try files.writeSpare(cipher.header, of: path)
        (known, isHeaderDurable) = (.encrypted(cipher), true)
        return cipher
    }

    private func error(_ kind: FileError.Kind, _ operation: String, _ reason: String) -> FileError {
        FileError(kind: kind, operation: operation, path: path, reason: reason)
    }

    func damage(_ operation: String) -> FileError {
        error(.corrupt, operation, "its encryption header is damaged or missing")
    }

    // MARK: Size

    /// With XTS, a partial last sector is stored whole, followed by as many bytes as it uses
    /// (invariant 3).
    private static func storedByteCount(_ byteCount: Int, _ mode: CipherMode) -> Int {
        FileHeader.byteCount + byteCount + (mode == .xts && byteCount % sector != 0 ? sector : 0)
    }

    private func byteCount(_ mode: CipherMode) throws(FileError) -> Int {
        let count = try stored.byteCount() - FileHeader.byteCount
        return max(0, mode == .xts && count % Self.sector != 0 ? count - Self.sector : count)
    }

    func byteCount() throws(FileError) -> Int {
        // A bad sector in the header must not fail this call. Whole sectors have the same size in
        // both modes.
        if known == nil, !files.mayBePlain(path) {
            let count = try stored.byteCount() - FileHeader.byteCount
            if count > 0, count % Self.sector == 0 { return count }
        }
        return switch try content() {
        case .empty: 0
        case .plain: try stored.byteCount()
        case .encrypted(let cipher): try byteCount(cipher.header.mode)
        // The size is at least 1, so that the file can't pass for an empty one.
        case .damaged: max(1, try byteCount(.xts))
        }
    }

    func preallocate(byteCount: Int) throws(FileError) {
        guard try byteCount > self.byteCount() else { return }
        try padLastSector(toward: byteCount, prepareToWrite())
        try stored.preallocate(byteCount: Self.storedByteCount(byteCount, .xts))
    }

    func truncate(byteCount: Int) throws(FileError) {
        if try byteCount > self.byteCount() {
            try padLastSector(toward: byteCount, prepareToWrite())
        }
        switch try content() {
        case .empty: return
        case .encrypted(let cipher) where byteCount > 0 || cipher.header.mode == .xts:
            try stored.truncate(byteCount: Self.storedByteCount(byteCount, cipher.header.mode))
        case .plain where byteCount > 0: try stored.truncate(byteCount: byteCount)
        case .damaged where byteCount > 0:
            try stored.truncate(byteCount: Self.storedByteCount(byteCount, .xts))
        case .encrypted, .plain, .damaged:
            // The old content must be durably gone before the file gets another header.
            try stored.truncate(byteCount: 0)
            known = nil
            try stored.syncData()
        }
    }

    /// Prepares for a gap between the end of the content and `offset`. The gap must read as zeros,
    /// but truncation or a crash may have left old bytes in and after the last sector.
    private func padLastSector(toward offset: Int, _ cipher: FileCipher) throws(FileError) {
        let size = try byteCount(.xts)
        let end = min(offset, size.rounded(upTo: Self.sector))
        guard size < end else { return }
        let zeros = Self.scratch(end - size)
        zeros.appendZeros(byteCount: end - size)
        try write([zeros], at: size)
    }

    func punchHole(_ range: Range<Int>) throws(FileError) {
        switch try content() {
        case .empty: return
        case .plain: try stored.punchHole(range)
        case .encrypted, .damaged:
            let shift = FileHeader.byteCount
            try stored.punchHole(range.lowerBound + shift..<range.upperBound + shift)
        }
    }

    func syncData() throws(FileError) { try stored.syncData() }

    func checkNotDeleted() throws(FileError) { try stored.checkNotDeleted() }

    // MARK: Reading

    func read(into buffer: AlignedBuffer, at offset: Int) throws(FileError) {
        switch try content() {
        case .empty: return
        case .plain: try stored.read(into: buffer, at: offset)
        case .damaged: throw damage("read")
        case .encrypted(let cipher):
            let size = try byteCount(cipher.header.mode)
            guard offset < size else { return }
            let end = offset + buffer.byteCountFree
            guard offset % Self.page == 0, end % Self.sector == 0,
                end <= size || size % Self.sector == 0
            else { return try append(offset..<end, to: buffer, size: size, cipher) }
            let first = buffer.byteCount
            // A read that fails may have filled a part of the buffer.
            defer { cipher.decrypt(buffer, from: first, at: offset) }
            try stored.read(into: buffer, at: FileHeader.byteCount + offset)
        }
    }

    /// Appends the part of any range that lies within the content.
    private func append(
        _ range: Range<Int>, to buffer: AlignedBuffer, size: Int, _ cipher: FileCipher
    ) throws(FileError) {
        let range = range.clamped(to: 0..<size)
        guard !range.isEmpty else { return }
        let start = range.lowerBound.rounded(downTo: Self.page)
        let count = range.upperBound.rounded(upTo: Self.page) - start
        let pages = Self.scratch(count)
        try pages.withCapacityLimit(count) { () throws(FileError) in
            try stored.read(into: pages, at: FileHeader.byteCount + start)
        }
        cipher.decrypt(pages, from: 0, at: start)
        pages.withBytes {
            _ = buffer.append(
                $0.extracting(first: range.upperBound - start)
                    .extracting(droppingFirst: range.lowerBound - start))
        }
    }

    // MARK: Writing

    func write(_ buffers: [AlignedBuffer], at offset: Int) throws(FileError) {
        let end = buffers.reduce(offset) { $0 + $1.byteCount }
        guard end > offset else { return }
        // Overwriting a whole file repairs it, as it does on a disk with a bad sector.
        if offset == 0, case .damaged = try content(), try end >= byteCount() {
            try truncate(byteCount: 0)
        }
        let cipher = try prepareToWrite()
        var size = try byteCount(.xts)
        if offset > size, size % Self.sector != 0 {
            try padLastSector(toward: offset, cipher)
            size = try byteCount(.xts)
        }
        if offset % Self.page == 0, buffers.allSatisfy({ $0.byteCount % Self.page == 0 }) {
            try writePages(buffers, offset..<end, cipher)
        } else {
            try writeSectors(buffers, offset..<end, size: size, cipher)
        }
        // Filling the last sector makes the stored file shorter.
        let storedByteCount = Self.storedByteCount(end, .xts)
        if end > size, storedByteCount < Self.storedByteCount(size, .xts) {
            try stored.truncate(byteCount: storedByteCount)
        }
    }

    private func writePages(
        _ buffers: [AlignedBuffer], _ range: Range<Int>, _ cipher: FileCipher
    ) throws(FileError) {
        let ciphertext = Self.scratch(min(range.count, Self.writeByteCountMax))
        var offset = range.lowerBound
        for buffer in buffers {
            var done = 0
            while done < buffer.byteCount {
                let count = min(buffer.byteCount - done, ciphertext.byteCountFree)
                buffer.withBytes {
                    cipher.encrypt($0.extracting(done..<done + count), at: offset, into: ciphertext)
                }
                done += count
                offset += count
                guard ciphertext.byteCountFree == 0 || offset == range.upperBound else { continue }
                try stored.write(
                    [ciphertext], at: FileHeader.byteCount + offset - ciphertext.byteCount)
                ciphertext.removeAll()
            }
        }
    }

    /// Extends a write to the start of its first page and the end of its last sector (invariant 2).
    private func writeSectors(
        _ buffers: [AlignedBuffer], _ range: Range<Int>, size: Int, _ cipher: FileCipher
    ) throws(FileError) {
        let start = range.lowerBound.rounded(downTo: Self.page)
        let end = range.upperBound.rounded(upTo: Self.sector)
        let content = Self.scratch(end - start)
        try append(start..<range.lowerBound, to: content, size: size, cipher)
        content.appendZeros(byteCount: range.lowerBound - start - content.byteCount)
        for buffer in buffers { buffer.withBytes { _ = content.append($0) } }
        try append(range.upperBound..<end, to: content, size: size, cipher)
        content.appendZeros(byteCount: end - start - content.byteCount)

        let ciphertext = Self.scratch(end - start + Self.sector)
        content.withBytes { cipher.encrypt($0, at: start, into: ciphertext) }
        if range.upperBound > size {
            ciphertext.appendZeros(byteCount: range.upperBound % Self.sector)
        }
        try stored.write([ciphertext], at: FileHeader.byteCount + start)
    }

    private static func scratch(_ byteCount: Int) -> AlignedBuffer {
        pool.buffer(capacity: byteCount) ?? AlignedBuffer(capacity: byteCount.rounded(upTo: page))
    }
}
