internal import World

/// The progress of copying entries out of the oldest segment.
struct SegmentCompactionProgress {
    let segment: UInt32
    /// The groups to copy, sorted by ID.
    let groups: [UInt64]
    var position = 0
    var index: UInt64 = 0
}

/// Creating, filling and freeing the journal's numbered segment files. Files are renamed one at a
/// time and in order, each followed by a sync of the folder. So a crash leaves no gap in the
/// numbers.
extension Journal {
    func path(_ name: String) -> String { "\(folder)/\(name)" }

    var modeOfFiles: OpenMode { OpenMode(.mustExist, isDirect: settings.isDirect) }

    /// Creates a preallocated segment file if one may be needed soon, so that a write doesn't have
    /// to wait for it. Repeated calls remove the surplus files that a burst of writes has left.
    package func prepare() throws(JournalError) {
        try checkUsable()
        if spares.count < 2 && segments.count + spares.count < settings.segmentCountMax {
            try makeSpare()
        }
        idleCount += 1
        guard idleCount > 20, spares.count > 2 else { return }
        // The highest ID stays, so that no ID is used twice.
        spares.sort { $0.fileID < $1.fileID }
        try remove(spares.removeFirst().name)
    }

    /// Switches writing to a new segment file. One spare file is reserved for batches without log
    /// entries.
    func roll(holdsEntries: Bool) throws(JournalError) {
        if isTailDirty { try putSeal() }
        while spares.count < (holdsEntries ? 2 : 1) {
            guard segments.count + spares.count < settings.segmentCountMax else { throw full }
            try makeSpare()
        }
        let spare = spares[spares.count - 1]
        let segment = Segment(
            number: (segments.last?.number ?? 0) + 1, sequenceFirst: sequenceNext,
            fileID: spare.fileID, file: spare.file,
            seeds: SectorChecksumSeeds(store: store, file: spare.fileID),
            sectorCount: spare.sectorCount)
        try rename(spare.name, to: segment.name)
        spares.removeLast()
        segments.append(segment)
        tail = Sector.first
        isTailDirty = false
        needsCheckpoint = true
        idleCount = 0
    }

    /// Whether the journal is writing to its last, reserved segment file, which accepts only
    /// batches without log entries.
    var isReserveInUse: Bool { spares.isEmpty && segments.count >= settings.segmentCountMax }

    var full: JournalError {
        .full(
            segmentCount: segments.count, byteCount: segments.count * settings.segmentByteCount)
    }

    /// Creates a spare segment file. It gets a spare's name only after all of its blocks are
    /// written.
    func makeSpare() throws(JournalError) {
        let id = fileIDNext
        fileIDNext += 1
        let name = SegmentName.new(file: id).text
        let spare: SpareSegment
        do {
            let file = try files.open(
                path(name), OpenMode(.mustBeNew, isDirect: settings.isDirect))
            try fill(file, id)
            spare = SpareSegment(fileID: id, file: file, sectorCount: settings.sectorCountInSegment)
        } catch {
            // If the partial file can't be removed now, the next start removes it.
            try? files.remove(path(name))
            if error.kind == .full { throw .diskFull(error) }
            throw error.isMediaError ? fail(error) : .file(error)
        }
        try rename(name, to: spare.name)
        spares.append(spare)
    }

    private func fill(_ file: any File, _ id: UInt32) throws(FileError) {
        try file.preallocate(byteCount: settings.segmentByteCount)
        var offset = 0
        while offset < settings.segmentByteCount {
            window.removeAll()
            if offset == 0 {
                SegmentHeader(store: store, file: id, sectorCount: settings.sectorCountInSegment)
                    .write(into: window)
            }
            let byteCount = min(window.capacity, settings.segmentByteCount - offset)
            window.appendZeros(byteCount: byteCount - window.byteCount)
            try file.write([window], at: offset)
            offset += byteCount
        }
        try file.syncData()
    }

    private func rename(_ name: String, to target: String) throws(JournalError) {
        do { try files.rename(path(name), to: path(target)) } catch {
            throw error.kind == .full ? .diskFull(error) : fail(error)
        }
        do { try files.syncFolder(folder) } catch { throw fail(error) }
    }

    // MARK: Freeing

    /// Frees unneeded segments after a write; a failure here doesn't fail that write. A full disk
    /// only delays the freeing. A file error is remembered and reported by the next call.
    func reclaimSegments(byteCountWritten: Int) {
        do {
            try recycle()
            try copyForward(byteCountMax: max(256 << 10, 2 * byteCountWritten))
            try recycle()
        } catch {
            if case .file(let error) = error { _ = fail(error) }
        }
    }

