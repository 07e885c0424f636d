internal import DriveModel
internal import Files
internal import Identity

// Requests of hostile or faulty clients. They must neither damage nor reveal anybody's content.
extension FileStory {
    /// Draws a new path, and an account that may write there.
    private func drawTarget() async throws -> (path: String, account: Int, file: UploadRequest) {
        let path = try await drawPath().parent + "/" + uniqueName("new")
        return (path, try await drawAccount(for: path), try request(for: path))
    }

    /// Checks that an upload can't be completed, and cancels it.
    private func refuseCompletion(
        of id: UploadID, _ completion: UploadCompletion = .init(), as account: Int,
        with code: String, _ text: String
    ) async throws {
        try expect(await complete(id, completion, as: account), toBe: [code], text)
        try await cancel(id, as: account)
    }

    /// Declares the chunks of the other account's file without having their bytes.
    func declareStolenHashes() async throws {
        let (secret, side) = (user.drawUniqueSample(), number(in: 0...1))
        try await open(0, to: 0)
        try await open(side, to: 1)
        let original = "0/" + uniqueName("secret")
        try await put(original, secret, by: .resumable)
        if side == 0 {
            try await share(original, as: .denied)
            hidden.insert(original)
        }
        var thief = sender(of: secret, as: try request(for: "\(side)/" + uniqueName("loot")))
        thief.withheld = chance(0.5) ? Set(secret.hashes) : [pick(secret.hashes)]
        let first = try await send("declare stolen hashes", as: 1, thief.send)
        if case .failure = first { return try expect(first, toBe: ["chunks_missing"], "a theft") }
        let upload = try value(of: first)
        try check(thief.withheld.isSubset(of: upload.missing), "a stolen chunk needn't be sent")
        // The first upload's list of chunks must not vouch for a second upload.
        let ids = try await require("ask for stolen hashes", as: 1) { files, caller in
            try await files.uploads.hasContent(withChecksum: secret.checksum, for: caller)
                ? [] : files.uploads.missingChunks(among: secret.hashes, for: caller)
        }
        try check(ids == secret.hashes, "an account learns of the other one's content")
        try await refuseCompletion(of: upload.id, as: 1, with: "chunks_missing", "a theft")
    }

    /// Sends a body that isn't the declared chunk, and then the right one.
    func sendWrongBytes() async throws {
        let (path, account, file) = try await drawTarget()
        let sample = user.drawUniqueSample()
        let place = number(in: 0...sample.parts.count - 1)
        var honest = sender(of: sample, as: file)
        honest.declaresAll = true
        var lazy = honest
        lazy.withheld = [sample.hashes[place]]
        let id = try await require("send most chunks", as: account, lazy.send).id
        let perPage = settings.uploads.chunkCountPerPage
        let (page, index) = place.quotientAndRemainder(dividingBy: perPage)
        let before = chance(0.5) ? nil : number(in: 0...index)
        var wrong = sample.parts[place]
        switch number(in: 0...3) {
        case 0: wrong.removeLast(pick([1, wrong.count]))
        case 1: wrong.append(0)
        default: wrong[number(in: 0...wrong.count - 1)] ^= 1
        }
        let bytes = sample.parts[(place - (before ?? 0))..<place].flatMap { $0 } + wrong
        try await refuse("a wrong chunk", as: account, with: "checksum_mismatch") { files, caller in
            let body = InMemoryByteSource(bytes)
            if let before {
                try await files.uploads.receive(
                    chunks: index - before..<index + 1, onPage: page, of: id, from: body,
                    for: caller)
            } else {
                try await files.uploads.receive(
                    chunk: sample.hashes[place], of: id, from: body, for: caller)
            }
        }
        try expect(await complete(id, as: account), toBe: ["chunks_missing"], "an early completion")
        let resumed = try await require("send the rest", as: account, honest.send).id
        try record(value(of: await complete(resumed, as: account)), sample, as: file, at: path)
        try await read(path)
    }

    /// Declares a chunk that needn't be sent with another length. It is either a chunk of a saved
    /// file, or a repetition within the upload.
    func declareWrongLengths() async throws {
        let (path, _, file) = try await drawTarget()
        var sample = user.drawUniqueSample()
        let original = path.parent + "/" + uniqueName("original")
        var place = number(in: 0...sample.parts.count - 1)
        if chance(0.6) {
            try await put(original, sample, by: .resumable)
        } else {
            sample.parts.append(sample.parts[place])
            place = sample.parts.count - 1
        }
        var liar = sender(of: sample, as: file)
        liar.lengths[place] += pick([-100, -1, 1])
        liar.sendsPages = false
        // A stated checksum spares the upload from being read back.
        if chance(0.7) { liar.file.checksum = sample.checksum }
        let sent = try await send("declare wrong lengths", as: path.side, liar.send)
        guard case .success(let upload) = sent else {
            return try expect(sent, toBe: ["checksum_mismatch"], "a wrong length")
        }
        try await refuseCompletion(
            of: upload.id, as: path.side, with: "checksum_mismatch", "a wrong length")
        if expected[original] != nil { try await read(original) }
    }

