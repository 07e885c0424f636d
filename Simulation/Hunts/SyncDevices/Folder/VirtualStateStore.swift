internal import Sync
internal import VirtualWorld

/// The database that holds a device's state. It outlives the engine's processes.
package final class VirtualDatabase {
    typealias Tables = [StateTable: [[UInt8]: [UInt8]]]

    /// Everything but `reset` fails.
    package var isDamaged = false
    /// Commits fail.
    package var isFull = false

    private(set) var tables = Tables()
    /// For each commit since the last durable one, the writes that undo it.
    private var undoLog: [[StateWrite]] = []

    func commit(_ writes: [StateWrite], isDurable: Bool) {
        let undo = writes.map { write in
            let old = tables[write.table]?[write.key]
            tables[write.table, default: [:]][write.key] = write.value
            return StateWrite(write.table, key: write.key, value: old)
        }
        if isDurable { undoLog = [] } else { undoLog.append(undo) }
    }

    func replaceAll(with tables: Tables) {
        self.tables = tables
        undoLog = []
        isDamaged = false
    }

    func losePower(sparing survivalRate: Double, _ random: inout SeededGenerator) {
        while let undo = undoLog.popLast(), !random.chance(survivalRate) {
            for write in undo.reversed() { tables[write.table]?[write.key] = write.value }
        }
        undoLog = []
    }

    /// Deletes the database.
    package func erase() { replaceAll(with: [:]) }
}

/// A virtual database as one process of the engine sees it.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class VirtualStateStore: SyncStateStore, @unchecked Sendable {
    private let process: EngineProcess
    private var database: VirtualDatabase { process.device.database }

    init(_ process: EngineProcess) { self.process = process }

    func value(for key: [UInt8], in table: StateTable) throws(StateError) -> [UInt8]? {
        try enter("read \(table)")
        return database.tables[table]?[key]
    }

    func forEach(in table: StateTable, _ body: (_ key: RawSpan, _ value: RawSpan) -> Void)
        throws(StateError)
    {
        try enter("load \(table)")
        let rows = database.tables[table, default: [:]]
        for (key, value) in rows.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
            unsafe body(key.span.bytes, value.span.bytes)
        }
    }

    func commit(_ writes: [StateWrite], isDurable: Bool) throws(StateError) {
        try enter("store \(writes.count) rows\(isDurable ? " durably" : "")", isChange: true)
        guard !database.isFull else {
            throw StateError(isDamaged: false, "database or disk is full")
        }
        database.commit(writes, isDurable: isDurable)
    }

    func reset() throws(StateError) {
        guard process.enter("reset the state", isChange: true) else { throw Self.ended }
        database.erase()
    }

    private static let ended = StateError(isDamaged: false, "the process has ended")

    private func enter(_ call: @autoclosure () -> String, isChange: Bool = false)
        throws(StateError)
    {
        guard process.enter(call(), isChange: isChange) else { throw Self.ended }
        guard !database.isDamaged else {
            throw StateError(isDamaged: true, "database disk image is malformed")
        }
    }
}
