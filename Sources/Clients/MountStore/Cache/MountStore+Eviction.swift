internal import Glibc
internal import Reconcile
internal import World

/// What the cache holds.
struct CacheUsage {
    /// The cached bytes that may be evicted, and the files that have some.
    var byteCount = 0
    var evictable: [UInt64: Inode] = [:]
    /// The files whose rows lack some of their cached ranges.
    var unrecorded: [UInt64: Inode] = [:]
    /// The cache files that no inode uses, and that the table may still list on disk.
    var garbage: [Int64] = []
    var prefetch = PrefetchQueue()
    /// The numbers of the inodes whose data has a source, by the source's id.
    var filesBySource: [SyncID: [UInt64]] = [:]
    var rescues: [UInt64: Inode] = [:]
}

extension MountStore {
    /// Frees space, makes changes durable and retries downloads. Call it about once a second.
    package func maintain() throws {
        try locked {
            let now = clock.now()
            predecessors = predecessors.filter { $1.expiry > now }
            retryFailedPrefetches()
            prefetch()
            try finishRescues()
            let free = try monitor.unlocked { try cache.space().freeByteCount }
            if free < settings.freeByteCountMin {
                try evict(byteCount: settings.freeByteCountMin - free)
            }
            try evictIfOverLimit()
            try collectGarbage()
            // Syncing a file that is being read would slow its download down.
            try recordCachedRanges { $0.handles.isEmpty || $0.keepMode == .always }
            try syncTable()
            try monitor.unlocked(cache.makeReserve)
        }
    }

    /// Whether the rest of a file fits on the disk, if all other files are evicted.
    func fitsOnDisk(_ inode: Inode) throws -> Bool {
        guard let data = inode.data else { return true }
        let missing = data.byteCount - data.cached.byteCount - data.download.ranges.byteCount
        return try missing <= 0
            || missing <= cache.spareByteCount() + usage.byteCount - inode.chargedByteCount
    }

    /// Updates the cache's accounts after a file's data, use or mode has changed. It also starts
    /// the download of an `always` file, and evicts an `online` file.
    func applyKeepMode(_ inode: Inode) {
        var charge = 0
        if let data = inode.data, !data.isDirty {
            switch inode.keepMode {
            case .always: if !data.isComplete { usage.prefetch.add(inode) }
            case .online where inode.handles.isEmpty && !data.isInUse && !data.cached.isEmpty:
                return evict(inode)
            case .online, .auto:
                // The next write to an uploaded file that is still open must work offline.
                let isBeingWritten = inode.handles.contains { $0.lastWrite != nil }
                charge = isBeingWritten ? 0 : data.cached.byteCount
            }
        }
        usage.byteCount += charge - inode.chargedByteCount
        inode.chargedByteCount = charge
        usage.evictable[inode.number] = charge > 0 ? inode : nil
    }

    func replaceData(of inode: Inode, with data: FileData?) {
        guard let old = inode.data else { return }
        usage.garbage.append(old.number)
        usage.unrecorded[inode.number] = nil
        unflushed.remove(old.number)
        if data == nil { unindexSource(of: inode) }
        inode.data = data
        save(inode)
        applyKeepMode(inode)
    }

    /// Turns a file back into a placeholder.
    func evict(_ inode: Inode) {
        guard let source = inode.data?.source else { return }
        replaceData(of: inode, with: FileData(number: tick().nanosecondsSince1970, of: source))
    }

    /// Evicts a tenth more than necessary, so that it doesn't run after every download.
    func evictIfOverLimit() throws {
        guard usage.byteCount > settings.cacheByteCountMax else { return }
        try evict(byteCount: usage.byteCount - settings.cacheByteCountMax / 10 * 9)
    }

    /// Runs `write` again after freeing space, if the disk is full.
    func retryingAfterEviction<Result>(_ write: () throws -> Result) throws -> Result {
        do {
            return try write()
        } catch let error as Errno where error.code == ENOSPC {
            try evict(byteCount: max(settings.freeByteCountMin, usage.byteCount / 10))
            return try write()
        }
    }

    /// Evicts closed files, least recently used first, and then the parts of open files that their
    /// readers don't need. It releases the lock meanwhile.
    private func evict(byteCount: Int) throws {
        let goal = max(0, usage.byteCount - byteCount)
        let files = usage.evictable.values.compactMap { inode in inode.data.map { (inode, $0) } }
            .sorted { ($0.1.lastUse, $0.1.number) < ($1.1.lastUse, $1.1.number) }
        for (inode, data) in files where usage.byteCount > goal {
            if inode.handles.isEmpty, !data.isInUse { evict(inode) }
        }
        for (inode, data) in files where usage.byteCount > goal && inode.data === data {
            try trim(inode, data, byteCount: usage.byteCount - goal)
        }
        try collectGarbage()
    }

    /// Punches holes into the cache file of an open file, from its start. It keeps the lock, so
    /// that no download fills a range before its hole is made.
    private func trim(_ inode: Inode, _ data: FileData, byteCount: Int) throws {
        var unneeded = data.cached
        for range in data.pins + data.download.ranges.ranges + inode.handles.map(\.readAhead.range)
        {
            unneeded.remove(range)
        }
        var holes = ByteRanges()
        for range in unneeded.ranges where holes.byteCount < byteCount {
            holes.insert(range.prefix(byteCount - holes.byteCount))
        }
        guard !holes.isEmpty else { return }
        for hole in holes.ranges {
            data.cached.remove(hole)
            data.durable.remove(hole)
        }
        data.generation += 1
        save(inode)
        applyKeepMode(inode)
        try syncTableToFreeSpace(keepingLock: true)
        let file = try cache.open(data.number, creating: false)
        for hole in holes.ranges { try file.punchHole(hole) }
    }

    /// Deletes unused cache files. It releases the lock meanwhile.
    func collectGarbage() throws {
        let numbers = usage.garbage
        guard !numbers.isEmpty else { return }
        usage.garbage = []
        do {
            try syncTableToFreeSpace()
        } catch {
            usage.garbage += numbers
            throw error
        }
        monitor.unlocked { numbers.forEach(cache.remove) }
    }

    private func syncTableToFreeSpace(keepingLock: Bool = false) throws {
        if (try? commit()) == nil { cache.releaseReserve() }
        try syncTable(keepingLock: keepingLock)
    }

    /// Makes cached ranges durable and then saves them. It releases the lock meanwhile.
    func recordCachedRanges(where isDue: (Inode) -> Bool) throws {
        let files = usage.unrecorded.values.filter(isDue).compactMap { inode in
            inode.data.map {
                (inode: inode, data: $0, cached: $0.cached, generation: $0.generation)
            }
        }
        try monitor.unlocked { try cache.sync(files.map(\.data.number)) }
        for (inode, data, cached, generation) in files
        where inode.data === data && data.generation == generation {
            data.durable = cached
            save(inode)
            if data.cached == cached { usage.unrecorded[inode.number] = nil }
        }
    }
}
