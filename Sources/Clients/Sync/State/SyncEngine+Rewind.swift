internal import Crypto
internal import Reconcile
internal import World

/// A remote file as a device has seen it.
struct FileMark: Equatable, StateValue {
    let id: SyncID
    let revision: UInt64
    /// Combines the digest with the time of the save, so it differs if the content is saved again.
    let check: UInt64

    init?(_ remote: ServerItem) {
        guard remote.item.kind != .folder else { return nil }
        (id, revision) = (remote.id, remote.revision)
        check =
            (0..<8).reduce(0) { $0 << 8 | UInt64(remote.item.content.digest.bytes[$1]) }
            ^ UInt64(bitPattern: remote.saved.nanosecondsSince1970)
    }

    init(from reader: inout StateReader) throws {
        (id, revision, check) = try (reader.take(), reader.takeNumber(), reader.takeNumber())
    }

    func write(to writer: inout StateWriter) {
        for number in [id.rawValue, revision, check] { writer.put(number: number) }
    }
}

// After the server has gone back in time, the device sends again what the server has lost.
//
// 1. A local file replaces a remote one without a conflicted copy only if the remote one is known
//    to be from before the histories parted. Times can't tell, since the server's clock may be wrong.
// 2. That is so for a version that the device has seen.
// 3. It is also so for a version that the device has skipped, if it precedes one of the first kind
//    by both time and revision, and the device has seen the file since. That needs all marks to be
//    from one history, which answers to commits may not be until the feed has confirmed them.
// 4. The server has also lost revocations. So if anything is shared, the first upload waits for the user.
extension SyncEngine {
    private static let replacedCountMax = 400

    /// Rejoins with a server that was restored from a backup, and notes which files are newer here.
    func rejoinAfterRewind() throws {
        let outdated = (trees.differing + trees.outOfScope).filter {
            trees[$0].synced?.content != trees[$0].remote?.item.content
        }
        saved.changedFiles += trees.allIDs.compactMap { id in
            guard let local = trees[id].local, local.item.kind != .folder,
                local.item.content != trees[id].synced?.content
                    || scanner.unhashed[local.identity] != nil
            else { return nil }
            return local.identity
        }
        // The notes of an earlier rewind are replaced, and its marks are of no use without them.
        if saved.rewind != nil { saved.seenFiles = [] }
        saved.seenFiles += trees.allIDs.compactMap { trees[$0].remote.flatMap(FileMark.init) }
        saved.rewind = SavedState.Rewind(
            isOneHistory: saved.receipts.isEmpty,
            outdatedPaths: outdated.flatMap { id in
                Side.allCases.compactMap { pathText(of: id, on: $0) }
            },
            unseenContents: outdated.compactMap { trees[$0].remote?.item.content.digest })
        saved.mayHaveLostRevocations = true
        saved.marker.pairing = 0
        try rejoin()
        announce(
            "The server seems to have been restored from a backup. Items that you deleted and "
                + "shares that you revoked may be back; check with `cairn share list --by-me` "
                + "and `cairn team shares`.")
    }

    /// The stop of invariant 4, if the operations call for it.
    func stopAfterRewind(before operations: [SyncOperation]) async throws -> SyncStop? {
        guard saved.mayHaveLostRevocations, !isReadOnly, feed.listing == nil else { return nil }
        let isSending = operations.contains { $0.action.side == .remote }
        guard isSending || saved.rewind != nil else { return nil }
        let drives = Set([0] + trees.allIDs.compactMap { trees[$0].remote?.id.drive })
        for drive in drives.sorted() where try await server.isShared(drive: drive) {
            guard isSending else { return nil }
            saved.refusal = .serverRestored
            return .serverRestored
        }
        saved.mayHaveLostRevocations = false
        return nil
    }

    /// Call it before planning. After a rewind, ids are known only once the server has been listed.
    func identifyOutdatedFiles() {
        guard var rewind = saved.rewind, rewind.outdatedIDs == nil, saved.cursor != nil else {
            return
        }
        rewind.outdatedIDs = rewind.outdatedPaths.compactMap { find($0, on: .remote) }
        let marks = Dictionary(grouping: saved.seenFiles, by: \.id)
        var shared: [UInt64: (revision: UInt64, saved: WallTime)] = [:]
        var unseen: [ServerItem] = []
        for id in trees.allIDs {
            guard let remote = trees[id].remote, let check = FileMark(remote)?.check else {
                continue
            }
            guard let mark = marks[id]?.first(where: { $0.check == check }) else {
                unseen.append(remote)
                continue
            }
            let point = (min(mark.revision, remote.revision), remote.saved)
            if rewind.isOneHistory, point > shared[id.drive] ?? (0, .zero) {
                shared[id.drive] = point
            }
        }
        rewind.unseenContents += unseen.filter { file in
            guard let point = shared[file.id.drive], file.saved < point.saved else { return true }
            return file.revision > min(point.revision, marks[file.id]?.last?.revision ?? 0)
        }.map(\.item.content.digest)
        (saved.rewind, saved.seenFiles) = (rewind, [])
    }

    /// Whether the server has gone back to a version that the local file had already replaced.
    func isLostByRewind(_ remote: ServerItem) -> Bool {
        guard let rewind = saved.rewind, let path = pathText(of: remote.id, on: .local) else {
            return false
        }
        return !rewind.outdatedPaths.contains(path)
            && rewind.outdatedIDs?.contains(remote.id) == false
            && !rewind.unseenContents.contains(remote.item.content.digest)
    }

    /// Call it before an item of the feed enters the trees.
    func noteArrival(of item: ServerItem) {
        let known = trees[item.id].remote
        if known?.revision != item.revision { noteReplaced(known) }
        if known?.version != item.version, saved.rewind?.outdatedIDs?.contains(item.id) == false {
            saved.rewind?.outdatedIDs?.append(item.id)
        }
    }

    func noteReplaced(_ remote: ServerItem?) {
        guard saved.rewind == nil, saved.cursor != nil, let mark = remote.flatMap(FileMark.init)
        else { return }
        saved.seenFiles.append(mark)
        if saved.seenFiles.count > Self.replacedCountMax {
            saved.seenFiles.removeFirst(Self.replacedCountMax / 4)
        }
    }
}
