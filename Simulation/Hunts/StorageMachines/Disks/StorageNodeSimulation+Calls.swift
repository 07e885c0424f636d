internal import Chunks
internal import Coding
internal import Crypto
internal import Schema
internal import Storage
internal import VirtualWorld

// The calls of the storage protocol, and what each reply must be.
extension StorageNodeSimulation {
    func call() {
        let idle = chunks.filter { $0.callCount == 0 }.shuffled(using: &random)
        guard let chunk = idle.first else { return }
        let some = Array(idle.prefix(random.pick(1, 2, 4)))
        let epoch = self.epoch + 1 - random.pick(0, 1, 1, 1, 1, 1, 1, 2)
        switch random.index(below: 20) {
        case 0..<5:
            for chunk in some.prefix(2) + random.pick([], [], [chunk]) { store(chunk, epoch) }
        case 5: storeCorrupted(chunk)
        case 6..<9: read(chunk)
        case 9..<11: stat(some, epoch)
        case 11..<14: condemn(some, epoch)
        case 14..<17: delete(some, epoch)
        case 17: describe(chunk)
        case 18: list(chunk.content.id.partitionNumber, idle, epoch)
        default:
            // A new chunk takes the place of an old one, since nothing here purges chunks.
            chunks.removeAll { $0 === chunk && $0.content.bytes.count > 4 }
            if chunks.count < 8 { chunks.append(Chunk(ChunkContent(drawing: &random))) }
            compareDigests()
        }
    }

    private func send(_ call: StorageCallCall, _ ticket: UInt64) {
        connection?.deliver(StorageCall(ticket: ticket, call: call))
    }

    /// Narrows the chunk's possible phases to those that agree with a reply (invariant 1).
    private func observe(_ chunk: Chunk, in phases: Set<Phase>, by call: String) {
        guard chunk.phases.isDisjoint(with: phases) else {
            // A write that the index has refused may still take effect.
            if !disk.hasSeenErrors { chunk.phases.formIntersection(phases) }
            return
        }
        let names = [phases, chunk.phases].map {
            $0.map { "\($0)" }.sorted().joined(separator: " or ")
        }
        fail("\(call) shows chunk \(chunk.content.id) as \(names[0]), but it is \(names[1])")
    }

    // MARK: Storing

    private func store(_ chunk: Chunk, _ epoch: UInt64) {
        simulator.note("store \(chunk.content.id)")
        chunk.allow(.stored)
        chunk.isNumberCurrent = false
        let ticket = expectReply(about: [chunk], epoch: epoch) { [self] reply, _ in
            guard reply != nil else { return }
            simulator.note("stored \(chunk.content.id)")
            checkConfirmation(under: epoch)
            (chunk.phases, chunk.earlierPhases) = ([.stored], [.stored])
            chunk.voidedCount = chunk.numbers.count
        }
        sendPieces(of: chunk.content.bytes, as: chunk.content, epoch, ticket)
    }

    private func storeCorrupted(_ chunk: Chunk) {
        var bytes = chunk.content.bytes
        bytes[random.index(below: bytes.count)] ^= 1
        let ticket = expectReply(about: [chunk], expecting: [.malformed]) { [self] reply, _ in
            if case .done? = reply { fail("a chunk that was corrupted in transit is stored") }
        }
        sendPieces(of: bytes, as: chunk.content, epoch, ticket)
    }

    private func sendPieces(
        of bytes: [UInt8], as content: ChunkContent, _ epoch: UInt64, _ ticket: UInt64
    ) {
        var piece = StoreChunk(
            chunk: content.id.fixed, byteCount: UInt32(bytes.count), offset: 0,
            checksum: unsafe CRC32C.checksum(of: content.bytes.span.bytes), epoch: epoch,
            forMaintenance: random.chance(0.4))
        let size = random.pick(4_000, bytes.count, max(1, bytes.count - 1))
        for offset in stride(from: 0, to: bytes.count, by: size) {
            piece.offset = UInt32(offset)
            connection?.deliver(
                StorageCall(ticket: ticket, call: .store(piece)), bytes[offset...].prefix(size))
        }
    }

    // MARK: Reading

    private func read(_ chunk: Chunk) {
        let content = chunk.content
        var range = random.chance(0.4) ? content.bytes.indices : content.drawRange(&random)
        let isInside = random.chance(0.95)
        if !isInside { range = range.lowerBound..<content.bytes.count + 1 }
        simulator.note("read \(content.id)")
        // Reading a deleted chunk stores it again.
        if chunk.phases.contains(.deleted) { chunk.allow(.stored) }
        let ticket = expectReply(
            about: [chunk], byteCount: range.count,
            expecting: isInside ? [.missing] : [.missing, .malformed]
        ) { [self] reply, bytes in
            if case .failed(let failure)? = reply, failure.code == .missing {
                // A deleted chunk that can't be read is reported as missing.
                observe(
                    chunk, in: disk.hasSeenErrors ? [.absent, .deleted] : [.absent], by: "read")
            }
            guard case .piece(let piece)? = reply else { return }
            observe(chunk, in: [.stored, .condemned, .deleted], by: "read")
            if !content.has(bytes, at: range) {
                fail("a read of \(range) of chunk \(content.id) returns wrong bytes")
            }
            let checksum = unsafe CRC32C.checksum(of: bytes.span.bytes)
            let needsChecksum =
                range == content.bytes.indices && chunk.phases == [.stored]
                && !isMarkedDamaged(chunk)
            if piece.checksum != checksum, piece.checksum != nil || needsChecksum {
                fail("a read of chunk \(content.id) lacks the right checksum")
            }
            if !disk.hasSeenErrors { chunk.phases.remove(.deleted) }
        }
        let read = ReadChunk(
            chunk: content.id.fixed, offset: UInt32(range.lowerBound),
            byteCount: UInt32(range.count), forMaintenance: random.chance(0.3),
            isLastCopy: random.chance(0.1))
        send(.read(read), ticket)
    }

