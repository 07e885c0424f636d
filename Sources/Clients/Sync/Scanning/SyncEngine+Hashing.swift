internal import Chunking
internal import Crypto
internal import Reconcile
internal import World

extension SyncEngine {
    /// The coarsest timestamps of any supported file system.
    static let timestampGranularityMax = Duration.seconds(2)

    /// Schedules a file for hashing.
    func requestHash(of identity: FileIdentity) {
        scanner.unhashed[identity] = scanner.unhashed[identity] ?? PendingHash(notBefore: now)
        scanner.racy.remove(identity)
    }

    /// Schedules a file for hashing once its events have ended. A file that keeps changing waits
    /// longer with each upload.
    func requestHash(of id: SyncID, _ identity: FileIdentity, lastEvent: Instant?) {
        requestHash(of: identity)
        guard let lastEvent, var pending = scanner.unhashed[identity] else { return }
        let first = pending.firstEvent ?? lastEvent
        if let streak = scanner.streaks[id], first > streak.uploaded + Self.streakGapMax {
            scanner.streaks[id] = nil
        }
        let doublings = max(0, (scanner.streaks[id]?.count ?? 0) - settings.promptUploadCount)
        let rest = min(settings.uploadDelay * (1 << min(doublings, 6)), settings.uploadDelayMax)
        let wait = settings.uploadDelayMax * (1 << min(max(0, doublings - 4), 6))
        (pending.firstEvent, pending.lastEvent) = (first, lastEvent)
        pending.notBefore = min(lastEvent + rest, first + wait)
        pending.backoff?.retryAt = now
        scanner.unhashed[identity] = pending
    }

    /// A file that changes again this soon after its upload continues a streak.
    static let streakGapMax = Duration.seconds(6)

    /// Distrusts the recorded content of a file, although its status may be unchanged.
    func distrustContent(of id: SyncID) {
        guard var local = trees[id].local, local.item.kind != .folder else { return }
        local.changeTime = .zero
        trees.setLocal(id, local)
        requestHash(of: local.identity)
    }

    /// Hashes the files that are due. Jobs take the large ones, and some of many small ones, which
    /// are then hashed while passes wait for the server.
    func hashChangedFiles() async throws {
        scanner.fileSystemTime = nil
        scanner.suspects.forEach(distrustContent)
        scanner.suspects = []
        recheckRacyFiles()
        var identities = scanner.unhashed.keys
        identities.removeAll(where: scanner.hashing.contains)
        identities.sort(by: FileIdentity.precedes)
        // Only the last files go to jobs, because a long queue would slow down every pass.
        let firstForJobs = max(
            settings.batchCountMax, identities.count - 64 * settings.batchCountMax)
        var deferred: [FileIdentity] = []
        for (index, identity) in identities.enumerated() {
            guard var pending = scanner.unhashed[identity] else { continue }
            guard let id = fileID(with: identity), let item = trees[id].local?.item else {
                scanner.unhashed[identity] = nil
                continue
            }
            // Once the writer has closed the file, its upload is ordinary work again.
            if pending.backoff?.failure.kind == .busy, let path = path(of: id),
                (try? folder.hasWriter(path)) == false
            {
                pending.backoff = nil
                scanner.unhashed[identity] = pending
            }
            if let backoff = pending.backoff, isWaiting(backoff) { continue }
            if pending.notBefore > now {
                // A file that is written without pause mustn't keep the engine from settling.
                if pending.backoff?.isProblem == true {
                    wake(at: pending.notBefore)
                } else {
                    expectWork(at: pending.notBefore)
                }
            } else if isLarge(item), onDemandFolder?.knownContent(of: identity) == nil {
                startHashing(identity, byteCount: item.content.byteCount)
            } else if index >= firstForJobs, !isReadOnly {
                deferred.append(identity)
            } else {
                do { try hashSmallFile(id, identity) } catch { failHash(of: identity, error) }
            }
            guard index % 256 == 255 else { continue }
            await Task.yield()
            try checkNotStopping()
        }
        for start in stride(from: 0, to: deferred.count, by: 32) {
            startHashing(small: Array(deferred[start...].prefix(32)))
        }
        if scanner.unhashed.count < identities.count / 2 { scanner.unhashed.shrink() }
        recheckRacyFiles()
    }

    private func fileID(with identity: FileIdentity) -> SyncID? {
        trees.ids(with: identity).first {
            let local = trees[$0].local
            return local?.item.kind != .folder && local?.changeTime == .zero
        }
    }

    /// Hashes a file without a job, if its content isn't known.
    func hashNow(_ id: SyncID) async throws {
        guard let local = trees[id].local, scanner.unhashed[local.identity] != nil else { return }
        if isLarge(local.item), onDemandFolder?.knownContent(of: local.identity) == nil {
            try await hashLargeFile(local.identity, jobs.epoch)
        } else {
            try hashSmallFile(id, local.identity)
        }
    }

