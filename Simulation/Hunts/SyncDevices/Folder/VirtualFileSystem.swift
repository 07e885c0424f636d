internal import Reconcile
internal import Sync
internal import VirtualWorld
internal import World

/// The file system that holds a device's synced folder. It outlives the engine's processes.
///
/// 1. A new item gets the lowest free inode number, so numbers are reused at once, as on ext4.
/// 2. A user's changes are normally durable at once. The engine's are durable once it syncs them.
/// 3. A power cut undoes any of the other changes, unless a surviving change depends on it.
package final class VirtualFileSystem {
    package struct Traits {
        package var hasBirthTimes = true
        package var canExchange = true
        package var foldsCase = false
        package var detectsWriters = true
        package var hasReliableSyncAll = true
        /// If set, all items have this mode, and modification times are rounded as on FAT.
        package var fixedMode: UInt16?
        /// The step of the clock that stamps inodes.
        package var timestampStep = Duration.milliseconds(4)
        package var watchCountMax = Int.max
        /// More events than this overflow the queue.
        package var eventCountMax = 16_384

        package init() {}
    }

    package var traits = Traits()
    /// The engine can't create items or write bytes. Users still can.
    package var isFull = false
    /// What the engine is told about the space for downloads.
    package var spareByteCount: Int?
    /// Whether the user's changes are durable at once. The ledger assumes that they are.
    package var flushesUsersChanges = true
    /// The probability that a power cut spares a change that wasn't synced.
    package var survivalRate = 0.0

    private(set) lazy var top = makeInode(.folder, mode: 0o755, isTop: true)
    var events = FolderEvents()
    var onEvents: (@Sendable () -> Void)?
    var random: SeededGenerator

    private let clock: MachineClock
    private var inodes: [Inode] = []
    private var unmounted: Inode?
    /// The changes of names since the file system was last clean, oldest first.
    private var journal: [Transaction] = []

    /// Adds a name to a folder, or removes it.
    struct Edit {
        let isLink: Bool
        let inode: Inode
        let folder: Inode
        let name: [UInt8]

        static func link(_ inode: Inode, in folder: Inode, as name: some Sequence<UInt8>) -> Edit {
            Edit(isLink: true, inode: inode, folder: folder, name: Array(name))
        }

        static func unlink(_ inode: Inode) -> Edit {
            Edit(isLink: false, inode: inode, folder: inode.parent!, name: inode.name)
        }
    }

    private struct Transaction {
        let edits: [Edit]
        /// The inodes whose earlier changes must survive if this one does.
        let needed: [UInt64]
        var isDurable: Bool
    }

    init(clock: MachineClock, random: SeededGenerator) {
        self.clock = clock
        self.random = random
    }

    var now: WallTime {
        let time = clock.wallTime().nanosecondsSince1970
        return WallTime(nanosecondsSince1970: time - time % traits.timestampStep.nanoseconds)
    }

    var watchCount: Int { inodes.count { $0.isWatched && $0.isLinked } }

    func makeInode(_ kind: SyncItem.Kind?, mode: UInt16, isTop: Bool = false) -> Inode {
        let index = inodes.firstIndex { !$0.isLinked && $0.openCount == 0 } ?? inodes.count
        let birth = traits.hasBirthTimes ? now : WallTime(nanosecondsSince1970: 0)
        let identity = FileIdentity(inode: UInt64(index + 1), birthTime: birth)
        let inode = Inode(kind, identity, mode: traits.fixedMode ?? mode, at: now)
        inode.isTop = isTop
        if index == inodes.count { inodes.append(inode) } else { inodes[index] = inode }
        return inode
    }

    func child(_ name: some Sequence<UInt8>, of folder: Inode) -> Inode? {
        folder.children[key(for: name)]
    }

    func inode(at path: String) -> Inode? {
        path.utf8.split(separator: UInt8(ascii: "/")).reduce(top) { folder, name in
            folder.flatMap { child(name, of: $0) }
        }
    }

    /// Applies the edits atomically.
    func apply(_ edits: [Edit], isDurable: Bool) {
        let needed = edits.flatMap { $0.folder.lineage.map(\.number) }
        for edit in edits {
            perform(edit, isLink: edit.isLink)
            edit.inode.changed = now
            edit.folder.changed = now
            edit.folder.modified = now
            notify(edit.folder, edit.name)
        }
        if !isDurable || !journal.isEmpty {
            journal.append(Transaction(edits: edits, needed: needed, isDurable: isDurable))
        }
    }

    /// Changes an inode's bytes or attributes.
    func modify(_ inode: Inode, isDurable: Bool, isSilent: Bool = false, _ change: () -> Void) {
        inode.durable = isDurable ? nil : inode.durable ?? inode.data
        change()
        if let mode = traits.fixedMode {
            inode.mode = mode
            inode.modified.nanosecondsSince1970 -=
                inode.modified.nanosecondsSince1970 % 2_000_000_000
        }
        inode.changed = now
        if isDurable, !journal.isEmpty {
            let needed = inode.lineage.map(\.number)
            journal.append(Transaction(edits: [], needed: needed, isDurable: true))
        }
        if !isSilent, let folder = inode.parent { notify(folder, inode.name) }
    }

    func sync(_ inode: Inode) {
        inode.durable = nil
        for index in journal.indices
        where journal[index].edits.contains(where: { $0.folder === inode }) {
            journal[index].isDurable = true
        }
    }

    func syncAll() {
        journal = []
        for inode in inodes { inode.durable = nil }
    }

    func loseProcess() {
        events = FolderEvents()
        onEvents = nil
        for inode in inodes { inode.isWatched = false }
    }

    func losePower() {
        var needed: Set<UInt64> = []
        var emptied: Set<UInt64> = []
        var names: Set<[UInt8]> = []
        func slot(_ edit: Edit) -> [UInt8] { "\(edit.folder.number)/".utf8 + key(for: edit.name) }
        for transaction in journal.reversed() {
            let isNeeded = transaction.edits.contains {
                needed.contains($0.inode.number) || emptied.contains($0.folder.number)
                    || names.contains(slot($0))
            }
            guard transaction.isDurable || isNeeded || random.chance(survivalRate) else {
                for edit in transaction.edits.reversed() { perform(edit, isLink: !edit.isLink) }
                continue
            }
            needed.formUnion(transaction.needed + transaction.edits.map(\.inode.number))
            names.formUnion(transaction.edits.map(slot))
            if let last = transaction.edits.last, !last.isLink { emptied.insert(last.inode.number) }
        }
        for inode in inodes {
            guard let durable = inode.durable, !random.chance(survivalRate) else { continue }
            let written = inode.bytes
            inode.data = durable
            // The new size may reach the disk without the bytes.
            if written != durable.bytes, random.chance(0.5) {
                inode.bytes = written.enumerated().map { $0 < written.count / 2 ? $1 : 0 }
            }
        }
        syncAll()
    }

    /// Leaves an empty folder at the path, as an unmounted disk does.
    package func unmount() {
        guard unmounted == nil else { return }
        syncAll()
        unmounted = top
        top = makeInode(.folder, mode: 0o755, isTop: true)
    }

    package func mount() {
        top = unmounted.take() ?? top
    }

    var isMounted: Bool { unmounted == nil }

    /// Replaces the folder with a copy that has new inodes, as a restore from a backup does.
    func replaceAll(with items: FolderSnapshot) {
        top = makeInode(.folder, mode: 0o755, isTop: true)
        for (path, entry) in items.sorted(by: { $0.key < $1.key }) {
            let inode = makeInode(entry.kind, mode: entry.mode)
            inode.bytes = entry.bytes
            inode.modified = entry.modified
            let (parent, name) = path.parentAndName
            apply([.link(inode, in: self.inode(at: parent)!, as: name.utf8)], isDurable: true)
        }
        syncAll()
    }

    /// Drops the queued events, as the kernel does when its queue is full.
    package func overflow() {
        events.changes = []
        events.hasOverflowed = true
        onEvents?()
    }

    func notifyClose(of inode: Inode) {
        if let folder = inode.parent { notify(folder, inode.name) }
    }

    private func notify(_ folder: Inode, _ name: [UInt8]) {
        guard folder.isWatched else { return }
        guard events.changes.count < traits.eventCountMax else { return overflow() }
        events.changes.append((folder.identity, name))
        onEvents?()
    }

    private func perform(_ edit: Edit, isLink: Bool) {
        edit.folder.children[key(for: edit.name)] = isLink ? edit.inode : nil
        edit.inode.parent = isLink ? edit.folder : nil
        edit.inode.name = edit.name
        if isLink { inodes[Int(edit.inode.number) - 1] = edit.inode }
    }

    private func key(for name: some Sequence<UInt8>) -> [UInt8] {
        traits.foldsCase ? name.map { (65...90).contains($0) ? $0 + 32 : $0 } : Array(name)
    }
}
