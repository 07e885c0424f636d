import Control
import ControlModel
import Schema
import Testing

/// The subscriptions of account 1. Every command must get the same answer from the model.
@Suite struct PushSubscriptionTests {
    private struct Cluster {
        var group: ControlGroup
        var model: Model

        init() throws {
            group = try ControlGroup()
            model = Model(limits: ControlLimits(), time: group.time)
        }

        mutating func apply(_ body: ControlCommandBody) throws -> ControlAnswer {
            model.actor = group.actor
            let answer = try group.apply(body)
            #expect(model.apply(body, time: group.time).refused?.code == answer.refused?.code)
            return answer
        }

        mutating func logIn(_ hash: Int) throws -> UInt64 { try apply(.token(1, hash)).number ?? 0 }

        /// Returns why the command was refused.
        @discardableResult
        mutating func set(_ endpoint: String?, _ session: UInt64, expecting expected: String? = nil)
            throws -> ControlErrorCode?
        {
            let set = SetPushSubscription(
                account: 1, session: session,
                subscription: endpoint.map { PushSubscription(endpoint: $0, key: [], secret: []) },
                expectedEndpoint: expected)
            return try apply(.setPushSubscription(set)).refused?.code
        }

        func endpoints() throws -> [String] {
            let tokens = try group.tokens(of: 1)
            let expected = tokens.map { model.accounts[1]?.tokens[$0.token]?.push }
            #expect(tokens.map(\.row.push) == expected)
            #expect(try group.problems() == [])
            return tokens.compactMap(\.row.push?.endpoint)
        }
    }

    @Test func `an account keeps its ten newest endpoints, each once`() throws {
        var cluster = try Cluster()
        for (number, endpoint) in (Array(0..<12) + [5]).enumerated() {
            let session = try cluster.logIn(number)
            try cluster.set("\(endpoint)", session)
        }
        #expect(try cluster.endpoints() == ["2", "3", "4", "6", "7", "8", "9", "10", "11", "5"])
    }

    @Test func `neither an administrator nor a late report changes a subscription`() throws {
        var cluster = try Cluster()
        let session = try cluster.logIn(1)
        try cluster.set("new", session)
        try cluster.set(nil, session, expecting: "old")
        #expect(try cluster.endpoints() == ["new"])
        let create = CreateAccount(name: "anna", displayName: "Anna", isAdministrator: true)
        cluster.group.actor = try cluster.apply(.createAccount(create)).number ?? 0
        #expect(try cluster.set("other", session) == .forbidden)
    }

}
