internal import Drive
internal import Schema

// The model's checks of answers about the change feed and about search.
extension Model {
    private func requireFeed() throws(Refusal) {
        let isShared = items.values.contains { item in
            item.grants.contains { $0.role != .denied && $0.isEnded != true && appliesToActor($0) }
        }
        let isLinked = actor.link.map { usableLink($0.token) != nil } ?? false
        if actor.user != owner, !isShared, !isLinked { throw Refusal(code: .noDrive) }
    }

    func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: ActivityQuery
    ) throws(Refusal) -> Bool {
        if query.item.flatMap({ role(at: $0) }) == nil { try requireFeed() }
        if let item = query.item { _ = try self.item(item) }
        guard case .activity(let told) = answer, told.before == nil else { return false }
        guard query.wantsSavedFiles == true else {
            return told.changes.map(\.change) == activity(query)
        }
        let saved = activity(query).filter {
            ($0.kind == .created || $0.kind == .content) && items[$0.item]?.kind == .file
                && way(up: $0.item).contains(1)
        }
        return Set(told.changes.map(\.change.item)) == Set(saved.map(\.item))
            && told.changes.allSatisfy { $0.info.map(hasRightPath) ?? false }
    }

    func isRight(_ answer: DriveQueryAnswerAnswer, to query: ChangesQuery) throws(Refusal) -> Bool {
        try requireFeed()
        let first = changes.count - min(changes.count, Int(limits.changeCountMax))
        if query.after == ChangesQuery.end.after {
            let last = changes.count { $0.time < query.since ?? .max }
            if first > 0, last <= first { throw Refusal(code: .resync) }
            guard case .changes(let told) = answer else { return false }
            return told.sequenceSeen == last && told.timeSeen == time(ofChange: UInt64(last))
        }
        if let seen = query.timeSeen {
            let isTrimmed = query.after > 0 && query.after <= first
            if seen != time(ofChange: query.after) {
                // A drive remembers only roughly when its trimmed changes happened.
                if isTrimmed, case .refused(let error) = answer, error.code == .resync {
                    return true
                }
                throw Refusal(code: .rewound)
            }
            if isTrimmed { throw Refusal(code: .resync) }
        }
        if query.after > changes.count || query.after < first { throw Refusal(code: .resync) }
        guard case .changes(let told) = answer else { return false }
        var model = self
        model.changes = Array(changes[Int(query.after)...])
        return told.changes.map(\.change) == model.visibleChanges()
            && told.sequenceSeen == UInt64(changes.count)
            && told.changes.allSatisfy {
                $0.path == (query.wantsPaths == true ? visiblePath(of: $0.change) : nil)
            }
    }

    /// Sequence 0 is the drive's creation. Nil for a change that hasn't happened.
    func time(ofChange sequence: UInt64) -> UInt64? {
        guard sequence > 0 else { return items[1]?.created }
        return sequence <= changes.count ? changes[Int(sequence) - 1].time : nil
    }

    func isRight(_ told: SearchAnswer, finding expected: Set<UInt64>) -> Bool {
        let found = Set(told.items.map(\.entry.item))
        return told.cursor == nil && found.count == told.items.count
            && (told.isCut == true ? found.isSubset(of: expected) : found == expected)
            && told.items.allSatisfy(hasRightPath)
    }

    private func hasRightPath(_ info: ItemInfo) -> Bool {
        info.path == visibleNames(above: info.parent).joined(separator: "/")
    }

    private func visiblePath(of change: ChangeRow) -> String? {
        let folder = change.kind == .trashed ? change.parentBefore ?? 0 : change.parent
        guard way(up: folder).contains(1) else { return nil }
        return (visibleNames(above: folder) + [change.name]).joined(separator: "/")
    }

    /// The names from the topmost folder that the actor may see down to `folder`.
    private func visibleNames(above folder: UInt64) -> [String] {
        way(up: folder).dropLast().prefix { role(at: $0) != nil }.reversed()
            .compactMap { items[$0]?.name }
    }
}
