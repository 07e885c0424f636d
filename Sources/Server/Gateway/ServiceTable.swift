internal import APIModel
internal import DAV
internal import Frontend
internal import HTTP
internal import REST
internal import S3
internal import SCIM
internal import WOPI

/// Says which protocol answers a request at one listener.
struct ServiceTable: Sendable {
    /// The first segments of the site's own addresses, which can't be buckets beside them. Otherwise
    /// a user could put an object into a proxy's cache in place of one of the page's scripts.
    static let siteNames: Set<String> = [
        "api", "dav", "drive", "health", "index.php", "kept", "login", "ocs", "remote.php", "s",
        "scim", "web", "wopi",
    ]

    let rest: RESTService
    let dav: DAVService
    let scim: SCIMService
    let wopi: WOPIService
    let s3: S3Service
    /// S3 without a path before the bucket, because many clients can't have one in their endpoint.
    let rootS3: S3Service
    /// S3 at the listeners of `--s3-listen`, where it has all addresses to itself.
    let soleS3: S3Service
    /// Whether the listener is one of `--s3-listen`.
    var servesOnlyS3 = false

    var onlyS3: ServiceTable {
        var table = self
        table.servesOnlyS3 = true
        return table
    }

    /// Returns nil if the request is for the web page or a health check.
    func service(for request: Request) -> (any ProtocolService)? {
        if servesOnlyS3 { return soleS3 }
        let target = request.target
        let first = target.path.utf8.dropFirst().prefix { $0 != UInt8(ascii: "/") }
        if first.elementsEqual(S3Service.pathPrefix.utf8.dropFirst()) { return s3 }
        if Self.isSignedForS3(request) { return rootS3 }
        if target.text.hasPrefix(API.prefix) { return rest }
        switch String(decoding: first, as: UTF8.self) {
        case "dav", "remote.php", "ocs", "status.php", "index.php": return dav
        case "scim": return scim
        case "wopi": return wopi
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
