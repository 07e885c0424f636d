package import HTTP
package import Identity

extension HTTPError {
    /// Translates an error of the services. Returns nil for any other error but an `HTTPError`.
    package init?(translating error: any Error) {
        if let error = error as? HTTPError {
            self = error
        } else if let error = ServiceError(error) {
            self.init(status: error.kind.status, code: error.code, message: error.description)
        } else {
            return nil
        }
    }
}

extension ServiceError.Kind {
    package var status: Int {
        switch self {
        case .invalid: 400
        case .unauthenticated: 401
        // A full quota is a 403, as in Google Drive, because clients would retry a 5xx.
        case .forbidden, .quotaExceeded: 403
        case .notFound: 404
        case .conflict: 409
        case .gone: 410
        case .preconditionFailed: 412
        case .tooLarge: 413
        case .keyReused: 422
        case .locked: 423
        case .tooManyRequests: 429
        case .failed: 500
        case .unavailable: 503
        case .storageFull: 507
        }
    }
}
