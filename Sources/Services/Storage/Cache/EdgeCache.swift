package import Crypto
internal import Synchronization
package import World

/// A gateway's disk cache of chunks from other zones and from the cold store.
///
/// 1. A chunk is checked against its hash when it enters, and against checksums at each read. Any
///    failure is a miss, so nothing is ever synced.
/// 2. An entry is no replica, and gives no right to read. Only reads of files look here.
/// 3. Chunks are appended to volumes. The oldest volume is dropped when the cache is full, and any
///    volume at `ageMax`. A volume's name is the time of its creation, and reveals no hash.
/// 4. The index is in memory. A start rebuilds it in the background, and begins a new volume.
package actor EdgeCache {
    package struct Limits: Sendable {
        package var byteCountMax: Int
        /// An entry takes up to 130 bytes of memory.
        package var entryCountMax = 750_000
        package var ageMax = Duration.seconds(7 * 86_400)
        /// Chunks aren't cached while this many bytes wait for the disk.
        package var pendingByteCountMax = 64 << 20
        /// The free space that the cache leaves to others on its disk.
        package var byteCountFreeMin = 1 << 30

        package init(byteCountMax: Int) { self.byteCountMax = byteCountMax }
    }

    package struct Statistics: Sendable {
        package var byteCount = 0
        package var hitCount = 0
        /// The reads that went to another zone or to the cold store.
        package var missCount = 0
        /// Why the latest change of the cache has failed.
        package var failure: String?
    }

    private struct Place: Equatable {
        let volume: UInt64
        let offset: Int
    }

    private struct Volume {
        /// Nanoseconds since 1970.
        let created: UInt64
        var byteCount = 0
        var ids: [Digest] = []
    }

    private struct Shared {
        var places: [Digest: Place] = [:]
        var pendingByteCount = 0
        var statistics = Statistics()
    }

    private static let prefix = "cairn-cache-"
    /// A volume takes at most this part of each limit.
    private static let volumeCountMin = 32

    private let files: any FileSystem
    private let limits: Limits
    private let lane: any Lane
    private let readers: [any Lane]
    private let readerLast = Atomic(0)
    private let shared = Mutex(Shared())
    /// The oldest volume comes first.
    private var volumes: [Volume] = []
    /// The last volume, while it is being filled.
    private var file: (any File)?

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// All lanes must be blocking ones. Volumes that `isUsable` refuses are removed.
    package init(
        _ files: any FileSystem, _ limits: Limits, writer: any Lane, readers: [any Lane],
        isUsable: @escaping @Sendable (_ name: String) -> Bool = { _ in true }
    ) {
        self.files = files
        self.limits = limits
        self.readers = readers
        lane = writer
        change { (cache) throws(FileError) in try cache.load(isUsable) }
    }

    package nonisolated var statistics: Statistics { shared.withLock { $0.statistics } }

    package nonisolated func contains(_ id: Digest) -> Bool {
        shared.withLock { $0.places[id] != nil }
    }

    /// Calls `whenDone` on a reader's lane, with nil if the range can't be read.
    nonisolated func read(
        _ range: Range<Int>, of id: Digest, _ pool: BufferPool,
        whenDone: @escaping @Sendable (ChunkBytes?) -> Void
    ) {
        readers[readerLast.add(1, ordering: .relaxed).newValue % readers.count].run { [self] in
            guard let place = shared.withLock({ $0.places[id] }) else { return whenDone(nil) }
            var bytes: ChunkBytes?
            if let file = try? open(place.volume),
                let record = EdgeCacheRecord(in: file, at: place.offset), record.id == id
            {
                bytes = record.read(range, in: file, at: place.offset, pool)
            }
            shared.withLock { [isHit = bytes != nil] shared in
                if isHit { shared.statistics.hitCount += 1 } else { shared.places[id] = nil }
            }
            whenDone(bytes)
        }
    }

    /// Counts a miss, and stores the whole chunk in the background if there is one.
    nonisolated func missed(_ id: Digest, whole bytes: ChunkBytes?) {
        let cost = bytes?.buffer.capacity ?? 0
        let fits = shared.withLock { shared in
            shared.statistics.missCount += 1
            guard shared.pendingByteCount + cost <= limits.pendingByteCountMax else { return false }
            shared.pendingByteCount += cost
            return true
        }
        guard fits, let bytes else { return }
        change { (cache) throws(FileError) in
            defer { cache.shared.withLock { $0.pendingByteCount -= cost } }
            try bytes.buffer.withBytes { (all) throws(FileError) in
                try cache.append(id, all.extracting(bytes.range))
            }
        }
    }

    /// Drops expired volumes, and frees space if other files have filled the disk. Call it regularly.
    package nonisolated func trim() {
        change { (cache) throws(FileError) in _ = try cache.freeSpace(for: 0) }
    }

    // MARK: Volumes

    private nonisolated func change(
        _ body: @escaping @Sendable (isolated EdgeCache) throws(FileError) -> Void
    ) {
        lane.run {
            self.assumeIsolated { cache in
                do throws(FileError) { try body(cache) } catch {
                    cache.file = nil
                    cache.note(failure: "\(error)")
                }
                let byteCount = cache.byteCount
                cache.shared.withLock { $0.statistics.byteCount = byteCount }
            }
        }
    }

    private func note(failure: String?) { shared.withLock { $0.statistics.failure = failure } }

    private var byteCount: Int { volumes.reduce(0) { $0 + $1.byteCount } }

    private static func name(_ volume: UInt64) -> String { "\(prefix)\(volume)" }

    private nonisolated func open(_ volume: UInt64) throws(FileError) -> any File {
        try files.open(Self.name(volume), OpenMode(.mustExist, isReadOnly: true, isDirect: true))
    }

    private func load(_ isUsable: (String) -> Bool) throws(FileError) {
        let numbers = try files.list(".").filter { $0.hasPrefix(Self.prefix) }
            .compactMap { UInt64($0.dropFirst(Self.prefix.count)) }
        for number in numbers.sorted() {
            guard number <= lane.clock.time, isUsable(Self.name(number)),
                let file = try? open(number),
                let byteCount = try? file.byteCount()
            else {
                try remove(number)
                continue
            }
            volumes.append(Volume(created: number, byteCount: byteCount))
            var offset = 0
            while let record = EdgeCacheRecord(in: file, at: offset) {
                index(record.id, at: offset)
                offset += record.recordByteCount
            }
            _ = try freeSpace(for: 0)
        }
    }

    private func index(_ id: Digest, at offset: Int) {
        let last = volumes.count - 1
        volumes[last].ids.append(id)
        let place = Place(volume: volumes[last].created, offset: offset)
        shared.withLock { $0.places[id] = place }
    }

    private func append(_ id: Digest, _ content: RawSpan) throws(FileError) {
        guard !contains(id), SHA256.digest(of: content) == id else { return }
        let record = EdgeCacheRecord(id, content: content)
        guard try freeSpace(for: record.recordByteCount) else {
            return note(failure: "its disk is nearly full; free up space there")
        }
        if file == nil || volumes.last.map(isFinished) != false {
            // Failing writes must not leave a volume each.
            if let last = volumes.last, last.ids.isEmpty {
                try remove(last.created)
                volumes.removeLast()
            }
            let number = max(lane.clock.time, (volumes.last?.created ?? 0) + 1)
            volumes.append(Volume(created: number))
            file = try files.open(Self.name(number), OpenMode(.mustBeNew, isDirect: true))
        }
        let buffer = AlignedBuffer(capacity: record.recordByteCount)
        record.encode(content, into: buffer)
        let offset = volumes[volumes.count - 1].byteCount
        volumes[volumes.count - 1].byteCount += buffer.byteCount
        try file?.write([buffer], at: offset)
        index(id, at: offset)
        note(failure: nil)
    }

    private func isFinished(_ volume: Volume) -> Bool {
        volume.byteCount >= limits.byteCountMax / Self.volumeCountMin
            || volume.ids.count >= limits.entryCountMax / Self.volumeCountMin
            || age(of: volume) >= limits.ageMax / Self.volumeCountMin
    }

    /// A volume from the future counts as old, so that a clock that was ahead suspends no limit.
    private func age(of volume: Volume) -> Duration {
        .nanoseconds(abs(Int64(clamping: lane.clock.time) - Int64(clamping: volume.created)))
    }

    /// Drops the oldest volumes until the limits allow this many more bytes. Returns whether they do.
    private func freeSpace(for added: Int) throws(FileError) -> Bool {
        while true {
            let free = try files.byteCountFree()
            let entryCount = volumes.reduce(0) { $0 + $1.ids.count }
            let fits =
                byteCount + added <= limits.byteCountMax && entryCount < limits.entryCountMax
                && free - added >= limits.byteCountFreeMin
            guard let oldest = volumes.first, !fits || age(of: oldest) >= limits.ageMax else {
                return fits
            }
            shared.withLock { shared in
                for id in oldest.ids where shared.places[id]?.volume == oldest.created {
                    shared.places[id] = nil
                }
            }
            if volumes.count == 1 { file = nil }
            try remove(oldest.created)
            volumes.removeFirst()
        }
    }

    private func remove(_ volume: UInt64) throws(FileError) {
        do { try files.remove(Self.name(volume)) } catch {
            guard error.kind == .notFound else { throw error }
        }
    }
}
