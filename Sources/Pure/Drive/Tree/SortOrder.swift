internal import KeyValue
internal import Schema

/// How the children of a folder may be sorted.
///
/// Entries are stored in the order of their names. For other orders, a small folder is sorted when
/// it is listed. A folder with more than `Limits.unorderedCountMax` children has an order row for
/// each child and order, so that each page costs the same. Most files are in small folders, and
/// three rows less save a third of the cost of creating a file.
extension ListOrder {
    static let stored: [ListOrder] = [.size, .time, .type]

    var keyByte: UInt8 { UInt8(truncatingIfNeeded: rawValue) }

    /// The value that an entry is sorted by, as it precedes the name in a sort index key. No sort
    /// key is a prefix of another.
    func sortKey(_ entry: EntryRow) -> [UInt8] {
        var key: [UInt8] = []
        switch self {
        case .name: break
        case .size: key.append(fixed: entry.byteCount ?? 0)
        case .time: key.append(fixed: entry.modified)
        case .type:
            key += (entry.type ?? "").utf8
            key.append(0)
        }
        return key
    }

    /// Extracts the name key from `rest`, a sort index key without its prefix.
    func nameKey(_ rest: ArraySlice<UInt8>) -> NameKey? {
        let sortKeyByteCount: Int? =
            switch self {
            case .name: 0
            case .size, .time: 8
            case .type: rest.firstIndex(of: 0).map { $0 - rest.startIndex + 1 }
            }
        guard let sortKeyByteCount, sortKeyByteCount <= rest.count else { return nil }
        return NameKey(stored: rest.dropFirst(sortKeyByteCount))
    }
}
