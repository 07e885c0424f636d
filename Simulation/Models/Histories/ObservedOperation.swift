/// An operation as its caller saw it, with the times of the call and of the answer.
package struct ObservedOperation<Operation> {
    package let operation: Operation
    package let calledAt: UInt64
    /// The time of the answer; nil if no answer came or the outcome is unknown. The operation may
    /// then have happened at any time after the call, or never.
    package let answeredAt: UInt64?

    package init(_ operation: Operation, calledAt: UInt64, answeredAt: UInt64?) {
        self.operation = operation
        self.calledAt = calledAt
        self.answeredAt = answeredAt
    }
}

/// An operation on one value. Nil is "never written".
package enum RegisterOperation: Equatable, Sendable {
    /// A read that returned `seen`.
    case read(seen: Int?)
    case write(Int)
    /// `succeeded` is nil if there was no answer.
    case compareAndSet(from: Int?, to: Int, succeeded: Bool?)
}

/// An operation on one text. The text is empty at first.
package enum StringRegisterOperation: Equatable, Sendable {
    /// A get that returned `seen`.
    case get(seen: String)
    case put(String)
    case append(String)
}
