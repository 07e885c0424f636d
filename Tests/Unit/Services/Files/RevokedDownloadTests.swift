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

    enum LinkEvent: CaseIterable {
        case usedUp, revoked, expired, disabled, passwordSet, creatorDisabled, creatorDemoted
    }

    @Test(arguments: LinkEvent.allCases)
    func `a download lasts only as long as its link`(event: LinkEvent) throws {
        let node = try VirtualFiles(hasStorage: true)
        _ = try node.addUser("root")
        let (anna, bob) = try (node.addUser("anna"), node.addUser("bob"))
        let sample = try node.save(["file"], chunkCount: 15, for: anna)
        let client = try #require(node.storageClient)
        let authenticator = try #require(node.authenticator)
        let soon = WallTime(stored: node.now.stored + 8_000_000_000)
        let (link, guest) = try node.run { files in
            _ = try await files.sharing.share(
                sample.content.id, with: ["bob"], as: .editor, for: anna)
            var settings = ShareSettings(downloadLimit: 1)
            if event == .expired { settings.expires = soon }
            let (link, code) = try await files.sharing.createLink(
                to: sample.content.id, settings, for: bob)
            var credentials = Credentials(from: "192.0.2.1")
            credentials.link = (code, nil)
            let guest = try await authenticator.admit(
                credentials, needing: AuthRequirement(.link, writes: false))
            return (link.id, guest)
        }
        let download = try node.begin {
            try await $0.downloadAll(sample.content, for: guest) { await client.sleep(.seconds(1)) }
        }
        node.simulator.run(for: .seconds(7))
        #expect(download.result == nil)

        switch event {
        case .usedUp, .expired: break
        case .revoked: try node.run { try await $0.sharing.revokeShare(link, for: anna) }
        case .disabled, .passwordSet:
            let settings =
                event == .disabled
                ? ShareSettings(isDisabled: true) : ShareSettings(password: "open sesame")
            _ = try node.run { try await $0.sharing.updateShare(link, settings, for: anna) }
        case .creatorDisabled:
            let disable = SetAccountStatus(account: bob.account.rawValue, status: .disabled)
            try node.command(.setAccountStatus(disable))
        case .creatorDemoted:
            _ = try node.run {
                try await $0.sharing.share(sample.content.id, with: ["bob"], as: .viewer, for: anna)
            }
        }
        node.simulator.run(for: .seconds(event == .usedUp ? 12 : 6))
        switch try #require(download.result) {
        case .success(let bytes): #expect(event == .usedUp && bytes == sample.bytes)
        case .failure(let error):
            #expect(event != .usedUp && ServiceError(error)?.code == "no_link")
        }
    }
}
