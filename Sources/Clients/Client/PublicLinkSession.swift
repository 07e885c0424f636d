internal import APIModel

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

    /// Returns a login that acts as a guest of the link. It keeps the trusted CA, but the user's
    /// token is never sent to the link's server.
    package func opening(_ address: PublicLinkURL, password: () throws -> String) throws -> Login {
        var guest = self
        (guest.gateway, guest.token, guest.name) = (address.gateway, "", nil)
        let client = try APIClient(guest)
        var request = API.GetLink { $0.code = address.code }
        var link = try client.call(request)
        if link.needsPassword {
            let entered = try password()
            let open = API.OpenLink { ($0.code, $0.password) = (address.code, entered) }
            let key = try client.call(open).key
            guard PublicLinkURL.isToken(key) else { throw APIClient.Refused.malformed }
            request.key = key
            link = try client.call(request)
        }
        let keyHeader = request.key.map { ["Cairn-Link-Key: \($0)"] } ?? []
        guest.link = PublicLinkSession(
            address: address, headers: ["Cairn-Link: \(address.code)"] + keyHeader,
            item: try RemoteItem(link.json), isUploadOnly: link.permission == .upload)
        return guest
    }
}
