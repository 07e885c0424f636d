internal import CombiningMarks

/// An error response, thrown by handlers or by the server itself. The client receives it as
/// `{"error": {"code", "message", "details"}}`.
package struct HTTPError: Error, Equatable, Sendable, CustomStringConvertible {
    package let status: Int
    /// A stable, machine-readable code, such as `body_too_large`.
    package let code: String
    /// A human-readable message: what failed, with which values, and what to do.
    package let message: String
    package let details: [String: String]
    /// Further headers of the response.
    package var headers: [HeaderField] = []

    package init(status: Int, code: String, message: String, details: [String: String] = [:]) {
        self.status = status
        self.code = code
        self.message = message
        self.details = details
    }

    package var description: String { "\(status) \(code): \(message)" }

    package var response: Response {
        var response = Response(status: status, headers: headers, body: .bytes(body))
        response.headers.append(HeaderField("Content-Type", "application/json"))
        if status == 503 || status == 429 {
            response.headers.append(HeaderField("Retry-After", "1"))
        }
        return response
    }

    /// The JSON body of the response. Details are sorted by name, so that equal errors have equal
    /// bytes.
    var body: [UInt8] {
        let details = details.sorted { $0.key < $1.key }
            .map { "\(quoted($0.key)): \(quoted($0.value))" }.joined(separator: ", ")
        let text =
            "{\"error\": {\"code\": \(quoted(code)), \"message\": \(quoted(message)), "
            + "\"details\": {\(details)}}}\n"
        return Array(text.utf8)
    }
}

/// Returns the text as a quoted and escaped JSON string.
private func quoted(_ text: String) -> String {
    var result = "\""
    for scalar in text.unicodeScalars {
        switch scalar {
        case "\"": result += "\\\""
        case "\\": result += "\\\\"
        case "\n": result += "\\n"
        case "\0"..<" ":
            let hex = String(scalar.value, radix: 16)
            result += "\\u" + String(repeating: "0", count: 4 - hex.count) + hex
        default: result.unicodeScalars.append(scalar)
        }
    }
    return result + "\""
}

extension HTTPError {
    static func badRequest(_ code: String, _ message: String) -> HTTPError {
        HTTPError(status: 400, code: code, message: message)
    }

    static let headerTimeout = HTTPError(
        status: 408, code: "request_timeout",
        message: "the request's header did not arrive in time; send it again")

    static let uploadTooSlow = HTTPError(
        status: 408, code: "upload_too_slow",
        message: "the body arrived too slowly; send it again, in smaller parts if necessary")

    static func bodyTooLarge(byteCountMax: Int) -> HTTPError {
        HTTPError(
            status: 413, code: "body_too_large",
            message: "the request body exceeds the limit of \(byteCountMax) bytes",
            details: ["byteCountMax": "\(byteCountMax)"])
    }

    static func headerTooLarge(byteCount: Int, byteCountMax: Int) -> HTTPError {
        HTTPError(
            status: 431, code: "header_too_large",
            message:
                "the header has \(byteCount) bytes; the limit is \(byteCountMax)",
            details: ["byteCount": "\(byteCount)", "byteCountMax": "\(byteCountMax)"])
    }

    package static let internalError = HTTPError(
        status: 500, code: "internal", message: "internal server error; see the server log")

    static func tooManyConnections(_ countMax: Int) -> HTTPError {
        HTTPError(
            status: 503, code: "too_many_connections",
            message: "more than \(countMax) connections; try again later, or use another gateway")
    }

    static func tooManyConnectionsFromAddress(_ countMax: Int) -> HTTPError {
        HTTPError(
            status: 429, code: "too_many_connections_from_address",
            message: "more than \(countMax) connections from one address; close some of them")
    }

    static func tooManyRequests(_ countMax: Int) -> HTTPError {
        HTTPError(
            status: 503, code: "too_many_requests",
            message: "more than \(countMax) requests are in progress; try again later")
    }
}

/// Why a body can't be read or written any more. A handler that rethrows this error need not
/// respond, because the client is gone.
package enum ConnectionError: Error, Equatable, Sendable {
    /// The client disconnected, or was dropped for violating the protocol.
    case closed
    /// The client was dropped for falling below the minimum transfer rate.
    case tooSlow
    /// The server was stopped, and the grace period for requests is over.
    case stopping
}

extension HTTPError {
    /// Refuses text that would take very long to compare. `subject` names it in the message.
    package static func checkMarks(in text: String, of subject: String) throws(HTTPError) {
        if CombiningMarks.exceedLimit(in: text) { throw tooManyMarks(in: subject) }
    }

    static func tooManyMarks(in subject: String) -> HTTPError {
        .badRequest("bad_text", "\(subject) \(CombiningMarks.advice)")
    }
}
