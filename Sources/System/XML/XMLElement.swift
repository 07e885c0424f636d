/// The name of an element or attribute. The prefix that a document used for it has no meaning.
package struct XMLName: Hashable, Sendable, CustomStringConvertible {
    /// The namespace of `xml:lang`, whose prefix needs no declaration.
    package static let reservedNamespace = "http://www.w3.org/XML/1998/namespace"

    /// The namespace's URI. It is empty for a name without a namespace.
    package let namespace: String
    package let local: String

    package init(_ local: String, in namespace: String = "") {
        self.local = local
        self.namespace = namespace
    }

    /// The name in the form `{DAV:}href`.
    package var description: String { "{\(namespace)}\(local)" }

    package static func == (left: XMLName, right: XMLName) -> Bool {
        left.local.isIdentical(inBytesTo: right.local)
            && left.namespace.isIdentical(inBytesTo: right.namespace)
    }
}

extension String {
    /// Compares as XML does. `==` would normalise both strings, which is a hundred times slower.
    package func isIdentical(inBytesTo other: String) -> Bool {
        utf8.count == other.utf8.count && utf8.elementsEqual(other.utf8)
    }
}

/// An element with everything in it, except for comments and processing instructions.
package struct XMLElement: Equatable, Sendable {
    package struct Attribute: Equatable, Sendable {
        package let name: XMLName
        package let value: String

        package init(_ name: XMLName, _ value: String) {
            self.name = name
            self.value = value
        }
    }

    package enum Content: Equatable, Sendable {
        case text(String)
        case element(XMLElement)
    }

    package let name: XMLName
    package var attributes: [Attribute]
    package var content: [Content]

    package init(_ name: XMLName, attributes: [Attribute] = [], content: [Content] = []) {
        self.name = name
        self.attributes = attributes
        self.content = content
    }

    /// The elements directly in this one.
    package var children: [XMLElement] {
        content.compactMap { if case .element(let child) = $0 { child } else { nil } }
    }

    /// The text directly in this element.
    package var text: String {
        content.compactMap { if case .text(let text) = $0 { text } else { nil } }.joined()
    }

    /// The text without the white space at its ends.
    package var trimmedText: String {
        var bytes = text.utf8.drop { $0 <= 0x20 }
        while let last = bytes.last, last <= 0x20 { bytes = bytes.dropLast() }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// The first child with that name.
    package func child(_ name: XMLName) -> XMLElement? {
        for case .element(let child) in content where child.name == name { return child }
        return nil
    }

    /// The first child with that local name, in any namespace.
    package func child(local: String) -> XMLElement? {
        for case .element(let child) in content where child.name.local == local { return child }
        return nil
    }

    package func attribute(_ name: XMLName) -> String? {
        attributes.first { $0.name == name }?.value
    }
}
