package import Schema

/// Encodes and decodes rows, reusing its buffers.
package final class RowCoder {
    private var coder = Coder()

    package init() {}

    package func decode<Row: Message>(
        _ type: Row.Type = Row.self, _ bytes: RawSpan, at key: @autoclosure () -> [UInt8]
    ) throws(StoreError) -> Row {
        do throws(SchemaError) {
            return try coder.decode(type, from: bytes)
        } catch {
            throw .damaged(Row.name, key())
        }
    }

    /// Encodes a row. Returns nil if a field exceeds its limit.
    package func encode(_ row: some Message) -> [UInt8]? {
        var bytes: [UInt8] = []
        do throws(SchemaError) { try coder.encode(row, into: &bytes) } catch { return nil }
        return bytes
    }
}
