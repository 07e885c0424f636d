internal import HTTP

/// The handler for one method at one kind of URL.
struct DAVRoute {
    enum Access {
        case anonymous
        case read
        /// A read whose credentials are sealed in its URL.
        case signed
        /// Read-only tokens are refused.
        case write
    }

    /// The operation's name in metrics and the access log.
    let name: String
    let access: Access
    /// Whether the request's body is the content of a file.
    var isUpload = false
    /// Whether a write applies `If-Match` and `If-Unmodified-Since`. Other writes refuse them.
    var takesConditions = false
    let run: (DAVCall) async throws -> Response
}

extension DAVService {
    func route(for names: [String], _ method: String) throws -> DAVRoute {
        if method == "OPTIONS" {
            // Windows asks the server's root without credentials.
            let access: DAVRoute.Access = names.isEmpty ? .anonymous : .read
            return DAVRoute(name: "dav_options", access: access, run: options)
        }
        if TreeURL(names) != nil {
            var route = try treeRoute(for: method)
            route.takesConditions = method != "MKCOL"
            return route
        }
        if Self.isAboveTree(names), ["GET", "HEAD", "PROPFIND"].contains(method) {
            return DAVRoute(name: "dav_root", access: .read, run: describeFolderAboveTree)
        }
        if let route = try nextcloudRoute(for: names, method) { return route }
        throw DAVError(404, "not_found", "there is nothing here; your files are at /dav/")
    }

    private func treeRoute(for method: String) throws -> DAVRoute {
        switch method {
        case "PROPFIND": DAVRoute(name: "dav_propfind", access: .read, run: findProperties)
        case "GET", "HEAD": DAVRoute(name: "dav_get", access: .read, run: get)
        case "PUT": DAVRoute(name: "dav_put", access: .write, isUpload: true, run: put)
        case "MKCOL": DAVRoute(name: "dav_mkcol", access: .write, run: makeCollection)
        case "DELETE": DAVRoute(name: "dav_delete", access: .write, run: delete)
        case "COPY": DAVRoute(name: "dav_copy", access: .write, run: copy)
        case "MOVE": DAVRoute(name: "dav_move", access: .write, run: move)
        case "LOCK": DAVRoute(name: "dav_lock", access: .write, run: lock)
        case "UNLOCK": DAVRoute(name: "dav_unlock", access: .write, run: unlock)
        case "PROPPATCH": DAVRoute(name: "dav_proppatch", access: .write, run: patchProperties)
        case "REPORT": DAVRoute(name: "dav_report", access: .read, run: report)
        default: throw DAVError.notAllowed("method_not_allowed", "this method is not supported")
        }
    }
}
