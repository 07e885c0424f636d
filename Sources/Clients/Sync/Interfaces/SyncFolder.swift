package import Reconcile
package import World

/// The local folder, at the level of system calls. Linux, the simulator and `cairn mount` implement
/// it.
///
/// 1. No call follows a symbolic link, enters another mount or leaves the folder.
/// 2. Users may change the folder between any two calls.
/// 3. A change survives a power cut only after `sync` or `syncAll`.
///
/// Calls block, and come from the engine's lane.
package protocol SyncFolder: AnyObject, Sendable {
    /// The status of an item, or nil if nothing has this path. The status of `.top` is that of the
    /// folder that has the path now, so it reveals an unmounted or replaced folder.
    func status(of path: FolderPath) throws(FolderError) -> LocalStatus?
    /// All entries of a folder, in any order. The result is complete, or the call fails.
    func list(_ path: FolderPath) throws(FolderError) -> FolderListing
    /// Opens a regular file for reading. It fails with `.wrongKind` for anything else.
    func open(_ path: FolderPath) throws(FolderError) -> any FolderFile
    func readLink(_ path: FolderPath) throws(FolderError) -> [UInt8]
    /// Whether any program has the file open for writing. False if the file system can't tell.
    func hasWriter(_ path: FolderPath) throws(FolderError) -> Bool
    /// The same for a file that `open` has returned for this path.
    func hasWriter(_ file: any FolderFile, at path: FolderPath) throws(FolderError) -> Bool
    /// False if `hasWriter` can't tell, as for another user's file or on a network file system.
    func canDetectWriters(of path: FolderPath) -> Bool

    /// Opens a file for reading and writing, and creates it with mode 0o600 if it is missing.
    func openForWriting(_ path: FolderPath) throws(FolderError) -> any FolderFile
    func createFolder(_ path: FolderPath, mode: UInt16) throws(FolderError)
    func createLink(_ path: FolderPath, to target: [UInt8]) throws(FolderError)
    /// Fails with `.notFound` if the path no longer leads to `identity`.
    func setAttributes(
        of path: FolderPath, _ identity: FileIdentity, mode: UInt16?, modified: WallTime?
    ) throws(FolderError)
    /// Never replaces anything: it fails with `.exists` instead.
    func rename(_ path: FolderPath, to target: FolderPath) throws(FolderError)
    /// Swaps two items atomically. Some file systems fail with `.unsupported`.
    func exchange(_ first: FolderPath, _ second: FolderPath) throws(FolderError)
    func removeFile(_ path: FolderPath) throws(FolderError)
    /// Fails with `.notEmpty` unless the folder is empty.
    func removeFolder(_ path: FolderPath) throws(FolderError)

    /// Makes a file's content, or a folder's entries, durable.
    func sync(_ path: FolderPath) throws(FolderError)
    /// Makes every change to the file system durable.
    func syncAll() throws(FolderError)
    /// Whether `syncAll` fails after a failed write, so that it can replace many calls of `sync`.
    var hasReliableSyncAll: Bool { get }
    /// The bytes that downloads may take, which leave a floor free. Nil if that is unknown.
    func spareByteCount() -> Int?

    /// Reports changes among a folder's entries from now on, even after the folder has moved.
    /// Watching a folder twice has no effect. Past the system's limit it fails with
    /// `.tooManyWatches`.
    func watch(_ path: FolderPath) throws(FolderError)
    /// Sets the function that is called, on any thread, when `takeEvents` has something new.
    func onEvents(_ handler: @escaping @Sendable () -> Void)
    func takeEvents() -> FolderEvents
}

extension SyncFolder {
    package func hasWriter(_: any FolderFile, at path: FolderPath) throws(FolderError) -> Bool {
        try hasWriter(path)
    }
}

/// A folder that fetches content when it is read. The engine gives it placeholders instead of
/// downloads.
package protocol OnDemandFolder: SyncFolder {
    /// Creates a file that has the content of a version on the server.
    func createPlaceholder(_ path: FolderPath, for source: ServerItem) throws(FolderError)
    /// The content of a file that wasn't written since `createPlaceholder` or `markSynced`. The
    /// scanner uses it instead of reading the file.
    func knownContent(of identity: FileIdentity) -> SyncItem.Content?
    /// Reports that the server has the content that the file had at `changeTime`. If the file is
    /// unchanged since, the folder may evict its bytes.
    func markSynced(_ identity: FileIdentity, changeTime: WallTime, as source: ServerItem)
    /// The version that a placeholder stands for. Nil if the file was written, or if the folder has
    /// all its bytes.
    func source(of identity: FileIdentity) -> (id: SyncID, version: UInt64)?
    /// Tells whether the server accepts changes to an item, so that the folder can refuse those of
    /// users. An item is writable until this call or `createPlaceholder` says otherwise.
    func setWritable(_ isWritable: Bool, for identity: FileIdentity)

    /// The folders that users wait to see. Nil unless the folder is being filled for the first time.
    var awaitedFolders: [FileIdentity]? { get }
    /// Lets users see a folder, or with nil all folders from now on.
    func markFilled(_ identity: FileIdentity?)
    /// Tells why folders can't be filled now, or with nil that they can.
    func setFillingProblem(_ problem: String?)

    /// Starts to fetch the files whose content comes from one of these remote items, wherever the
    /// files are now. Nil stands for all items.
    func beginRescues(from ids: [SyncID]?, unless isSafe: (SyncID, _ version: UInt64) -> Bool)
    /// Makes the files whose content has arrived durable, and independent of the server.
    func finishRescues() throws(FolderError)
    /// The rescues that aren't finished.
    var rescues: [Rescue] { get }
}

