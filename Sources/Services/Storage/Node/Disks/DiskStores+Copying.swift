package import Chunks
internal import Crypto
internal import Placement
internal import World

// Copying a disk's pieces to the other disks of a stopped node. The source doesn't change, so a
// crash only leaves duplicates, which the node removes when it runs.
extension DiskStores {
    package struct CopyProgress: Equatable, Sendable {
        package var pieceCount = 0
        package var byteCount = 0
        /// The number of damaged pieces without a copy on another disk.
        package var unreadableCount = 0
    }

    /// The pieces of a page are in memory together, and share a sync.
    private static let pageCountMax = 16

    /// The copies are durable when this returns. Deleted pieces are copied too, and stay deleted.
    package func copy(
        to targets: [DiskStores], at time: UInt64, report: (CopyProgress) -> Void = { _ in }
    ) throws(ChunkError) -> CopyProgress {
        var progress = CopyProgress()
        for (kind, store) in all {
            let copier = PieceCopier(
                kind: kind, source: store.reader(), targets: targets, time: time)
            var page = try copier.source.list(after: nil, countMax: Self.pageCountMax)
            while let last = page.last?.0 {
                try copier.copy(page.map(\.0), &progress)
                report(progress)
                page = try copier.source.list(after: last, countMax: Self.pageCountMax)
            }
            var deleted = try store.deleted(before: .max)
            while let last = deleted.last {
                for id in deleted { try copier.copyDeleted(id) }
                deleted = try store.deleted(before: .max, after: last)
            }
        }
        for target in targets { try target.checkpoint() }
        return progress
    }
}

private struct PieceCopier {
    let kind: PieceKind
    let source: ChunkReader
    let targets: [DiskStores]
    let time: UInt64

    func copy(_ ids: [Digest], _ progress: inout DiskStores.CopyProgress) throws(ChunkError) {
        var batch: [ChunkBuffer] = []
        for id in ids {
            let holder = try target(with: id) { $0.byteCount != nil }
            var piece = try read(id, from: source)
            if piece == nil { piece = try read(id, from: holder?.reader()) }
            guard let piece else {
                progress.unreadableCount += 1
                continue
            }
            // Writing a duplicate again repairs it, and clears its deletion mark.
            if let holder { try holder.write([piece], at: time) } else { batch.append(piece) }
            progress.pieceCount += 1
            progress.byteCount += piece.byteCount
        }
        if !batch.isEmpty { _ = try write(batch) }
    }

    func copyDeleted(_ id: Digest) throws(ChunkError) {
        guard try target(with: id, { $0 != .absent }) == nil,
            let piece = try read(id, from: source)
        else { return }
        let store = try write([piece])
        let number = try store.condemn([id], at: time, until: time + 1)[0]
        try store.delete([(id, number)], at: time)
    }

    private func target(
        with id: Digest, _ matches: (StoredChunk) -> Bool
    ) throws(ChunkError) -> ChunkStore? {
        for store in targets.compactMap({ $0[kind] }) {
            if matches(try store.reader().state(of: id)) { return store }
        }
        return nil
    }

    /// Returns nil if the piece is damaged.
    private func read(_ id: Digest, from reader: ChunkReader?) throws(ChunkError) -> ChunkBuffer? {
        do throws(ChunkError) {
            let piece = try reader?.read(id, evenIfDeleted: true) { AlignedBuffer(capacity: $0) }
            if piece?.wasCompressed == true { piece?.compress() }
            return piece
        } catch {
            guard case .damaged = error else { throw error }
            return nil
        }
    }

    private func write(_ pieces: [ChunkBuffer]) throws(ChunkError) -> ChunkStore {
        let byteCount = pieces.reduce(0) { $0 + ChunkBuffer.capacity(for: $1.byteCount) }
        func rank(_ target: DiskStores) -> (Int, Int) {
            target.disk.rank(for: kind, byteCountFree: target.byteCountFree - byteCount)
        }
        guard let target = targets.max(by: { rank($0) < rank($1) }) else {
            throw .full(byteCountFree: 0)
        }
        let store = try target.open(kind, at: time)
        try store.write(pieces, at: time)
        return store
    }
}
