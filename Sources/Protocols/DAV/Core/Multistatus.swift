internal import HTTP
internal import XML

/// The body of a response with status 207, which describes several resources.
final class Multistatus {
    var xml = XMLWriter()

    init() {
        xml.declaration()
        xml.openRoot("d:multistatus")
    }

    /// Adds a resource with those of its properties that were asked for.
    func add(href: String, _ properties: [XMLElement], _ selection: PropertySelection) {
        var (found, missing): ([XMLElement], [XMLElement]) = ([], [])
        switch selection.kind {
        case .all: found = properties
        case .names: found = properties.map { XMLElement($0.name) }
        case .listed:
            for name in selection.names {
                if let property = properties.first(where: { $0.name == name }) {
                    found.append(property)
                } else {
                    missing.append(XMLElement(name))
                }
            }
        }
        add(href: href, groups: [(200, found)] + (missing.isEmpty ? [] : [(404, missing)]))
    }

    /// Adds a resource whose properties are grouped by their status.
    func add(href: String, groups: [(status: Int, properties: [XMLElement])]) {
        xml.open("d:response")
        xml.element("d:href", href)
        for (status, properties) in groups {
            xml.openPropertyGroup()
            for property in properties { xml.prefixed(property) }
            xml.closePropertyGroup(status: status)
        }
        xml.close("d:response")
    }

    /// Ends the document, and returns the part that wasn't taken yet.
    func finish() -> [UInt8] {
        xml.close("d:multistatus")
        return xml.takeBytes()
    }

    func response() -> Response {
        Response(status: 207, headers: Response.xmlHeaders, body: .bytes(finish()))
    }
}

extension XMLWriter {
    mutating func openPropertyGroup() { markup("<d:propstat><d:prop>") }

    mutating func closePropertyGroup(status code: Int) {
        markup("</d:prop>")
        status(code)
        markup("</d:propstat>")
    }

    fileprivate mutating func status(_ code: Int) {
        markup("<d:status>HTTP/1.1 ")
        number(code)
        switch code {
        case 200: markup(" OK")
        case 403: markup(" Forbidden")
        case 404: markup(" Not Found")
        case 409: markup(" Conflict")
        case 423: markup(" Locked")
        case 424: markup(" Failed Dependency")
        case 507: markup(" Insufficient Storage")
        default: markup(" Status")
        }
        markup("</d:status>")
    }
}
