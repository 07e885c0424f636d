internal import Accounts
internal import Control
internal import Crypto
internal import JSON
internal import Schema

/// What the identity provider says about a user, in Cairn's terms.
struct UserClaims {
    let provider: IdentityProviderRow
    /// The claims of the verified ID token.
    let token: JSONValue
    var userInfo: JSONValue?

    private subscript(name: String) -> JSONValue? { token[name] ?? userInfo?[name] }

    /// Many providers put the profile only into the answer of their UserInfo endpoint.
    var needsUserInfo: Bool {
        ["name", "email", provider.groupsClaim].compactMap(\.self).contains { token[$0] == nil }
    }

    func identity() throws -> ExternalIdentity {
        let claim = provider.subjectClaim ?? "sub"
        guard let subject = Self.text(token[claim], byteCountMax: 255) else {
            throw SignedToken.refusal("it lacks the claim \(claim)")
        }
        return ExternalIdentity(issuer: provider.issuer, subject: subject)
    }

    /// The key of the provider's session comes first, then that of the user.
    var logoutKeys: [LogoutKey] {
        ["sid", "sub"].compactMap { claim in
            guard let value = token[claim]?.string, !value.isEmpty else { return nil }
            let parts = [provider.issuer, claim, value].map { Array($0.utf8) }
            return LogoutKey(hash: FixedBytes(array: Secrets.hash(lengthPrefixed(parts))))
        }
    }

    func login(_ challenge: LoginChallenge, _ result: LoginResult) throws -> ProviderLogin {
        let groups = try groups()
        let names = ["preferred_username", "email", "name"].compactMap { self[$0]?.string }
            .map { Self.plainName($0.transliterated.prefix { $0 != "@" }, countMax: 40) }
        // An address gives access to all that is shared with its domain, so it must be verified.
        let verified = [token, userInfo].compactMap(\.self).first {
            $0["email_verified"]?.boolean == true
        }
        return ProviderLogin(
            challenge: challenge, identity: try identity(), result: result,
            name: names.first { !$0.isEmpty } ?? "user",
            displayName: Self.text(self["name"], byteCountMax: 255),
            email: Self.text(verified?["email"], byteCountMax: ControlLimits.emailByteCountMax),
            groups: groups.map { ClaimedGroupName(name: Self.groupName($0)) },
            isAdministrator: provider.administratorGroup.map { wanted in
                groups.contains { $0.utf8.elementsEqual(wanted.utf8) }
            })
    }

    private func groups() throws -> [String] {
        guard let claim = provider.groupsClaim else { return [] }
        let groups = self[claim]?.strings.filter { !$0.isEmpty } ?? []
        // Entra ID replaces a long list with a reference, which must not count as no groups.
        guard groups.count <= ControlLimits().membershipCountMax,
            token["_claim_names"]?[claim] == nil
        else {
            throw ProviderClient.failure(
                "lists too many groups for you; an administrator must filter them there")
        }
        return groups
    }

    /// A name that Cairn can't store gets a hash, so that "staff!" doesn't join the group "staff".
    private static func groupName(_ claimed: String) -> String {
        let exact = plainName(claimed[...], countMax: ControlLimits.nameByteCountMax)
        if exact == claimed.lowercased(), claimed.allSatisfy(\.isASCII) { return exact }
        let start = plainName(claimed.transliterated[...], countMax: 40)
        let hash = Digest(array: Secrets.hash(Array(claimed.utf8))).hex.prefix(16)
        return "\(start.isEmpty ? "group" : start)-\(hash)"
    }

    private static func plainName(_ text: Substring, countMax: Int) -> String {
        let words = text.lowercased().split {
            !$0.isASCII || !($0.isLetter || $0.isNumber || "._-".contains($0))
        }
        let name = String(words.joined(separator: "-").drop { "._-".contains($0) }.prefix(countMax))
        // Commands would take a name of digits for the id of another account or group.
        return UInt64(name) == nil ? name : String("id\(name)".prefix(countMax))
    }

    private static func text(_ claim: JSONValue?, byteCountMax: Int) -> String? {
        guard let text = claim?.string, (1...byteCountMax).contains(text.utf8.count),
            !text.utf8.contains(0)
        else { return nil }
        return text
    }
}
