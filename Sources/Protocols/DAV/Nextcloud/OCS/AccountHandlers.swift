internal import Files
internal import Identity
internal import JSON

/// The version of Nextcloud whose protocol this server speaks. The apps choose their requests by it.
/// From 33 on, iOS expects missing folders to be created without asking for that. Android warns of an
/// old version unless it has `extendedSupport`.
private let version = (major: 32, minor: 0, micro: 1, text: "32.0.1")

extension JSONValue.Content {
    /// The answer of `status.php`. ownCloud's apps refuse a product that is named Nextcloud.
    static var serverStatus: JSONValue.Content {
        .members([
            "installed": .boolean(true), "maintenance": .boolean(false),
            "needsDbUpgrade": .boolean(false), "version": .string(version.text + ".1"),
            "versionstring": .string(version.text), "edition": .string(""),
            "productname": .string("Cairn"), "extendedSupport": .boolean(true),
        ])
    }
}

// What the apps ask about the server and the account when they start.
extension DAVService {
    /// Each capability makes the apps send further requests, so only those that work are listed.
    func capabilities(_: DAVCall) async throws -> JSONValue.Content {
        let yes = JSONValue.Content.boolean(true)
        let capabilities: JSONValue.Content = .members([
            "core": .members([
                "pollinterval": number(60), "webdav-root": .string("remote.php/webdav"),
            ]),
            "dav": .members(["chunking": .string("1.0")]),
            "checksums": .members([
                "supportedTypes": .list([.string("SHA1")]), "preferredUploadType": .string("SHA1"),
            ]),
            "files": .members([
                "bigfilechunking": yes, "undelete": yes, "versioning": yes, "privateLinks": yes,
                // Proxies limit bodies, Cloudflare to 100 MB.
                "chunked_upload": .members(["max_size": number(50_000_000)]),
            ]),
            "files_sharing": Self.sharing(allowsLinks: try await authenticator.allowsLinks),
            // Without this, the desktop apps ignore every name with "(conflicted copy". They would
            // neither upload their own conflicted copies nor download those of `cairn sync`.
            "uploadConflictFiles": yes,
        ])
        return .members([
            "version": .members([
                "major": number(version.major), "minor": number(version.minor),
                "micro": number(version.micro), "string": .string(version.text),
                "edition": .string(""), "extendedSupport": .boolean(true),
            ]),
            "capabilities": capabilities,
        ])
    }

    private static func sharing(allowsLinks: Bool) -> JSONValue.Content {
        let (yes, no) = (JSONValue.Content.boolean(true), JSONValue.Content.boolean(false))
        // `expire_date.enabled` of links would mean that new links get a default expiry.
        let links: JSONValue.Content = .members([
            "enabled": .boolean(allowsLinks), "password": .members(["enforced": no]),
            "expire_date": .members(["enabled": no]), "multiple_links": yes, "send_mail": no,
            "upload": yes, "upload_files_drop": yes,
        ])
        return .members([
            "api_enabled": yes, "public": links, "resharing": no, "group_sharing": yes,
            "user": .members(["send_mail": no]),
            // Without the bit `share`, the desktop app says that sharing is disabled.
            "default_permissions": number(SharePermissions([.read, .share]).rawValue),
            "federation": .members(["outgoing": no, "incoming": no]),
        ])
    }

    func describeUser(_ call: DAVCall) async throws -> JSONValue.Content {
        let account = try await authenticator.account(for: call.caller)
        let usage = try await files.usage(for: call.caller)
        let share = Double(usage.used) / Double(max(usage.quota, usage.used, 1))
        let name = JSONValue.Content.string(account.user.displayName)
        return .members([
            "id": .string(account.user.name), "enabled": .boolean(true), "display-name": name,
            "displayname": name, "email": .optional(account.email), "groups": .array([]),
            "quota": .members([
                "free": number(usage.available), "used": number(usage.used),
                "total": number(usage.quota), "quota": number(usage.quota),
                "relative": .number(JSONNumber(milli: Int(share * 100_000))),
            ]),
        ])
    }

    /// An app calls this when its user logs out.
    func revokeAppPassword(_ call: DAVCall) async throws -> JSONValue.Content {
        try await authenticator.logOut(for: call.caller)
        return .array([])
    }
}
