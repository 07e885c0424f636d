internal import KeyValue
internal import Schema

// Stored answers to commands with a request id, which detect a client's retry through another
// gateway.
//
// 1. Only accepted commands are kept, so a refused one can be tried again under its id.
// 2. An id belongs to one request, which its digest identifies. Another request under it is refused.
// 3. An answer is kept for `requestTime`, and as long as it is one of the last `requestCountMax`.
extension Transaction {
    func answer(to request: ControlRequest) throws(Failure) -> ControlAnswer? {
        let key = ControlKeys.request(request.id, by: actor)
        guard let known = try row(ControlRequestRow.self, at: key), !isForgotten(known.time)
        else { return nil }
        guard known.digest == request.digest else { throw refusal(.requestReused) }
        return try decode(ControlAnswer.self, known.answer, at: key)
    }

    func keep(_ answer: ControlAnswer, to request: ControlRequest) throws(Failure) {
        let key = ControlKeys.request(request.id, by: actor)
        if let old = try row(ControlRequestRow.self, at: key) { forget(key, old.time) }
        let kept = ControlRequestRow(time: time, digest: request.digest, answer: try encode(answer))
        try put(kept, at: key)
        put(bytes: [], at: ControlKeys.answered(time, key.dropFirst()))
        cluster.requestCount = (cluster.requestCount ?? 0) + 1
        try evictOldRequests()
    }

    private func isForgotten(_ answered: UInt64) -> Bool {
        time > answered && time - answered > limits.requestTime
    }

    /// Evicts up to two old stored answers for each new request, so that a table above its limit
    /// shrinks.
    private func evictOldRequests() throws(Failure) {
        let prefix = ControlKeys.table(.answered)
        var old: [(key: [UInt8], time: UInt64)] = []
        try scan(prefix) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            guard let answered = reader.fixed() else { throw damaged("a request", prefix + rest) }
            let isTooMany = (cluster.requestCount ?? 0) > limits.requestCountMax + UInt64(old.count)
            guard old.count < 2, isTooMany || isForgotten(answered) else { return false }
            old.append((ControlKeys.table(.request) + rest.dropFirst(8), answered))
            return true
        }
        for (key, time) in old { forget(key, time) }
    }

    private func forget(_ key: [UInt8], _ time: UInt64) {
        remove(key)
        remove(ControlKeys.answered(time, key.dropFirst()))
        let count = cluster.requestCount ?? 0
        cluster.requestCount = count > 1 ? count - 1 : nil
    }
}
