package import Schema

/// An error from storing or reading a chunk.
package struct StorageError: Error, Equatable, Sendable, CustomStringConvertible {
    package enum Kind: Equatable, Sendable {
        /// A storage node refused the request.
        case refused(StorageFailureCode)
        /// The node didn't answer, so the outcome is unknown.
        case noAnswer
        /// No placement is known yet.
        case noPlacement
        /// Too few storage nodes answered.
        case tooFewCopies
        /// The cold store didn't answer, or refused the request.
        case coldStoreUnavailable
    }

    package let kind: Kind
    package let description: String

    package init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }

    init(_ failure: StorageFailure) {
        self.init(.refused(failure.code), failure.message)
    }

    /// Whether every node that was asked has answered that it has no good replica.
    package var isLoss: Bool { kind == .refused(.missing) || kind == .refused(.damaged) }

    /// Adds the node to an error of its disk, because all nodes may use the same paths.
    func naming(_ node: UInt64) -> StorageError {
        guard kind == .refused(.disk) || kind == .refused(.full) else { return self }
        return StorageError(kind, "node \(node): \(description)")
    }

    var failure: StorageFailure {
        guard case .refused(let code) = kind else {
            return StorageFailure(code: .disk, message: String(description.prefix(300)))
        }
        return StorageFailure(code: code, message: String(description.prefix(300)))
    }
}
