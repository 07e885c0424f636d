internal import Crypto
internal import Files
internal import Identity
internal import World

/// The answer to a save, which each of its retries must get too.
struct SaveReceipt: Equatable, Sendable {
    let id: ItemID
    let version: UInt64
    let name: String?
    let tag: EntityTag?
    let isConflict: Bool

    init(_ saved: SavedFile) {
        (id, version) = (saved.id, saved.version)
        (name, tag) = (saved.item?.name, saved.item?.file?.tag)
        isConflict = saved.item?.isConflict == true
    }
}

/// The client's side of a resumable upload, up to its completion.
struct ChunkSender: Sendable {
    var file: UploadRequest
    let sample: Sample
    /// The lengths that are declared.
    var lengths: [Int]
    /// Whether the first request declares all pages.
    var declaresAll: Bool
    /// Whether one request sends all chunks of a page.
    var sendsPages: Bool
    /// The chunks that aren't sent, even if they are missing.
    var withheld: Set<Digest> = []
    var pageCountMax = Int.max

    /// Begins or resumes the upload, and returns the chunks that the server has asked for.
    func send(_ files: Files, _ caller: Caller) async throws -> (id: UploadID, missing: [Digest]) {
        let (hashes, perPage) = (sample.hashes, files.settings.uploads.chunkCountPerPage)
        var file = file
        file.byteCount = lengths.reduce(0, +)
        func declared(_ places: Range<Int>) -> DeclaredChunks {
            DeclaredChunks(Array(hashes[places]), byteCounts: Array(lengths[places]))
        }
        let first = declaresAll ? hashes.indices : hashes.indices.prefix(perPage)
        let upload = try await files.uploads.beginUpload(
            of: file, chunks: declared(first), hasMore: first != hashes.indices, for: caller)
        var missing = upload.missing
        for page in (0..<(hashes.count + perPage - 1) / perPage).prefix(pageCountMax) {
            let places = hashes.indices.dropFirst(page * perPage).prefix(perPage)
            if page > 0, !declaresAll {
                missing += try await files.uploads.declare(
                    declared(places), page: page, of: upload.id, for: caller
                ).missing
            }
            let wanted = places.filter {
                missing.contains(hashes[$0]) && !withheld.contains(hashes[$0])
            }
            if sendsPages, withheld.isEmpty, let start = wanted.first {
                let body = InMemoryByteSource(
                    sample.parts[start..<places.upperBound].flatMap { $0 })
                try await files.uploads.receive(
                    chunks: start - places.lowerBound..<places.count, onPage: page, of: upload.id,
                    from: body, for: caller)
                continue
            }
            for place in wanted {
                try await files.uploads.receive(
                    chunk: hashes[place], of: upload.id,
                    from: InMemoryByteSource(sample.parts[place]), for: caller)
            }
        }
        return (upload.id, missing)
    }
}

// Uploads of honest clients.
extension FileStory {
    enum UploadMethod: CaseIterable { case stream, form, resumable }

    func request(for path: String) throws -> UploadRequest {
        var file = UploadRequest(.name(path.name, in: try id(of: path.parent)))
        if let id = expected[path]?.id, expected[path]?.isFolder == false, chance(0.3) {
            file.target = .file(id)
        }
        file.modified = WallTime(nanosecondsSince1970: Int64(number(in: 1...3)) * 1_000_000_000)
        if chance(0.2) { file.mediaType = "text/csv" }
        if chance(0.3) { file.mode = pick([0o600, 0o755]) }
        return file
    }

    func sender(of sample: Sample, as file: UploadRequest) -> ChunkSender {
        ChunkSender(
            file: file, sample: sample, lengths: sample.parts.map(\.count),
            declaresAll: chance(0.3), sendsPages: chance(0.5))
    }

    /// Saves a content as the path's owner.
    func put(_ path: String, _ sample: Sample? = nil, by method: UploadMethod = .stream)
        async throws
    {
        var file = try request(for: path)
        if method == .stream, chance(0.3) { file.description = uniqueName("text") }
        let sample = sample ?? user.drawSample()
        let result = try await upload(sample, as: file, by: method, path.side)
        try record(value(of: result), sample, as: file, at: path)
    }

    func record(_ receipt: SaveReceipt, _ sample: Sample, as file: UploadRequest, at path: String)
        throws
    {
        expected[path, default: ExpectedItem()].add(sample.bytes, as: file)
        try verify()
        let item = expected[path]
        try check(
            receipt.id == item?.id && receipt.version == item?.version
                && receipt.tag == item?.tags.last && receipt.name == path.name,
            "the save of \(path) is answered with \(receipt)")
    }

