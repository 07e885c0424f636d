package import Crypto
package import Identity
package import Schema

/// The target, metadata and conditions of an upload.
package struct UploadRequest: Sendable {
    package enum Target: Sendable {
        /// A name in a folder. If a file has that name, it gets a new version.
        case name(String, in: UInt64)
        /// A new version of this file.
        case file(UInt64)

        /// The target folder, or the target file itself.
        var item: UInt64 {
            switch self {
            case .name(_, let folder): folder
            case .file(let item): item
            }
        }

        var name: String? {
            if case .name(let name, _) = self { name } else { nil }
        }
    }

    package var drive: DriveID
    package var target: Target
    /// The file's size, or nil if the client doesn't know it.
    package var byteCount: Int?
    package var modified: UInt64?
    package var type: String?
    /// POSIX permission bits.
    package var mode: UInt32?
    package var description: String?
    package var tags: [String] = []
    /// The SHA-256 of the whole file, as the client declared it.
    package var checksum: Digest?
    /// The shard checks these in the transaction that saves the file.
    package var conditions: [FileCondition] = []
    /// If a condition fails for an existing file, the bytes become a conflicted copy of it.
    package var copiesOnConflict = false
    package var request: IdempotencyKey?

    package init(drive: DriveID, target: Target) {
        self.drive = drive
        self.target = target
    }

    /// Adds the content's checksum and a form's fields to the request's digest. They are known only
    /// after the body has been streamed.
    mutating func completeRequest(with checksum: FixedBytes<32>?) {
        guard let key = request else { return }
        let content = Content(checksum: checksum, source: .small(SmallContent(data: [])))
        let details = SetDetails(item: ItemReference(), description: description, tags: tags)
        // Fields beyond their limits can't be encoded, and their command is refused later.
        request = key.including(
            ((try? write(content).encoded()) ?? []) + ((try? details.encoded()) ?? []))
    }

    func write(_ content: Content) -> DriveOperation {
        let write = WriteFile(
            item: ItemReference(number: target.item), name: target.name, content: content,
            modified: modified, type: MediaType.specific(type),
            defaultType: target.name.flatMap(MediaType.of), conditions: conditions,
            copiesOnConflict: copiesOnConflict ? true : nil, mode: mode)
        return DriveOperation(action: .write(write))
    }
}
