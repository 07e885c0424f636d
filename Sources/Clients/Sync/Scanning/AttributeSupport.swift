internal import Reconcile
internal import World

/// Which attributes the folder's file system stores as they are set. FAT, exFAT and some network
/// file systems have no modes, and round times.
///
/// The local tree has the attributes that an item would have on a better file system. So what the
/// disk has altered doesn't count as a user's change.
struct AttributeSupport: Equatable {
    var hasModes = true
    var hasExactTimes = true

    /// FAT moves earlier times to the start of 1980, in the local time zone.
    private static let earliestTime = WallTime(nanosecondsSince1970: 315_619_200 * 1_000_000_000)

    /// Whether the disk may show `stored` for a file whose time was set to `time`.
    func isSame(_ stored: WallTime, as time: WallTime) -> Bool {
        guard !hasExactTimes else { return stored == time }
        let (first, second) = (max(stored, Self.earliestTime), max(time, Self.earliestTime))
        return !max(first, second).isLater(
            than: min(first, second), by: SyncEngine.timestampGranularityMax)
    }

    /// A scanned item, with the attributes from `record` that the disk may have altered.
    func restoring(_ scanned: SyncItem, from record: SyncRecord) -> SyncItem {
        guard self != AttributeSupport(), scanned.kind != .symlink else { return scanned }
        var item = scanned
        let known = [record.local?.item, record.synced].compactMap { $0 }
        if !hasModes { item.mode = known.first?.mode ?? (item.kind == .folder ? 0o755 : 0o644) }
        item.modified =
            known.map(\.modified).first { isSame(item.modified, as: $0) } ?? item.modified
        return item
    }
}

extension SyncEngine {
    /// Records what the scanner has found on the disk.
    func setScanned(_ id: SyncID, _ scanned: LocalItem) {
        var local = scanned
        local.item = saved.attributes.restoring(local.item, from: trees[id])
        trees.setLocal(id, local)
    }

    /// Tries the attributes out on the marker. After a failure, the last result holds until the next
    /// pass.
    func probeAttributes() {
        guard !scanner.hasProbed, !isReadOnly, onDemandFolder == nil else { return }
        var time = lane.clock.wallTime()
        time.nanosecondsSince1970 |= 1
        // A mount may give all files the first mode, but none gives them both.
        guard let first = markerStatus(afterSetting: 0o700, nil),
            let second = markerStatus(afterSetting: 0o600, time)
        else { return }
        scanner.hasProbed = true
        saved.attributes = AttributeSupport(
            hasModes: first.mode == 0o700 && second.mode == 0o600,
            hasExactTimes: second.modified == time)
    }

    func markerStatus(afterSetting mode: UInt16?, _ modified: WallTime?) -> LocalStatus? {
        guard let marker = try? folder.status(of: .marker),
            (try? folder.setAttributes(of: .marker, marker.identity, mode: mode, modified: modified))
                != nil
        else { return nil }
        return try? folder.status(of: .marker)
    }
}
