package import Schema

/// The rows of a state machine while a command changes them, or a query reads them. Each row is a
/// message under its key. A conforming type has the requirements, and gets the other methods.
package protocol TypedRows<Refusal>: AnyObject {
    associatedtype Refusal: CommandRefusal
    /// The rows as they were before the command.
    var state: any StoreReader { get }
    /// The changes that the command has made so far.
    var changes: ChangedRows { get }
    var coder: RowCoder { get }
    /// Called before each row is read. Throws if the command or query has spent its budget of row
    /// reads.
    func countRead() throws(CommandFailure<Refusal>)
}

extension TypedRows {
    package func row<Row: Message>(
        _ type: Row.Type = Row.self, at key: [UInt8]
    ) throws(CommandFailure<Refusal>) -> Row? {
        guard let bytes = try bytes(at: key) else { return nil }
        return try decode(type, bytes, at: key)
    }

    package func bytes(at key: [UInt8]) throws(CommandFailure<Refusal>) -> [UInt8]? {
        try countRead()
        return try uncountedBytes(at: key)
    }

    /// For callers that charge the read budget themselves.
    package func uncountedBytes(at key: [UInt8]) throws(CommandFailure<Refusal>) -> [UInt8]? {
        do throws(StoreError) {
            return try changes.read(key, over: state)
        } catch {
            throw .store(error)
        }
    }

    package func decode<Row: Message>(
        _ type: Row.Type = Row.self, _ bytes: [UInt8], at key: @autoclosure () -> [UInt8]
    ) throws(CommandFailure<Refusal>) -> Row {
        do throws(StoreError) {
            return try unsafe coder.decode(type, bytes.span.bytes, at: key())
        } catch {
            throw .store(error)
        }
    }

    /// Callers check a row's limits beforehand. If a check is missing, only the command fails,
    /// because a trap would crash every replica.
    package func encode(_ row: some Message) throws(CommandFailure<Refusal>) -> [UInt8] {
        guard let bytes = coder.encode(row) else { throw .refused(.malformed) }
        return bytes
    }

    /// Calls `body` for each row whose key begins with `prefix`, without the prefix, until `body`
    /// returns false. `body` may read other rows, but not change any. With `start`, the scan begins
    /// past that key: above it, or below it if descending.
    package func scan(
        _ prefix: [UInt8], after start: ArraySlice<UInt8>? = nil, descending: Bool = false,
        _ body: (_ rest: ArraySlice<UInt8>, _ value: [UInt8]) throws(CommandFailure<Refusal>) ->
            Bool
    ) throws(CommandFailure<Refusal>) {
        // Charge one row to the read budget, even if the scan finds nothing.
        try countRead()
        var range = KeyRange(prefix: prefix)
        if let start {
            range =
                descending
                ? KeyRange(from: prefix, to: prefix + start)
                : KeyRange(from: prefix + start + [0], to: range.upper)
        }
        var failure: CommandFailure<Refusal>?
        do throws(StoreError) {
            try changes.scan(range, descending: descending, over: state) { key, value in
                do throws(CommandFailure<Refusal>) {
                    try countRead()
                    let key = [UInt8](copying: key)
                    return try body(key[prefix.count...], [UInt8](copying: value))
                } catch {
                    failure = error
                    return false
                }
            }
        } catch {
            throw .store(error)
        }
        if let failure { throw failure }
    }
}