    /// Uploads a content. The interruption happens before the last byte, or before the completion.
    func upload(
        _ sample: Sample, as file: UploadRequest, by method: UploadMethod, _ account: Int,
        _ interruption: Interruption? = nil
    ) async throws -> Result<SaveReceipt, ServiceError> {
        var stated = file
        if file.checksum == nil, chance(0.4) { stated.checksum = sample.checksum }
        if method == .resumable {
            return try await uploadResumably(sample, as: stated, account, interruption)
        }
        if chance(0.6) { stated.byteCount = sample.byteCount }
        let (file, offset) = (stated, number(in: 0...sample.byteCount))
        let result = try await change(
            "\(method) of \(sample.byteCount) bytes", as: account,
            repeating: method == .form ? .atOnce : .anyTime
        ) { [self] files, caller in
            let body = StoryBody(sample.bytes, at: offset, interruption)
            let saved =
                if method == .form {
                    try await files.uploads.upload(from: body, reservingAt: nil, for: caller) {
                        file
                    }
                } else {
                    try await files.uploads.upload(file, from: body, for: caller)
                }
            try checkReplicas(of: saved.id, version: saved.version)
            return SaveReceipt(saved)
        }
        try await interruption?.finish()
        return result
    }

    private func uploadResumably(
        _ sample: Sample, as file: UploadRequest, _ account: Int, _ interruption: Interruption?
    ) async throws -> Result<SaveReceipt, ServiceError> {
        var sender = sender(of: sample, as: file)
        var completion = UploadCompletion(chunks: chance(0.5) ? sample.hashes : nil)
        if chance(0.4) {
            swap(&sender.file.precondition, &completion.precondition)
            swap(&sender.file.copiesOnConflict, &completion.copiesOnConflict)
        }
        if chance(0.5) { swap(&sender.file.checksum, &completion.checksum) }
        if chance(0.15) { try await sendConcurrently(sender, as: account) }
        let id: UploadID
        switch try await send("send chunks", as: account, sender.send) {
        case .success(let sent): id = sent.id
        case .failure(let refusal): return .failure(refusal)
        }
        if chance(0.2) {
            let resumed = try await require("resume", as: account, sender.send)
            try check(
                resumed.id == id && resumed.missing.isEmpty || hasRetried || mayHaveExpired,
                "upload \(id) is resumed as \(resumed)")
        }
        await interruption?.happen()
        try await interruption?.finish()
        let result = try await complete(id, completion, as: account)
        if case .failure = result { try await cancel(id, as: account) }
        return result
    }

    /// Begins an upload, and lets two clients continue it at the same time.
    private func sendConcurrently(_ sender: ChunkSender, as account: Int) async throws {
        var first = sender
        first.pageCountMax = 1
        _ = try await send("begin", as: account, first.send)
        _ = try await sendTwice("chunks") { [self] in
            try await send("send chunks", as: account, sender.send).map { _ in true }
        }
    }

    func complete(_ id: UploadID, _ completion: UploadCompletion = .init(), as account: Int)
        async throws -> Result<SaveReceipt, ServiceError>
    {
        try await change("complete \(id)", as: account) { [self] files, caller in
            var completion = completion
            while true {
                switch try await files.uploads.completeUpload(id, completion, for: caller) {
                case .unfinished(let cursor): completion.cursor = cursor
                case .saved(let saved):
                    try checkReplicas(of: saved.id, version: saved.version)
                    return SaveReceipt(saved)
                }
            }
        }
    }

    /// Cancels an upload that may have ended already.
    func cancel(_ id: UploadID, as account: Int) async throws {
        _ = try await send("cancel \(id)", as: account) {
            try await $0.uploads.cancelUpload(id, for: $1)
        }
    }

    func uploads(in side: Int, as account: Int) async throws -> [UploadID] {
        let drive = user.accounts[side].drive
        return try await require("list uploads", as: account) { files, caller in
            var (ids, page) = ([] as [UploadID], PageRequest(limit: 1))
            repeat {
                let found = try await files.uploads.uploads(in: drive, page: page, for: caller)
                ids += found.elements.map(\.id)
                page.cursor = found.cursor
            } while page.cursor != nil
            return ids
        }
    }

    // MARK: Steps

