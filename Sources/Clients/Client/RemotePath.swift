/// A path in the cluster, as users write it.
///
///     /photos/cat.jpg                  in the user's own drive; the first slash is optional
///     anna:photos/cat.jpg              in the folder `photos`, which anna shares with the user
///     team:design/cat.jpg              in the team drive `design`
///     id:9e3779b97f4a7c15-17/cat.jpg   below the item with this ID
///     https://HOST/s/CODE/cat.jpg      below a public link
///
/// As in scp, a leading `/` or `./` makes a colon an ordinary character.
package struct RemotePath: Equatable, Sendable {
    package enum Root: Equatable, Sendable {
        case drive
        case shared(by: String, name: String)
        case id(String)
        case link(PublicLinkURL)
    }

    package let root: Root
    package private(set) var names: [String]

    /// Resolves `.` and `..`.
    package init(_ text: String) {
        let parts = text.pathComponents
        if let link = PublicLinkURL(parts) {
            root = .link(link)
            names = Self.resolved(parts.dropFirst(PublicLinkURL.partCount))
            return
        }
        let user = text.utf8.prefix { Self.isAlphanumeric($0) || ".-_".utf8.contains($0) }
        let rest = text.utf8.dropFirst(user.count)
        guard let first = user.first, Self.isAlphanumeric(first), rest.first == UInt8(ascii: ":")
        else {
            root = .drive
            names = Self.resolved(parts[...])
            return
        }
        let prefix = String(decoding: user, as: UTF8.self)
        let below = Self.resolved(
            String(decoding: rest.dropFirst(), as: UTF8.self).pathComponents[...])
        let top = below.first ?? ""
        root = prefix == "id" && Self.isID(top) ? .id(top) : .shared(by: prefix, name: top)
        names = Array(below.dropFirst())
    }

    private static func resolved(_ parts: ArraySlice<String>) -> [String] {
        var names: [String] = []
        for name in parts where name != "." {
            if name == ".." { _ = names.popLast() } else { names.append(name) }
        }
        return names
    }

    /// Whether the byte is a lowercase letter or a digit.
    private static func isAlphanumeric(_ byte: UInt8) -> Bool {
        (97...122).contains(byte) || (48...57).contains(byte)
    }

    private static func isID(_ text: String) -> Bool {
        let parts = text.split(separator: "-")
        return parts.count == 2 && UInt64(parts[0], radix: 16) != nil && UInt64(parts[1]) != nil
    }

    package func appending(_ name: String) -> RemotePath {
        var path = self
        path.names.append(name)
        return path
    }

    package func isAtOrBelow(_ folder: RemotePath) -> Bool {
        root == folder.root && names.starts(with: folder.names)
    }

    /// The root is its own parent.
    package var parent: RemotePath {
        var path = self
        _ = path.names.popLast()
        return path
    }

    /// The last component of the path as the user wrote it. Nil for `/`, a bare ID and a bare
    /// public link.
    package var lastName: String? {
        if case .shared(_, let name) = root { names.last ?? name } else { names.last }
    }

    /// The name of the team drive that the path is in, if any.
    package var team: String? {
        if case .shared("team", let name) = root { name } else { nil }
    }

    package var text: String {
        let below = names.map { "/" + $0 }.joined()
        return switch root {
        case .drive: names.isEmpty ? "/" : below
        case .shared(let user, let name): "\(user):\(name)\(below)"
        case .id(let id): "id:\(id)\(below)"
        case .link(let link): "\(link.gateway)/s/\(link.code)\(below)"
        }
    }
}
