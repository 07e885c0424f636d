internal import KeyValue
internal import Names
internal import Schema

// References by path. The lookup is part of the command or query, so no rename can come between.
extension Transaction {
    /// Follows a path from an item that the actor can see, and that isn't in the trash. All failures
    /// give the same error, so that it doesn't reveal how much of a path exists.
    func resolve(_ path: String, from start: UInt64) throws(Failure) -> UInt64 {
        let missing = refusal(.noItem, item: start)
        if !isOwner || start != WellKnownItem.root {
            guard try visible(start).isInTree else { throw missing }
        }
        let slash = UInt8(ascii: "/")
        var names = path.utf8.split(separator: slash)[...]
        guard names.count <= limits.depthMax else { throw missing }
        try countLookups(names.count)
        var number = start
        // The cache knows nothing of this command's own changes.
        if start == WellKnownItem.root, changes.isEmpty, names.count > 1,
            path.utf8.count <= Self.cachedPathByteCountMax
        {
            let end = names[names.count - 2].endIndex
            guard let folder = try folder(at: Substring(path.utf8[..<end])) else { throw missing }
            (names, number) = (names.suffix(1), folder)
        }
        for name in names {
            // Normalising a long run of combining marks would take quadratic time.
            guard name.count <= Limits.rawNameByteCountMax,
                let child = try child(of: number, named: Names.normalized(String(Substring(name))))
            else { throw missing }
            number = child.item
        }
        guard try isVisible(number) else { throw missing }
        return number
    }
}