    /// Saves a file with a precondition, often while a rival saves the same file.
    func saveConditionally() async throws {
        let path = chance(0.6) ? try await existingFile() : try await drawPath()
        let (account, sample) = (try await drawAccount(for: path), user.drawSample())
        var file = try request(for: path)
        file.precondition = drawPrecondition(for: path)
        file.copiesOnConflict = chance(0.3)
        let rival = chance(0.35) ? interruption { [self] in try await put(path) } : nil
        let result = try await upload(
            sample, as: file, by: pick(UploadMethod.allCases), account, rival)
        if holds(file.precondition, for: path) {
            try record(value(of: result), sample, as: file, at: path)
            if chance(0.3) { try await read(path) }
        } else if file.copiesOnConflict, expected[path] != nil {
            let receipt = try value(of: result)
            try check(receipt.isConflict, "a save has replaced \(path) despite its precondition")
            try record(receipt, sample, as: file, at: "\(path.parent)/\(receipt.name ?? "")")
        } else {
            try expect(result, toBe: ["changed"], "a save of \(path) whose precondition fails")
        }
    }

    func drawPrecondition(for path: String) -> Precondition {
        let tags = expected[path]?.tags ?? []
        let (current, old) = (Array(tags.suffix(1)), Array(tags.dropLast().suffix(2)))
        return pick([
            Precondition(), Precondition(ifMatch: .any), Precondition(ifNoneMatch: .any),
            Precondition(ifMatch: .tags(current)), Precondition(ifMatch: .tags(old + current)),
            Precondition(ifMatch: .tags(old)), Precondition(ifNoneMatch: .tags(current)),
            Precondition(ifMatch: .any, ifNoneMatch: .tags(old)),
        ])
    }

    func holds(_ precondition: Precondition, for path: String) -> Bool {
        func matches(_ match: Precondition.Match) -> Bool {
            guard let item = expected[path] else { return false }
            guard case .tags(let tags) = match else { return true }
            return tags.contains { $0 == item.tags.last }
        }
        return precondition.ifMatch.map(matches) != false
            && precondition.ifNoneMatch.map(matches) != true
    }

    /// Stalls an upload, until its chunks may have been marked for deletion, or even deleted.
    func saveSlowly() async throws {
        let path = try await drawPath()
        let (account, sample) = (try await drawAccount(for: path), user.drawUniqueSample())
        let stall = interruption { [user] in
            await user.pause(upTo: min(user.timeLeft, .seconds(12)))
        }
        let file = try request(for: path)
        let result = try await upload(
            sample, as: file, by: pick(UploadMethod.allCases), account, stall)
        try record(value(of: result), sample, as: file, at: path)
        try await read(path)
    }

    /// Saves files in both drives with one request. Some of them have to be refused.
    func saveBatch() async throws {
        let account = number(in: 0...1)
        let sides = chance(0.3) ? [0, 1] : [0]
        for side in sides { try await open(side, to: account) }
        let paths = sides.flatMap { side in ["a", "b.txt", "c", "d"].map { "\(side)/\($0)" } }
            .shuffled(using: &user.random).prefix(number(in: 2...5))
        var entries: [(path: String, file: UploadRequest, sample: Sample, refusal: String?)] = []
        for path in paths {
            let small = Sample(lengths: [number(in: 20...300)], &user.random)
            var (file, refusal) = (try request(for: path), nil as String?)
            if chance(0.15) {
                (file.checksum, refusal) = (Sample.hash([0]), "checksum_mismatch")
            } else if chance(0.4) {
                file.precondition = drawPrecondition(for: path)
                refusal = holds(file.precondition, for: path) ? nil : "changed"
            }
            entries.append((path, file, chance(0.7) ? small : user.drawSample(), refusal))
        }
        let batch = entries.map { BatchUploadFile($0.file, $0.sample.bytes[...]) }
        let answer = try await change("batch", as: account, repeating: .atOnce) { files, caller in
            try await files.uploads.upload(batch: batch, for: caller).map(Self.outcome)
        }
        let outcomes = try value(of: answer)
        try check(outcomes.count == entries.count, "a batch is answered with \(outcomes)")
        for (entry, outcome) in zip(entries, outcomes) {
            guard (try? outcome.get())?.name == (entry.refusal == nil ? entry.path.name : nil)
            else {
                throw Flaw("\(entry.path) of a batch got \(outcome), not \(entry.refusal ?? "ok")")
            }
            guard entry.refusal == nil else { continue }
            expected[entry.path, default: ExpectedItem()].add(entry.sample.bytes, as: entry.file)
        }
        try verify()
    }

    /// Throws all errors but those that a file of a batch may deserve.
    private static func outcome(of result: Result<SavedFile, any Error>) throws -> Result<
        SaveReceipt, ServiceError
    > {
        do { return .success(SaveReceipt(try result.get())) } catch {
            guard let refusal = ServiceError(error),
                ["changed", "checksum_mismatch"].contains(refusal.code)
            else { throw error }
            return .failure(refusal)
        }
    }
}
