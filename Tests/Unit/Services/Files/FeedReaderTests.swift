import Files
import Identity
import Schema
import Testing
import VirtualWorld
import World

@Suite struct FeedReaderTests {
    private let node: VirtualFiles
    private let anna: Caller
    private let bob: Caller

    init() throws {
        node = try VirtualFiles()
        _ = try node.addUser("root")
        (anna, bob) = (try node.addUser("anna"), try node.addUser("bob"))
    }

    @discardableResult
    private func folder(_ name: String, in parent: ItemID? = nil, of user: Caller) throws -> ItemID
    {
        try node.run {
            try await $0.createFolder(name, in: parent ?? .root(of: user.drive), for: user).id
        }
    }

    private func share(_ name: String, of user: Caller, expires: WallTime? = nil) throws -> ItemID {
        let item = try folder(name, of: user)
        try node.run {
            try await $0.sharing.share(item, with: ["bob"], as: .viewer, until: expires, for: user)
        }
        node.simulator.run(for: .milliseconds(500))
        return item
    }

    private func changes(_ start: ChangesRequest.Start) throws -> ChangePage {
        try node.run { [bob] in try await $0.feed.changes(ChangesRequest(from: start), for: bob) }
    }

    private func wait() throws -> VirtualFiles.Call<ChangePage> {
        let request = ChangesRequest(from: .cursor(try changes(.now).cursor))
        return try node.begin { [bob] in
            try await $0.feed.waitForChanges(request, timeout: .seconds(30), for: bob) { bob }
        }
    }

    @Test func `shares with one's own group don't make one's drive a shared one`() throws {
        try node.command(.createGroup(CreateGroup(name: "staff", notes: "")))
        let directory = try #require(node.authenticator).directory
        let staff = try #require(
            try node.run { _ in try await directory.principal("group:staff") }.0.number)
        var member = anna
        // With so many groups, a page of each group's list has 31 items.
        member.actor.groups = (0..<256).map { ActorGroup(group: staff + $0) }
        for number in 1...32 {
            let item = try folder("report \(number)", of: anna)
            try node.run { [anna] in
                try await $0.sharing.share(item, with: ["group:staff"], as: .viewer, for: anna)
            }
        }
        node.simulator.run(for: .seconds(5))
        var filter = SearchFilter()
        filter.text = "report"
        let found = try node.run { [member, filter] in
            try await $0.search.find(filter, PageRequest(), for: member)
        }
        #expect(found.items.count == 32)
    }

    @Test func `a wait ends for a visible change or at its timeout, and for nothing else`() throws {
        let team = try share("team", of: anna)
        var call = try wait()
        try folder("private", of: anna)
        node.simulator.run(for: .seconds(5))
        #expect(call.result == nil)
        try folder("plans", in: team, of: anna)
        node.simulator.run(for: .milliseconds(300))
        #expect(try call.result?.get().changes.map(\.path) == ["/team/plans"])

        call = try wait()
        node.simulator.run(for: .seconds(23))
        #expect(call.result == nil)
        node.simulator.run(for: .seconds(8))
        #expect(try call.result?.get().changes.isEmpty == true)
    }

    @Test func `a watcher reports new shares and their changes, but no private ones`() throws {
        let first = try node.run { [bob] in
            try await $0.feed.watchChanges(in: nil, for: bob) { bob }
        }
        func next(_ watcher: ChangeWatcher) throws -> VirtualFiles.Call<ChangeWatcher> {
            try node.begin { _ in
                var watcher = watcher
                try await watcher.next()
                return watcher
            }
        }
        var call = try next(first)
        let team = try share("team", of: anna)
        call = try next(try #require(call.result).get())
        try folder("private", of: anna)
        node.simulator.run(for: .seconds(5))
        #expect(call.result == nil)
        try folder("plans", in: team, of: anna)
        node.simulator.run(for: .milliseconds(300))
        _ = try #require(call.result).get()
    }

    @Test func `another account can't hide its changes behind the reader's device`() throws {
        let team = try share("team", of: anna)
        let device = try node.run { [bob] in
            try await $0.feed.registerDevice("phone", kind: "mobile", system: nil, for: bob)
        }
        let request = ChangesRequest(from: .cursor(try changes(.now).cursor), device: device)
        var (phone, impostor) = (bob, anna)
        (phone.device, impostor.device) = (device, device)
        try folder("mine", of: phone)
        try folder("plans", in: team, of: impostor)
        let page = try node.run { [bob] in try await $0.feed.changes(request, for: bob) }
        #expect(page.changes.map(\.path) == ["/team/plans"])
    }

    @Test func `an expired share is reported as deleted`() throws {
        let team = try share(
            "team", of: anna, expires: WallTime(stored: node.now.stored + 10_000_000_000))
        let cursor = try changes(.now).cursor
        node.simulator.run(for: .seconds(15))
        let found = try changes(.cursor(cursor)).changes
        #expect(found.map(\.kind) == [.deleted] && found.first?.item == team)
    }

    @Test func `a cursor stays short with many sharers, and says that it leaves some out`() throws {
        for number in 0..<66 {
            let user = try node.addUser("user\(number)")
            for name in ["one", "two", "three"] { _ = try share(name, of: user) }
        }
        let page = try changes(.now)
        #expect(page.isPartial && page.cursor.count < 5_000)
        #expect(try changes(.cursor(page.cursor)).changes.isEmpty)

        // A search continues through all drives.
        var (count, cursor) = (0, nil as String?)
        repeat {
            let request = PageRequest(cursor: cursor)
            let found = try node.run { [bob] in
                var filter = SearchFilter()
                filter.text = "two"
                return try await $0.search.find(filter, request, for: bob)
            }
            (count, cursor) = (found.countSoFar, found.cursor)
        } while cursor != nil
        #expect(count == 66)
    }
}
