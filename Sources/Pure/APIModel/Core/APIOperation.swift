internal import Coding
package import JSON

/// One operation of the API. A value holds the parameters of one request.
package protocol APIOperation: FieldTable {
    associatedtype Output: APIValue = API.NoContent
    static var definition: OperationDefinition { get }
}

package struct OperationDefinition: Sendable {
    package enum Method: String, Sendable {
        case get = "GET"
        case post = "POST"
        case put = "PUT"
        case patch = "PATCH"
        case delete = "DELETE"
    }

    /// A request body that the handler reads itself.
    package struct RawBody: Sendable {
        let mediaType: String
        let schema: ValueSchema
        /// Whether the handler accepts a `Content-Encoding`.
        package let mayBeCompressed: Bool

        package init(_ mediaType: String, _ schema: ValueSchema, mayBeCompressed: Bool = false) {
            self.mediaType = mediaType
            self.schema = schema
            self.mayBeCompressed = mayBeCompressed
        }

        package static let bytes = RawBody("*/*", .binary)
        package static let compressibleBytes = RawBody("*/*", .binary, mayBeCompressed: true)
    }

    /// A response besides the usual one that isn't an error, such as 206 or 304.
    package struct AlternativeResponse: Sendable {
        let status: Int
        let summary: String
        let schema: ValueSchema

        package init(_ status: Int, _ summary: String, _ schema: ValueSchema = .empty) {
            self.status = status
            self.summary = summary
            self.schema = schema
        }
    }

    package let method: Method
    /// The path after the API's prefix, with parameters in braces.
    package let path: String
    package let summary: String
    package let access: Access
    /// The HTTP status of a success. Nil means 200, or 204 if the response has no body.
    let status: Int?
    /// The raw request bodies that the operation accepts. Empty if the body is the JSON object that
    /// the operation's fields describe.
    package let rawBodies: [RawBody]
    let otherResponses: [AlternativeResponse]
    /// For an operation that ignores `Idempotency-Key`: the effect of a retry.
    package let retryWithoutKey: String?

    package init(
        _ method: Method, _ path: String, _ summary: String, access: Access, status: Int? = nil,
        rawBodies: [RawBody] = [], otherResponses: [AlternativeResponse] = [],
        retryWithoutKey: String? = nil
    ) {
        self.method = method
        self.path = path
        self.summary = summary
        self.access = access
        self.status = status
        self.rawBodies = rawBodies
        self.otherResponses = otherResponses
        self.retryWithoutKey = retryWithoutKey
    }

    package var needsRecentLogin: Bool {
        access == .recentLogin || access == .administrator && method != .get
    }

    package var acceptsIdempotencyKey: Bool { method != .get && retryWithoutKey == nil }

    /// The `retryWithoutKey` of a POST that changes nothing.
    package static let changesNothing = "It changes nothing, so it can be repeated."
}

/// A list that spans drives, and does without those of a region that is down. Its response then has
/// the header `Cairn-Partial`.
package protocol PartialList: APIOperation {}

/// Who may call an operation. Every operation has to choose, and all other callers are refused.
/// The drive then checks the caller's role on the item.
package enum Access: Sendable {
    /// Anybody may call the operation. Credentials are ignored.
    case anonymous
    /// Accepts any session or API token, even a session that must still set up two-factor
    /// authentication.
    case anyLogin
    /// Accepts a login session, even one that must still set up two-factor authentication.
    case twoFactorSetup
    /// Accepts a login session, but no API token. For operations that manage credentials.
    case session
    /// Accepts a session whose user has logged in, or confirmed their login, in the last ten minutes.
    /// For operations that could turn a stolen session into lasting access.
    case recentLogin
    /// Accepts a login session or an API token.
    case read
    /// Accepts a login session, or an API token that isn't read-only.
    case write
    /// Accepts a login session, an API token or a public link.
    case readOrLink
    /// Accepts a login session, an API token that isn't read-only, or a public link.
    case writeOrLink
    /// A GET accepts an administrator's session or administrative token. Every other method grants
    /// access or destroys data sooner or later, and so needs a recent login.
    case administrator

    package var acceptsLinks: Bool { self == .readOrLink || self == .writeOrLink }
}

extension APIOperation {
    package static var fields: [Field<Self>] { [] }

    /// The operation's name in the OpenAPI document, in metrics and in the access log, such as
    /// `createFolder`.
    package static var name: String {
        let type = "\(Self.self)"
        return type.prefix(1).lowercased() + type.dropFirst()
    }

    package static var status: Int {
        if let status = definition.status { return status }
        if case .empty = Output.schema { return 204 }
        return 200
    }

    package static var hasJSONBody: Bool {
        definition.rawBodies.isEmpty && fields.contains { $0.description.location == .body }
    }

    /// All fields as one JSON object, for transports other than HTTP.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package var allFields: JSONValue {
        object(
            Self.fields.compactMap { field in
                field.write(self).map { (field.description.name, $0.content) }
            })
    }

    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package init(allFields json: JSONValue) throws {
        self.init()
        for field in Self.fields {
            try field.read(json[field.description.name], into: &self, .reject)
        }
    }

    /// Reads the parameters of a request, but not its body. Throws a `FieldError`.
    package init(
        path: [String: String], query: [(name: String, value: String)],
        header: (String) -> String?
    ) throws {
        self.init()
        for item in query { try Self.requireKnown(item.name, in: .query) }
        for field in Self.fields {
            let name = field.description.name
            var text: String?
            switch field.description.location {
            case .path: text = path[name]
            case .query:
                for item in query where item.name == name {
                    guard text == nil else {
                        throw FieldError("is given twice; give it once", name: name, in: .query)
                    }
                    text = item.value
                }
            case .header: text = header(name)
            case .body: continue
            }
            let json = text.map { field.description.schema.json(from: $0) }
            try field.read(json, into: &self, .reject)
        }
    }
}

/// A request as a client sends it.
package struct EncodedRequest: Sendable {
    package let method: OperationDefinition.Method
    /// The path after the API's prefix, with the query.
    package let target: String
    package let headers: [(name: String, value: String)]
    package let body: JSONValue?

    package init<Operation: APIOperation>(_ operation: Operation) {
        var segments = Operation.definition.path.split(separator: "/").map { String($0) }
        var query: [String] = []
        var headers: [(name: String, value: String)] = []
        for field in Operation.fields where field.description.location != .body {
            guard let text = field.write(operation)?.parameterText else { continue }
            let name = field.description.name
            if field.description.location == .header {
                headers.append((name, text))
            } else if let index = segments.firstIndex(of: "{\(name)}") {
                segments[index] = percentEncoded(text)
            } else {
                query.append("\(name)=\(percentEncoded(text))")
            }
        }
        method = Operation.definition.method
        target =
            segments.joined(separator: "/") + (query.isEmpty ? "" : "?")
            + query.joined(separator: "&")
        self.headers = headers
        body = Operation.hasJSONBody ? operation.body : nil
    }
}

extension ValueSchema {
    /// Converts the text of a parameter. Text that doesn't fit stays a string, which the field's
    /// reader rejects. The items of a list are separated by commas.
    package func json(from text: String) -> JSONValue {
        switch self {
        case .integer: Int(text)?.json ?? text.json
        case .boolean: Bool(text)?.json ?? text.json
        case .array(let element, _):
            JSONValue(.array(text.split(separator: ",").map { element.json(from: String($0)) }))
        default: text.json
        }
    }
}

extension JSONValue {
    fileprivate var parameterText: String {
        guard case .array(let items) = content else { return string ?? text }
        return items.map(\.parameterText).joined(separator: ",")
    }
}
