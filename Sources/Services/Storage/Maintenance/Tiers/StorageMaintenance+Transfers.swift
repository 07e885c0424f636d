internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import World

// Reading chunks from their listed pieces, and writing pieces. Writing a piece is safe at any time.
extension StorageMaintenance {
    /// The pieces of one chunk that are to be written.
    struct Transfer {
        let chunk: ChunkPieces
        let targets: [PieceHolder]
        /// The only form to read from, or nil for any tier.
        var source: ChunkForm?
        /// Whether the chunk can't lose another node, so that the transfer doesn't yield to users.
        var isUrgent = false

        var byteCount: Int { targets.reduce(0) { $0 + chunk.byteCount / $1.form.neededCount } }

        /// The bytes that count against the rate limit under user load. All collectors work at
        /// once, and each reads a whole chunk to make one fragment, so those reads count too.
        var throttledByteCount: Int {
            let isCopy = targets.allSatisfy { target in
                chunk.pieces.keys.contains { $0.kind == target.kind }
            }
            return byteCount + (isCopy ? 0 : chunk.byteCount)
        }
    }

    /// Carries out transfers at the rate of a repair, the urgent ones first. Returns the errors.
    func carryOut(
        _ transfers: [Transfer], as step: MaintenanceFailures.Step, _ view: PlacementView
    ) async -> [Digest: StorageError] {
        let all = transfers.filter { !$0.targets.isEmpty }
        let batches = (all.filter(\.isUrgent) + all.filter { !$0.isUrgent }).batches(
            countMax: await client.isBusy ? limits.fetchedCountMaxBusy : limits.fetchedCountMax,
            weightMax: limits.fetchedByteCountMax, weight: \.chunk.byteCount)
        var errors: [Digest: StorageError] = [:]
        for batch in batches {
            for (transfer, result) in await concurrently(batch, { try await $0.carryOut($1, view) })
            {
                do throws(StorageError) {
                    if case .failure(let error) = result {
                        // A transfer that found no memory beside the others tries again alone.
                        guard error.kind == .refused(.busy) else { throw error }
                        try await carryOut(transfer, view)
                    }
                    if step == .repair {
                        statistics.repairedCount += UInt64(transfer.targets.count)
                        statistics.repairedByteCount += UInt64(transfer.byteCount)
                    }
                    let isThrottled = await client.isBusy && !transfer.isUrgent
                    await pace(
                        isThrottled ? transfer.throttledByteCount : transfer.byteCount,
                        isThrottled: isThrottled)
                } catch {
                    // A conversion or a deletion may leave too few pieces of one form. That is no damage.
                    let isRemainder = error.isLoss && transfer.source != nil
                    if isUnchanged(view), !isRemainder { record(error, of: step) }
                    errors[transfer.chunk.id] = error
                }
            }
        }
        return errors
    }

    private func carryOut(_ transfer: Transfer, _ view: PlacementView) async throws(StorageError) {
        guard isUnchanged(view) else {
            throw StorageError(.refused(.stale), "the placement has changed")
        }
        let chunk = transfer.chunk
        let purpose: ReadPurpose = transfer.isUrgent ? .lastCopy : .maintenance
        var rebuilt: [PieceHolder] = []
        for target in transfer.targets {
            // A fragment that another node has is copied, even if the chunk can't be decoded.
            if target.kind != .replica,
                let source = chunk.pieces.keys.filter({ $0.kind == target.kind && $0 != target })
                    .min(),
                let fragment = try? await read(chunk, at: source, for: purpose)
            {
                try await store([(target, fragment)], view)
            } else {
                rebuilt.append(target)
            }
        }
        guard !rebuilt.isEmpty else { return }
        let whole =
            if let form = transfer.source {
                try await read(chunk, from: form, for: purpose)
            } else {
                try await readChunk(chunk, view, for: purpose)
            }
        try await store(pieces(of: whole, for: rebuilt), view)
    }

    // MARK: Writing

    /// Writes a verified chunk to all holders of a form.
    func write(
        _ chunk: ChunkBuffer, as form: ChunkForm, _ view: PlacementView
    ) async throws(StorageError) {
        let pieces = pieces(of: chunk, for: view.holders(of: form, in: chunk.id.partition))
        try await store(pieces, view)
        await pace(pieces.reduce(0) { $0 + $1.1.byteCount }, isThrottled: client.isBusy)
    }

