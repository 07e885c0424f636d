package import Chunking
package import World

/// What the engine is doing, and what it couldn't do. Paths are relative to the synced folder.
package struct SyncStatus: Hashable, Sendable {
    package enum State: Hashable, Sendable {
        case scanning, syncing
        /// Nothing is left to do, except for the items in `problems`.
        case idle
        case paused
        /// The server can't be reached. Changes are kept until it can.
        case offline(reason: String)
        case stopped(SyncStop)
    }

    package var state = State.scanning
    package var itemCount = 0
    /// The items that differ between the two sides, including those with problems.
    package var pendingCount = 0
    /// The first of those items, up to 1,000.
    package var pending: [SyncChange] = []
    package var problems: [SyncProblem] = []
    /// What the user should know although it doesn't keep items from syncing, such as too few
    /// inotify watches, or a change to a repository's hooks.
    package var warnings: [String] = []
    package var transfers: [TransferProgress] = []
    /// The conflicted copies in the folder, whichever device made them.
    package var conflicts: [SyncConflict] = []
    package var excluded: [String] = []
    /// The excluded paths at which neither side has a folder.
    package var absentExclusions: [String] = []
    /// The number of local items that never sync. An ignored folder counts as one.
    package var skippedCount = 0
    /// The skipped items that no rule ignores: mounts, FIFOs, sockets and devices.
    package var specialItems: [String] = []
    package var totals = SyncTotals()
    package var lastSynced: WallTime?

    package init() {}

    package var isUpToDate: Bool { state == .idle && pendingCount == 0 && problems.isEmpty }
}

/// The reason why the engine changes nothing on either side.
package enum SyncStop: Hashable, Sendable {
    /// The local folder or its marker is missing, as when a disk isn't mounted.
    case folderMissing
    case remoteFolderGone
    /// So many files were deleted locally that the user must confirm it.
    case massDeletion(deletedCount: Int, totalCount: Int)
    /// Uploads could reach people whose access a restore has brought back, so the user must confirm them.
    case serverRestored
    case unauthenticated
    /// The state or the folder's `.cairn` can't be written.
    case cannotWrite(reason: String)
}

/// An item that doesn't sync.
package struct SyncProblem: Hashable, Sendable {
    package var path: String
    package var reason: String
    package var remedy: String
    /// Whether the upload only waits for a program to finish writing, as during a slow copy.
    package var isBeingWritten = false
}

package struct SyncChange: Hashable, Sendable {
    package enum Action: String, Sendable {
        case upload, download, moveLocal, moveRemote, deleteLocal, deleteRemote, merge, keepBoth
    }

    package var action: Action
    package var path: String
    /// The path before a move.
    package var oldPath: String?

    package init(action: Action, path: String, oldPath: String? = nil) {
        self.action = action
        self.path = path
        self.oldPath = oldPath
    }
}

package struct TransferProgress: Hashable, Sendable {
    package var path: String
    package var isUpload: Bool
    package var doneByteCount: Int
    package var byteCount: Int
}

package struct SyncConflict: Hashable, Sendable {
    package var copy: String
    package var original: String
}

/// What the engine has done since it started.
package struct SyncTotals: Hashable, Sendable {
    package var counts: [SyncChange.Action: Int] = [:]
    package var uploadedByteCount = 0
    package var downloadedByteCount = 0
    package var hashedFileCount = 0
}

/// A request of the user. Its effect is durable when `SyncEngine.perform` returns.
package enum SyncCommand: Hashable, Sendable {
    case pause, resume
    /// Ends a stop by deleting the files on the server too. If no deletion is waiting, it uploads
    /// the items that are held on this device.
    case confirm
    /// Ends a stop by downloading the missing files again.
    case rejoin
    /// Uploads the held items at and below a path.
    case upload(path: String)
    /// Discards the local changes at and below a path.
    case revert(path: String)
    case exclude(path: String)
    case include(path: String)
    case resolveConflict(copy: String, keepsCopy: Bool)
}

package struct SyncSettings: Sendable {
    package var device: SyncDevice
    package var mergesText = true
    /// Hashes small downloads while the engine's lane writes others.
    package var hashingLane: (any Lane)?
    /// Whether the remote folder is in another drive than the user's.
    package var isShare = false
    /// A changed file is uploaded after this time without events, and after `uploadDelayMax` at
    /// the latest.
    package var uploadDelay = Duration.milliseconds(100)
    package var uploadDelayMax = Duration.seconds(5)
    /// After this many uploads of one file in a row, both delays grow.
    package var promptUploadCount = 8
    /// A file that stays open for writing is uploaded after it has rested for this time.
    package var openFileDelay = Duration.seconds(60)
    /// How long a deletion waits for a replacement, as when an editor saves.
    package var deletionDelay = Duration.seconds(1)
    package var fullScanInterval = Duration.seconds(3600)
    package var longPollTime = Duration.seconds(60)
    /// Deleting at least this many files is a stop, if they are more than half of all files.
    package var massDeletionCountMin = 50
    package var massDeletionWindow = Duration.seconds(600)
    /// After the engine has placed or moved a file of this size, it relies on size and modification
    /// time to notice a write in the same moment. Smaller files are read again, and so is every file
    /// before it is removed.
    package var trustedByteCountMin = 16 << 20
    /// The simulator lowers this limit.
    package var batchCountMax = SyncLimits.batchCountMax
    /// Content up to the smallest chunk size travels in commits. The simulator lowers the sizes.
    package var chunkSizes = ChunkSizes.standard
    /// Is called on the engine's lane for each completed change.
    package var onChange: (@Sendable (SyncChange) -> Void)?

    package init(device: SyncDevice) { self.device = device }
}
