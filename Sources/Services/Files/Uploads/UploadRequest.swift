package import Crypto
internal import Drive
package import Identity
internal import Schema
internal import Storage
package import World

/// The target, metadata and conditions of an upload.
package struct UploadRequest: Sendable {
    package enum Target: Sendable {
        /// A name in a folder. If a file has that name, it gets a new version.
        case name(String, in: ItemID)
        /// A new version of this file.
        case file(ItemID)
        /// A path below a folder. Its last name is the file's, and its folders must exist.
        case path([String], in: ItemID)
        /// An S3 object. The save creates the folders below the bucket that are missing.
        case object(ObjectKey, in: DriveID)

        /// The target file itself, or the folder that the name or path is relative to.
        var item: ItemID {
            switch self {
            case .name(_, let folder), .path(_, let folder): folder
            case .file(let item): item
            case .object(_, let drive): .root(of: drive)
            }
        }

        /// The file's folder if the target has a `name`, and otherwise the file.
        var reference: ItemReference {
            switch self {
            case .path(let names, let folder) where names.count > 1:
                ItemReference(number: folder.number, path: names.dropLast().joined(separator: "/"))
            case .object(let key, _): ItemReference(number: item.number, path: key.folderPath)
            default: item.reference
            }
        }

        var name: String? {
            switch self {
            case .name(let name, _): name
            case .file: nil
            case .path(let names, _): names.last
            case .object(let key, _): key.name
            }
        }

        var isObject: Bool {
            if case .object = self { true } else { false }
        }
    }

    package var target: Target
    /// The file's size, or nil if the client doesn't know it.
    package var byteCount: Int?
    package var modified: WallTime?
    package var mediaType: String?
    /// POSIX permission bits.
    package var mode: UInt32?
    package var description: String?
    package var tags: [String] = []
    package var properties: [ItemProperty] = []
    /// The SHA-256 of the whole file, as the client declared it.
    package var checksum: Digest?
    /// Whether the version gets these hashes. They cost CPU time, so only some protocols ask.
    package var computesMD5 = false
    package var computesSHA1 = false
    /// The hashes that the client has declared. They are computed, verified and stored.
    package var declaredHashes = ContentHashes()
    /// The headers that are returned with the version's content.
    package var headers: [ContentHeader] = []
    /// The shard checks this precondition before the first byte is read, and again when it saves
    /// the file.
    package var precondition = Precondition()
    /// If the precondition fails for an existing file, the bytes become a conflicted copy of it.
    package var copiesOnConflict = false
    /// The conditions that a resumable upload stated when it began.
    var earlierConditions: [FileCondition] = []
    var office: OfficeSave?

    package init(_ target: Target) { self.target = target }

    var drive: DriveID { target.item.drive }

    /// Refuses a type that the caller may not store, and a name that is too long even for a
    /// command. The shard checks all other names.
    func check(for caller: Caller) throws {
        try MediaType.check(mediaType, from: caller)
        try ContentHeader.check(headers)
        if case .object(let key, _) = target { try key.checkMayPut() }
        guard let length = target.name?.utf8.count, length > 1 << 10 else { return }
        throw DriveError(
            code: .nameTooLong, value: UInt64(length), limit: UInt64(Limits.nameByteCountMax))
    }

    /// The command that begins an upload of this file.
    var beginning: BeginUpload {
        let draft = FileDraft(
            name: target.name, modified: modified?.stored, type: mediaType,
            checksum: checksum?.fixed, conditions: precondition.conditions,
            copiesOnConflict: copiesOnConflict ? true : nil, mode: mode)
        return BeginUpload(
            byteCount: byteCount.map { UInt64($0) }, item: target.reference,
            isObject: target.isObject ? true : nil, draft: draft)
    }

    /// Adds the content's checksum and a form's fields to the request's digest. They are known only
    /// after the body has been streamed.
    func completing(_ key: IdempotencyKey?, with checksum: Digest) -> IdempotencyKey? {
        guard let key else { return nil }
        let content = Content(checksum: checksum.fixed, source: .small(SmallContent(data: [])))
        let details = SetDetails(item: ItemReference(), description: description, tags: tags)
        // Ignore encoding failures: a field that exceeds its limit can't be encoded, and its
        // command is refused later anyway.
        return key.including(
            ((try? write(content).encoded()) ?? []) + ((try? details.encoded()) ?? []))
    }

    func write(_ content: Content) -> DriveOperation {
        var content = content
        if !headers.isEmpty { content.headers = headers.map(\.stored) }
        let write = WriteFile(
            item: target.reference, isObject: target.isObject ? true : nil, name: target.name,
            content: content,
            modified: modified?.stored, type: MediaType.specific(mediaType),
            defaultType: target.name.flatMap(MediaType.of),
            conditions: earlierConditions + precondition.conditions,
            copiesOnConflict: copiesOnConflict ? true : nil, mode: mode, office: office)
        return DriveOperation(action: .write(write))
    }
}

/// The result of a save.
package struct SavedFile: Sendable {
    /// The file as the save left it. Protocols show nothing else. It is nil for an upload-only link,
    /// because even the file's name would reveal whether that name was taken.
    package let item: Item?
    /// The saved file's id and version, for internal checks. They are set even if the caller may
    /// not see the file.
    package let id: ItemID
    package let version: UInt64
    let isConflict: Bool

    init(folder: Item) { (item, id, version, isConflict) = (folder, folder.id, 0, false) }

    init(_ results: [DriveResult], in drive: DriveID, for caller: Caller) throws {
        guard let result = results.first(where: { $0.written != nil }), let file = result.written,
            let number = result.item, let name = result.name
        else { throw ServiceError.unexpectedAnswer }
        id = ItemID(drive: drive, number: number)
        (version, isConflict) = (result.version ?? 0, result.isConflict == true)
        guard caller.link?.isUploadOnly != true else {
            item = nil
            return
        }
        var entry = EntryRow(
            item: number, kind: .file, created: file.created, modified: file.modified,
            user: caller.account.rawValue, revision: result.revision ?? 0,
            byteCount: file.byteCount, version: result.version, type: file.type,
            checksum: file.checksum, hashes: file.hashes, saved: file.saved, mode: file.mode,
            digest: file.digest)
        entry.scan = file.scan
        // Batch uploads don't ask the shard for each saved item's metadata, so that the answer
        // stays small.
        var saved =
            results.last.flatMap { Item($0, in: drive) }
            ?? Item(ItemInfo(parent: file.parent, name: name, entry: entry), in: drive)
        saved.isConflict = result.isConflict == true
        item = saved
    }
}

/// Identifies an upload in progress. Its text has the same form as an item's id.
package struct UploadID: Hashable, Sendable, CustomStringConvertible {
    package let drive: DriveID
    let number: UInt64

    init(drive: DriveID, number: UInt64) {
        self.drive = drive
        self.number = number
    }

    package init?(_ text: String) {
        guard let id = ItemID(text) else { return nil }
        self.init(drive: id.drive, number: id.number)
    }

    package var description: String { "\(drive)-\(number)" }
}
