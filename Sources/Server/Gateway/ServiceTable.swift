internal import APIModel
internal import DAV
internal import Frontend
internal import HTTP
internal import REST
internal import S3

/// Says which protocol answers a request at one listener.
struct ServiceTable: Sendable {
    static let s3Prefix = "/s3"

    let rest: RESTService
    let dav: DAVService
    let s3: S3Service
    /// S3 without a path before the bucket, because many clients can't have one in their endpoint.
    let rootS3: S3Service
    /// Whether the listener is one of `--s3-listen`.
    var servesOnlyS3 = false

    /// Returns nil if the request is for the web page or a health check.
    func service(for request: Request) -> (any ProtocolService)? {
        if servesOnlyS3 { return rootS3 }
        let target = request.target
        let first = target.path.utf8.dropFirst().prefix { $0 != UInt8(ascii: "/") }
        if first.elementsEqual(Self.s3Prefix.utf8.dropFirst()) { return s3 }
        if Self.isSignedForS3(request) { return rootS3 }
        if target.text.hasPrefix(API.prefix) { return rest }
        switch String(decoding: first, as: UTF8.self) {
        case "dav", "remote.php", "ocs", "status.php", "index.php": return dav
        case "login" where target.path.hasPrefix("/login/v2/poll"): return dav
        // Windows asks the root for its WebDAV class before it mounts a folder.
        case "" where request.method == "OPTIONS": return dav
        default: return nil
        }
    }

    private static func isSignedForS3(_ request: Request) -> Bool {
        if let header = request.header("Authorization") { return header.hasPrefix("AWS") }
        return request.target.query?.utf8.split(separator: UInt8(ascii: "&")).contains {
            $0.starts(with: "X-Amz-Credential=".utf8) || $0.starts(with: "AWSAccessKeyId=".utf8)
        } == true
    }
}
