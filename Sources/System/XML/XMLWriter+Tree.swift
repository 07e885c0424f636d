extension XMLWriter {
    /// Writes a tree with the declarations of all its namespaces, so it fits into any document.
    /// Its names must be valid, as those of a parsed tree are.
    package mutating func write(_ element: XMLElement) { write(element, inside: nil) }

    /// `outer` is the default namespace at this place, if it is known.
    private mutating func write(_ element: XMLElement, inside outer: String?) {
        let isReserved = element.name.namespace == XMLName.reservedNamespace
        let tag = isReserved ? "xml:" + element.name.local : element.name.local
        let inner = isReserved ? outer : element.name.namespace
        markup("<")
        text(tag)
        if let inner, inner != outer { attribute("xmlns", inner) }
        write(element.attributes)
        guard !element.content.isEmpty else { return markup("/>") }
        markup(">")
        for part in element.content {
            switch part {
            case .text(let value): text(value)
            case .element(let child): write(child, inside: inner)
            }
        }
        markup("</")
        text(tag)
        markup(">")
    }

    private mutating func write(_ attributes: [XMLElement.Attribute]) {
        var declared: [String] = []
        for each in attributes {
            switch each.name.namespace {
            case "": attribute(each.name.local, each.value)
            case XMLName.reservedNamespace: attribute("xml:" + each.name.local, each.value)
            case let namespace:
                let known = declared.firstIndex { $0.isIdentical(inBytesTo: namespace) }
                let index = known ?? declared.count
                if index == declared.count {
                    declared.append(namespace)
                    attribute("xmlns:a\(index)", namespace)
                }
                attribute("a\(index):\(each.name.local)", each.value)
            }
        }
    }
}

extension XMLElement {
    /// The element as a document of its own, without an XML declaration.
    package var bytes: [UInt8] {
        var writer = XMLWriter()
        writer.write(self)
        return writer.bytes
    }
}
