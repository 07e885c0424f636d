internal import HTTP
internal import World
internal import XML

extension Response {
    static let xmlHeaders = [
        HeaderField("Content-Type", "application/xml"), HeaderField("Cache-Control", "no-store"),
    ]

    /// A document in the namespace of S3. `content` writes the children of its root.
    static func xml(
        _ root: StaticString, headers: [HeaderField] = [],
        _ content: (inout XMLWriter) throws -> Void
    ) rethrows -> Response {
        var xml = XMLWriter()
        xml.declaration()
        xml.open(root, namespace: "http://s3.amazonaws.com/doc/2006-03-01/")
        try content(&xml)
        xml.close(root)
        return Response(headers: xmlHeaders + headers, body: .bytes(xml.bytes))
    }
}

extension WallTime {
    /// The time as in `2026-12-21T19:35:13.000Z`. It has whole seconds, like `Last-Modified`.
    var s3Text: String { String(Substring(text.utf8.dropLast())) + ".000Z" }
}