    /// Recycles segments, oldest first only, so that the remaining ones can be replayed in order.
    private func recycle() throws(JournalError) {
        while segments.count > 1, !needsCheckpoint,
            catalog.live[segments[0].number].entries == 0
        {
            let segment = segments[0]
            if segment.isReusable && segment.sectorCount == settings.sectorCountInSegment {
                let spare = SpareSegment(
                    fileID: segment.fileID, file: segment.file, sectorCount: segment.sectorCount)
                try rename(segment.name, to: spare.name)
                spares.append(spare)
            } else {
                try remove(segment.name)
            }
            segments.removeFirst()
            catalog.forget(segment: segment.number)
        }
    }

    func remove(_ name: String) throws(JournalError) {
        do {
            try files.remove(path(name))
            try files.syncFolder(folder)
        } catch {
            throw fail(error)
        }
    }

    /// The last entries of a quiet group keep all later segments from being freed. They are copied
    /// once half of the filled segments is garbage, or when segments are scarce.
    private var isCopyingDue: Bool {
        let (live, half) = (catalog.live.total, settings.segmentByteCount / 2)
        if segments.count >= settings.segmentCountScarce {
            return live.bytes <= half * settings.segmentCountMax
        }
        // In a smaller journal, a busy group's latest entries would be copied just before they go.
        return segments.count > 3 && live.byteCountOnDisk <= half * (segments.count - 1)
    }

    /// Copies the log entries that groups still need out of the oldest segment, a bounded amount per
    /// write.
    private func copyForward(byteCountMax: Int) throws(JournalError) {
        guard isCopyingDue else { return }
        let oldest = segments[0]
        // Copying only some of the oldest segment's entries would use up the reserved segment and
        // free nothing.
        if isReserveInUse, !hasSpace(for: catalog.live[oldest.number]) { return }
        var progress = copying ?? SegmentCompactionProgress(segment: 0, groups: [])
        if progress.segment != oldest.number {
            progress = SegmentCompactionProgress(
                segment: oldest.number, groups: catalog.groups.keys.sorted())
        }
        copies.removeAll()
        defer { copies.removeAll() }
        try collect(&progress, of: oldest, byteCountMax: byteCountMax)
        if !copies.isEmpty {
            try makeSpace(for: copies.finish(), holdsEntries: true)
            try put(copies)
            counters.byteCountCopied += copies.payloadByteCount
        }
        // Save the copying progress only after the write, so that a failed write's entries are
        // copied again.
        copying = progress
    }

    private func hasSpace(for live: SegmentUsage.EntryAndByteCount) -> Bool {
        let sectorCount = segments[segments.count - 1].sectorCountForBatches - tail
        return live.byteCountOnDisk <= sectorCount * Sector.byteCount
    }

    private func collect(
        _ progress: inout SegmentCompactionProgress, of oldest: Segment, byteCountMax: Int
    ) throws(JournalError) {
        var reader = SectorReader(oldest, window: windowForReads, block: block)
        while progress.position < progress.groups.count {
            let group = progress.groups[progress.position]
            guard let log = catalog.groups[group] else {
                progress.position += 1
                progress.index = 0
                continue
            }
            progress.index = max(progress.index, log.baseIndex + 1)
            while let location = log.location(at: progress.index) {
                if location.segment == oldest.number {
                    guard copies.payloadByteCount < byteCountMax,
                        try copy(group, progress.index, location, &reader)
                    else { return }
                }
                progress.index += 1
            }
            progress.position += 1
            progress.index = 0
        }
    }

    /// Copies log entries from the oldest segment into the batch. Returns false if the batch is
    /// full.
    private func copy(
        _ group: UInt64, _ index: UInt64, _ location: EntryLocation, _ reader: inout SectorReader
    ) throws(JournalError) -> Bool {
        guard let payload = try payload(at: location, &reader) else {
            counters.corruptEntryCount += 1
            catalog.lose(group: group, index: index)
            return true
        }
        let term = catalog.groups[group]?.term(at: index) ?? 0
        do {
            try copies.repair(
                group: group, term: term, index: index, kind: location.kind,
                payload: unsafe payload.span.bytes)
        } catch {
            guard case .batchFull = error else { throw error }
            return false
        }
        return true
    }
}
