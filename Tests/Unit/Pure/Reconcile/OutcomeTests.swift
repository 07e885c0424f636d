import Reconcile
import Testing

@Suite struct OutcomeTests {
    private static let start = "mkdir d; write d/f 1; write d/g 2; mkdir e; write h 3"
    private static let copy = "(conflicted copy, B, 1970-01-01)"

    /// What the first device does, what the second does, and the result.
    private static let table: [(String, String, String)] = [
        ("write n 5", "write n 5", "d/ d/f=1 d/g=2 e/ h=3 n=5"),
        ("write h 5", "write h 5", "d/ d/f=1 d/g=2 e/ h=5"),
        ("write h 5", "write h 6", "d/ d/f=1 d/g=2 e/ h=6 h \(copy)=5"),
        ("write h 6", "write h 5", "d/ d/f=1 d/g=2 e/ h=6 h \(copy)=5"),
        ("write n 5", "write n 6", "d/ d/f=1 d/g=2 e/ h=3 n=6 n \(copy)=5"),
        (
            "mkdir n; write n/a 5; write n/c 7", "mkdir n; write n/b 6; write n/c 7",
            "d/ d/f=1 d/g=2 e/ h=3 n/ n/a=5 n/b=6 n/c=7"
        ),
        (
            "mv d n", "mkdir n; write n/a 5; write n/f 1; write n/g 6",
            "e/ h=3 n/ n/a=5 n/f=1 n/g=2 n/g \(copy)=6"
        ),
        ("mv h n", "write n 3", "d/ d/f=1 d/g=2 e/ n=3"),
        ("mv h n", "write n 5", "d/ d/f=1 d/g=2 e/ n=5 n \(copy)=3"),
        ("write n 5", "mkdir n", "d/ d/f=1 d/g=2 e/ h=3 n/ n \(copy)=5"),
        ("mkdir n", "link n 5", "d/ d/f=1 d/g=2 e/ h=3 n/ n \(copy)@5"),
        ("write d/f 5; write d/n 6; rm d/g", "mv d e/x", "e/ e/x/ e/x/f=5 e/x/n=6 h=3"),
        ("mv d e/x", "write d/f 5; write d/n 6; rm d/g", "e/ e/x/ e/x/f=5 e/x/n=6 h=3"),
        ("mv h e/x", "write h 5", "d/ d/f=1 d/g=2 e/ e/x=5"),
        ("write h 5", "rm h", "d/ d/f=1 d/g=2 e/ h=5"),
        ("rm h", "write h 5", "d/ d/f=1 d/g=2 e/ h=5"),
        ("rm d", "write d/f 5; write d/n 6; mv h d/h", "d/ d/f=5 d/h=3 d/n=6 e/"),
        ("write d/f 5; write d/n 6; mv h d/h", "rm d", "d/ d/f=5 d/h=3 d/n=6 e/"),
        ("mv d e/x", "rm d", "e/ e/x/ e/x/f=1 e/x/g=2 h=3"),
        ("rm d", "mv d e/x", "e/ e/x/ e/x/f=1 e/x/g=2 h=3"),
        ("mv d/f f", "rm d", "e/ f=1 h=3"),
        ("rm d", "mv d/f f", "e/ f=1 h=3"),
        ("mv h x", "mv h y", "d/ d/f=1 d/g=2 e/ x=3"),
        ("write n 5", "mv h n", "d/ d/f=1 d/g=2 e/ n=5 n \(copy)=3"),
        ("mkdir n", "mv e n", "d/ d/f=1 d/g=2 h=3 n/ n \(copy)/"),
        ("mv d e/d", "mv e d/e", "e/ e/d/ e/d/f=1 e/d/g=2 h=3"),
        ("chmod h", "write h 5", "d/ d/f=1 d/g=2 e/ h=5*"),
        ("mv h x", "chmod h", "d/ d/f=1 d/g=2 e/ x=3*"),
        ("chmod h; touch h 9", "rm h", "d/ d/f=1 d/g=2 e/"),
        ("rm h", "chmod h; touch h 9", "d/ d/f=1 d/g=2 e/"),
        ("rm d", "rm d", "e/ h=3"),
        ("mv h x; mv d h; mv x d", "write h 5", "d=5 e/ h/ h/f=1 h/g=2"),
        ("mv d/f x; rm d; mv x d", "", "d=1 e/ h=3"),
        ("mv d x; mkdir d; mv x d/d", "", "d/ d/d/ d/d/f=1 d/d/g=2 e/ h=3"),
    ]

