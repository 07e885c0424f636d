internal import Identity
internal import Schema

/// An item of a user's tree, and its children page by page.
///
/// 1. The pages have every child that is in the folder from the first page to the last, each once,
///    even if it is renamed meanwhile. If that can't be ensured, `next` throws.
/// 2. The folder's tag is no newer than any page. So a client that has missed a change during the
///    listing finds a new tag the next time.
package final class TreeListing {
    /// Where the pages after the first come from.
    enum Rest {
        case none
        case folder(BrowseQuery)
        case shares(ArraySlice<ShareFolder.Share>)
    }

    private static let leaseByteCount = 64 << 10
    /// The memory of one element of `seen`, with the set's free space.
    private static let seenByteCount = 24
    /// A page of shares is small, because each may have 16 KiB of properties.
    private static let shareCountPerPage = 64

    package private(set) var entry: TreeEntry
    private let details: TreeDetails
    private let files: Files
    private let caller: Caller
    private var first: [TreeEntry]?
    private var rest: Rest
    private var sizes: FolderSizer
    /// The numbers of the children so far. Only a listing of several pages needs them.
    private var seen: Set<UInt64> = []
    private var memory: [FairShare.Lease] = []

    /// Whether `next` needs no further query.
    package var isComplete: Bool {
        if case .none = rest { true } else { false }
    }

    init(
        _ entry: TreeEntry, first: [TreeEntry], rest: Rest, _ details: TreeDetails, _ files: Files,
        _ caller: Caller
    ) {
        self.entry = entry
        self.first = first.isEmpty ? nil : first
        self.rest = rest
        self.details = details
        self.files = files
        self.caller = caller
        sizes = FolderSizer(files, caller)
        if case .folder = rest { seen = Set(first.lazy.map(\.item.id.number)) }
    }

    /// Returns the next page, which may be empty, or nil after the last one.
    package func next() async throws -> [TreeEntry]? {
        if let page = first.take() { return page }
        var page: [TreeEntry]
        switch rest {
        case .none: return nil
        case .folder(let question): page = try await children(question)
        case .shares(let shares):
            let (now, later) = (
                shares.prefix(Self.shareCountPerPage), shares.dropFirst(Self.shareCountPerPage)
            )
            page = try await files.confirmed(Array(now), wantsProperties: true, caller)
            rest = later.isEmpty ? .none : .shares(later)
        }
        if details.contains(.folderSizes) { await sizes.addSizes(to: &page) }
        return page
    }

    /// Finds the sizes of the folder and of the folders in its first page. `isWhole` says that this
    /// page has all children.
    func addSizes(isWhole: Bool) async {
        guard entry.item.isFolder else { return }
        var page = first ?? []
        await sizes.addSizes(to: &page)
        if first != nil { first = page }
        if isWhole {
            // The root's size is that of the user's own files.
            entry.byteCount = FolderSizer.sum(of: page.filter { $0.place != .sharedWithMe })
        } else {
            entry.byteCount = await sizes.byteCount(of: entry)
        }
    }

    private func children(_ question: BrowseQuery) async throws -> [TreeEntry] {
        try Task.checkCancellation()
        let drive = entry.item.id.drive
        let answer: BrowseAnswer
        do { answer = try await files.browse(question, in: drive, caller) } catch let error
            as DriveError where error.code == .resync
        {
            throw ServiceError(
                .unavailable, "listing_interrupted",
                "the drive changed too much while the folder was listed; try again")
        }
        var following = question
        following.position = answer.position
        rest = answer.position == nil ? .none : .folder(following)
        var page: [TreeEntry] = []
        page.reserveCapacity(answer.children.count)
        for child in [answer.moved, answer.children].joined()
        where seen.insert(child.info.entry.item).inserted {
            page.append(TreeEntry(child, in: drive, at: entry.place.below))
        }
        while seen.count * Self.seenByteCount > (memory.count + 1) * Self.leaseByteCount {
            memory.append(
                try await files.admission.memory.acquire(Self.leaseByteCount, for: caller.client))
        }
        return page
    }
}
