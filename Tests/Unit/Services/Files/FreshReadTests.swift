import Control
import Files
import Identity
import Testing
import World

@testable import Cluster

/// A gateway caches tokens and reads its own replica. Neither may serve what is out of date.
@Suite struct FreshReadTests {
    private let cluster: MeteredCluster
    private let token: String
    private let folder: ItemID

    init() throws {
        cluster = try MeteredCluster()
        let token = try Self.logIn(cluster)
        folder = try cluster.run(at: 1) { gateway in
            let caller = try await gateway.admit(token)
            return try await gateway.files.createFolder(
                "old", in: .root(of: caller.drive), for: caller
            ).id
        }
        self.token = token
        for node in 1...3 { _ = try admit(at: node) }
    }

    private static func logIn(_ cluster: MeteredCluster) throws -> String {
        try cluster.run(at: 1) { gateway in
            let guest = try await gateway.authenticator.admitGuest(from: "192.0.2.1")
            let login = LoginRequest(name: "anna", password: MeteredCluster.password)
            return try await gateway.authenticator.logIn(login, for: guest).token
        }
    }

    private func admit(at node: Int) throws -> Caller {
        try cluster.run(at: node) { [token] in try await $0.admit(token) }
    }

    private func name(at node: Int, for caller: Caller) -> String? {
        try? cluster.run(at: node) { [folder] in try await $0.files.item(folder, for: caller).name }
    }

    private func rename(at node: Int, for caller: Caller) throws {
        try cluster.run(at: node) { [folder] in
            _ = try await $0.files.update(folder, ItemUpdate(name: "new"), for: caller)
        }
    }

    @Test func `a cached token is refused everywhere after its logout`() throws {
        let caller = try admit(at: 2)
        try cluster.run(at: 2) { try await $0.authenticator.logOut(for: caller) }
        for node in 1...3 {
            let error = #expect(throws: ServiceError.self) { try admit(at: node) }
            #expect(error?.code == "unauthorized")
        }
    }

    @Test(arguments: [1, 3]) func `an isolated node accepts no cached token`(node: Int) throws {
        cluster.isolate(node)
        #expect(throws: (any Error).self) { try admit(at: node) }
    }

    @Test(arguments: [1, 3])
    func `only a request's first query relies on the barrier of its admission`(node: Int) throws {
        let caller = try admit(at: node)
        cluster.isolate(node)
        #expect(name(at: node, for: caller) == "old")
        #expect(name(at: node, for: caller) == nil)
    }

    @Test func `a request doesn't join a barrier that began before it`() throws {
        let costs = try cluster.measure(1, at: 3) { [token] gateway, _ in
            let first = Task(executorPreference: gateway.lane) { try await gateway.admit(token) }
            // A barrier takes a round trip of 200 µs.
            await gateway.lane.sleep(.microseconds(150))
            _ = try await gateway.admit(token)
            _ = try await first.value
        }.costs
        #expect(zip(Cost.allCases, costs).first { $0.0 == .barriers }?.1 == 4)
    }

    @Test func `requests that arrive during a barrier share the next`() throws {
        let costs = try cluster.measure(1, at: 3) { [token] gateway, _ in
            var tasks: [Task<Caller, any Error>] = []
            for _ in 0..<5 {
                tasks.append(
                    Task(executorPreference: gateway.lane) { try await gateway.admit(token) })
                await gateway.lane.sleep(.microseconds(30))
            }
            for task in tasks { _ = try await task.value }
        }.costs
        #expect(zip(Cost.allCases, costs).first { $0.0 == .barriers }?.1 == 4)
    }

    @Test func `a barrier that has timed out holds up no later request`() {
        cluster.isolate(3)
        for _ in 1...2 { #expect(throws: (any Error).self) { try admit(at: 3) } }
    }

    @Test func `it takes a majority of the clocks to end a session`() throws {
        let year = Duration.seconds(400 * 86_400)
        cluster.setClock(of: 3, offBy: year)
        for _ in 1...2 {
            _ = try admit(at: 3)
            cluster.rest(for: .seconds(5))
        }
        cluster.setClock(of: 2, offBy: year)
        cluster.rest(for: .seconds(5))
        for node in 1...3 { #expect(throws: ServiceError.self) { try admit(at: node) } }
    }

    @Test func `a slow request can't keep the barrier of its admission`() throws {
        let caller = try admit(at: 3)
        cluster.isolate(3)
        try rename(at: 2, for: admit(at: 2))
        cluster.rest(for: .milliseconds(200))
        #expect(name(at: 3, for: caller) == nil)
    }

    @Test func `a query after a command passes a new barrier`() throws {
        let caller = try admit(at: 3)
        try rename(at: 3, for: caller)
        cluster.isolate(3)
        #expect(name(at: 3, for: caller) == nil)
    }

    @Test func `a login after a snapshot revives no rights from before it`() {
        let changes = ControlChanges()
        var login = Control.Reach()
        login.rights = false
        changes.note(1, Control.Reach())
        changes.note(2, login)
        #expect(changes.rightsSince(at: 2) == 1)
        _ = StateMachineFactory(changes: changes).makeMemory(for: StateMachineFactory.control)
        changes.note(9, login)
        #expect(changes.rightsSince(at: 9) == 9)
    }

    @Test func `rights that may be newer than the shard's barrier void it`() throws {
        // Unlike a login, a logout ends the cached rights of all tokens.
        let other = try Self.logIn(cluster)
        try cluster.run(at: 1) { try await $0.authenticator.logOut(for: $0.admit(other)) }
        let caller = try admit(at: 3)
        cluster.isolate(3)
        #expect(name(at: 3, for: caller) == nil)
    }
}

extension MeteredCluster.Gateway {
    fileprivate func admit(_ token: String) async throws -> Caller {
        var credentials = Credentials(from: "192.0.2.1")
        credentials.token = token
        return try await authenticator.admit(
            credentials, needing: AuthRequirement([.session], writes: false), firstRead: .ownDrive)
    }
}
