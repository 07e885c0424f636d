internal import Caches
internal import Drive
internal import Identity
internal import Schema
internal import Synchronization

/// The sizes of folders that a gateway has added up. A size is valid for as long as its folder has
/// the same tag, so the cache is never out of date. Thread-safe.
final class FolderSizeCache: Sendable {
    struct Key: Hashable {
        let drive: DriveID
        /// Accounts may see different items in the same folder.
        let account: AccountID
        let item: UInt64
        let change: UInt64
        let stamp: UInt64
    }

    enum Size {
        case known(UInt64)
        /// The folder, or one below it, has too many children to add them up.
        case tooLarge
    }

    private let sizes = Mutex(BoundedCache<Key, Size>(sizeMax: 32_000))

    func size(_ key: Key) -> Size? { sizes.withLock { $0.value(key) } }

    func put(_ size: Size, _ key: Key) { sizes.withLock { $0.put(size, key) } }
}

/// Finds the sizes of folders for one request, within a budget. Drives don't store them, because each
/// save would have to write all folders above its file.
///
/// The sizes of subfolders are cached, so a later request gets further than this one, and a change
/// costs only the folders above it.
struct FolderSizer {
    private let files: Files
    private let caller: Caller
    /// The number of entries that may still be read. Each query counts as several.
    private var budget: Int

    private static let queryCost = 20

    init(_ files: Files, _ caller: Caller) {
        self.files = files
        self.caller = caller
        budget = files.settings.tree.summedEntryCountMax
    }

    /// Returns nil unless every entry has a size.
    static func sum(of entries: [TreeEntry]) -> UInt64? {
        var total: UInt64 = 0
        for entry in entries {
            guard let byteCount = entry.byteCount else { return nil }
            total = min(total + byteCount, Limits.driveByteCountMax)
        }
        return total
    }

    mutating func addSizes(to entries: inout [TreeEntry]) async {
        for index in entries.indices where entries[index].byteCount == nil {
            entries[index].byteCount = await byteCount(of: entries[index])
        }
    }

    mutating func byteCount(of folder: TreeEntry) async -> UInt64? {
        guard folder.place != .sharedWithMe,
            case .known(let byteCount) = await size(of: folder)
        else { return nil }
        return byteCount
    }

    /// Returns nil if the budget has run out.
    private mutating func size(of folder: TreeEntry) async -> FolderSizeCache.Size? {
        guard folder.item.childCount > 0 else { return .known(0) }
        guard folder.item.childCount <= files.settings.tree.summedEntryCountMax else {
            return .tooLarge
        }
        let tag = folder.tag.stored
        let key = FolderSizeCache.Key(
            drive: folder.item.id.drive, account: caller.account, item: tag.item,
            change: tag.version, stamp: tag.saved)
        if let known = files.folderSizes.size(key) { return known }
        guard budget > 0 else { return nil }
        do {
            guard let size = try await addUp(folder.item.id) else { return nil }
            files.folderSizes.put(size, key)
            return size
        } catch {
            // A size is optional, so the request goes on without it.
            budget = 0
            return nil
        }
    }

    private mutating func addUp(_ folder: ItemID) async throws -> FolderSizeCache.Size? {
        var question = files.browsing(folder.reference, wantsChildren: true)
        var (total, subfolders) = (0 as UInt64, [] as [TreeEntry])
        for _ in 0...files.settings.tree.summedEntryCountMax / Int(question.countMax) + 1 {
            let page = try await files.browse(question, in: folder.drive, caller)
            budget -= Self.queryCost + page.children.count
            for child in page.children {
                total = min(total + (child.info.entry.byteCount ?? 0), Limits.driveByteCountMax)
                if child.info.entry.folder?.childCount ?? 0 > 0 {
                    subfolders.append(TreeEntry(child, in: folder.drive, at: .own))
                }
            }
            question.position = page.position
            if page.position == nil { break }
        }
        guard question.position == nil else { return .tooLarge }
        for subfolder in subfolders {
            let size = await size(of: subfolder)
            guard case .known(let byteCount) = size else { return size }
            total = min(total + byteCount, Limits.driveByteCountMax)
        }
        return .known(total)
    }
}
