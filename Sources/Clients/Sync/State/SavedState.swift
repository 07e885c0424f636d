internal import Crypto
internal import Reconcile
internal import World

/// Everything that outlasts a run, apart from the trees, the intents and the chunk lists.
struct SavedState: Equatable {
    /// A state of another format counts as damaged, which leads to a rejoin.
    static let format: UInt64 = 3
    static let key = Array("engine".utf8)

    struct Exclusion: Equatable {
        var path: String
        /// Lets the exclusion follow the folder's moves. It is nil until the folder was seen.
        var id: SyncID?
    }

    /// What the device knew when it learned that the server was restored from a backup.
    struct Rewind: Equatable {
        /// Whether the feed had confirmed everything that the device knew of the server.
        var isOneHistory: Bool
        /// The local files that weren't based on the newest remote version.
        var outdatedPaths: [String]
        /// The remote contents that were still to be downloaded, or may date from after the restore.
        var unseenContents: [Digest]
        /// The items at `outdatedPaths`, which may move, and those that were saved after the
        /// listing. Nil until the server has been listed.
        var outdatedIDs: [SyncID]?
    }

    struct Deletions: Equatable {
        var time: WallTime
        var drive: UInt64
        var fileCount: Int
    }

    /// A read-only folder that the engine may have made writable.
    struct UnlockedFolder: Equatable {
        var identity: FileIdentity
        var mode: UInt16
    }

    struct Problem: Equatable {
        var id: SyncID
        var problem: SyncProblem
    }

    var root = SyncID(0)
    /// A pairing number of zero means that the trees are incomplete, so that the next pass rejoins.
    var marker = Marker(pairing: 0, pass: 0)
    /// Nil until the remote tree has been listed completely.
    var cursor: String?
    /// Set by a rewind, until the user has confirmed the uploads, or nothing turns out to be shared.
    var mayHaveLostRevocations = false
    var lastSynced: WallTime?
    var isPaused = false
    var exclusions: [Exclusion] = []
    var rewind: Rewind?
    var recentDeletions: [Deletions] = []
    /// The files whose deletion the user has confirmed, or that were moved to another drive.
    var confirmedDeletions: [SyncID] = []
    var unlockedFolders: [UnlockedFolder] = []
    /// The failures of the last run, which `inspect` can't find out by itself.
    var problems: [Problem] = []
    /// The stop that the server caused in the last run. It is one of `refusals`.
    var refusal: SyncStop?
    /// The birth time of `.cairn/`, which no copy of the folder has. Zero if it is unknown.
    var folderBirthTime = WallTime.zero
    var attributes = AttributeSupport()
    var holds = Holds()
    var receipts: [CommitReceipt] = []
    var isRootWritable = true
    /// Whether the local files of a rejoin are still to be compared with what the server has removed.
    var isJoining = false
    /// Whether the folder had been synced before it joined.
    var wasSynced = false
    /// The files that a user has changed, although their contents may be those of old versions.
    var changedFiles: [FileIdentity] = []
    /// The latest remote files that were replaced. During a rewind, it also has the current ones.
    var seenFiles: [FileMark] = []
    /// The files that a rejoin has paired by name alone, and that mustn't be uploaded unconfirmed.
    /// It also has the folders that the rejoin couldn't read.
    var doubtfulFiles: [FileIdentity] = []
    /// Whether a synced drive has ever hidden an item. Anything that is held may then contain one.
    var mayHaveHiddenItems = false
    /// The latest local items that have lost their ids, and with them any denials.
    var formerItems: [FileIdentity] = []
    /// The new items before this id were there at the first run or the rejoin, and are paired by
    /// name unchecked. Nil until that run has made its first plan.
    var joinedIDsEnd: SyncID?

    /// The value of `joinedIDsEnd` once the run has paired all that it could.
    static let noJoinedIDs = SyncID(1)
    static let refusals: [SyncStop] = [.unauthenticated, .remoteFolderGone, .serverRestored]
}

