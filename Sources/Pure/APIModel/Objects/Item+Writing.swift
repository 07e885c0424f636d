package import JSON

extension API.Item {
    /// Writes the same members as `fields` describes, which a test checks. Listings consist of
    /// items, and going through the table costs more than writing the values.
    package func write(to writer: inout JSONWriter) {
        writer.beginObject()
        writer.member("type", kind)
        writer.member("id", id)
        writer.member("file_id", id)
        writer.member("name", name)
        writer.member("parent_folder_id", parent)
        writer.member("owner_id", owner)
        writer.member("created_at", created)
        writer.member("modified_at", modified)
        writer.member("modified_by", modifiedBy)
        writer.member("modified_by_name", unlessNil: modifiedByName)
        writer.member("size", unlessNil: size)
        writer.member("version", unlessNil: version)
        writer.member("mime_type", unlessNil: mediaType)
        writer.member("etag", unlessNil: etag)
        writer.member("checksum", checksum)
        writer.member("digest", unlessNil: digest)
        writer.member("revision", revision)
        writer.member("version_created_at", unlessNil: versionCreated)
        writer.member("child_count", unlessNil: childCount)
        writer.member("mode", unlessNil: mode)
        writer.member("blur_hash", unlessNil: blurHash)
        writer.member("width", unlessNil: width)
        writer.member("height", unlessNil: height)
        writer.member("taken_at", unlessNil: taken)
        writer.member("scan", unlessNil: scan)
        writer.member("is_shared", isShared)
        writer.member("starred", isStarred)
        writer.member("comment_count", commentCount)
        writer.member("path", unlessNil: path)
        writer.member("trashed_at", unlessNil: trashed)
        writer.member("trashed_from", unlessNil: trashedFrom)
        writer.member("is_conflict", unlessNil: isConflict)
        writer.member("description", unlessNil: description)
        writer.member("tags", unlessNil: tags)
        writer.member("text", unlessNil: text)
        writer.member("owner_name", unlessNil: ownerName)
        writer.member("permissions", unlessNil: permissions)
        writer.member("shared_with", unlessNil: sharedWith)
        writer.member("shared_with_truncated", unlessNil: hasMoreSharedWith)
        writer.member("ancestors", unlessNil: ancestors)
        writer.endObject()
    }
}

extension JSONWriter {
    @inline(__always)
    fileprivate mutating func member(_ name: StaticString, _ value: some JSONWritable) {
        beginMember(literal: name)
        value.write(to: &self)
    }

    @inline(__always)
    fileprivate mutating func member(_ name: StaticString, unlessNil value: (some JSONWritable)?) {
        if let value { member(name, value) }
    }
}
