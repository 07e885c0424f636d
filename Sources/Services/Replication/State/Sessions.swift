internal import KeyValue

/// A group's record of its clients. A retried request gets its first answer, and isn't executed
/// twice. Sessions are part of the replicated state, so all replicas agree on them.
///
///     0 | session             → last seen (8), the highest number whose answer was evicted (8)
///     1 | session | slot (1)  → number of a request (8), its answer
///     2 | last seen | session → nothing; sorts the longest idle session first
///     3                       → how many sessions there are (8)
///     4 | index               → see `SkippedEntries`
///
/// All numbers are big-endian. A request's slot is its number modulo `windowCount`, so a new answer
/// overwrites the oldest, and nothing has to be removed. A session's ID is the index of the entry
/// that opened it. The upper 16 bits hold the group's epoch, because a recovery may shorten the
/// log. So no ID is used twice, and a late duplicate of an open command can't revive an expired
/// session.
///
/// 1. A request number is executed at most once. Its answer is kept until `windowCount` higher
///    numbers have arrived, or the session's answers exceed `answerByteCountMax`. Answers are
///    evicted lowest number first, but the highest always stays. An evicted number is refused.
/// 2. A session expires after `timeout` of the group's time without activity. Its requests are then
///    refused, executed or not. A session that was last seen at time 0, when the date was unknown,
///    is removed only by (invariant 3).
/// 3. There are at most `countMax` sessions. A new session evicts the one that has been idle
///    longest, or is refused if that one was active within `evictionAge`.
package enum Sessions {
    /// The number of requests that a client may have in flight at a time.
    package static let windowCount: UInt64 = 64
    /// The limit for the stored answers of one session.
    package static let answerByteCountMax = 64 << 10
    /// How long an idle session lives, in nanoseconds of the group's time.
    package static let timeout: UInt64 = 3_600 * 1_000_000_000
    package static let countMax: UInt64 = 16_384
    package static let evictionAge = timeout / 12
    /// The precision of a session's last-activity time, in nanoseconds. It is coarse, so that few
    /// requests have to update the session's rows.
    private static let refreshInterval = timeout / 16
    /// The maximum number of sessions that one command expires, so that no command takes long.
    private static let expiredCountMax = 8

    /// The result of a command. The bytes are returned to the caller.
    package enum Outcome: Equatable, Sendable {
        case opened(session: UInt64)
        case done([UInt8])
        /// The session is unknown or has expired.
        case expired
        /// The request is older than the answers that are remembered.
        case forgotten
        /// The limit for sessions is reached.
        case tooManySessions
        /// The entry isn't a valid command, or has a version that this release doesn't know.
        case malformed
        /// The command had no effect, because the machine's rows contradict each other.
        case inconsistent
        /// The command had no effect, because an operator has skipped this entry, or an identical
        /// one.
        case skipped
    }

    static func expire(time: UInt64, _ state: inout GroupState) throws(StoreError) {
        guard time > timeout, state.sessions.oldestSeen < time - timeout else { return }
        let order = try state.pairs(
            .sessions, KeyRange(from: orderPrefix(lastSeen: 1), to: [3]),
            countMax: expiredCountMax + 1)
        // From now on, no session can have an earlier last-seen time.
        state.sessions.oldestSeen = time
        for (place, pair) in order.enumerated() {
            let lastSeen = pair.key.bigEndian(at: 1)
            guard place < expiredCountMax, lastSeen < time - timeout else {
                state.sessions.oldestSeen = lastSeen
                return
            }
            try forget(pair.key.bigEndian(at: 9), lastSeen: lastSeen, &state)
        }
    }

    private static func forget(
        _ session: UInt64, lastSeen: UInt64, _ state: inout GroupState
    ) throws(StoreError) {
        state.sessions[session] = nil
        try state.remove(.sessions, orderKey(lastSeen: lastSeen, session))
        try state.remove(.sessions, sessionKey(session))
        for answer in try answers(of: session, state) {
            try state.remove(.sessions, answer.key)
        }
        try setCount(max(1, count(state)) - 1, &state)
    }

    static func open(_ session: UInt64, time: UInt64, _ state: inout GroupState)
        throws(StoreError) -> Outcome
    {
        if try count(state) >= countMax {
            let oldest = try state.pairs(.sessions, KeyRange(prefix: [2]), countMax: 1).first?.key
            guard let oldest, oldest.bigEndian(at: 1) + evictionAge <= time else {
                return .tooManySessions
            }
            try forget(oldest.bigEndian(at: 9), lastSeen: oldest.bigEndian(at: 1), &state)
        }
        state.put(.sessions, sessionKey(session), sessionRow(lastSeen: time), replacing: nil)
        state.put(.sessions, orderKey(lastSeen: time, session), [], replacing: nil)
        state.sessions[session] = SessionTable.Session(lastSeen: time)
        try setCount(count(state) + 1, &state)
        return .opened(session: session)
    }

    /// Keeps a session alive without a request.
    static func renew(
        _ session: UInt64, time: UInt64, _ state: inout GroupState
    ) throws(StoreError) -> Outcome {
        guard let known = try known(session, &state) else { return .expired }
        try see(session, known, time: time, &state)
        return .done([])
    }

    private static func see(
        _ session: UInt64, _ known: SessionTable.Session, time: UInt64, _ state: inout GroupState
    ) throws(StoreError) {
        guard time >= known.lastSeen + refreshInterval else { return }
        try state.remove(.sessions, orderKey(lastSeen: known.lastSeen, session))
        state.put(.sessions, orderKey(lastSeen: time, session), [], replacing: nil)
        try state.put(
            .sessions, sessionKey(session),
            sessionRow(lastSeen: time, forgottenThrough: known.forgottenThrough))
        state.sessions.see(session, time: time)
    }

    private static func count(_ state: GroupState) throws(StoreError) -> UInt64 {
        try state.read(.sessions, [3])?.bigEndian(at: 0) ?? 0
    }

    private static func setCount(_ count: UInt64, _ state: inout GroupState) throws(StoreError) {
        var row: [UInt8] = []
        row.append(bigEndian: count)
        try state.put(.sessions, [3], row)
    }

    /// The outcome of a request that must not be executed. Nil if it should be executed now.
    static func outcome(
        of number: UInt64, in session: UInt64, _ state: inout GroupState
    ) throws(StoreError) -> Outcome? {
        guard let known = try known(session, &state) else { return .expired }
        guard number > known.forgottenThrough, number &+ windowCount > known.highest,
            number < .max - windowCount
        else { return .forgotten }
        guard known.number(at: place(of: number)) == number else { return nil }
        guard let row = try state.read(.sessions, answerKey(session, place(of: number))) else {
            throw StoreError(.corrupt, "an answer of session \(session) is missing")
        }
        let answer = Array(row[8...])
        return answer == SkippedEntries.answer ? .skipped : .done(answer)
    }

    /// Remembers the answer to a request that was executed.
    static func keep(
        _ answer: [UInt8], to number: UInt64, in session: UInt64, time: UInt64,
        _ state: inout GroupState
    ) throws(StoreError) {
        let place = place(of: number)
        guard let old = try known(session, &state).map({ $0.hash(at: place) }) else {
            preconditionFailure("the session existed before the request was executed")
        }
        var row: [UInt8] = []
        row.reserveCapacity(8 + answer.count)
        row.append(bigEndian: number)
        row += answer
        let hash = state.put(.sessions, answerKey(session, place), row, replacing: old)
        state.sessions.keep(number, hash, answer.count, at: place, of: session)
        guard let known = state.sessions[session] else { return }
        try see(session, known, time: time, &state)
        if known.byteCount > answerByteCountMax { try evictAnswers(session, &state) }
    }

    /// Evicts answers, lowest number first, until the rest fit.
    private static func evictAnswers(_ session: UInt64, _ state: inout GroupState)
        throws(StoreError)
    {
        guard var known = state.sessions[session] else { return }
        while known.byteCount > answerByteCountMax, let lowest = known.lowest,
            lowest < known.highest
        {
            let place = place(of: lowest)
            try state.remove(.sessions, answerKey(session, place))
            known.forget(through: lowest, at: place)
        }
        try state.put(
            .sessions, sessionKey(session),
            sessionRow(lastSeen: known.lastSeen, forgottenThrough: known.forgottenThrough))
        state.sessions[session] = known
    }

    private static func known(
        _ session: UInt64, _ state: inout GroupState
    ) throws(StoreError) -> SessionTable.Session? {
        if let known = state.sessions[session] { return known }
        guard let row = try state.read(.sessions, sessionKey(session)) else { return nil }
        var known = SessionTable.Session(
            lastSeen: row.bigEndian(at: 0), forgottenThrough: row.bigEndian(at: 8))
        for answer in try answers(of: session, state) {
            known.keep(
                answer.value.bigEndian(at: 0), state.hash(.sessions, answer.key, answer.value),
                answer.value.count - 8, at: Int(answer.key[9]))
        }
        state.sessions[session] = known
        return known
    }

    private static func answers(
        of session: UInt64, _ state: GroupState
    ) throws(StoreError) -> [Pair] {
        var prefix: [UInt8] = [1]
        prefix.append(bigEndian: session)
        return try state.pairs(
            .sessions, KeyRange(prefix: prefix), countMax: Int(windowCount))
    }

    private static func place(of number: UInt64) -> Int { Int(number % windowCount) }

    private static func sessionKey(_ session: UInt64) -> [UInt8] {
        var key: [UInt8] = [0]
        key.append(bigEndian: session)
        return key
    }

    private static func answerKey(_ session: UInt64, _ place: Int) -> [UInt8] {
        var key: [UInt8] = [1]
        key.append(bigEndian: session)
        key.append(UInt8(place))
        return key
    }

    private static func orderPrefix(lastSeen: UInt64) -> [UInt8] {
        var key: [UInt8] = [2]
        key.append(bigEndian: lastSeen)
        return key
    }

    private static func orderKey(lastSeen: UInt64, _ session: UInt64) -> [UInt8] {
        var key = orderPrefix(lastSeen: lastSeen)
        key.append(bigEndian: session)
        return key
    }

    private static func sessionRow(lastSeen: UInt64, forgottenThrough: UInt64 = 0) -> [UInt8] {
        var row: [UInt8] = []
        row.append(bigEndian: lastSeen)
        row.append(bigEndian: forgottenThrough)
        return row
    }
}

