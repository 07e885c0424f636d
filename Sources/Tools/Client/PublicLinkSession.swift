internal import JSON

/// The address of a public link: `https://HOST/s/CODE`.
package struct PublicLinkURL: Equatable, Sendable {
    static let partCount = 4

    package let gateway: String
    let code: String

    /// Parses a URL that was split at its slashes.
    init?(_ parts: [String]) {
        guard parts.count >= Self.partCount, ["https:", "http:"].contains(parts[0]), parts[2] == "s"
        else { return nil }
        gateway = parts[0] + "//" + parts[1]
        code = String(parts[3].prefix { $0 != "?" && $0 != "#" })
        guard Self.isToken(code) else { return nil }
    }

    /// Whether the text is safe in a URL and in a header.
    fileprivate static func isToken(_ text: String) -> Bool {
        !text.isEmpty
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) }
    }
}

/// A public link that has been opened, and whose password was accepted.
struct PublicLinkSession: Sendable {
    let address: PublicLinkURL
    let headers: [String]
    /// The file or folder that the link leads to, with only its ID, name and type.
    let item: RemoteItem
    /// Whether the link only accepts uploads, and hides the folder's contents.
    let isUploadOnly: Bool
}

extension Login {
    /// Whether the gateway belongs to this login's cluster, as far as the client knows.
    package func isSameCluster(as other: String) -> Bool {
        other == gateway || UserConfigFolder().gateways(knownTo: gateway).list.contains(other)
    }

    /// Returns a login that acts as a guest of the link. It keeps the trusted authority, but the
    /// user's token is never sent to the link's server.
    package func opening(_ address: PublicLinkURL, password: () throws -> String) throws -> Login {
        var guest = self
        (guest.gateway, guest.token, guest.name) = (address.gateway, "", nil)
        let client = try APIClient(guest)
        let path = "links/\(address.code)"
        var keyHeader: [String] = []
        var answer = try client.ask("GET", path)
        if answer["needs_password"]?.boolean == true {
            let body = object([("password", .string(try password()))])
            guard let key = try client.ask("POST", path + "/open", body)["key"]?.string,
                PublicLinkURL.isToken(key)
            else { throw APIClient.Refused.malformed }
            keyHeader = ["Cairn-Link-Key: \(key)"]
            answer = try APIClient.value(of: client.send("GET", path, .none, keyHeader))
        }
        guest.link = PublicLinkSession(
            address: address, headers: ["Cairn-Link: \(address.code)"] + keyHeader,
            item: try RemoteItem(answer), isUploadOnly: answer["permission"]?.string == "upload")
        return guest
    }
}
