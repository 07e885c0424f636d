internal import Coding
internal import World

/// Writes a zip archive as a stream (APPNOTE 6.3.10). Files are stored as they are, since most are compressed
/// already. All sizes have 64 bits, so that nothing is too large.
struct ZipArchive {
    private struct Entry {
        let name: [UInt8]
        let time: (date: UInt16, time: UInt16)
        let start: UInt64
        let isFolder: Bool
        var checksum: UInt32 = 0
        var byteCount: UInt64 = 0
    }

    private static let version: UInt16 = 45
    /// These flags say that the checksum follows the content, and that names are in UTF-8.
    private static let flags: UInt16 = 0x0808

    private var entries: [Entry] = []
    private var offset: UInt64 = 0

    /// Returns the header that precedes a file's content. `path` is separated by slashes.
    mutating func begin(_ path: String, modified: UInt64, isFolder: Bool = false) -> [UInt8] {
        // Windows treats backslashes as path separators.
        let name = Array((path.replacing("\\", with: "_") + (isFolder ? "/" : "")).utf8)
        let entry = Entry(
            name: name, time: Self.time(modified), start: offset, isFolder: isFolder)
        entries.append(entry)
        var bytes: [UInt8] = []
        bytes.append(0x0403_4b50 as UInt32)
        bytes.append(Self.version)
        bytes.append(isFolder ? 0x0800 : Self.flags)
        bytes.append(0 as UInt16)
        bytes.append(entry.time.time)
        bytes.append(entry.time.date)
        bytes.append(0 as UInt32)
        bytes.append(isFolder ? 0 : .max as UInt32)
        bytes.append(isFolder ? 0 : .max as UInt32)
        bytes.append(UInt16(name.count))
        bytes.append(isFolder ? 0 : 20 as UInt16)
        bytes += name
        if !isFolder { bytes.append64([0, 0]) }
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

    /// Returns the central directory, which ends the archive.
    func finish() -> [UInt8] {
        var bytes: [UInt8] = []
        for entry in entries {
            bytes.append(0x0201_4b50 as UInt32)
            bytes.append(Self.version | 3 << 8)  // made on Unix, for the mode below
            bytes.append(Self.version)
            bytes.append(entry.isFolder ? 0x0800 : Self.flags)
            bytes.append(0 as UInt16)
            bytes.append(entry.time.time)
            bytes.append(entry.time.date)
            bytes.append(entry.checksum)
            bytes.append(.max as UInt32)
            bytes.append(.max as UInt32)
            bytes.append(UInt16(entry.name.count))
            bytes.append(28 as UInt16)
            bytes.append(0 as UInt16)
            bytes.append(0 as UInt16)
            bytes.append(0 as UInt16)
            bytes.append((entry.isFolder ? 0o040755 : 0o100644) << 16 as UInt32)
            bytes.append(.max as UInt32)
            bytes += entry.name
            bytes.append64([entry.byteCount, entry.byteCount, entry.start])
        }
        let (start, byteCount, count) = (offset, UInt64(bytes.count), UInt64(entries.count))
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

    /// Converts a time to the MS-DOS format, in UTC.
    private static func time(_ nanoseconds: UInt64) -> (UInt16, UInt16) {
        let text = WallTime(nanosecondsSince1970: Int64(clamping: nanoseconds)).text
        let parts = text.split { !$0.isNumber }.compactMap { UInt16($0) }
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