    /// States a checksum that the content doesn't have. Only the drive's owner is believed, and only
    /// for several chunks. That checksum must not get into the other account's drive.
    func stateWrongChecksum() async throws {
        var (path, account, file) = try await drawTarget()
        let (sample, method) = (user.drawSample(), pick(UploadMethod.allCases + [.resumable]))
        file.checksum = Sample.hash([0])
        let result = try await upload(sample, as: file, by: method, account)
        guard case .success = result, method == .resumable, sample.parts.count > 1 else {
            return try expect(result, toBe: ["checksum_mismatch"], "a wrong checksum")
        }
        // An editor's upload that is too large to be read back is saved without a checksum.
        expected[path, default: ExpectedItem()].add(sample.bytes, as: file)
        expected[path]?.mayHaveFalseChecksum = account == path.side
        try verify()
        guard account == path.side else { return }
        try await StoryTransfer(in: self, isMove: false).give(path)
    }

    /// Declares pages that don't fit together, and completes an upload that has gaps.
    func declareWrongPages() async throws {
        let (_, account, file) = try await drawTarget()
        let (sample, perPage) = (user.drawUniqueSample(), settings.uploads.chunkCountPerPage)
        var partial = sender(of: sample, as: file)
        let pageCount = (sample.parts.count + perPage - 1) / perPage
        (partial.declaresAll, partial.pageCountMax) = (false, number(in: 1...pageCount))
        let id = try await require("send some pages", as: account, partial.send).id
        let lengths = Array(partial.lengths.prefix(perPage))
        let others = lengths.indices.map { Sample.hash([UInt8($0)]) }
        let (page, chunks, code) = pick([
            (0, DeclaredChunks(others, byteCounts: lengths), "other_chunks"),
            (0, DeclaredChunks(others, byteCounts: lengths.map { _ in 1 << 20 }), "bad_chunks"),
            (0, DeclaredChunks([], byteCounts: []), "bad_chunks"),
            (partial.pageCountMax + 1, DeclaredChunks(others), "upload_page"),
        ])
        try await refuse("a wrong page", as: account, with: code) {
            try await $0.uploads.declare(chunks, page: page, of: id, for: $1)
        }
        let isByHash = chance(0.5)
        try await refuse("an undeclared chunk", as: account, with: "no_chunk") { files, caller in
            let body = InMemoryByteSource([0])
            if isByHash {
                return try await files.uploads.receive(
                    chunk: others[0], of: id, from: body, for: caller)
            }
            try await files.uploads.receive(
                chunks: 0..<lengths.count + 1, onPage: 0, of: id, from: body, for: caller)
        }
        guard partial.pageCountMax == pageCount else {
            return try await refuseCompletion(of: id, as: account, with: "chunks_missing", "a gap")
        }
        let hashes = sample.hashes
        var completion = UploadCompletion(
            chunks: pick([hashes.reversed(), hashes.dropLast(), hashes + [hashes[0]]]))
        if chance(0.3) { completion.cursor = "AAAA" }
        try await refuseCompletion(
            of: id, completion, as: account,
            with: completion.cursor == nil ? "checksum_mismatch" : "cursor_invalid", "a wrong order"
        )
    }

    /// Declares many pages of tiny chunks, or without sending any bytes. Each page costs rows.
    func declareWithoutEnd() async throws {
        let limits = settings.uploads
        let count = limits.chunkCountPerPage * (limits.freePageCount + 1)
        guard count < 12 else { return }
        let (path, account, file) = try await drawTarget()
        let isTiny = chance(0.5)
        let sample = Sample(lengths: Array(repeating: isTiny ? 16 : 50, count: count), &user.random)
        var flooder = sender(of: sample, as: file)
        (flooder.declaresAll, flooder.withheld) = (false, Set(sample.hashes))
        let result = try await send("declare many pages", as: account, flooder.send)
        try expect(result, toBe: [isTiny ? "bad_chunks" : "chunks_missing"], "a flood of pages")
        for id in try await uploads(in: path.side, as: account) {
            try await cancel(id, as: account)
        }
    }

