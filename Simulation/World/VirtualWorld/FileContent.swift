internal import World

/// The content of a file, and the content that a power cut may leave.
///
/// Each sector keeps all versions since it was last durable. A disk writes whole sectors, and the
/// kernel writes dirty ones in any order. So after a power cut each of these sectors has any of its
/// versions, independently of the others.
///
/// Most writes are synced before any fault, so they are split into versions only on demand. No write
/// in `recent` touches a sector in `dirty` or `unwritten`.
final class FileContent {
    static let sectorSize = 512

    private struct Version {
        let writtenAt: Instant
        let bytes: [UInt8]
    }

    private struct Write {
        let writtenAt: Instant
        let offset: Int
        let bytes: [UInt8]
        let replaced: [UInt8]
    }

    private struct FileSizeChange {
        let setAt: Instant
        let byteCount: Int
    }

    private struct FileSyncInterval {
        let beganAt: Instant
        let endedAt: Instant
    }

    /// The content as programs see it.
    private(set) var bytes: [UInt8] = []
    /// For each dirty sector its versions since it was last durable, the durable one first.
    private var dirty: [Int: [Version]] = [:]
    /// The writes that aren't durable, and aren't split into versions yet.
    private var recent: [Write] = []
    /// The on-disk content of sectors whose sync failed. Programs still see their own writes, and
    /// the kernel won't retry.
    private var unwritten: [Int: [UInt8]] = [:]
    /// The file's sizes since it was last durable, starting with the durable size.
    private var sizes = [FileSizeChange(setAt: Instant(nanoseconds: 0), byteCount: 0)]
    private var syncs: [FileSyncInterval] = []
    /// The offsets of the pages in punched holes. Nothing writes into a hole again.
    private var holes: Set<Int> = []

    var isDirty: Bool { !dirty.isEmpty || !recent.isEmpty }
    var byteCountUsed: Int { max(0, bytes.count - holes.count * AlignedBuffer.alignment) }

    /// Zeroes the range and frees its space. The file keeps its size.
    func punchHole(_ range: Range<Int>, time: Instant) {
        let range = range.clamped(to: bytes.indices)
        write([UInt8](repeating: 0, count: range.count), at: range.lowerBound, time: time)
        holes.formUnion(
            stride(from: range.lowerBound, to: range.upperBound, by: AlignedBuffer.alignment))
    }

    init() {}

    /// Creates a file whose content is already durable.
    init(_ bytes: [UInt8], time: Instant) {
        self.bytes = bytes
        sizes = [FileSizeChange(setAt: time, byteCount: bytes.count)]
    }

    func write(_ source: [UInt8], at offset: Int, time: Instant) {
        guard !source.isEmpty else { return }
        if offset + source.count > bytes.count { setByteCount(offset + source.count, time: time) }
        let range = offset..<(offset + source.count)
        let isClean =
            dirty.isEmpty && unwritten.isEmpty
            || Self.sectors(of: range).allSatisfy { dirty[$0] == nil && unwritten[$0] == nil }
        guard isClean else {
            splitRecentWrites()
            return writeSectors(source, at: offset, time: time)
        }
        recent.append(
            Write(writtenAt: time, offset: offset, bytes: source, replaced: Array(bytes[range])))
        overwrite(at: offset, with: source)
    }

    private static func sectors(of range: Range<Int>) -> ClosedRange<Int> {
        (range.lowerBound / sectorSize)...((range.upperBound - 1) / sectorSize)
    }

    private func overwrite(at offset: Int, with source: [UInt8]) {
        bytes.replaceSubrange(offset..<(offset + source.count), with: source)
    }

    private func writeSectors(_ source: [UInt8], at offset: Int, time: Instant) {
        let sectors = Self.sectors(of: offset..<(offset + source.count))
        for sector in sectors { keepDurableVersion(ofSector: sector) }
        overwrite(at: offset, with: source)
        for sector in sectors { addVersion(ofSector: sector, time: time) }
    }

    /// Undoes the recent writes, and repeats them with a version for each sector.
    private func splitRecentWrites() {
        for write in recent.reversed() { overwrite(at: write.offset, with: write.replaced) }
        for write in recent { writeSectors(write.bytes, at: write.offset, time: write.writtenAt) }
        recent = []
    }

    func setByteCount(_ byteCount: Int, time: Instant) {
        if byteCount < bytes.count {
            splitRecentWrites()
            holes = holes.filter { $0 < byteCount }
            // Truncated bytes are gone for programs, but may reappear after a power cut.
            let sectors = Self.sectors(of: byteCount..<bytes.count)
            for sector in sectors { keepDurableVersion(ofSector: sector) }
            bytes.removeLast(bytes.count - byteCount)
            for sector in sectors { addVersion(ofSector: sector, time: time) }
        } else {
            // Append an array, which is one memory copy. Byte by byte, a journal segment takes
            // minutes in a debug build.
            bytes.append(contentsOf: [UInt8](repeating: 0, count: byteCount - bytes.count))
        }
        sizes.append(FileSizeChange(setAt: time, byteCount: byteCount))
    }

    func sync(from beganAt: Instant, to endedAt: Instant) {
        syncs.append(FileSyncInterval(beganAt: beganAt, endedAt: endedAt))
    }

