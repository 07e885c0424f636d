internal import Coding
internal import HTTP

/// A URL in a user's tree of files, which is served at three addresses.
struct TreeURL {
    /// The segments that lead to the tree's root.
    let prefix: [String]
    /// The user that the URL names, if it names one.
    let user: String?
    let path: [String]

    /// Returns nil for a URL outside the tree.
    init?(_ names: [String]) {
        let count: Int
        if names.first == "dav" {
            count = 1
        } else if names.starts(with: ["remote.php", "webdav"]) {
            count = 2
        } else if names.count >= 4, names.starts(with: ["remote.php", "dav", "files"]) {
            count = 4
        } else {
            return nil
        }
        prefix = Array(names[..<count])
        user = count == 4 ? names[3] : nil
        path = Array(names[count...])
    }
}

/// The encoded path of a resource. It has no scheme and host, which the desktop apps would refuse.
func href(_ names: [String], isFolder: Bool) -> String {
    var text = ""
    for name in names {
        text += "/"
        text += percentEncoded(name)
    }
    return isFolder || names.isEmpty ? text + "/" : text
}

/// A URL or an absolute path in a header, such as `Destination`.
struct HeaderURL {
    /// The scheme and host, if the URL has them.
    let site: String?
    /// The decoded path segments.
    let names: [String]

    init(_ text: String) throws {
        let malformed = DAVError(400, "bad_url", "\(text) is neither a URL nor an absolute path")
        var path = Array(text.utf8)[...]
        let slash = UInt8(ascii: "/")
        if path.first == slash {
            site = nil
        } else {
            let parts = path.split(separator: slash, maxSplits: 3, omittingEmptySubsequences: false)
            guard parts.count >= 3, parts[1].isEmpty else { throw malformed }
            let host = parts[2].split(separator: UInt8(ascii: "@")).last ?? []
            // Nextcloud's app encodes the colons of a URL too.
            let decoded = try Self.decode([slash] + parts[0] + [slash] + host)
            guard decoded.count == 2, decoded[0].hasSuffix(":") else { throw malformed }
            site = decoded.joined(separator: "//").lowercased()
            path = path[parts[2].endIndex...]
        }
        names = try Self.decode(Array(path))
    }

    /// Some clients leave names unencoded, so even a `?` belongs to the name. Cutting the name
    /// there could replace another file.
    private static func decode(_ path: [UInt8]) throws -> [String] {
        var encoded = ""
        for byte in path {
            if (0x21...0x7E).contains(byte), byte != UInt8(ascii: "?") {
                encoded.unicodeScalars.append(Unicode.Scalar(byte))
            } else {
                encoded += (byte < 16 ? "%0" : "%") + String(byte, radix: 16)
            }
        }
        return try Target(encoded)?.itemNames() ?? []
    }
}

extension Target {
    /// The decoded path segments. An encoded slash is refused, because no name can contain one.
    func itemNames() throws -> [String] {
        let names = try names()
        guard !names.contains(where: { $0.utf8.contains(UInt8(ascii: "/")) }) else {
            throw DAVError(400, "bad_path", "a name can't contain a slash; choose another name")
        }
        return names
    }
}
