internal import Schema
internal import World

/// Encodes and decodes the messages of `storage.proto`: a head, followed by raw bytes.
struct StorageFrame: ~Copyable {
    /// The number of raw bytes that a node sends in one message. A piece of this size stays in the
    /// processor's cache from its decryption to its checksum.
    static let pieceByteCount = 128 << 10
    /// The maximum number of raw bytes in one message.
    static let pieceByteCountMax = 1 << 20
    private static let lengthByteCount = 2
    private var coder = Coder()
    private var head: [UInt8] = []

    static var linkSettings: ConnectionSettings {
        var settings = ConnectionSettings()
        settings.byteCountMessageMax = pieceByteCountMax + (64 << 10)
        settings.stream.highWatermark = 2 << 20
        settings.stream.lowWatermark = 1 << 20
        settings.stream.keepsBuffers = true
        return settings
    }

    mutating func send(
        _ message: some Message, _ body: RawSpan = RawSpan(), on link: any MessageConnection
    ) -> WriteOutcome {
        head.removeAll(keepingCapacity: true)
        head += [0, 0]
        do throws(SchemaError) { try coder.encode(message, into: &head) } catch {
            preconditionFailure("heads are within their limits: \(error)")
        }
        let byteCount = head.count - Self.lengthByteCount
        head[0] = UInt8(truncatingIfNeeded: byteCount)
        head[1] = UInt8(byteCount >> 8)
        return unsafe link.send(head.span.bytes, body)
    }

    /// A message's head, and where its raw bytes begin. Nil if the message is malformed.
    mutating func split<M: Message>(_ message: RawSpan, _: M.Type) -> (head: M, start: Int)? {
        guard message.byteCount >= Self.lengthByteCount else { return nil }
        let byteCount = unsafe Int(
            UInt16(littleEndian: message.unsafeLoadUnaligned(as: UInt16.self)))
        let start = Self.lengthByteCount + byteCount
        guard start <= message.byteCount,
            let head = try? coder.decode(
                M.self, from: message.extracting(Self.lengthByteCount..<start))
        else { return nil }
        return (head, start)
    }
}
