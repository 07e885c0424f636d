/// The path and optional query of a request line. It is kept encoded, since decoding it as a whole
/// would turn `%2F` inside a name into a separator.
package struct Target: Equatable, Sendable {
    package let text: String
    package let path: Substring
    package let query: Substring?

    /// Returns nil if the text has bytes that aren't allowed in a request line.
    package init?(_ text: String) {
        guard text.allBytesSatisfy({ (0x21...0x7E).contains($0) }) else { return nil }
        self.text = text
        if let mark = text.utf8.firstIndex(of: UInt8(ascii: "?")) {
            path = text[..<mark]
            query = text[text.index(after: mark)...]
        } else {
            path = text[...]
            query = nil
        }
    }

    /// The decoded path segments. Empty segments, as at the end of `/dav/folder/`, are left out.
    /// `.` and `..` are rejected, to prevent path traversal.
    package func names() throws(HTTPError) -> [String] {
        var names: [String] = []
        names.reserveCapacity(6)
        let bytes = text.utf8.span
        let end = path.utf8.count
        var (start, isEncoded) = (0, false)
        for index in 0...end {
            let byte = index < end ? bytes[index] : UInt8(ascii: "/")
            if byte == UInt8(ascii: "%") { isEncoded = true }
            guard byte == UInt8(ascii: "/") else { continue }
            defer { (start, isEncoded) = (index + 1, false) }
            guard start < index else { continue }
            var name = unsafe bytes.extracting(start..<index).withUnsafeBufferPointer {
                unsafe String(decoding: $0, as: UTF8.self)
            }
            if isEncoded { name = try decoded(name[...]) }
            if name == "." || name == ".." {
                throw .badRequest(
                    "bad_path", "the path contains the segment \(name); send a normalized path")
            }
            names.append(name)
        }
        return names
    }

    /// The value of the first query parameter with that name. It is empty if the parameter has no
    /// `=`.
    package func queryItem(_ name: String) throws(HTTPError) -> String? {
        for item in encodedQueryItems where try decoded(item.name, plusIsSpace: true) == name {
            return try decoded(item.value, plusIsSpace: true)
        }
        return nil
    }

    /// All query parameters, in order.
    package func queryItems() throws(HTTPError) -> [(name: String, value: String)] {
        try encodedQueryItems.map { (item) throws(HTTPError) in
            (try decoded(item.name, plusIsSpace: true), try decoded(item.value, plusIsSpace: true))
        }
    }

    private var encodedQueryItems: [(name: Substring, value: Substring)] {
        guard let query else { return [] }
        // Splitting bytes is much faster than splitting characters, and signed URLs are long.
        return query.utf8.split(separator: UInt8(ascii: "&")).map { item in
            let end = item.firstIndex(of: UInt8(ascii: "=")) ?? item.endIndex
            return (Substring(item[..<end]), Substring(item[end...].dropFirst()))
        }
    }

    private func decoded(_ text: Substring, plusIsSpace: Bool = false) throws(HTTPError) -> String {
        // The target is printable ASCII.
        guard text.utf8.contains(where: { $0 == UInt8(ascii: "%") || $0 == UInt8(ascii: "+") })
        else { return String(text) }
        var bytes: [UInt8] = []
        var rest = text.utf8[...]
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "%") {
                guard let high = hexDigit(rest.popFirst()), let low = hexDigit(rest.popFirst())
                else {
                    throw .badRequest(
                        "bad_encoding", "a % in \(self.text) is not followed by two hex digits")
                }
                bytes.append(high << 4 | low)
            } else {
                bytes.append(plusIsSpace && byte == UInt8(ascii: "+") ? 0x20 : byte)
            }
        }
        guard let result = String(validating: bytes, as: UTF8.self), !bytes.contains(0) else {
            throw .badRequest("bad_encoding", "\(self.text) is not UTF-8, or has a zero byte")
        }
        try HTTPError.checkMarks(in: result, of: "the URL")
        return result
    }
}

private func hexDigit(_ byte: UInt8?) -> UInt8? {
    guard let byte else { return nil }
    return switch byte {
    case UInt8(ascii: "0")...UInt8(ascii: "9"): byte - UInt8(ascii: "0")
    case UInt8(ascii: "a")...UInt8(ascii: "f"): byte - UInt8(ascii: "a") + 10
    case UInt8(ascii: "A")...UInt8(ascii: "F"): byte - UInt8(ascii: "A") + 10
    default: nil
    }
}
