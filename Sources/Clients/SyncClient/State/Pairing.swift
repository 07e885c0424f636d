internal import JSON

/// Which remote folder a local folder syncs with. The first run chooses it.
package struct Pairing: Equatable, Sendable {
    package enum Kind: String, Sendable { case sync, mount }

    package var kind: Kind
    /// The real path of the local folder.
    package var path: String
    var gateway = ""
    var account = ""
    /// The digest of the last login that was seen to belong to `account`.
    var loginDigest = ""
    /// The remote folder as the user named it. It may have been moved since.
    var remote = ""
    /// Where the remote folder was last seen, if that differs from `remote`.
    var movedRemote: String?
    var remoteID = ""
    /// The fingerprint of the key, once the folder has been mounted as a vault.
    var vault: String?
    /// Whether the folder also holds what is shared with the user.
    var hasShares = false
    var deviceID = ""
    package var deviceName = ""
    /// The options of the last run. Commands that sync briefly, such as `confirm`, use them too.
    var mergesText = true
    var upLimit: Int?
    var downLimit: Int?

    var folder: RealPath { RealPath(resolved: path) }

    var currentRemote: String { movedRemote ?? remote }

    private static var texts: [(String, WritableKeyPath<Pairing, String>)] {
        [
            ("path", \.path), ("gateway", \.gateway), ("account", \.account),
            ("login_digest", \.loginDigest), ("remote", \.remote), ("remote_id", \.remoteID),
            ("device_id", \.deviceID), ("device_name", \.deviceName),
        ]
    }

    var json: JSONValue {
        object(
            Self.texts.map { ($0, .string(self[keyPath: $1])) } + [
                ("kind", .string(kind.rawValue)), ("merge", .boolean(mergesText)),
                ("shared", .boolean(hasShares)),
                ("moved_remote", movedRemote.map { .string($0) } ?? .null),
                ("vault", vault.map { .string($0) } ?? .null),
                ("up_limit", upLimit.map(number) ?? .null),
                ("down_limit", downLimit.map(number) ?? .null),
            ])
    }
}

extension Pairing {
    /// Nil if the text is damaged.
    init?(parsing text: String) {
        let limits = JSONLimits(byteCountMax: 1 << 20, depthMax: 4)
        guard let json = try? JSONValue(parsing: Array(text.utf8), limits: limits),
            let kind = json["kind"]?.string.flatMap(Kind.init)
        else { return nil }
        self.init(kind: kind, path: "")
        for (name, field) in Self.texts {
            guard let text = json[name]?.string else { return nil }
            self[keyPath: field] = text
        }
        movedRemote = json["moved_remote"]?.string
        vault = json["vault"]?.string
        hasShares = json["shared"]?.boolean ?? false
        mergesText = json["merge"]?.boolean ?? true
        (upLimit, downLimit) = (json["up_limit"]?.integer, json["down_limit"]?.integer)
    }
}
