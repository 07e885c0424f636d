internal import Drive
internal import Identity
internal import Schema
package import World

/// An S3 object as a listing shows it: a file, or a folder whose key ends in a slash.
package struct ObjectInfo: Sendable {
    package let key: String
    package let byteCount: UInt64
    /// When the content was saved. Unlike a file's modification time, clients can't set it.
    package let saved: WallTime
    package let tag: ObjectTag
    /// Nil for a folder, and for a file that has never had content.
    package let version: ObjectVersion?
    package let isCurrent: Bool

    init(key: String, _ entry: EntryRow, isCurrent: Bool = true, formerTag: FileTag? = nil) {
        self.key = key
        byteCount = entry.byteCount ?? 0
        saved = WallTime(stored: entry.saved ?? entry.created)
        tag = ObjectTag(entry)
        version = entry.version == nil ? nil : ObjectVersion(stored: formerTag ?? entry.tag)
        self.isCurrent = isCurrent
    }

    /// Describes the version that `page` belongs to.
    init(key: String, _ entry: EntryRow, _ page: ManifestAnswer) {
        var shown = entry
        if page.version > 0 {
            (shown.version, shown.byteCount) = (page.version, page.byteCount)
            (shown.saved, shown.hashes) = (page.saved, page.hashes)
        }
        self.init(
            key: key, shown, isCurrent: shown.version == entry.version, formerTag: page.formerTag)
    }

    init(key: String, file: UInt64, _ version: Version, isCurrent: Bool) {
        let row = version.version
        var entry = EntryRow(item: file, kind: .file, created: 0, modified: 0, user: 0, revision: 0)
        (entry.version, entry.byteCount) = (version.number, row.byteCount)
        (entry.saved, entry.hashes) = (row.created, row.hashes)
        self.init(key: key, entry, isCurrent: isCurrent, formerTag: row.formerTag)
    }
}

/// The id of an object's version.
package struct ObjectVersion: Equatable, Sendable, CustomStringConvertible {
    let stored: FileTag

    init(stored: FileTag) { self.stored = stored }

    package init(_ tag: EntityTag) { stored = tag.stored }

    package init?(_ text: String) {
        guard let tag = EntityTag("\"\(text)\"") else { return nil }
        self.init(tag)
    }

    package var description: String { "\(stored.item)-\(stored.version)-\(stored.saved)" }
}

/// The result of looking up one S3 object.
package struct StoredObject: Sendable {
    package let info: ObjectInfo
    /// Nil for a folder.
    package let content: FileContent?
}
