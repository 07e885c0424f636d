internal import Glibc
internal import JSON
internal import Platform
internal import World

/// A user's server address and token. `cairn login` writes them to a file that only its owner can
/// read.
package struct Login: Sendable {
    /// A gateway, such as `https://cairn.example.org`.
    package var gateway: String
    package var token: String
    /// The user's name. Nil if the token came from the environment.
    package var name: String?
    /// The file with the cluster's CA certificate. Nil if a public CA is used.
    package var authority: String?
    /// Nil unless the user has logged in with a password.
    package var passwordCheck: PasswordCheck?
    /// Set for a guest of a public link, who has no token.
    var link: PublicLinkSession?

    package init(gateway: String, token: String, name: String?, authority: String?) {
        self.gateway = gateway
        self.token = token
        self.name = name
        self.authority = authority
    }

    package struct LoginFileError: Error, CustomStringConvertible {
        package let description: String
    }

    package static func read(from folder: UserConfigFolder) throws -> Login {
        let path = folder.path("login.json")
        guard let text = try folder.textIfPresent(of: "login.json") else {
            throw LoginFileError(description: "you are not logged in; run `cairn login URL`")
        }
        let value = try JSONValue(
            parsing: Array(text.utf8), limits: JSONLimits(byteCountMax: 1 << 20, depthMax: 8))
        guard let token = value["token"]?.string, let gateway = value["gateway"]?.string else {
            throw LoginFileError(description: "\(path) is damaged; run `cairn login URL` again")
        }
        var login = Login(
            gateway: gateway, token: token, name: value["name"]?.string,
            authority: value["authority"]?.string)
        login.passwordCheck = value["password_check"]?.string.map { PasswordCheck(text: $0) }
        return login
    }

    package func write(to folder: UserConfigFolder) throws {
        let value = object([
            ("gateway", .string(gateway)), ("name", name.map { .string($0) } ?? .null),
            ("token", .string(token)),
            ("authority", authority.map { .string($0) } ?? .null),
            ("password_check", passwordCheck.map { .string($0.text) } ?? .null),
        ])
        try folder.write(value, to: "login.json")
    }
}

/// The folder that an XDG environment variable names, or else its default in the home folder.
package func xdgFolder(_ name: String, default path: String) -> String {
    func variable(_ name: String) -> String? {
        unsafe getenv(name).flatMap { unsafe String(validatingCString: $0) }
            .flatMap { $0.isEmpty ? nil : $0 }
    }
    var home = variable("HOME")
    if home == nil, let entry = unsafe getpwuid(getuid()) {
        home = unsafe String(cString: entry.pointee.pw_dir)
    }
    return variable(name) ?? (home ?? "") + "/" + path
}

/// The user's configuration directory, `~/.config/cairn`.
package struct UserConfigFolder: Sendable {
    package let root = xdgFolder("XDG_CONFIG_HOME", default: ".config") + "/cairn"

    package init() {}

    func path(_ name: String) -> String { root + "/" + name }

    func textIfPresent(of name: String) throws -> String? {
        do throws(FileError) { return try SmallFile.text(at: path(name)) } catch {
            guard error.kind == .notFound else { throw error }
            return nil
        }
    }

    func write(_ value: JSONValue, to name: String) throws {
        try write(text: value.indentedText + "\n", to: name)
    }

    func write(text: String, to name: String) throws {
        try create()
        try SmallFile.write(text, to: path(name))
    }

    func create() throws {
        var folder = root.hasPrefix("/") ? "" : "."
        for name in root.split(separator: "/") {
            folder += "/" + name
            try SmallFile.makeFolder(folder)
        }
    }

    package func removeLogin() { _ = unsafe unlink(path("login.json")) }

    // MARK: Gateways

    private func listName(of gateway: String) -> String {
        "gateways-" + gateway.map { $0.isLetter || $0.isNumber ? String($0) : "_" }.joined()
            + ".json"
    }

    /// Returns the cached failover gateways that `gateway` has listed. The list is stale after a
    /// minute. An empty list allows no failover, so it is stale after a second.
    func gateways(knownTo gateway: String) -> (list: [String], isFresh: Bool) {
        let path = path(listName(of: gateway))
        guard let text = try? SmallFile.text(at: path),
            let value = try? JSONValue(
                parsing: Array(text.utf8), limits: JSONLimits(byteCountMax: 1 << 20, depthMax: 8))
        else { return ([], false) }
        let now = SystemClock.shared.wallTime().nanosecondsSince1970
        let written = (try? LocalPath(root: path).status())?.modified.nanosecondsSince1970 ?? 0
        let list = value.items.compactMap(\.string)
        return (list, now - written < (list.isEmpty ? 1 : 60) * 1_000_000_000)
    }

    func remember(_ gateways: [String], knownTo gateway: String) {
        let value = JSONValue(array(gateways.map { JSONValue(.string($0)) }))
        try? write(value, to: listName(of: gateway))
    }
}
