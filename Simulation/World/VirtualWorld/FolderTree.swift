internal import World

/// The file names on a disk, both as programs see them and as a power cut may leave them. Changes
/// to one folder reach the disk in order; changes to different folders reach it in any order.
struct FolderTree {
    enum Node {
        case folder
        case file(FileContent)
    }

    private enum Change {
        case add(String, Node)
        case remove(String)
        case rename(String, to: String)
    }

    private struct UnsyncedFolderChange {
        let madeAt: Instant
        let folder: String
        let change: Change
    }

    private struct FolderSyncInterval {
        let folder: String
        let beganAt: Instant
        let endedAt: Instant
    }

    private static let root = "."

    private(set) var nodes: [String: Node] = [root: .folder]
    private var durable: [String: Node] = [root: .folder]
    private var pending: [UnsyncedFolderChange] = []
    private var syncs: [FolderSyncInterval] = []

    var files: [(path: String, content: FileContent)] {
        nodes.keys.sorted().compactMap { path in
            guard case .file(let content) = nodes[path] else { return nil }
            return (path, content)
        }
    }

    /// The files, and after them the removed ones with unsynced writes, which a crash may bring back.
    var contents: [FileContent] {
        var contents = files.map(\.content)
        let added = pending.compactMap {
            if case .add(_, let node) = $0.change { node } else { nil }
        }
        for case .file(let content) in durable.keys.sorted().compactMap({ durable[$0] }) + added
        where content.isDirty && !contents.contains(where: { $0 === content }) {
            contents.append(content)
        }
        return contents
    }

    static func folder(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return root }
        return String(path[..<slash])
    }

    func names(in folder: String) -> [String] {
        let prefix = folder == Self.root ? "" : folder + "/"
        return nodes.keys.filter { $0.hasPrefix(prefix) && $0 != Self.root }
            .map { String($0.dropFirst(prefix.count)) }
            .filter { !$0.contains("/") }
            .sorted()
    }

    mutating func add(_ node: Node, at path: String, time: Instant) {
        change(.add(path, node), in: Self.folder(of: path), time: time)
    }

    mutating func remove(_ path: String, time: Instant) {
        change(.remove(path), in: Self.folder(of: path), time: time)
    }

    mutating func rename(_ source: String, to target: String, time: Instant) {
        change(.rename(source, to: target), in: Self.folder(of: target), time: time)
    }

    mutating func sync(_ folder: String, from beganAt: Instant, to endedAt: Instant) {
        syncs.append(FolderSyncInterval(folder: folder, beganAt: beganAt, endedAt: endedAt))
    }

    mutating func losePower(at time: Instant, keeps choose: (_ count: Int) -> Int) {
        goBack(to: time)
        let folders = Set(pending.map(\.folder)).sorted()
        var kept: [String: Int] = [:]
        for folder in folders {
            kept[folder] = choose(pending.count { $0.folder == folder } + 1)
        }
        for entry in pending {
            guard let left = kept[entry.folder], left > 0 else { continue }
            kept[entry.folder] = left - 1
            Self.apply(entry.change, to: &durable)
        }
        // Nothing leads to the items of a folder that was lost. A folder is sorted before them.
        for path in durable.keys.sorted() where durable[Self.folder(of: path)] == nil {
            durable[path] = nil
        }
        nodes = durable
        pending = []
    }

    /// The process ends at `time`, and the kernel keeps running: see `FileContent`.
    mutating func loseProcess(at time: Instant) {
        goBack(to: time)
        nodes = durable
        for entry in pending { Self.apply(entry.change, to: &nodes) }
    }

    /// Forgets changes from after `time`, and syncs that had not returned by then.
    private mutating func goBack(to time: Instant) {
        settle(at: time)
        syncs = []
        pending.removeAll { $0.madeAt > time }
    }

    /// A copy of the visible content, all of it durable.
    func copy(at time: Instant) -> FolderTree {
        var copy = FolderTree()
        for (path, node) in nodes {
            copy.nodes[path] =
                switch node {
                case .folder: .folder
                case .file(let content): .file(FileContent(content.bytes, time: time))
                }
        }
        copy.durable = copy.nodes
        return copy
    }

    /// Makes durable the changes covered by syncs that ended by `time`. Must not be called for a
    /// time after which a crash may still be scheduled. A sync that stalls doesn't delay those of
    /// other threads.
    mutating func settle(at time: Instant) {
        let ended = syncs.filter { $0.endedAt <= time }
        syncs.removeAll { $0.endedAt <= time }
        for sync in ended {
            for entry in pending where entry.folder == sync.folder && entry.madeAt <= sync.beganAt {
                Self.apply(entry.change, to: &durable)
            }
            pending.removeAll { $0.folder == sync.folder && $0.madeAt <= sync.beganAt }
        }
    }

    private mutating func change(_ change: Change, in folder: String, time: Instant) {
        Self.apply(change, to: &nodes)
        pending.append(UnsyncedFolderChange(madeAt: time, folder: folder, change: change))
    }

    private static func apply(_ change: Change, to nodes: inout [String: Node]) {
        switch change {
        case .add(let path, let node):
            nodes[path] = node
        case .remove(let path):
            nodes[path] = nil
        case .rename(let source, let target):
            guard let node = nodes.removeValue(forKey: source) else { return }
            nodes[target] = node
            guard case .folder = node else { return }
            for path in Array(nodes.keys) where path.hasPrefix(source + "/") {
                nodes[target + path.dropFirst(source.count)] = nodes.removeValue(forKey: path)
            }
        }
    }
}
