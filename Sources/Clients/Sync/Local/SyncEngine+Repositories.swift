internal import Reconcile

/// The changes from the server to the files that tell git which programs to run.
struct RepositoryChanges {
    static let pathCountMax = 100
    static let settingsNames: Set = ["config", "config.worktree", "commondir"]

    /// The `.git` folders that are being downloaded for the first time.
    var arriving: Set<SyncID> = []
    /// How often each path has changed. The count makes each change a new line in the log.
    var counts: [String: Int] = [:]

    var warnings: [String] {
        counts.sorted { $0.key < $1.key }.map { path, count in
            "\(path) was changed from the server\(count > 1 ? " \(count) times" : ""), and can make "
                + "git run programs. If others can edit this folder, check it before you use git."
        }
    }
}

extension SyncEngine {
    /// Notes a local operation that changes the settings or hooks of an existing repository.
    func noteIfRepositoryChanges(_ operation: SyncOperation) {
        let (item, name) = (operation.target, operation.target.place.name)
        guard operation.action.side == .local, operation.action != .deleteLocal else { return }
        if item.kind == .folder, operation.stagesItem || operation.action == .updateLocal {
            if name == ".git", operation.stagesItem { repositories.arriving.insert(operation.id) }
            return
        }
        let isHook = trees[item.place.parent].local?.item.place.name == "hooks"
        guard
            isHook
                ? !name.hasSuffix(".sample")
                : RepositoryChanges.settingsNames.contains(name) || name == "hooks"
                    || name == ".git"
        else { return }
        var above: SyncID? = item.place.parent
        while let id = above, trees[id].local?.item.place.name != ".git" {
            above = trees[id].local?.item.place.parent
        }
        // Outside a repository, only a `.git` that was changed or moved into place matters.
        guard above.map({ !repositories.arriving.contains($0) }) ?? (name == ".git"),
            above != nil || operation.action != .createLocal
        else { return }
        var path = pathText(of: item.place)
        if repositories.counts[path] == nil,
            repositories.counts.count >= RepositoryChanges.pathCountMax
        {
            path = "Another file in .git"
        }
        repositories.counts[path, default: 0] += 1
    }
}
