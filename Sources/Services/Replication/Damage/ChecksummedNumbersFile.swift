internal import Coding
internal import KeyValue
internal import World

/// A small file of numbers that is written as a single page. A read returns all numbers or reports
/// damage.
///
///      0       8         12  16                      n       n + 4
///      +-------+---------+---+-----------------------+---------+-------+
///      | magic | version | 0 | numbers, 8 bytes each | CRC-32C | zeros |
///      +-------+---------+---+-----------------------+---------+-------+
///
/// Numbers are little-endian. The checksum covers all bytes before it, and has the same position in
/// every version.
struct ChecksummedNumbersFile {
    enum Contents {
        case nothing
        case damaged
        case version(UInt32)
        case words([UInt64])
    }

    let name: String
    /// Identifies the file's type. Must be eight bytes long.
    let magic: String
    let wordCount: Int
    static let versionKnown: UInt32 = 1

    private var byteCountChecked: Int { 16 + 8 * wordCount }

    func write(_ words: [UInt64], to files: any FileSystem) throws(FileError) {
        precondition(words.count == wordCount)
        var bytes = Array(magic.utf8)
        bytes.append(littleEndian: UInt64(Self.versionKnown))
        for word in words { bytes.append(littleEndian: word) }
        bytes.append(littleEndian: unsafe CRC32C.checksum(of: bytes.span.bytes))
        let page = AlignedBuffer(capacity: AlignedBuffer.alignment)
        _ = unsafe page.append(bytes.span.bytes)
        page.appendZeros()
        let file = try files.open(name + ".new", OpenMode(.createIfMissing))
        try file.write([page], at: 0)
        try file.syncData()
        try files.rename(name + ".new", to: name)
        try files.syncFolder(".")
    }

    func read(from files: any FileSystem) throws(FileError) -> Contents {
        let page = AlignedBuffer(capacity: AlignedBuffer.alignment)
        do throws(FileError) {
            let file = try files.open(name, OpenMode(.mustExist, isReadOnly: true))
            try file.read(into: page, at: 0)
        } catch {
            switch error.kind {
            case .notFound: return .nothing
            case .inputOutput, .corrupt: return .damaged
            default: throw error
            }
        }
        let bytes = page.withBytes { [UInt8](copying: $0) }
        guard bytes.count >= byteCountChecked + 4, bytes.starts(with: magic.utf8) else {
            return .damaged
        }
        let sum = unsafe CRC32C.checksum(of: bytes.span.bytes.extracting(0..<byteCountChecked))
        guard UInt32(truncatingIfNeeded: bytes.littleEndian(at: byteCountChecked)) == sum else {
            return .damaged
        }
        let version = UInt32(truncatingIfNeeded: bytes.littleEndian(at: 8))
        guard version == Self.versionKnown else { return .version(version) }
        return .words(stride(from: 16, to: byteCountChecked, by: 8).map(bytes.littleEndian(at:)))
    }
}
