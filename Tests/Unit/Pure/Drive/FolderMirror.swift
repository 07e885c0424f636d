import Drive
import Schema
import Testing

/// A client that follows a folder as the API guide describes, one request at a time.
struct FolderMirror {
    private struct Listing {
        let folder: UInt64
        var position: SubtreePosition?
        var seen: Set<UInt64> = []
    }

    let root: UInt64
    let actor: Actor
    private(set) var items: [UInt64: SyncedItemInfo] = [:]
    /// Every id that an answer about the synced folder itself has had.
    private(set) var mentioned: Set<UInt64> = []
    private(set) var cursor: FolderCursor?
    private var listings: [Listing]

    init(of root: UInt64, as actor: Actor) {
        (self.root, self.actor) = (root, actor)
        listings = [Listing(folder: root)]
    }

    /// Sends one request, and returns whether the mirror is complete.
    mutating func step(_ shard: Shard, countMax: UInt32) throws -> Bool {
        var shard = shard
        shard.actor = actor
        guard listings.isEmpty, let cursor else {
            try list(shard, countMax)
            return false
        }
        let query = FolderChangesQuery(folder: root, cursor: cursor, countMax: countMax)
        let answer = try shard.ask(.folderChanges(query))
        guard case .folderChanges(let page) = answer else { throw Unexpected(answer: answer) }
        store(page.items, isAboutRoot: true)
        for gone in page.gone { items[gone.item] = nil }
        mentioned.formUnion((page.gone + page.relist).map(\.item))
        listings = page.relist.map { Listing(folder: $0.item) }
        self.cursor = page.cursor
        guard listings.isEmpty, page.cursor.sequence == page.cursor.head.sequence else {
            return false
        }
        items = items.filter { isConnected($0.key) }
        return true
    }

    mutating func catchUp(_ shard: Shard, countMax: UInt32 = 1_000) throws {
        for _ in 0..<10_000 where try step(shard, countMax: countMax) { return }
        Issue.record("the mirror doesn't catch up")
    }

    private mutating func list(_ shard: Shard, _ countMax: UInt32) throws {
        var listing = listings.removeFirst()
        let query = SubtreeQuery(
            folder: listing.folder, countMax: countMax, position: listing.position)
        let answer = try shard.ask(.subtree(query))
        if case .refused(let error) = answer, error.code == .folderGone, listing.folder != root {
            return
        }
        guard case .subtree(let page) = answer else { throw Unexpected(answer: answer) }
        #expect(page.items.count <= countMax)
        store(page.items, isAboutRoot: listing.folder == root)
        cursor = cursor ?? page.cursor
        listing.seen.formUnion(page.items.map(\.item))
        listing.position = page.position
        guard page.position == nil else { return listings.insert(listing, at: 0) }
        items = items.filter { number, item in
            listing.seen.contains(number)
                || item.parent != listing.folder && !listing.seen.contains(item.parent)
        }
    }

    private mutating func store(_ found: [SyncedItemInfo], isAboutRoot: Bool) {
        for item in found {
            items[item.item] = item
            if isAboutRoot { mentioned.formUnion([item.item, item.parent]) }
        }
    }

    private func isConnected(_ number: UInt64) -> Bool {
        sequence(first: number) { self.items[$0]?.parent }.prefix(200).contains(root)
    }

    private struct Unexpected: Error {
        let answer: DriveQueryAnswerAnswer
    }
}
