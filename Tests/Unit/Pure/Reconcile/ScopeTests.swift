import Reconcile
import Testing

@Suite struct ScopeTests {
    private var home: Household

    init() throws { home = try Household("mkdir d; write d/f 1; mkdir d/s; write d/s/g 2") }

    private mutating func sync(_ first: String, _ second: String) throws {
        try home.edit(0, first)
        try home.edit(1, second)
        for index in [0, 1, 0, 1] { try home.sync(index) }
    }

    private mutating func setScope(_ scope: Scope, of path: String) {
        home.devices[1].rules[path] = scope
        home.devices[1].trees.reconsiderScope()
        if let id = home.server.id(at: path) { home.devices[1].trees.reconsiderScope(of: id) }
    }

    @Test mutating func `a skipped folder stays as it is on both sides until it is included`()
        throws
    {
        setScope(.skipped, of: "d/s")
        try sync("write d/s/n 5", "rm d/s/g")
        #expect(home.server.listing == "d/ d/f=1 d/s/ d/s/g=2 d/s/n=5")
        #expect(home.devices[1].disk.listing == "d/ d/f=1 d/s/")
        #expect(home.devices[1].trees.differing.isEmpty)
        setScope(.included, of: "d/s")
        try home.converge()
        #expect(home.server.listing == "d/ d/f=1 d/s/ d/s/n=5")
    }

    @Test mutating func `a deleted folder with ignored files stays and isn't uploaded`() throws {
        setScope(.skipped, of: "d/s/i")
        try sync("rm d", "write d/s/i 5")
        home.devices[1].restart()
        try sync("", "")
        #expect(home.server.listing == "")
        #expect(home.devices[1].disk.listing == "d/ d/s/ d/s/i=5")
        #expect(home.devices[1].trees.differing.isEmpty)
        try sync("", "write d/s/n 6")
        #expect(home.server.listing == "d/ d/s/ d/s/n=6")
    }

    @Test mutating func `nothing is added to a folder before the server has its move`() throws {
        setScope(.skipped, of: "d/s")
        try sync("", "mv d/s s; write s/n 5; mv d/f s/f")
        #expect(home.server.listing == "d/ d/f=1 d/s/ d/s/g=2")
        setScope(.included, of: "d/s")
        try home.converge()
        #expect(home.server.listing == "d/ s/ s/f=1 s/g=2 s/n=5")
    }

    @Test mutating func `deleting a folder spares the excluded folder in it`() throws {
        setScope(.excluded, of: "d/s")
        try sync("", "")
        #expect(home.devices[1].disk.listing == "d/ d/f=1")
        try sync("", "rm d")
        #expect(home.server.listing == "d/ d/s/ d/s/g=2")
        #expect(home.devices[1].disk.listing == "")
    }

    @Test mutating func `excluding removes only synced files, and including restores them`() throws
    {
        try home.edit(1, "write d/f 5; write d/n 6")
        setScope(.excluded, of: "d")
        try sync("", "")
        #expect(home.devices[1].disk.listing == "d/ d/f=5 d/n=6")
        #expect(home.server.listing == "d/ d/f=1 d/s/ d/s/g=2")
        setScope(.included, of: "d")
        try home.converge()
        #expect(home.server.listing == "d/ d/f=5 d/n=6 d/s/ d/s/g=2")
    }

    @Test mutating func `a folder leaves and returns as it moves through an excluded one`() throws {
        setScope(.excluded, of: "x")
        try sync("mkdir x; mv d x/d", "")
        #expect(home.devices[1].disk.listing == "")
        try sync("mv x/d d", "")
        #expect(home.devices[1].disk.listing == "d/ d/f=1 d/s/ d/s/g=2")
    }

    @Test mutating func `a name that a kept folder holds is reported`() throws {
        setScope(.skipped, of: "d/i")
        try sync("rm d; write d 6", "write d/i 5")
        #expect(home.devices[1].blocked == [.nameTaken])
    }
}
