internal import CombiningMarks

/// Builds a tree from the tags and text of a well-formed document, and resolves its namespaces.
struct TreeBuilder {
    private static let declarationNamespace = "http://www.w3.org/2000/xmlns/"

    private(set) var root: XMLElement?
    /// The text since the last tag.
    var text: [UInt8] = []

    private let limits: XMLLimits
    /// The open elements, each with the number of bindings that were in scope before it.
    private var path: [(element: XMLElement, bindingCount: Int)] = []
    private var bindings = [
        (prefix: "", namespace: ""), (prefix: "xml", namespace: XMLName.reservedNamespace),
    ]
    private var nodeCount = 0

    init(_ limits: XMLLimits) { self.limits = limits }

    mutating func open(_ tag: String, _ attributes: [(name: String, value: String)])
        throws(XMLError)
    {
        nodeCount += 1 + attributes.count
        try require(nodeCount, atMost: limits.nodeCountMax, "elements and attributes")
        try require(path.count + 1, atMost: limits.depthMax, "levels")
        try require(attributes.count, atMost: XMLLimits.attributeCountMax, "attributes in a tag")
        endText()
        let bindingCount = bindings.count
        var plain: [(prefix: String, local: String, value: String)] = []
        for attribute in attributes {
            try checkMarks(in: attribute.value)
            switch try split(attribute.name) {
            case ("", "xmlns"): try bind("", to: attribute.value)
            case ("xmlns", let prefix): try bind(prefix, to: attribute.value)
            case (let prefix, let local): plain.append((prefix, local, attribute.value))
            }
        }
        let (prefix, local) = try split(tag)
        var element = XMLElement(XMLName(local, in: try namespace(of: prefix)))
        for (prefix, local, value) in plain {
            // The default namespace doesn't apply to attributes.
            let name = XMLName(local, in: prefix.isEmpty ? "" : try namespace(of: prefix))
            guard element.attribute(name) == nil else { throw .badName(local) }
            element.attributes.append(XMLElement.Attribute(name, value))
        }
        path.append((element, bindingCount))
    }

    mutating func close() throws(XMLError) {
        endText()
        guard let (element, bindingCount) = path.popLast() else { return }
        // The pieces of text between its children are compared as one string.
        try checkMarks(in: element.text)
        bindings.removeLast(bindings.count - bindingCount)
        if path.isEmpty {
            root = element
        } else {
            path[path.count - 1].element.content.append(.element(element))
        }
    }

    private mutating func endText() {
        guard !text.isEmpty, !path.isEmpty else { return }
        path[path.count - 1].element.content.append(.text(String(decoding: text, as: UTF8.self)))
        text.removeAll(keepingCapacity: true)
    }

    private mutating func bind(_ prefix: String, to namespace: String) throws(XMLError) {
        try require(namespace.utf8.count, atMost: XMLLimits.nameByteCountMax, "bytes in a name")
        try require(bindings.count, atMost: XMLLimits.attributeCountMax, "namespaces")
        guard prefix.isEmpty || !namespace.isEmpty, prefix != "xmlns",
            (prefix == "xml") == (namespace == XMLName.reservedNamespace),
            namespace != Self.declarationNamespace, namespace.utf8.allSatisfy({ $0 > 0x20 })
        else { throw .badNamespace(prefix: prefix) }
        bindings.append((prefix, namespace))
    }

    private func namespace(of prefix: String) throws(XMLError) -> String {
        guard let binding = bindings.last(where: { $0.prefix.isIdentical(inBytesTo: prefix) })
        else {
            throw .badNamespace(prefix: prefix)
        }
        return binding.namespace
    }

    private func split(_ name: String) throws(XMLError) -> (prefix: String, local: String) {
        try require(name.utf8.count, atMost: XMLLimits.nameByteCountMax, "bytes in a name")
        try checkMarks(in: name)
        let colon = UInt8(ascii: ":")
        guard name.utf8.contains(colon) else { return ("", name) }
        let parts = name.utf8.split(separator: colon, omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        guard parts.count == 2, !parts[0].isEmpty, Self.beginsLikeName(parts[1]) else {
            throw .badName(name)
        }
        return (parts[0], parts[1])
    }

    /// Digits and combining marks may follow a prefix's colon in plain XML, but can't begin a name.
    private static func beginsLikeName(_ local: String) -> Bool {
        guard let first = local.unicodeScalars.first else { return false }
        if first.isASCII { return first >= "A" }
        return (try? XMLElement(parsing: Array("<\(first)/>".utf8))) != nil
    }

    private func checkMarks(in text: String) throws(XMLError) {
        guard CombiningMarks.exceedLimit(in: text) else { return }
        throw .tooLarge(limit: CombiningMarks.runCountMax, unit: "combining marks in a row")
    }

    private func require(_ count: Int, atMost limit: Int, _ unit: String) throws(XMLError) {
        guard count <= limit else { throw .tooLarge(limit: limit, unit: unit) }
    }
}
