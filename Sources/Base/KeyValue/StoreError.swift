/// The error of a store operation.
package struct StoreError: Error, Equatable, Sendable, CustomStringConvertible {
    package enum Kind: Equatable, Sendable {
        /// The requested data is damaged in this store, and has to come from another replica.
        case corrupt
        /// Rows are readable, but contradict each other. They are the same on every replica, unless
        /// the digests differ.
        case inconsistent
        /// The disk is full. Nothing was written, and writes resume once there is space.
        case full
        /// The disk failed, or a rule of this protocol was broken. Don't write to the store until
        /// it has been reopened.
        case failed
        /// The read would wait for the disk, or take long. Only readers that must not block report
        /// this, such as `Store.nonblocking`. Repeat the read on a blocking lane.
        case wouldBlock
    }

    package static let wouldBlock = StoreError(.wouldBlock, "the read would block")

    package let kind: Kind
    package let reason: String

    package init(_ kind: Kind, _ reason: String) {
        self.kind = kind
        self.reason = reason
    }

    package var description: String { reason }
}
