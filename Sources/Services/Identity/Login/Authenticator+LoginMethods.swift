internal import Control
package import Schema

/// The ways to log in that the cluster offers.
package struct LoginOptions: Sendable {
    /// The only address at which single sign-on and passkeys work.
    package let url: String?
    /// The identity provider's name. Nil if single sign-on is off.
    package let provider: String?
    package let isProviderRequired: Bool
    package let offersPasskeys: Bool
    /// Whether a user who has forgotten their password can get a link by mail.
    package let offersReset: Bool
}

/// The ways in which one account can log in.
package struct LoginMethods: Sendable {
    package let hasPassword: Bool
    package let isLinked: Bool
    package let passkeys: [PasskeyInfo]
}

extension Authenticator {
    package func loginOptions() async throws -> LoginOptions {
        let settings = try await settings()
        let provider = try await storedProvider()
        let site = SiteAddress(settings[.clusterURL])
        let isProviderRequired = provider != nil && settings[.ssoRequired]
        return LoginOptions(
            url: site?.origin, provider: provider.map { $0.label ?? "single sign-on" },
            isProviderRequired: isProviderRequired,
            offersPasskeys: site?.allowsPasskeys == true,
            offersReset: settings.sendsMail && !isProviderRequired)
    }

    package func loginMethods(for caller: Caller) async throws -> LoginMethods {
        guard let found = try await credentials(of: caller.account.rawValue) else {
            throw Self.unauthorized
        }
        var isLinked = false
        if let issuer = found.account.row.identity?.issuer,
            let provider = try await storedProvider()
        {
            isLinked = issuer.isEmpty || issuer == provider.issuer
        }
        return LoginMethods(
            hasPassword: found.credentials.password != nil, isLinked: isLinked,
            passkeys: found.credentials.passkeys.map { PasskeyInfo($0) })
    }

    package func credentials(of account: UInt64) async throws -> CredentialsAnswer? {
        let question = CredentialsQuery(account: AccountQuery(account: account))
        guard case .credentials(let found) = try await directory.ask(.credentials(question)) else {
            return nil
        }
        return found
    }

    /// The address of the web page. A request's `Host` won't do, because an attacker chooses it.
    func site() async throws -> SiteAddress {
        guard let site = SiteAddress(try await settings()[.clusterURL]) else {
            throw ServiceError(
                .conflict, "no_cluster_url",
                "the address of the web page is missing; first run `cairn admin settings set "
                    + "cluster.url https://cairn.example.org`")
        }
        return site
    }
}

/// The origin of a URL, as browsers write it.
struct SiteAddress {
    let origin: String
    let hostName: String

    init?(_ url: String) {
        let parts = url.lowercased().split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count > 2, let port = ["https:": ":443", "http:": ":80"][parts[0]],
            parts[1].isEmpty, !parts[2].isEmpty, !parts[2].contains("@"),
            url.utf8.allSatisfy({ (0x21...0x7e).contains($0) })
        else { return nil }
        let host = parts[2].dropLast(parts[2].hasSuffix(port) ? port.count : 0)
        origin = "\(parts[0])//\(host)"
        hostName = String(host.prefix { $0 != ":" })
    }

    /// Whether requests use TLS, or stay on this machine.
    var isSecure: Bool {
        origin.hasPrefix("https:") || ["localhost", "127.0.0.1"].contains(hostName)
    }

    /// Browsers refuse passkeys for IP addresses.
    var allowsPasskeys: Bool {
        isSecure && hostName.first != "[" && hostName.contains(where: \.isLetter)
    }
}
