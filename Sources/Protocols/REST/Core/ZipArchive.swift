internal import Coding
internal import World

/// Writes a zip archive as a stream (APPNOTE 6.3.10). Files are stored as they are, since most are compressed
/// already. All sizes have 64 bits, so that nothing is too large.
struct ZipArchive {
    /// Describes a file or folder. The archive doesn't keep headers, since paths can be long. It asks
    /// for them again by their `id` when it writes the central directory.
    struct Header {
        fileprivate let id: Int
        fileprivate let name: [UInt8]
        fileprivate let time: (date: UInt16, time: UInt16)
        fileprivate let preciseTimes: [UInt8]
        /// The file type and the permission bits, as in `st_mode`.
        fileprivate let mode: UInt32
        fileprivate let isFolder: Bool

        /// `path` is separated by slashes, and shorter than 65,535 bytes. The content of a symbolic
        /// link is its target.
        init(
            id: Int, path: String, modified: WallTime, permissions: UInt32?, isFolder: Bool,
            isSymlink: Bool
        ) {
            // Windows takes a backslash for a separator, and `C:` for a drive. Control characters
            // would reach the terminal of the user who unpacks the archive.
            let bytes = path.utf8.enumerated().map { index, byte in
                let isUnsafe =
                    byte == UInt8(ascii: "\\") || byte < 0x20 || byte == 0x7F
                    || index == 1 && byte == UInt8(ascii: ":")
                return isUnsafe ? UInt8(ascii: "_") : byte
            }
            self.id = id
            name = bytes + (isFolder ? [UInt8(ascii: "/")] : [])
            time = ZipArchive.time(modified)
            preciseTimes = ZipArchive.preciseTimes(modified)
            mode =
                isSymlink
                ? 0o120777
                : isFolder ? 0o040000 | (permissions ?? 0o755) : 0o100000 | (permissions ?? 0o644)
            self.isFolder = isFolder
        }
    }

    private struct Entry {
        let id: Int
        let start: UInt64
        var checksum: UInt32 = 0
        var byteCount: UInt64 = 0
    }

    private static let version: UInt16 = 45
    /// These flags say that the checksum follows the content, and that names are in UTF-8.
    private static let flags: UInt16 = 0x0808

    private var entries: [Entry] = []
    private var offset: UInt64 = 0
    /// The number of entries written to the central directory so far.
    private var listedCount = 0
    private var directoryByteCount: UInt64 = 0

    /// Returns the header that precedes a file's content.
    mutating func begin(_ header: Header) -> [UInt8] {
        let (name, isFolder) = (header.name, header.isFolder)
        entries.append(Entry(id: header.id, start: offset))
        var bytes: [UInt8] = []
        bytes.append(0x0403_4b50 as UInt32)
        bytes.append(Self.version)
        bytes.append(isFolder ? 0x0800 : Self.flags)
        bytes.append(0 as UInt16)
        bytes.append(header.time.time)
        bytes.append(header.time.date)
        bytes.append(0 as UInt32)
        bytes.append(isFolder ? 0 : .max as UInt32)
        bytes.append(isFolder ? 0 : .max as UInt32)
        bytes.append(UInt16(name.count))
        bytes.append(UInt16((isFolder ? 0 : 20) + header.preciseTimes.count))
        bytes += name
        if !isFolder { bytes.append64([0, 0]) }
        bytes += header.preciseTimes
        offset += UInt64(bytes.count)
        return bytes
    }

    /// Returns the data descriptor that follows a file's content.
    mutating func end(_ checksum: UInt32, byteCount: UInt64) -> [UInt8] {
        entries[entries.count - 1].checksum = checksum
        entries[entries.count - 1].byteCount = byteCount
        var bytes: [UInt8] = []
        bytes.append(0x0807_4b50 as UInt32)
        bytes.append(checksum)
        bytes.append(byteCount)
        bytes.append(byteCount)
        offset += byteCount + UInt64(bytes.count)
        return bytes
    }

    /// Returns all bytes of a short text file.
    mutating func add(_ header: Header, text: String) -> [UInt8] {
        let bytes = Array(text.utf8)
        var checksum = CRC32()
        unsafe checksum.update(bytes.span.bytes)
        return begin(header) + bytes + end(checksum.value, byteCount: UInt64(bytes.count))
    }

