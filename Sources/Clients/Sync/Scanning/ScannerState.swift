internal import IgnoreRules
internal import Reconcile
internal import World

/// What the scanner knows beyond the local tree. None of it outlasts a run.
///
/// Files and folders are keyed by identity here, because their ids change when they are paired.
struct ScannerState {
    var top: FileIdentity?
    /// Whether `SavedState.attributes` was checked for this folder.
    var hasProbed = false
    var needsFullScan = true
    var nextFullScan: Instant?
    var dirty: [FileIdentity: DirtyFolder] = [:]
    /// The number of scans in a row that couldn't find a dirty folder at its path.
    var lostScanCount = 0
    /// The folders for which a watch was requested.
    var watched: Set<FileIdentity> = []
    /// Whether any folder lacks a watch. Only full scans find the changes in such a folder.
    var isPolling = false
    var ignoreText: [UInt8] = []
    var ignoreRules = IgnoreRules()
    /// False if the file with the rules is too large or couldn't be read.
    var hasCurrentRules = true
    /// The held items that exist.
    var held: [Holds.Hold] = []
    /// The entries that never sync, by folder and name. The value tells whether a rule ignores one.
    var skipped: [FileIdentity: [[UInt8]: Bool]] = [:]
    /// The synced items that a rule ignores now, without the items below them.
    var newlyIgnored: [String] = []
    /// For each file that keeps changing, how often it was uploaded in a row, and when.
    var streaks: [SyncID: (count: Int, uploaded: Instant)] = [:]
    /// The folders whose entries are unknown. Everything below them stays as it is.
    var unreadable: Set<FileIdentity> = []
    var hasReadErrors = false
    /// The entries that can't sync, by folder and name. The empty name is the folder itself.
    var problems: [FileIdentity: [[UInt8]: ItemFailure]] = [:]
    var missing = MissingItems()
    /// The files whose names others have taken since the engine last settled.
    var replaced: [FileIdentity: LocalItem] = [:]
    /// The files whose content in the local tree may be out of date. They get no operations.
    var unhashed = UnhashedFiles()
    /// The files whose bytes, when a job read them, no longer matched their hashes.
    var suspects: [SyncID] = []
    /// The unhashed files that have a job.
    var hashing: Set<FileIdentity> = []
    /// The files that could have changed without a new change time. They are hashed again soon.
    var racy: Set<FileIdentity> = []
    var recheck: (time: Instant?, count: Int) = (nil, 0)
    /// A recent time of the file system's clock.
    var fileSystemTime: WallTime?
    /// Whether a new file may have the content of a missing one.
    var mayMatchByContent = false
}

/// The part of a folder that must be scanned.
struct DirtyFolder {
    /// With more changed names than this, the whole folder is listed.
    static let nameCountMax = 256

    /// The changed names, each with the time of its last event.
    var names: [[UInt8]: Instant] = [:]
    var needsListing = false
    /// Whether all folders below are listed too.
    var isDeep = false
    /// The time of the last event for the entries that `names` doesn't have.
    var lastEvent: Instant?

    mutating func merge(_ other: DirtyFolder) {
        names.merge(other.names, uniquingKeysWith: max)
        needsListing = needsListing || other.needsListing
        isDeep = isDeep || other.isDeep
        lastEvent = lastEvent ?? other.lastEvent
    }
}

struct PendingHash {
    var firstEvent: Instant?
    var lastEvent: Instant?
    var notBefore: Instant
    var backoff: Backoff?
}

/// The files that wait to be hashed. A first scan puts every file here, so those that are due at
/// once are kept without their details.
struct UnhashedFiles {
    private var due: Set<FileIdentity> = []
    /// The files that have had an event or a failure.
    private(set) var delayed: [FileIdentity: PendingHash] = [:]

    var count: Int { due.count + delayed.count }
    var isEmpty: Bool { count == 0 }
    var keys: [FileIdentity] { [FileIdentity](due) + delayed.keys }

    subscript(identity: FileIdentity) -> PendingHash? {
        get {
            due.contains(identity)
                ? PendingHash(notBefore: Instant(nanoseconds: 0)) : delayed[identity]
        }
        set {
            let isDue = newValue.map { $0.lastEvent == nil && $0.backoff == nil } ?? false
            if isDue { due.insert(identity) } else { due.remove(identity) }
            delayed[identity] = isDue ? nil : newValue
        }
    }

    /// Sets and dictionaries keep their capacity, which is large after the first scan.
    mutating func shrink() {
        due = Set(Array(due))
        delayed = delayed.filter { _ in true }
    }
}

/// The items that have left their places, until the server knows. They may turn up again.
struct MissingItems {
    struct Entry {
        /// Nil if the item went missing in an earlier run.
        var last: LocalItem?
        var notBefore: Instant
        /// Whether the item may have moved while the folder was scanned.
        var needsSecondLook: Bool
    }

    var entries: [SyncID: Entry] = [:]
    var byIdentity: [FileIdentity: SyncID] = [:]
    /// The item that had each place, which a new item of the same kind continues.
    var vacated: [SyncItem.Place: SyncID] = [:]

    mutating func insert(_ entry: Entry, for id: SyncID, at place: SyncItem.Place) {
        entries[id] = entry
        vacated[place] = id
        if let last = entry.last { byIdentity[last.identity] = id }
    }

    /// Returns the item as it was last seen.
    @discardableResult
    mutating func remove(_ id: SyncID) -> LocalItem? {
        guard let last = entries.removeValue(forKey: id)?.last else { return nil }
        if byIdentity[last.identity] == id { byIdentity[last.identity] = nil }
        return last
    }
}