extension SavedState: StateValue {
    init(from reader: inout StateReader) throws {
        guard try reader.takeNumber() == Self.format else { throw StateError.malformed }
        try self.init(
            root: reader.take(),
            marker: Marker(pairing: reader.takeNumber(), pass: reader.takeNumber()),
            cursor: reader.take(), mayHaveLostRevocations: reader.takeNumber() != 0,
            lastSynced: reader.take(),
            isPaused: reader.takeNumber() != 0, exclusions: reader.take(), rewind: reader.take(),
            recentDeletions: reader.take(), confirmedDeletions: reader.take(),
            unlockedFolders: reader.take(), problems: reader.take())
        joinedIDsEnd = lastSynced == nil ? nil : Self.noJoinedIDs
        refusal = Self.refusals.dropFirst(try reader.takeNumber()).first
        folderBirthTime = try reader.take()
        attributes.hasModes = try reader.takeNumber() != 0
        attributes.hasExactTimes = try reader.takeNumber() != 0
        holds = Holds(try reader.take())
        receipts = try reader.take()
        isRootWritable = try reader.takeNumber() != 0
        isJoining = try reader.takeNumber() != 0
        wasSynced = try reader.takeNumber() != 0
        changedFiles = try reader.take()
        if reader.remainingCount > 0 { seenFiles = try reader.take() }
        guard reader.remainingCount > 0 else { return }
        doubtfulFiles = try reader.take()
        mayHaveHiddenItems = try reader.takeNumber() != 0
        guard reader.remainingCount > 0 else { return }
        // This list is no longer used.
        let _: [SyncID] = try reader.take()
        formerItems = try reader.take()
        guard reader.remainingCount > 0 else { return }
        let end: UInt64 = try reader.takeNumber()
        joinedIDsEnd = end == 0 ? nil : SyncID(end)
    }

    func write(to writer: inout StateWriter) {
        writer.put(number: Self.format)
        writer.put(root)
        writer.put(number: marker.pairing)
        writer.put(number: marker.pass)
        writer.put(cursor)
        writer.put(number: mayHaveLostRevocations ? 1 : 0)
        writer.put(lastSynced)
        writer.put(number: isPaused ? 1 : 0)
        writer.put(exclusions)
        writer.put(rewind)
        writer.put(recentDeletions)
        writer.put(confirmedDeletions)
        writer.put(unlockedFolders)
        writer.put(problems)
        writer.put(number: UInt64(refusal.flatMap(Self.refusals.firstIndex) ?? .max))
        writer.put(folderBirthTime)
        writer.put(number: attributes.hasModes ? 1 : 0)
        writer.put(number: attributes.hasExactTimes ? 1 : 0)
        writer.put(holds.all)
        writer.put(receipts)
        writer.put(number: isRootWritable ? 1 : 0)
        writer.put(number: isJoining ? 1 : 0)
        writer.put(number: wasSynced ? 1 : 0)
        writer.put(changedFiles)
        writer.put(seenFiles)
        writer.put(doubtfulFiles)
        writer.put(number: mayHaveHiddenItems ? 1 : 0)
        writer.put([SyncID]())
        writer.put(formerItems)
        writer.put(number: joinedIDsEnd?.rawValue ?? 0)
    }
}

extension SavedState.Exclusion: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(path: reader.take(), id: reader.take())
    }

    func write(to writer: inout StateWriter) {
        writer.put(path)
        writer.put(id)
    }
}

extension SavedState.Rewind: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(
            isOneHistory: reader.takeNumber() as UInt64 != 0, outdatedPaths: reader.take(),
            unseenContents: reader.take(), outdatedIDs: reader.take())
    }

    func write(to writer: inout StateWriter) {
        writer.put(number: isOneHistory ? 1 : 0)
        writer.put(outdatedPaths)
        writer.put(unseenContents)
        writer.put(outdatedIDs)
    }
}

extension SavedState.Deletions: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(
            time: reader.take(), drive: reader.takeNumber(),
            fileCount: Int(reader.takeNumber() as UInt32))
    }

    func write(to writer: inout StateWriter) {
        writer.put(time)
        writer.put(number: drive)
        writer.put(number: UInt64(fileCount))
    }
}

extension SavedState.UnlockedFolder: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(identity: reader.take(), mode: reader.takeNumber())
    }

    func write(to writer: inout StateWriter) {
        writer.put(identity)
        writer.put(number: UInt64(mode))
    }
}

extension SavedState.Problem: StateValue {
    init(from reader: inout StateReader) throws {
        try self.init(
            id: reader.take(),
            problem: SyncProblem(path: reader.take(), reason: reader.take(), remedy: reader.take()))
    }

    func write(to writer: inout StateWriter) {
        writer.put(id)
        for text in [problem.path, problem.reason, problem.remedy] { writer.put(text) }
    }
}