/// A file of an on-demand folder that is being fetched, because the server won't keep its content.
package struct Rescue: Sendable {
    package var path: String
    package var source: SyncID
    /// Why the last download failed.
    package var failure: String?
    /// Whether the server no longer has the content.
    package var isLost: Bool

    package init(path: String, source: SyncID, failure: String?, isLost: Bool) {
        (self.path, self.source, self.failure, self.isLost) = (path, source, failure, isLost)
    }
}

extension OnDemandFolder {
    /// The folder serves every open file itself.
    package func canDetectWriters(of path: FolderPath) -> Bool { true }

    /// Placeholders take no space.
    package func spareByteCount() -> Int? { nil }
}

/// An open file. It is closed when it is released.
package protocol FolderFile: AnyObject {
    func status() throws(FolderError) -> LocalStatus
    /// Returns fewer bytes only at the end of the file.
    func read(at offset: Int, count: Int) throws(FolderError) -> [UInt8]
    func write(_ bytes: [UInt8], at offset: Int) throws(FolderError)
    func truncate(to byteCount: Int) throws(FolderError)
}

/// A path below the synced folder. Names are bytes, because local names needn't be UTF-8.
package struct FolderPath: Hashable, Sendable, CustomStringConvertible {
    /// The names, separated by slashes.
    package private(set) var bytes: [UInt8] = []

    package static let top = FolderPath()

    /// Whether `name` is a single name, which can't lead out of its folder.
    package static func isValid(name: some Collection<UInt8>) -> Bool {
        !name.contains { $0 == UInt8(ascii: "/") || $0 == 0 }
            && (name.count > 2 || !name.allSatisfy { $0 == UInt8(ascii: ".") })
    }

    package func appending(_ name: some Collection<UInt8>) -> FolderPath {
        precondition(Self.isValid(name: name), "names from the server are checked on arrival")
        var path = self
        if !bytes.isEmpty { path.bytes.append(UInt8(ascii: "/")) }
        path.bytes += name
        return path
    }

    package func appending(_ name: String) -> FolderPath { appending(name.utf8) }

    package var names: [ArraySlice<UInt8>] { bytes.split(separator: UInt8(ascii: "/")) }

    /// The last name. It is empty for `.top`.
    package var name: ArraySlice<UInt8> {
        bytes[(bytes.lastIndex(of: UInt8(ascii: "/")).map { $0 + 1 } ?? 0)...]
    }

    package var parent: FolderPath {
        FolderPath(bytes: Array(bytes[..<(bytes.lastIndex(of: UInt8(ascii: "/")) ?? 0)]))
    }

    package var description: String { String(decoding: bytes, as: UTF8.self) }
}

package struct LocalStatus: Hashable, Sendable {
    /// Nil for FIFOs, sockets, devices and other mounts, which don't sync.
    package var kind: SyncItem.Kind?
    package var identity: FileIdentity
    package var byteCount: Int
    /// The permission bits, as `SyncItem.Kind.syncedMode` presents them.
    package var mode: UInt16
    package var modified: WallTime
    package var changeTime: WallTime
    /// Whether another mount hides the item that has this name.
    package var isMountPoint = false

    package init(
        kind: SyncItem.Kind?, identity: FileIdentity, byteCount: Int, mode: UInt16,
        modified: WallTime, changeTime: WallTime
    ) {
        self.kind = kind
        self.identity = identity
        self.byteCount = byteCount
        self.mode = kind?.syncedMode(mode) ?? mode
        self.modified = modified
        self.changeTime = changeTime
    }
}

package struct FolderListing: Sendable {
    package typealias Entry = (name: [UInt8], status: Result<LocalStatus, FolderError>)

    /// The folder that was listed, which may not be the one that the caller expected at the path.
    package var identity: FileIdentity
    package var entries: [Entry]

    package init(identity: FileIdentity, entries: [Entry]) {
        self.identity = identity
        self.entries = entries
    }
}

/// Hints about where to look. Changes through `mmap` cause none.
package struct FolderEvents: Sendable {
    /// The watched folders, and the names in them that have changed.
    package var changes: [(folder: FileIdentity, name: [UInt8])] = []
    /// Whether events were lost.
    package var hasOverflowed = false

    package init() {}
}

package struct FolderError: Error, Hashable, Sendable, CustomStringConvertible {
    package enum Kind: Sendable {
        case notFound, exists, notEmpty
        /// The path leads to or through an item of another kind, such as a symbolic link.
        case wrongKind
        case denied, noSpace
        /// The file system can't store this name or path.
        case badName
        case unsupported, tooManyWatches, other
    }

    package var kind: Kind
    /// The system's message, such as "Permission denied".
    package var description: String

    package init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }
}
