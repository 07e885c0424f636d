internal import Crypto
internal import DriveModel
internal import Files

// Multipart uploads and copies of content, as the clients of S3 and Nextcloud make them.
extension FileStory {
    private struct SentPart: Sendable {
        let stored: UploadPart
        let bytes: [UInt8]
    }

    /// Uploads a file in parts. Garbage collection has time to run before the completion.
    func uploadInParts() async throws {
        let path = try await drawPath()
        let account = try await drawAccount(for: path)
        let (isListed, name) = (chance(0.5), uniqueName("\(name): upload"))
        let namespace: MultipartUpload.Namespace = isListed ? .objects : .folders
        let id = try await require("begin \(name)", as: account) {
            try await $0.uploads.beginMultipartUpload(named: name, in: namespace, for: $1)
        }
        let upload = try await require("find \(name)", as: account) { files, caller in
            if isListed {
                return try await files.uploads.multipartUpload(id, in: namespace, for: caller)
            }
            return try await files.uploads.multipartUpload(named: name, for: caller)
        }
        var parts = try await sendParts(of: upload, as: account)
        if chance(0.2) { await user.pause(upTo: min(user.timeLeft, .seconds(9))) }
        try await checkParts(parts, of: upload, as: account)
        if chance(0.1) {
            try await require("abort \(name)", as: account) {
                try await $0.uploads.abortMultipartUpload(upload, for: $1)
            }
            return try verify()
        }
        if isListed, parts.count > 1, chance(0.3) { parts.remove(at: number(in: 0...1)) }
        let listed = parts.compactMap { part in part.stored.tag.map { (part.stored.number, $0) } }
        let selection: PartSelection =
            isListed ? .listed(listed, name: name, byteCountMin: 0) : .all
        try await complete(upload, selection, parts.flatMap(\.bytes), at: path, as: account)
    }

    /// Sends parts in any order, two at once, and again. Returns them in the order of their numbers.
    private func sendParts(of upload: MultipartUpload, as account: Int) async throws -> [SentPart] {
        let all: [UInt64] = [0, 1, 2, 10, 300, .max]
        var numbers = Array(all.shuffled(using: &user.random).prefix(number(in: 1...4)))
        if chance(0.3) {
            let dropped = pick([numbers[0], 7])
            _ = try await sendPart(dropped, of: upload, as: account)
            // A late command of an earlier attempt could bring the part back.
            if hasRetried { throw Undecided("a part may arrive late") }
            if dropped == 7 {
                try await require("delete a part", as: account) {
                    try await $0.uploads.deletePart(dropped, of: upload, for: $1)
                }
            }
        }
        var parts: [SentPart] = []
        while let next = numbers.popLast() {
            if chance(0.25) {
                parts.append(try await copyPart(next, of: upload, as: account))
            } else if chance(0.5), let other = numbers.popLast() {
                let twin = Task(executorPreference: user.lane) { [self] in
                    try await sendPart(other, of: upload, as: account)
                }
                let first = Task(executorPreference: user.lane) { [self] in
                    try await sendPart(next, of: upload, as: account)
                }
                parts += try [await first.result, await twin.result].map { try $0.get() }
            } else {
                parts.append(try await sendPart(next, of: upload, as: account))
            }
        }
        return parts.sorted { $0.stored.number < $1.stored.number }
    }

    private func sendPart(
        _ number: UInt64, of upload: MultipartUpload, as account: Int
    ) async throws -> SentPart {
        let sample = user.drawSample()
        let (bytes, md5) = (sample.bytes, Self.hashes(of: sample.bytes).md5)
        var stated = PartRequest(number: number)
        stated.computesMD5 = true
        if chance(0.6) { stated.byteCount = bytes.count }
        if chance(0.3) { (stated.checksum, stated.declaredHashes.md5) = (sample.checksum, md5) }
        let request = stated
        if chance(0.1) {
            let result = try await send("broken part \(number)", as: account) {
                let body = StoryBody(bytes, at: bytes.count / 2, nil, isBroken: true)
                return try await $0.uploads.uploadPart(request, of: upload, from: body, for: $1)
            }
            try expect(result, toBe: ["broken_body"], "a part that breaks off")
        }
        let part = try await require("part \(number)", as: account) {
            try await $0.uploads.uploadPart(
                request, of: upload, from: InMemoryByteSource(bytes), for: $1)
        }
        try check(part.tag == md5 && part.byteCount == bytes.count, "a part is stored as \(part)")
        return SentPart(stored: part, bytes: bytes)
    }

