import RandomDraws
import Reconcile
import Testing

@Suite struct TreesTests {
    private var trees = SyncTrees(root: ModelTree.root)

    private mutating func loadSynced(_ id: UInt64, _ item: SyncItem) {
        let record = SyncRecord(
            remote: ServerItem(id, item), local: LocalItem(item, inode: id), synced: item)
        trees.load(record, as: SyncID(id))
    }

    @Test mutating func `a folder that moves out in a later page survives its parent's removal`() {
        loadSynced(2, SyncItem(.folder, "gone"))
        loadSynced(3, SyncItem(.folder, "moved", in: SyncID(2)))
        loadSynced(4, SyncItem(.file, "kept", in: SyncID(3)))
        loadSynced(5, SyncItem(.file, "deleted", in: SyncID(2)))
        trees.removeRemote(SyncID(2))
        trees.setRemote(ServerItem(3, SyncItem(.folder, "moved"), revision: 2))
        trees.pruneRemoved()
        #expect(trees.path(of: SyncID(4), on: .remote) == ["moved", "kept"])
        #expect(trees[SyncID(5)].remote == nil)
        #expect(trees.takeUnsaved() == [2, 3, 5].map(SyncID.init))
    }

    @Test mutating func `a fresh listing removes what it lacks, and old revisions are ignored`() {
        loadSynced(2, SyncItem(.file, "a"))
        loadSynced(3, SyncItem(.file, "b"))
        trees.setRemote(ServerItem(2, SyncItem(.file, "old"), revision: 0))
        trees.removeRemote(below: trees.root, except: [SyncID(2)])
        let operations = trees.plan(PlanOptions()).operations
        #expect(operations.map(\.action) == [.deleteLocal])
        #expect(operations.map(\.id) == [SyncID(3)])
    }

    @Test mutating func `orphans, cycles, duplicates and invalid names are reported`() {
        loadSynced(2, SyncItem(.file, "file"))
        let items = [
            SyncItem(.file, "orphan", in: SyncID(99)), SyncItem(.folder, "a", in: SyncID(12)),
            SyncItem(.folder, "b", in: SyncID(11)), SyncItem(.file, "file"),
            SyncItem(.folder, ".."),
            SyncItem(.file, "below", in: SyncID(14)), SyncItem(.file, "in a file", in: SyncID(2)),
            SyncItem(.file, "a/b"), SyncItem(.file, "valid"),
        ]
        for (id, item) in zip(UInt64(10)..., items) { trees.setRemote(ServerItem(id, item)) }
        let plan = trees.plan(PlanOptions())
        #expect(plan.operations.map(\.target.place.name) == ["valid"])
        #expect(plan.blocked.map(\.reason) == Array(repeating: .inconsistent, count: 8))
    }

    @Test mutating func `a held item keeps its folder from being deleted`() {
        loadSynced(2, SyncItem(.folder, "d"))
        loadSynced(3, SyncItem(.file, "f", in: SyncID(2)))
        trees.setLocal(SyncID(2), nil)
        var options = PlanOptions()
        options.held = [SyncID(3)]
        #expect(trees.plan(options).operations.isEmpty)
        #expect(trees.plan(PlanOptions()).operations.map(\.id) == [SyncID(2)])
    }

    @Test func `arbitrary records can be planned, and the indexes agree with them`() {
        for seed in 0..<300 as Range<UInt64> {
            var (trees, random) = (trees, SeededRandom(seed: seed))
            func item() -> SyncItem? {
                let parent = SyncID(random.chance(50) ? 1 : UInt64(1 + random.below(10)))
                let kind = random.pick([SyncItem.Kind.folder, .folder, .file])
                let name = random.pick(["a", "b", "c", "d", "e"])
                return random.chance(30)
                    ? nil : SyncItem(kind, name, in: parent, content: random.below(2))
            }
            for id in (0..<30 as Range<UInt64>).map({ 2 + $0 % 9 }) {
                let record = SyncRecord(
                    remote: item().map { ServerItem(id, $0) },
                    local: item().map { LocalItem($0, inode: id) }, synced: item())
                trees.load(record, as: SyncID(id))
                #expect(trees[SyncID(id)] == record)
            }
            _ = trees.plan(PlanOptions())
            for side in Side.allCases {
                for parent in trees.allIDs + [trees.root] {
                    let children = trees.allIDs.filter { trees[$0][side]?.place.parent == parent }
                    #expect(trees.children(of: parent, on: side).sorted() == children)
                    #expect(
                        trees.child(named: "a", in: parent, on: side)
                            == children.first { trees[$0][side]?.place.name == "a" })
                }
            }
        }
    }

    @Test mutating func `a first sync visits each item a few times, and an idle plan none`() {
        let count = 10_000
        var folder = trees.root
        for number in 0..<count {
            let id = trees.newProvisionalID()
            let item =
                number % 100 == 0
                ? SyncItem(.folder, "\(number)") : SyncItem(.file, "\(number)", in: folder)
            trees.setLocal(id, LocalItem(item, inode: UInt64(number)))
            if item.kind == .folder { folder = id }
        }
        var (visitCount, lastID) = (0, 1 as UInt64)
        for _ in 0..<count / 256 + 20 {
            let plan = trees.plan(PlanOptions()) { _, _, _ in
                visitCount += 1
                return .included
            }
            for operation in plan.operations {
                lastID += 1
                trees.complete(operation, remote: ServerItem(lastID, operation.target))
            }
        }
        #expect(trees.differingCount == 0)
        #expect(visitCount < 3 * count)
    }
}
