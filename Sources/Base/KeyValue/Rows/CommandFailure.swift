/// The error with which a state machine refuses a command or a query.
package protocol CommandRefusal: Error, Equatable {
    /// The refusal of a command or query that this software version doesn't know.
    static var malformed: Self { get }
}

/// The reason why a state machine's command or query failed.
package enum CommandFailure<Refusal: CommandRefusal>: Error, Equatable {
    /// The state machine rejected the request. This is a regular result, equal on all replicas.
    case refused(Refusal)
    /// This replica's store fails, or its rows contradict each other.
    case store(StoreError)

    /// Runs `body`. A store error is rethrown as a failure.
    package static func rethrowing<Result>(
        _ body: () throws(StoreError) -> Result
    ) throws(Self) -> Result {
        do throws(StoreError) { return try body() } catch { throw .store(error) }
    }

    /// Returns the rejection as the command's result. A store error isn't a result, and is
    /// rethrown.
    package func answer() throws(StoreError) -> Refusal {
        switch self {
        case .refused(let refusal): return refusal
        case .store(let error): throw error
        }
    }

    /// Describes the failure for a consistency check of the rows. Store errors that don't concern
    /// the rows are rethrown.
    package func finding() throws(StoreError) -> String {
        switch self {
        case .refused(let refusal): return "\(refusal)"
        case .store(let error):
            guard error.kind == .corrupt || error.kind == .inconsistent else { throw error }
            return "\(error)"
        }
    }
}

/// The error for a row at `key` that can't be decoded, or that contradicts other rows.
package func damaged<Refusal>(_ what: String, _ key: [UInt8]) -> CommandFailure<Refusal> {
    .store(.damaged(what, key))
}

extension StoreError {
    static func damaged(_ what: String, _ key: [UInt8]) -> StoreError {
        StoreError(.inconsistent, "\(what) at \(key) is corrupt")
    }
}
