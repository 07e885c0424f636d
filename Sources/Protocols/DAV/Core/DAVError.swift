internal import Frontend
internal import HTTP
internal import Identity
internal import XML

/// An error response. Its body has the form whose message the Nextcloud and ownCloud apps show.
struct DAVError: Error {
    let status: Int
    let code: String
    let message: String
    /// The failed precondition of RFC 4918, section 16.
    var condition: XMLElement?
    var headers: [HeaderField] = []

    init(_ status: Int, _ code: String, _ message: String) {
        self.status = status
        self.code = code
        self.message = message
    }

    /// Translates the errors of the layers below. Returns nil for an unexpected error.
    init?(translating error: any Error) {
        if let error = error as? DAVError {
            self = error
        } else if let error = error as? XMLError {
            let isTooLarge = if case .tooLarge = error { true } else { false }
            self.init(isTooLarge ? 413 : 400, "bad_xml", error.description)
        } else if let error = error as? HTTPError {
            self.init(error.status, error.code, error.message)
            headers = error.headers
        } else if let error = ServiceError(error) {
            let status = error.kind == .quotaExceeded ? 507 : error.kind.status
            let message = error.kind == .unauthenticated ? Self.loginAdvice : error.description
            self.init(status, error.code, message)
        } else {
            return nil
        }
    }

    private static let loginAdvice =
        "log in with your user name and an app password, not your account's password or a "
        + "session's token; create one with \"Connect a device\" or `cairn token create`"

    static func notAllowed(_ code: String, _ message: String) -> DAVError {
        var error = DAVError(405, code, message)
        error.headers = [.allowedMethods]
        return error
    }

    static let changed = DAVError(
        412, "changed", "the item doesn't meet the request's conditions; look at it again")

    var responseHeaders: [HeaderField] {
        var headers = headers
        if status == 401 {
            headers.append(
                HeaderField("WWW-Authenticate", #"Basic realm="Cairn", charset="UTF-8""#))
        }
        if status == 503 || status == 429 { headers.append(HeaderField("Retry-After", "1")) }
        return headers
    }

    var response: Response {
        // This name makes the desktop apps end their run and try again soon. With any other name,
        // they would skip the file for ever longer times.
        let isOutage = status == 503 && code != "scan_pending"
        let exception = isOutage ? #"Sabre\DAV\Exception\ServiceUnavailable"# : code
        return .xml(status: status, headers: responseHeaders) { xml in
            xml.markup(#"<d:error xmlns:d="DAV:" xmlns:s="http://sabredav.org/ns">"#)
            if let condition { xml.prefixed(condition) }
            xml.element("s:exception", exception)
            xml.element("s:message", message)
            xml.close("d:error")
        }
    }
}

extension HeaderField {
    static let allowedMethods = HeaderField(
        "Allow",
        "OPTIONS, GET, HEAD, PUT, DELETE, MKCOL, COPY, MOVE, PROPFIND, PROPPATCH, LOCK, UNLOCK, "
            + "REPORT, SEARCH")
}
