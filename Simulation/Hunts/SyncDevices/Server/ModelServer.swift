internal import Chunking
package import Reconcile
package import Sync
internal import VirtualWorld
internal import World

/// A naive server with the semantics that `SyncServer` documents. Each request is atomic.
package final class ModelServer {
    package static let root = SyncID(2)
    /// The folder above the synced one.
    package static let outside = SyncID(1)

    struct Version {
        let bytes: [UInt8]
        let chunks: [ChunkInfo]
        let info: ServerVersion
    }

    struct Item {
        var state: SyncItem
        var revision: UInt64 = 0
        var versions: [Version] = []
        var isTrashed = false
    }

    struct LogEntry {
        let id: SyncID
        /// The folders above the item after the change. A trashed item has none.
        let folders: [SyncID]
        let key: String?
        /// Whether devices must list the folder again.
        var isRelisted = false
    }

    package enum Role: Sendable { case hidden, viewer, editor }

    /// Everything that a backup of the cluster holds.
    package struct State {
        var items: [SyncID: Item] = [:]
        var log: [LogEntry] = []
        /// A cluster's numbers are as large as this.
        var nextID: UInt64 = 1_800_000_000_000_003
        /// Nil outcomes mark a key that is used up.
        var keys: [String: (outcomes: [ChangeOutcome]?, time: Instant)] = [:]
    }

    package internal(set) var state = State()
    package var pageSize = 1000
    /// Whether each folder's first listing fails, as if the synced folder were away for a moment.
    package var flickers = false
    private var flickered: Set<SyncID> = [ModelServer.root]
    /// The most bytes that the current versions may have together.
    package var quota = Int.max
    /// The numbers of further pages without items that the feed and the listings send.
    package var idlePageCounts = (feed: 0, tree: 0)
    /// The names of the items that another client has locked.
    package var lockedNames: Set<String> = []
    /// The folders that have shares of their own, which the devices don't use.
    package var sharedFolders: Set<SyncID> = []
    package var isWritable = true {
        didSet { relist(Self.root) }
    }
    /// For each device's id, the items on which its user has another role than on their folders.
    private var roles: [String: [SyncID: Role]] = [:]
    /// The device whose request is being served.
    private var actor = ""
    /// Is told when a device creates a file with the content of one that is hidden from it.
    var onRepublish: (_ device: String, _ path: String, _ bytes: [UInt8]) -> Void = { _, _, _ in }
    /// While it is set, every request fails with this error.
    package var refusal: ServerError.Kind? { didSet { wakeWaiters() } }
    /// The probability that the server gives up before a change of a commit, and refuses the rest.
    package var interruptionRate = 0.0
    /// How far the server's clock is behind.
    package var clockLag = Duration.zero
    /// Alters the bytes of each fetched range.
    package var tamper: (([UInt8]) -> [UInt8])?
    package internal(set) var receivedByteCount = 0
    package private(set) var sentByteCount = 0

    let simulator: Simulator
    var uploads: [String: [(chunk: ChunkInfo, bytes: [UInt8]?)]] = [:]
    var uploadCount = 0
    var random: SeededGenerator
    /// The feed has forgotten the entries before this position.
    private(set) var logStart = 0
    var waiters: [() -> Void] = []
    var onSave: ([UInt8]) -> Void = { _ in }
    private var epoch = 1

    init(_ simulator: Simulator) {
        self.simulator = simulator
        random = simulator.draws(for: "model server")
        state.items[Self.root] = Item(state: Self.item(.folder, named: "synced", in: Self.outside))
    }

    var now: WallTime {
        let elapsed = Int64(simulator.time.nanoseconds) - clockLag.nanoseconds
        return WallTime(nanosecondsSince1970: 1_767_225_600_000_000_000 + elapsed)
    }

    // MARK: Rights

    /// Nil ends a role. Hiding the root ends the share.
    package func setRole(_ role: Role?, of device: Device, on id: SyncID = root) {
        roles[device.settings.device.id, default: [:]][id] = role
        relist(Self.root, changing: [id] + folders(above: id))
    }

    func acting<Result>(as device: Device, _ body: () throws -> Result) rethrows -> Result {
        actor = device.settings.device.id
        defer { actor = "" }
        return try body()
    }

    /// An item in the trash keeps the role that it had.
    func role(on id: SyncID) -> Role {
        guard let own = roles[actor], !own.isEmpty else { return isWritable ? .editor : .viewer }
        let found = sequence(first: id) { [state] in state.items[$0]?.state.place.parent }.prefix(
            100
        ).compactMap { own[$0] }
        return found.contains(.hidden) ? .hidden : found.first ?? (isWritable ? .editor : .viewer)
    }

    func sharing(of id: SyncID) -> ServerSharing? {
        guard id == Self.root || isInside(id) else { return nil }
        let sources = [id] + folders(above: id)
        return ServerSharing(
            shared: sources.filter(sharedFolders.contains),
            hidden: sources.filter { source in roles.values.contains { $0[source] == .hidden } })
    }

    // MARK: Reading

    private func versions(at path: String) -> [Version] {
        let id = ids(below: Self.root).first { self.path(of: $0) == path }
        return id.flatMap { state.items[$0]?.versions } ?? []
    }

    func oldVersions(at path: String) -> [[UInt8]] { versions(at: path).dropLast().map(\.bytes) }

    func wasSaved(_ path: String, after other: String) -> Bool {
        func saved(_ path: String) -> WallTime? { versions(at: path).last?.info.saved }
        guard let first = saved(other), let second = saved(path) else { return false }
        return second > first
    }

    func tree(below folder: SyncID, page: String?) throws -> TreePage {
        let isAway = flickers && flickered.insert(folder).inserted
        guard !isAway, folder == Self.root || isInside(folder) else {
            throw ServerError(.notFound, "no such folder")
        }
        let parts = page?.split(separator: " ").map(String.init) ?? [cursor(state.log.count), "0"]
        _ = try position(of: parts[0])
        if idlePageCounts.tree > 0 {
            idlePageCounts.tree -= 1
            let next = "\(parts[0]) \(parts[1]) \(idlePageCounts.tree)"
            return TreePage(items: [], nextPage: next, cursor: parts[0])
        }
        let rest = ids(below: folder).filter {
            $0.rawValue > UInt64(parts[1])! && role(on: $0) != .hidden
        }
        let next = rest.count > pageSize ? "\(parts[0]) \(rest[pageSize - 1].rawValue)" : nil
        return TreePage(
            items: rest.prefix(pageSize).map(item), nextPage: next, cursor: parts[0], root: rootItem
        )
    }

    func changes(since cursor: String) throws -> ChangePage {
        let cursor = String(cursor.prefix { $0 != "+" })
        if idlePageCounts.feed > 0 {
            idlePageCounts.feed -= 1
            let next = "\(cursor)+\(idlePageCounts.feed)"
            return ChangePage(items: [], gone: [], cursor: next, hasMore: true)
        }
        let start = try position(of: cursor)
        guard start >= logStart else { throw ServerError(.resync, "the cursor is too old") }
        let end = min(start + pageSize, state.log.count)
        let entries = state.log[start..<end]
        let ids = Set(entries.map(\.id)).subtracting([Self.root]).sorted()
        let relisted = Set(entries.filter(\.isRelisted).map(\.id)).sorted()
        return ChangePage(
            items: ids.filter(isInside).map(item), gone: ids.filter { !isInside($0) },
            relist: relisted.filter { $0 == Self.root || isInside($0) }, cursor: self.cursor(end),
            hasMore: end < state.log.count, root: rootItem)
    }

    func fetch(_ ranges: [VersionRange]) throws -> [Result<[UInt8], ServerError>] {
        let byteCount = ranges.reduce(0) { $0 + $1.range.count }
        guard ranges.count <= SyncLimits.batchCountMax, byteCount <= SyncLimits.batchByteCountMax
        else { throw ServerError(.invalid, "the fetch is too large") }
        sentByteCount += byteCount
        return ranges.map { wanted in
            Result { () throws(ServerError) in
                let bytes = try version(wanted.version, of: wanted.id).bytes
                let part = Array(bytes[wanted.range.clamped(to: bytes.indices)])
                return tamper?(part) ?? part
            }
        }
    }

    func version(_ number: UInt64, of id: SyncID, orInTrash: Bool = false) throws(ServerError)
        -> Version
    {
        guard isInside(id) || (orInTrash && isInTrash(id)),
            let version = state.items[id]!.versions.first(where: { $0.info.number == number })
        else { throw ServerError(.notFound, "no such version") }
        return version
    }

    func versions(of id: SyncID) throws -> [ServerVersion] {
        guard isInside(id) else { throw ServerError(.notFound, "no such file") }
        return state.items[id]!.versions.reversed().map(\.info)
    }

    func item(_ id: SyncID) -> ServerItem {
        let item = state.items[id]!
        return ServerItem(
            id: id, item: item.state, revision: item.revision,
            version: item.versions.last?.info.number ?? 0, isWritable: role(on: id) == .editor,
            saved: item.versions.last?.info.saved ?? WallTime(nanosecondsSince1970: 0),
            driveHides: hasRoles)
    }

    private var rootItem: ServerItem {
        var root = item(Self.root)
        root.item.place.parent = Self.root
        return root
    }

    func deletedFiles() -> [DeletedFile] {
        state.items.sorted { $0.key < $1.key }
            .filter { $1.state.kind != .folder && isInTrash($0) && role(on: $0) != .hidden }
            .map { DeletedFile($1.state) }
    }

    /// Whether a file at another path has the size of one of these, and two of its name, time and bytes.
    func hasLookalike(in files: FolderSnapshot) -> Bool {
        state.items.contains { id, item in
            guard let bytes = item.versions.last?.bytes else { return false }
            return files.contains { path, file in
                let signs = [
                    path.parentAndName.name == item.state.place.name,
                    file.modified == item.state.modified, file.bytes == bytes,
                ]
                return file.bytes.count == bytes.count && signs.count { $0 } >= 2
                    && (path != self.path(of: id) || isInTrash(id))
            }
        }
    }

    /// Whether the feed would answer anything but an empty page.
    func hasNews(since cursor: String) -> Bool {
        role(on: Self.root) == .hidden || (try? position(of: cursor)) != state.log.count
    }

    func position(of cursor: String) throws -> Int {
        let numbers = cursor.split(separator: ":").compactMap { Int($0) }
        guard numbers.count == 2 else { throw ServerError(.invalid, "this is no cursor") }
        guard numbers[0] == epoch else { throw ServerError(.rewound, "the cluster was restored") }
        return numbers[1]
    }

    private func cursor(_ position: Int) -> String { "\(epoch):\(position)" }

    /// The folders above an item, up to the first one in the trash. The limit ends planted cycles.
    func folders(above id: SyncID) -> [SyncID] {
        let lineage = sequence(first: id) { [state] id in
            state.items[id].flatMap { $0.isTrashed ? nil : $0.state.place.parent }
        }
        return Array(lineage.dropFirst().prefix(100))
    }

    func isInside(_ id: SyncID) -> Bool {
        let folders = folders(above: id)
        return (folders.contains(Self.root) || folders.count == 100) && role(on: id) != .hidden
    }

    func isInTrash(_ id: SyncID) -> Bool {
        ([id] + folders(above: id)).contains { state.items[$0]?.isTrashed == true }
    }

    func ids(below folder: SyncID) -> [SyncID] {
        state.items.keys.filter { folders(above: $0).contains(folder) }.sorted()
    }

    func record(_ id: SyncID, key: String?) {
        state.log.append(LogEntry(id: id, folders: folders(above: id), key: key))
        wakeWaiters()
    }

    /// The folders in `changing` can't be trashed by a device that hasn't read this entry.
    func relist(_ folder: SyncID, changing: [SyncID] = []) {
        state.log.append(LogEntry(id: folder, folders: changing, key: nil, isRelisted: true))
        wakeWaiters()
    }

    func wakeWaiters() {
        for waiter in waiters { simulator.schedule(after: .zero, waiter) }
        waiters = []
    }

    // MARK: Inspection and faults

    package func path(of id: SyncID) -> String {
        ([id] + folders(above: id)).prefix { $0 != Self.root }.reversed()
            .map { state.items[$0]?.state.place.name ?? "?" }.joined(separator: "/")
    }

    package func id(at path: String) -> SyncID? {
        ids(below: Self.root).first { self.path(of: $0) == path }
    }

    package var snapshot: FolderSnapshot {
        var items = FolderSnapshot()
        for id in ids(below: Self.root) where role(on: id) != .hidden {
            let item = state.items[id]!
            items[path(of: id)] = SnapshotEntry(
                kind: item.state.kind, bytes: item.versions.last?.bytes ?? [],
                mode: item.state.mode, modified: item.state.modified)
        }
        return items
    }

    /// The texts of a file's versions, oldest first.
    package func history(of path: String) -> [String] {
        id(at: path).flatMap { state.items[$0] }?.versions
            .map { String(decoding: $0.bytes, as: UTF8.self) } ?? []
    }

    var commitCount: Int { state.log.count { $0.key != nil } }
    var hasRoles: Bool { roles.values.contains { !$0.isEmpty } }

    /// The names of the items that were moved to the trash themselves.
    package var trash: [String] {
        state.items.values.filter(\.isTrashed).map(\.state.place.name).sorted()
    }

    /// Restores a backup. Later items get the ids of those that the backup lacks.
    /// With `keepsCursors`, no device may have read the feed since the backup.
    package func rewind(to backup: State, keepsCursors: Bool = false) {
        state = backup
        roles = roles.mapValues { $0.filter { backup.items[$0.key] != nil } }
        uploads = [:]
        logStart = 0
        if !keepsCursors { epoch += 1 }
        wakeWaiters()
    }

    /// Makes every cursor that isn't up to date too old.
    package func truncateFeed() { logStart = state.log.count }

    package func dropOldVersions() {
        state.items = state.items.mapValues { item in
            var item = item
            item.versions = item.versions.suffix(1)
            return item
        }
    }

    /// Adds an item without any check, as a hostile server could.
    @discardableResult
    package func plant(
        _ kind: SyncItem.Kind, named name: String, in parent: SyncID = root, text: String = "",
        mode: UInt16? = nil
    ) -> SyncID {
        let id = SyncID(state.nextID)
        state.nextID += 1
        var item = Self.item(kind, named: name, in: parent)
        item.mode = mode ?? item.mode
        let content = kind == .folder ? nil : Self.content(of: Array(text.utf8))
        store(item, content, as: id, by: SyncDevice(id: "", name: "web"), key: nil)
        return id
    }

    /// Saves a version of another kind under an item's id.
    package func replace(_ id: SyncID, with kind: SyncItem.Kind, text: String) {
        let place = state.items[id]!.state.place
        store(
            Self.item(kind, named: place.name, in: place.parent),
            Self.content(of: Array(text.utf8)),
            as: id, by: SyncDevice(id: "", name: "web"), key: nil)
    }

    /// Moves an item without any check, also out of the synced folder or into itself.
    package func move(_ id: SyncID, into parent: SyncID, as name: String? = nil) {
        var item = state.items[id]!.state
        let wasInside = isInside(id)
        item.place = SyncItem.Place(parent: parent, name: name ?? item.place.name)
        store(item, nil, as: id, by: SyncDevice(id: "", name: "web"), key: nil)
        if !wasInside, item.kind == .folder { relist(id) }
    }

    /// Moves an item to the trash without any check.
    package func delete(_ id: SyncID) {
        state.items[id]!.isTrashed = true
        record(id, key: nil)
    }

    private static func item(_ kind: SyncItem.Kind, named name: String, in parent: SyncID)
        -> SyncItem
    {
        SyncItem(
            kind: kind, place: SyncItem.Place(parent: parent, name: name), content: .empty,
            mode: kind == .folder ? 0o755 : kind == .file ? 0o644 : 0o777,
            modified: WallTime(nanosecondsSince1970: 0))
    }
}
