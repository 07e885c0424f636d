internal import CProtobufC

/// Encodes and decodes messages. A coder reuses its memory, and leaves it to the next coder:
/// encoding into a buffer with enough capacity allocates nothing.
package struct Coder: ~Copyable {
    package struct Limits: Sendable {
        /// The size limit of an encoded message. 8 MiB fits a log entry's payload and its framing.
        package var messageByteCountMax = 8 << 20
        /// The memory limit for decoding one message. Tiny fields take about twenty times their
        /// encoded size, which an attacker could exploit. Normal messages take about twice their
        /// size.
        package var memoryByteCountMax = 32 << 20

        package init() {}
    }

    private let limits: Limits
    private let arena: Arena

    package init(limits: Limits = Limits()) {
        self.limits = limits
        arena = Arena.obtain(byteCountMax: limits.memoryByteCountMax)
    }

    deinit {
        arena.recycle()
    }

    /// Decodes a message. Allocates once for each array and long string in it.
    package mutating func decode<M: Message>(
        _ type: M.Type = M.self, from bytes: RawSpan
    ) throws(SchemaError) -> M {
        guard bytes.byteCount <= limits.messageByteCountMax else {
            throw .tooLarge(
                message: M.name, byteCount: bytes.byteCount, max: limits.messageByteCountMax)
        }
        arena.reset()
        guard let native = arena.unpack(M.layout, from: bytes) else {
            if arena.isExhausted {
                throw .tooComplex(message: M.name, byteCountMax: limits.memoryByteCountMax)
            }
            throw .malformed(message: M.name)
        }
        return try M(native)
    }

    /// Appends the encoded message to `buffer`. If this throws, `buffer` is unchanged.
    package mutating func encode<M: Message>(
        _ message: M, into buffer: inout [UInt8]
    ) throws(SchemaError) {
        arena.reset()
        let native = unsafe try message.fill(arena).bound(to: ProtobufCMessage.self)
        let byteCount = unsafe protobuf_c_message_get_packed_size(native)
        guard byteCount <= limits.messageByteCountMax else {
            throw .tooLarge(
                message: M.name, byteCount: byteCount, max: limits.messageByteCountMax)
        }
        let start = buffer.count
        buffer.append(addingCapacity: byteCount) { output in
            unsafe output.withUnsafeMutableBufferPointer { free, filled in
                guard let first = free.baseAddress else { return }
                unsafe filled += protobuf_c_message_pack(native, first)
            }
        }
        precondition(buffer.count == start + byteCount, "protobuf-c miscalculated the size")
    }
}
