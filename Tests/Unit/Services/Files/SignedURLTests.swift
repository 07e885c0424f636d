import Files
import Identity
import Schema
import Testing
import VirtualWorld
import World

/// A signed URL stands in for credentials, and gives no right of its own.
@Suite struct SignedURLTests {
    private let node: VirtualFiles
    private let authenticator: Authenticator
    private let anna: Caller
    private let file: ItemID

    private static let target = "/api/v1/files/1-2/chunks/0?version=1"
    private static let address = "192.0.2.1"
    private static let reading = AuthRequirement([.session, .apiToken, .link], writes: false)

    init() throws {
        node = try VirtualFiles()
        authenticator = try #require(node.authenticator)
        _ = try node.addUser("root")
        anna = try node.addUser("anna")
        file = try node.run { [anna] in
            var request = UploadRequest(.name("f", in: .root(of: anna.drive)))
            request.byteCount = 3
            let saved = try await $0.uploads.upload(
                request, from: InMemoryByteSource([1, 2, 3]), for: anna)
            return try #require(saved.item).id
        }
    }

    private func logIn(_ name: String) throws -> Credentials {
        var credentials = Credentials(from: Self.address)
        credentials.token = try node.run { [authenticator] _ in
            try await authenticator.logIn(
                LoginRequest(name: name, password: name), for: Caller(guestFrom: Self.address)
            ).token
        }
        return credentials
    }

    private func admit(_ credentials: Credentials) throws -> Caller {
        try node.run { [authenticator] _ in
            try await authenticator.admit(credentials, needing: Self.reading)
        }
    }

    private func sign(_ credentials: Credentials) throws -> String {
        let caller = try admit(credentials)
        return try node.run { [authenticator] _ in
            try await authenticator.signer(for: caller, presenting: credentials)
                .signature(method: "GET", target: Self.target)
        }
    }

    /// Downloads the file's chunk as the signature's holder. Returns the code of the error.
    private func use(_ signature: String, _ method: String = "GET", _ target: String = target)
        -> String?
    {
        node.refusal { [authenticator, file] files in
            let credentials = try await authenticator.credentials(
                signature: signature, method: method, target: target, from: "198.51.100.1")
            let caller = try await authenticator.admit(credentials, needing: Self.reading)
            let (content, range) = try await files.chunk(at: 0, of: file, version: 1, for: caller)
            #expect(try await files.download(content, range, for: caller).inlineBytes == [1, 2, 3])
        }
    }

    private func link(_ settings: ShareSettings) throws -> (ShareID, Credentials) {
        try node.run { [anna, file, authenticator] in
            let (share, code) = try await $0.sharing.createLink(to: file, settings, for: anna)
            var credentials = Credentials(from: Self.address)
            let key = try await authenticator.openLink(
                code, password: "open sesame", for: Caller(guestFrom: Self.address))
            credentials.link = (code, key)
            return (share.id, credentials)
        }
    }

    @Test func `a signature fits one method and one target, for 15 minutes`() throws {
        let signature = try sign(logIn("anna"))
        #expect(use(signature) == nil)
        #expect(use(signature, "PUT") == "signature_invalid")
        for other in ["1-3/chunks/0?version=1", "1-2/chunks/1?version=1", "1-2/chunks/0?version=2"]
        {
            #expect(use(signature, "GET", "/api/v1/files/" + other) == "signature_invalid")
        }
        for index in stride(from: 0, to: signature.count - 1, by: 7) {
            var changed = Array(signature)
            changed[index] = changed[index] == "A" ? "B" : "A"
            #expect(use(String(changed)) == "signature_invalid")
        }
        #expect(use("") == "signature_invalid" && use("?") == "signature_invalid")
        node.simulator.run(for: .seconds(14 * 60))
        #expect(use(signature) == nil)
        node.simulator.run(for: .seconds(60))
        #expect(use(signature) == "url_expired")
    }

    @Test func `a URL ends with its share, and with its session`() throws {
        _ = try node.addUser("bob")
        try node.run { [anna, file] in
            _ = try await $0.sharing.share(file, with: ["bob"], as: .viewer, for: anna)
        }
        let credentials = try logIn("bob")
        let (signature, bob) = (try sign(credentials), try admit(credentials))
        #expect(use(signature) == nil)
        try node.run { [anna, file] in
            _ = try await $0.sharing.share(file, with: ["bob"], as: .denied, for: anna)
        }
        #expect(use(signature) == "no_item")
        try node.run { [authenticator] _ in try await authenticator.logOut(for: bob) }
        #expect(use(signature) == "unauthorized")
    }

    @Test(arguments: ["link_password", "link_exhausted", "no_link"])
    func `a URL ends with its link's password, download limit or expiry`(code: String) throws {
        let (share, credentials) = try link(ShareSettings(password: "open sesame"))
        let signature = try sign(credentials)
        #expect(use(signature) == nil)
        let change =
            switch code {
            case "link_password": ShareSettings(password: "another one")
            case "link_exhausted": ShareSettings(downloadLimit: 1)
            default: ShareSettings(expires: WallTime(stored: node.now.stored + 5_000_000_000))
            }
        try node.run { [anna] in _ = try await $0.sharing.updateShare(share, change, for: anna) }
        if code == "no_link" {
            node.simulator.run(for: .seconds(10))
            // A shard learns the time from its log.
            try node.run { [anna] in
                _ = try await $0.createFolder("later", in: .root(of: anna.drive), for: anna)
            }
        }
        #expect(use(signature) == code)
    }

    @Test func `a signature leaves out what its request didn't need`() throws {
        var credentials = try link(ShareSettings()).1
        let length = try sign(credentials).count
        let junk = String(repeating: "x", count: 1_000)
        (credentials.token, credentials.isTokenImplicit) = (junk, true)
        credentials.link?.key = junk
        let signature = try sign(credentials)
        #expect(signature.count == length && use(signature) == nil)
    }
}
