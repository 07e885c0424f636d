internal import Reconcile
internal import World

/// The first listing of an on-demand folder, which passes read page by page.
struct FirstListing {
    var nextPage: String?
    /// Set when the last page has arrived.
    var cursor: String?
    var budget = PageBudget()
    /// The awaited folders that were listed by themselves, and whether that has worked.
    var previewed: [SyncID: Bool] = [:]
}

// An on-demand folder can be used while it is filled for the first time.
//
// 1. Until the listing has ended, the saved state has no cursor, and passes only create local items.
// 2. A folder that a user waits for is listed by itself, and its children are created first.
// 3. After a restart, the whole tree is listed before anything is planned, as for any other folder.
extension SyncEngine {
    var readsFirstListing: Bool {
        feed.listing != nil
            || (isWatching && saved.cursor == nil && !storage.hasBase
                && onDemandFolder?.awaitedFolders != nil)
    }

    /// Lists the awaited folders, or else the next page. Returns the cursor after the last page.
    func continueFirstListing() async throws -> String? {
        if feed.listing == nil {
            trees.removeRemote(below: trees.root, except: [])
            feed.listing = FirstListing()
        }
        if let cursor = feed.listing?.cursor { return cursor }
        let awaited = [trees.root] + (onDemandFolder?.awaitedFolders ?? []).compactMap(folderID)
        let wanted = Set(awaited).filter { feed.listing?.previewed[$0] == nil && !$0.isProvisional }
        for id in wanted.sorted() {
            let items = try await server.children(of: id)
            for item in items ?? [] {
                if item.id == trees.root {
                    setRootWritable(item.isWritable)
                } else {
                    accept(item)
                }
            }
            feed.listing?.previewed[id] = items != nil
        }
        guard wanted.isEmpty else { return nil }
        let token = feed.listing?.nextPage
        let page = try await server.tree(below: trees.root, page: token)
        guard page.nextPage == nil || page.nextPage != token,
            feed.listing?.budget.admits(page.items.map(\.id)) == true
        else { throw ServerError.endlessPages }
        for item in page.items { accept(item) }
        feed.listing?.nextPage = page.nextPage
        guard page.nextPage == nil else { return nil }
        trees.removeRemote(below: trees.root, except: feed.listing?.budget.seen ?? [])
        feed.listing = FirstListing(cursor: page.cursor)
        return page.cursor
    }

    /// Shows the awaited folders that are complete. The next plan begins with the others.
    func serveAwaitedFolders() {
        for identity in onDemandFolder?.awaitedFolders ?? [] {
            guard let id = folderID(with: identity),
                saved.cursor != nil || id.isProvisional || feed.listing?.previewed[id] == true
            else { continue }
            let missing = trees.children(of: id, on: .remote).filter {
                trees[$0].local == nil && trees[$0].synced == nil && work.failures[$0] == nil
            }
            if trees.expedite(missing).isEmpty { onDemandFolder?.markFilled(identity) }
        }
    }

    /// Users must not wait for an engine that makes no progress.
    func reportFillingProblem() {
        let problem: String? =
            switch schedule.state {
            case _ where mode == nil: "the mount is ending"
            case .offline(let reason): "the server is unavailable (\(reason))"
            case .paused, .stopped: "syncing has stopped; see `cairn sync status`"
            default: nil
            }
        onDemandFolder?.setFillingProblem(problem)
    }
}
