internal import Crypto
internal import Storage
internal import VirtualWorld
internal import World

// The users' actions.
extension ChunkStorageSimulation {
    func actLater() {
        simulator.schedule(after: random.duration(in: .zero...pauseMax)) { [self] in
            guard !isOver, flaw == nil else { return }
            act()
            actLater()
        }
    }

    /// Saves a few large files that are never deleted, so that every placement change moves chunks.
    func saveKeptFiles() {
        for shard in [0, 1] {
            let chunks = (0..<Int.random(in: 1...20, using: &random)).map { _ in
                random.chance(0.5)
                    ? pool.draw(using: &random)
                    : pool.crowded.randomElement(using: &random) ?? pool.names[0]
            }
            saveShort(File(shard: shard, chunks: chunks, isKept: true), pause: .zero)
        }
    }

    private func act() {
        let garbage = deleted.suffix(20).flatMap(\.chunks)
        let chunks = (0..<Int.random(in: 1...chunkCountMax, using: &random)).map { _ in
            (random.chance(returnProbability) ? garbage.randomElement(using: &random) : nil)
                ?? pool.draw(using: &random)
        }
        let file = File(shard: Int.random(in: 0...1, using: &random), chunks: chunks)
        if random.chance(0.3) { inspect(chunks) }
        let number = files.filter { !$0.value.isKept }.keys.sorted().randomElement(using: &random)
        switch (Int.random(in: 0..<100, using: &random), number) {
        case (0..<5, let number?):
            add(files[number])
            coverage.note(.copied)
        case (5..<12, _): bringBack()
        case (12..<35, _): saveNamed(file)
        case (_, let number?) where files.count > fileCountUsual: delete(number)
        default: saveShort(file)
        }
    }

    /// Does something that saves and deletes no file. `others` may be any chunks.
    private func inspect(_ others: [Digest]) {
        guard let number = files.keys.sorted().randomElement(using: &random),
            let own = files[number]?.chunks.shuffled(using: &random).prefix(6)
        else { return }
        let (chunks, id) = (own + others.prefix(1), own[0])
        let offset = random.chance(0.5) ? 0 : Int.random(in: pool[id].indices, using: &random)
        switch Int.random(in: 0..<10, using: &random) {
        case 0: runSomewhere { _, client in _ = try await client.areStored(Array(chunks)) }
        case 1..<3:
            runSomewhere { run, client in
                await client.backUp(Array(chunks), from: offset)
                run.coverage.note(.backedUp)
            }
        case 3:
            let error = random.chance(0.7) ? -1 : 1
            runSomewhere { _, client in try await client.keepStored(id, lengthOffBy: error) }
        case 4: runSomewhere { _, client in try await client.store(others[0]) }
        case 5: runSomewhere { run, client in await client.checkStatus(of: run.machines.numbers) }
        default: read(number)
        }
        hostilePeer?.attack(id, byteCount: pool[id].count)
    }

    private func delete(_ number: Int) {
        guard let file = files.removeValue(forKey: number) else { return }
        deleted.append(file)
        coverage.note(.deleted)
    }

    private func add(_ file: File?, isSaved: Bool = false) {
        guard var file else { return }
        numberLast += 1
        let number = numberLast
        file.saved = isSaved ? simulator.now : nil
        files[number] = file
        if isSaved {
            simulator.note("saved file \(number)")
            returned.subtract(file.chunks)
            for id in file.chunks { ledger.checkQuorum(of: id, "at a save") }
        }
        // Users read the files that they have just saved.
        guard isCalm, isSaved else { return }
        simulator.schedule(after: random.duration(in: .zero...(.seconds(2)))) { [self] in
            if !isOver { read(number) }
        }
    }

    /// Revives a deleted file, as restoring a backup or a snapshot does.
    private func bringBack() {
        guard
            let place = random.chance(0.5)
                ? deleted.indices.first : deleted.indices.randomElement(using: &random)
        else { return }
        simulator.note("a deleted file comes back")
        var file = deleted.remove(at: place)
        file.isKept = random.chance(0.5)
        returned.formUnion(Set(file.chunks).subtracting(chunksOfFiles))
        add(file)
        coverage.note(.broughtBack)
    }

