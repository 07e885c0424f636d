/// A path in the user's drive, from its root.
struct RemotePath: Sendable {
    private(set) var names: [String] = []

    /// Resolves `.` and `..`. A relative path starts at the root too.
    init(_ text: String) {
        for name in text.pathComponents where name != "." {
            if name == ".." { _ = names.popLast() } else { names.append(name) }
        }
    }

    func appending(_ name: String) -> RemotePath {
        var path = self
        path.names.append(name)
        return path
    }

    /// The root is its own parent.
    var parent: RemotePath {
        var path = self
        _ = path.names.popLast()
        return path
    }

    var text: String { "/" + names.joined(separator: "/") }
}
