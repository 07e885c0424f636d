/// The rows of a state machine. A node passes a group's part of the store in this form; tests pass
/// a whole store.
package protocol StateMachineRows: StoreReader {
    mutating func put(_ key: [UInt8], _ value: [UInt8]) throws(StoreError)
    mutating func remove(_ key: [UInt8]) throws(StoreError)

    /// Like `put`, but saves a lookup. The key must not have a value yet.
    mutating func insert(_ key: [UInt8], _ value: [UInt8]) throws(StoreError)
}

extension PendingWrites: StateMachineRows {
    package mutating func insert(_ key: [UInt8], _ value: [UInt8]) throws(StoreError) {
        checkAbsence(of: key)
        put(key, value)
    }
}

extension StoreReader {
    /// For assertions that a key is absent. A read error counts as absent, and is left for other
    /// code to report.
    package func isAbsent(_ key: [UInt8]) -> Bool {
        do throws(StoreError) { return try read(key) == nil } catch { return true }
    }

    /// Traps if the key has a value and `ExpensiveChecks` are on.
    package func checkAbsence(of key: [UInt8]) {
        precondition(!ExpensiveChecks.areOn || isAbsent(key), "\(key) already exists")
    }
}
