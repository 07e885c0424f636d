import Client
import JSON

extension APIClient {
    /// Sends a request without the typed operations, so that tests check the API as others see it.
    @discardableResult
    func ask(
        _ method: String, _ path: String, _ body: JSONValue? = nil
    ) throws -> JSONValue {
        let bytes = body.map { HTTPConnection.Body.bytes(Array($0.text.utf8)) } ?? .none
        return try Self.value(
            of: send(method, path, bytes, body == nil ? [] : ["Content-Type: application/json"]))
    }
}
