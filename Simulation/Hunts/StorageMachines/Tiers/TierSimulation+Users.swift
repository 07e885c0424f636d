internal import Chunks
internal import Crypto
internal import KeyValue
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

// The users' actions, and the checks of their answers. Each file is one chunk.
extension TierSimulation {
    enum ReadMethod: CaseIterable {
        case download, range, verified, backup
    }

    private static let answerTime = Duration.seconds(4)

    var deadline: Instant { simulator.now + Self.answerTime }

    func actLater() {
        simulator.schedule(after: random.duration(in: .zero...(.seconds(8) / names.count))) {
            [self] in
            guard areUsersActive else { return }
            // The first chunks are popular, and the last ones grow old.
            let id = names[min(random.index(below: names.count), random.index(below: names.count))]
            switch random.index(below: 10) {
            case 0..<2: save([id, names[random.index(below: names.count)]])
            case 2: save([id], isDeclared: true)
            case 3..<5: delete(id)
            case 5..<7: read(id, .backup)
            default: read(id, random.pick(.download, .range, .verified))
            }
            actLater()
        }
    }

    /// Runs a user's request in the process of a node, which may die meanwhile.
    func request(
        using ids: [Digest],
        _ body: @escaping @Sendable (TierSimulation, StorageClient) async throws -> Void
    ) {
        ids.forEach(noteUse)
        machines.numbers.compactMap(machines.host).randomElement(using: &random)?.run {
            [self] host in
            guard let client = host.client else { return }
            do { try await body(self, client) } catch { count("request failed") }
        }
    }

    func noteUse(of id: Digest) {
        ledger[id].firstUse = min(ledger[id].firstUse, date)
        // A request may reach a holder just before its deadline, and is saved a second later.
        ledger[id].lastUseMax = max(ledger[id].lastUseMax, date + (faults.isActive ? 40 : 6))
    }

    func delete(_ id: Digest) {
        if files.removeValue(forKey: id) != nil { note("file deleted", "\(id.short)") }
    }

    /// A declared upload refers to its chunks from the start. Any other save must be quick.
    func save(_ ids: [Digest], isDeclared: Bool = false, sendsAll: Bool = false) {
        let end = simulator.now + (isDeclared ? Self.answerTime : settings.condemnedTime / 2)
        let pause =
            random.chance(0.5) && areUsersActive
            ? random.duration(in: .zero...(end - simulator.now)) : .zero
        for id in ids where isDeclared { uploads[id] = end }
        request(using: ids) { run, client in
            let missing = sendsAll ? ids : try await run.unstored(among: ids, client)
            for id in missing where !isDeclared || run.files[id] == nil {
                try await client.store(run.content(of: id).buffer, until: run.deadline)
            }
            await client.sleep(pause)
            if isDeclared {
                try await client.keepStored(
                    ids.map { ($0, run.content(of: $0).bytes.count) }, within: Self.answerTime)
            }
            for id in ids where run.simulator.now < end {
                run.note("file saved", "\(id.short)")
                run.files[id] = run.files[id] ?? run.simulator.now
                run.ledger.checkDurability(of: id, "at a save")
            }
        }
    }

    func unstored(among ids: [Digest], _ client: StorageClient) async throws -> [Digest] {
        let (began, before) = (simulator.now, await client.view)
        let byteCounts = try await client.storedByteCounts(of: ids, until: deadline)
        if let view = await client.view, view.epoch == before?.epoch,
            (view.next == nil) == (before?.next == nil)
        {
            for (id, byteCount) in zip(ids, byteCounts) {
                checkAnswer(byteCount, id, view, since: began)
            }
        }
        return zip(ids, byteCounts).filter { $1 == nil }.map(\.0)
    }

    private func checkAnswer(
        _ byteCount: Int?, _ id: Digest, _ view: PlacementView, since began: Instant
    ) {
        func isStored(_ condition: (ReplicaLedger.Period) -> Bool) -> Bool {
            view.forms.contains { code in
                [false, view.next != nil].allSatisfy { isNext in
                    ledger.hasQuorum(view.expectedHolders(of: id, code, isNext: isNext)) {
                        condition(ledger[id, $0].live)
                    }
                }
            }
        }
        if let byteCount {
            if byteCount != content(of: id).bytes.count {
                fail("chunk \(id.short) has another length")
            }
            if !isStored({ $0.wasSometime(since: began) }) {
                fail("a chunk counts as stored: \(ledger.describe(id))")
            }
        } else if isCalm, areUsersActive, isStored({ $0.wasAlways(since: began) }) {
            fail("a chunk counts as not stored: \(ledger.describe(id))")
        }
    }

