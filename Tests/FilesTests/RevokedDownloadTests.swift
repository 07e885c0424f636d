import Files
import Identity
import Schema
import Storage
import Testing
import VirtualWorld
import World

@Suite struct RevokedDownloadTests {
    enum Event: CaseIterable { case revoked, contained, disabled, otherTokenRevoked }

    @Test(arguments: Event.allCases)
    func `a download lasts only as long as its token`(event: Event) throws {
        let node = try VirtualFiles(hasStorage: true)
        for name in ["root", "anna"] { _ = try node.addUser(name) }
        let (anna, other) = try (node.logIn("anna"), node.logIn("anna"))
        let sample = try node.save(["file"], chunkCount: 15, for: anna)
        let client = try #require(node.storageClient)
        let download = try node.begin {
            try await $0.downloadAll(sample.content, for: anna) { await client.sleep(.seconds(1)) }
        }
        node.simulator.run(for: .seconds(7))
        #expect(download.result == nil)

        let account = anna.account.rawValue
        switch event {
        case .revoked, .otherTokenRevoked:
            let token = try #require((event == .revoked ? anna : other).token).number
            try node.command(
                .revokeAccountToken(RevokeAccountToken(account: account, token: token)))
        case .contained:
            try node.command(.containAccount(ContainAccount(account: account, since: 0)))
        case .disabled:
            try node.command(
                .setAccountStatus(SetAccountStatus(account: account, status: .disabled)))
        }
        node.simulator.run(for: .seconds(event == .otherTokenRevoked ? 12 : 6))
        switch try #require(download.result) {
        case .success(let bytes): #expect(event == .otherTokenRevoked && bytes == sample.bytes)
        case .failure(let error):
            #expect(event != .otherTokenRevoked && ServiceError(error)?.code == "unauthorized")
        }
    }
}
