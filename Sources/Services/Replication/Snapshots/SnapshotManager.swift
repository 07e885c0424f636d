internal import KeyValue
package import Raft
internal import Schema
package import World

/// A group's state at one moment, captured on the state's lane.
package struct GroupStateSnapshot: Sendable {
    let group: UInt64
    let applied: AppliedState
    let base: LogBase
    let snapshot: any StoreSnapshot

    var id: SnapshotID { SnapshotID(index: base.index, term: base.term) }
    package var rows: ReadOnlyStateMachineView { ReadOnlyStateMachineView(of: group, in: snapshot) }
}

/// A job for the snapshot lane. Short jobs run at once and in order. Long jobs (`build`, `verify`,
/// `check`) advance by one piece with each `goOn`.
package enum SnapshotJob: Sendable {
    case build(GroupStateSnapshot)
    case verify(UInt64, SnapshotDescription)
    /// Reads the whole state, and compares it with its digest.
    case check(GroupStateSnapshot)
    /// These three jobs handle the second copy of a group that has one voter.
    case writeCopy(GroupStateSnapshot)
    case checkCopy(UInt64, SnapshotDescription)
    case removeCopy(UInt64)
    case send(
        UInt64, SnapshotID, to: NodeID, offset: UInt64, byteCountMax: Int, SnapshotPullOptions)
    /// Finds the blocks of an incoming snapshot that this node already has, before more are
    /// requested. The job includes the local state once the manager has asked for it
    /// (`wantsState`).
    case compare(UInt64, SnapshotPullPosition, GroupStateSnapshot?)
    /// `byteCountLeft` is the number of bytes still to come, including this piece.
    case store(UInt64, SnapshotID, offset: UInt64, PulledSnapshotPart, byteCountLeft: UInt64 = 0)
    case discard(UInt64, SnapshotID)
    case release(UInt64, SnapshotID)
    /// Cancels all work for a replica that is out of service.
    case clear(UInt64, applied: LogBase)
    /// Deletes the files of a removed group.
    case remove(UInt64)
    case goOn

    /// The job's group. Nil if the job concerns all groups.
    var group: UInt64? {
        switch self {
        case .build(let source), .check(let source), .writeCopy(let source): source.group
        case .checkCopy(let group, _), .removeCopy(let group): group
        case .verify(let group, _), .send(let group, _, _, _, _, _), .compare(let group, _, _),
            .store(let group, _, _, _, _),
            .discard(let group, _), .release(let group, _), .clear(let group, _),
            .remove(let group):
            group
        case .goOn: nil
        }
    }
}

package enum SnapshotJobResult: Sendable {
    case built(UInt64, LogIndex, byteCount: UInt64?)
    case verified(UInt64, SnapshotDescription)
    case checked(UInt64, byteCount: Int)
    case copied(UInt64, SnapshotDescription?)
    case copyDamaged(UInt64, SnapshotDescription)
    case compared(UInt64, SnapshotPullPosition, SnapshotPullOptions)
    /// Asks the host to capture the group's state, and to repeat the job that compares it with the
    /// incoming snapshot.
    case wantsState(UInt64, SnapshotPullPosition)
    case piece(UInt64, SnapshotID, to: NodeID, offset: UInt64, PulledSnapshotPart)
    case pieceMissing(UInt64, SnapshotID, to: NodeID)
    case pieceStored(UInt64, SnapshotID, byteCount: UInt64)
    case cleared(UInt64, GroupStartupState)
    case removed(UInt64)
    case damaged(UInt64, ReplicaDamage)
}

/// The position at which a snapshot pull starts, and the message that requests it.
package struct SnapshotPullPosition: Sendable {
    let id: SnapshotID
    let offset: UInt64
    let pull: Raft.Message
}

/// A part of a snapshot: the number of bytes that the receiver already has, and the bytes after
/// them.
package struct PulledSnapshotPart: Sendable {
    var heldByteCount = 0
    var bytes: [UInt8] = []
}

