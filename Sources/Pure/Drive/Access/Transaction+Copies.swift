internal import KeyValue
internal import Schema

// Access to the conflicted copies of a file.
//
// 1. Grants on a file count for its conflicted copies too. So losing access to the file also ends
//    access to the copies.
// 2. When the file is deleted, its grants stay until the last copy is gone. They still deny access
//    to the copies, but no longer give access.
// 3. The same holds for a copy in another folder, to which the file's editors may have no right.
// 4. An index lists each file's copies.
// 5. The copies get no entries in the feed when the file's grants change, or when it moves. Instead,
//    a counter rises for each principal that this affects, and sync devices list their folders again.
extension Transaction {
    /// The original of a conflicted copy, if the original has grants.
    func original(of copy: ItemRow) throws(Failure) -> GrantSource? {
        guard let number = copy.accessOf else { return nil }
        guard let item = try item(number) else {
            return GrantSource(number: number, onlyRestricts: true)
        }
        guard item.grantCount ?? 0 > 0 else { return nil }
        return GrantSource(number: number, onlyRestricts: item.lastParent != copy.lastParent)
    }

    func conflictedCopies(of original: UInt64, countMax: Int) throws(Failure) -> [UInt64] {
        try rows(behind: keys.copied(original), countMax: countMax).compactMap {
            var reader = KeyReader($0.key[...])
            return reader.ordered()
        }
    }

    func hasConflictedCopies(_ original: UInt64) throws(Failure) -> Bool {
        try !conflictedCopies(of: original, countMax: 1).isEmpty
    }

    func noteCopyRights(of principal: Principal) throws(Failure) {
        let key = keys.copyRights(of: principal)
        try putCounter(counter(key) &+ 1, at: key)
    }

    /// Notes that an item has left or joined the conflicted copies that it may have (invariant 3).
    func noteMove(ofOriginal number: UInt64, _ item: ItemRow) throws(Failure) {
        guard item.grantCount != nil, try hasConflictedCopies(number) else { return }
        for grant in try liveGrants(on: number) where grant.role != .denied {
            try noteCopyRights(of: grant.principal)
        }
    }

    /// The grants of a deleted file go with its last copy (invariant 2).
    func forgetConflictedCopy(_ copy: UInt64, of original: UInt64) throws(Failure) {
        try remove(keys.copied(original, to: copy))
        guard try item(original) == nil, try !hasConflictedCopies(original) else { return }
        try removeAllGrants(on: original)
    }

    /// Removes a deleted item from other users' lists of shared items. Its grants stay.
    func endDeliveries(of number: UInt64) throws(Failure) {
        let prefix = keys.grants(on: number)
        var told: [(key: [UInt8], grant: GrantRow)] = []
        try scan(prefix) { (rest, value) throws(Failure) in
            let grant = try decode(GrantRow.self, value, at: prefix + rest)
            if grant.told != nil { told.append((prefix + rest, grant)) }
            return true
        }
        for (key, grant) in told {
            if let drive = grant.told { try tell(drive, of: number, nil, grant.principal) }
            var grant = grant
            grant.told = nil
            try put(grant, at: key)
        }
    }
}

extension ItemRow {
    /// The item's folder, or the one from which it was trashed.
    var lastParent: UInt64 { trashed?.parent ?? parent }
}
