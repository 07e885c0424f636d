package import APIModel
internal import Coding
internal import JSON
internal import Synchronization

// Sends typed API operations.
extension APIClient {
    /// Sends a request, and reads its JSON response. `body` is for operations that take bytes.
    @discardableResult
    package func call<Operation: APIOperation>(
        _ operation: Operation, body: HTTPConnection.Body = .none, headers: [String] = [],
        key: String? = nil
    ) throws -> Operation.Output {
        try Self.output(
            Operation.Output.self, of: send(operation, body: body, headers: headers, key: key))
    }

    static func output<Output: APIValue>(
        _: Output.Type, of response: HTTPConnection.Response
    ) throws -> Output {
        do { return try Output(json: value(of: response), .ignore) } catch {
            throw InvalidResponse(
                description: "the server's response is invalid: \(error); check that the server "
                    + "and this program have the same version")
        }
    }

    /// Sends a request, and returns the response as it is. A `sink` takes the body as it arrives.
    package func send(
        _ operation: some APIOperation, body: HTTPConnection.Body = .none, headers: [String] = [],
        key: String? = nil, to sink: (([UInt8]) -> Bool)? = nil
    ) throws -> HTTPConnection.Response {
        let request = EncodedRequest(operation)
        var (body, headers) = (body, headers + request.headers.map { "\($0.name): \($0.value)" })
        if let json = request.body {
            body = .bytes(Array(json.text.utf8))
            headers.append("Content-Type: application/json")
        }
        let (method, target) = (request.method.rawValue, request.target)
        if type(of: operation).definition.rawBodies.contains(where: \.mayBeCompressed),
            case .bytes(let bytes) = body, let compressed = compressed(bytes)
        {
            (body, headers) = (.bytes(compressed), headers + [Self.zstdHeader])
        }
        return try send(method, target, body, headers, key: key, to: sink)
    }

    static let zstdHeader = "Content-Encoding: zstd"

    /// Returns nil if compression saves little.
    func compressed(_ bytes: [UInt8]) -> [UInt8]? {
        guard bytes.count >= 2_048,
            let body = unsafe ContentEncoding.zstd.compress(bytes.span.bytes)
        else { return nil }
        // The progress display counts the original bytes.
        connection.progress.sent.wrappingAdd(bytes.count - body.count, ordering: .relaxed)
        return body
    }

    /// Follows the cursors of a list until it ends, or has `limit` elements.
    package func list<Operation: PagedOperation, Element>(
        _ operation: Operation, limit: Int = .max
    ) throws -> [Element] where Operation.Output == API.ResultPage<Element> {
        var operation = operation
        var elements: [Element] = []
        var cursors: Set<String> = []
        repeat {
            operation.paging.limit = min(limit - elements.count, 1_000)
            let page = try call(operation)
            elements += page.items
            operation.paging.cursor = page.cursor
            if let cursor = page.cursor, !cursors.insert(cursor).inserted {
                throw Refused.malformed
            }
        } while operation.paging.cursor != nil && elements.count < limit
        return elements
    }

    package struct InvalidResponse: Error, CustomStringConvertible {
        package let description: String
    }
}
