internal import HTTP

enum Namespace {
    static let core = "urn:ietf:params:scim:schemas:core:2.0:"
    static let messages = "urn:ietf:params:scim:api:messages:2.0:"
}

/// The `scimType` of an error (RFC 7644, section 3.12).
enum ErrorType: String {
    case invalidFilter, invalidPath, invalidSyntax, invalidValue, mutability, noTarget, tooMany
    case uniqueness
}

extension HTTPError {
    static let noResource = HTTPError(
        status: 404, code: "not_found", message: "there is no such resource")

    static func wrongMethod(allowed: String) -> HTTPError {
        var error = HTTPError(status: 405, code: "method_not_allowed", message: "use \(allowed)")
        error.headers = [HeaderField("Allow", allowed)]
        return error
    }

    init(_ type: ErrorType, _ message: String) {
        self.init(status: 400, code: type.rawValue, message: message)
    }

    var scimResponse: Response {
        let type: ErrorType? =
            switch code {
            case "name_taken", "email_taken", "identity_taken": .uniqueness
            default: status == 400 ? ErrorType(rawValue: code) ?? .invalidValue : nil
            }
        var body: Value = [
            "schemas": ["\(Namespace.messages)Error"], "status": "\(status)",
            "detail": .string(message),
        ]
        body["scimType"] = type.map { .string($0.rawValue) }
        var response = Response(scim: body, status: status)
        response.headers += headers
        if status == 401 { response.headers.append(HeaderField("WWW-Authenticate", "Bearer")) }
        return response
    }
}

extension Response {
    init(scim body: Value, status: Int = 200) {
        self.init(
            status: status,
            headers: [
                HeaderField("Content-Type", "application/scim+json"),
                HeaderField("Cache-Control", "no-store"),
            ],
            body: .bytes(body.bytes))
    }
}

extension Value {
    static func page(_ resources: [Value], total: Int, start: Int = 1) -> Value {
        [
            "schemas": ["\(Namespace.messages)ListResponse"], "totalResults": .integer(total),
            "startIndex": .integer(start), "itemsPerPage": .integer(resources.count),
            "Resources": .list(resources),
        ]
    }
}
