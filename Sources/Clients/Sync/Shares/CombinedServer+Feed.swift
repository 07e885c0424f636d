package import Reconcile
import Synchronization
import World

extension CombinedServer {
    private typealias Feed = CombinedPosition.Feed

    package func tree(below folder: SyncID, page: String?) async throws -> TreePage {
        guard folder != root else { return try await wholeTree(page: page) }
        let feed = Feed(drive: folder.drive, id: "", name: "")
        do {
            var answer = try await server(of: feed.drive).tree(
                below: folder.withoutDrive, page: page)
            answer.items = try answer.items.map { try item($0, of: feed) }
            answer.root = nil
            return answer
        } catch let error as ServerError where error.endsShare && feed.drive != 0 {
            throw ServerError(.notFound, "the share has just ended")
        }
    }

    package func children(of folder: SyncID) async throws -> [ServerItem]? {
        guard folder != Self.sharesFolder else { return nil }
        let feed = Feed(drive: folder.drive, id: "", name: "")
        guard folder == root else {
            let items = try? await server(of: feed.drive).children(of: folder.withoutDrive)
            return try items?.filter { $0.id != folder.withoutDrive }.map { try item($0, of: feed) }
        }
        guard let items = try await own.children(of: root) else { return nil }
        return items + [sharesFolder(named: try await list(after: Self.start, wait: .zero).name)]
    }

    private static let start = CombinedPosition(
        feeds: [Feed(drive: 0, id: "", name: "")], folderName: "Shared with me")

    /// Lists one drive after the other.
    private func wholeTree(page token: String?) async throws -> TreePage {
        var position = try CombinedPosition(token ?? "")
        var page = TreePage(items: [], nextPage: nil, cursor: "")
        if token == nil {
            let list = try await list(after: Self.start, wait: .zero)
            position.feeds = try Self.start.feeds + feeds(of: list)
            (position.folderName, position.fingerprint) = (list.name, list.fingerprint)
            page.items = [sharesFolder(named: list.name)]
        }
        // Shares that can't be opened get no pages, of which the engine takes only so many.
        repeat {
            try await readItems(at: &position, into: &page)
        } while page.items.isEmpty && position.page == nil && position.index < position.feeds.count
        if position.index < position.feeds.count { page.nextPage = position.text }
        (position.index, position.page) = (0, nil)
        page.cursor = position.text
        return page
    }

    private func readItems(
        at position: inout CombinedPosition, into page: inout TreePage
    ) async throws {
        let feed = position.feeds[position.index]
        do {
            let server = try server(of: feed.drive)
            let answer = try await server.tree(below: server.root, page: position.page)
            if feed.drive == 0 {
                page.root = answer.root
            } else if let top = answer.root {
                page.items.append(try item(top, of: feed))
            }
            page.items += try answer.items.map { try item($0, of: feed) }
            position.feeds[position.index].cursor = feed.cursor ?? answer.cursor
            position.page = answer.nextPage
        } catch let error as ServerError where error.endsShare && feed.drive != 0 {
            // If a part of the share is listed, its cursor makes the feed report the end.
            position.feeds[position.index].isPartlyListed = feed.cursor != nil
            position.page = nil
        }
        if position.page == nil { position.index += 1 }
    }

