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

    init(key: String, _ entry: EntryRow) {
        self.key = key
        byteCount = entry.byteCount ?? 0
        saved = WallTime(stored: entry.saved ?? entry.created)
        tag = ObjectTag(entry)
    }
}

/// The result of looking up one S3 object.
package struct StoredObject: Sendable {
    package let info: ObjectInfo
    /// Nil for a folder.
    package let content: FileContent?
}
