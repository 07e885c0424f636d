internal import KeyValue
internal import Schema

// The summary of an item's access that comes with its metadata.
extension Transaction {
    /// Lists the principals with access to an item. A user who may share the item sees all, nearest
    /// grant first. Other accounts see only themselves, and guests of a link see nobody.
    func collaborators(on walk: AncestorWalk) throws(Failure) -> CollaboratorList {
        var list = CollaboratorList(isCut: false)
        guard walk.isInTree, let own = isOwner ? .owner : try grantedRight(on: walk)?.role else {
            return list
        }
        guard own.includes(.editor) else {
            list.items = [CollaboratorInfo(principal: .user(actor.user), role: own)]
            return list
        }
        var seen: Set<[UInt8]> = []
        var examinedCount = 0
        for place in try grantSources(on: walk) where !place.onlyRestricts && !list.isCut {
            let prefix = keys.grants(on: place.number)
            try scan(prefix) { (rest, value) throws(Failure) in
                examinedCount += 1
                list.isCut = examinedCount > limits.collaboratorCountMax
                guard !list.isCut else { return false }
                let principal = try decode(GrantRow.self, value, at: prefix + rest).principal
                if seen.insert(Array(rest)).inserted, let role = try role(of: principal, on: walk) {
                    list.items.append(CollaboratorInfo(principal: principal, role: role))
                }
                return true
            }
        }
        return list
    }
}