    package func changes(since cursor: String, wait: Duration) async throws -> ChangePage {
        let old = try CombinedPosition(cursor)
        guard old.feeds.dropFirst().allSatisfy({ numbers.id(of: $0.drive) == $0.id }) else {
            throw ServerError(.rewound, "the numbers of the shares were lost")
        }
        let list = try await list(after: old, wait: wait)
        // A share that couldn't be opened, such as one in the trash, has no feed to wait for.
        let isRetryDue =
            !hasRetried.withLock { $0 } || list.fingerprint != old.fingerprint
            || (wait > .zero && list.changed.isEmpty)
        var new = CombinedPosition(
            feeds: try [old.feeds[0]] + feeds(of: list), folderName: list.name,
            fingerprint: list.fingerprint)
        var page = ChangePage(items: [], gone: [], cursor: "", hasMore: false)
        if list.name != old.folderName { page.items = [sharesFolder(named: list.name)] }
        var known = Dictionary(old.feeds.map { ($0.drive, $0) }) { first, _ in first }
        for index in new.feeds.indices {
            let before = known.removeValue(forKey: new.feeds[index].drive)
            new.feeds[index].cursor = before?.cursor
            let isRenamed = before?.name != new.feeds[index].name
            let isPartlyListed = before?.isPartlyListed == true
            guard
                isRenamed || isPartlyListed
                    || (before?.cursor == nil
                        ? isRetryDue : list.changed.contains(new.feeds[index].id))
            else { continue }
            try await read(&new.feeds[index], isRenamed: isRenamed, into: &page)
            if isPartlyListed, new.feeds[index].cursor != nil {
                page.relist.append(try top(of: new.feeds[index]))
            }
        }
        for feed in old.feeds where known[feed.drive] != nil { page.gone.append(try top(of: feed)) }
        // The engine may discard the page of a long poll.
        if wait == .zero { hasRetried.withLock { $0 = true } }
        page.cursor = new.text
        return page
    }

    /// If there are too many shares to list, the known ones continue. Otherwise anybody could stop a
    /// user's sync by sharing.
    private func list(after old: CombinedPosition, wait: Duration) async throws -> ShareList {
        let cursors = old.feeds.compactMap { feed in feed.cursor.map { (feed.id, $0) } }
        do { return try await source.watch(cursors, known: old.fingerprint, wait: wait) } catch let
            error as ServerError
            where error.kind == .forbidden
        {
            lacksShares.withLock { $0 = true }
            if wait > .zero, let cursor = old.feeds[0].cursor {
                _ = try await own.changes(since: cursor, wait: wait)
            }
            return ShareList(
                name: old.folderName, shares: old.feeds.dropFirst().map { ($0.id, $0.name) },
                fingerprint: old.fingerprint ?? "",
                changed: Set(old.feeds.map(\.id)))
        }
    }

    /// Adds a page of one drive's feed.
    private func read(_ feed: inout Feed, isRenamed: Bool, into page: inout ChangePage) async throws
    {
        let server = try server(of: feed.drive)
        do {
            let answer = try await changes(of: server, since: feed.cursor, isOwn: feed.drive == 0)
            if feed.drive != 0, isRenamed || answer.cursor != feed.cursor, let top = answer.root {
                page.items.append(try item(top, of: feed))
            }
            page.items += try answer.items.map { try item($0, of: feed) }
            page.gone += try answer.gone.map { try id($0, in: feed.drive) }
            page.relist += try answer.relist.map { try id($0, in: feed.drive) }
            page.hasMore = page.hasMore || answer.hasMore
            feed.cursor = answer.cursor
        } catch let error as ServerError where error.endsShare && feed.drive != 0 {
            if feed.cursor.take() != nil { page.gone.append(try top(of: feed)) }
        }
    }

    /// A share that is new, or whose cursor is too old, is listed by itself.
    private func changes(of server: any SyncServer, since cursor: String?, isOwn: Bool) async throws
        -> ChangePage
    {
        if let cursor {
            do { return try await server.changes(since: cursor, wait: .zero) } catch let error
                as ServerError where error.kind == .resync && !isOwn
            {}
        }
        let first = try await server.tree(below: server.root, page: nil)
        return ChangePage(
            items: [], gone: [], relist: [server.root], cursor: first.cursor, hasMore: false,
            root: first.root)
    }

    private func feeds(of list: ShareList) throws -> [Feed] {
        let numbers = try numbers.numbers(of: list.shares.map(\.id))
        if numbers.contains(nil) { lacksShares.withLock { $0 = true } }
        return zip(numbers, list.shares).compactMap { number, share in
            number.map { Feed(drive: $0, id: share.id, name: share.name) }
        }
    }

    private func top(of feed: Feed) throws -> SyncID {
        try id(server(of: feed.drive).root, in: feed.drive)
    }

    private func sharesFolder(named name: String) -> ServerItem {
        let item = SyncItem(
            kind: .folder, place: SyncItem.Place(parent: root, name: name), content: .empty,
            mode: 0o755, modified: .zero)
        return ServerItem(
            id: Self.sharesFolder, item: item, revision: 0, version: 0, isWritable: false)
    }
}
