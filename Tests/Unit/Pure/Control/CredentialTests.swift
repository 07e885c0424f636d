import Control
import ControlModel
import KeyValue
import Schema
import Testing

@Suite struct CredentialTests {
    private func login(_ account: UInt64, from network: String, _ hasSucceeded: Bool)
        -> ControlCommandBody
    {
        .recordLogin(RecordLogin(account: account, hasSucceeded: hasSucceeded, network: network))
    }

    @Test func `the first cluster key stays, and only the cluster reads it`() throws {
        var group = try ControlGroup()
        let trail = try group.audit()
        for number in 1...2 {
            try group.done(.createClusterKey(CreateClusterKey(key: ControlGroup.bytes(number))))
        }
        let first = ClusterKeyAnswer(row: ClusterKeyRow(key: ControlGroup.bytes(1)))
        #expect(try group.ask(.clusterKey(ClusterKeyQuery())) == .clusterKey(first))
        #expect(try group.audit() == trail)
        group.actor = 1
        #expect(
            try group.ask(.clusterKey(ClusterKeyQuery()))
                == .refused(ControlError(code: .forbidden, subject: 1)))
    }

    @Test func `failures lock their own network, and those of many lock unknown networks`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        try group.done(login(ann, from: "home", true))
        for network in 1...10 {
            #expect(try group.account(AccountQuery(account: ann))?.lockedUntil == nil)
            for _ in 0..<10 { try group.done(login(ann, from: "\(network)", false)) }
            #expect(try group.refused(login(ann, from: "\(network)", true)) == .accountLocked)
        }
        #expect(try group.refused(login(ann, from: "hotel", true)) == .accountLocked)
        try group.done(login(ann, from: "home", true))
        for _ in 0..<10 { try group.done(login(ann, from: "home", false)) }
        #expect(try group.refused(login(ann, from: "home", true)) == .accountLocked)
        group.time += 15 * 60 * ControlGroup.second
        try group.done(login(ann, from: "hotel", true))
    }

    @Test func `a revoked password or session creates no token`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        let session = try group.done(.token(ann, 1)).number
        var create = CreateAccountToken(
            account: ann, kind: .program, hash: ControlGroup.bytes(2), name: "a", isReadOnly: false,
            session: session)
        try group.done(.createAccountToken(create))
        try group.done(.setPassword(SetPassword(account: ann, revokesTokens: true)))
        #expect(try group.tokens(of: ann) == [])
        #expect(try group.refused(.createAccountToken(create)) == .noAccountToken)
        create.session = nil
        create.password = PasswordVerifier(algorithm: "argon2id", verifier: [1])
        #expect(try group.refused(.createAccountToken(create)) == .changed)
    }

    @Test func `logins don't push the acts of administrators out of the audit trail`() throws {
        var group = try ControlGroup()
        let ann = try group.account("ann")
        try group.done(.set("audit.max-entries", 100))
        let acts = try group.audit()
        group.isSelfService = true
        for number in 0..<150 { try group.done(.token(ann, number)) }
        let trail = try group.audit()
        #expect(trail.count == 100 && acts.allSatisfy(trail.contains))
        #expect(try ControlConsistencyChecker.problems(in: group.rows) == [])
        group.isSelfService = false
        for _ in 0..<110 { try group.done(.set("audit.max-entries", 100)) }
        #expect(try group.audit().map(\.row.kind) == Array(repeating: .settingSet, count: 100))
        #expect(try ControlConsistencyChecker.problems(in: group.rows) == [])
    }
}
