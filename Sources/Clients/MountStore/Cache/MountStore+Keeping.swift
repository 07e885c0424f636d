internal import Glibc
internal import World

/// How far the files below an item are from their keep mode.
package struct KeepProgress: Equatable, Sendable {
    /// The `always` files that aren't durably on this computer yet, and the bytes that they lack.
    package var missingCount = 0
    package var missingByteCount = 0
    /// The missing files whose last download has failed.
    package var failedCount = 0
    package var isDiskFull = false
    /// The files with changes that the server doesn't have.
    package var unsyncedCount = 0

    package init() {}
}

/// The `always` files that lack content.
struct PrefetchQueue {
    var waiting: [Inode] = []
    var active: [Inode] = []
    var failed: [Inode] = []
    var nextRetry = Instant(nanoseconds: 0)

    mutating func add(_ inode: Inode) {
        guard !inode.isQueuedForPrefetch else { return }
        inode.isQueuedForPrefetch = true
        waiting.append(inode)
    }
}

extension MountStore {
    private static let prefetchFileCountMax = 512
    private static let prefetchRetryDelay = Duration.seconds(5)

    /// Sets the mode of an item and of everything below it.
    package func setKeepMode(_ mode: KeepMode, of number: UInt64) throws {
        try locked { try setKeepMode(mode, of: [visibleInode(number)]) }
    }

    func setKeepMode(_ mode: KeepMode, of tops: [Inode]) throws {
        for top in tops {
            top.forEachInSubtree { inode in
                let ownMode = inode === top ? mode : nil
                if inode.ownKeepMode != ownMode {
                    inode.ownKeepMode = ownMode
                    save(inode)
                }
                inode.data?.download.failure = nil
                applyKeepMode(inode)
            }
        }
        usage.prefetch.nextRetry = clock.now()
        retryFailedPrefetches()
        prefetch()
        try evictIfOverLimit()
        try collectGarbage()
        try syncTable()
    }

    package func keepMode(of number: UInt64) throws -> KeepMode {
        try locked { try inode(number).keepMode }
    }

    /// The files whose content exists only here. That includes those that the engine has displaced.
    package func unsentFileCount() throws -> Int {
        try locked {
            var count = 0
            root.forEachInSubtree { inode in
                let isUsers = !inode.isHidden || inode.name.starts(with: "swap-".utf8)
                if inode.data?.isDirty == true, isUsers { count += 1 }
            }
            return count
        }
    }

    package func keepProgress(of number: UInt64) throws -> KeepProgress {
        try locked { keepProgress(of: [try inode(number)]) }
    }

    func keepProgress(of tops: [Inode]) -> KeepProgress {
        var progress = KeepProgress()
        for top in tops {
            top.forEachInSubtree { inode in
                if lacksItems(inode), inode.keepMode == .always {
                    filling?.awaited[inode.number] = inode
                    progress.missingCount += 1
                    progress.missingByteCount += 1
                }
                guard let data = inode.data else { return }
                if data.isDirty {
                    if !inode.isHidden { progress.unsyncedCount += 1 }
                } else if data.durable.byteCount < data.byteCount, inode.keepMode == .always {
                    progress.missingCount += 1
                    progress.missingByteCount += data.byteCount - data.cached.byteCount
                    guard let failure = data.download.failure else { return }
                    progress.failedCount += 1
                    if failure.error.code == ENOSPC { progress.isDiskFull = true }
                }
            }
        }
        return progress
    }

    /// Starts downloads for `always` files. It leaves half of the capacity to readers.
    func prefetch() {
        let byteCountMax = Fetches.byteCountMax / 2
        guard fetches.byteCount < byteCountMax else { return }
        var queue = usage.prefetch
        usage.prefetch = PrefetchQueue()
        var (candidates, pieces) = (queue.active[...], [Piece]())
        queue.active = []
        while let inode = candidates.popFirst()
            ?? (queue.active.count < Self.prefetchFileCountMax ? queue.waiting.popLast() : nil)
        {
            guard let data = inode.data, !data.isComplete, inode.keepMode == .always else {
                inode.isQueuedForPrefetch = false
                continue
            }
            if (try? fitsOnDisk(inode)) == false { noteFailure(Errno(ENOSPC), for: data) }
            if let failure = data.download.failure,
                clock.now() - failure.time < Self.prefetchRetryDelay
            {
                queue.failed.append(inode)
                continue
            }
            queue.active.append(inode)
            pieces += plan(data.all, of: inode, wholeChunks: true, byteCountMax: byteCountMax)
        }
        usage.prefetch = queue
        send(pieces)
    }

    func retryFailedPrefetches() {
        guard clock.now() >= usage.prefetch.nextRetry else { return }
        usage.prefetch.nextRetry = clock.now() + Self.prefetchRetryDelay
        usage.prefetch.waiting.insert(contentsOf: usage.prefetch.failed, at: 0)
        usage.prefetch.failed = []
    }
}
