import Crypto
import Files
import Identity
import Schema
import Testing
import VirtualWorld

/// The limits on those who come through a link.
@Suite struct GuestTests {
    private let node: VirtualFiles
    private let authenticator: Authenticator
    private let anna: Caller

    init() throws {
        node = try VirtualFiles()
        authenticator = try #require(node.authenticator)
        _ = try node.addUser("root")
        anna = try node.addUser("anna")
    }

    private func link(_ settings: ShareSettings = ShareSettings()) throws -> (ItemID, code: String)
    {
        try node.run { [anna] in
            let folder = try await $0.createFolder("team", in: .root(of: anna.drive), for: anna).id
            return (folder, try await $0.sharing.createLink(to: folder, settings, for: anna).code)
        }
    }

    private func admit(_ code: String, token: String? = nil, firstRead: FirstRead? = nil) throws
        -> Caller
    {
        try node.run { [authenticator] _ in
            var credentials = Credentials(from: "192.0.2.1")
            (credentials.link, credentials.token) = ((code, nil), token)
            return try await authenticator.admit(
                credentials, needing: AuthRequirement([.link, .session], writes: false),
                firstRead: firstRead)
        }
    }

    @Test func `a link ends when the account of its creator is disabled`() throws {
        let code = try link().code
        _ = try admit(code)
        try node.command(
            .setAccountStatus(SetAccountStatus(account: anna.account.rawValue, status: .disabled)))
        node.simulator.run(for: .seconds(2))
        #expect(throws: Authenticator.noLink) { try admit(code) }
    }

    @Test func `a popular link saves a barrier, and still ends with its creator at once`() throws {
        let code = try link().code
        func savesBarrier() throws -> Bool {
            try admit(code, firstRead: .drive(anna.drive)).takeReadPoint(for: anna.drive) != nil
        }
        #expect(try [savesBarrier(), savesBarrier()] == [false, true])
        try node.command(
            .setAccountStatus(SetAccountStatus(account: anna.account.rawValue, status: .disabled)))
        for _ in 0..<2 { #expect(throws: Authenticator.noLink) { try savesBarrier() } }
    }

    @Test func `guesses at a link's password are limited across all networks`() throws {
        let code = try link(ShareSettings(password: "open sesame")).code
        let refusals = (1...110).map { number in
            node.refusal { [authenticator] _ in
                try await authenticator.openLink(
                    code, password: "guess", for: Caller(guestFrom: "10.\(number).0.1"))
            }
        }
        #expect(refusals.prefix(100).allSatisfy { $0 == "wrong_password" })
        #expect(refusals.suffix(10).contains("too_many_attempts"))
    }

    @Test func `logging in doesn't let a guest copy past the download limit`() throws {
        let (folder, code) = try link(ShareSettings(downloadLimit: 1))
        _ = try node.addUser("bob")
        let session = try node.run { [authenticator] _ in
            try await authenticator.logIn(
                LoginRequest(name: "bob", password: "bob"), for: Caller(guestFrom: "192.0.2.1"))
        }
        let bob = try admit(code, token: session.token)
        #expect(
            node.refusal { try await $0.copy(folder, to: .root(of: bob.drive), for: bob) }
                == "forbidden")
    }

    @Test func `a repeated chunk counts against a link's limit before it is stored`() throws {
        let (folder, code) = try link(ShareSettings(access: .uploadOnly, uploadLimit: 250))
        let guest = try admit(code)
        let bytes = [UInt8](repeating: 1, count: 100)
        let hash = unsafe SHA256.digest(of: bytes.span.bytes)
        @Sendable func begin(_ name: String, _ files: Files) async throws -> UploadID {
            var file = UploadRequest(.name(name, in: folder))
            file.byteCount = 200
            let chunks = DeclaredChunks([hash, hash], byteCounts: [100, 100])
            return try await files.uploads.beginUpload(of: file, chunks: chunks, for: guest).id
        }
        let id = try node.run { try await begin("a", $0) }
        // This node stores no chunks, so the request gets only as far as its reservation.
        let sending = try node.begin {
            try await $0.uploads.receive(
                chunks: 1..<2, onPage: 0, of: id, from: InMemoryByteSource(bytes), for: guest)
        }
        for _ in 0..<600 where sending.result == nil { node.simulator.run(for: .seconds(1)) }
        #expect(node.refusal { try await begin("b", $0) } == "link_byte_limit")
    }

    @Test func `a body counts towards the memory for as long as it is kept`() throws {
        let (guest, memory) = (try admit(link().code), authenticator.admission.memory)
        let held = try node.run {
            let source = InMemoryByteSource([UInt8](repeating: 1, count: 100_000))
            let body = try await $0.uploads.read(
                bodyOf: nil, atMost: 1 << 20, from: source, for: guest)
            return withExtendedLifetime(body) { memory.usage.held }
        }
        #expect(held >= 100_000 && memory.usage.held == 0)
    }
}
