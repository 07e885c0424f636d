import Crypto
import Reconcile
import World

/// A file system or a drive. It refuses what the real ones refuse.
struct ModelTree {
    static let root = SyncID(1)

    private(set) var items: [SyncID: SyncItem] = [:]
    private(set) var revisions: [SyncID: UInt64] = [:]
    /// Counts changes. It also provides ids and revisions.
    private(set) var clock: UInt64 = 1

    func children(of parent: SyncID) -> [SyncID] {
        items.filter { $0.value.place.parent == parent }.keys.sorted()
    }

    /// Parents come before their children.
    func descendants(of parent: SyncID = root) -> [SyncID] {
        children(of: parent).flatMap { [$0] + descendants(of: $0) }
    }

    func path(of id: SyncID) -> String {
        guard let place = items[id]?.place else { return "" }
        return place.parent == Self.root ? place.name : "\(path(of: place.parent))/\(place.name)"
    }

    func id(at path: some StringProtocol) -> SyncID? {
        path.isEmpty ? Self.root : items.keys.first { self.path(of: $0) == path }
    }

    var byPath: [String: SyncItem] {
        Dictionary(
            uniqueKeysWithValues: items.map { id, item in
                var item = item
                item.place.parent = Self.root
                return (path(of: id), item)
            })
    }

    /// A sorted list such as "d/ d/f=1 l@2", with the number of each content.
    var listing: String {
        byPath.sorted { $0.key < $1.key }.map { path, item in
            let mode = item.mode == 0o755 ? "*" : ""
            return switch item.kind {
            case .folder: "\(path)/\(mode)"
            case .file: "\(path)=\(item.content.byteCount)\(mode)"
            case .symlink: "\(path)@\(item.content.byteCount)"
            }
        }.joined(separator: " ")
    }

    /// Returns nil if the name is taken, the parent is missing, or a folder would contain itself.
    mutating func put(_ item: SyncItem, as id: SyncID? = nil) -> SyncID? {
        var ancestor = item.place.parent
        while ancestor != Self.root {
            guard ancestor != id, let folder = items[ancestor], folder.kind == .folder else {
                return nil
            }
            ancestor = folder.place.parent
        }
        guard !items.contains(where: { $0.key != id && $0.value.place == item.place }) else {
            return nil
        }
        clock += 1
        let id = id ?? SyncID(clock)
        (items[id], revisions[id]) = (item, clock)
        return id
    }

    mutating func remove(_ id: SyncID) {
        clock += 1
        for id in [id] + descendants(of: id) { items[id] = nil }
    }

    func serverItem(_ id: SyncID) -> ServerItem? {
        items[id].map {
            ServerItem(id: id, item: $0, revision: revisions[id] ?? 0, version: 1, isWritable: true)
        }
    }
}

extension SyncItem {
    /// Contents are told apart by their size. A higher number is also a later modification time.
    init(_ kind: Kind, _ name: String, in parent: SyncID = ModelTree.root, content: Int = 0) {
        self.init(
            kind: kind, place: Place(parent: parent, name: name),
            content: Content(digest: Content.empty.digest, byteCount: content), mode: 0o644,
            modified: WallTime(nanosecondsSince1970: Int64(content)))
    }
}

extension LocalItem {
    init(_ item: SyncItem, inode: UInt64) {
        let zero = WallTime(nanosecondsSince1970: 0)
        self.init(
            item: item, identity: FileIdentity(inode: inode, birthTime: zero), changeTime: zero)
    }
}

extension ServerItem {
    init(_ id: UInt64, _ item: SyncItem, revision: UInt64 = 1) {
        self.init(id: SyncID(id), item: item, revision: revision, version: 1, isWritable: true)
    }
}

extension PlanOptions {
    init(device: String = "A") {
        self.init(deviceID: device, deviceName: device, now: WallTime(nanosecondsSince1970: 0))
    }
}
