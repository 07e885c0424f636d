internal import Files
internal import Frontend
internal import HTTP
internal import Identity
package import World

/// Converts between the headers of S3 and the metadata of a file.
enum ObjectMetadata {
    private static let userPrefix = "x-amz-meta-"
    /// The header in which rclone and s3fs keep the modification time.
    private static let timeName = "x-amz-meta-mtime"
    /// The standard headers that an object keeps. A download's query can override each of them.
    private static let standardNames = [
        "cache-control", "content-disposition", "content-encoding", "content-language",
        "content-type", "expires",
    ]
    /// For these types, other protocols should see the type that the file's extension implies.
    /// Clients send a symbolic link's type with the content that they have read through the link.
    private static let genericTypes = [
        "application/octet-stream", "application/x-www-form-urlencoded", "binary/octet-stream",
        "inode/symlink",
    ]
    private static let typeByteCountMax = 127

    /// Sets an upload's media type, modification time and headers from those of the request.
    static func read(from call: S3Call, into upload: inout UploadRequest) {
        for field in call.headers {
            switch field.name {
            case "content-encoding":
                guard let value = call.contentEncoding else { continue }
                upload.headers.append(ContentHeader(name: field.name, value: value))
            case "content-type"
            where !genericTypes.contains(field.value.lowercased())
                && field.value.utf8.count <= typeByteCountMax:
                upload.mediaType = field.value
            case let name where name.hasPrefix(userPrefix) || standardNames.contains(name):
                upload.headers.append(ContentHeader(name: name, value: field.value))
            default: break
            }
        }
        upload.modified = call.header(timeName).flatMap { WallTime(secondsText: $0) }
    }

    /// The headers that describe a file in the response to `GET` or `HEAD`.
    static func headers(of content: FileContent, for call: S3Call) throws -> [HeaderField] {
        var headers = content.headers.filter { !ContentFacts.isFact($0) }.map {
            HeaderField($0.name, $0.value)
        }
        func value(_ name: String) -> String? { headers.first { $0.name == name }?.value }
        func set(_ name: String, _ value: String) {
            headers.removeAll { $0.name == name }
            headers.append(HeaderField(name, value))
        }
        // Another protocol may have stated the time, or changed it since the object was put.
        let stated = value(timeName).flatMap { WallTime(secondsText: $0) }
        if let modified = content.item?.modified, content.item?.file?.version == content.version,
            modified != stated ?? WallTime(stored: content.saved)
        {
            set(timeName, modified.secondsText)
        }
        for (name, value) in call.head.query where name.hasPrefix("response-") {
            let field = HeaderField(String(name.dropFirst("response-".count)), value)
            guard standardNames.contains(field.name), field.isValid else {
                throw S3Error(.invalidArgument, "\(name) can't be a header of the response")
            }
            set(field.name, value)
        }
        let type = value("content-type") ?? content.mediaType
        headers.removeAll { $0.name == "content-type" }
        if value("cache-control") == nil { headers.append(.privateCaching) }
        // Each user has another object at this address, even if its `Cache-Control` is `public`.
        headers.append(HeaderField("Vary", "Authorization"))
        // A browser can load only a presigned URL, which has no `Authorization` header.
        return headers
            + HeaderField.sandboxed(type: type, keepsType: call.header("authorization") != nil)
    }
}

extension WallTime {
    /// Parses seconds since 1970, with an optional fraction.
    package init?(secondsText text: String) {
        let parts = text.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        guard parts.count <= 2, parts.joined().allSatisfy(digits.contains),
            let seconds = Int64(Substring(parts[0])), seconds < Int64.max / 1_000_000_000
        else { return nil }
        let fraction =
            Array(parts.dropFirst().joined()) + repeatElement(digits.lowerBound, count: 9)
        let nanoseconds = fraction.prefix(9).reduce(0) { 10 * $0 + Int64($1 - digits.lowerBound) }
        self.init(nanosecondsSince1970: seconds * 1_000_000_000 + nanoseconds)
    }

    /// The form that `init(secondsText:)` parses. Whole seconds have no fraction.
    package var secondsText: String {
        let (seconds, fraction) = UInt64(clamping: nanosecondsSince1970)
            .quotientAndRemainder(dividingBy: 1_000_000_000)
        var text = ShortText()
        text.append(decimal: seconds)
        if fraction > 0 {
            text.append(".")
            text.append(decimal: fraction, digitCount: 9)
        }
        return text.string
    }
}
