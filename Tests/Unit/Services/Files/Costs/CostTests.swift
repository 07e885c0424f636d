import APIModel
import AllocationCounter
import Files
import Identity
import JSON
import Testing
import World

/// Pins the work of the most frequent requests, in counts that don't depend on the machine.
///
/// A request runs from the check of its token to the result of its use case, without HTTP. A file has
/// 10 KB, and a list has 50 files. The allocations include those of the virtual network and disk.
/// Most reads of a put are assertions that an inserted row is new, which a release build leaves out.
@Suite struct CostTests {
    private static let pinned = CostTable(
        """
                         barriers entries messages syncs crossings queries reads allocations kilobytes
        put, leader           1.0     3.0      6.2   3.0      12.3     0.0  27.1         636       275
        get, leader           2.0     0.0      2.1   0.0       2.0     1.0   3.0          85        52
        stat, leader          2.0     0.0      2.0   0.0       2.0     1.0   0.0          72        11
        list, leader          2.0     0.0      2.1   0.0       2.0     1.0   0.0         135       100
        put, follower         1.0     3.0      8.3   3.0      12.3     0.0  28.4         673       294
        get, follower         2.0     0.0      2.1   0.0       2.0     1.0   3.0          85        52
        stat, follower        2.0     0.0      2.0   0.0       2.0     1.0   0.0          72        11
        list, follower        2.0     0.0      2.1   0.0       2.0     1.0   0.0         134       100
        JSON of a list        0.0     0.0      0.1   0.0       0.0     0.0   0.0           4        34
        """)

    private static let requestCount = 100

    /// Runs in a process of its own, because other tests would take buffers from the shared pools.
    @Test func `requests cost neither more nor less than the pinned counts`() async {
        await #expect(processExitsWith: .success) { try CostTests.compareCosts() }
    }

