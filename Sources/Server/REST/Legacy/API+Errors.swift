internal import Control
internal import Drive
internal import Files
internal import HTTP
internal import Schema
internal import Storage

// Translates the errors of all layers into HTTP errors.
extension API {
    static func explained(_ error: any Error) -> any Error {
        switch error {
        case let error as DriveError:
            return HTTPError(
                status: error.code.status, code: error.code.name, message: "\(error)")
        case let error as ControlError:
            let status = error.code == .requestReused ? 422 : 400
            return HTTPError(status: status, code: error.code.name, message: "\(error)")
        case let error as Schema.Failure where error.reason == .skipped:
            // Status 503 would invite a retry.
            return HTTPError(status: 500, code: error.code, message: error.message)
        case let error as Schema.Failure:
            let isTooLong = error.reason == .malformed && error.outcome == .notDone
            return HTTPError(
                status: isTooLong ? 400 : 503, code: error.code, message: error.message)
        case let error as StorageError:
            let isFull = error.kind == .refused(.full)
            return HTTPError(
                status: isFull ? 507 : 503, code: isFull ? "storage_full" : "storage_unavailable",
                message: error.description)
        case let error as FilesError:
            return HTTPError(
                status: error.kind.status, code: error.kind.name, message: error.description)
        default: return error
        }
    }
}

extension FilesError.Kind {
    fileprivate var status: Int {
        switch self {
        case .readOnly: 403
        case .otherContent: 400
        case .noMemory: 503
        case .noChunk: 404
        }
    }

    fileprivate var name: String {
        switch self {
        case .readOnly: "read_only_token"
        case .otherContent: "checksum_mismatch"
        case .noMemory: "too_many_uploads"
        case .noChunk: "no_chunk"
        }
    }
}

extension DriveErrorCode {
    fileprivate var status: Int {
        switch self {
        case .noDrive, .noItem, .noUpload, .noVersion, .noGrant, .noLink, .noComment, .noDevice:
            404
        case .forbidden, .roleTooHigh, .accessKept, .linkExhausted: 403
        case .nameTaken, .driveExists, .cycle, .notInTrash, .versionCurrent: 409
        case .changed: 412
        case .requestReused: 422
        case .quotaExceeded: 507
        case .slotFrozen, .slotMoved, .slotElsewhere, .checkTooOld, .outboxFull: 503
        case .fileTooLarge: 413
        case .resync, .rewound: 410
        default: 400
        }
    }
}
