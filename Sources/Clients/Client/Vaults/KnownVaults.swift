internal import Descriptors
internal import Glibc
internal import JSON
package import Vault

/// The vaults that were created or unlocked on this machine, like ssh's `known_hosts`.
///
/// Only this record decides that a path is in a vault. So other paths cost no requests, the names
/// in a vault are never looked up in plain, and a server can't pass off a plain folder as the vault.
package struct KnownVaults: Sendable {
    private static let fileName = "vaults.json"

    package struct Entry: Equatable, Sendable {
        let server: String
        /// Nil if the vault was unlocked with a token, whose user is unknown.
        let user: String?
        package fileprivate(set) var path: RemotePath
        package let id: String
        package let fingerprint: String
    }

    private let login: Login
    /// The vaults of this login's account.
    package let entries: [Entry]

    package init(_ login: Login) throws {
        self.login = login
        entries = try Self.read().filter { Self.applies($0, to: login) }
    }

    /// The vault that is at or above a path.
    package func entry(containing path: RemotePath) -> Entry? {
        entries.first { path.isAtOrBelow($0.path) }
    }

    /// Records a vault. Refuses it if another one is known at this path.
    package func remember(
        _ path: RemotePath, _ configuration: VaultConfiguration, _ key: VaultKey
    ) throws {
        let new = Entry(
            server: login.gateway, user: login.name, path: path, id: configuration.id,
            fingerprint: key.fingerprint)
        try update { own in
            guard let known = own.first(where: { $0.path == path }) else { return own.append(new) }
            guard known.id == new.id, known.fingerprint == new.fingerprint else {
                throw VaultAccessError.replaced(path)
            }
        }
    }

    /// Locks and forgets the vaults at or below a path.
    package func forget(atOrBelow path: RemotePath) throws {
        let gone = entries.filter { $0.path.isAtOrBelow(path) }
        guard !gone.isEmpty else { return }
        for entry in gone { try UnlockedKeys().remove(entry) }
        try update { $0.removeAll { gone.contains($0) } }
    }

    /// Follows a move or a copy of the vaults at or below a path.
    package func follow(_ source: RemotePath, to destination: RemotePath, isMove: Bool) throws {
        guard entries.contains(where: { $0.path.isAtOrBelow(source) }) else { return }
        try update { own in
            let followed = own.filter { $0.path.isAtOrBelow(source) }.map { entry in
                var new = entry
                new.path = entry.path.names.dropFirst(source.names.count).reduce(destination) {
                    $0.appending($1)
                }
                return new
            }
            own.removeAll { entry in
                isMove && entry.path.isAtOrBelow(source)
                    || followed.contains { $0.path == entry.path }
            }
            own += followed
        }
    }

    // MARK: The file

    private static func applies(_ entry: Entry, to login: Login) -> Bool {
        guard login.link == nil else { return false }
        let other = Login(gateway: entry.server, token: "", name: nil, authority: nil)
        return (login.isSameCluster(as: entry.server) || other.isSameCluster(as: login.gateway))
            && (entry.user == nil || login.name == nil
                || entry.user?.lowercased() == login.name?.lowercased())
    }

    private func update(_ change: (inout [Entry]) throws -> Void) throws {
        let folder = UserConfigFolder()
        try folder.create()
        // Without the lock, one of two concurrent commands could lose its record.
        let lock = try LocalPath(root: folder.root).openFolder()
        try lock.use { number in
            _ = flock(number, LOCK_EX)
            let all = try Self.read()
            var own = all.filter { Self.applies($0, to: login) }
            try change(&own)
            let rows = (all.filter { !Self.applies($0, to: login) } + own).map { entry in
                object([
                    ("server", .string(entry.server)),
                    ("user", entry.user.map { .string($0) } ?? .null),
                    ("path", .string(entry.path.text)), ("id", .string(entry.id)),
                    ("fingerprint", .string(entry.fingerprint)),
                ])
            }
            try folder.write(JSONValue(array(rows)), to: Self.fileName)
        }
    }

    /// A damaged file is an error, because ignoring it would let plaintext into a vault.
    private static func read() throws -> [Entry] {
        let folder = UserConfigFolder()
        // A user without a readable configuration folder has recorded nothing.
        guard unsafe access(folder.path(fileName), F_OK) == 0,
            let text = try folder.textIfPresent(of: fileName)
        else { return [] }
        let damaged = VaultAccessError(
            "\(folder.path(fileName)) is damaged; delete it, and unlock your vaults again")
        let limits = JSONLimits(byteCountMax: 1 << 20, depthMax: 4)
        guard let value = try? JSONValue(parsing: Array(text.utf8), limits: limits),
            case .array(let rows) = value.content
        else { throw damaged }
        return try rows.map { row in
            guard let server = row["server"]?.string, let path = row["path"]?.string,
                let id = row["id"]?.string, let fingerprint = row["fingerprint"]?.string
            else { throw damaged }
            return Entry(
                server: server, user: row["user"]?.string, path: RemotePath(path), id: id,
                fingerprint: fingerprint)
        }
    }
}
