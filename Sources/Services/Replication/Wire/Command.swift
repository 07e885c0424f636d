package import Schema

/// An alias for use in files where Raft and the schema have conflicting names.
package typealias CommandTrace = RequestTrace

/// A log entry's command for the state machine. Its layout:
///
///      0   1   format version of the cluster when the command was written
///      1   1   kind: 1 open a session, 2 a request, 3 renew a session, 4 sessionless, 5 a mark,
///              6 skip an entry, 7 a skipped entry; with 128 added if there is a trace
///      2   8   time: nanoseconds since 1970, little-endian, by the leader's clock
///     10   8   session, little-endian; 0 where one is opened
///     18   8   number of the request within its session; for kinds 4 and 5, the
///              minimum to which the group's time advances
///     26  32   the four fields of the leader's `ClockState`, little-endian
///
/// then the optional trace of the request:
///
///     58  16   the trace, big-endian
///     74   8   the span that the request comes from, big-endian
///
/// and then the state machine's operation.
///
/// The time has a fixed offset, because a leader writes it into commands that other nodes forward.
package struct Command: Equatable, Sendable {
    package enum Kind: UInt8, Sendable {
        case openSession = 1
        case request = 2
        case renewSession = 3
        /// An operation without a session. It is safe to repeat, or the state machine itself
        /// detects repeats.
        case sessionless = 4
        /// Only advances the group's time. The answer has the entry's index and that time.
        case mark = 5
        /// An operator's decision to skip the earlier entry whose index is in `number`.
        case skip = 6
        /// A placeholder for a skipped entry, with the hash of its operation. No log contains it,
        /// except in a backup.
        case skipped = 7
    }

    package var kind: Kind
    package var time: UInt64
    package var session: UInt64
    package var number: UInt64
    package var operation: ArraySlice<UInt8>
    package var trace: CommandTrace?
    package var clock = ClockState.unknown
    /// The cluster's format version (`FormatVersions`).
    package var version: UInt8

    package static let headerByteCount = clockOffset + ClockState.byteCount
    private static let traceByteCount = 24
    private static let traceFlag: UInt8 = 128
    private static let timeOffset = 2
    private static let clockOffset = 26

    package init(
        kind: Kind, time: UInt64 = 0, session: UInt64 = 0, number: UInt64 = 0,
        operation: ArraySlice<UInt8> = [], trace: CommandTrace? = nil,
        version: UInt8 = 1
    ) {
        self.kind = kind
        self.time = time
        self.session = session
        self.number = number
        self.operation = operation
        self.trace = trace
        self.version = version
    }

    /// The lower bound for the group's time after this command.
    package var timeMin: UInt64 {
        switch kind {
        case .sessionless, .mark: max(time, number)
        case .openSession, .request, .renewSession, .skip, .skipped: time
        }
    }

    package var bytes: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(Self.headerByteCount + Self.traceByteCount + operation.count)
        bytes += [version, kind.rawValue | (trace == nil ? 0 : Self.traceFlag)]
        bytes.append(littleEndian: time)
        bytes.append(littleEndian: session)
        bytes.append(littleEndian: number)
        bytes.append(clock)
        if let trace {
            bytes.append(bigEndian: trace.high)
            bytes.append(bigEndian: trace.low)
            bytes.append(bigEndian: trace.span)
        }
        bytes += operation
        return bytes
    }

    /// The format version of an encoded command.
    static func version(of bytes: [UInt8]) -> UInt8 { bytes.first ?? 0 }

    /// Decodes a command. Returns nil if the bytes aren't a valid command.
    package init?(_ bytes: [UInt8]) {
        guard bytes.count >= Self.headerByteCount, bytes[0] > 0,
            let kind = Kind(rawValue: bytes[1] & ~Self.traceFlag)
        else { return nil }
        var start = Self.headerByteCount
        var trace: CommandTrace?
        if bytes[1] & Self.traceFlag != 0 {
            guard bytes.count >= start + Self.traceByteCount else { return nil }
            trace = CommandTrace(
                high: bytes.bigEndian(at: start), low: bytes.bigEndian(at: start + 8),
                span: bytes.bigEndian(at: start + 16))
            start += Self.traceByteCount
        }
        self.init(
            kind: kind, time: bytes.littleEndian(at: Self.timeOffset),
            session: bytes.littleEndian(at: 10), number: bytes.littleEndian(at: 18),
            operation: bytes[start...], trace: trace, version: bytes[0])
        clock = ClockState(bytes, at: Self.clockOffset)
    }

    /// Puts the leader's time into an encoded command.
    package static func stamp(_ bytes: inout [UInt8], time: UInt64, clock: ClockState = .unknown) {
        guard bytes.count >= headerByteCount else { return }
        func put(_ word: UInt64, at offset: Int) {
            for place in 0..<8 {
                bytes[offset + place] = UInt8(truncatingIfNeeded: word >> (8 * UInt64(place)))
            }
        }
        put(time, at: timeOffset)
        put(clock.offset, at: clockOffset)
        put(clock.proven, at: clockOffset + 8)
        put(clock.step, at: clockOffset + 16)
        put(clock.stepDue, at: clockOffset + 24)
    }
}

extension ClockState {
    static let byteCount = 32

    /// Limits each number, so that no sum of two overflows.
    init(_ bytes: [UInt8], at start: Int) {
        func word(_ place: Int) -> UInt64 {
            min(bytes.littleEndian(at: start + 8 * place), .max / 2)
        }
        self.init(offset: word(0), proven: word(1), step: word(2), stepDue: word(3))
    }
}

extension [UInt8] {
    mutating func append(_ clock: ClockState) {
        append(littleEndian: clock.offset)
        append(littleEndian: clock.proven)
        append(littleEndian: clock.step)
        append(littleEndian: clock.stepDue)
    }

    mutating func append(littleEndian number: some FixedWidthInteger & UnsignedInteger) {
        for shift in stride(from: 0, to: number.bitWidth, by: 8) {
            append(UInt8(truncatingIfNeeded: number >> shift))
        }
    }

    /// Big-endian bytes sort in the same order as their numbers.
    mutating func append(bigEndian number: UInt64) {
        for shift in stride(from: 56, through: 0, by: -8) {
            append(UInt8(truncatingIfNeeded: number >> UInt64(shift)))
        }
    }

    func littleEndian(at offset: Int) -> UInt64 {
        (0..<8).reduce(0) { $0 | UInt64(self[offset + $1]) << UInt64(8 * $1) }
    }

    func bigEndian(at offset: Int) -> UInt64 {
        (0..<8).reduce(0) { $0 << 8 | UInt64(self[offset + $1]) }
    }
}