    private func hashSmallFile(_ id: SyncID, _ identity: FileIdentity) throws {
        let path = try requirePath(of: id)
        if trees[id].local?.item.kind == .symlink {
            guard let status = try folder.status(of: path), status.identity == identity else {
                throw ItemFailure.changedLocally
            }
            let isRacy = isRacy(status)
            let target = try folder.readLink(path)
            guard try folder.status(of: path) == status else { throw ItemFailure.changedLocally }
            return recordHash(SyncItem.Content(of: target), status, isRacy: isRacy)
        }
        if let onDemandFolder, let status = try folder.status(of: path),
            status.identity == identity,
            let content = onDemandFolder.knownContent(of: identity)
        {
            return recordHash(content, status, isRacy: false)
        }
        let (file, status, hasWriter) = try openForHashing(path, identity)
        guard status.byteCount <= settings.chunkSizes.minimum else {
            throw ItemFailure.changedLocally
        }
        let wasRacy = scanner.fileSystemTime.map { status.changeTime >= $0 } ?? true
        let isRacy = isRacy(status)
        let bytes = try file.read(at: 0, count: status.byteCount)
        guard try file.status() == status, bytes.count == status.byteCount else {
            throw ItemFailure.changedLocally
        }
        // The status can't show a save that has begun within the tick of the last change.
        if wasRacy, !hasWriter, try folder.hasWriter(path) { throw ItemFailure.openForWriting }
        totals.hashedFileCount += 1
        var content = SyncItem.Content(of: bytes)
        // Another client may have cut even a small file into several chunks.
        if let old = trees[id].local?.item.content, old != content, old.byteCount == bytes.count,
            old != .unhashed(byteCount: bytes.count), bytes.has(chunkList(of: old.digest))
        {
            content = old
        }
        recordHash(content, status, isRacy: isRacy, hasWriter: hasWriter)
    }

    private func openForHashing(
        _ path: FolderPath, _ identity: FileIdentity
    ) throws -> (any FolderFile, LocalStatus, hasWriter: Bool) {
        let file = try folder.open(path)
        let status = try file.status()
        guard status.identity == identity else { throw ItemFailure.changedLocally }
        let hasWriter = try folder.hasWriter(file, at: path)
        if hasWriter, !isQuiet(status) { throw ItemFailure.openForWriting }
        return (file, status, hasWriter)
    }

    /// Whether an open file has rested for so long that its writer isn't in the middle of a save.
    /// Both clocks must agree, since the wall clock also runs while the computer sleeps.
    private func isQuiet(_ status: LocalStatus) -> Bool {
        let (time, rest) = (lane.clock.wallTime(), settings.openFileDelay)
        if let event = scanner.unhashed[status.identity]?.lastEvent, event + rest > now {
            return false
        }
        return time.isLater(than: status.changeTime, by: rest)
            || status.changeTime.isLater(than: time, by: rest)
    }

    func startHashing(_ identity: FileIdentity, byteCount: Int) {
        guard scanner.hashing.insert(identity).inserted else { return }
        enqueue(in: byteCount < Jobs.Queue.hugeByteCountMin ? .hash : .hugeHash) { engine, epoch in
            do {
                try await engine.hashLargeFile(identity, epoch)
            } catch {
                if epoch == engine.jobs.epoch { engine.failHash(of: identity, error) }
            }
            if epoch == engine.jobs.epoch { engine.scanner.hashing.remove(identity) }
        }
    }

    private func startHashing(small identities: [FileIdentity]) {
        scanner.hashing.formUnion(identities)
        enqueue(in: .smallHashes) { engine, epoch in
            await Task.yield()
            guard (try? engine.checkEpoch(epoch)) != nil else { return }
            engine.scanner.hashing.subtract(identities)
            for identity in identities {
                guard let due = engine.scanner.unhashed[identity]?.notBefore, due <= engine.now,
                    let id = engine.fileID(with: identity)
                else { continue }
                do { try engine.hashSmallFile(id, identity) } catch {
                    engine.failHash(of: identity, error)
                }
            }
        }
    }

    private func hashLargeFile(_ identity: FileIdentity, _ epoch: Int) async throws {
        guard let id = fileID(with: identity) else { return }
        let base = await baseChunks(of: trees[id])
        try checkEpoch(epoch)
        guard let current = fileID(with: identity) else { return }
        let path = try requirePath(of: current)
        let (file, status, hasWriter) = try openForHashing(path, identity)
        // A write in the tick of the last change would go unnoticed, and tear the content.
        var delay = Duration.milliseconds(5)
        scanner.fileSystemTime = nil
        while isRacy(status), !isReadOnly, delay < Self.timestampGranularityMax * 2 {
            await lane.sleep(delay)
            delay *= 2
        }
        let isRacy = isRacy(status)
        // A save may have begun within that tick, also under another name.
        guard try openForHashing(path, identity).hasWriter == hasWriter else {
            throw ItemFailure.changedLocally
        }
        let chunker = Chunker(byteCount: status.byteCount, base: base, sizes: settings.chunkSizes)
        let chunks = try await hash(file, status, with: chunker, epoch)
        if status.byteCount > settings.chunkSizes.minimum { try saveChunkList(chunks) }
        totals.hashedFileCount += 1
        let content = SyncItem.Content(
            digest: Digest(ofChunks: chunks), byteCount: status.byteCount)
        recordHash(content, status, isRacy: isRacy, hasWriter: hasWriter)
    }

