package import Crypto
internal import Drive
internal import Identity
internal import Schema

/// The hashes of a version that S3 and Nextcloud clients compare. A version has only those that its
/// upload has asked for.
package struct ContentHashes: Equatable, Sendable {
    /// The MD5 of the bytes, or of the parts' tags if there is a `partCount`.
    package var md5: MD5.Digest?
    /// The number of parts of the S3 upload that made the version.
    package var partCount: Int?
    package var sha1: SHA1.Digest?

    package init(md5: MD5.Digest? = nil, partCount: Int? = nil, sha1: SHA1.Digest? = nil) {
        self.md5 = md5
        self.partCount = partCount
        self.sha1 = sha1
    }

    init(_ stored: VersionHashes?) {
        md5 = stored?.md5.map { MD5.Digest(bytes: $0.bytes) }
        partCount = stored?.partCount.map { Int($0) }
        sha1 = stored?.sha1.map { SHA1.Digest(bytes: $0.bytes) }
    }

    /// The MD5 of the bytes, if it is known.
    package var contentMD5: MD5.Digest? { partCount == nil ? md5 : nil }

    var stored: VersionHashes? {
        guard md5 != nil || sha1 != nil else { return nil }
        return VersionHashes(
            md5: md5.map { FixedBytes(bytes: $0.bytes) },
            partCount: partCount.map { UInt32(clamping: $0) },
            sha1: sha1.map { FixedBytes(bytes: $0.bytes) })
    }

    /// Throws unless these computed hashes include the ones that a client has declared.
    func check(against declared: ContentHashes) throws {
        func check<let count: Int>(
            _ name: String, _ found: ShortDigest<count>?, _ declared: ShortDigest<count>?
        ) throws {
            guard let declared, found != declared else { return }
            throw ServiceError(
                .invalid, "checksum_mismatch",
                "the content has \(name) \(found?.hex ?? "unknown"), not \(declared) as declared; "
                    + "send it again")
        }
        try check("MD5", md5, declared.md5)
        try check("SHA-1", sha1, declared.sha1)
    }
}

/// An HTTP header that is saved with a version, such as `cache-control` or `x-amz-meta-mtime`.
package struct ContentHeader: Equatable, Sendable {
    package var name: String
    package var value: String

    package init(name: String, value: String) {
        self.name = name
        self.value = value
    }

    init(_ stored: VersionHeader) { self.init(name: stored.name, value: stored.value) }

    var stored: VersionHeader { VersionHeader(name: name, value: value) }

    /// Refuses oversized headers, and characters that would break an HTTP response.
    static func check(_ headers: [ContentHeader]) throws {
        guard headers.fit else { throw DriveError(code: .headersTooLarge) }
        guard headers.allSatisfy(\.isValid) else {
            throw ServiceError(
                .invalid, "bad_header",
                "a header has an invalid name, or a control character in its value; "
                    + "encode such metadata")
        }
    }

    private var isValid: Bool {
        (1...256).contains(name.utf8.count)
            && name.utf8.allSatisfy { (0x21..<0x7f).contains($0) && $0 != UInt8(ascii: ":") }
            && value.utf8.allSatisfy { $0 >= 0x20 && $0 != 0x7f || $0 == UInt8(ascii: "\t") }
    }
}

extension [ContentHeader] {
    fileprivate var fit: Bool {
        count <= Limits.headerCountMax
            && reduce(0) { $0 + $1.name.utf8.count + $1.value.utf8.count }
                <= Limits.headersByteCountMax
    }

    /// Adds what the server has found out about the content. The client's own headers come first.
    package mutating func append(ifTheyFit others: [ContentHeader]) {
        if !others.isEmpty, (self + others).fit { self += others }
    }
}

extension FileContent {
    package var hashes: ContentHashes { ContentHashes(firstPage.hashes) }
    package var headers: [ContentHeader] { firstPage.headers.map(ContentHeader.init) }
}
