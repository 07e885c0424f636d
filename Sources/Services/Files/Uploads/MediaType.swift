internal import Identity

/// Guesses a file's media type from its extension, for clients that don't state a type.
enum MediaType {
    /// Returns the media type that the client announced, or nil if it is a generic one.
    static func specific(_ announced: String?) -> String? {
        vague.contains(announced ?? "") ? nil : announced
    }

    /// Refuses the symbolic link media type from a guest, because `cairn get` would create that
    /// symbolic link on the recipient's machine. Also refuses a type that no download could send.
    static func check(_ announced: String?, from caller: Caller) throws {
        if announced?.utf8.contains(where: { $0 < 0x20 && $0 != 0x09 || $0 == 0x7F }) == true {
            throw ServiceError(
                .invalid, "bad_field", "the media type has a control character; remove it")
        }
        guard caller.account == .guest || caller.isPresigned,
            announced?.lowercased() == "inode/symlink"
        else { return }
        throw ServiceError(
            .forbidden, "forbidden", "guests can't store symbolic links; upload the file itself")
    }

    static func of(_ name: String) -> String? {
        guard let dot = name.lastIndex(of: ".") else { return nil }
        return types[name[name.index(after: dot)...].lowercased()]
    }

    /// The generic types that clients send when they don't know a file's type.
    private static let vague: Set<String> = [
        "", "application/octet-stream", "application/x-www-form-urlencoded",
    ]

    private static let types = [
        "7z": "application/x-7z-compressed", "aac": "audio/aac", "avif": "image/avif",
        "bmp": "image/bmp", "css": "text/css", "csv": "text/csv", "doc": "application/msword",
        "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        "epub": "application/epub+zip", "flac": "audio/flac", "gif": "image/gif",
        "gz": "application/gzip", "heic": "image/heic", "htm": "text/html", "html": "text/html",
        "ics": "text/calendar", "jpeg": "image/jpeg", "jpg": "image/jpeg",
        "js": "text/javascript", "json": "application/json", "m4a": "audio/mp4",
        "md": "text/markdown", "mkv": "video/x-matroska", "mov": "video/quicktime",
        "mp3": "audio/mpeg", "mp4": "video/mp4",
        "odp": "application/vnd.oasis.opendocument.presentation",
        "ods": "application/vnd.oasis.opendocument.spreadsheet",
        "odt": "application/vnd.oasis.opendocument.text", "ogg": "audio/ogg",
        "opus": "audio/ogg", "pdf": "application/pdf", "png": "image/png",
        "ppt": "application/vnd.ms-powerpoint",
        "pptx": "application/vnd.openxmlformats-officedocument.presentationml.presentation",
        "rtf": "application/rtf", "svg": "image/svg+xml", "tar": "application/x-tar",
        "tif": "image/tiff", "tiff": "image/tiff", "txt": "text/plain", "vcf": "text/vcard",
        "wav": "audio/wav", "webm": "video/webm", "webp": "image/webp",
        "xls": "application/vnd.ms-excel",
        "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        "xml": "application/xml", "yaml": "application/yaml", "yml": "application/yaml",
        "zip": "application/zip",
        // What cameras and phones record.
        "3g2": "video/3gpp2", "3gp": "video/3gpp", "amr": "audio/amr", "arw": "image/x-sony-arw",
        "avi": "video/x-msvideo", "cr2": "image/x-canon-cr2", "cr3": "image/x-canon-cr3",
        "dng": "image/x-adobe-dng", "heif": "image/heif", "hif": "image/heif", "jxl": "image/jxl",
        "m2ts": "video/mp2t", "m4v": "video/mp4", "mpeg": "video/mpeg", "mpg": "video/mpeg",
        "nef": "image/x-nikon-nef", "orf": "image/x-olympus-orf", "raf": "image/x-fuji-raf",
        "rw2": "image/x-panasonic-rw2", "wmv": "video/x-ms-wmv",
    ]
}