    /// Returns the next part of the central directory, or nil after the last.
    mutating func nextDirectoryPart(_ header: (_ id: Int) throws -> Header) rethrows -> [UInt8]? {
        var bytes: [UInt8] = []
        while listedCount < entries.count, bytes.count < 32 << 10 {
            let entry = entries[listedCount]
            let header = try header(entry.id)
            listedCount += 1
            bytes.append(0x0201_4b50 as UInt32)
            bytes.append(Self.version | 3 << 8)  // made on Unix, for the mode below
            bytes.append(Self.version)
            bytes.append(header.isFolder ? 0x0800 : Self.flags)
            bytes.append(0 as UInt16)
            bytes.append(header.time.time)
            bytes.append(header.time.date)
            bytes.append(entry.checksum)
            bytes.append(.max as UInt32)
            bytes.append(.max as UInt32)
            bytes.append(UInt16(header.name.count))
            bytes.append(UInt16(28 + header.preciseTimes.count))
            bytes.append(0 as UInt16)
            bytes.append(0 as UInt16)
            bytes.append(0 as UInt16)
            bytes.append(header.mode << 16)
            bytes.append(.max as UInt32)
            bytes += header.name
            bytes.append64([entry.byteCount, entry.byteCount, entry.start])
            bytes += header.preciseTimes
        }
        directoryByteCount += UInt64(bytes.count)
        return bytes.isEmpty ? nil : bytes
    }

    /// Returns the records that follow the central directory, and end the archive.
    func finish() -> [UInt8] {
        var bytes: [UInt8] = []
        let (start, byteCount, count) = (offset, directoryByteCount, UInt64(entries.count))
        bytes.append(0x0606_4b50 as UInt32)
        bytes.append(44 as UInt64)
        bytes.append(Self.version)
        bytes.append(Self.version)
        bytes.append(0 as UInt32)
        bytes.append(0 as UInt32)
        for number in [count, count, byteCount, start] { bytes.append(number) }
        bytes.append(0x0706_4b50 as UInt32)
        bytes.append(0 as UInt32)
        bytes.append(start + byteCount)
        bytes.append(1 as UInt32)
        bytes.append(0x0605_4b50 as UInt32)
        bytes.append(0 as UInt32)
        bytes.append(.max as UInt16)
        bytes.append(.max as UInt16)
        bytes.append(.max as UInt32)
        bytes.append(.max as UInt32)
        bytes.append(0 as UInt16)
        return bytes
    }

    /// The extra fields with a modification time: Info-ZIP's in seconds, which `unzip` reads, and
    /// the NTFS field in steps of 100 ns, which is the finest that the format has.
    private static func preciseTimes(_ time: WallTime) -> [UInt8] {
        let nanoseconds = time.stored
        var bytes: [UInt8] = []
        if let seconds = Int32(exactly: nanoseconds / 1_000_000_000) {
            bytes += [0x55, 0x54, 5, 0, 1]
            bytes.append(seconds)
        }
        bytes += [0x0a, 0, 32, 0, 0, 0, 0, 0, 1, 0, 24, 0]
        let ticksSince1601 = nanoseconds / 100 + 116_444_736_000_000_000
        for _ in 0..<3 { bytes.append(ticksSince1601) }
        return bytes
    }

    /// Converts a time to the MS-DOS format, in UTC.
    private static func time(_ time: WallTime) -> (UInt16, UInt16) {
        let parts = time.text.split { !$0.isNumber }.compactMap { UInt16($0) }
        guard parts.count >= 6, parts[0] >= 1980, parts[0] <= 2107 else { return (0x21, 0) }
        return (
            (parts[0] - 1980) << 9 | parts[1] << 5 | parts[2],
            parts[3] << 11 | parts[4] << 5 | parts[5] / 2
        )
    }
}

extension [UInt8] {
    /// Appends a number in little-endian order.
    fileprivate mutating func append(_ number: some FixedWidthInteger) {
        for shift in stride(from: 0, to: number.bitWidth, by: 8) {
            append(UInt8(truncatingIfNeeded: number >> shift))
        }
    }

    /// Appends the ZIP64 extra field.
    fileprivate mutating func append64(_ numbers: [UInt64]) {
        append(1 as UInt16)
        append(UInt16(8 * numbers.count))
        for number in numbers { append(number) }
    }
}
