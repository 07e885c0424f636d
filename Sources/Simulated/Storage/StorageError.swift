package import Schema

/// Why a chunk could not be stored or read.
package struct StorageError: Error, Equatable, Sendable, CustomStringConvertible {
    package enum Kind: Equatable, Sendable {
        /// A storage node's own answer.
        case refused(StorageFailureCode)
        /// The node didn't answer, so it may have the chunk or not.
        case noAnswer
        /// No placement is known yet.
        case noPlacement
        /// Too few nodes answered.
        case tooFewCopies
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

    /// Whether every node that was asked has answered that it has no good copy.
    var isLoss: Bool { kind == .refused(.missing) || kind == .refused(.damaged) }

    var failure: StorageFailure {
        guard case .refused(let code) = kind else {
            return StorageFailure(code: .disk, message: String(description.prefix(300)))
        }
        return StorageFailure(code: code, message: String(description.prefix(300)))
    }
}
