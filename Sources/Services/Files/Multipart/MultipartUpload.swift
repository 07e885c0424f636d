package import Crypto
internal import Identity
internal import Schema
package import World

/// An upload whose content arrives as numbered parts. It is in its uploader's own drive, wherever
/// its file will be.
package struct MultipartUpload: Sendable {
    /// Keeps the uploads of different protocols apart.
    package enum Namespace: Sendable {
        /// S3's uploads, which are named after their bucket and key. A name may occur repeatedly.
        case objects
        /// The upload folders of the Nextcloud and ownCloud apps. Their names are unique.
        case folders

        /// The start of the names that the shard stores.
        var prefix: String {
            switch self {
            case .objects: "o"
            case .folders: "f"
            }
        }

        /// The name as the shard stores it, or nil if no upload can have that name.
        func stored(_ name: String) -> String? {
            name.utf8.count < 2 << 10 && !name.utf8.contains(0) ? prefix + name : nil
        }
    }

    package let id: UploadID
    package let name: String
    package let created: WallTime
    /// The bytes and the number of the parts, as of the lookup.
    package let byteCount: UInt64
    package let partCount: Int
    let revision: UInt64
    /// The metadata that was stated at the start.
    let draft: FileDraft?
    package let headers: [ContentHeader]

    init(_ info: UploadInfo, in namespace: Namespace, of drive: DriveID) throws {
        guard let mark = info.upload.upload, let state = mark.multipart,
            state.name.utf8.starts(with: namespace.prefix.utf8)
        else { throw DriveError(code: .noUpload, value: info.number) }
        id = UploadID(drive: drive, number: info.number)
        name = String(
            decoding: state.name.utf8.dropFirst(namespace.prefix.utf8.count), as: UTF8.self)
        created = WallTime(stored: mark.created ?? 0)
        byteCount = mark.byteCountReserved
        partCount = Int(info.upload.partCount ?? 0)
        revision = state.revision
        draft = mark.draft
        headers = state.headers.map(ContentHeader.init)
    }
}

/// A stored part of a multipart upload.
package struct UploadPart: Sendable {
    package let number: UInt64
    /// The client's name for the part.
    package let name: String?
    package let byteCount: UInt64
    /// The part's MD5, if it was computed. A copied part has an opaque tag of the same length.
    package let tag: MD5.Digest?
    package let created: WallTime
    /// A checksum that the protocol has verified, in the protocol's own form.
    package var verifiedChecksum: String?
}

extension UploadPart {
    init(_ info: PartInfo) {
        self.init(
            number: info.number, name: info.row.name, byteCount: info.row.byteCount,
            tag: info.row.tag.map { MD5.Digest(bytes: $0.bytes) },
            created: WallTime(stored: info.row.created), verifiedChecksum: info.row.verifiedChecksum
        )
    }
}

/// The number, size and checksums of a part that a client sends.
package struct PartRequest: Sendable {
    /// Parts are joined in the order of their numbers, which may have gaps.
    package var number: UInt64
    package var name: String?
    /// The part's size, or nil if the client doesn't know it.
    package var byteCount: Int?
    package var computesMD5 = false
    /// The hashes and the SHA-256 that the client has declared. They are verified.
    package var declaredHashes = ContentHashes()
    package var checksum: Digest?

    package init(number: UInt64) { self.number = number }
}

/// The parts that become the file.
package enum PartSelection: Sendable {
    /// All parts of an upload in the namespace `folders`.
    case all
    /// These parts of the upload `name` in the namespace `objects`. Their numbers must ascend, and
    /// each but the last must have at least `byteCountMin` bytes.
    case listed([(number: UInt64, tag: MD5.Digest)], name: String, byteCountMin: UInt64)

    var namespace: MultipartUpload.Namespace {
        if case .all = self { .folders } else { .objects }
    }
}
