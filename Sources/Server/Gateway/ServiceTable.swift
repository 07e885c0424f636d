internal import APIModel
internal import DAV
internal import Frontend
internal import HTTP
internal import REST
internal import S3

/// Says which protocol answers a request at one kind of listener.
enum ServiceTable: Sendable {
    /// The addresses of the web page, where the path selects the protocol.
    case byPath(RESTService, DAVService, S3Service)
    /// The addresses of `--s3-listen`, for clients whose endpoint can't have a path.
    case s3(S3Service)

    static let s3Prefix = "/s3"

    /// Returns nil if the request is for the web page or a health check.
    func service(for request: Request) -> (any ProtocolService)? {
        switch self {
        case .s3(let s3): return s3
        case .byPath(let rest, let dav, let s3):
            if request.target.text.hasPrefix(API.prefix) { return rest }
            let first = request.target.path.dropFirst().prefix { $0 != "/" }
            switch first {
            case "dav", "remote.php", "ocs", "status.php", "index.php": return dav
            case "login" where request.target.path.hasPrefix("/login/v2/poll"): return dav
            // Windows asks the root for its WebDAV class before it mounts a folder.
            case "" where request.method == "OPTIONS": return dav
            case Self.s3Prefix.dropFirst(): return s3
            default: return nil
            }
        }
    }
}