    /// Uses the id of the owner's upload, as an editor of its folder. The owner tries to complete
    /// its own streamed upload, whose chunks may not be stored yet.
    func useForeignUpload() async throws {
        let (path, _, file) = try await drawTarget()
        let (owner, sample) = (path.side, user.drawUniqueSample())
        try await open(owner, to: 1 - owner)
        let method = pick([UploadMethod.stream, .resumable])
        let attack = interruption { [self] in
            let found = model(owner)?.uploads.filter { ($1.label == nil) == (method == .stream) }
            guard let number = found?.keys.max(),
                let id = UploadID("\(user.accounts[owner].drive)-\(number)")
            else { return }
            let seen = try await uploads(in: owner, as: 1 - owner)
            try check(!seen.contains(id), "an editor sees the owner's upload")
            try await misuse(id, sample, as: method == .stream ? pick([0, 1]) : 1 - owner, owner)
        }
        let result = try await upload(sample, as: file, by: method, owner, attack)
        try record(value(of: result), sample, as: file, at: path)
    }

    private func misuse(_ id: UploadID, _ sample: Sample, as account: Int, _ owner: Int)
        async throws
    {
        let way = number(in: 0...(account == owner ? 3 : 4))
        let (hash, part) = (sample.hashes[0], sample.parts[0])
        try await refuse("misuse \(way) of an upload", as: account, with: "no_upload") {
            let (chunks, body) = (DeclaredChunks([hash]), InMemoryByteSource(part))
            switch way {
            case 0: _ = try await $0.uploads.completeUpload(id, for: $1)
            case 1: _ = try await $0.uploads.declare(chunks, page: 0, of: id, for: $1)
            case 2: try await $0.uploads.receive(chunk: hash, of: id, from: body, for: $1)
            case 3:
                try await $0.uploads.receive(chunks: 0..<1, onPage: 0, of: id, from: body, for: $1)
            default: try await $0.uploads.cancelUpload(id, for: $1)
            }
        }
    }

    /// Sends a body that breaks off or is too long, and a name that is too long or is a folder's.
    func breakBody() async throws {
        let path = try await drawPath()
        let (account, bytes) = (try await drawAccount(for: path), user.drawSample().bytes)
        var stated = try request(for: path)
        if chance(0.5) { stated.byteCount = bytes.count }
        let (file, offset) = (stated, number(in: 0...bytes.count))
        try await refuse("a broken body", as: account, with: StoryBody.broken.code) {
            let body = StoryBody(bytes, at: offset, nil, isBroken: true)
            return try await $0.uploads.upload(file, from: body, for: $1)
        }
        let limit = max(0, bytes.count + number(in: -1...1))
        let body = try await send("a buffered body", as: account) {
            let source = InMemoryByteSource(bytes)
            return try await $0.uploads.read(
                bodyOf: file.byteCount, atMost: limit, from: source, for: $1
            )
            .bytes
        }
        try check((try? body.get()) == (bytes.count <= limit ? bytes : nil), "a body is cut short")
        let folder = path.parent + "/" + uniqueName("folder")
        var clash = try request(for: folder)
        if chance(0.7) {
            try await createFolder(folder)
        } else {
            clash.target = .name(String(repeating: "n", count: 2_000), in: try id(of: path.parent))
        }
        let result = try await upload(
            user.drawSample(), as: clash, by: pick(UploadMethod.allCases), account)
        try expect(result, toBe: ["name_taken", "name_too_long"], "a save under a bad name")
    }

    /// Sends other bytes under the key of a finished save. They must not be acknowledged.
    func reuseKey() async throws {
        var (path, account, stated) = try await drawTarget()
        if chance(0.5) { stated.precondition = Precondition(ifNoneMatch: .any) }
        let (file, key, sample) = (stated, newKey("save \(path)"), user.drawSample())
        let isBatch = chance(0.3) && sample.byteCount > settings.smallByteCountMax
        func save(_ bytes: [UInt8]) async throws -> Result<SaveReceipt, ServiceError> {
            try await send("", key: key, as: account) { files, caller in
                let (batch, body) = ([BatchUploadFile(file, bytes[...])], InMemoryByteSource(bytes))
                return SaveReceipt(
                    isBatch
                        ? try await files.uploads.upload(batch: batch, for: caller)[0].get()
                        : try await files.uploads.upload(file, from: body, for: caller))
            }
        }
        try record(value(of: await save(sample.bytes)), sample, as: file, at: path)
        let other = sample.bytes.dropLast() + [(sample.bytes.last ?? 0) ^ 1]
        try expect(await save(Array(other)), toBe: ["idempotency_key_reused"], "a reused key")
    }

