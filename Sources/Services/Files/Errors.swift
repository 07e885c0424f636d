internal import Drive
package import Identity
package import Schema
package import Storage

extension ServiceError {
    /// The error for a shard's answer whose kind doesn't match the request.
    static let unexpectedAnswer = ServiceError(
        .failed, "internal", "a shard gave an unexpected answer; check the versions of the nodes")
}

extension StorageError: ServiceErrorConvertible {
    package var serviceError: ServiceError {
        switch kind {
        case .refused(.full): ServiceError(.storageFull, "storage_full", description)
        case .coldStoreUnavailable:
            // The description names the store's address, which only administrators may see.
            ServiceError(
                .unavailable, "cold_store_unavailable",
                "the cold store, which holds older files, is unavailable; try again later")
        default: ServiceError(.unavailable, "storage_unavailable", description)
        }
    }
}

extension DriveError: ServiceErrorConvertible {
    package var serviceError: ServiceError { ServiceError(kind, code.name, description) }

    private var kind: ServiceError.Kind {
        switch code {
        case .noDrive, .noItem, .noUpload, .noVersion, .noGrant, .noLink, .noComment, .noDevice:
            .notFound
        case .forbidden, .roleTooHigh, .accessKept, .linkExhausted, .confirmationRequired:
            .forbidden
        case .nameTaken, .driveExists, .cycle, .notInTrash, .versionCurrent: .conflict
        case .parentMissing: .conflict
        case .infected: .forbidden
        case .scanPending: .unavailable
        case .sameItem, .policy: .forbidden
        case .changed, .changedBelow: .preconditionFailed
        case .locked: .locked
        case .noLock, .tooManyLocks: .conflict
        case .noBucket: .notFound
        case .bucketNotEmpty, .lastManager, .tooManyManagers: .conflict
        case .noPart: .notFound
        case .revisionGone: .gone
        case .editsPaused: .unavailable
        case .editTooLarge, .textTooLong: .tooLarge
        case .tooManyEditors: .conflict
        case .noRewind: .notFound
        case .tooManyRewinds: .conflict
        case .partsChanged: .unavailable
        case .requestReused: .keyReused
        case .tooManyUploads, .historyFull: .tooManyRequests
        case .quotaExceeded, .linkByteLimit, .linkFileLimit, .tooManyAbandoned: .quotaExceeded
        case .slotFrozen, .slotMoved, .slotElsewhere, .checkTooOld, .outboxFull: .unavailable
        case .commitClosed, .storageUnavailable: .unavailable
        case .storageFull: .storageFull
        case .fileTooLarge: .tooLarge
        case .resync, .rewound, .folderGone: .gone
        default: .invalid
        }
    }
}
