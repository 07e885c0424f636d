internal import JSON

// Generates the OpenAPI document from the routes.
extension API {
    private static let retries = """
        A request that changes something may carry an `Idempotency-Key`. If it is sent again with \
        the same key and token within a day, through any gateway, it changes nothing and gets the \
        first answer, with the same ids and secrets. Only the names of people and groups are \
        looked up again. A refused request may be tried again with its key. \
        The key of an accepted request is refused with 422 `idempotency_key_reused` if the \
        method, address, conditions, body or token differ. Keys are remembered separately for each \
        drive and for the cluster's accounts, and for each caller or link. A retry needs a valid \
        token, so a request that has revoked its own token gets 401. Operations that ignore the \
        key say so.
        """

    static let document: String = {
        var paths: [(String, [(String, JSONValue.Content)])] = []
        for route in routes {
            let path = prefix + route.path
            if paths.last?.0 != path { paths.append((path, [])) }
            paths[paths.count - 1].1.append((route.method.lowercased(), route.described))
        }
        let document = object([
            ("openapi", .string("3.0.3")),
            (
                "info",
                object([
                    ("title", .string("Cairn")), ("version", .string("1")),
                    ("description", .string("Files and folders. " + retries)),
                ]).content
            ),
            ("paths", object(paths.map { ($0.0, object($0.1).content) }).content),
            (
                "components",
                object([
                    ("schemas", object(shapes.map { ($0.0, $0.1.schema) }).content),
                    (
                        "securitySchemes",
                        object([
                            (
                                "token",
                                object([("type", .string("http")), ("scheme", .string("bearer"))])
                                    .content
                            )
                        ]).content
                    ),
                ]).content
            ),
            ("security", array([object([("token", array([]))])])),
        ])
        return document.text + "\n"
    }()
}

extension Route {
    fileprivate var described: JSONValue.Content {
        let places = names.filter { $0.hasPrefix("{") }.map { name in
            Field.required(String(name.dropFirst().dropLast()), .text).parameter("path")
        }
        var parameters = places + query.map { $0.parameter("query") }
        parameters += headers.map { $0.parameter("header") }
        if method != "GET", retryWithoutKey == nil {
            parameters.append(Field("Idempotency-Key", .text).parameter("header"))
        }
        var responses = statuses.map { status in
            var members: [(String, JSONValue.Content)] = [
                ("description", .string(status < 300 ? "Done." : "Nothing to send."))
            ]
            if status < 300, let content = answer.content { members.append(("content", content)) }
            return ("\(status)", object(members).content)
        }
        let failure = object([
            ("description", .string("An error, with its reason.")),
            ("content", Body.json(.named("Error")).content ?? .null),
        ])
        responses.append(("default", failure.content))
        var members: [(String, JSONValue.Content)] = [
            ("summary", .string(summary)), ("parameters", array(parameters)),
            ("responses", object(responses).content),
        ]
        if let retry = retryWithoutKey {
            members.append(("description", .string("Ignores `Idempotency-Key`. " + retry)))
        }
        if let content = body.content {
            members.append(("requestBody", object([("content", content)]).content))
        }
        return object(members).content
    }
}

extension Route.Body {
    fileprivate var content: JSONValue.Content? {
        func content(_ type: String, _ shape: JSONSchema) -> JSONValue.Content {
            object([(type, object([("schema", shape.schema)]).content)]).content
        }
        return switch self {
        case .none: nil
        case .json(let shape): content("application/json", shape)
        case .bytes: content("*/*", .bytes)
        case .form(let shape): content("multipart/form-data", shape)
        }
    }
}

extension Field {
    fileprivate func parameter(_ place: String) -> JSONValue {
        object([
            ("name", .string(name)), ("in", .string(place)), ("required", .boolean(isRequired)),
            ("description", .string(meaning)), ("schema", shape.schema),
        ])
    }
}

extension JSONSchema {
    fileprivate var schema: JSONValue.Content {
        switch self {
        case .text: return object([("type", .string("string"))]).content
        case .oneOf(let words):
            return object([
                ("type", .string("string")), ("enum", array(words.map { JSONValue(.string($0)) })),
            ]).content
        case .date:
            return object([("type", .string("string")), ("format", .string("date-time"))]).content
        case .bytes:
            return object([("type", .string("string")), ("format", .string("binary"))]).content
        case .integer(let range):
            var members: [(String, JSONValue.Content)] = [
                ("type", .string("integer")), ("minimum", number(range.lowerBound)),
            ]
            if range.upperBound < Int.max { members.append(("maximum", number(range.upperBound))) }
            return object(members).content
        case .flag: return object([("type", .string("boolean"))]).content
        case .list(let item):
            return object([("type", .string("array")), ("items", item.schema)]).content
        case .fields(let fields):
            let members = fields.map { field -> (String, JSONValue.Content) in
                guard !field.meaning.isEmpty, case .object(let members) = field.shape.schema,
                    !members.contains(where: { $0.name == "$ref" })
                else { return (field.name, field.shape.schema) }
                let meaning = JSONMember("description", JSONValue(.string(field.meaning)))
                return (field.name, .object(members + [meaning]))
            }
            let required = fields.filter(\.isRequired).map { JSONValue(.string($0.name)) }
            return object(
                [("type", .string("object")), ("properties", object(members).content)]
                    + (required.isEmpty ? [] : [("required", array(required))])
            ).content
        case .optional(let shape):
            guard case .object(let members) = shape.schema else { return shape.schema }
            return .object(members + [JSONMember("nullable", JSONValue(.boolean(true)))])
        case .named(let name):
            return object([("$ref", .string("#/components/schemas/\(name)"))]).content
        }
    }
}
