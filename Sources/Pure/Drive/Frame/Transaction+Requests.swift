internal import KeyValue
internal import Schema

// Stored answers to requests with an id. Sessions detect retries by a gateway; these rows detect a
// client's retry through another gateway.
//
// 1. Only accepted commands are kept, so a refused one can be tried again under its id.
// 2. The lookup comes before every check. So a retry is never refused because its first attempt
//    took the name, changed the revision or filled the quota.
// 3. An answer is kept for `requestTime`, and as long as it is one of its user's last
//    `requestCountMax`. So nobody can displace another user's answers. Guests count as one user.
// 4. An id belongs to one request, which its digest identifies. Another request under it is refused.
// 5. A command whose answer is too large to keep is refused, because a retry would repeat it.
// 6. Answers cost no quota, so a large one counts as several. That bounds their bytes too. The
//    weight is in the answer's row in the index by time, where an empty row means one.
extension Transaction {
    func answer(
        to request: FixedBytes<16>, digest: FixedBytes<32>?
    ) throws(Failure) -> DriveAnswer? {
        guard let known = try storedRequest(request) else { return nil }
        guard known.digest == digest else { throw refusal(.requestReused) }
        return known.answer
    }

    func storedRequest(
        _ request: FixedBytes<16>
    ) throws(Failure) -> (answer: DriveAnswer, digest: FixedBytes<32>?)? {
        let key = keys.request(request, by: actor.user)
        guard let known = try row(RequestRow.self, at: key), time <= known.time + limits.requestTime
        else { return nil }
        guard let answer = decoded(DriveAnswer.self, known.answer) else {
            throw damaged("a request", key)
        }
        return (answer, known.digest)
    }

    func keep(
        _ answer: DriveAnswer, to request: FixedBytes<16>, digest: FixedBytes<32>?
    ) throws(Failure) {
        let bytes = try encode(answer)
        guard bytes.count <= Self.answerByteCountMax else {
            throw refusal(.answerTooLarge, limit: UInt64(Self.answerByteCountMax))
        }
        let key = keys.request(request, by: actor.user)
        if let old = try row(RequestRow.self, at: key) { try forget(key, old.time) }
        try put(RequestRow(time: time, answer: bytes, digest: digest), at: key)
        let weight = UInt64(1 + bytes.count / Limits.byteCountPerAnswer)
        var value: [UInt8] = []
        if weight > 1 { value.append(ordered: weight) }
        try put(bytes: value, at: keys.answered(time, key, guest: guest))
        try setRequestCount(requestCount(guest: guest) + weight)
        try evictOldRequests(for: key, weight: weight)
    }

    /// Decodes a row of the index by time (invariant 6).
    static func answerWeight(_ value: [UInt8]) -> UInt64 {
        var reader = KeyReader(value[...])
        return min(reader.ordered() ?? 1, UInt64(answerByteCountMax))
    }

    /// The whole row has to fit into the 128 KiB of a `SlotPair`, or its slot couldn't move.
    static let answerByteCountMax = 127 << 10

    /// The acting user's id, or nil if the actor is the drive's owner.
    private var guest: UInt64? { isOwningAccount ? nil : actor.user }

    /// The total weight of the answers stored for the retries of a user. `guest` is nil for the
    /// drive's owner.
    func requestCount(guest: UInt64?) throws(Failure) -> UInt64 {
        guard let guest else { return drive.requestCount ?? 0 }
        return try counter(keys.requestCount(ofGuest: guest))
    }

    private func setRequestCount(_ count: UInt64) throws(Failure) {
        guard let guest else {
            drive.requestCount = count > 0 ? count : nil
            return
        }
        let key = keys.requestCount(ofGuest: guest)
        if count > 0 { try putCounter(count, at: key) } else { try remove(key) }
    }

    /// Evicts old stored answers until they outweigh the new one, so that a table above its limit
    /// shrinks. The new answer always stays.
    private func evictOldRequests(for newKey: [UInt8], weight: UInt64) throws(Failure) {
        let prefix = keys.answered(guest: guest)
        let count = try requestCount(guest: guest)
        var old: [(key: [UInt8], time: UInt64)] = []
        var freed: UInt64 = 0
        try scan(prefix) { (rest, value) throws(Failure) in
            var reader = KeyReader(rest)
            guard let answered = reader.fixed() else { throw damaged("a request", prefix + rest) }
            let isTooMany = count > limits.requestCountMax + freed
            guard freed <= weight, isTooMany || time > answered + limits.requestTime else {
                return false
            }
            let key = keys.table(.request) + rest.dropFirst(8)
            guard key != newKey else { return true }
            old.append((key, answered))
            freed += Self.answerWeight(value)
            return true
        }
        for (key, time) in old { try forget(key, time) }
    }

    private func forget(_ key: [UInt8], _ time: UInt64) throws(Failure) {
        let indexKey = keys.answered(time, key, guest: guest)
        let weight = Self.answerWeight(try bytes(at: indexKey) ?? [])
        try remove(key)
        try remove(indexKey)
        try setRequestCount(max(requestCount(guest: guest), weight) - weight)
    }
}
