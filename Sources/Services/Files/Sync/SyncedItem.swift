package import Crypto
internal import Identity
internal import Schema
package import World

/// A file, folder or symbolic link, with the properties that a sync client keeps.
package struct SyncedItem: Hashable, Sendable {
    package enum Kind: Sendable { case file, folder, symlink }

    package let id: ItemID
    package let parent: ItemID
    package let name: String
    package let kind: Kind
    /// Grows whenever the item itself changes. A folder's revision doesn't depend on its children.
    package let revision: UInt64
    package let modified: WallTime
    /// The permission bits. If no client has stated them, files have 0644 and folders 0755.
    package let mode: UInt32
    /// The number of the current version. Zero for a folder, and for a file that was never saved.
    package let version: UInt64
    /// When the cluster saved the current version. Zero without a version.
    package let saved: WallTime
    package let byteCount: UInt64
    /// The SHA-256 of the bytes if there is at most one chunk, and otherwise of the chunks' hashes.
    /// Nil for a folder.
    package let digest: Digest?
    package let isWritable: Bool
    /// Whether any item of the drive has ever been hidden from a user.
    package let driveHides: Bool

    init(_ info: SyncedItemInfo, in drive: DriveID, digest: Digest?) {
        id = ItemID(drive: drive, number: info.item)
        parent = ItemID(drive: drive, number: info.parent)
        name = info.name
        kind = info.kind == .folder ? .folder : info.isSymlink == true ? .symlink : .file
        revision = info.revision
        modified = WallTime(stored: info.modified)
        mode = kind == .symlink ? 0o777 : info.mode ?? (kind == .folder ? 0o755 : 0o644)
        version = info.version ?? 0
        saved = WallTime(stored: info.saved ?? 0)
        byteCount = info.byteCount ?? 0
        self.digest = digest
        isWritable = info.isWritable
        driveHides = info.hasHadDenial == true
    }
}

/// A file in the trash. A device that has the same file can recognize it, without learning any name.
package struct DeletedFile: Sendable {
    package let byteCount: UInt64
    /// Hashes of the name and size: with the modification time, and for the drive's owner with the
    /// digest. Other users could use the digest to guess the content of a short file.
    package let fingerprints: [Digest]

    init(_ info: SyncedItemInfo, isOwn: Bool) {
        let size = info.byteCount ?? 0
        var details = ["\(WallTime(stored: info.modified).nanosecondsSince1970)"]
        if isOwn, size > 0, let digest = info.digest {
            details.append(Digest(bytes: digest.bytes).hex)
        }
        byteCount = size
        fingerprints = details.map {
            let text = Array("\(info.name)/\(size)/\($0)".utf8)
            return unsafe SHA256.digest(of: text.span.bytes)
        }
    }
}

/// The pages of chunk lists that one request may still read to compute digests.
struct DigestBudget {
    fileprivate var pageCount: Int

    init(_ settings: Files.Settings) { pageCount = settings.hashedPageCountMax }
}

extension Files {
    /// Converts a shard's items, and computes the digests that the shard has left out.
    func syncedItems(_ infos: [SyncedItemInfo], in drive: DriveID, _ caller: Caller) async throws
        -> [SyncedItem]
    {
        var items: [SyncedItem] = []
        items.reserveCapacity(infos.count)
        var budget = DigestBudget(settings)
        for info in infos { items.append(try await syncedItem(info, in: drive, &budget, caller)) }
        return items
    }

    func syncedItem(
        _ info: SyncedItemInfo, in drive: DriveID, _ budget: inout DigestBudget, _ caller: Caller
    ) async throws -> SyncedItem {
        guard info.kind == .file else { return SyncedItem(info, in: drive, digest: nil) }
        let file = ItemID(drive: drive, number: info.item)
        let digest = try await digest(info.digest, of: file, info.version ?? 0, &budget, caller)
        return SyncedItem(info, in: drive, digest: digest)
    }

    /// Returns the digest of a version, from its chunk list unless it is `known`.
    func digest(
        _ known: FixedBytes<32>?, of file: ItemID, _ version: UInt64, _ budget: inout DigestBudget,
        _ caller: Caller
    ) async throws -> Digest {
        if let known { return Digest(bytes: known.bytes) }
        var hasher = SHA256()
        var caller = caller
        var (offset, byteCount) = (0 as UInt64, version == 0 ? 0 : UInt64.max)
        while offset < byteCount {
            try Task.checkCancellation()
            guard budget.pageCount > 0 else { throw ServiceError.digestsTooLarge }
            budget.pageCount -= 1
            let page: ManifestAnswer
            do { page = try await manifestPage(of: file, version, at: offset, caller) } catch let
                error as DriveError where [.noItem, .noVersion, .forbidden].contains(error.code)
            {
                throw ServiceError.changedWhileListed
            } catch let error as DriveError where error.isFromScan {
                // A blocked file is listed like any other, and only its digest leaves the gateway.
                caller.actor.ignoresScan = true
                continue
            }
            if let data = page.data { return unsafe SHA256.digest(of: data.span.bytes) }
            let chunks = page.fileChunks
            if let only = chunks.first, only.byteCount == page.byteCount { return only.hash }
            for chunk in chunks { chunk.hash.withBytes { hasher.update($0) } }
            (offset, byteCount) = (chunks.last?.end ?? .max, page.byteCount)
        }
        return hasher.finish()
    }
}

extension ServiceError {
    static let changedWhileListed = ServiceError(
        .unavailable, "changed", "a file has changed while it was listed; try again")
    static let digestsTooLarge = ServiceError(
        .tooLarge, "page_too_large", "these files are too large for one page; use a smaller limit")
}
