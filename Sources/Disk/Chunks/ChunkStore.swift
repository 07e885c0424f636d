package import Crypto
package import KeyValue
package import Placement
package import World

/// Stores the chunks of one disk, addressed by their SHA-256 and appended to large volume files.
///
/// **Using it.** An actor on a blocking lane owns the store and calls everything but `reader`. The
/// caller collects incoming chunks, passes them to `write` as a batch, and acknowledges them when
/// `write` returns. Reads go through `ChunkReader`s, one for each lane that reads. `checkpoint`,
/// called every few minutes and before a clean stop, bounds what the next `init` has to read again.
///
/// **Deleting.** `condemn` marks a chunk for deletion, and returns a number that `delete` must
/// present later. Writing the chunk again invalidates that number, so the chunk survives. `purge`
/// frees the space of deleted chunks.
///
/// **Fragments and compression.** A store holds either replicas or the fragments of one index
/// (`Settings.kind`), and treats both as chunks. A record may be compressed. Reads and sizes always
/// give the original bytes.
///
/// **Damage.** `markDamaged` makes a chunk count as missing, until it is written again or `recheck` can
/// read it. Its record stays, and reads still try it, because it may be the last one.
///
/// **Errors.** An operation that throws may still take effect, even after a restart. After `full`,
/// reads and removals still work. After `disk`, the store continues in a new volume. `probe`, called
/// every second, distinguishes transient errors from a failed disk. A failed disk accepts no more
/// writes.
///
/// **Invariants**
/// 1. After `write` returns, its chunks survive any crash intact, or are reported as damaged.
/// 2. The volumes are the source of truth: a lost index is rebuilt from them.
/// 3. A location in a volume is never reused. A removal refers to a location, not a chunk, so it is
///    safe to replay after a crash even if the chunk was stored again elsewhere.
/// 4. After a write error, data past the volume's last successful sync is invalid, and nothing more
///    is written to that volume.
/// 5. No chunk is written at a location where part of its content would parse as a record. Recovery
///    looks for records inside torn and damaged chunks, and would obey a removal forged in a user's
///    file.
/// 6. A record that is no longer needed is freed, even across crashes. The index lists its location
///    until the hole is durable.
/// 7. The index never skips a durable record. If it refuses a batch, no operation proceeds until it
///    has accepted that batch.
///
/// **On disk.** `RecordHeader` shows the record layout. Direct writes, which bypass the page cache,
/// are several times as fast as buffered ones, so all lengths and offsets are whole blocks of 4
/// KiB. Removing a chunk punches a hole into its volume: nothing is ever copied to compact a file.
package final class ChunkStore {
    package struct Settings: Sendable {
        /// The pieces that the store holds. `storing` sets this.
        package internal(set) var kind = PieceKind.replica
        /// The size at which a volume is closed and a new one starts.
        package var volumeByteCountMax = 1 << 30
        /// Volume files are preallocated in steps of this size.
        package var preallocationByteCount = 64 << 20
        /// The disk space that is reserved for the log, the state store and the index.
        package var reservedByteCount = 256 << 20
        /// The size of each repair or scrub read and write under user load.
        package var sliceByteCount = 256 << 10
        /// The disk counts as failed once failed test writes outnumber successful ones by this
        /// many.
        package var probeFailureCountMax = 30
        /// The number of chunks in a page of `deleted`.
        package var deletedCountMax = 1_000
        /// The number of volume files that each reader keeps open.
        package var openVolumeCountMax = 32

        package init() {}
    }

    let files: any FileSystem
    let settings: Settings
    let index: ChunkIndex
    /// The active volume; nil until the next write creates one.
    var current: Volume?
    var sliced: SlicedWrite?
    var retirement: Retirement?
    /// The volume files that had chunks, and were absent when the store was opened.
    package internal(set) var missingVolumes: [String] = []
    var volumeNext: UInt32 = 1
    /// The locations in volume files where holes were punched since the last checkpoint.
    private var punched: Set<ChunkLocation> = []
    /// The changes that the index has yet to accept (invariant 7).
    private(set) var unindexed: (changes: ChunkIndex.Changes, position: ChunkIndex.Position)?
    private var unindexedHoles: [ChunkLocation] = []
    /// Whether a failed write may have left a removal record, which recovery would obey. A stored
    /// chunk then doesn't count as durable. This ends when all holes are durable.
    private(set) var mayHaveStrayRemoval = true
    /// The number of failed test writes minus successful ones, since a chunk write failed. Nil
    /// while the disk is healthy.
    private var probeFailureCount: Int?
    /// The error that took the disk out of service. Only reopening the store clears it.
    package private(set) var failure: ChunkError?
    /// The per-partition digests of all stored chunks, including those marked for deletion.
    package internal(set) var digests = PartitionDigests()
    /// The part of `digests.byteCount` that takes no space, because records are compressed.
    package private(set) var byteCountSaved = 0
    /// The inventory stays empty in a store of fragments.
    package let inventory = ChunkInventory()
    /// The chunks that are marked as damaged. A full disk may have kept a mark out of the index.
    package private(set) var damaged: Set<Digest> = []
    private let markNumbers: DeletionMarkNumbers

    /// Opens the store in `files`, or creates one. `index` has to be the store of this disk's
    /// index, or an empty one. `time` becomes the last use of the chunks that have none.
    package init(
        files: any FileSystem, index: any Store, _ settings: Settings = Settings(),
        at time: UInt64 = 0, numbers: DeletionMarkNumbers = DeletionMarkNumbers()
    ) throws(ChunkError) {
        self.files = files
        self.settings = settings
        self.index = try ChunkIndex(index, of: settings.kind, now: UInt32(secondsOf: time))
        markNumbers = numbers
        try recover(at: time)
        // Checkpoint after recovery, or a machine in a crash loop would scan more of the volume
        // files at each start.
        try checkpoint()
    }

    /// Makes the chunks durable with a single sync. Chunks that are already stored are skipped,
    /// unless they are marked for deletion or `areReplaced` says that their replicas are damaged.
    package func write(
        _ chunks: [ChunkBuffer], at time: UInt64, areReplaced: Bool = false
    ) throws(ChunkError) {
        try catchUp()
        var changes = ChunkIndex.Changes()
        var replaced: [ChunkRemovalRecord.Removal] = []
        var records: [AlignedBuffer] = []
        var byteCount = 0
        for chunk in chunks {
            let lastUse = chunk.lastUse ?? UInt32(secondsOf: time)
            if var entry = changes.entry(of: chunk.id) {
                entry.lastUse = max(entry.lastUse, lastUse)
                changes.put(chunk.id, entry)
                continue
            }
            // After `catchUp`, the inventory has every chunk of the index, and is cheaper to ask.
            let mayBeKnown = settings.kind != .replica || inventory.contains(chunk.id)
            let known = mayBeKnown ? try index.entry(of: chunk.id) : nil
            if var known {
                let isCondemned = known.isCondemned(at: time)
                let isReplaced = areReplaced || damaged.contains(chunk.id)
                if !isCondemned, !isReplaced, !mayHaveStrayRemoval, try isIntact(chunk) {
                    guard known.lastUse < lastUse else { continue }
                    known.lastUse = lastUse
                    try index.update([(chunk.id, known)])
                    continue
                }
                // Write the chunk again instead of clearing its deletion mark, which a power cut
                // could bring back.
                replaced.append(ChunkRemovalRecord.Removal(id: chunk.id, place: known.place))
            }
            if let current, !records.isEmpty,
                current.byteCount + byteCount + chunk.recordByteCount > settings.volumeByteCountMax
            {
                try finish(records, changes)
                (records, changes, byteCount) = ([], ChunkIndex.Changes(), 0)
            }
            let volume = try currentVolume(
                for: byteCount + chunk.recordByteCount, sparing: settings.reservedByteCount)
            var place = ChunkLocation(
                volume: volume.number,
                block: UInt32((volume.byteCount + byteCount) / RecordHeader.blockByteCount),
                byteCount: UInt32(chunk.storedByteCount))
            // Invariant 5: skip disk locations where part of the chunk's content would parse as a
            // record header. A header names its own location, so each block of the chunk rules out
            // at most one.
            while chunk.imitatesRecord(at: place) {
                let gap = AlignedBuffer(capacity: RecordHeader.blockByteCount)
                gap.appendZeros()
                records.append(gap)
                byteCount += gap.byteCount
                place.block += 1
            }
            records.append(chunk.seal(at: place))
            byteCount += chunk.recordByteCount
            var entry = ChunkIndex.Entry(chunk, at: place, time: time)
            entry.lastUse = max(lastUse, known?.lastUse ?? 0)
            changes.put(chunk.id, entry, before: known)
            changes.blockChecksums[chunk.id] = chunk.blockChecksums
            // Invariant 6: the replaced record is freed even if its removal record is never written.
            if let known { changes.holes.append(known.place) }
        }
        if !records.isEmpty { try finish(records, changes) }
        try freeRecords(replaced) { _, _ in }
    }

    /// Checks the stored replica when a chunk is written again, which is a chance to repair it.
    private func isIntact(_ chunk: ChunkBuffer) throws(ChunkError) -> Bool {
        do throws(ChunkError) {
            let stored = try reader().read(chunk.id) { AlignedBuffer(capacity: $0) }
            return stored?.checksum == chunk.checksum
        } catch {
            guard case .damaged = error else { throw error }
            return false
        }
    }

    /// Indexes the block checksums of a stored chunk that was read whole, if they are missing or
    /// wrong. Its ranges can then be read alone.
    package func restoreBlockChecksums(of chunk: ChunkBuffer) throws(ChunkError) {
        guard failure == nil, let entry = try index.entry(of: chunk.id),
            try index.blockChecksums(of: chunk.id, byteCount: entry.byteCount)
                != chunk.blockChecksums
        else { return }
        try index.put(chunk.blockChecksums, of: chunk.id)
    }

    /// Removes the chunks and frees their space. Chunks that aren't stored are ignored.
    package func remove(_ ids: [Digest]) throws(ChunkError) {
        try catchUp()
        var removals: [ChunkRemovalRecord.Removal] = []
        var entries: [Digest: ChunkIndex.Entry] = [:]
        for id in Set(ids).sorted() {
            guard let entry = try index.entry(of: id) else { continue }
            removals.append(ChunkRemovalRecord.Removal(id: id, place: entry.place))
            entries[id] = entry
        }
        try freeRecords(removals) { $0.remove($1.id, before: entries[$1.id]) }
    }

    /// Writes removal records, and punches holes where the removed chunks were. `note` updates the
    /// index for each removal.
    func freeRecords(
        _ removals: [ChunkRemovalRecord.Removal],
        _ note: (inout ChunkIndex.Changes, ChunkRemovalRecord.Removal) -> Void
    ) throws(ChunkError) {
        var removals = removals
        while !removals.isEmpty {
            let part = removals.suffix(ChunkRemovalRecord.countMax)
            removals.removeLast(part.count)
            let volume = try currentVolume(for: RecordHeader.blockByteCount, sparing: 0)
            let place = ChunkLocation(
                volume: volume.number, block: volume.position.blockCount, byteCount: 0)
            var changes = ChunkIndex.Changes()
            for removal in part { note(&changes, removal) }
            // Invariant 6: the index lists each freed location until its hole is durable.
            changes.holes = part.map(\.place)
            // The removal is durable after this call. Locations are never reused (invariant 3), so
            // recovery can safely punch the same holes again.
            try finish([ChunkRemovalRecord.make(of: part, at: place)], changes)
            for removal in part { try punch(removal.place) }
        }
    }

    // MARK: Damage

    /// Records durably that a read of the chunk has failed.
    package func markDamaged(_ id: Digest) throws(ChunkError) {
        leaveUnreadableVolume()
        try mark(id, isDamaged: true)
    }

    /// Reads a chunk that is marked as damaged, and clears the mark if the fault has passed.
    package func recheck(_ id: Digest) throws(ChunkError) {
        guard damaged.contains(id),
            (try? reader().read(id, into: { AlignedBuffer(capacity: $0) })) != nil
        else { return }
        try mark(id, isDamaged: false)
    }

    private func mark(_ id: Digest, isDamaged: Bool) throws(ChunkError) {
        guard var entry = try index.entry(of: id) else { return }
        if isDamaged { damaged.insert(id) } else { damaged.remove(id) }
        remember(id, entry)
        // A batch that the index has yet to accept would overwrite the mark.
        guard entry.isDamaged != isDamaged, unindexed == nil else { return }
        entry.isDamaged = isDamaged
        try index.update([(id, entry)])
        try index.flush()
    }

    // MARK: Deleting

    /// Marks chunks for deletion. Returns each mark's number, which `delete` requires; 0 for chunks
    /// that aren't stored.
    package func condemn(
        _ ids: [Digest], at time: UInt64, until end: UInt64
    ) throws(ChunkError) -> [UInt64] {
        try catchUp()
        var condemned: [(id: Digest, entry: ChunkIndex.Entry)] = []
        var numbers: [UInt64] = []
        for id in ids {
            guard var entry = try index.entry(of: id) else {
                numbers.append(0)
                continue
            }
            let number = markNumbers.next(at: time)
            numbers.append(number)
            entry.condemnation = DeletionMark(number: number, end: end)
            condemned.append((id, entry))
        }
        try index.update(condemned)
        for (id, entry) in condemned { remember(id, entry) }
        return numbers
    }

    /// Deletes the chunks that still have deletion marks with these numbers. Their bytes stay on
    /// disk until `purge`.
    package func delete(
        _ chunks: [(id: Digest, number: UInt64)], at time: UInt64
    ) throws(ChunkError) {
        try catchUp()
        let deleted = try marked(chunks, at: time)
        // If a chunk was deleted before and then stored again, free the record of the earlier
        // deletion.
        try purge(deleted.map(\.id))
        try index.delete(deleted, at: time)
        for (id, entry) in deleted { summarize(id, from: entry, to: nil) }
    }

    /// Finds the chunks that have active deletion marks with these numbers.
    func marked(
        _ chunks: [(id: Digest, number: UInt64)], at time: UInt64
    ) throws(ChunkError) -> [(id: Digest, entry: ChunkIndex.Entry)] {
        var found: [(id: Digest, entry: ChunkIndex.Entry)] = []
        var seen: Set<Digest> = []
        for (id, number) in chunks {
            guard let entry = try index.entry(of: id), let condemnation = entry.condemnation,
                condemnation.number == number, condemnation.isActive(at: time),
                seen.insert(id).inserted
            else { continue }
            found.append((id, entry))
        }
        return found
    }

    /// Returns a page of the chunks that were deleted before `time`, in hash order.
    package func deleted(before time: UInt64, after last: Digest? = nil) throws(ChunkError)
        -> [Digest]
    {
        var due: [Digest] = []
        try index.forEachDeleted(after: last) { chunk in
            if chunk.time < time { due.append(chunk.id) }
            return due.count < settings.deletedCountMax
        }
        return due
    }

    package func deletedTotals() throws(ChunkError) -> (count: Int, byteCount: Int) {
        var (count, byteCount) = (0, 0)
        try index.forEachDeleted { chunk in
            count += 1
            byteCount += Int(chunk.place.byteCount)
        }
        return (count, byteCount)
    }

    /// Frees the space of deleted chunks.
    package func purge(_ ids: [Digest]) throws(ChunkError) {
        try catchUp()
        var removals: [ChunkRemovalRecord.Removal] = []
        for id in ids {
            guard let place = try index.deletedChunk(id)?.place else { continue }
            removals.append(ChunkRemovalRecord.Removal(id: id, place: place))
        }
        try freeRecords(removals) { $0.purge($1.id) }
    }

    /// The free space that is available for chunks.
    package var byteCountFree: Int {
        max(0, ((try? files.byteCountFree()) ?? 0) - settings.reservedByteCount)
    }

    // MARK: Maintenance

    package func verification() throws(ChunkError) -> ChunkScrubProgress? {
        try index.verification()
    }

    package func put(_ progress: ChunkScrubProgress) throws(ChunkError) {
        try index.put(progress)
    }

    /// Flushes the index, so that the next `init` doesn't have to scan earlier records.
    package func checkpoint() throws(ChunkError) {
        leaveUnreadableVolume()
        try catchUp()
        let pending = try index.pendingHoles()
        // A hole may lack a removal record. The index must not fall back to its location then.
        if !punched.isSuperset(of: pending) { try index.flush() }
        var areDurable = true
        // A failed sync may undo holes, so forget them even if the index fails next.
        defer { punched = [] }
        for (volume, places) in Dictionary(grouping: pending, by: \.volume).sorted(by: {
            $0.key < $1.key
        }) {
            // Invariant 6: if syncing the punched holes fails, they stay in the index, and the next
            // checkpoint punches them again.
            if (try? syncHoles(at: places, in: volume)) != nil {
                try index.removeHoles(at: places)
            } else {
                areDurable = false
            }
        }
        if areDurable { mayHaveStrayRemoval = false }
        try index.flush()
    }

    private func syncHoles(at places: [ChunkLocation], in volume: UInt32) throws(ChunkError) {
        for place in places where !punched.contains(place) { try punch(place) }
        do throws(FileError) { try open(volume).syncData() } catch {
            guard error.kind == .notFound else { throw .disk(error) }
            // A power cut must not bring back a volume that was removed after a failed write.
            do throws(FileError) { try files.syncFolder(".") } catch { throw .disk(error) }
        }
    }

    /// Tests the disk with a small write, if a write has failed lately. Only probes count against
    /// the disk, so that a short outage under heavy load doesn't take it out of service.
    package func probe() {
        try? catchUp()
        guard failure == nil, let count = probeFailureCount else { return }
        do throws(ChunkError) {
            try catchUp()
            try writeEmptyRecord()
            probeFailureCount = count > 1 ? count - 1 : nil
        } catch {
            guard error.isDiskFault else { return }
            probeFailureCount = count + 1
            if count + 1 >= settings.probeFailureCountMax { failure = error }
        }
    }

    func writeEmptyRecord() throws(ChunkError) {
        let volume = try currentVolume(for: RecordHeader.blockByteCount, sparing: 0)
        let place = ChunkLocation(
            volume: volume.number, block: volume.position.blockCount, byteCount: 0)
        let none: [ChunkRemovalRecord.Removal] = []
        try finish([ChunkRemovalRecord.make(of: none, at: place)], ChunkIndex.Changes())
    }

    /// Starts test writes if the error may be the disk's fault. Returns the error, for the caller
    /// to throw.
    private func noting(_ error: ChunkError) -> ChunkError {
        if error.isDiskFault { probeFailureCount = probeFailureCount ?? 0 }
        return error
    }

    /// Lets `probe` test the disk, although no write of this store has failed.
    package func beginProbing() { probeFailureCount = probeFailureCount ?? 0 }

    /// Creates a reader for use on one lane.
    package func reader() -> ChunkReader {
        ChunkReader(files: files, index: index, settings)
    }

    // MARK: Volumes

    /// Writes and syncs records at the end of the current volume, and indexes them.
    func finish(
        _ records: [AlignedBuffer], _ changes: ChunkIndex.Changes
    ) throws(ChunkError) {
        guard let volume = current else { preconditionFailure("records have a volume") }
        try changeVolume { () throws(FileError) in try volume.append(records) }
        try enter(changes)
    }

    func changeVolume(_ body: () throws(FileError) -> Void) throws(ChunkError) {
        do { try body() } catch {
            // Invariant 4: abandon the volume. Even a full disk may have taken a part of the write.
            mayHaveStrayRemoval = true
            // A failed sync may also have undone holes, so the next checkpoint punches them again.
            punched = []
            if let volume = current.take() {
                if volume.byteCount == 0 { try? files.remove(Volume.name(volume.number)) }
                if let tail = volume.tail { try? discard(tail) }
            }
            throw error.kind == .full ? .full(byteCountFree: 0) : noting(.disk(error))
        }
    }

    /// An open file still accepts writes after it was deleted, or has lost its encryption header.
    private func leaveUnreadableVolume() {
        guard let volume = current, volume.byteCount > 0 else { return }
        let block = AlignedBuffer(capacity: RecordHeader.blockByteCount)
        try? open(volume.number).read(into: block, at: 0)
        guard block.byteCount < RecordHeader.blockByteCount else { return }
        current = nil
        if let tail = volume.tail { try? discard(tail) }
    }

    /// Updates the index for records that are durable.
    func enter(_ changes: ChunkIndex.Changes) throws(ChunkError) {
        guard let volume = current else { preconditionFailure("records have a volume") }
        unindexed = (changes, sliced?.start ?? volume.position)
        try catchUp()
    }

    /// Writes the changes that the index has yet to accept (invariant 7).
    func catchUp() throws(ChunkError) {
        do throws(ChunkError) {
            while let place = unindexedHoles.last {
                try index.addHole(at: place)
                unindexedHoles.removeLast()
            }
            guard let (changes, position) = unindexed else { return }
            try index.write(changes, through: position)
            unindexed = nil
            summarize(changes)
        } catch { throw noting(error) }
    }

    /// Updates the digests and the inventory after the index has changed.
    private func summarize(_ changes: ChunkIndex.Changes) {
        if let id = sliced?.id, changes.ids.contains(id) { sliced?.isOvertaken = true }
        for id in changes.ids {
            summarize(id, from: changes.before[id], to: changes.entry(of: id))
        }
    }

    func summarize(_ id: Digest, from old: ChunkIndex.Entry?, to new: ChunkIndex.Entry?) {
        byteCountSaved += (new?.byteCountSaved ?? 0) - (old?.byteCountSaved ?? 0)
        if let old { digests.remove(id, byteCount: old.byteCount) }
        if new?.isDamaged == true { damaged.insert(id) } else { damaged.remove(id) }
        guard let new else { return inventory.remove(id) }
        digests.add(id, byteCount: new.byteCount)
        remember(id, new)
    }

    /// Updates a stored chunk in the inventory.
    private func remember(_ id: Digest, _ entry: ChunkIndex.Entry) {
        guard settings.kind == .replica else { return }
        let mark = damaged.contains(id) ? .damaged : entry.condemnation
        inventory.put(id, byteCount: UInt32(entry.byteCount), mark)
    }

    /// Returns the volume for the next `byteCount` bytes, and creates one if the current one is
    /// full. Removals may use the reserved space, because they free more than they take.
    func currentVolume(
        for byteCount: Int, sparing reservedByteCount: Int
    ) throws(ChunkError) -> Volume {
        if let failure { throw failure }
        do {
            let free = try files.byteCountFree()
            guard free - byteCount > reservedByteCount else {
                throw ChunkError.full(byteCountFree: free)
            }
            if let current, current.byteCount + byteCount <= settings.volumeByteCountMax {
                return current
            }
            let volume = try makeVolume()
            current = volume
            return volume
        } catch let error as ChunkError {
            throw error
        } catch let error as FileError {
            throw error.kind == .full ? .full(byteCountFree: 0) : noting(.disk(error))
        } catch { preconditionFailure("\(error)") }
    }

    /// Creates the next volume file. Its number is used up as soon as the file exists, so that a
    /// retry after a failure takes another.
    private func makeVolume() throws(FileError) -> Volume {
        let (number, name) = (volumeNext, Volume.name(volumeNext))
        let file: any File
        do throws(FileError) {
            file = try files.open(name, OpenMode(.mustBeNew, isDirect: true))
        } catch {
            if error.kind == .exists { volumeNext += 1 }
            throw error
        }
        volumeNext += 1
        do throws(FileError) { try files.syncFolder(".") } catch {
            try? files.remove(name)
            throw error
        }
        return Volume(number, file, preallocationByteCount: settings.preallocationByteCount)
    }

    func open(_ volume: UInt32) throws(FileError) -> any File {
        try files.open(Volume.name(volume), OpenMode(.mustExist, isDirect: true))
    }

    /// Frees the disk space of a record that was never indexed (invariant 6).
    func discard(_ place: ChunkLocation) throws(ChunkError) {
        unindexedHoles.append(place)
        try catchUp()
        try punch(place)
    }

    func punch(_ place: ChunkLocation) throws(ChunkError) {
        do throws(FileError) {
            let file = try open(place.volume)
            // Skip a location past the end of the file, which crash recovery has already truncated.
            guard try place.range.lowerBound < file.byteCount() else { return }
            try file.punchHole(place.range)
            punched.insert(place)
        } catch {
            // A missing volume has nothing to free.
            guard error.kind != .notFound else { return }
            throw .disk(error)
        }
    }
}
