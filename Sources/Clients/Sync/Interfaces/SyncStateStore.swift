/// Keeps the engine's state between runs, as tables of keys and values.
package protocol SyncStateStore: AnyObject, Sendable {
    func value(for key: [UInt8], in table: StateTable) throws(StateError) -> [UInt8]?
    /// Visits the rows in the order of their keys.
    func forEach(in table: StateTable, _ body: (_ key: RawSpan, _ value: RawSpan) -> Void)
        throws(StateError)
    /// Applies all writes or none. Commits survive a kill. A power cut may undo those since the
    /// last durable one, from the newest backwards.
    func commit(_ writes: [StateWrite], isDurable: Bool) throws(StateError)
    /// Durably removes everything. This works even if the store is damaged.
    func reset() throws(StateError)
}

package enum StateTable: String, CaseIterable, Sendable {
    case settings, items, intents, chunks
}

package struct StateWrite: Sendable {
    package var table: StateTable
    package var key: [UInt8]
    /// Nil deletes the row.
    package var value: [UInt8]?

    package init(_ table: StateTable, key: [UInt8], value: [UInt8]?) {
        self.table = table
        self.key = key
        self.value = value
    }
}

package struct StateError: Error, Sendable, CustomStringConvertible {
    package var isDamaged: Bool
    package var description: String

    package init(isDamaged: Bool, _ description: String) {
        self.isDamaged = isDamaged
        self.description = description
    }
}