/// An in-memory cache of recently used client sessions, which saves reading their rows for each
/// request. It isn't part of the replicated state: a session that isn't cached is read from the
/// store.
package struct SessionTable: Sendable {
    /// The approximate memory of a session with all its answers.
    package static let sessionByteCount = 3 << 10

    struct Session: Sendable {
        var lastSeen: UInt64
        /// The answers to requests up to this request number have been evicted.
        private(set) var forgottenThrough: UInt64
        private(set) var highest: UInt64 = 0
        /// The total size of the answers.
        private(set) var byteCount = 0
        /// The stored answers, indexed by slot. Slots past the end or with number 0 have no row.
        private var answers: [(number: UInt64, byteCount: Int, hash: KeyValueHash)] = []

        init(lastSeen: UInt64, forgottenThrough: UInt64 = 0) {
            self.lastSeen = lastSeen
            self.forgottenThrough = forgottenThrough
            highest = forgottenThrough
        }

        /// The lowest request number that has a stored answer.
        var lowest: UInt64? { answers.lazy.map(\.number).filter { $0 > 0 }.min() }

        func number(at place: Int) -> UInt64 {
            place < answers.count ? answers[place].number : 0
        }

        func hash(at place: Int) -> KeyValueHash? {
            number(at: place) > 0 ? answers[place].hash : nil
        }

        mutating func keep(_ number: UInt64, _ hash: KeyValueHash, _ byteCount: Int, at place: Int)
        {
            highest = max(highest, number)
            while answers.count <= place { answers.append((0, 0, hash)) }
            self.byteCount += byteCount - answers[place].byteCount
            answers[place] = (number, byteCount, hash)
        }

        mutating func forget(through number: UInt64, at place: Int) {
            forgottenThrough = max(forgottenThrough, number)
            byteCount -= answers[place].byteCount
            answers[place].number = 0
            answers[place].byteCount = 0
        }
    }

    private var sessions: [UInt64: Session] = [:]
    var count: Int { sessions.count }
    /// A lower bound for the last-activity times of all sessions.
    var oldestSeen: UInt64 = 0

    subscript(session: UInt64) -> Session? {
        get { sessions[session] }
        set { sessions[session] = newValue }
    }

    /// Empties the cache. Sessions are reloaded on use.
    mutating func removeAll() { sessions = [:] }

    // Updates a session's last-seen time in place, to avoid copying its stored answers.

    mutating func see(_ session: UInt64, time: UInt64) {
        sessions[session]?.lastSeen = time
    }

    mutating func keep(
        _ number: UInt64, _ hash: KeyValueHash, _ byteCount: Int, at place: Int, of session: UInt64
    ) {
        sessions[session]?.keep(number, hash, byteCount, at: place)
    }
}
