internal import Files
internal import World
internal import XML

/// A property that a search can compare or sort by.
enum SearchProperty {
    case name, mediaType, byteCount, modified, created, saved, fileID, isStarred

    /// Text is in lower case, and times are in seconds.
    enum Value: Comparable {
        case number(Int64)
        case text(String)
    }

    init?(_ name: XMLName) {
        switch name {
        case .dav("displayname"): self = .name
        case .dav("getcontenttype"): self = .mediaType
        case .dav("getcontentlength"), .ownCloud("size"): self = .byteCount
        // The photo timeline of the web page also uses the modification time.
        case .dav("getlastmodified"), .nextcloud("metadata-photos-original_date_time"):
            self = .modified
        case .dav("creationdate"), .nextcloud("creation_time"): self = .created
        case .nextcloud("upload_time"): self = .saved
        case .ownCloud("fileid"), .ownCloud("id"): self = .fileID
        case .ownCloud("favorite"): self = .isStarred
        default: return nil
        }
    }

    func value(of item: Item) -> Value? {
        switch self {
        case .name: .text(item.name.lowercased())
        case .mediaType: .text(item.file?.mediaType.lowercased() ?? "httpd/unix-directory")
        case .byteCount: item.file.map { .number(Int64(clamping: $0.byteCount)) }
        case .modified: .number(item.modified.secondsSince1970)
        case .created: .number(item.created.secondsSince1970)
        case .saved: item.file.map { .number($0.saved.secondsSince1970) }
        case .fileID: .number(Int64(clamping: item.id.number))
        case .isStarred: .number(item.isStarred ? 1 : 0)
        }
    }

    /// iOS asks for the years 1 to 4001, which are before and after any item's time.
    private static func distantTime(_ text: String) -> Value? {
        guard text.utf8.count >= 20, text.dropFirst(4).hasPrefix("-"),
            let year = Int(text.prefix(4))
        else { return nil }
        return year <= 1970 ? .number(-1) : year >= 2262 ? .number(1 << 40) : nil
    }

    /// Returns nil if the text is no value of this property.
    func value(parsing text: String) -> Value? {
        switch self {
        case .name, .mediaType: .text(text.lowercased())
        case .byteCount: Int64(text).map { .number($0) }
        case .modified, .created, .saved:
            (WallTime(text: text) ?? WallTime(secondsText: text) ?? WallTime(httpText: text))
                .map { .number($0.secondsSince1970) } ?? Self.distantTime(text)
        case .fileID: ItemID.number(inFileID: text).map { .number(Int64(clamping: $0)) }
        case .isStarred: .number(["1", "yes", "true"].contains(text) ? 1 : 0)
        }
    }
}
