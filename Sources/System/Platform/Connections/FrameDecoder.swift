/// Splits the bytes of a message connection into messages. Does no I/O.
///
/// Each direction of a connection begins with an eight-byte preface, and frames follow. This is
/// version 1, with little-endian numbers:
///
///     preface   0  4  "cair"
///               4  2  version
///               6  2  reserved, zero
///     frame     0  4  byte count of the message, 0 to `byteCountMessageMax`
///               4  n  the message
///
/// Frames have no checksum. Between nodes, TLS protects every byte. Stored data has an end-to-end
/// checksum, which a checksum for one hop couldn't replace.
///
/// Invariants:
/// 1. A frame's length field doesn't cause an allocation. Memory grows as bytes arrive, to at most
///    twice the size of one message.
/// 2. A message that is contiguous in the input is delivered in place. Only a message that arrived
///    in pieces is copied.
/// 3. After an error nothing more is decoded.
package struct FrameDecoder: Sendable {
    package static let version: UInt16 = 1
    package static let preface: [UInt8] =
        Array("cair".utf8) + [UInt8(truncatingIfNeeded: version), UInt8(version >> 8), 0, 0]
    package static let byteCountHeader = 4

    package let byteCountMessageMax: Int
    /// Whether the peer's preface (the first eight bytes of the connection) has arrived, with our
    /// protocol and version.
    package private(set) var hasPreface = false
    private var failure: FrameError?
    /// The start of an incomplete preface or frame.
    private var pending: [UInt8] = []

    /// The memory allocated for messages that arrived in pieces. It is kept for reuse.
    package var byteCountHeld: Int { pending.capacity }

    package init(byteCountMessageMax: Int) {
        precondition(0 < byteCountMessageMax && byteCountMessageMax <= Int(UInt32.max))
        self.byteCountMessageMax = byteCountMessageMax
    }

    package static func header(byteCount: Int) -> [4 of UInt8] {
        let count = UInt32(byteCount)
        return [
            UInt8(truncatingIfNeeded: count), UInt8(truncatingIfNeeded: count >> 8),
            UInt8(truncatingIfNeeded: count >> 16), UInt8(truncatingIfNeeded: count >> 24),
        ]
    }

    /// Consumes all of `input`, and calls `show` for each complete message. If `show` returns
    /// false, the remaining input is dropped.
    package mutating func decode(
        _ input: RawSpan, show: (RawSpan) -> Bool
    ) throws(FrameError) {
        if let failure { throw failure }
        do throws(FrameError) {
            try decodeFrames(input, show)
        } catch {
            failure = error
            pending = []
            throw error
        }
    }

    private mutating func decodeFrames(
        _ input: RawSpan, _ show: (RawSpan) -> Bool
    ) throws(FrameError) {
        var rest = input
        while rest.byteCount > 0 {
            if pending.isEmpty, let size = try byteCountOfUnit(rest), size <= rest.byteCount {
                let unit = rest.extracting(first: size)
                rest = rest.extracting(droppingFirst: size)
                guard take(unit, show) else { return }
                continue
            }
            // The preface or frame arrives in pieces. First collect enough bytes to know its size,
            // then the rest.
            let goal = try unsafe byteCountOfUnit(pending.span.bytes) ?? byteCountStart
            let step = min(goal - pending.count, rest.byteCount)
            unsafe rest.extracting(first: step).withUnsafeBytes {
                unsafe pending.append(contentsOf: $0)
            }
            rest = rest.extracting(droppingFirst: step)
            if try unsafe byteCountOfUnit(pending.span.bytes) == pending.count {
                var unit: [UInt8] = []
                swap(&unit, &pending)
                let shouldContinue = unsafe take(unit.span.bytes, show)
                unit.removeAll(keepingCapacity: true)
                swap(&unit, &pending)
                guard shouldContinue else { return }
            }
        }
    }

    private var byteCountStart: Int {
        hasPreface ? Self.byteCountHeader : Self.preface.count
    }

    /// The size of the preface or frame at the start of `bytes`. Nil if too few bytes have arrived.
    private func byteCountOfUnit(_ bytes: RawSpan) throws(FrameError) -> Int? {
        guard hasPreface else {
            try checkPreface(bytes)
            return bytes.byteCount >= Self.preface.count ? Self.preface.count : nil
        }
        guard bytes.byteCount >= Self.byteCountHeader else { return nil }
        var byteCount = 0
        for index in 0..<Self.byteCountHeader {
            byteCount |= Int(byte(bytes, index)) << (8 * index)
        }
        guard byteCount <= byteCountMessageMax else {
            throw .tooLong(byteCount: byteCount, byteCountMax: byteCountMessageMax)
        }
        return Self.byteCountHeader + byteCount
    }

    /// Validates the connection's opening bytes, even if only some have arrived, so that short
    /// garbage is detected too.
    private func checkPreface(_ bytes: RawSpan) throws(FrameError) {
        let count = min(bytes.byteCount, Self.preface.count)
        for index in 0..<min(count, 4) where byte(bytes, index) != Self.preface[index] {
            throw .notOurs
        }
        guard count == Self.preface.count else { return }
        let version = UInt16(byte(bytes, 4)) | UInt16(byte(bytes, 5)) << 8
        guard version == Self.version else { throw .otherVersion(version) }
        guard byte(bytes, 6) == 0 && byte(bytes, 7) == 0 else { throw .notOurs }
    }

    private mutating func take(_ unit: RawSpan, _ show: (RawSpan) -> Bool) -> Bool {
        guard hasPreface else {
            hasPreface = true
            return true
        }
        return show(unit.extracting(droppingFirst: Self.byteCountHeader))
    }

    private func byte(_ bytes: RawSpan, _ index: Int) -> UInt8 {
        unsafe bytes.unsafeLoad(fromByteOffset: index, as: UInt8.self)
    }
}

/// The reason why a connection's bytes can't be decoded. The connection has to close, because the
/// next frame can't be found.
package enum FrameError: Error, Equatable, Sendable, CustomStringConvertible {
    case notOurs
    case otherVersion(UInt16)
    case tooLong(byteCount: Int, byteCountMax: Int)

    package var description: String {
        switch self {
        case .notOurs: "the peer does not speak this protocol"
        case .otherVersion(let version):
            "the peer speaks version \(version) of the protocol, not \(FrameDecoder.version)"
        case .tooLong(let byteCount, let byteCountMax):
            "a message of \(byteCount) bytes exceeds the limit of \(byteCountMax)"
        }
    }
}