    private func copyPart(
        _ number: UInt64, of upload: MultipartUpload, as account: Int
    ) async throws -> SentPart {
        let source = try await existingFile()
        try await open(source.side, to: account)
        let (id, bytes) = (try id(of: source), expected[source]?.bytes ?? [])
        let range = drawRange(of: bytes.count, in: id)
        let part = try await require("copy \(range) of \(source)", as: account) { files, caller in
            try await files.uploads.copyPart(
                number: number, of: upload, from: files.content(of: id, for: caller),
                range: UInt64(range.lowerBound)..<UInt64(range.upperBound), for: caller)
        }
        user.count("part copied")
        return SentPart(stored: part, bytes: Array(bytes[range]))
    }

    /// Checks that the upload and its parts are listed, and that their chunks are still stored.
    private func checkParts(
        _ parts: [SentPart], of upload: MultipartUpload, as account: Int
    ) async throws {
        let listed = try await require("list parts", as: account) {
            try await $0.uploads.parts(of: upload, for: $1).parts
        }
        try check(
            listed.map(\.number) == parts.map(\.stored.number)
                && listed.map(\.tag) == parts.map(\.stored.tag), "the parts are \(listed)")
        let uploads = try await require("list multipart uploads", as: account) { files, caller in
            var ids: [UploadID] = []
            for namespace in [MultipartUpload.Namespace.objects, .folders] {
                ids += try await files.uploads.multipartUploads(
                    in: namespace, prefix: upload.name, limit: 1, for: caller
                ).uploads.map(\.id)
            }
            return ids
        }
        try check(uploads == [upload.id] || mayHaveExpired, "the uploads are \(uploads)")
        for chunk in model(account)?.chunksOfParts ?? [] {
            try check(
                user.cluster.replicaCount(of: chunk) >= min(1, user.cluster.replicaCountMin),
                "the chunk \(Digest(array: chunk)) of a part is gone")
        }
    }

    private func complete(
        _ upload: MultipartUpload, _ selection: PartSelection, _ bytes: [UInt8], at path: String,
        as account: Int
    ) async throws {
        var stated = try request(for: path)
        stated.precondition = chance(0.5) ? drawPrecondition(for: path) : Precondition()
        stated.byteCount = bytes.count
        let isDamaged = chance(0.1)
        if isDamaged || chance(0.5) {
            stated.declaredHashes.sha1 = Self.hashes(of: isDamaged ? bytes + [0] : bytes).sha1
        }
        let (file, text) = (stated, "complete \(upload.name)")
        let result = try await change(text, as: account) { [self] files, caller in
            let saved = try await files.uploads.completeMultipartUpload(
                upload.id, selection, as: file, for: caller)
            try checkReplicas(of: saved.id, version: saved.version)
            let hashes = saved.item?.file?.hashes
            try check(hashes?.sha1 == file.declaredHashes.sha1, "\(path) has other hashes")
            return SaveReceipt(saved)
        }
        guard holds(file.precondition, for: path), !isDamaged else {
            let code = holds(file.precondition, for: path) ? "checksum_mismatch" : "changed"
            try expect(result, toBe: [code], text)
            return try await cancel(upload.id, as: account)
        }
        try record(value(of: result), Sample(parts: [bytes]), as: file, at: path)
        user.count("multipart upload completed")
        if chance(0.5) { try await read(path) }
    }

    // MARK: Copies

    /// Saves a file with hashes, and then its content under the same or another path.
    func copyContent() async throws {
        let (source, sample) = (try await drawPath(), user.drawSample())
        var original = try request(for: source)
        (original.computesMD5, original.computesSHA1) = (true, true)
        let first = try await upload(sample, as: original, by: .stream, source.side)
        try record(value(of: first), sample, as: original, at: source)

        let path = try await drawPath()
        let account = try await drawAccount(for: path)
        try await open(source.side, to: account)
        var stated = try request(for: path)
        stated.headers = [ContentHeader(name: "x-amz-meta-name", value: uniqueName("copy"))]
        let (file, id) = (stated, try id(of: source))
        let result = try await change("copy \(source) to \(path)", as: account, repeating: .atOnce)
        { [self] files, caller in
            let content = try await files.content(of: id, for: caller)
            let saved = try await files.uploads.save(copyOf: content, as: file, for: caller)
            try checkReplicas(of: saved.id, version: saved.version)
            return SaveReceipt(saved)
        }
        let receipt = try value(of: result)
        try record(receipt, sample, as: file, at: path)
        let copy = try await require("look up \(path)", as: account) {
            try await $0.content(of: receipt.id, for: $1)
        }
        try check(
            copy.hashes == Self.hashes(of: sample.bytes) && copy.headers == file.headers,
            "\(path) has \(copy.hashes) and \(copy.headers)")
        user.count("content copied")
    }

    private static func hashes(of bytes: [UInt8]) -> ContentHashes {
        unsafe ContentHashes(
            md5: MD5.digest(of: bytes.span.bytes), sha1: SHA1.digest(of: bytes.span.bytes))
    }
}
