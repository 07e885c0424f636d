internal import Crypto
internal import DriveModel
internal import Files
internal import Schema
internal import VirtualWorld

// Uploads that a commit completes. Most change a few chunks of the file that they replace.
extension CommitClient {
    private enum Trick: String, CaseIterable {
        case withheldChunk = "a chunk that wasn't sent"
        case stolenChunk = "the chunk of another account's file"
        case wrongLength = "a wrong length of a chunk"
        case undeclaredPage = "a page that wasn't declared"
    }

    private typealias Chunk = (hash: Digest, byteCount: Int)

    func addUpload(to change: inout DrawnChange, _ isHostile: Bool) async throws {
        var replaced = change.revision == nil ? nil : change.item
        var pieces = drawPieces(changing: replaced)
        var trick = isHostile && !pieces.isEmpty ? pick(Trick.allCases) : nil
        let place = pieces.indices.randomElement(using: &random) ?? 0
        let secret = team.secrets[account == team.owner ? team.member : team.owner]
        let pageSize = team.settings.uploads.chunkCountPerPage
        switch (trick, secret) {
        case (.withheldChunk, _): pieces[place] = drawBytes(count: 16...60)
        case (.stolenChunk, let secret?):
            pieces[place] = secret.bytes
            if random.chance(0.5) { replaced = secret.id }
        case (.stolenChunk, nil): trick = nil
        case (.undeclaredPage, _) where pieces.count <= pageSize: trick = nil
        default: break
        }
        var chunks = pieces.map { (hash: team.hash(remembering: $0), byteCount: $0.count) }
        if trick == .wrongLength { chunks[place].byteCount += 1 }
        let (id, missing) = try await declare(
            chunks, replacing: replaced, skippingLastPage: trick == .undeclaredPage)
        let withheld = trick == nil || trick == .undeclaredPage ? nil : chunks[place].hash
        if let withheld, let trick, trick != .wrongLength, !missing.contains(withheld) {
            team.fail(account, "an upload needn't send \(trick.rawValue)")
        }
        for hash in missing where hash != withheld {
            guard let piece = zip(chunks, pieces).first(where: { $0.0.hash == hash })?.1 else {
                return team.fail(account, "an upload lacks a chunk that it hasn't declared")
            }
            try await call {
                try await $0.files.uploads.receive(
                    chunk: hash, of: id, from: InMemoryByteSource(piece), for: $1)
            }
        }
        let bytes = pieces.flatMap(\.self)
        (change.source, change.bytes) = (.upload(id), bytes)
        change.defect = change.defect ?? trick?.rawValue
        if trick == nil { team.uploads[account] = (id, bytes) }
    }

    private func drawPieces(changing file: ItemID?) -> [[UInt8]] {
        let base = file?.number ?? (random.chance(0.4) ? pick(items(below: 1, .file)) : nil)
        let version = base.flatMap { team.model?.items[$0]?.versions.last }
        var pieces = version.map(team.pieces) ?? []
        if random.chance(0.1) || base == team.secrets[team.owner]?.id.number { pieces = [] }
        pieces = Array(pieces.prefix(9))
        for _ in 0..<(pieces.count < 2 ? pick([0, 1, 3, 6])! : pick([0, 1, 1, 2])!) {
            let piece = random.chance(0.25) ? pick(pieces) : nil
            let place = Int.random(in: 0...pieces.count, using: &random)
            pieces.insert(piece ?? drawBytes(count: 8...60), at: place)
        }
        if pieces.count > 2, random.chance(0.4) {
            pieces.remove(at: Int.random(in: pieces.indices, using: &random))
        }
        return pieces
    }

    /// Begins an upload, and returns the chunks that it lacks. Its digest is sometimes a lie.
    private func declare(
        _ chunks: [Chunk], replacing file: ItemID?, skippingLastPage: Bool
    ) async throws -> (UploadID, missing: [Digest]) {
        let size = team.settings.uploads.chunkCountPerPage
        var pages = stride(from: 0, to: max(1, chunks.count), by: size).map {
            let page = chunks[$0...].prefix(size)
            return DeclaredChunks(page.map(\.hash), byteCounts: page.map(\.byteCount))
        }
        // A unique digest keeps an incomplete upload from finding a complete one.
        var identity = chunks.flatMap { Array("\($0.hash.hex) \($0.byteCount)".utf8) }
        if skippingLastPage {
            pages.removeLast()
            identity = drawBytes(count: 16...16)
        } else if random.chance(0.1) {
            identity = []
        }
        let digest = unsafe SHA256.digest(of: identity.span.bytes)
        let byteCount = chunks.reduce(0) { $0 + $1.byteCount }
        return try await call { [pages, root = team.root] gateway, caller in
            let upload = try await gateway.files.beginUpload(
                forCommitIn: root, replacing: file, byteCount: byteCount, digest: digest,
                chunks: pages[0], for: caller)
            var missing = upload.missing
            for index in pages.indices.dropFirst() {
                missing += try await gateway.files.uploads.declare(
                    pages[index], page: index, of: upload.id, for: caller
                ).missing
            }
            return (upload.id, missing)
        }
    }
}