    /// Reads a file's chunk. The read may fail under faults, but never calls the chunk lost.
    func read(_ id: Digest, _ method: ReadMethod) {
        guard let saved = files[id] else { return }
        let began = simulator.now
        request(using: method == .backup ? [] : [id]) { run, client in
            guard let error = await run.failure(ofReading: id, method, client),
                error.isLoss || run.isCalm,
                run.files[id] == saved, !run.ledger[id].excused.wasSometime(since: began)
            else { return }
            // Two conversions can overtake both passes of a read, but only with such short ages.
            guard run.ledger[id].moveTimes.count(where: { $0 >= began }) < 2 else {
                return run.ledger[id].excused.set(true, at: run.simulator.now)
            }
            run.fail(
                "a read (\(method)) fails after \(run.simulator.now - began), and \(run.ledger.describe(id)): \(error)"
            )
        }
    }

    /// Reads a chunk, and checks the bytes.
    func failure(ofReading id: Digest, _ method: ReadMethod, _ client: StorageClient) async
        -> StorageError?
    {
        let content = content(of: id)
        var range = method == .range ? content.drawRange(&random) : content.bytes.indices
        let (byteCount, hint) = (
            random.chance(0.7) ? content.bytes.count : nil, random.pick(hint, nil)
        )
        let found: [UInt8]
        do {
            switch method {
            case .download, .range:
                if method == .download, random.chance(0.3) {
                    try await client.checkReadable([id], until: deadline)
                }
                let bytes = try await client.reading(
                    id, range, of: byteCount, hint: hint, until: deadline
                ).bytes()
                found = bytes.buffer.withBytes { [UInt8](copying: $0.extracting(bytes.range)) }
            case .verified:
                found = try await client.readChunk(
                    id, byteCount: byteCount, hint: hint, until: deadline
                ).withBytes { [UInt8](copying: $0) }
            case .backup:
                range = range.dropFirst(random.pick(0, range.count / 3))
                let read = ClientReadChunks(chunks: id.array, offset: UInt32(range.lowerBound))
                let answer = await client.contents(of: read, within: Self.answerTime).chunks[0]
                guard !answer.data.isEmpty else {
                    return StorageError(
                        answer.byteCount == 0 ? .refused(.missing) : .noAnswer,
                        "no bytes, and the length \(answer.byteCount)")
                }
                (found, range) = (answer.data, range.prefix(answer.data.count))
            }
        } catch { return error as? StorageError ?? StorageError(.noAnswer, "\(error)") }
        count("read")
        if !content.has(found, at: range) {
            fail("a read (\(method)) of \(range) gives other bytes: \(ledger.describe(id))")
        }
        return nil
    }
}

// A naive model of the shards, which sometimes answer late or not at all.
extension TierSimulation: ChunkReferences {
    private func drawIsAnswered() -> Bool {
        faults.outage(of: .references) == nil && (!faults.isActive || random.chance(0.93))
    }

    private func isReferenced(_ id: Digest) -> Bool {
        files[id] != nil || uploads[id].map { simulator.now < $0 } == true
    }

    func areReferenced(
        _ chunks: [Digest], isOfFiles: Bool, _ answer: @escaping @Sendable ([Bool]?) -> Void
    ) {
        guard drawIsAnswered() else { return answer(nil) }
        let found = chunks.map { isOfFiles ? files[$0] != nil : isReferenced($0) }
        for (id, isReferenced) in zip(chunks, found) where !isReferenced && !isOfFiles {
            ledger[id].unreferencedTimes.append(simulator.now)
            if areUsersActive, random.chance(0.04) { save([id]) }
        }
        let delayMax = Duration.milliseconds(faults.isActive && random.chance(0.1) ? 1_000 : 10)
        simulator.schedule(after: random.duration(in: .zero...delayMax)) { answer(found) }
    }

    func chunks(after last: Digest?, _ answer: @escaping @Sendable ([Digest]?) -> Void) {
        let rest = allNames.filter { id in
            isReferenced(id) && last.map { $0 < id } ?? true
        }
        answer(drawIsAnswered() ? Array(rest.sorted().prefix(10)) : nil)
    }

    func times(_ answer: @escaping @Sendable (ClosedRange<UInt64>?) -> Void) {
        let now = simulator.now.nanoseconds
        answer(drawIsAnswered() ? now...(simulator.now + clockSkew).nanoseconds : nil)
    }
}
