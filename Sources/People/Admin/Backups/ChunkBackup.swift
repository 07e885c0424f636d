internal import Backup
internal import CommandLine
internal import Crypto
internal import NativeClient
internal import Schema
internal import World

/// Copies the bytes of files into an archive: the chunks that a backup needs and the archive lacks.
struct ChunkBackup: Sendable {
    struct Copied: Sendable {
        var count = 0
        var byteCount = 0
        /// Chunks that no node has or can read. In the final result, these belong to uploads whose
        /// bytes haven't arrived yet.
        var absent: [Digest] = []
        /// Missing chunks that belong to files.
        var lost: [Digest] = []

        fileprivate mutating func add(_ other: Copied) {
            count += other.count
            byteCount += other.byteCount
            absent += other.absent
        }
    }

    let cluster: ClusterConnection
    let archive: BackupArchive
    /// Whether what was written is read back.
    let isVerified: Bool
    /// Each of these nodes can fetch any chunk from the nodes that store it.
    let nodes: [Endpoint]

    private static let batchCount = 64
    private static let batchCountAtOnce = 4
    private static let attemptCountMax = 3

    func copy(for manifest: BackupManifest) async throws -> Copied {
        let stored = try archive.sums()
        let chunks = try archive.chunks(of: manifest).filter { !stored.contains($0.array) }.sorted()
        var copied = Copied()
        try await withThrowingTaskGroup(of: Copied.self) { group in
            var told = ContinuousClock.now
            for (place, start) in stride(from: 0, to: chunks.count, by: Self.batchCount)
                .enumerated()
            {
                if place >= Self.batchCountAtOnce, let done = try await group.next() {
                    copied.add(done)
                }
                if ContinuousClock.now - told > .seconds(10) {
                    Terminal.say("\(copied.count) of \(chunks.count) new chunks are copied\n")
                    told = .now
                }
                let batch = chunks[start..<min(start + Self.batchCount, chunks.count)]
                group.addTask { try await copy(batch, from: place) }
            }
            for try await done in group { copied.add(done) }
        }
        for chunk in copied.absent where try await isInFile(chunk) { copied.lost.append(chunk) }
        copied.absent.removeAll(where: Set(copied.lost).contains)
        return copied
    }

    /// Copies the chunks, starting with the node at index `place`.
    private func copy(_ chunks: ArraySlice<Digest>, from place: Int) async throws -> Copied {
        var copied = Copied()
        var rest = chunks
        var begun: [UInt8] = []
        var attemptCount = 0
        while let id = rest.first {
            let contents = try await contents(
                of: rest, offset: begun.count, from: place + attemptCount)
            for content in contents.chunks {
                begun += content.data
                let isWhole = begun.count == Int(content.byteCount)
                if isWhole, !begun.isEmpty, try save(begun, as: rest[rest.startIndex]) {
                    copied.count += 1
                    copied.byteCount += begun.count
                } else if !isWhole, !content.data.isEmpty {
                    break  // The next answer goes on with it.
                } else if content.byteCount > 0, attemptCount < Self.attemptCountMax {
                    begun = []
                    attemptCount += 1
                    try await Task.sleep(for: .seconds(1))
                    break
                } else {
                    copied.absent.append(rest[rest.startIndex])
                }
                rest.removeFirst()
                (begun, attemptCount) = ([], 0)
            }
            if contents.chunks.isEmpty {
                throw BackupError.damaged("a node sends nothing of chunk \(id)")
            }
        }
        return copied
    }

    /// False if the bytes aren't those of the chunk.
    private func save(_ bytes: [UInt8], as id: Digest) throws -> Bool {
        guard unsafe SHA256.digest(of: bytes.span.bytes) == id else { return false }
        _ = try archive.put(bytes)
        if isVerified {
            do throws(BackupError) { _ = try archive.blob(id.array) } catch {
                if case .damaged = error { try? archive.setAside(id.array) }
                throw error
            }
        }
        return true
    }

    private func contents(
        of chunks: ArraySlice<Digest>, offset: Int, from first: Int
    ) async throws -> ChunkContents {
        let question = ClientRequestBody.readChunks(
            ClientReadChunks(chunks: chunks.flatMap(\.array), offset: UInt32(offset)))
        var failure: any Error = AdminCommands.Refused(
            description: "no node answers that could send the bytes of files")
        for place in nodes.indices {
            let node = nodes[(first + place) % nodes.count]
            do {
                let answer = try await cluster.connection(to: node).ask(question)
                guard case .contents(let contents) = answer else {
                    throw ClientError.malformed(node)
                }
                return contents
            } catch { failure = error }
        }
        throw failure
    }

    private func isInFile(_ chunk: Digest) async throws -> Bool {
        let question = ClientLocate(chunk: FixedBytes { chunk.bytes[$0] })
        guard case .located(let found) = try await cluster.ask(.locate(question)) else {
            return true
        }
        return found.isInFile != false
    }
}
