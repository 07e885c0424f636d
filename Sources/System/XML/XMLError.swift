/// The limits of a document. Together they bound the memory of its tree.
package struct XMLLimits: Sendable {
    static let nameByteCountMax = 512
    /// The limit on an element's attributes, and on the namespace declarations in scope.
    static let attributeCountMax = 128

    package var byteCountMax: Int
    package var depthMax: Int
    /// The limit on elements and attributes together.
    package var nodeCountMax: Int

    package init(byteCountMax: Int = 1 << 20, depthMax: Int = 32, nodeCountMax: Int = 10_000) {
        self.byteCountMax = byteCountMax
        self.depthMax = depthMax
        self.nodeCountMax = nodeCountMax
    }
}

/// Why a document was refused.
package enum XMLError: Error, Equatable, Sendable, CustomStringConvertible {
    case malformed(String, line: Int)
    case documentType
    case badName(String)
    case badNamespace(prefix: String)
    case tooLarge(limit: Int, unit: String)

    package var description: String {
        switch self {
        case .malformed(let reason, let line): "the XML is malformed in line \(line): \(reason)"
        case .documentType: "the XML has a document type declaration; send it without one"
        case .badName(let name): "the XML name \(name) is invalid or repeated"
        case .badNamespace(let prefix):
            "the XML prefix `\(prefix)` is not bound to a valid namespace; declare it with a URI"
        case .tooLarge(let limit, let unit): "the XML exceeds the limit of \(limit) \(unit)"
        }
    }
}