    private func stat(_ some: [Chunk], _ epoch: UInt64) {
        let ticket = expectReply(about: some, epoch: epoch) { [self] reply, _ in
            guard case .lengths(let lengths)? = reply else { return }
            checkConfirmation(under: epoch)
            for (place, chunk) in some.enumerated() {
                let byteCount = unsafe lengths.byteCounts.span.bytes.number(at: 4 * place)
                let isStored = byteCount == chunk.content.bytes.count
                if !isStored, isMarkedDamaged(chunk) { continue }
                observe(
                    chunk, in: isStored ? [.stored] : [.absent, .condemned, .deleted], by: "stat")
            }
        }
        send(.stat(StatChunks(chunks: some.flatMap(\.content.id.array), epoch: epoch)), ticket)
    }

    func describe(_ chunk: Chunk) {
        let ticket = expectReply(about: [chunk]) { [self] reply, _ in
            guard case .state(let state)? = reply else { return }
            let phase: Phase =
                state.byteCount != nil
                ? state.condemnedUntil != nil ? .condemned : .stored
                : state.deleted != nil ? .deleted : .absent
            observe(chunk, in: [phase], by: "describe")
        }
        send(.describe(DescribeChunk(chunk: chunk.content.id.fixed)), ticket)
    }

    /// Lists a partition page by page, and compares it with the idle chunks.
    private func list(
        _ partition: Int, _ idle: [Chunk], _ epoch: UInt64, found earlier: [Digest] = []
    ) {
        let members = idle.filter { $0.content.id.partitionNumber == partition }
        let ticket = expectReply(about: members, expecting: [.behind]) { [self] reply, _ in
            guard case .names(let names)? = reply else { return }
            if epoch > self.epoch { fail("a partition is listed under an unknown placement") }
            let found = earlier + ChunkList.decoded(names.chunks).map(\.id)
            guard found.allSatisfy({ $0.partitionNumber == partition }),
                zip(found, found.dropFirst()).allSatisfy({ $0 < $1 })
            else { return fail("the list of partition \(partition) is wrong") }
            guard !names.hasMore else { return list(partition, members, epoch, found: found) }
            for chunk in members {
                let isListed = found.contains(chunk.content.id)
                observe(
                    chunk, in: isListed ? [.stored, .condemned] : [.absent, .deleted], by: "list")
            }
        }
        let page = ListChunks(
            partition: UInt32(partition), after: earlier.last?.fixed, epoch: epoch)
        send(.list(page), ticket)
    }

    /// The digests must count the stored chunks, and must not claim a newer placement than theirs.
    private func compareDigests() {
        let stored = chunks.filter { $0.callCount == 0 && $0.phases == [.stored] }
        let wasFailed = isDiskFailed
        let ticket = expectReply(about: stored) { [self] reply, _ in
            guard case .digests(let digests)? = reply else { return }
            let partitions = PartitionDigests.decoded(digests.digests) ?? []
            if wasFailed || digests.epoch > epoch || partitions.isEmpty
                || stored.contains(where: { partitions[$0.content.id.partitionNumber].count == 0 })
            {
                fail("the partition digests are wrong, or come from a failed disk")
            }
        }
        send(.digest(DigestChunks()), ticket)
    }

    // MARK: Deleting

    private func condemn(_ some: [Chunk], _ epoch: UInt64) {
        for chunk in some where epoch >= self.epoch {
            simulator.note("condemn \(chunk.content.id)")
            if chunk.phases.contains(.stored) { chunk.allow(.condemned) }
            chunk.isNumberCurrent = false
        }
        let ticket = expectReply(about: some, epoch: epoch) { [self] reply, _ in
            guard case .numbers(let reply)? = reply else { return }
            for (place, chunk) in some.enumerated() {
                let number = unsafe reply.numbers.span.bytes.uint64(at: 8 * place)
                observe(chunk, in: number == 0 ? [.absent, .deleted] : [.condemned], by: "condemn")
                guard number != 0 else { continue }
                (chunk.phases, chunk.isNumberCurrent) = ([.condemned], true)
                chunk.numbers.append(number)
            }
        }
        let ids = some.flatMap(\.content.id.array)
        send(.condemn(CondemnChunks(chunks: ids, epoch: epoch)), ticket)
    }

    private func delete(_ some: [Chunk], _ epoch: UInt64) {
        var certain: [Chunk] = []
        let numbers = some.map { (chunk) -> UInt64 in
            let place = chunk.numbers.count - random.pick(1, 1, 1, 2)
            guard place >= 0 else { return 0 }
            let isLast = place == chunk.numbers.count - 1
            simulator.note("delete \(chunk.content.id) with mark \(place)")
            if epoch >= self.epoch, place >= chunk.voidedCount, chunk.phases.contains(.condemned),
                isLast || !chunk.isNumberCurrent
            {
                if chunk.isNumberCurrent { certain.append(chunk) }
                chunk.allow(.deleted)
                chunk.isNumberCurrent = false
            }
            return chunk.numbers[place]
        }
        let ticket = expectReply(about: some, epoch: epoch) { reply, _ in
            for chunk in certain where reply != nil { chunk.phases = [.deleted] }
        }
        let delete = DeleteChunks(
            chunks: some.flatMap(\.content.id.array),
            numbers: numbers.flatMap(\.littleEndianByteArray), epoch: epoch)
        send(.deleteChunks(delete), ticket)
    }
}
