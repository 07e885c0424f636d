internal import KeyValue
internal import Schema

// The shard's part in a search by content. An index knows no rights, and may be behind.
//
// 1. Before the search, the shard names the subtrees that the actor may read. Access changes only
//    at items with a grant that concerns the actor, so these items mark the scope.
// 2. The index may have an old place or text for an item that has changed since its position. So
//    such an item is excluded, unless the actor can still read the same text.
// 3. If the shard can't examine all grants and changes, the scope isn't exact. The gateway then
//    uses no statistics from that index.
// 4. After the search, the shard checks each hit.
// 5. Only the owner learns of pending changes outside the scope.
extension Transaction {
    private struct Scope {
        let folder: UInt64?
        /// Whether each marked item is in the scope.
        var marks: [UInt64: Bool] = [:]
        var isExact = true
        var isPending = false
    }

    func searchScope(_ query: SearchScopeQuery) throws(Failure) -> SearchScopeAnswer {
        var scope = Scope(folder: query.folder)
        for number in [query.folder ?? WellKnownItem.root] + query.sharedItems.map(\.item) {
            try mark(number, in: &scope)
        }
        let position = try followable(query.position)
        let pendingCount: UInt64
        if isOwner {
            pendingCount = try self.pendingCount(after: position)
        } else {
            try markGrants(in: &scope)
            guard scope.marks.values.contains(true) else { throw refusal(.noDrive) }
            try markChanges(after: position, in: &scope)
            pendingCount = scope.isPending ? 1 : 0
        }
        let marks = scope.marks.sorted { $0.key < $1.key }
        return SearchScopeAnswer(
            roots: marks.filter(\.value).map { ItemNumber(item: $0.key) },
            excluded: marks.filter { !$0.value }.map { ItemNumber(item: $0.key) },
            isExact: scope.isExact, pendingCount: pendingCount, sequenceLast: drive.changeNext - 1)
    }

    private func isIn(_ scope: Scope, _ number: UInt64) throws(Failure) -> Bool {
        guard try item(number) != nil, case let walk = try walk(from: number), walk.isInTree,
            scope.folder.map(walk.contains) ?? true
        else { return false }
        return try role(on: walk) != nil
    }

    private func mark(_ number: UInt64, in scope: inout Scope) throws(Failure) {
        guard scope.marks[number] == nil else { return }
        guard hasPageBudget else { return scope.isExact = false }
        scope.marks[number] = try isIn(scope, number)
    }

    /// Marks the items of invariant 1.
    private func markGrants(in scope: inout Scope) throws(Failure) {
        var seenCount = 0
        for principal in actor.principals + (actor.link == nil ? [] : [.link]) {
            try forEachGrant(to: principal) { (grant, number) throws(Failure) in
                guard seenCount < limits.searchedGrantCountMax else {
                    scope.isExact = false
                    return false
                }
                seenCount += 1
                try mark(number, in: &scope)
                // A denial also hides the file's conflicted copies, which can be anywhere.
                if grant.role == .denied, try hasConflictedCopies(number) { scope.isExact = false }
                return true
            }
        }
    }

    /// Excludes the items of invariant 2, and finds out whether the index lacks part of the scope.
    private func markChanges(
        after position: IndexPosition?, in scope: inout Scope
    ) throws(Failure) {
        guard let position else { return (scope.isExact, scope.isPending) = (false, true) }
        var sequence = position.feed.sequence
        for _ in 0..<limits.pageCountMax where sequence + 1 < drive.changeNext && hasPageBudget {
            sequence += 1
            let change = try storedChange(sequence)
            let isInside = try isIn(scope, change.item)
            if isInside { scope.isPending = true }
            if !isInside || change.kind == .content { scope.marks[change.item] = false }
        }
        if sequence + 1 < drive.changeNext { scope.isExact = false }
        let arrived = try textArrivals(after: position.text).items
        for number in try arrived + filesAwaitingText() where !scope.isPending && hasPageBudget {
            scope.isPending = try isIn(scope, number)
        }
    }

    /// Returns nil if the index has to start over.
    private func followable(_ position: IndexPosition?) throws(Failure) -> IndexPosition? {
        guard let position else { return nil }
        do throws(Failure) { try requireFollowable(position) } catch {
            guard case .refused = error else { throw error }
            return nil
        }
        return position
    }

    private func pendingCount(after position: IndexPosition?) throws(Failure) -> UInt64 {
        guard let position else { return drive.itemCount }
        let arrivedCount = try textArrivals(after: position.text).items.count
        let jobs = drive.jobQueues.first { $0.kind == .text && $0.isEnabled }
        let jobCount = jobs.map { $0.liveCount + ($0.backfill == nil ? 0 : 1) } ?? 0
        return drive.changeNext - 1 - position.feed.sequence + UInt64(arrivedCount) + jobCount
    }

    private func filesAwaitingText() throws(Failure) -> [UInt64] {
        try subjects(.text, dueIn: 0...UInt64.max - 1, countMax: limits.pageCountMax)
    }

    // MARK: Hits

    func checkHits(_ query: CheckHitsQuery) throws(Failure) -> CheckHitsAnswer {
        let words = SearchTokenizer.words(ofQuery: query.filters.text ?? "")
        var answer = CheckHitsAnswer(examinedCount: 0)
        var (paths, pathByteCount) = ([:] as [UInt64: String], 0)
        for file in query.files {
            guard answer.examinedCount == 0 || hasPageBudget,
                pathByteCount <= limits.pathsByteCountMax
            else { break }
            answer.examinedCount += 1
            guard let item = try item(file.item), item.parent != 0,
                var info = try found(file.item, item, query.filters),
                info.entry.textStamp(name: item.name) == file.stamp, try isReadable(info.entry)
            else { continue }
            if query.wantsPaths { info.path = try path(of: item.parent, &paths) }
            pathByteCount += info.path?.utf8.count ?? 0
            let own = try searchedWords(of: item)
            let isNameMatch =
                !words.isEmpty
                && words.allSatisfy { word in own.contains { $0.utf8.starts(with: word.utf8) } }
            let tags = try query.wantsTags == true ? details(of: info.entry).tags : []
            answer.hits.append(CheckedHit(info: info, isNameMatch: isNameMatch, tags: tags))
        }
        return answer
    }
}
