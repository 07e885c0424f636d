internal import Crypto
internal import Drive
internal import Schema
package import World

/// The ETag of an S3 object. Clients compare it with their own MD5 of the content, unless it ends
/// in a number of parts. So the tag of a file whose MD5 is unknown has that form too.
package struct ObjectTag: Equatable, Sendable, CustomStringConvertible {
    /// The MD5 of no bytes, which is the tag of every folder.
    package static let empty = ObjectTag(
        digits: 0xd41d_8cd9_8f00_b204_e980_0998_ecf8_427e, partCount: nil)

    private let digits: UInt128
    private let partCount: UInt64?

    private init(digits: UInt128, partCount: UInt64?) {
        self.digits = digits
        self.partCount = partCount
    }

    init(_ entry: EntryRow) {
        guard entry.kind == .file else {
            self = .empty
            return
        }
        let partCount = entry.hashes?.partCount.map { UInt64($0) }
        self.init(md5: entry.hashes?.md5?.array, partCount: partCount, entry.tag)
    }

    fileprivate init(md5: [UInt8]?, partCount: UInt64?, _ tag: FileTag) {
        if let md5 {
            self.init(digits: md5.reduce(0) { $0 << 8 | UInt128($1) }, partCount: partCount)
        } else {
            // The factor is odd, so the versions of one file all get different digits.
            let version = tag.item &+ tag.version &* 0x9e37_79b9_7f4a_7c15
            self.init(digits: UInt128(tag.saved) << 64 | UInt128(version), partCount: 1)
        }
    }

    /// The tag with its quotes.
    package var description: String { shortText.string }

    /// The same as `description`, without an allocation.
    package var shortText: ShortText {
        var text = ShortText()
        text.append("\"")
        for shift in stride(from: 124, through: 0, by: -4) {
            text.append(hexadecimal: UInt64(truncatingIfNeeded: digits >> shift) & 15)
        }
        if let partCount {
            text.append("-")
            text.append(decimal: partCount)
        }
        text.append("\"")
        return text
    }
}

extension Item.File {
    /// The file's ETag in S3, with its quotes.
    package var objectTag: String {
        let partCount = hashes.partCount.map { UInt64(clamping: $0) }
        return ObjectTag(md5: hashes.md5?.array, partCount: partCount, tag.stored).description
    }
}
