internal import Names
package import Schema

extension DriveErrorCode {
    /// The stable name of the error, for programs.
    package var name: String {
        switch self {
        case .malformed: "malformed"
        case .noDrive: "no_drive"
        case .driveExists: "drive_exists"
        case .noItem: "no_item"
        case .noReference: "no_reference"
        case .leaseLost: "lease_lost"
        case .tooManyJobs: "too_many_jobs"
        case .noBucket: "no_bucket"
        case .bucketNotEmpty: "bucket_not_empty"
        case .notAFolder: "not_a_folder"
        case .notAFile: "not_a_file"
        case .nameEmpty: "name_empty"
        case .nameTooLong: "name_too_long"
        case .nameReserved: "name_reserved"
        case .nameSlash: "name_slash"
        case .nameTooNew: "name_too_new"
        case .nameTaken: "name_taken"
        case .cycle: "cycle"
        case .parentMissing: "parent_missing"
        case .sameItem: "same_item"
        case .tooDeep: "too_deep"
        case .folderFull: "folder_full"
        case .driveFull: "drive_full"
        case .changed: "changed"
        case .root: "root"
        case .copyTooLarge: "copy_too_large"
        case .detailsTooLarge: "details_too_large"
        case .transactionTooLarge: "transaction_too_large"
        case .readLimit: "read_limit"
        case .forbidden: "forbidden"
        case .cursorInvalid: "cursor_invalid"
        case .resync: "resync"
        case .rewound: "rewound"
        case .folderGone: "folder_gone"
        case .quotaExceeded: "quota_exceeded"
        case .noUpload: "no_upload"
        case .linkByteLimit: "link_byte_limit"
        case .linkFileLimit: "link_file_limit"
        case .tooManyAbandoned: "too_many_abandoned_uploads"
        case .uploadPage: "upload_page"
        case .tooManyParts: "too_many_parts"
        case .partsChanged: "parts_changed"
        case .noPart: "no_part"
        case .headersTooLarge: "headers_too_large"
        case .uploadTooLong: "upload_too_long"
        case .tooManyUploads: "too_many_uploads"
        case .chunksMalformed: "chunks_malformed"
        case .noVersion: "no_version"
        case .versionCurrent: "version_current"
        case .tooManyKept: "too_many_kept"
        case .onHold: "on_hold"
        case .noRewind: "no_rewind"
        case .rewindTooFar: "rewind_too_far"
        case .rewindInFuture: "rewind_in_future"
        case .tooManyRewinds: "too_many_rewinds"
        case .historyFull: "history_full"
        case .notInTrash: "not_in_trash"
        case .fileTooLarge: "file_too_large"
        case .principalMalformed: "principal_malformed"
        case .tooManyGrants: "too_many_grants"
        case .tooManyLinks: "too_many_links"
        case .noGrant: "no_grant"
        case .noLink: "no_link"
        case .roleTooHigh: "role_too_high"
        case .policy: "policy"
        case .linkExhausted: "link_exhausted"
        case .locked: "locked"
        case .noLock: "no_lock"
        case .tooManyLocks: "too_many_locks"
        case .noComment: "no_comment"
        case .infected: "infected"
        case .scanPending: "scan_pending"
        case .notInfected: "not_infected"
        case .revisionGone: "revision_gone"
        case .editsPaused: "edits_paused"
        case .editInvalid: "edit_invalid"
        case .editTooLarge: "edit_too_large"
        case .textTooLong: "text_too_long"
        case .tooManyEditors: "too_many_editors"
        case .tooManyDevices: "too_many_devices"
        case .noDevice: "no_device"
        case .searchEmpty: "search_empty"
        case .expiryTooLate: "expiry_too_late"
        case .expiryInPast: "expiry_in_past"
        case .requestReused: "idempotency_key_reused"
        case .answerTooLarge: "answer_too_large"
        case .commitClosed: "commit_closed"
        case .changedBelow: "changed_below"
        case .checksumMismatch: "checksum_mismatch"
        case .storageFull: "storage_full"
        case .storageUnavailable: "storage_unavailable"
        case .accessKept: "access_kept"
        case .lastManager: "last_manager"
        case .managerInvalid: "manager_invalid"
        case .tooManyManagers: "too_many_managers"
        case .tooManyBlocked: "too_many_blocked"
        case .confirmationRequired: "confirmation_required"
        case .outboxFull: "outbox_full"
        case .deliveryGap: "delivery_gap"
        case .slotFrozen: "slot_frozen"
        case .slotMoved: "slot_moved"
        case .slotElsewhere: "slot_elsewhere"
        case .tooManyComments: "too_many_comments"
        case .checkTooOld: "check_too_old"
        case .chunksMissing: "chunks_missing"
        }
    }
}

