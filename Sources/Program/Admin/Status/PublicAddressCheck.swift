internal import Control
internal import JSON
internal import Outbound
internal import Platform
internal import Schema

/// Visits the cluster's public address as a user would. It sends no secret, because the address
/// may be wrong.
struct PublicAddressCheck {
    private typealias Finding = Checkup.Finding

    /// The size of the pieces in which Nextcloud's apps upload. Other clients send smaller ones.
    private static let bodyByteCount = 50_000_000
    private static let timeout = Duration.seconds(15)

    private let site: WebOrigin?
    private let trustedProxies: [IPNetwork]
    private let cluster: String

    init(_ settings: SettingsAnswer, cluster: String) {
        site = WebOrigin(settings[.clusterURL])
        trustedProxies = IPNetwork.list(settings[.trustedProxies]) ?? []
        self.cluster = cluster
    }

    func run() async -> [Checkup.Finding] {
        guard let site else {
            let text =
                "none is set, so links may name an address that others can't reach: `cairn admin "
                + "settings set cluster.url https://cairn.example.org`"
            return [Finding(.address, .note, text)]
        }
        let url = "\(site)/health/request"
        let response: HTTPPost.Response
        do { response = try await httpGet(url, headers: [], timeout: Self.timeout) } catch {
            return [finding(for: error, at: site)]
        }
        guard let arrived = Self.description(in: response), arrived["cluster"]?.string == cluster
        else {
            let text =
                "\(site) answers with status \(response.status), but not from this cluster; check the "
                + "name's DNS record, where the proxy forwards to, and the setting cluster.url"
            return [Finding(.address, .problem, text)]
        }
        let certificate =
            site.isSecure
            ? Finding(.certificate, .ok, "this machine trusts the certificate of \(site.hostName)")
            : Finding(.certificate, .problem, "\(site) sends passwords unencrypted; use https")
        let problems = await proxyProblems(at: url, arrived, isSecure: site.isSecure)
        let fine = Finding(.proxy, .ok, "client addresses, WebSockets and large uploads arrive")
        return [Finding(.address, .ok, "\(site) leads to this cluster"), certificate]
            + (problems.isEmpty ? [fine] : problems)
    }

    private func finding(for error: OutboundError, at site: WebOrigin) -> Finding {
        guard error.kind == .untrusted else {
            return Finding(
                .address, .problem,
                "\(site) doesn't answer from here (\(error)); check the name's DNS record, that the "
                    + "router and the firewall forward the port, and the proxy's log. Some routers "
                    + "forward only from outside, so try it from a phone too")
        }
        return Finding(
            .certificate, .problem,
            "the certificate of \(site) is expired, for another name, or from a private CA such as the "
                + "cluster's own, so browsers and apps warn. If a proxy has it, see that proxy's log; "
                + "otherwise add one, or use --client-tls-certificate")
    }

    private func proxyProblems(at url: String, _ arrived: JSONValue, isSecure: Bool) async
        -> [Finding]
    {
        var texts: [String] = []
        // A trusted proxy may name its own address, if this command runs on its machine.
        if let proxy = arrived["unheeded_proxy"]?.string.flatMap({ IPAddress($0) }),
            !trustedProxies.contains(where: { $0.contains(proxy) })
        {
            texts.append(
                "all users share the proxy's address and its limits: `cairn admin settings set "
                    + "cluster.trusted-proxies \(proxy)`")
        }
        if arrived["forwarded"]?.boolean == false, isSecure, arrived["tls"]?.boolean == false {
            texts.append("the proxy hides the users' addresses; make it set X-Forwarded-For")
        }
        let upgrade = [
            "Upgrade: websocket", "Connection: Upgrade", "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
        ]
        let socket = try? await httpGet(url, headers: upgrade, timeout: Self.timeout)
        if socket.flatMap(Self.description(in:))?["upgrade"]?.boolean != true {
            texts.append(
                "WebSockets don't pass, so pages don't update and editing fails; make the proxy "
                    + "forward the headers Upgrade and Connection")
        }
        var findings = texts.map { Finding(.proxy, .problem, $0) }
        let body = [UInt8](repeating: 0, count: Self.bodyByteCount)
        do {
            if try await HTTPPost(url, headers: [], body: body, timeout: Self.timeout).send().status
                == 413
            {
                let text =
                    "uploads of 50 MB are refused; lift the limit (nginx: client_max_body_size 0)"
                findings.append(Finding(.proxy, .problem, text))
            }
        } catch {
            findings.append(
                Finding(.proxy, .note, "an upload of 50 MB couldn't be tried (\(error))"))
        }
        return findings
    }

    private static func description(in response: HTTPPost.Response) -> JSONValue? {
        try? JSONValue(parsing: response.body, limits: JSONLimits(byteCountMax: 4096, depthMax: 2))
    }
}
