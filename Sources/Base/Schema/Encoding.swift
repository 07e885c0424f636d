/// Encodes a message that our own code keeps within its limits. Exceeding a limit is a bug, and
/// traps. If the values come from a user or a peer, use `Message.encoded()`.
package func encoded(_ message: some Message) -> [UInt8] {
    do throws(SchemaError) { return try message.encoded() } catch {
        preconditionFailure("a limit should have been checked earlier: \(error)")
    }
}

/// Decodes a message, or returns nil if the bytes are corrupt or of an unknown version. Use
/// `Message.init(decoding:)` to get the reason.
package func decoded<M: Message>(_ type: M.Type, _ bytes: [UInt8]) -> M? {
    decoded(type, bytes[...])
}

package func decoded<M: Message>(_ type: M.Type, _ bytes: ArraySlice<UInt8>) -> M? {
    do throws(SchemaError) { return try M(decoding: bytes) } catch { return nil }
}

extension Message {
    /// Encodes the message. Throws if a field exceeds its limit.
    package func encoded() throws(SchemaError) -> [UInt8] {
        var coder = Coder()
        var bytes: [UInt8] = []
        try coder.encode(self, into: &bytes)
        return bytes
    }

    package init(decoding bytes: ArraySlice<UInt8>) throws(SchemaError) {
        var coder = Coder()
        self = try unsafe coder.decode(from: bytes.span.bytes)
    }

    package init(decoding bytes: [UInt8]) throws(SchemaError) {
        try self.init(decoding: bytes[...])
    }
}
