internal import IgnoreRules
internal import Names
internal import Reconcile

extension SyncStatus {
    static let listCountMax = 1000
}

extension SyncEngine {
    func makeStatus() -> SyncStatus {
        var status = SyncStatus()
        status.state = schedule.state
        if mode == .inspecting, status.state == .idle || status.state == .syncing,
            let refusal = saved.refusal
        {
            status.state = .stopped(refusal)
        }
        status.itemCount = trees.count
        status.totals = totals
        status.lastSynced = saved.lastSynced
        status.excluded = saved.exclusions.map(\.path).sorted()
        status.absentExclusions = status.excluded.filter {
            saved.cursor != nil && find($0, on: .local) == nil && find($0, on: .remote) == nil
        }
        status.transfers = work.progress.sorted { $0.key < $1.key }.map(\.value)
        status.pendingCount = trees.differingCount
        if status.pendingCount > 0 {
            status.pending = Array(
                trees.differing.lazy.compactMap(pendingChange).prefix(SyncStatus.listCountMax))
        }
        status.conflicts = trees.conflictedCopies.compactMap(conflict).sorted { $0.copy < $1.copy }
        status.problems = problems().sorted { ($0.path, $0.reason) < ($1.path, $1.reason) }
        addSkippedItems(to: &status)
        status.warnings += repositories.warnings + undone.filter { $0.until > now }.map(\.text)
        if let warning = server.warning { status.warnings.append(warning) }
        if scanner.isPolling {
            status.warnings.append(
                "Not every folder can be watched, so changes are found by scanning. "
                    + "Raise the limit with `sysctl fs.inotify.max_user_watches`.")
        }
        return status
    }

    private func addSkippedItems(to status: inout SyncStatus) {
        status.skippedCount = scanner.newlyIgnored.count
        for (identity, names) in scanner.skipped where !names.isEmpty {
            guard let id = folderID(with: identity) else { continue }
            status.skippedCount += names.count
            for (name, isIgnored) in names where !isIgnored {
                if let path = path(of: id) {
                    status.specialItems.append(path.appending(name).description)
                }
            }
        }
        status.specialItems = Array(status.specialItems.sorted().prefix(SyncStatus.listCountMax))
        status.warnings += scanner.newlyIgnored.prefix(20).map {
            "\($0) no longer syncs, because \(IgnoreRules.fileName) ignores it."
        }
        if case let rest = scanner.newlyIgnored.count - 20, rest > 0 {
            status.warnings.append("\(rest) more items no longer sync for that reason.")
        }
    }

    private func pendingChange(of id: SyncID) -> SyncChange? {
        guard let action = trees.expectedAction(for: id) else { return nil }
        if action == .resolve, trees[id].synced?.content ?? .unknown == .unknown,
            let remote = trees[id].remote, remote.isWritable, isLostByRewind(remote)
        {
            return self.change(.upload, of: id)
        }
        let change = change(
            action == .resolve && mayMerge(id) ? .merge : SyncChange.Action(action), of: id)
        return change.path == change.oldPath ? self.change(.keepBoth, of: id) : change
    }

    func change(_ action: SyncChange.Action, of id: SyncID) -> SyncChange {
        let (local, remote) = (pathText(of: id, on: .local), pathText(of: id, on: .remote))
        let path = local ?? remote ?? displayPath(of: id)
        return switch action {
        case .moveLocal: SyncChange(action: action, path: remote ?? path, oldPath: local)
        case .moveRemote: SyncChange(action: action, path: path, oldPath: remote)
        default: SyncChange(action: action, path: path)
        }
    }

    private func conflict(of id: SyncID) -> SyncConflict? {
        guard let place = trees[id].local?.item.place, let name = originalName(ofCopyAt: place)
        else { return nil }
        let original = SyncItem.Place(parent: place.parent, name: name)
        return SyncConflict(copy: pathText(of: place), original: pathText(of: original))
    }

    /// Nil unless the place has the name of a conflicted copy. A long name was cut in the copy's
    /// name, so it is looked up among the copy's neighbors.
    func originalName(ofCopyAt place: SyncItem.Place) -> String? {
        guard let name = Names.original(ofConflictedCopy: place.name) else { return nil }
        guard place.name.utf8.count > 240,
            trees.child(named: name, in: place.parent, on: .local) == nil
        else { return name }
        let (cut, markByteCount) = (Array(name.utf8), place.name.utf8.count - name.utf8.count)
        let candidates = trees.children(of: place.parent, on: .local)
            .compactMap { trees[$0].local?.item.place.name }
            .filter { other in
                let head = zip(cut, other.utf8).prefix { $0 == $1 }.count
                let tail = zip(cut.reversed(), other.utf8.reversed()).prefix { $0 == $1 }.count
                return other.utf8.count + markByteCount > 255 && head + tail >= cut.count
                    && Names.original(ofConflictedCopy: other) == nil
            }
        return candidates.count == 1 ? candidates[0] : name
    }

