package import JSON

/// Generates the OpenAPI document from the definitions of the operations.
package struct OpenAPIDocument {
    private typealias Members = [(String, JSONValue.Content)]

    /// The schemas of the objects that were referred to so far, by name.
    private var schemas: [String: JSONValue.Content] = [:]

    private static let introduction = """
        Files and folders. Unknown fields, unknown parameters and wrong types get status 400, with \
        the name in `details.field`.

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

    package static func json(of operations: [any APIOperation.Type]) -> JSONValue {
        var document = OpenAPIDocument()
        var paths: [String: Members] = [:]
        for operation in operations {
            let definition = operation.definition
            paths[API.prefix + definition.path, default: []].append(
                (definition.method.rawValue.lowercased(), document.describe(operation)))
        }
        let components = object([
            ("schemas", object(document.schemas.sorted { $0.key < $1.key }).content),
            ("securitySchemes", securitySchemes),
        ])
        let info = object([
            ("title", .string("Cairn")), ("version", .string("1")),
            ("description", .string(introduction)),
        ])
        let sortedPaths = paths.sorted { $0.key < $1.key }.map { ($0, object($1).content) }
        return object([
            ("openapi", .string("3.0.3")), ("info", info.content),
            ("paths", object(sortedPaths).content), ("components", components.content),
        ])
    }

    // MARK: Operations

    private mutating func describe<Operation: APIOperation>(_: Operation.Type) -> JSONValue.Content
    {
        let definition = Operation.definition
        var members: Members = [
            ("operationId", .string(Operation.name)), ("summary", .string(definition.summary)),
            ("security", Self.security(for: definition.access)),
        ]
        if definition.needsRecentLogin { members.append(("x-needs-recent-login", .boolean(true))) }
        if let retry = definition.retryWithoutKey {
            members.append(("description", .string("Ignores `Idempotency-Key`. " + retry)))
        }
        var parameters = Operation.descriptions.filter { $0.location != .body }
        if let list = Operation.self as? any ListOperation.Type {
            parameters += list.addedParameters
        }
        if definition.acceptsIdempotencyKey { parameters.append(Self.idempotencyKey) }
        members.append(("parameters", array(parameters.map { describe(parameter: $0) })))
        var bodies: Members = definition.rawBodies.map { ($0.mediaType, media(schema($0.schema))) }
        let fields = Operation.descriptions.filter { $0.location == .body }
        if Operation.hasJSONBody {
            bodies = [("application/json", media(schema(of: fields, isRequest: true)))]
        }
        if !bodies.isEmpty {
            let body = object([
                ("required", .boolean(fields.contains(where: \.isRequired))),
                ("content", object(bodies).content),
            ])
            members.append(("requestBody", body.content))
        }
        var responses: Members = [
            ("\(Operation.status)", response("Success.", Operation.Output.schema))
        ]
        responses += definition.otherResponses.map {
            ("\($0.status)", response($0.summary, $0.schema))
        }
        responses.append(("default", response("An error.", API.ErrorResponse.schema)))
        return object(members + [("responses", object(responses).content)]).content
    }

    private static let idempotencyKey = FieldDescription(
        name: "Idempotency-Key", location: .header, summary: "Makes a retry safe.",
        schema: .string(), isRequired: false, isNullable: false)

    private mutating func describe(parameter: FieldDescription) -> JSONValue {
        var members: Members = [
            ("name", .string(parameter.name)), ("in", .string("\(parameter.location)")),
            ("required", .boolean(parameter.isRequired)),
            ("schema", object(schema(parameter.schema)).content),
        ]
        if case .array = parameter.schema { members.append(("explode", .boolean(false))) }
        return object(members + Self.description(parameter.summary))
    }

    private mutating func response(_ summary: String, _ value: ValueSchema) -> JSONValue.Content {
        var members = Self.description(summary)
        switch value {
        case .empty: break
        case .binary: members.append(("content", object([("*/*", media(schema(value)))]).content))
        default:
            members.append(
                ("content", object([("application/json", media(schema(value)))]).content))
        }
        return object(members).content
    }

    private func media(_ schema: Members) -> JSONValue.Content {
        object([("schema", object(schema).content)]).content
    }

    private static func description(_ text: String) -> Members {
        text.isEmpty ? [] : [("description", .string(text))]
    }

    // MARK: Credentials

    private static var securitySchemes: JSONValue.Content {
        let token = object([("type", .string("http")), ("scheme", .string("bearer"))])
        let link = object([
            ("type", .string("apiKey")), ("in", .string("header")), ("name", .string("Cairn-Link")),
            (
                "description",
                .string(
                    "The code of a public link. If the link has a password, send the key from "
                        + "`links/{code}/open` in `Cairn-Link-Key`. The parameters `link` and "
                        + "`key` can replace both headers.")
            ),
        ])
        return object([("token", token.content), ("link", link.content)]).content
    }

    private static func security(for access: Access) -> JSONValue.Content {
        let schemes =
            access == .anonymous ? [] : access.acceptsLinks ? ["token", "link"] : ["token"]
        return array(schemes.map { object([($0, array([]))]) })
    }

    // MARK: Schemas

    private mutating func schema(_ value: ValueSchema) -> Members {
        func type(_ name: String) -> Members { [("type", .string(name))] }
        switch value {
        case .string(let format, let pattern):
            return type("string") + (format.map { [("format", .string($0))] } ?? [])
                + (pattern.map { [("pattern", .string($0))] } ?? [])
        case .enumeration(let words): return type("string") + [("enum", words.json.content)]
        case .integer(let range):
            return type("integer") + [
                ("minimum", number(range.lowerBound)), ("maximum", number(range.upperBound)),
            ]
        case .decimal: return type("number")
        case .boolean: return type("boolean")
        case .array(let element, let count):
            let bounds = count.map {
                [("minItems", number($0.lowerBound)), ("maxItems", number($0.upperBound))]
            }
            return type("array") + [("items", object(schema(element)).content)] + (bounds ?? [])
        case .object(let objectType): return reference(to: objectType)
        case .anyOf(let choices): return [("anyOf", array(choices.map { object(schema($0)) }))]
        case .freeForm: return type("object")
        case .binary: return type("string") + [("format", .string("binary"))]
        case .empty: return []
        }
    }

    private mutating func reference<Object: APIObject>(to _: Object.Type) -> Members {
        let name = Object.schemaName
        if schemas[name] == nil {
            schemas[name] = .null  // an object may contain its own kind
            let members = schema(of: Object.descriptions, isRequest: false)
            schemas[name] = object(members).content
        }
        return [("$ref", .string("#/components/schemas/\(name)"))]
    }

    /// Builds an object's schema from its fields. In a request, null is the same as an absent
    /// field.
    private mutating func schema(of fields: [FieldDescription], isRequest: Bool) -> Members {
        let properties = fields.map { field in
            var members = schema(field.schema)
            let isNullable = field.isNullable || isRequest && !field.isRequired
            if isNullable { members = Self.allowingNull(members) }
            // OpenAPI readers ignore keys beside a `$ref`, so a reference gets no description.
            if members.first?.0 != "$ref" { members += Self.description(field.summary) }
            return (field.name, object(members).content)
        }
        let required = fields.filter(\.isRequired).map(\.name)
        return [
            ("type", .string("object")), ("properties", object(properties).content),
            ("additionalProperties", .boolean(false)),
        ] + (required.isEmpty ? [] : [("required", required.json.content)])
    }

    /// In OpenAPI 3.0, `nullable` needs a `type` beside it, and doesn't extend an `enum`.
    private static func allowingNull(_ members: Members) -> Members {
        let nullable = ("nullable", JSONValue.Content.boolean(true))
        let names = members.map(\.0)
        if names.contains("type"), !names.contains("enum") { return members + [nullable] }
        let null = object([
            ("type", .string("string")), nullable, ("enum", array([JSONValue(.null)])),
        ])
        return [("anyOf", array([object(members), null]))]
    }
}
