internal import HTTP
internal import XML

/// The namespaces that every response declares. Some apps match the prefixes instead of the
/// namespaces, so the prefixes must be these.
enum Namespace: String, CaseIterable {
    case dav = "DAV:"
    case ownCloud = "http://owncloud.org/ns"
    case nextcloud = "http://nextcloud.org/ns"
    case collaboration = "http://open-collaboration-services.org/ns"

    var prefix: String {
        switch self {
        case .dav: "d:"
        case .ownCloud: "oc:"
        case .nextcloud: "nc:"
        case .collaboration: "x1:"
        }
    }
}

extension XMLName {
    static func dav(_ local: String) -> XMLName { XMLName(local, in: Namespace.dav.rawValue) }

    static func ownCloud(_ local: String) -> XMLName {
        XMLName(local, in: Namespace.ownCloud.rawValue)
    }

    static func nextcloud(_ local: String) -> XMLName {
        XMLName(local, in: Namespace.nextcloud.rawValue)
    }
}

extension XMLElement {
    init(_ name: XMLName, text: String) {
        self.init(name, content: text.isEmpty ? [] : [.text(text)])
    }

    init(_ name: XMLName, children: [XMLElement]) {
        self.init(name, content: children.map { .element($0) })
    }
}

extension XMLWriter {
    /// Opens a document's root, and declares the prefixes of `Namespace`.
    mutating func openRoot(_ name: StaticString) {
        markup("<")
        markup(name)
        markup(#" xmlns:d="DAV:" xmlns:oc="http://owncloud.org/ns""#)
        markup(#" xmlns:nc="http://nextcloud.org/ns""#)
        markup(#" xmlns:x1="http://open-collaboration-services.org/ns">"#)
    }

    /// Writes a tree, with the prefixes of `Namespace` where they apply.
    mutating func prefixed(_ element: XMLElement) {
        guard let namespace = Namespace(rawValue: element.name.namespace),
            element.attributes.isEmpty
        else { return write(element) }
        let tag = namespace.prefix + element.name.local
        markup("<")
        text(tag)
        guard !element.content.isEmpty else { return markup("/>") }
        markup(">")
        for part in element.content {
            switch part {
            case .text(let value): text(value)
            case .element(let child): prefixed(child)
            }
        }
        markup("</")
        text(tag)
        markup(">")
    }
}

extension Response {
    /// The desktop apps accept only this spelling of the type.
    static let xmlHeaders = [
        HeaderField("Content-Type", "application/xml; charset=utf-8"),
        HeaderField("Cache-Control", "no-store"),
    ]

    static func xml(
        status: Int = 200, headers: [HeaderField] = [], _ body: (inout XMLWriter) throws -> Void
    ) rethrows -> Response {
        var xml = XMLWriter()
        xml.declaration()
        try body(&xml)
        return Response(status: status, headers: xmlHeaders + headers, body: .bytes(xml.bytes))
    }
}
