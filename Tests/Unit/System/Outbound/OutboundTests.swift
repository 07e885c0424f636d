import Glibc
import Outbound
import Testing

@Suite struct OutboundTests {
    private func bytes(of address: String) throws -> [UInt8] {
        let isIPv6 = address.contains(":")
        var bytes = [UInt8](repeating: 0, count: isIPv6 ? 16 : 4)
        let result = unsafe inet_pton(isIPv6 ? AF_INET6 : AF_INET, address, &bytes)
        try #require(result == 1)
        return bytes
    }

    /// A loopback port whose connections are established, but never answered.
    private func withSilentPort(_ body: (_ port: UInt16) async throws -> Void) async throws {
        let listener = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(listener) }
        var address = sockaddr()
        address.sa_family = sa_family_t(AF_INET)
        (address.sa_data.2, address.sa_data.5) = (127, 1)
        var size = socklen_t(MemoryLayout<sockaddr>.size)
        let isListening =
            unsafe bind(listener, &address, size) == 0 && listen(listener, 8) == 0
            && getsockname(listener, &address, &size) == 0
        try #require(isListening)
        let port = [address.sa_data.0, address.sa_data.1].map { UInt8(truncatingIfNeeded: $0) }
        try await body(UInt16(port[0]) << 8 | UInt16(port[1]))
    }

    private func failure(
        of url: String, headers: [String] = [], timeout: Duration = .seconds(600),
        isPublicOnly: Bool = false
    ) async -> OutboundError.Kind? {
        var post = HTTPPost(url, headers: headers, body: [1], timeout: timeout)
        post.isPublicOnly = isPublicOnly
        do { _ = try await post.send() } catch { return error.kind }
        return nil
    }

    @Test func `only addresses of the public internet are public`() throws {
        for address in [
            "0.0.0.0", "10.1.2.3", "100.64.0.0", "100.127.255.255", "127.0.0.1", "169.254.169.254",
            "172.16.0.0", "172.31.255.255", "192.0.0.8", "192.168.1.1", "198.19.0.1", "224.0.0.1",
            "255.255.255.255", "::", "::1", "::10.0.0.1", "::ffff:10.0.0.1", "64:ff9b::127.0.0.1",
            "64:ff9b:1::1", "2001::1", "2001:db8::1", "2002:7f00:1::", "fd00::1", "fe80::1",
            "ff02::1",
        ] {
            #expect(try !isPublicAddress(bytes(of: address)), "\(address)")
        }
        for address in [
            "1.1.1.1", "100.63.255.255", "100.128.0.0", "172.15.255.255", "172.32.0.0",
            "223.255.255.255", "::ffff:8.8.8.8", "64:ff9b::8.8.8.8", "2001:4860::8888", "2a00::1",
        ] {
            #expect(try isPublicAddress(bytes(of: address)), "\(address)")
        }
    }

    @Test func `no spelling of a private address is reached`() async throws {
        try await withSilentPort { port in
            for host in [
                "127.0.0.1", "localhost", "a.localhost", "2130706433", "0x7f.1", "0", "[::1]",
                "[::ffff:127.0.0.1]", "example.org@127.0.0.1",
            ] {
                let kind = await failure(
                    of: "http://\(host):\(port)/", timeout: .seconds(30), isPublicOnly: true)
                #expect(kind == .privateAddress, "\(host)")
            }
        }
    }

    @Test func `a request to a silent server ends at its timeout, or when cancelled`() async throws
    {
        try await withSilentPort { port in
            let url = "http://127.0.0.1:\(port)/"
            #expect(await failure(of: url, timeout: .milliseconds(50)) == .timedOut)
            let request = Task { await failure(of: url) }
            request.cancel()
            #expect(await request.value == .cancelled)
        }
    }

    @Test func `other protocols, and line breaks in headers, are refused`() async {
        #expect(await failure(of: "file:///etc/passwd") == .malformed)
        #expect(await failure(of: "http://127.0.0.1:1/", headers: ["A: b\r\nC: d"]) == .malformed)
    }
}