    /// Repeats a batch with other bytes in its second file. The batch must stop there.
    func reuseBatchKey() async throws {
        try await open(0, to: 0)
        let paths = (0..<3).map { _ in "0/" + uniqueName("new") }
        let (files, key) = (try paths.map(request), newKey("batch"))
        let contents = paths.map { _ in Sample(lengths: [400], &user.random).bytes }
        func save(_ contents: [[UInt8]]) async throws -> [Bool] {
            let batch = zip(files, contents).map { BatchUploadFile($0, $1[...]) }
            let result = try await send("", key: key, as: 0) {
                try await $0.uploads.upload(batch: batch, for: $1).map { result in
                    guard case .failure(let error) = result else { return true }
                    guard ServiceError(error)?.kind == .keyReused else { throw error }
                    return false
                }
            }
            // If an earlier file fails too, the whole batch is refused.
            if case .failure(let refusal) = result, refusal.kind == .keyReused, hasRetried {
                throw Undecided(refusal.code)
            }
            return try value(of: result)
        }
        _ = try await save(Array(contents.prefix(2)))
        for place in 0...1 { expected[paths[place]] = ExpectedItem(versions: [1: contents[place]]) }
        let areSaved = try await save([contents[0], contents[2], contents[2]])
        try check(areSaved == [true, false, false], "a batch with a reused key saves \(areSaved)")
        // An attempt whose second file timed out didn't learn of the reuse, and went on to the third.
        if hasRetried, storedItems[paths[2]] != nil { throw Undecided("the batch went on") }
        try verify()
    }

    /// Asks for copies and moves that can't be made.
    func requestWrongTransfer() async throws {
        let path = try await existingFile()
        let (account, other) = (path.side, "\(1 - path.side)")
        try await open(other.side, to: account)
        let (file, folder) = (try id(of: path), try id(of: other))
        let (root, top) = (ItemID.root(of: file.drive), try id(of: path.parent))
        let (source, update, mover, code) = pick([
            (root, ItemUpdate(parent: folder), account, "root"),
            (file, ItemUpdate(parent: folder, description: "lost"), account, "cross_drive"),
            (file, ItemUpdate(parent: .root(of: folder.drive)), account, "no_item"),
            (top, ItemUpdate(parent: folder), other.side, "forbidden"),
        ])
        try await open(path.side, to: mover)
        try await refuse("a wrong move", as: mover, with: code) {
            try await $0.moveToAnotherDrive(source, update, for: $1)
        }
        try await refuse("a copy into a file", as: account, with: "not_a_folder") {
            try await $0.copy(folder, to: file, for: $1)
        }
    }

    /// Uploads through an upload-only link, under the name of an existing file. The guest must neither
    /// replace that file nor learn of it.
    func uploadAsGuest() async throws {
        try await open(0, to: 0)
        if expected["0/a"] == nil { try await put("0/a") }
        let folder = try id(of: "0")
        if linkCode.isEmpty {
            linkCode = try await require("create a link", as: 0) {
                try await $0.sharing.createLink(
                    to: folder, ShareSettings(access: .uploadOnly), for: $1
                )
                .code
            }
        }
        // A guest's upload expires within a moment.
        hasRetried = true
        let (file, sample) = (UploadRequest(.name("a", in: folder)), user.drawSample())
        let result = try await upload(sample, as: file, by: pick(UploadMethod.allCases), Self.guest)
        let receipt = try value(of: result)
        let path = "0/\(stored(receipt.id)?.name ?? "")"
        try check(receipt.name == nil, "an upload-only link reveals the name \(path)")
        try check(expected[path] == nil, "an upload-only link has replaced \(path)")
        expected[path] = ExpectedItem(versions: [1: sample.bytes])
        let way = number(in: 0...2)
        try await refuse("misuse \(way) of a link", as: Self.guest, with: "forbidden") {
            var symlink = file
            symlink.mediaType = "inode/symlink"
            let elsewhere = ItemID.root(of: self.user.accounts[1].drive)
            switch way {
            case 0: _ = try await $0.uploads.uploads(in: folder.drive, page: PageRequest(), for: $1)
            case 1: _ = try await $0.uploads.upload(symlink, from: InMemoryByteSource([]), for: $1)
            default: _ = try await $0.copy(receipt.id, to: elsewhere, for: $1)
            }
        }
    }
}