    /// A sync that reports an error. The kernel marks the pages clean anyway, and the disk keeps
    /// the version of each that `choose` picks. So the page cache can't be trusted any more.
    func failSync(at time: Instant, keeps choose: (_ count: Int) -> Int) {
        splitRecentWrites()
        // Data that an earlier, successful sync covered stays durable.
        let synced = syncs.last { $0.endedAt <= time }?.beganAt
        for sector in dirty.keys.sorted() {
            guard var versions = dirty[sector] else { continue }
            if let synced, let durable = versions.lastIndex(where: { $0.writtenAt <= synced }) {
                versions.removeFirst(durable)
            }
            unwritten[sector] = versions[choose(versions.count)].bytes
        }
        dirty = [:]
    }

    /// Makes durable the writes covered by syncs that ended by `time`. Must not be called for a
    /// time that a crash may still precede.
    func settle(at time: Instant) {
        while let sync = syncs.first, sync.endedAt <= time {
            syncs.removeFirst()
            recent.removeFirst(recent.prefix { $0.writtenAt <= sync.beganAt }.count)
            // Writes of several lanes may be out of order.
            if recent.contains(where: { $0.writtenAt <= sync.beganAt }) { splitRecentWrites() }
            for (sector, versions) in dirty {
                guard let durable = versions.lastIndex(where: { $0.writtenAt <= sync.beganAt })
                else { continue }
                let rest = Array(versions[durable...])
                dirty[sector] = rest.count > 1 ? rest : nil
            }
            if let durable = sizes.lastIndex(where: { $0.setAt <= sync.beganAt }) {
                sizes.removeFirst(durable)
            }
        }
    }

    /// Keeps one version of each dirty sector, and one of the sizes. Operations after `time` have
    /// not happened. `keeps` picks an index, given the number of choices.
    func losePower(at time: Instant, keeps choose: (_ count: Int) -> Int) {
        goBack(to: time)
        resize(to: sizes[choose(sizes.count)].byteCount)
        dropUnwritten()
        for sector in dirty.keys.sorted() {
            let versions = dirty[sector] ?? []
            replace(sector: sector, with: versions[choose(versions.count)].bytes)
        }
        dirty = [:]
        sizes = [FileSizeChange(setAt: time, byteCount: bytes.count)]
    }

    /// The process ends at `time`, and the kernel keeps running. Programs see all writes, but a
    /// power cut may still undo those that weren't synced. After a failed sync, `dropsPages`
    /// decides whether the kernel rereads the disk.
    func loseProcess(at time: Instant, dropsPages: () -> Bool) {
        goBack(to: time)
        resize(to: sizes[sizes.count - 1].byteCount)
        if !unwritten.isEmpty, dropsPages() { dropUnwritten() }
        for sector in dirty.keys.sorted() {
            guard let versions = dirty[sector], let last = versions.last else { continue }
            replace(sector: sector, with: last.bytes)
            if versions.count == 1 { dirty[sector] = nil }
        }
    }

    /// Forgets the sizes and versions from after `time`, and syncs that had not returned by then.
    private func goBack(to time: Instant) {
        settle(at: time)
        splitRecentWrites()
        syncs = []
        sizes.removeAll { $0.setAt > time }
        dirty = dirty.mapValues { versions in versions.filter { $0.writtenAt <= time } }
    }

    func dropUnwritten() {
        for sector in unwritten.keys.sorted() {
            replace(sector: sector, with: unwritten[sector] ?? [])
        }
        unwritten = [:]
    }

    private func resize(to byteCount: Int) {
        if byteCount < bytes.count {
            bytes.removeLast(bytes.count - byteCount)
        } else {
            // Append an array, which is one memory copy. Byte by byte, a journal segment takes
            // minutes in a debug build.
            bytes.append(contentsOf: [UInt8](repeating: 0, count: byteCount - bytes.count))
        }
    }

    func discard() { (bytes, recent, dirty, unwritten) = ([], [], [:], [:]) }

    func flipBit(_ bit: Int) {
        guard bit / 8 < bytes.count else { return }
        splitRecentWrites()
        bytes[bit / 8] ^= 1 << UInt8(bit % 8)
        let sector = bit / 8 / Self.sectorSize
        // Mark the sector as clean, so that the flipped bit survives a power cut.
        dirty[sector] = nil
    }

    private func replace(sector: Int, with version: [UInt8]) {
        let start = sector * Self.sectorSize
        guard start < bytes.count else { return }
        for index in start..<min(start + Self.sectorSize, bytes.count) {
            bytes[index] = index - start < version.count ? version[index - start] : 0
        }
    }

    /// Saves a sector's durable content. Call this before the sector is changed.
    private func keepDurableVersion(ofSector sector: Int) {
        guard dirty[sector] == nil else { return }
        let bytes = unwritten.removeValue(forKey: sector) ?? content(ofSector: sector)
        dirty[sector] = [Version(writtenAt: Instant(nanoseconds: 0), bytes: bytes)]
    }

    /// Records a sector's new content as a version that a power cut may leave. Call this after the
    /// sector was changed.
    private func addVersion(ofSector sector: Int, time: Instant) {
        dirty[sector, default: []].append(
            Version(writtenAt: time, bytes: content(ofSector: sector)))
    }

    private func content(ofSector sector: Int) -> [UInt8] {
        let start = sector * Self.sectorSize
        guard start < bytes.count else { return [] }
        return Array(bytes[start..<min(start + Self.sectorSize, bytes.count)])
    }
}