extension DriveError: CustomStringConvertible {
    /// Formats a byte count for display, such as `14.2 MB`.
    private func size(_ byteCount: UInt64?) -> String {
        guard let byteCount, byteCount >= 1_000 else { return "\(byteCount ?? 0) bytes" }
        var (tenths, unit) = (byteCount / 100, "kB")
        for next in ["MB", "GB", "TB", "PB"] where tenths >= 10_000 {
            (tenths, unit) = (tenths / 1_000, next)
        }
        return "\(tenths / 10).\(tenths % 10) \(unit)"
    }

    /// The error message: what failed, with which values, and what to do.
    package var description: String {
        let value = value.map { "\($0)" } ?? "?"
        let limit = limit.map { "\($0)" } ?? "?"
        let name = name.map { "'\($0)'" } ?? "the name"
        return switch code {
        case .malformed: "the server doesn't understand this request; check the client's version"
        case .noDrive: "the drive doesn't exist, or you have no access to it; check its ID"
        case .driveExists: "a drive with this ID already exists; use it, or choose another ID"
        case .noItem: "the file or folder doesn't exist, or you have no access to it"
        case .noReference:
            "operation \(value) has created nothing to refer to; refer to an earlier operation"
        case .infected:
            "\(name) contains a virus, and is blocked; delete it, or ask an administrator to "
                + "release it"
        case .scanPending: "\(name) hasn't been scanned for viruses yet; try again in a moment"
        case .policy: policyDescription
        case .onHold: "the drive is on legal hold; an auditor has to release it first"
        case .notInfected:
            "version \(value) of \(name) isn't in the quarantine; see `cairn admin quarantine list`"
        case .revisionGone: "the edits since this revision are no longer known; load the text again"
        case .editsPaused: "the latest edits of the file are being saved; try again in a moment"
        case .editInvalid:
            "the edit doesn't fit the text, or inserts a NUL character; load the text again"
        case .editTooLarge: "an edit may insert 64 KiB, in at most 4,096 steps; send it in parts"
        case .textTooLong:
            "the editor takes at most 1,048,576 characters; download the file to edit it"
        case .tooManyEditors:
            "the file is open in \(limit) editors, which is the limit; try again later"
        case .notAFolder: "the item is a file; choose a folder"
        case .notAFile: "the item is a folder; choose a file"
        case .nameEmpty: "the name is empty; enter one"
        case .nameTooLong: "the name has \(value) bytes, and the limit is \(limit); shorten it"
        case .nameReserved: "\(name) is a reserved name; choose another name"
        case .nameSlash: "\(name) contains a slash or a NUL character; remove it"
        case .nameTooNew:
            "\(name) contains a character that is unassigned, or newer than Unicode "
                + "\(Names.unicodeVersionMax.major); remove it"
        case .nameTaken: "\(name) already exists in this folder; choose another name"
        case .parentMissing: "the destination folder doesn't exist; create it first"
        case .sameItem: "the source and the destination are the same item; choose another name"
        case .cycle: "a folder cannot be moved or copied into itself; choose another destination"
        case .tooDeep:
            "the item would be \(value) levels deep, and the limit is \(limit); use fewer levels"
        case .folderFull: "the folder has reached the limit of \(limit) items; use a subfolder"
        case .driveFull:
            "the drive has reached the limit of \(limit) files and folders; delete some"
        case .changed where self.limit == nil:
            "\(name) was changed, created or removed in the meantime; read it again and retry"
        case .changed:
            "the item is at revision \(value), no longer at \(limit); read it again and retry"
        case .root: "this doesn't work on a whole drive or its trash; choose the items in it"
        case .copyTooLarge:
            "one copy is limited to \(limit) files and folders; copy the content in smaller parts"
        case .detailsTooLarge:
            "the item's tags or properties exceed a limit (\(value) of \(limit)); remove some"
        case .transactionTooLarge:
            "the change affects more than \(limit) rows; split it, or let the drive's owner do it"
        case .readLimit:
            "the request would read more than \(limit) rows; use a smaller `limit`, or change "
                + "fewer items at once"
        case .forbidden where self.value == 1:
            "the folder contains items that you may not change; ask the owner"
        case .forbidden where self.value == 2:
            "it was deleted permanently, and would no longer be hidden from anybody if it came back"
        case .forbidden: "permission denied; ask the owner for access"
        case .cursorInvalid: "the cursor doesn't belong to this list; start again without one"
        case .resync:
            "the changes after \(value) have expired, and the oldest is \(limit); "
                + "list the drive again"
        case .rewound:
            "the cluster was restored to an earlier state after this cursor was issued; "
                + "list the drive again, and start without a cursor"
        case .leaseLost: "the job's lease has ended, or its file has changed"
        case .tooManyJobs: "the drive has too many waiting jobs; see `cairn admin job status`"
        case .folderGone:
            "the synced folder was deleted, or is no longer shared with you; restore it from the "
                + "trash, or ask its owner"
        case .quotaExceeded:
            "quota exceeded: this needs \(size(self.value)), with \(size(self.limit)) free; "
                + (reserved.map {
                    "unfinished uploads have reserved \(size($0)); cancel them (`cairn account upload list`), "
                } ?? "")
                + "empty the trash, delete files or old versions, or ask for a larger quota"
        case .linkByteLimit:
            "the upload needs \(size(self.value)), and this link accepts only \(size(self.limit)) more; "
                + "ask its owner to raise its upload limit"
        case .linkFileLimit:
            "this link has reached its limit of \(limit) files; ask its owner to raise the limit"
        case .tooManyAbandoned where self.limit == nil:
            "the drive's deleted data takes \(size(self.value)), which is over its limit; ask an "
                + "administrator for a larger quota"
        case .tooManyAbandoned:
            "deleted files and unfinished uploads have left \(size(self.value)) to clean up; "
                + "upload again in \(limit) minutes, or ask for a larger quota"
        case .noUpload: "upload \(value) has finished or expired, or isn't yours; start a new one"
        case .tooManyParts: "an upload has at most \(limit) parts; use larger parts"
        case .partsChanged: "the upload's parts changed during its completion; complete it again"
        case .noPart: "the upload has no part \(value); list its parts"
        case .headersTooLarge:
            "a file keeps at most \(Limits.headerCountMax) headers with "
                + "\(Limits.headersByteCountMax) bytes together; send less metadata"
        case .uploadPage: "got page \(value) of chunks, but expected \(limit); send pages in order"
        case .uploadTooLong:
            "the chunks have \(value) bytes, but \(limit) were reserved; "
                + "start an upload of the right size"
        case .tooManyUploads where self.limit == nil:
            "unfinished uploads have declared \(size(self.value)), which is too much for the quota; "
                + "finish some, or cancel them (`cairn account upload list`)"
        case .tooManyUploads: "\(limit) uploads are in progress; wait for some, or cancel them"
        case .chunksMissing: "\(value) chunks of the upload are missing; send them first"
        case .chunksMalformed:
            "expected a list of chunks of up to \(Limits.chunkByteCountMax) bytes; check the client"
        case .noVersion:
            "the file has no \(self.value == nil ? "such version" : "version " + value); "
                + "list its versions"
        case .versionCurrent: "version \(value) is the current one; save or restore another first"
        case .tooManyKept: "the file already keeps \(limit) versions forever; release one of them"
        case .noRewind: "the rewind doesn't exist, or has expired or was cancelled; start a new one"
        case .rewindTooFar: "the drive's history doesn't go back that far; choose a later time"
        case .rewindInFuture: "the time is in the future; choose an earlier one"
        case .tooManyRewinds: "\(limit) rewinds are running in this drive; wait, or cancel one"
        case .historyFull:
            "the drive has had \(limit) recent changes, so only its owner can make more; try again "
                + "later, or ask an administrator to shorten `rewind.time`"
        case .notInTrash: "the item isn't in the trash, or is inside a folder in the trash"
        case .principalMalformed: "the recipient is invalid; choose a user, a group or a domain"
        case .tooManyGrants: "the item has reached the limit of \(limit) shares; share with a group"
        case .tooManyLinks: "the item has reached the limit of \(limit) links; remove some"
        case .noGrant where self.value == 1:
            "this share has ended; restore it first, or share the item again"
        case .noGrant: "the item has no such share; it may be inherited from a parent folder"
        case .noLink: "the link doesn't exist or has expired; ask its sender for a new one"
        case .roleTooHigh where self.value == 1:
            "another user has already extended this link; ask them or its creator, or create a new one"
        case .roleTooHigh where self.value == 2:
            "this link has come from another drive, so only its creator can restore it; create a new one"
        case .roleTooHigh where self.value == 3:
            "an owner of the folder can't edit this item, so their shares of the folder would end; "
                + "choose another folder, or ask an owner"
        case .roleTooHigh:
            "this permission cannot be granted or revoked by an editor or through a link, "
                + "or your own access depends on it; "
                + "choose a lower one, or ask an owner"
        case .linkExhausted:
            "the link has reached its limit of \(limit) downloads; ask for a new one"
        case .noComment: "comment \(value) doesn't exist, or isn't yours; list the item's comments"
        case .tooManyDevices: "the drive has reached the limit of \(limit) devices; remove some"
        case .locked:
            "an office editor or a WebDAV client has locked "
                + (self.name.map { "'\($0)'" } ?? "the item or a folder")
                + "; try again later, or have its owner run `cairn file unlock`"
        case .noLock: "the item has no such lock; it may have expired, so lock the item again"
        case .tooManyLocks: "the limit of \(limit) locks is reached; release some, or try later"
        case .noDevice: "device \(value) isn't registered; list the drive's devices"
        case .noBucket: "the bucket doesn't exist; create it first"
        case .bucketNotEmpty: "the bucket isn't empty; delete its objects first"
        case .searchEmpty: "the search is empty; enter a word, a tag or a filter"
        case .expiryTooLate: "your own access expires earlier; choose an earlier expiry date"
        case .expiryInPast: "the expiry date is in the past; choose a later one, or none"
        case .requestReused:
            "this idempotency key was used for another request, or with another token; "
                + "use a new key for each request"
        case .answerTooLarge:
            "the answer is too large to keep for a retry, over \(limit) bytes; change less at once"
        case .commitClosed:
            "the commit was closed before this change arrived; send the change with a new key"
        case .changedBelow:
            "something in the folder has changed since the cursor; read the changes and retry"
        case .checksumMismatch: "the content doesn't match its declared SHA-256; send it again"
        case .storageFull: "the cluster's disks are full; ask an administrator to add space"
        case .storageUnavailable: "too few storage nodes have answered; try again later"
        case .outboxFull: "\(limit) shares are waiting to be delivered; try again later"
        case .deliveryGap:
            "the last delivery of series \(value) was \(limit); continue after that one"
        case .slotFrozen: "slot \(value) is being moved to another shard; try again in a moment"
        case .slotMoved: "the drive has moved to shard \(value); send the request there"
        case .slotElsewhere: "slot \(value) is not in this shard; read the slot table again"
        case .tooManyComments: "the item has reached the limit of \(limit) comments; remove some"
        case .lastManager: "a team drive needs a manager; make another member a manager first"
        case .managerInvalid:
            "a manager must be a single user without an expiry date; choose a user, or another role"
        case .tooManyManagers: "the team drive has \(limit) managers, the most allowed; remove one"
        case .confirmationRequired:
            "changing a team's managers and owners, or what is hidden from its members, needs a recent login; an API token can't do it"
        case .tooManyBlocked:
            "you have blocked \(limit) users, the most allowed; unblock some"
        case .accessKept where self.value == 1:
            "the item's folder is deleted too; restore that folder, or choose a destination"
        case .accessKept where self.value == 2:
            "the file is hidden from some people, and its replacement wouldn't be; move it in the web page"
        case .accessKept:
            "the move would change who owns the item or is denied access to it; ask an owner"
        case .fileTooLarge: "the file has \(value) bytes, and the limit is \(limit); split it"
        case .checkTooOld: "the request took too long, and its checks have expired; try again"
        }
    }
}
