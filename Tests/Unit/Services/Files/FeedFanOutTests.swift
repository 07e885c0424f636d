import Accounts
import Files
import Identity
import Schema
import Testing
import VirtualWorld
import World

@Suite struct FeedFanOutTests {
    /// `@unchecked Sendable`: the simulator has one thread.
    private final class Counts: @unchecked Sendable {
        var told = 0
        var renewed = 0
        var ended = 0
    }

    private let node: VirtualFiles
    private let anna: Caller
    private let folder: ItemID
    private let staff: UInt64
    private let counts = Counts()

    init() throws {
        let node = try VirtualFiles()
        _ = try node.addUser("root")
        try node.command(.createGroup(CreateGroup(name: "staff", notes: "")))
        let directory = try #require(node.authenticator).directory
        staff = try #require(
            try node.run { _ in try await directory.principal("group:staff") }.0.number)
        let anna = try node.addUser("anna")
        folder = try node.run {
            let folder = try await $0.createFolder("news", in: .root(of: anna.drive), for: anna).id
            _ = try await $0.sharing.share(folder, with: ["group:staff"], as: .viewer, for: anna)
            return folder
        }
        (self.node, self.anna) = (node, anna)
    }

    /// Adds a member of the staff with 50 watchers, and returns the account.
    @discardableResult
    private func addWatchers(_ name: String, expires: UInt64? = nil) throws -> UInt64 {
        let account = try node.addUser(name).account.rawValue
        let authenticator = try #require(node.authenticator)
        let token = BearerToken(text: name)
        try node.command(
            .addMembers(AddMembers(group: staff, accounts: [AccountNumber(account: account)])))
        try node.command(
            .createAccountToken(
                CreateAccountToken(
                    account: account, kind: .program, hash: token.hash, name: "test",
                    expires: expires, isReadOnly: true)))
        let renewal: CallerRenewal = { [counts] in
            counts.renewed += 1
            var credentials = Credentials(from: "test")
            credentials.token = token.text
            return try await authenticator.renew(
                credentials, needing: AuthRequirement(.apiToken, writes: false))
        }
        for _ in 0..<50 {
            _ = try node.begin { [counts, anna] in
                var watcher = try await $0.feed.watchChanges(
                    in: anna.drive, for: renewal(), renewal: renewal)
                while (try? await watcher.next()) != nil { counts.told += 1 }
                counts.ended += 1
            }
        }
        node.simulator.run(for: .seconds(1))
        counts.renewed = 0
        return account
    }

    private func change(_ name: String, in parent: ItemID? = nil, wait: Duration = .seconds(1))
        throws
    {
        try node.run { [anna, folder] in
            try await $0.createFolder(name, in: parent ?? folder, for: anna)
        }
        node.simulator.run(for: wait)
    }

    @Test func `a crowd is told in paced batches, without reads of its own`() throws {
        for number in 0..<6 { try addWatchers("user\(number)") }
        try change("private", in: .root(of: anna.drive))
        #expect(counts.told == 0)
        try change("a", wait: .milliseconds(30))
        #expect(counts.told == 250)
        // The first batch hears of both further changes at once, and the second one of all three.
        try change("b", wait: .zero)
        try change("c")
        #expect(counts.told == 550 && counts.renewed == 0)
    }

    @Test func `a watcher in a crowd ends with its token or its membership`() throws {
        let (revoked, removed) = (try addWatchers("revoked"), try addWatchers("removed"))
        try addWatchers("expiring", expires: node.now.stored + 20_000_000_000)
        try change("a")
        #expect(counts.told == 150)
        try node.command(.revokeSessions(RevokeSessions(account: revoked)))
        try node.command(
            .removeMembers(RemoveMembers(group: staff, accounts: [AccountNumber(account: removed)]))
        )
        try change("b", wait: .seconds(30))
        #expect(counts.told == 200 && counts.ended == 100)
        try change("c")
        #expect(counts.told == 200 && counts.ended == 150)
    }
}
