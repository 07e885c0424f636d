internal import HTTP

/// An operation of the API, with its handler and its part of the OpenAPI document.
struct Route: Sendable {
    typealias Answer = @Sendable (API) -> (APICall) async throws -> Response

    let method: String
    /// The path after the API prefix, with parameters in braces.
    let path: String
    let names: [Substring]
    let summary: String
    var query: [Field] = []
    var headers: [Field] = []
    var body: Body = .none
    var answer: Body = .none
    /// The success status, followed by any other statuses that aren't errors.
    var statuses: [Int]
    let run: Answer

    enum Body: Sendable {
        case none
        case json(JSONSchema)
        /// The bytes of a file.
        case bytes
        /// A `multipart/form-data` body.
        case form(JSONSchema)
    }

    init(
        _ method: String, _ path: String, _ summary: String, query: [Field] = [],
        headers: [Field] = [], takes body: Body = .none, gives answer: Body = .none,
        statuses: [Int] = [], _ run: @escaping Answer
    ) {
        self.method = method
        self.path = path
        names = path.split(separator: "/")
        self.summary = summary
        self.query = query
        self.headers = headers
        self.body = body
        self.answer = answer
        if !statuses.isEmpty {
            self.statuses = statuses
        } else if case .none = answer {
            self.statuses = [204]
        } else {
            self.statuses = [200]
        }
        self.run = run
    }

    func matches(_ asked: [String]) -> Bool {
        names.count == asked.count
            && zip(names, asked).allSatisfy { $0.hasPrefix("{") || $0 == $1 }
    }

    /// The fields of a JSON body. Nil for other bodies.
    var bodyFields: [Field]? {
        guard case .json(.fields(let fields)) = body else { return nil }
        return fields
    }

    /// Rejects query parameters that the handler would silently ignore.
    func checkQuery(of request: Request) throws(HTTPError) {
        // Every request may have a link's parameters, and every kind of save may have
        // `on_conflict`.
        let known = query.map(\.name) + ["link", "key", "on_conflict"]
        for info in (request.target.query ?? "").split(separator: "&") {
            let name = String(info.prefix { $0 != "=" })
            guard known.contains(name) else {
                throw HTTPError(
                    status: 400, code: "bad_query",
                    message: "the parameter `\(name)` is unknown; "
                        + "\(API.prefix)openapi.json lists those of \(method) \(path)")
            }
        }
        for field in query {
            guard case .flag = field.shape, let value = try request.target.queryItem(field.name),
                value != "true", value != "false"
            else { continue }
            throw HTTPError(
                status: 400, code: "bad_query", message: "`\(field.name)` has to be true or false")
        }
    }
}

/// A member of an object, or a parameter.
struct Field: Sendable {
    let name: String
    let shape: JSONSchema
    var isRequired = false
    let meaning: String

    init(_ name: String, _ shape: JSONSchema, _ meaning: String = "") {
        self.name = name
        self.shape = shape
        self.meaning = meaning
    }

    static func required(_ name: String, _ shape: JSONSchema, _ meaning: String = "") -> Field {
        var field = Field(name, shape, meaning)
        field.isRequired = true
        return field
    }
}

/// The schema of a JSON value.
indirect enum JSONSchema: Sendable {
    case text
    case oneOf([String])
    case date
    case integer(ClosedRange<Int>)
    case flag
    case bytes
    case list(JSONSchema)
    case fields([Field])
    case optional(JSONSchema)
    /// A reference to a schema in `API.shapes`.
    case named(String)

    static let count = JSONSchema.integer(0...Int.max)
}
