import HTTP
import Platform
import Testing

@Suite struct ProxyTests {
    private static func settings(url: String = "") throws -> ProxySettings {
        ProxySettings(
            publicURL: WebOrigin(url),
            trustedProxies: try #require(IPNetwork.list("127.0.0.1, 10.0.0.0/8,fd00::/8")))
    }

    private func origin(
        _ fields: [String: String], from peer: String = "10.0.0.1", url: String = ""
    )
        throws -> RequestOrigin
    {
        RequestOrigin(peer: peer, isTLS: false, try Self.settings(url: url)) {
            fields[$0] ?? ($0 == "Host" ? "node:7400" : nil)
        }
    }

    @Test(arguments: [
        ("X-Forwarded-For", "192.0.2.1", "192.0.2.1"),
        ("X-Forwarded-For", "6.6.6.6, 192.0.2.1, 10.9.9.9", "192.0.2.1"),
        ("X-Forwarded-For", "6.6.6.6, unknown", "10.0.0.1"),
        ("X-Forwarded-For", "192.0.2.1:5000", "192.0.2.1"),
        ("X-Forwarded-For", "::ffff:192.0.2.1, fd00::1", "192.0.2.1"),
        ("X-Forwarded-For", ",", "10.0.0.1"),
        ("Forwarded", #"for=6.6.6.6, For="[2001:DB8:0::1]:80";proto=https"#, "2001:db8::1"),
        ("Forwarded", #"for=6.6.6.6;host=", for=192.0.2.1"#, "192.0.2.1"),
    ])
    func `the client is the last hop that isn't a trusted proxy`(
        name: String, value: String, address: String
    ) throws {
        #expect(try origin([name: value]).address == address)
        #expect(try origin([name: value], from: "11.0.0.1").address == "11.0.0.1")
    }

    @Test func `only a trusted proxy states the scheme and the host`() throws {
        let fields = [
            "X-Forwarded-For": "192.0.2.1", "X-Forwarded-Proto": "https",
            "X-Forwarded-Host": "Cairn.example:443", "Forwarded": "for=6.6.6.6;host=evil.example",
        ]
        let proxied = try origin(fields, from: "::ffff:10.0.0.1")
        #expect(proxied.isSecure && proxied.isProxied && proxied.address == "192.0.2.1")
        #expect(proxied.url == "https://cairn.example")
        #expect(proxied.isOwnPage("https://cairn.example"))
        for page in ["http://cairn.example", "https://cairn.example:8443", "null"] {
            #expect(!proxied.isOwnPage(page), "\(page)")
        }
        let direct = try origin(fields, from: "192.0.2.2")
        #expect(!direct.isSecure && !direct.isProxied && direct.url == "http://node:7400")
    }

    @Test func `links use the public address, and requests for it count as secure`() throws {
        let url = "https://cairn.example"
        let direct = try origin([:], from: "192.0.2.2", url: url + "/")
        #expect(direct.url == url && !direct.isSecure && direct.isOwnPage(url))
        #expect(try origin(["Host": "cairn.example"], from: "192.0.2.2", url: url).isSecure)
    }

    @Test func `malformed settings are recognised`() {
        for text in ["proxy", "10.0.0.0/33", "10.0.0.0/", "::1/129", "10.0.0.1,x", "/"] {
            #expect(IPNetwork.list(text) == nil, "\(text)")
        }
        for text in ["cairn.example", "https://", "https://a/b", "https://a@b", "ftp://a"] {
            #expect(WebOrigin(text) == nil, "\(text)")
        }
    }

    @Test func `a proxy's connections count for its clients`() async throws {
        let settings = ServerSettings.changed { $0.connectionCountPerAddressMax = 2 }
        try await withServer(settings, answer: { _ in .text("ok") }) { server, _ in
            server.replace(proxy: try Self.settings(url: "https://test"))
            var clients: [Client] = []
            var answers: [Client.Answer] = []
            for number in [1, 1, 2, 3, 1] {
                let client = try Client(to: server.endpoint)
                clients.append(client)
                answers.append(
                    try client.ask("GET", "/", fields: "X-Forwarded-For: 192.0.2.\(number)\r\n"))
            }
            withExtendedLifetime(clients) {}
            #expect(answers.map(\.status) == [200, 200, 200, 200, 429])
            #expect(answers[0]["Strict-Transport-Security"] != nil)
        }
    }
}
