internal import APIModel
internal import HTTP
internal import Identity

extension HTTPError {
    /// Translates the errors of the layers below. Other errors are returned as they are.
    static func translating(_ error: any Error) -> any Error {
        if let error = error as? FieldError {
            return HTTPError(
                status: 400, code: error.location == .query ? "bad_query" : "bad_field",
                message: error.description,
                details: error.name.isEmpty ? [:] : ["field": error.name])
        }
        guard let error = ServiceError(error) else { return error }
        return HTTPError(status: error.kind.status, code: error.code, message: error.description)
    }
}

extension ServiceError.Kind {
    var status: Int {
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
        case .tooManyRequests: 429
        case .failed: 500
        case .unavailable: 503
        case .storageFull: 507
        }
    }
}