    /// The chunks of the previous version. Keeping its cuts gives unchanged bytes the same digest.
    private func baseChunks(of record: SyncRecord) async -> [ChunkInfo] {
        for case let item? in [record.local?.item, record.synced] {
            if let chunks = chunkList(of: item.content.digest) { return chunks }
        }
        guard let remote = record.remote, isLarge(remote.item), mode != .inspecting,
            schedule.outage == nil
        else { return [] }
        return (try? await chunks(of: remote.id, remote.version, remote.item.content)) ?? []
    }

    /// Reads a file in chunks, and lets other work run in between. It fails if the file changes.
    func hash(
        _ file: any FolderFile, _ status: LocalStatus, with initial: Chunker, _ epoch: Int
    ) async throws -> [ChunkInfo] {
        var chunker = initial
        while try chunker.next(read: { try file.read(at: $0, count: $1) }) != nil {
            await Task.yield()
            try checkEpoch(epoch)
            guard try file.status() == status else { throw ItemFailure.changedLocally }
        }
        return chunker.chunks
    }

    private func recordHash(
        _ content: SyncItem.Content, _ status: LocalStatus, isRacy: Bool, hasWriter: Bool = false
    ) {
        let ids = trees.ids(with: status.identity)
        for id in ids {
            guard var local = trees[id].local, local.item.kind == status.kind else { continue }
            // What looks like a hard link may have been deleted since the scan, and its inode reused.
            if ids.count > 1,
                local.item.content != .unhashed(byteCount: local.item.content.byteCount),
                path(of: id).flatMap({ try? folder.status(of: $0) })?.identity != status.identity
            {
                markDirty(local.item.place.parent)
                continue
            }
            // Not every file system can set the time of a symbolic link.
            if status.kind == .file || local.item.content != content {
                local.item.modified = status.modified
            }
            if status.kind == .file { local.item.mode = status.mode }
            local.item.content = content
            local.changeTime = isRacy || hasWriter ? .zero : status.changeTime
            setScanned(id, local)
        }
        scanner.unhashed[status.identity] = nil
        scanner.mayMatchByContent = true
        if isRacy, !hasWriter, !isReadOnly { scanner.racy.insert(status.identity) }
    }

    private func failHash(of identity: FileIdentity, _ error: any Error) {
        if case Interruption.cancelled = error { return }
        guard let id = fileID(with: identity), !isIgnoredWithParents(id) else {
            scanner.unhashed[identity] = nil
            return
        }
        let failure = ItemFailure(error)
        let backoff = backoff(after: scanner.unhashed[identity]?.backoff, for: failure)
        scanner.unhashed[identity] = PendingHash(
            lastEvent: scanner.unhashed[identity]?.lastEvent, notBefore: now, backoff: backoff)
        if failure.kind == .localRace, let local = trees[id].local {
            markDirty(local.item.place.parent)
        }
        if !isWaiting(backoff) { expectWork(at: now) }
    }

    // MARK: Racy change times

    /// Whether a write from now on could leave the file's change time as it is.
    private func isRacy(_ status: LocalStatus) -> Bool {
        guard onDemandFolder == nil else { return false }
        if let time = scanner.fileSystemTime, status.changeTime < time { return false }
        let time = readFileSystemClock()
        scanner.fileSystemTime = time
        // A change time far in the future means that the clock was set back.
        let latest = max(time, lane.clock.wallTime())
        return status.changeTime >= time
            && !status.changeTime.isLater(than: latest, by: Self.timestampGranularityMax)
    }

    /// Touches the marker, whose change time then has the file system's clock and granularity.
    private func readFileSystemClock() -> WallTime {
        let wallTime = lane.clock.wallTime()
        if !isReadOnly, let touched = markerStatus(afterSetting: nil, wallTime) {
            return touched.changeTime
        }
        let granularity = Self.timestampGranularityMax.nanoseconds
        return WallTime(nanosecondsSince1970: wallTime.nanosecondsSince1970 - granularity)
    }

    /// Hashes racy files again after growing delays, so that the next run needn't read them.
    func recheckRacyFiles() {
        guard !scanner.racy.isEmpty else {
            if scanner.unhashed.isEmpty { scanner.recheck = (nil, 0) }
            return
        }
        guard scanner.recheck.count < 6 else {
            scanner.racy = []
            scanner.recheck = (nil, 0)
            return
        }
        let time = scanner.recheck.time ?? now + .milliseconds(5 << (2 * scanner.recheck.count))
        scanner.recheck.time = time
        guard time <= now else { return expectWork(at: time) }
        scanner.recheck = (nil, scanner.recheck.count + 1)
        let racy = scanner.racy
        scanner.racy = []
        for identity in racy { requestHash(of: identity) }
        expectWork(at: now)
    }
}