    private static func compareCosts() throws {
        let cluster = try MeteredCluster()
        let token = try cluster.run(at: 1) { gateway in
            let guest = try await gateway.authenticator.admitGuest(from: "192.0.2.1")
            let login = LoginRequest(name: "anna", password: MeteredCluster.password)
            return try await gateway.authenticator.logIn(login, for: guest).token
        }
        var table = CostTable()
        for (node, role) in [(1, "leader"), (2, "follower")] {
            let user = User(cluster: cluster, node: node, token: token)
            // The first requests open sessions and fill pools.
            _ = try user.measure(3, in: "first at \(role)")
            table.rows += try user.measure(Self.requestCount, in: role)
        }
        table.rows.append(("JSON of a list", try Self.measureJSON(in: cluster)))
        let costs = Cost.allCases.filter { !$0.isOfHeap || Self.pinsHeap }
        let differences = table.differences(from: Self.pinned, in: costs)
        let advice = Self.pinsHeap ? "" : ", except its last two columns, which need `make test`"
        #expect(
            differences.isEmpty,
            "If the change is intended, pin this table\(advice):\n\(table.description)\n")
    }

    @Test func `a login empties the cache of tokens only if it ends a session`() throws {
        let cluster = try MeteredCluster()
        func logIn() throws -> String {
            try cluster.run(at: 1) { gateway in
                let guest = try await gateway.authenticator.admitGuest(from: "192.0.2.1")
                let login = LoginRequest(name: "anna", password: MeteredCluster.password)
                return try await gateway.authenticator.logIn(login, for: guest).token
            }
        }
        let oldest = User(cluster: cluster, node: 2, token: try logIn())
        func queryCount() throws -> Int {
            let costs = try cluster.measure(1, at: 2) { gateway, _ in
                _ = try await oldest.admit(gateway)
            }.costs
            return Int(costs[try #require(Cost.allCases.firstIndex(of: .queries))])
        }
        #expect(try queryCount() > 0)
        for _ in 2...499 { _ = try logIn() }
        // Another session's request pays for the settings, which are read now and then.
        let newest = User(cluster: cluster, node: 2, token: try logIn())
        try cluster.run(at: 2) { _ = try await newest.admit($0) }
        let count = try queryCount()
        #expect(count == 0)
        // An account has at most 500 tokens.
        _ = try logIn()
        #expect(throws: ServiceError.self) { try queryCount() }
    }

    @Test func `a table reports a count that has risen or fallen`() {
        func table(messages: Double) -> CostTable {
            var table = CostTable()
            table.rows = [("a get", Cost.allCases.map { $0 == .messages ? messages : 100 })]
            return CostTable(table.description)
        }
        let found = [3, 4.2, 5].map {
            table(messages: $0).differences(from: table(messages: 4), in: Cost.allCases)
        }
        #expect(found == [["a get: 3.0 messages, not 4.0"], [], ["a get: 5.0 messages, not 4.0"]])
    }

    /// Allocations are pinned for the optimised build of `make test`. Sanitizers don't count them.
    private static var pinsHeap: Bool {
        #if DEBUG
            false
        #else
            allocation_count() > 0
        #endif
    }

    private static func measureJSON(in cluster: MeteredCluster) throws -> [Double] {
        let time = WallTime(nanosecondsSince1970: 1_800_000_000_123_000_000)
        let page = API.ResultPage(
            (1_000..<1_050).map { number in
                API.Item {
                    ($0.id, $0.parent) = ("0123456789abcdef-\(number)", "0123456789abcdef-1")
                    ($0.kind, $0.name, $0.mediaType) = (.file, "photo \(number).jpg", "image/jpeg")
                    ($0.owner, $0.ownerName) = ("0123456789abcdef", "anna")
                    ($0.created, $0.modified, $0.versionCreated) = (time, time, time)
                    ($0.size, $0.version, $0.revision) = (10_000, 1, number)
                }
            }, total: 50)
        return try cluster.measure(requestCount, at: 1) { _, _ in
            var writer = JSONWriter()
            page.write(to: &writer)
        }.costs
    }
}

/// Calls the use cases of one node as the handlers of the REST API do.
private struct User: Sendable {
    let cluster: MeteredCluster
    let node: Int
    let token: String

    func admit(_ gateway: MeteredCluster.Gateway, reading item: ItemID? = nil) async throws
        -> Caller
    {
        var credentials = Credentials(from: "192.0.2.1")
        credentials.token = token
        return try await gateway.authenticator.admit(
            credentials, needing: AuthRequirement([.session], writes: item == nil),
            firstRead: item.map { .drive($0.drive) })
    }

    /// Puts files into a new folder, gets each for the first time, stats each, and lists the folder.
    func measure(_ count: Int, in name: String) throws -> [(name: String, values: [Double])] {
        let folder = try cluster.run(at: node) { gateway in
            let caller = try await admit(gateway)
            let root = ItemID.root(of: caller.drive)
            return try await gateway.files.createFolder(name, in: root, for: caller).id
        }
        let contents = (0..<count).map { [UInt8](repeating: UInt8($0), count: 10_000) }
        let puts = try cluster.measure(count, at: node) { gateway, number in
            var file = UploadRequest(.name("file \(1_000 + number)", in: folder))
            file.byteCount = contents[number].count
            return try await gateway.files.uploads.upload(
                file, from: InMemoryByteSource(contents[number]), for: admit(gateway))
        }
        let ids = try puts.results.map { try #require($0.item).id }
        // Reads before the next flush would find their rows in the write buffer. The rest lets the
        // groups fall asleep, so one request wakes them.
        cluster.rest(for: .seconds(6))
        _ = try cluster.run(at: node) { gateway in
            try await gateway.files.item(folder, path: [], for: admit(gateway, reading: folder))
        }
        let gets = try cluster.measure(count, at: node) { gateway, number in
            let caller = try await admit(gateway, reading: ids[number])
            let content = try await gateway.files.content(
                of: ids[number], version: nil, for: caller)
            return try await gateway.files.download(content, 0..<content.byteCount, for: caller)
                .inlineBytes
        }
        let stats = try cluster.measure(count, at: node) { gateway, number in
            try await gateway.files.item(
                ids[number], path: [], including: .collaborators,
                for: admit(gateway, reading: ids[number]))
        }
        let lists = try cluster.measure(count, at: node) { gateway, _ in
            try await gateway.files.list(
                folder, by: ItemOrder(), PageRequest(limit: 50, cursor: nil),
                for: admit(gateway, reading: folder))
        }
        let isContentIntact = gets.results == contents
        #expect(isContentIntact)
        #expect(stats.results.map(\.id) == ids)
        #expect(lists.results.allSatisfy { $0.elements.map(\.id) == Array(ids.prefix(50)) })
        return [
            ("put, \(name)", puts.costs), ("get, \(name)", gets.costs),
            ("stat, \(name)", stats.costs), ("list, \(name)", lists.costs),
        ]
    }
}
