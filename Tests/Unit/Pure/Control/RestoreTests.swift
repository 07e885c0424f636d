import Control
import ControlModel
import Schema
import Testing

/// A control group that is restored from a backup as a new cluster.
@Suite struct RestoreTests {
    private static let restore = ControlCommandBody.restoreCluster(
        RestoreCluster(
            cluster: FixedBytes { _ in 9 }, node: ControlGroup.identity("restored", key: 77)))

    @Test func `a restored cluster has a new name, one node in all shards, and all user data`()
        throws
    {
        var group = try ControlGroup()
        try group.done(.putZone(PutZone(name: "here", notes: "")))
        let second = try group.node("second", key: 2, zone: "here")
        _ = try group.token(3)
        let secret = PasswordVerifier(algorithm: "test", verifier: [1])
        for account in [1, try group.account("anna")] as [UInt64] {
            try group.done(.setPassword(SetPassword(account: account, password: secret)))
        }
        let shard = try group.shard(on: [1, second])
        try group.done(group.placing(after: 0))
        try group.done(.token(1, 1, .administrator))

        let node = try #require(try group.done(Self.restore).number)
        #expect(node == second + 1)
        #expect(try group.cluster()?.cluster == FixedBytes { _ in 9 })
        #expect(try group.node(1)?.state == .removed)
        #expect(try group.node(second)?.state == .removed)
        #expect(try group.node(node)?.state == .joining)
        let members = try group.shards().map(\.row.members)
        #expect(members.allSatisfy { $0.map(\.node) == [node] } && members.count == 3)
        #expect(try group.shards().map(\.shard).contains(shard))
        #expect(try group.placement()?.epoch == 0)
        // Passwords are the only secrets that remain.
        #expect(try group.tokens().isEmpty)
        let named = AccountQuery(name: "anna")
        let anna = try #require(try group.account(named)?.account.account)
        #expect(try group.credentials(anna)?.credentials.password == secret)
        #expect(try group.credentials(1)?.credentials.password == secret)
        #expect(try group.tokens(of: 1) == [])
        #expect(try group.problems() == [])

        // The restored cluster continues to work.
        let certificate = NodeCertificate(
            fingerprint: ControlGroup.bytes(78), expires: group.time + ControlGroup.hour)
        try group.done(.addCertificate(AddCertificate(node: node, certificate: certificate)))
        try group.done(
            .setNodeState(SetNodeState(node: node, state: .active, isForced: false)))
        try group.done(group.placing(after: 0))
        #expect(try group.problems() == [])
    }

    @Test func `the backup of a read-only cluster is restored as a writable one`() throws {
        var group = try ControlGroup()
        let put = PutSetting(name: Setting.readOnlyReason.name, value: SettingValue(text: "moving"))
        try group.done(.putSetting(put))
        #expect(try group.account(AccountQuery(account: 1))?.readOnlyReason == "moving")
        let node = ControlGroup.identity("restored", key: 77)
        try group.done(.restoreCluster(RestoreCluster(cluster: FixedBytes { _ in 9 }, node: node)))
        #expect(try #require(try group.account(AccountQuery(account: 1))).readOnlyReason == nil)
    }

    @Test func `only the cluster itself may restore, and only under a new name`() throws {
        var group = try ControlGroup()
        #expect(
            try group.refused(
                .restoreCluster(
                    RestoreCluster(
                        cluster: try #require(try group.cluster()?.cluster),
                        node: ControlGroup.identity("restored", key: 77)))) == .clusterExists)
        group.actor = 1
        #expect(try group.refused(Self.restore) == .forbidden)
    }
}
