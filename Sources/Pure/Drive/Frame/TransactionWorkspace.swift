internal import KeyValue
internal import Schema

/// The changes of a transaction, and the memory for them.
///
/// Items and entries are kept as messages beside their bytes, because most commands read their own
/// changes once or twice more.
final class TransactionWorkspace {
    let rows = ChangedRows()
    let coder = RowCoder()
    /// Changed items by number; nil for a removed item. A long query keeps those it has read here.
    var items: [UInt64: ItemRow?] = [:]
    /// Changed entries by item number; nil for an entry that was taken out of its folder.
    var entries: [UInt64: EntryRow?] = [:]
    /// The changed keys in tables that `AncestorCache` caches.
    var cachedKeys: [[UInt8]] = []
    /// The changed keys in tables that `AncestorCache` caches for queries only.
    var contentKeys: [[UInt8]] = []
    /// The names of entries that were added to folders.
    var names: [(folder: UInt64, name: NameKey)] = []
    /// The drive row, if it was changed.
    var drive: DriveRow?
    /// A folder was renamed, moved or deleted, so cached paths are invalid.
    var isPathChanged = false

    /// The workspace keeps its memory for up to this many rows, enough for most commands. After a
    /// larger command, the memory is freed.
    private static let countKept = 256

    func clear() {
        rows.removeAll(countKept: Self.countKept)
        if !items.isEmpty { items.removeAll(keepingCapacity: items.count <= Self.countKept) }
        if !entries.isEmpty { entries.removeAll(keepingCapacity: entries.count <= Self.countKept) }
        cachedKeys.removeAll(keepingCapacity: cachedKeys.count <= Self.countKept)
        contentKeys.removeAll(keepingCapacity: contentKeys.count <= Self.countKept)
        names.removeAll(keepingCapacity: names.count <= Self.countKept)
        drive = nil
        isPathChanged = false
    }
}
