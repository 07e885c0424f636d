internal import Crypto
internal import KeyValue
internal import Raft
internal import Schema

/// The entries that a group has skipped. They are part of the replicated state, beside the sessions:
///
///     4 | index (8) → the group's time (8), SHA-256 of the operation (32)
///
/// 1. A skipped request gets the same refusal whenever its session repeats it.
/// 2. An identical operation is refused for `quarantineTime`. Otherwise a client's new attempt or a
///    background task would crash the nodes again at once.
/// 3. A replica that applies a decision and has no row for its target has executed that entry. Its
///    state differs from the other replicas' states, and is discarded.
enum SkippedEntries {
    struct Row {
        let index: UInt64
        let time: UInt64
        let hash: [UInt8]
    }

    /// Thrown when this replica has executed an entry that the group has skipped (invariant 3).
    struct SkippedEntryAppliedError: Error {
        let group: UInt64
        let index: LogIndex
    }

    /// How long an operation that is identical to a skipped one is refused: one day, in nanoseconds
    /// of the group's time.
    private static let quarantineTime: UInt64 = 86_400 * 1_000_000_000
    /// The marker that a session stores as the answer to a skipped request (invariant 1). No
    /// encoded message begins with a zero.
    static let answer: [UInt8] = [0] + Array("skipped".utf8)

    static func hash(_ operation: ArraySlice<UInt8>) -> [UInt8] {
        unsafe SHA256.digest(of: operation.span.bytes).array
    }

    /// Applies the placeholder for an entry that an operator has skipped, which refuses the entry's
    /// request.
    static func apply(
        _ refusal: Command, at index: UInt64, time: UInt64, _ state: inout GroupState
    ) throws(StoreError) -> Sessions.Outcome {
        var (key, value): ([UInt8], [UInt8]) = ([4], [])
        key.append(bigEndian: index)
        value.append(bigEndian: time)
        try state.put(.sessions, key, value + refusal.operation)
        state.skipped = nil
        guard refusal.session != 0 else { return .skipped }
        if let known = try Sessions.outcome(of: refusal.number, in: refusal.session, &state) {
            return known
        }
        try Sessions.keep(answer, to: refusal.number, in: refusal.session, time: time, &state)
        return .skipped
    }

    /// Whether the operation must be refused because an identical one was skipped (invariant 2).
    static func isQuarantined(
        _ operation: ArraySlice<UInt8>, time: UInt64, _ state: inout GroupState
    ) throws(StoreError) -> Bool {
        let rows = try rows(&state)
        guard let last = rows.last, time - min(time, last.time) < quarantineTime else {
            return false
        }
        let hash = hash(operation)
        return rows.contains { $0.hash == hash && time - min(time, $0.time) < quarantineTime }
    }

    /// The rows of all skipped entries, in log order. They are read once and then cached.
    static func rows(_ state: inout GroupState) throws(StoreError) -> [Row] {
        if let rows = state.skipped { return rows }
        let rows = try state.pairs(.sessions, KeyRange(prefix: [4]), countMax: .max).map {
            Row(
                index: $0.key.bigEndian(at: 1), time: $0.value.bigEndian(at: 0),
                hash: Array($0.value[8...]))
        }
        state.skipped = rows
        return rows
    }
}

extension Command {
    /// The placeholder that is applied when an operator skips this encoded command. Nil if the
    /// command never reaches the state machine.
    static func skipping(_ bytes: [UInt8]) -> [UInt8]? {
        guard var command = Command(bytes), command.kind == .request || command.kind == .sessionless
        else { return nil }
        command.time = command.timeMin
        command.kind = .skipped
        command.operation = SkippedEntries.hash(command.operation)[...]
        return command.bytes
    }

    /// The index of the entry to skip, if the encoded command is an operator's decision to skip
    /// one. Nil for any other command, which isn't decoded.
    static func skipTarget(of bytes: [UInt8]) -> UInt64? {
        guard bytes.count >= headerByteCount, bytes[1] == Kind.skip.rawValue else { return nil }
        return Command(bytes)?.number
    }
}

extension Applier {
    /// Replaces the skipped entries of an exported log by their refusals. Returns nil if the state
    /// is being replaced, and so doesn't know all skipped entries of the log.
    func replacingSkipped(
        in log: ExportedLog, from first: LogIndex, of number: UInt64
    ) -> ExportedLog? {
        let end = first + log.entries.count
        guard var group = groups[number], installing[number] == nil, group.base.index + 1 >= end,
            let rows = try? SkippedEntries.rows(&group.machine.state)
        else { return nil }
        var log = log
        for row in rows where first..<end ~= LogIndex(row.index) {
            let place = LogIndex(row.index) - first
            guard let refusal = Command.skipping(log.entries[place].payload) else { continue }
            log.entries[place].payload = refusal
        }
        return log
    }
}
