internal import Frontend
internal import HTTP
internal import Identity
internal import JSON

/// The parameters of a request. Each app has its own habit: the query, a form or a JSON object.
struct FormFields {
    /// A body of this size needs no reserved memory, so guests may send it too.
    fileprivate static let byteCountMax = 8 << 10

    private var fields: [(name: String, value: String)]

    init(query: Target, body: [UInt8], contentType: String?) throws {
        fields = try query.queryItems()
        guard !body.isEmpty else { return }
        let isJSON = contentType?.lowercased().hasPrefix("application/json") == true
        // Some apps declare JSON for every request, and send a form.
        fields += try isJSON && body.first == UInt8(ascii: "{") ? Self.json(body) : Self.form(body)
    }

    subscript(name: String) -> String? { fields.last { $0.name == name }?.value }

    func flag(_ name: String) -> Bool? {
        self[name].map { ["true", "1"].contains($0.lowercased()) }
    }

    func required(_ name: String) throws -> String {
        guard let value = self[name], !value.isEmpty else {
            throw DAVError(400, "bad_field", "the parameter `\(name)` is missing")
        }
        return value
    }

    func number(_ name: String) throws -> Int? {
        guard let text = self[name], !text.isEmpty else { return nil }
        guard let number = Int(text) else {
            throw DAVError(400, "bad_field", "the parameter `\(name)` must be a whole number")
        }
        return number
    }

    /// A path in the caller's tree, such as `/Photos/cat.jpg`.
    func path(_ name: String) -> [String]? {
        guard let text = self[name], !text.isEmpty else { return nil }
        return text.utf8.split(separator: UInt8(ascii: "/")).map {
            String(decoding: $0, as: UTF8.self)
        }
    }

    /// A form has the syntax of a query, but apps leave spaces and other bytes unencoded.
    private static func form(_ body: [UInt8]) throws -> [(name: String, value: String)] {
        var text = "/?"
        for byte in body {
            if (0x21...0x7E).contains(byte) {
                text.unicodeScalars.append(Unicode.Scalar(byte))
            } else {
                text += (byte < 16 ? "%0" : "%") + String(byte, radix: 16)
            }
        }
        do { return try Target(text)?.queryItems() ?? [] } catch {
            // The parser's message would repeat the body, which may contain a password.
            throw DAVError(400, "bad_encoding", "the form must be percent-encoded UTF-8")
        }
    }

    private static func json(_ body: [UInt8]) throws -> [(name: String, value: String)] {
        let limits = JSONLimits(
            byteCountMax: byteCountMax, depthMax: 8, valueCountMax: 128, limitsMarks: true)
        guard case .object(let members) = (try? JSONValue(parsing: body, limits: limits))?.content
        else { throw DAVError(400, "bad_json", "the body must be a small JSON object") }
        return members.compactMap { member in
            switch member.value.content {
            case .null: nil
            case .string(let text): (member.name, text)
            case .number(let number): (member.name, number.text)
            case .boolean(let flag): (member.name, "\(flag)")
            case .array, .object: (member.name, member.value.text)
            }
        }
    }
}

extension DAVService {
    func readFields(_ call: DAVCall) async throws -> FormFields {
        let request = call.request
        let (body, lease, caller) = try await request.readBody(
            byteCountMax: FormFields.byteCountMax, from: call.caller, call.ticket, authenticator
        ) { $0 }
        (call.bodyMemory, call.caller) = (lease, caller)
        return try FormFields(
            query: request.target, body: body, contentType: request.header("Content-Type"))
    }
}