    /// Makes the piece of each holder. All holders belong to one form.
    func pieces(of chunk: ChunkBuffer, for holders: [PieceHolder]) -> [(PieceHolder, ChunkBuffer)] {
        guard case .fragments(let code) = holders.first?.form else {
            chunk.freeze()
            return holders.map { ($0, chunk) }
        }
        return zip(code.kinds, Fragments.encode(chunk, code)).flatMap { kind, fragment in
            holders.filter { $0.kind == kind }.map { ($0, fragment) }
        }
    }

    private func store(
        _ pieces: [(PieceHolder, ChunkBuffer)], _ view: PlacementView
    ) async throws(StorageError) {
        let results = await concurrently(pieces) {
            try await $0.client.storePiece($1.1, $1.0.kind, at: $1.0.node, view.epoch)
        }
        for case (let piece, .failure(let error)) in results where error.kind != .refused(.busy) {
            tiers.refusals[piece.0.node] = client.lane.clock.now()
        }
        for case (let piece, .failure(let error)) in results { throw error.naming(piece.0.node) }
    }

    /// Whether a write to the holder has failed since that time. A round then leaves it alone: it
    /// would only read chunks in vain, and fill the other holders with forms that can't be whole.
    func hasRefused(_ holder: PieceHolder, since time: Instant) -> Bool {
        tiers.refusals[holder.node].map { $0 >= time } ?? false
    }

    // MARK: Reading

    /// Reads a chunk from any tier, and checks its hash.
    func readChunk(
        _ chunk: ChunkPieces, _ view: PlacementView, for purpose: ReadPurpose = .maintenance
    ) async throws(StorageError) -> ChunkBuffer {
        for form in chunk.forms where chunk.spareCount(of: form) >= 0 {
            do throws(StorageError) { return try await read(chunk, from: form, for: purpose) } catch
            {
                if error.kind == .refused(.busy) { throw error }
            }
        }
        let whole = try await client.readChunk(chunk.id, until: client.now + Self.answerTime)
        if !chunk.pieces.isEmpty { whole.lastUse = max(whole.lastUse ?? 0, chunk.lastUse) }
        return whole
    }

    /// Reads a chunk from the listed pieces of one form, and checks its hash. The error is a loss
    /// only if all of their holders have answered.
    private func read(
        _ chunk: ChunkPieces, from form: ChunkForm, for purpose: ReadPurpose
    ) async throws(StorageError) -> ChunkBuffer {
        let holders = chunk.holders(of: form)
        var rest =
            holders.filter { $0.node == client.own } + holders.filter { $0.node != client.own }
        var fragments: [Int: ChunkBuffer] = [:]
        var failure = StorageError(
            .refused(.damaged), "too few intact pieces of chunk \(chunk.id) are left")
        while !rest.isEmpty {
            let asked = Array(rest.prefix(max(1, form.neededCount - fragments.count)))
            rest.removeFirst(asked.count)
            let results = await concurrently(asked) {
                try await $0.read(chunk, at: $1, for: purpose)
            }
            for (holder, result) in results {
                switch (holder.kind, result) {
                case (.replica, .success(let replica)): if replica.matchesHash { return replica }
                case (.fragment(_, let index), .success(let fragment)): fragments[index] = fragment
                case (_, .failure(let error)): if !error.isLoss { failure = error }
                }
            }
            if case .fragments(let code) = form, let whole = Fragments.decode(fragments, code) {
                return whole
            }
        }
        throw failure
    }

    private func read(
        _ chunk: ChunkPieces, at holder: PieceHolder, for purpose: ReadPurpose
    ) async throws(StorageError) -> ChunkBuffer {
        let piece = try await client.readPiece(
            chunk.id, holder.kind, byteCount: chunk.pieces[holder]?.byteCount ?? 0, at: holder.node,
            for: purpose, until: client.now + Self.answerTime)
        piece.lastUse = max(piece.lastUse ?? 0, chunk.lastUse)
        return piece
    }
}
