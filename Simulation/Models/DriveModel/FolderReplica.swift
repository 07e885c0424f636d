/// The items of a folder, as a client collects them from listings and from the feed.
///
/// 1. The replica follows the API guide, and knows nothing but the answers.
/// 2. After a last page of the feed that asks for no listing, it equals the folder at that moment.
package struct FolderReplica<Cursor, Position> {
    package enum Request {
        case list(UInt64, from: Position?)
        case changes(since: Cursor)
    }

    private struct Listing {
        let folder: UInt64
        var position: Position?
        var seen: Set<UInt64> = []
    }

    package let root: UInt64
    package private(set) var items: [UInt64: SyncedState] = [:]
    private var cursor: Cursor?
    private var listings: [Listing]

    package init(of root: UInt64) {
        self.root = root
        listings = [Listing(folder: root)]
    }

    package var next: Request {
        guard listings.isEmpty, let cursor else {
            return .list(listings[0].folder, from: listings[0].position)
        }
        return .changes(since: cursor)
    }

    package mutating func take(listed states: [SyncedState], next: Position?, cursor: Cursor) {
        // An inner folder may have moved above the root since the feed named it.
        for state in states where state.item != root { items[state.item] = state }
        listings[0].seen.formUnion(states.map(\.item))
        listings[0].position = next
        guard next == nil else { return }
        let listing = listings.removeFirst()
        self.cursor = self.cursor ?? cursor
        items = items.filter { number, item in
            listing.seen.contains(number)
                || item.parent != listing.folder && !listing.seen.contains(item.parent)
        }
    }

    /// Gives up a listing that was refused. The feed reports an inner folder that is gone, and
    /// after any other refusal the replica starts over.
    package mutating func takeRefusal(isGone: Bool) {
        if isGone, let listing = listings.first, listing.folder != root {
            listings.removeFirst()
        } else {
            self = FolderReplica(of: root)
        }
    }

    /// Takes a page of the feed, and returns whether the replica is complete (invariant 2).
    package mutating func take(
        changed states: [SyncedState], gone: [UInt64], relist: [UInt64], cursor: Cursor,
        hasMore: Bool
    ) -> Bool {
        for state in states { items[state.item] = state }
        for number in gone { items[number] = nil }
        listings = relist.map { Listing(folder: $0) }
        self.cursor = cursor
        guard listings.isEmpty, !hasMore else { return false }
        let items = items
        self.items = items.filter { number, _ in
            sequence(first: number) { items[$0]?.parent }.prefix(items.count + 1).contains(root)
        }
        return true
    }
}