    /// The items whose operations have failed, and that a retry isn't likely to help soon.
    var failedItems: [SavedState.Problem] {
        work.failures.filter { $0.value.isProblem && trees[$0.key].differs }
            .sorted { $0.key < $1.key }
            .map {
                .init(id: $0.key, problem: $0.value.failure.problem(at: displayPath(of: $0.key)))
            }
    }

    private func problems() -> [SyncProblem] {
        let failed = isReadOnly ? saved.problems.filter { trees[$0.id].differs } : failedItems
        var problems = failed.map(\.problem) + work.leftoverProblems + scanProblems()
        problems += rescueProblems + exclusionProblems()
        problems += ignoreProblems + heldProblems + stuckMoveProblems
        if !feed.unreadDrives.isEmpty {
            problems.append(
                SyncProblem(
                    path: displayPath(of: CombinedServer.sharesFolder),
                    reason: "a share is changing too fast to be read",
                    remedy: "It will sync once that has ended."))
        }
        for (id, reason) in work.blocked where trees[id].differs {
            let path = displayPath(of: id)
            if reason == .inconsistent {
                problems.append(ItemFailure.invalidRemoteItem.problem(at: path))
            }
            guard reason == .nameTaken else { continue }
            problems.append(
                SyncProblem(
                    path: path, reason: "an ignored or excluded item has its name",
                    remedy: "Rename one of the two."))
        }
        if trees.child(named: FolderPath.privateName, in: trees.root, on: .remote) != nil {
            problems.append(
                SyncProblem(
                    path: FolderPath.privateName,
                    reason: "the server has an item with this name, which sync uses for itself",
                    remedy: "Rename or delete it on the server."))
        }
        if feed.hasInvalidItems { problems.append(ItemFailure.malformedAnswer.problem(at: ".")) }
        if problems.isEmpty, schedule.state == .idle, !isWatching,
            schedule.stalledPassCount > Schedule.stalledPassCountMax
        {
            problems.append(ItemFailure.changedLocally.problem(at: "."))
        }
        return problems
    }

    /// The changes in excluded folders, which stay on this device.
    private func exclusionProblems() -> [SyncProblem] {
        let folders = saved.exclusions.compactMap { find($0.path, on: .local) }
        let ids = Set(folders.flatMap { trees.descendants(of: $0, on: .local) })
        return ids.compactMap { id in
            let record = trees[id]
            guard let local = record.local?.item, local.kind != .folder,
                ![record.synced, record.remote?.item].contains(where: {
                    $0?.content == local.content && $0?.place == local.place
                }), !isIgnoredWithParents(id)
            else { return nil }
            return SyncProblem(
                path: displayPath(of: id),
                reason: "it is new or changed in an excluded folder, so only this device has it",
                remedy: "Include the folder again, or move or delete the file.")
        }
    }

    private func scanProblems() -> [SyncProblem] {
        var problems: [SyncProblem] = []
        for (identity, failures) in scanner.problems {
            guard let path = folderID(with: identity).flatMap(path) else { continue }
            for (name, failure) in failures {
                let text = (name.isEmpty ? path : path.appending(name)).description
                problems.append(failure.problem(at: text.isEmpty ? "." : text))
            }
        }
        for (identity, pending) in scanner.unhashed.delayed {
            guard let backoff = pending.backoff, backoff.isProblem else { continue }
            problems += trees.ids(with: identity).map {
                var problem = backoff.failure.problem(at: displayPath(of: $0))
                problem.isBeingWritten = [ItemFailure.openForWriting, .changedLocally].contains(
                    backoff.failure)
                return problem
            }
        }
        return problems
    }
}

extension SyncChange.Action {
    init(_ action: SyncOperation.Action) {
        self =
            switch action {
            case .createLocal, .updateLocal: .download
            case .createRemote, .updateRemote: .upload
            case .moveLocal: .moveLocal
            case .moveRemote: .moveRemote
            case .deleteLocal: .deleteLocal
            case .deleteRemote: .deleteRemote
            case .resolve, .setAsideLocal: .keepBoth
            }
    }
}
