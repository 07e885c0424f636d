internal import Reconcile
internal import Sync

// Rescuing files whose source leaves the server. Such a file is fetched like an `always` file, and
// then becomes dirty, so that nothing evicts it. The engine repeats its requests after a restart.
extension MountStore {
    /// Lets `beginRescues` find the file by its source.
    func indexSource(of inode: Inode) {
        guard let id = inode.data?.source?.id,
            usage.filesBySource[id]?.contains(inode.number) != true
        else { return }
        usage.filesBySource[id, default: []].append(inode.number)
    }

    func unindexSource(of inode: Inode) {
        guard let id = inode.data?.source?.id else { return }
        let others = usage.filesBySource[id]?.filter { $0 != inode.number } ?? []
        usage.filesBySource[id] = others.isEmpty ? nil : others
    }

    func beginRescues(from ids: [SyncID]?, unless isSafe: (SyncID, UInt64) -> Bool) {
        for id in ids ?? Array(usage.filesBySource.keys) {
            for number in usage.filesBySource[id] ?? [] {
                guard let inode = inodes[number], let data = inode.data, !data.isDirty,
                    let source = data.source, source.id == id, !isSafe(id, source.number),
                    inode.isLinked, !inode.isHidden
                else { continue }
                data.needsRescue = true
                usage.rescues[number] = inode
                applyKeepMode(inode)
            }
        }
        prefetch()
    }

    /// Makes the files dirty whose content has arrived. It releases the lock meanwhile.
    func finishRescues() throws {
        usage.rescues = usage.rescues.filter { _, inode in
            inode.isLinked && inode.data.map { $0.needsRescue && !$0.isDirty } == true
        }
        let arrived = usage.rescues.values.compactMap { inode in
            inode.data.flatMap { $0.isComplete ? (inode: inode, data: $0) : nil }
        }
        guard !arrived.isEmpty else { return }
        for (_, data) in arrived where data.byteCount == 0 {
            _ = try cache.open(data.number, creating: true)
        }
        try monitor.unlocked { try cache.sync(arrived.map(\.data.number)) }
        for (inode, data) in arrived
        where inode.data === data && data.needsRescue && !data.isDirty && data.isComplete {
            markDirty(inode, data)
            report(inode.name, in: inode.parent)
        }
        try syncTable()
        for (inode, _) in arrived where inode.data?.isDirty == true {
            usage.rescues[inode.number] = nil
        }
    }

    var rescues: [Rescue] {
        usage.rescues.sorted { $0.key < $1.key }.compactMap { _, inode in
            guard inode.isLinked, let data = inode.data, let source = data.source else {
                return nil
            }
            let failure = data.download.failure
            return Rescue(
                path: inode.path, source: source.id, failure: failure?.reason,
                isLost: failure?.isLost == true)
        }
    }
}
