internal import Files
internal import XML

// A dead property is stored under a name of the form `{NAMESPACE}LOCAL`. Its value is the whole
// element as XML, so a listing copies it without parsing it.
extension ItemProperty {
    init(_ element: XMLElement) {
        self.init(
            name: element.name.description, value: String(decoding: element.bytes, as: UTF8.self))
    }

    /// The name of a dead property. It is nil for a property that WebDAV didn't store.
    var xmlName: XMLName? {
        let bytes = name.utf8
        guard bytes.first == UInt8(ascii: "{"), let end = bytes.lastIndex(of: UInt8(ascii: "}"))
        else { return nil }
        return XMLName(
            String(decoding: bytes[end...].dropFirst(), as: UTF8.self),
            in: String(decoding: bytes[..<end].dropFirst(), as: UTF8.self))
    }
}

extension XMLName {
    /// Whether clients may store a property with this name. The server's namespaces are reserved,
    /// so a sync client's listing never has to read the stored properties.
    var isDeadProperty: Bool {
        Namespace(rawValue: namespace) == nil || self == .dav("getcontentlanguage")
    }
}
