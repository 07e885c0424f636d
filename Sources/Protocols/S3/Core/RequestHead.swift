internal import Coding
package import HTTP

/// The method, the address and the header fields of an S3 request.
package struct RequestHead {
    package typealias Parameter = (name: String, value: String)

    let method: String
    /// The path as it was sent.
    let path: Substring
    /// The end of `path` that names the bucket and the key.
    let resource: Substring
    /// The decoded bucket and key. Each is empty if the path has none.
    package let bucket: String
    package let key: String
    let query: [Parameter]
    /// The fields with their names in lower case. The values of a repeated field are joined.
    let headers: [HeaderField]

    /// `prefix` is the part of the path before the bucket.
    package init(
        method: String, path: Substring, prefix: String, query: [Parameter],
        headers: [HeaderField]
    ) throws {
        self.method = method
        self.path = path
        self.query = query
        resource = Substring(path.utf8.dropFirst(prefix.utf8.count))
        guard resource.isEmpty || resource.utf8.first == UInt8(ascii: "/") else {
            throw S3Error(.invalidURI, "the path must begin with a slash")
        }
        (bucket, key) = try Self.split(resource)
        guard !bucket.isEmpty || key.isEmpty else {
            throw S3Error(.invalidBucketName, "the path has a key, but no bucket")
        }
        self.headers = Self.merged(headers)
    }

    /// Decodes `bucket/key`, which may begin with a slash.
    static func split(_ path: Substring) throws -> (bucket: String, key: String) {
        var bytes = try percentDecoded(path)[...]
        if bytes.first == UInt8(ascii: "/") { bytes.removeFirst() }
        let bucket = bytes.prefix { $0 != UInt8(ascii: "/") }
        guard !bytes.contains(0), let name = String(validating: bucket, as: UTF8.self),
            let key = String(validating: bytes.dropFirst(bucket.count + 1), as: UTF8.self)
        else { throw S3Error(.invalidURI, "the path is not UTF-8, or has a zero byte") }
        for text in [name, key] { try HTTPError.checkMarks(in: text, of: "the path") }
        return (name, key)
    }

    private static func percentDecoded(_ text: Substring) throws -> [UInt8] {
        var bytes: [UInt8] = []
        var rest = Array(text.utf8)[...]
        bytes.reserveCapacity(rest.count)
        while let byte = rest.popFirst() {
            guard byte == UInt8(ascii: "%") else {
                bytes.append(byte)
                continue
            }
            guard let high = rest.popFirst().flatMap(hexValue),
                let low = rest.popFirst().flatMap(hexValue)
            else { throw S3Error(.invalidURI, "a % in the path is not followed by two hex digits") }
            bytes.append(high << 4 | low)
        }
        return bytes
    }

    /// Sorts the fields by name, which keeps the values of a repeated field in their order.
    private static func merged(_ fields: [HeaderField]) -> [HeaderField] {
        let sorted = fields.map { HeaderField($0.name.lowercased(), trimmed($0.value)) }
            .sorted { $0.name < $1.name }
        var merged: [HeaderField] = []
        merged.reserveCapacity(sorted.count)
        for field in sorted {
            if let last = merged.last, last.name == field.name {
                merged[merged.count - 1] = HeaderField(last.name, last.value + "," + field.value)
            } else {
                merged.append(field)
            }
        }
        return merged
    }

    /// The name must be in lower case.
    func header(_ name: String) -> String? { headers.first { $0.name == name }?.value }

    func parameter(_ name: String) -> String? { query.first { $0.name == name }?.value }

    /// The path with exactly the bytes encoded that a signer encodes.
    var normalizedPath: String {
        path.split(separator: "/", omittingEmptySubsequences: false).map { segment in
            percentEncoded(
                String(decoding: (try? Self.percentDecoded(segment)) ?? [], as: UTF8.self))
        }.joined(separator: "/")
    }
}

func hexValue(_ digit: UInt8) -> UInt8? {
    switch digit {
    case UInt8(ascii: "0")...UInt8(ascii: "9"): digit - UInt8(ascii: "0")
    case UInt8(ascii: "a")...UInt8(ascii: "f"): digit - UInt8(ascii: "a") + 10
    case UInt8(ascii: "A")...UInt8(ascii: "F"): digit - UInt8(ascii: "A") + 10
    default: nil
    }
}

/// Removes spaces and tabs from both ends.
func trimmed(_ text: String) -> String {
    func isBlank(_ byte: UInt8?) -> Bool { byte == 0x20 || byte == 0x09 }
    guard isBlank(text.utf8.first) || isBlank(text.utf8.last) else { return text }
    var bytes = text.utf8.drop(while: isBlank)
    while isBlank(bytes.last) { bytes.removeLast() }
    return String(Substring(bytes))
}

extension StringProtocol {
    /// Splits by bytes, which is much faster than by characters. Empty parts are left out.
    func fields(separatedBy separator: Unicode.Scalar) -> [String] {
        Array(utf8).split(separator: UInt8(ascii: separator)).map {
            String(decoding: $0, as: UTF8.self)
        }
    }
}
