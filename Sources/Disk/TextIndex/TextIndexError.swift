internal import World

package struct TextIndexError: Error, Equatable, Sendable, CustomStringConvertible {
    package enum Kind: Sendable {
        /// The drive has no index here.
        case missing
        /// The index was damaged and has been removed, so it must be built again.
        case damaged
        /// The index isn't at the cursor from which the changes continue.
        case cursorChanged
        case noSpace
        case timedOut
        /// The scope of a search has too many texts.
        case tooLarge
        /// The index can't be used now, but may be intact.
        case unavailable
    }

    package let kind: Kind
    package let description: String

    package init(kind: Kind, description: String) {
        self.kind = kind
        self.description = description
    }
}

extension TextIndexError {
    static let missing = Self(kind: .missing, description: "the search index is not built yet")
    static let timedOut = Self(
        kind: .timedOut, description: "the search took too long; use fewer words, or a folder")

    static func damaged(_ reason: String) -> Self {
        Self(kind: .damaged, description: "the search index is damaged, and is rebuilt: \(reason)")
    }

    init(_ error: any Error) {
        switch error {
        case let error as TextIndexError: self = error
        case let error as FileError where error.kind == .full:
            self.init(kind: .noSpace, description: error.description)
        case let error as FileError where error.kind != .inputOutput && error.kind != .corrupt:
            self.init(kind: .unavailable, description: error.description)
        default: self = .damaged("\(error)")
        }
    }
}
