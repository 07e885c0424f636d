import Drive
import Schema

extension Shard {
    /// The results from all pages.
    func found(_ query: SearchQuery) throws -> [ItemInfo] {
        var (query, items) = (query, [] as [ItemInfo])
        repeat {
            guard case .found(let page) = try ask(.search(query)) else { return items }
            items += page.items
            query.cursor = page.cursor
        } while query.cursor != nil
        return items
    }

    /// The changes from all pages; nil if the actor may not read the feed.
    func allChanges(after first: UInt64, countMax: UInt32) throws -> [Change]? {
        var (after, changes) = (first, [] as [Change])
        while true {
            guard
                case .changes(let page) = try ask(
                    .changes(ChangesQuery(after: after, countMax: countMax)))
            else { return nil }
            changes += page.changes
            after = page.sequenceSeen
            guard after < page.sequenceLast else { return changes }
        }
    }
}
