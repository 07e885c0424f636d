internal import Files
internal import Frontend
internal import HTTP
internal import Identity

/// One request with its caller.
final class DAVCall {
    let request: Request
    let origin: RequestOrigin
    let ticket: AdmissionTicket
    /// The authenticated caller, or a guest if the route needs no credentials.
    var caller: Caller
    /// All decoded segments of the request's URL.
    let names: [String]
    /// The conditions on the request's target, and on the destination of COPY and MOVE.
    var precondition: Precondition
    var destinationPrecondition = Precondition()
    /// The memory reserved for a large body.
    var bodyMemory: FairShare.Lease?
    private let tree: TreeURL?

    /// The request's place in the caller's tree. It is empty for a URL outside the tree.
    var path: [String] { tree?.path ?? [] }
    var isInTree: Bool { tree != nil }

    init(
        _ request: Request, _ origin: RequestOrigin, _ caller: Caller, _ ticket: AdmissionTicket,
        names: [String]
    ) throws {
        self.request = request
        self.origin = origin
        self.caller = caller
        self.ticket = ticket
        self.names = names
        tree = TreeURL(names)
        // Some clients send an ETag without its quotes.
        func tags(_ name: String) -> String? {
            request.list(name).map { $0 == "*" || $0.contains("\"") ? $0 : "\"\($0)\"" }
        }
        precondition = try Precondition(
            parsingIfMatch: tags("If-Match"), ifNoneMatch: tags("If-None-Match"))
        if let user = tree?.user { try requireOwner(user) }
    }

    /// Requires that the user in a URL is the caller.
    func requireOwner(_ user: String) throws {
        guard !isCaller(user) else { return }
        throw DAVError(
            403, "forbidden",
            "this address belongs to another user; yours is /remote.php/dav/files/\(caller.name)/")
    }

    private func isCaller(_ user: String) -> Bool {
        user == caller.name || user.lowercased() == caller.name.lowercased()
    }

    /// The encoded URL of a place in the caller's tree, under the address that the request used.
    func href(of path: [String], isFolder: Bool) -> String {
        let prefix = tree?.prefix ?? ["remote.php", "dav", "files", caller.name]
        return DAV.href(prefix + path, isFolder: isFolder)
    }

    // MARK: URLs in headers

    /// The decoded segments of a URL or an absolute path on this server.
    func names(ofURL text: String) throws -> [String] {
        let url = try HeaderURL(text)
        if let site = url.site, !origin.isOwnHost(site) {
            throw DAVError(
                502, "other_server",
                "\(site) is not this server; if a proxy is in between, it must pass on `Host`")
        }
        return url.names
    }

    /// The place of a URL in the caller's tree, or nil if it is outside that tree.
    func treePath(ofURL text: String) throws -> [String]? { treePath(of: try names(ofURL: text)) }

    private func treePath(of names: [String]) -> [String]? {
        guard let url = TreeURL(names), url.user.map(isCaller) ?? true else { return nil }
        return url.path
    }

    func destinationNames() throws -> [String] {
        guard let text = request.header("Destination") else {
            throw DAVError(400, "bad_header", "\(request.method) needs a `Destination` header")
        }
        return try names(ofURL: text)
    }

    /// The place of the `Destination` header in the caller's tree.
    func destination() throws -> [String] {
        guard let path = treePath(of: try destinationNames()) else {
            throw DAVError(403, "forbidden", "the destination must be among your own files")
        }
        return path
    }
}