    @Test(arguments: table)
    func `concurrent changes have the documented outcome`(
        first: String, second: String, outcome: String
    ) throws {
        var home = try Household(Self.start)
        try home.edit(0, first)
        try home.edit(1, second)
        try home.converge()
        #expect(home.server.listing == outcome)
    }

    @Test func `a cycle of names is broken in a folder whose move waits for one of them`() throws {
        var home = try Household("mkdir m; write m/a 1; write m/b 2; mkdir q; write q/h 3")
        try home.edit(0, "mkdir m/t; mv m/a m/t/a; mv m/b m/t/b; mv m/t m/b; mv q/h m/a; mv m q/h")
        try home.converge()
        #expect(home.server.listing == "q/ q/h/ q/h/a=3 q/h/b/ q/h/b/a=1 q/h/b/b=2")
    }

    @Test(arguments: [
        ("rm d", "write d/f 5"), ("write d/f 5", "rm d"), ("write d/f 5", "write d/f 6"),
    ])
    func `a surviving edit keeps the file's id`(first: String, second: String) throws {
        var home = try Household(Self.start)
        let id = home.server.id(at: "d/f")
        try home.edit(0, first)
        try home.edit(1, second)
        try home.converge()
        #expect(home.server.id(at: "d/f") == id)
    }

    @Test func `an edit's modification time holds against a touch`() throws {
        var home = try Household(Self.start)
        try home.edit(0, "touch h 9; touch d/f 9")
        try home.edit(1, "write h 5; mv d/f f")
        try home.converge()
        #expect(home.server.byPath["h"] == SyncItem(.file, "h", content: 5))
        #expect(home.server.byPath["f"]?.modified == SyncItem(.file, "f", content: 9).modified)
    }

    @Test(arguments: [("rm d", SyncOperation.Action.deleteRemote), ("mv d x", .moveRemote)])
    func `a whole folder changes in one operation`(change: String, action: SyncOperation.Action)
        throws
    {
        var home = try Household(Self.start)
        let count = home.devices[0].completed.count
        try home.edit(0, change)
        try home.converge()
        #expect(home.devices[0].completed.dropFirst(count) == [action])
    }

    @Test func `a third device keeps its folder when the folder returns with a new id`() throws {
        var home = try Household(Self.start, deviceCount: 3)
        let inode = home.devices[2].disk.id(at: "d")
        let count = home.devices[2].completed.count
        try home.edit(0, "rm d")
        try home.edit(1, "write d/f 5")
        try home.converge()
        #expect(home.devices[2].disk.id(at: "d") == inode)
        #expect(Set(home.devices[2].completed.dropFirst(count)) == [.updateLocal, .deleteLocal])
    }

    @Test func `a folder that moves out just before its parent is trashed keeps its files`() throws
    {
        var home = try Household("mkdir d; mkdir d/s; write d/s/f 1")
        try home.edit(1, "rm d")
        home.devices[1].scan()
        home.devices[1].plan()
        try home.edit(0, "mv d/s s")
        try home.converge()
        #expect(home.devices[1].disk.listing == "s/ s/f=1")
    }

    @Test func `rejoining pairs by path and deletes nothing`() throws {
        var home = try Household(Self.start)
        try home.edit(0, "write n 5")
        try home.edit(1, "rm d/f; write h 6; write e/m 7")
        let disk = home.devices[1].disk
        home.devices[1] = Device(name: "B")
        home.devices[1].disk = disk
        try home.converge()
        #expect(home.server.listing == "d/ d/f=1 d/g=2 e/ e/m=7 h=6 h \(Self.copy)=3 n=5")
    }

    @Test func `an item that survives a deletion at a temporary name gets its name back`() throws {
        var home = try Household("write a 1; write b 2")
        try home.edit(0, "mv a x; mv b a; mv x b")
        try home.sync(0)
        home.devices[1].readFeed(of: home.server)
        home.devices[1].plan()
        _ = home.devices[1].run(at: 0, on: &home.server)
        let temporary = try #require(home.devices[1].disk.byPath.keys.first { $0.contains("(") })
        try home.edit(1, "write \(temporary.replacing(" ", with: "_")) 5")
        try home.edit(0, "rm a; rm b")
        try home.converge()
        #expect(home.server.listing == "\(temporary.prefix(1))=5")
    }
}
