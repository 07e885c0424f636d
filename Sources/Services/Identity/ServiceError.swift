internal import Control
package import Schema

/// Why a request failed, in terms that every protocol can translate.
package struct ServiceError: Error, Equatable, Sendable, CustomStringConvertible {
    package enum Kind: Sendable {
        case invalid
        case unauthenticated
        case forbidden
        case notFound
        case conflict
        /// A cursor is too old, or from before a restore.
        case gone
        case preconditionFailed
        /// A WebDAV client has locked the item. A later attempt may succeed.
        case locked
        case tooLarge
        /// An idempotency key was used for another request.
        case keyReused
        /// The caller has exceeded a rate or resource limit, and should try again later.
        case tooManyRequests
        case quotaExceeded
        /// The cluster's disks are full.
        case storageFull
        /// A temporary failure: a retry may succeed.
        case unavailable
        /// A permanent failure: a retry won't succeed.
        case failed
    }

    package let kind: Kind
    /// A stable name for programs, such as `name_taken`.
    package let code: String
    /// The error message: what failed, and what to do.
    package let description: String

    package init(_ kind: Kind, _ code: String, _ description: String) {
        self.kind = kind
        self.code = code
        self.description = description
    }

    /// Returns nil for errors that don't come from the services, such as a closed connection.
    package init?(_ error: any Error) {
        guard let known = (error as? any ServiceErrorConvertible)?.serviceError else { return nil }
        self = known
    }

    package static let readOnly = ServiceError(
        .forbidden, "read_only_token", "this token is read-only; use another one to make changes")
    package static let invalidCursor = ServiceError(
        .invalid, "cursor_invalid",
        "the cursor doesn't belong to this list; start again without one")
    package static let deviceToken = ServiceError(
        .forbidden, "device_token", "a device's token can't share; log in, or use another token")
    static let sessionRequired = ServiceError(
        .forbidden, "session_required",
        "an API token can't do that; log in instead, with a password or in the web page")
}

/// An error of a lower layer. Use cases pass such errors on, and protocols see a `ServiceError`.
package protocol ServiceErrorConvertible: Error {
    var serviceError: ServiceError { get }
}

extension ServiceError: ServiceErrorConvertible {
    package var serviceError: ServiceError { self }
}

extension ControlError: ServiceErrorConvertible {
    package var serviceError: ServiceError { ServiceError(kind, code.name, description) }

    private var kind: ServiceError.Kind {
        switch code {
        case .noAccount, .accountDeleted, .noAccountToken, .noGroup, .noDomain: .notFound
        case .nameTaken, .emailTaken, .changed, .lastAdministrator, .accountNotActive,
            .noSecondFactor:
            .conflict
        case .forbidden, .accountLocked, .tooManyAccounts, .tooManyAccountTokens, .tooManyGroups,
            .tooManyMemberships, .tooManyDomains, .groupFull:
            .forbidden
        case .noHold: .notFound
        case .onHold, .tooManyHolds: .conflict
        case .requestReused: .keyReused
        case .accountContained, .administratorProtected, .notProvisioned, .identityFixed: .forbidden
        case .noPasskey: .notFound
        case .identityTaken: .conflict
        case .challengeUsed, .ssoRequired, .otherIdentity, .tooManyPasskeys: .forbidden
        case .noCluster: .unavailable
        default: .invalid
        }
    }
}

extension Schema.Failure: ServiceErrorConvertible {
    package var serviceError: ServiceError {
        if reason == .skipped { return ServiceError(.failed, code, message) }
        let isTooLong = reason == .malformed && outcome == .notDone
        return ServiceError(isTooLong ? .invalid : .unavailable, code, message)
    }
}
