package import Schema

/// The bytes of quota that metadata costs. Every replica stores it, so it can't be free.
///
/// Items, grants and uploads are charged by their counts, so changing their fees is like changing a
/// stored format. Other rows state the fee that was charged for them, and their removal refunds
/// exactly that.
package enum MetadataFee {
    /// The bytes of quota that a file or folder costs, for its name and its index rows.
    package static let item: UInt64 = 512
    package static let upload: UInt64 = 1_024
    /// The bytes of quota that a version, a comment, a grant, a link or an item's details cost, not
    /// counting their text.
    package static let row: UInt64 = 128
    /// The bytes of quota charged for each entry in the chunk list of a version or an upload.
    static let chunk = UInt64(ChunkList.itemByteCount)

    static func version(chunkCount: Int) -> UInt64 { row + UInt64(chunkCount) * chunk }

    static func headers(_ headers: [VersionHeader]) -> UInt64 {
        headers.reduce(0) { $0 + UInt64($1.name.utf8.count + $1.value.utf8.count) }
    }

    /// A multipart upload stores its name twice. Each of its parts costs as much as a version.
    static func multipart(name: String, headers: [VersionHeader]) -> UInt64 {
        2 * UInt64(name.utf8.count) + self.headers(headers)
    }

    static func comment(_ text: String) -> UInt64 { row + UInt64(text.utf8.count) }

    static func details(_ details: DetailsRow) -> UInt64 {
        let texts =
            [details.description ?? ""] + details.tags
            + details.properties.flatMap { [$0.name, $0.value] }
        return texts.reduce(row) { $0 + UInt64($1.utf8.count) }
    }
}

extension DriveRow {
    /// The quota that the drive's metadata takes. `byteCountUsed` doesn't include it.
    package var byteCountOfMetadata: UInt64 {
        itemCount * MetadataFee.item + UInt64(uploadCount) * MetadataFee.upload + (grantCount ?? 0)
            * MetadataFee.row
            + (fees ?? 0)
    }
}
