// Made from failure.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum Outcome: UInt32, CaseIterable, Sendable {
    /// The request had no effect, and never will.
    case notDone = 1
    /// The request may have taken effect, or still may: retry with the same request id.
    case unknown = 2
}

/// An error as one node sends it to another, or a gateway to a client.
package struct Failure: Message {
    /// A stable error code in lower_snake_case, for programs to match on. At most 64 bytes.
    package var code: String
    /// A description of the error, with its values and the next step to take. At most 2 KiB.
    package var message: String
    /// Whether the request may have had an effect: the caller's retry depends on it.
    package var outcome: Outcome
    /// The values in `message`, for programs. At most 16 items.
    package var details: [Detail]
    /// Nanoseconds until a retry makes sense; absent if retrying won't help.
    package var retryAfter: UInt64?
    /// The trace ID under which the failing node logged the error. Exactly 16 bytes.
    package var trace: FixedBytes<16>?

    package init(
        code: String, message: String, outcome: Outcome, details: [Detail] = [],
        retryAfter: UInt64? = nil, trace: FixedBytes<16>? = nil
    ) {
        self.code = code
        self.message = message
        self.outcome = outcome
        self.details = details
        self.retryAfter = retryAfter
        self.trace = trace
    }

    package static let layout = unsafe Layout(cairn__failure__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Failure.self)
        code = unsafe try readText(c.pointee.code, max: 64, "Failure.code")
        message = unsafe try readText(c.pointee.message, max: 2048, "Failure.message")
        outcome = unsafe try readValue(c.pointee.outcome.rawValue, "Failure.outcome")
        details = unsafe try readList(
            c.pointee.details, count: c.pointee.n_details, max: 16, "Failure.details"
        ) { item throws(SchemaError) in unsafe try Detail(Native(item)) }
        retryAfter = unsafe c.pointee.has_retry_after != 0 ? c.pointee.retry_after : nil
        trace =
            unsafe try c.pointee.has_trace != 0
            ? readFixedBytes(c.pointee.trace, "Failure.trace") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__failure__init, for: "Failure")
        unsafe c.pointee.code = try arena.text(code, max: 64, "Failure.code")
        unsafe c.pointee.message = try arena.text(message, max: 2048, "Failure.message")
        unsafe c.pointee.outcome = Cairn__Outcome(rawValue: outcome.rawValue)
        unsafe (c.pointee.details, c.pointee.n_details) = try arena.list(
            details, max: 16, "Failure.details"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Detail.self) }
        if let retryAfter {
            unsafe c.pointee.has_retry_after = 1
            unsafe c.pointee.retry_after = retryAfter
        }
        if let trace {
            unsafe c.pointee.has_trace = 1
            unsafe c.pointee.trace = try arena.bytes(trace, "Failure.trace")
        }
        return unsafe Native(c)
    }
}

package struct Detail: Message {
    /// The detail's name, in lower_snake_case. At most 64 bytes.
    package var name: String
    /// At most 1 KiB.
    package var value: String

    package init(name: String, value: String) {
        self.name = name
        self.value = value
    }

    package static let layout = unsafe Layout(cairn__detail__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Detail.self)
        name = unsafe try readText(c.pointee.name, max: 64, "Detail.name")
        value = unsafe try readText(c.pointee.value, max: 1024, "Detail.value")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__detail__init, for: "Detail")
        unsafe c.pointee.name = try arena.text(name, max: 64, "Detail.name")
        unsafe c.pointee.value = try arena.text(value, max: 1024, "Detail.value")
        return unsafe Native(c)
    }
}