/// Owns the snapshot files, on its own blocking lane. So applying and reading never wait while a
/// snapshot is built, sent, stored or verified, or while a state is checked.
///
/// 1. Reads of a built file are checked against the page checksums from when it was written. A
///    damaged file is rebuilt instead of sent.
/// 2. An incoming file grows only by the piece that continues it. A late or duplicate piece changes
///    nothing.
/// 3. A file is verified as a whole (blocks, log position, digest) before the state that it
///    replaces is touched.
package actor SnapshotManager {
    private let lane: any Lane
    private let folder: SnapshotFolder
    /// The bytes that one step of building, verifying or checking may read or write.
    private let byteCountMaxAtOnce: Int
    /// The size of a block of pairs. It must be equal on all nodes, or no blocks ever match.
    private let blockByteCount: Int
    /// The limit for the blocks that are built for one comparison.
    private let pieceByteCountMax: Int
    /// For each group, the locally available parts of its incoming snapshot.
    private var held: [UInt64: LocalSnapshotBlocks] = [:]
    private var tasks: [any SnapshotTask] = []
    /// The page checksums of built files, by path.
    private var sums: [String: [UInt32]] = [:]

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    package init(
        files: any FileSystem, folder: String, byteCountMaxAtOnce: Int, blockByteCount: Int,
        pieceByteCountMax: Int, lane: any Lane
    ) {
        self.lane = lane
        self.folder = SnapshotFolder(path: folder, files: files)
        self.byteCountMaxAtOnce = byteCountMaxAtOnce
        self.blockByteCount = blockByteCount
        self.pieceByteCountMax = pieceByteCountMax
    }

    /// Whether a long job (building, verifying or checking) is unfinished.
    package var isBusy: Bool { !tasks.isEmpty }

    /// Executes the jobs. A thrown error terminates the process.
    package func carryOut(_ jobs: [SnapshotJob]) throws(FileError) -> [SnapshotJobResult] {
        var reports: [SnapshotJobResult] = []
        for job in jobs { try carryOut(job, &reports) }
        return reports
    }

    private func carryOut(_ job: SnapshotJob, _ reports: inout [SnapshotJobResult])
        throws(FileError)
    {
        switch job {
        case .build(let source):
            tasks.append(
                SnapshotBuild(
                    source, path: folder.built(source.group, source.id), folder.files,
                    blockByteCount: blockByteCount))
        case .verify(let group, let description):
            held[group] = nil
            let path = folder.incoming(group, description.id)
            tasks.append(SnapshotVerification(group, description, path: path, folder.files))
        case .check(let source): tasks.append(StateScrub(source))
        case .writeCopy(let source):
            tasks.removeAll { $0.group == source.group && $0 is SecondCopyCheck }
            tasks.append(SecondCopyWrite(source, in: folder, blockByteCount: blockByteCount))
        case .checkCopy(let group, let description):
            if tasks.contains(where: { $0.group == group && $0 is SecondCopyCheck }) { break }
            tasks.append(SecondCopyCheck(group, description, in: folder))
        case .removeCopy(let group): folder.remove(folder.copy(group))
        case .send(let group, let id, let target, let offset, let byteCountMax, let terms):
            reports.append(
                piece(group, id, offset: Int(offset), byteCountMax: byteCountMax, terms).map {
                    .piece(group, id, to: target, offset: offset, $0)
                } ?? .pieceMissing(group, id, to: target))
        case .compare(let group, let place, let source):
            reports.append(try compare(group, place, source))
        case .store(let group, let id, let offset, let piece, let byteCountLeft):
            // Requires space for all remaining bytes of the snapshot, so that at least one of
            // several incoming snapshots can finish.
            guard try SnapshotFolder.hasSpace(for: byteCountLeft, in: folder.files),
                let byteCount = try store(group, id, offset: Int(offset), piece)
            else { break }
            reports.append(.pieceStored(group, id, byteCount: UInt64(byteCount)))
        case .discard(let group, let id):
            tasks.removeAll { $0.group == group && $0 is SnapshotVerification }
            held[group] = nil
            folder.remove(folder.incoming(group, id))
        case .release(let group, let id): removeBuilt(folder.built(group, id))
        case .clear(let group, let applied):
            forget(group)
            let part = try folder.recoverIncoming(group)
            reports.append(.cleared(group, GroupStartupState(applied: applied, stored: part)))
        case .remove(let group):
            forget(group)
            try folder.removeAll(of: group)
            reports.append(.removed(group))
        case .goOn: goOn(&reports)
        }
    }

    private func forget(_ group: UInt64) {
        tasks.removeAll { $0.group == group }
        held[group] = nil
        sums = sums.filter { !$0.key.hasPrefix("\(folder.path)/\(group)-") }
    }

    private func goOn(_ reports: inout [SnapshotJobResult]) {
        guard !tasks.isEmpty else { return }
        let outcome = tasks[0].goOn(byteCountMax: byteCountMaxAtOnce)
        guard let outcome else {
            // Tasks run round-robin.
            return tasks.append(tasks.removeFirst())
        }
        let task = tasks.removeFirst()
        switch outcome {
        case .built(let byteCount, let pageSums):
            guard let build = task as? SnapshotBuild else { break }
            sums[build.path] = pageSums
            reports.append(.built(task.group, build.source.id.index, byteCount: byteCount))
        case .notBuilt:
            guard let build = task as? SnapshotBuild else { break }
            // Delete the partial snapshot file. The build is requested again later, when a full
            // disk may have space.
            removeBuilt(build.path)
            reports.append(.built(task.group, build.source.id.index, byteCount: nil))
        case .verified(let description): reports.append(.verified(task.group, description))
        case .refused(let description):
            folder.remove(folder.incoming(task.group, description.id))
            reports.append(.damaged(task.group, .snapshotDamaged(description)))
        case .checked(let byteCount): reports.append(.checked(task.group, byteCount: byteCount))
        case .copied(let description): reports.append(.copied(task.group, description))
        case .copyChecked(let damaged):
            if let damaged { reports.append(.copyDamaged(task.group, damaged)) }
        case .damaged(let damage):
            if let build = task as? SnapshotBuild { removeBuilt(build.path) }
            reports.append(.damaged(task.group, damage))
        }
    }

    private func removeBuilt(_ path: String) {
        sums[path] = nil
        folder.remove(path)
    }

    private func compare(
        _ group: UInt64, _ place: SnapshotPullPosition, _ source: GroupStateSnapshot?
    ) throws(FileError) -> SnapshotJobResult {
        var blocks: LocalSnapshotBlocks
        if let known = held[group], known.id == place.id {
            blocks = known
        } else {
            guard let source else { return .wantsState(group, place) }
            blocks = try LocalSnapshotBlocks(
                place.id, source, path: folder.incoming(group, place.id), in: folder.files)
        }
        let terms = blocks.pull(
            from: Int(place.offset), byteCountMax: pieceByteCountMax,
            blockByteCount: blockByteCount)
        held[group] = blocks
        return .compared(group, place, terms)
    }

    /// Reads a piece of a built snapshot. Returns nil if the file is gone or damaged (invariant 1).
    private func piece(
        _ group: UInt64, _ id: SnapshotID, offset: Int, byteCountMax: Int,
        _ terms: SnapshotPullOptions
    ) -> PulledSnapshotPart? {
        let path = folder.built(group, id)
        guard let sums = sums[path] else { return nil }
        func read(at offset: Int) -> [UInt8]? {
            do throws(FileError) {
                return try SnapshotFile.readBuilt(
                    path, at: offset, byteCountMax: byteCountMax, sums: sums, in: folder.files)
            } catch { return nil }
        }
        guard var bytes = read(at: offset) else {
            removeBuilt(path)
            return nil
        }
        let (heldByteCount, isAll) = terms.held(of: bytes)
        if heldByteCount > 0 {
            // If the receiver already has all blocks whose checksums it sent, it may have the next
            // ones too, so send no data yet.
            bytes = isAll ? [] : read(at: offset + heldByteCount) ?? []
        }
        return PulledSnapshotPart(heldByteCount: heldByteCount, bytes: terms.wanted(of: bytes))
    }

    /// Appends a received piece, and returns the number of bytes stored so far. Returns nil if the
    /// disk is full; the piece is then requested again.
    private func store(_ group: UInt64, _ id: SnapshotID, offset: Int, _ piece: PulledSnapshotPart)
        throws(FileError) -> Int?
    {
        do throws(FileError) {
            let file = try folder.files.open(
                folder.incoming(group, id), OpenMode(.createIfMissing))
            let byteCount = try file.byteCount()
            // Invariant 2: ignore a piece that doesn't begin at the end of the file.
            guard byteCount == offset else { return byteCount }
            var bytes = piece.bytes
            if piece.heldByteCount > 0 {
                // Ignore a piece that answers a request from before this process started.
                guard let blocks = held[group], blocks.id == id,
                    let own = blocks.bytes(at: offset, byteCount: piece.heldByteCount)
                else { return byteCount }
                bytes = own + bytes
            }
            do throws(FileError) {
                let alignment = AlignedBuffer.alignment
                let buffer = AlignedBuffer(
                    capacity: max(
                        alignment, (bytes.count + alignment - 1) / alignment * alignment))
                _ = unsafe buffer.append(bytes.span.bytes)
                try file.write([buffer], at: offset)
            } catch {
                // Part of the piece may have been written.
                try file.truncate(byteCount: offset)
                throw error
            }
            try file.syncData()
            try folder.files.syncFolder(folder.path)
            if held[group]?.id == id {
                held[group]?.stored(bytes, heldByteCount: piece.heldByteCount)
            }
            return offset + bytes.count
        } catch {
            guard error.kind == .full else { throw error }
            return nil
        }
    }
}