    /// Runs the work in the process of a running node, which may die meanwhile.
    func runSomewhere(
        at node: UInt64? = nil,
        _ body: @escaping @Sendable (ChunkStorageSimulation, CheckedClient) async throws -> Void
    ) {
        let hosts = (node.map { [$0] } ?? machines.numbers).compactMap { machines.host($0) }
        hosts.randomElement(using: &random)?.run { [self] host in
            guard let client = host.client else { return }
            let checked = CheckedClient(client: client, lane: host.lane, ledger: ledger, pool: pool)
            do { try await body(self, checked) } catch { coverage.note(.failed) }
        }
    }

    /// Saves a short file in one command, so no upload protects its chunks from garbage collection
    /// until the command is applied. Chunks that the drive already refers to are sent only if they
    /// aren't stored. `whenChecked` is called after that check.
    func saveShort(
        _ file: File, pause: Duration? = nil, whenChecked: @escaping @Sendable () -> Void = {}
    ) {
        let checked =
            time(of: Int.random(in: 0...1, using: &random))
            + random.duration(in: .zero...skewMax)
        let pause = pause ?? random.duration(in: .zero...(checkTimeMax * 1.2))
        runSomewhere { run, client in
            for id in try await run.chunksToSend(of: file, client) { try await client.store(id) }
            whenChecked()
            await client.client.sleep(pause)
            guard run.time(of: file.shard) <= checked + run.checkTimeMax else {
                return run.coverage.note(.checkTooOld)
            }
            run.add(file, isSaved: true)
            run.coverage.note(.savedShort)
        }
    }

    /// Saves a file through an upload: declares its chunks to the shard, which answers which of
    /// them need not be sent.
    func saveNamed(_ file: File) {
        numberLast += 1
        let number = numberLast
        uploads[number] = file
        simulator.schedule(after: .seconds(15)) { [self] in uploads[number] = nil }
        let pauses = (0..<2).map { _ in random.duration(in: .zero...(.seconds(7))) }
        runSomewhere { run, client in
            let missing = try await run.chunksToSend(of: file, client)
            await client.client.sleep(pauses[0])
            for id in missing { try await client.store(id) }
            await client.client.sleep(pauses[1])
            try await client.keepStored(file.chunks)
            guard run.uploads.removeValue(forKey: number) != nil else { return }
            run.add(file, isSaved: true)
            run.coverage.note(.savedNamed)
        }
    }

    private func chunksToSend(of file: File, _ client: CheckedClient) async throws -> [Digest] {
        let known = Set(files.values.filter { $0.shard == file.shard }.flatMap(\.chunks))
        let areStored = try await client.areStored(file.chunks)
        return zip(file.chunks, areStored).filter { !known.contains($0.0) || !$0.1 }.map(\.0)
    }

    private func read(_ number: Int) {
        guard let chunks = files[number]?.chunks.shuffled(using: &random) else { return }
        runSomewhere { run, client in
            _ = await client.findsLoss(among: chunks)
            for id in chunks.prefix(4) {
                let range = run.drawRange(of: run.pool[id].count)
                let isSafe = !run.returned.contains(id) && !run.ledger[id].isExcused
                do { try await client.read(id, range) } catch {
                    guard run.isCalm, isSafe, !run.ledger[id].isExcused, run.files[number] != nil
                    else { return }
                    run.ledger.fail("chunk \(id) of a file can't be read: \(error)")
                }
                run.coverage.note(range == run.pool[id].indices ? .read : .readRange)
            }
        }
    }

    /// Draws a whole chunk or a part of it, equally often.
    private func drawRange(of byteCount: Int) -> Range<Int> {
        guard random.chance(0.5) else { return 0..<byteCount }
        let start = Int.random(in: 0..<byteCount, using: &random)
        return start..<Int.random(in: start + 1...byteCount, using: &random)
    }

    /// Sometimes replaces a file whose chunk was marked for deletion while the file was saved. The
    /// new file has the same chunk, and comes before the garbage collector checks references again.
    func replaceCondemnedFiles() {
        for (number, file) in files.sorted(by: { $0.key < $1.key })
        where file.chunks.count <= chunkCountMax && file.chunks.contains(where: ledger.isCondemned)
        {
            if random.chance(0.3) { saveShort(file) { [self] in delete(number) } }
        }
    }
}
