internal import KeyValue
internal import Schema

/// One page of a folder's children, before they are filtered for an actor.
struct FolderListingPage {
    var children: [(name: NameKey, entry: EntryRow)] = []
    var hasMore = false
    /// Set once a gateway has asked for the page's fingerprint.
    var summary: PageSummary?
}

/// The first page of recently listed folders. A scan of the store costs more than all else in a
/// listing.
///
/// A page depends only on its folder's entries, and is removed when a command changes any of them.
/// No actor's permissions or stars are cached here.
struct ListingCache {
    struct Listing {
        let order: ListOrder
        let isDescending: Bool
        let countMax: Int
        var page: FolderListingPage
        /// The number of rows that were read for the page. A hit counts as many.
        let readRowCount: Int
    }

    private struct Folder: Hashable {
        let drive: UInt64
        let number: UInt64
    }

    /// The cache has two generations, like `BoundedCache`, but counts children.
    private var new: [Folder: Listing] = [:]
    private var old: [Folder: Listing] = [:]
    private var newCount = 0

    mutating func listing(of folder: UInt64, in drive: UInt64, countMax: Int) -> Listing? {
        let key = Folder(drive: drive, number: folder)
        if let listing = new[key] { return listing }
        guard let listing = old[key] else { return nil }
        put(listing, of: folder, in: drive, countMax: countMax)
        return listing
    }

    /// `countMax` is the number of children that a generation may have.
    mutating func put(_ listing: Listing, of folder: UInt64, in drive: UInt64, countMax: Int) {
        let key = Folder(drive: drive, number: folder)
        remove(key)
        guard listing.weight <= countMax else { return }
        if newCount + listing.weight > countMax { (old, new, newCount) = (new, [:], 0) }
        new[key] = listing
        newCount += listing.weight
    }

    /// Removes the page that the changed row belongs to, if the row is an entry.
    mutating func rowChanged(at key: [UInt8], in drive: UInt64) {
        guard !new.isEmpty || !old.isEmpty,
            key[DriveKeys.prefixByteCount - 1] == DriveKeys.Table.entry.rawValue
        else { return }
        var reader = KeyReader(key[DriveKeys.prefixByteCount...])
        if let folder = reader.ordered() { remove(Folder(drive: drive, number: folder)) }
    }

    private mutating func remove(_ key: Folder) {
        newCount -= new.removeValue(forKey: key)?.weight ?? 0
        old[key] = nil
    }
}

extension ListingCache.Listing {
    fileprivate var weight: Int { 1 + page.children.count }
}
