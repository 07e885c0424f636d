package import Crypto
internal import Drive
package import Identity
internal import Schema
internal import Storage
package import World

/// One change of a commit. It is refused if its item isn't at the expected revision, if its name is
/// taken, or if its item or parent is outside the synced folder.
package struct ConditionalChange: Sendable {
    package enum Action: Sendable {
        /// Creates an item. If `restoring` is a file that was deleted in the synced folder, that
        /// file returns with its id, versions and shares. The change is refused if `restoring` exists
        /// and the caller has lost access to it.
        case create(State, source: Source?, restoring: ItemID?)
        /// Sets place, mode and modification time. With a source, it also saves a new version.
        case update(ItemID, revision: UInt64, to: State, source: Source?)
        /// Moves an item to the trash. A folder is refused if something in it was created, changed
        /// or moved there since the commit's cursor.
        case trash(ItemID, revision: UInt64)
    }

    package struct State: Sendable {
        let kind: SyncedItem.Kind
        let parent: ItemID
        let name: String
        let mode: UInt32
        let modified: WallTime

        package init(
            kind: SyncedItem.Kind, parent: ItemID, name: String, mode: UInt32, modified: WallTime
        ) {
            self.kind = kind
            self.parent = parent
            self.name = name
            self.mode = mode
            self.modified = modified
        }
    }

    package enum Source: Sendable {
        /// The content itself. The change is refused if it doesn't match a given checksum.
        case bytes(ArraySlice<UInt8>, checksum: Digest?)
        case upload(UploadID)
        /// A version of any file in the synced folder. It must have the digest, if one is given.
        case version(of: ItemID, UInt64, digest: Digest? = nil)
    }

    let action: Action
    /// If set, this change and the one before it are both applied, or neither is. Revisions then
    /// refer to the state before the first of the joined changes.
    let isJoined: Bool

    package init(_ action: Action, isJoined: Bool = false) {
        self.action = action
        self.isJoined = isJoined
    }
}

/// The item as a change has left it, or the reason for its refusal. A trashed item is nil.
package typealias CommitOutcome = Result<SyncedItem?, ServiceError>

extension ConditionalChange {
    /// Normalization shortens a name to a third at most, so a longer one can never be valid.
    private static let rawNameByteCountMax = 3 * Limits.nameByteCountMax

    var source: Source? {
        switch action {
        case .create(_, let source, _), .update(_, _, _, let source): source
        case .trash: nil
        }
    }

    var bytes: ArraySlice<UInt8>? {
        if case .bytes(let bytes, _) = source { bytes } else { nil }
    }

    /// The change as a shard takes it. Content that travels with the commit has only its checksum.
    func command(in drive: DriveID) -> CommitChange {
        // No item or upload has the number 0, so the shard refuses those of other drives.
        func number(_ id: ItemID) -> UInt64 { id.drive == drive ? id.number : 0 }
        var change = CommitChange(action: .trash, isJoined: isJoined ? true : nil)
        var target: State?
        switch action {
        case .create(let state, _, let restoring):
            (change.action, change.item, target) = (.create, restoring.map(number), state)
        case .update(let id, let revision, let state, _):
            (change.action, change.item, target) = (.update, number(id), state)
            change.revision = revision
        case .trash(let id, let revision): (change.item, change.revision) = (number(id), revision)
        }
        if let length = target?.name.utf8.count, length > Self.rawNameByteCountMax {
            change.refused = DriveError(
                code: .nameTooLong, value: UInt64(length), limit: UInt64(Limits.nameByteCountMax))
            return change
        }
        change.state = target.map {
            CommitState(
                parent: number($0.parent), name: $0.name,
                kind: $0.kind == .folder ? .folder : .file,
                isSymbolicLink: $0.kind == .symlink ? true : nil,
                defaultType: MediaType.of($0.name), mode: $0.mode, modified: $0.modified.stored)
        }
        switch source {
        case .bytes(let bytes, let declared):
            let checksum = unsafe SHA256.digest(of: bytes.span.bytes)
            change.content = Content(
                checksum: checksum.fixed, source: .small(SmallContent(data: [])))
            if checksum != declared ?? checksum {
                change.refuse(DriveError(code: .checksumMismatch))
            }
        case .upload(let id):
            let upload = UploadReference(number: id.drive == drive ? id.number : 0)
            change.content = Content(source: .upload(upload))
        case .version(let id, let version, let digest):
            change.sourceDigest = digest?.fixed
            change.version = VersionReference(item: number(id), version: version)
        case nil: break
        }
        return change
    }
}

extension CommitChange {
    mutating func refuse(_ reason: DriveError) { (refused, content) = (reason, nil) }
}
