internal import HTTP
internal import JSON
internal import XML

/// The frame around each answer of OCS, the API that the apps use for everything but files.
struct OCSEnvelope {
    /// Version 1 reports errors only inside the envelope, and has 100 for success.
    private let isVersion1: Bool
    private let isJSON: Bool

    /// Returns nil for a request outside OCS.
    init?(for request: Request) {
        guard request.target.path.hasPrefix("/ocs/") else { return nil }
        isVersion1 = request.target.path.hasPrefix("/ocs/v1.php/")
        if let format = try? request.target.queryItem("format") {
            isJSON = format == "json"
        } else {
            isJSON = request.header("Accept")?.contains("application/json") == true
        }
    }

    func response(_ data: JSONValue.Content) -> Response {
        response(data, code: isVersion1 ? 100 : 200, message: "OK")
    }

    func response(for error: DAVError) -> Response {
        let code =
            switch error.status {
            case 401: 997
            case 404 where error.code == "not_found": 998
            default: error.status
            }
        var response = response(.array([]), code: code, message: error.message)
        // Even in version 1, the apps must see that they need a login, or should try again.
        if !isVersion1 || [401, 429].contains(error.status) || error.status >= 500 {
            response.status = error.status
        }
        response.headers += error.responseHeaders
        return response
    }

    private func response(_ data: JSONValue.Content, code: Int, message: String) -> Response {
        let meta: JSONValue.Content = .members([
            "status": .string(code <= 200 ? "ok" : "failure"), "statuscode": number(code),
            "message": .string(message),
        ])
        let body: JSONValue.Content = .members(["meta": meta, "data": data])
        if isJSON { return .json(.members(["ocs": body])) }
        return .xml { $0.write(body, named: "ocs") }
    }
}

extension XMLWriter {
    /// Writes a JSON value as OCS does. The names of members must be valid in XML.
    fileprivate mutating func write(_ value: JSONValue.Content, named name: String) {
        markup("<")
        text(name)
        markup(">")
        switch value {
        case .null, .boolean(false): break
        case .boolean(true): markup("1")
        case .number(let number): text(number.text)
        case .string(let string): text(string)
        case .array(let items): for item in items { write(item.content, named: "element") }
        case .object(let members):
            for member in members { write(member.value.content, named: member.name) }
        }
        markup("</")
        text(name)
        markup(">")
    }
}

extension JSONValue.Content {
    static func members(
        adding others: [JSONMember] = [], _ members: KeyValuePairs<String, JSONValue.Content>
    ) -> JSONValue.Content {
        .object(members.map { JSONMember($0.key, JSONValue($0.value)) } + others)
    }

    static func list(_ items: [JSONValue.Content]) -> JSONValue.Content {
        .array(items.map { JSONValue($0) })
    }

    static func optional(_ text: String?) -> JSONValue.Content { text.map { .string($0) } ?? .null }
}

extension Response {
    static func json(_ value: JSONValue.Content, status: Int = 200) -> Response {
        Response(
            status: status,
            headers: [
                HeaderField("Content-Type", "application/json; charset=utf-8"),
                HeaderField("Cache-Control", "no-store"),
            ],
            body: .bytes(Array(JSONValue(value).text.utf8)))
    }
}
