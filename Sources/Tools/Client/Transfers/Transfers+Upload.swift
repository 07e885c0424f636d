internal import Coding
internal import Crypto
internal import Glibc
internal import JSON
internal import Synchronization
internal import World

// Uploads.
//
// 1. Every save states the checksum of bytes that were read from an unchanged file.
// 2. Every save has a precondition on the ETag, so a concurrent save is never overwritten.
// 3. Small files are sent in batches. For a large file, only the chunks that the cluster lacks are
//    sent.
extension Transfers {
    private typealias File = UploadPlan.File

    private static let smallByteCountMax = 16 << 10
    private static let chunkByteCount = 4 << 20
    private static let batchCountMax = 128
    /// The maximum number of attempts to read a changing file, or to send a batch.
    private static let attemptCountMax = 3

    package func preview(_ plan: UploadPlan) {
        for folder in plan.missingFolders { report(.folderPlanned(folder.path.text)) }
        for file in plan.touchedFiles { report(.unchanged(file.source.text)) }
        for file in plan.files { reportUploaded(file, file.status, isPreview: true) }
    }

    package func execute(_ plan: UploadPlan) async {
        // Pipes come first, because other programs wait for them.
        await inParallel(plan.files.filter { $0.status == nil }) { await self.upload($0) }
        var groups: [[File]] = []
        var batch: [File] = []
        for file in plan.files {
            guard let byteCount = file.status?.byteCount else { continue }
            plannedByteCount.wrappingAdd(byteCount, ordering: .relaxed)
            if byteCount > Self.smallByteCountMax {
                groups.append([file])
                continue
            }
            batch.append(file)
            if batch.count == Self.batchCountMax {
                groups.append(batch)
                batch = []
            }
        }
        if !batch.isEmpty { groups.append(batch) }
        await inParallel(groups) { files in
            if files.count == 1 {
                await self.upload(files[0])
            } else {
                await self.upload(batch: files)
            }
        }
        await inParallel(plan.touchedFiles) { await self.updateAttributes(of: $0) }
        await inParallel(plan.touchedFolders) { folder in
            do {
                try await self.run { client in
                    let path = "files/\(percentEncoded(folder.id))"
                    _ = try client.ask("PATCH", path, object(folder.status.attributes))
                }
            } catch { self.report(.failed(folder.source, error)) }
        }
        await inParallel(plan.emptyFolders) { entry in
            do {
                _ = try await entry.folder.id(self)
                await entry.folder.keep()
            } catch { self.report(.failed(entry.source, error)) }
        }
        for folder in plan.missingFolders.reversed() {
            do { try await folder.removeIfUnused(self) } catch {
                report(.warning(folder.path.text, message: "an empty folder remains: \(error)"))
            }
        }
    }

    // MARK: One file

    private func upload(_ file: File) async {
        for attempt in 1...Self.attemptCountMax {
            do {
                let source = try await run { _ in
                    try file.status == nil
                        ? SourceFile(spooling: file.source.openStream())
                        : SourceFile(file.source, isLink: file.isLink)
                }
                if file.status == nil {
                    plannedByteCount.wrappingAdd(source.status.byteCount, ordering: .relaxed)
                    if !options.uploadsAll, let known = file.existing?.checksum,
                        try await run({ _ in try source.checksum() }) == known
                    {
                        return report(.unchanged(file.source.text))
                    }
                }
                let save =
                    source.status.byteCount > 2 * Self.chunkByteCount
                    ? try await saveInChunks(file, from: source)
                    : try await saveWhole(file, from: source)
                return await finish(file, save)
            } catch {
                // A pipe can't be read twice.
                let mayRetry = attempt < Self.attemptCountMax && file.status != nil
                guard error is SourceFile.Changed, mayRetry else {
                    return report(.failed(file.source.text, error))
                }
            }
        }
    }

    /// The content that was sent for a file, and the server's answer.
    private struct UploadResult: Sendable {
        let status: FileStatus
        let checksum: Digest
        let answer: Result<JSONValue, any Error>
    }

    private func saveWhole(_ file: File, from source: SourceFile) async throws -> UploadResult {
        let folder = try await file.folder.id(self)
        return try await run { client in
            let bytes = try source.readAll()
            let checksum = SHA256.digest(array: bytes)
            let path =
                "folders/\(percentEncoded(folder))/files/\(percentEncoded(file.name.text))"
                + "?sha256=\(checksum)"
                + "&modified_at=\(percentEncoded(source.status.modified.preciseText))"
                + (file.status == nil ? "" : "&mode=\(source.status.modeText)")
            var headers = [file.existing.map { "If-Match: \($0.etag)" } ?? "If-None-Match: *"]
            if file.isLink { headers.append("Content-Type: \(RemoteItem.symbolicLinkType)") }
            do {
                let response = try client.send("PUT", path, .bytes(bytes), headers)
                let answer = try APIClient.value(of: response)
                return UploadResult(
                    status: source.status, checksum: checksum, answer: .success(answer))
            } catch let refusal as APIClient.Refused where refusal.status == 412 {
                return UploadResult(
                    status: source.status, checksum: checksum, answer: .failure(refusal))
            }
        }
    }

    private func saveInChunks(_ file: File, from source: SourceFile) async throws -> UploadResult {
        var hasher = SHA256()
        var chunks: [(hash: String, range: Range<Int>)] = []
        // Both hashes come from one read, so the checksum always matches the chunks.
        for range in source.ranges(of: Self.chunkByteCount) {
            let bytes = try await run { _ in try source.read(range) }
            async let hash = SHA256.digest(array: bytes).hex
            hasher.update(array: bytes)
            chunks.append((await hash, range))
        }
        let checksum = hasher.finish()
        try await run { _ in try source.verifyUnchanged() }
        let fields = Self.fields(
            of: file, source.status, checksum, in: try await file.folder.id(self))
        let start = object(
            fields + [("chunk_hashes", array(chunks.map { JSONValue(.string($0.hash)) }))])
        do {
            let begun = try await run { try $0.ask("POST", "files/upload/init", start) }
            guard let upload = begun["upload_id"]?.string else {
                throw APIClient.Refused.malformed
            }
            var missing = Set((begun["missing_chunks"]?.items ?? []).compactMap(\.string))
            let wanted = chunks.filter { missing.remove($0.hash) != nil }
            let knownByteCount = source.status.byteCount - wanted.reduce(0) { $0 + $1.range.count }
            pool.progress.sent.wrappingAdd(knownByteCount, ordering: .relaxed)
            try await send(wanted, of: source, for: upload)
            let answer = try await run { client in
                try source.verifyUnchanged()
                let end = object([("upload_id", .string(upload))])
                return try client.ask("POST", "files/upload/complete", end)
            }
            return UploadResult(status: source.status, checksum: checksum, answer: .success(answer))
        } catch let refusal as APIClient.Refused where refusal.status == 412 {
            return UploadResult(
                status: source.status, checksum: checksum, answer: .failure(refusal))
        }
    }

    /// Sends chunks in parallel, and stops at the first failure.
    private func send(
        _ chunks: [(hash: String, range: Range<Int>)], of source: SourceFile, for upload: String
    ) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (index, chunk) in chunks.enumerated() {
                if index >= pool.connectionCount { try await group.next() }
                group.addTask {
                    try await self.run { client in
                        let bytes = try source.read(chunk.range)
                        try source.verifyUnchanged()
                        let path = "files/upload/\(percentEncoded(upload))/chunks/\(chunk.hash)"
                        _ = try client.send("PUT", path, .bytes(bytes))
                    }
                }
            }
            try await group.waitForAll()
        }
    }

    /// The fields that describe a file in a batch and in a chunked upload.
    private static func fields(
        of file: File, _ status: FileStatus, _ checksum: Digest, in folder: String
    ) -> [(String, JSONValue.Content)] {
        var fields: [(String, JSONValue.Content)] = [
            ("name", .string(file.name.text)), ("parent_folder_id", .string(folder)),
            ("size", number(status.byteCount)), ("checksum", .string(checksum.hex)),
            ("modified_at", .string(status.modified.preciseText)),
            (
                file.existing == nil ? "if_none_match" : "if_match",
                .string(file.existing?.etag ?? "*")
            ),
        ]
        // A pipe has no permissions of its own.
        if file.status != nil { fields.append(("mode", .string(status.modeText))) }
        if file.isLink { fields.append(("mime_type", .string(RemoteItem.symbolicLinkType))) }
        return fields
    }

    private func updateAttributes(of file: File) async {
        guard let existing = file.existing, let status = file.status else { return }
        do {
            let body = Array(object(status.attributes).text.utf8)
            let headers = ["Content-Type: application/json", "If-Match: \(existing.etag)"]
            try await run { client in
                let path = "files/\(percentEncoded(existing.id))"
                _ = try client.send("PATCH", path, .bytes(body), headers)
            }
            report(.unchanged(file.source.text))
        } catch let refusal as APIClient.Refused where refusal.status == 412 {
            report(.failed(file.source.text, Self.conflict(file)))
        } catch { report(.failed(file.source.text, error)) }
    }

    // MARK: Batches

    private struct SmallFile: Sendable {
        let file: File
        let status: FileStatus
        let bytes: [UInt8]
        let checksum: Digest
    }

    /// Returns nil if the file can't be part of a batch: it is unreadable, changing or has grown.
    private static func readSmall(_ file: File) -> SmallFile? {
        guard let source = try? SourceFile(file.source, isLink: file.isLink),
            source.status.byteCount <= smallByteCountMax, let bytes = try? source.readAll()
        else { return nil }
        return SmallFile(
            file: file, status: source.status, bytes: bytes, checksum: SHA256.digest(array: bytes))
    }

    private func upload(batch files: [File]) async {
        let contents =
            (try? await run { _ in files.map { Self.readSmall($0) } }) ?? files.map { _ in nil }
        let readable = contents.compactMap(\.self)
        var seen: Set<ObjectIdentifier> = []
        let folders = readable.map(\.file.folder).filter {
            seen.insert(ObjectIdentifier($0)).inserted
        }
        // Missing folders are created in parallel here. The loop below reports any errors.
        await inParallel(folders) { folder in _ = try? await folder.id(self) }
        var sent: [SmallFile] = []
        var body: [UInt8] = []
        for small in readable {
            do {
                let folder = try await small.file.folder.id(self)
                let fields = Self.fields(of: small.file, small.status, small.checksum, in: folder)
                body += Array((object(fields).text + "\n").utf8) + small.bytes
                sent.append(small)
            } catch { report(.failed(small.file.source.text, error)) }
        }
        for (small, answer) in zip(sent, await send(batch: body, count: sent.count)) {
            await finish(
                small.file,
                UploadResult(status: small.status, checksum: small.checksum, answer: answer))
        }
        for (file, content) in zip(files, contents) where content == nil { await upload(file) }
    }

    /// Returns exactly `count` answers.
    private func send(batch body: [UInt8], count: Int) async -> [Result<JSONValue, any Error>] {
        guard count > 0 else { return [] }
        do {
            let results = try await run { client in
                // Retries reuse the idempotency key, so the server saves no entry twice.
                let key = APIClient.newIdempotencyKey()
                var results: [JSONValue] = []
                for attempt in 1...Self.attemptCountMax {
                    if attempt > 1 { usleep(500_000) }
                    let response = try client.send("POST", "files/batch", .bytes(body), key: key)
                    results = try APIClient.value(of: response)["results"]?.items ?? []
                    if !results.contains(where: { $0["error"]?["status"]?.integer == 503 }) {
                        break
                    }
                }
                return results
            }
            guard results.count == count else { throw APIClient.Refused.malformed }
            return results.map { result in
                guard let error = result["error"] else { return .success(result) }
                return .failure(APIClient.Refused(error, status: error["status"]?.integer ?? 400))
            }
        } catch { return Array(repeating: .failure(error), count: count) }
    }

    // MARK: Outcomes

    private func finish(_ file: File, _ save: UploadResult) async {
        do {
            let confirmed = try save.answer.get()["checksum"]?.string
            // Responses for an upload-only link contain no checksum.
            guard confirmed == save.checksum.hex || pool.isUploadOnly else {
                throw TransferError(
                    "the server did not confirm the file's checksum; it may need an upgrade")
            }
            await file.folder.keep()
            reportUploaded(file, save.status, isPreview: false)
        } catch let refusal as APIClient.Refused where refusal.status == 412 {
            // The concurrent save may have had the same content.
            let current = try? await run { try $0.item(at: file.destination) }
            let isSame = current?.json["checksum"]?.string == save.checksum.hex
            let path = file.source.text
            report(isSame ? .unchanged(path) : .failed(path, Self.conflict(file)))
        } catch { report(.failed(file.source.text, error)) }
    }

    private static func conflict(_ file: File) -> TransferError {
        TransferError(
            "\(file.destination) changed in the cluster during the upload, and was not overwritten; "
                + "check it, then run the command again to replace it")
    }

    private func reportUploaded(_ file: File, _ status: FileStatus?, isPreview: Bool) {
        let path = file.source.text
        report(
            .transferred(
                source: path, destination: file.destination, byteCount: status?.byteCount ?? 0))
        guard let status, let existing = file.existing, existing.modified > status.modified else {
            return
        }
        let newer = "a newer file, modified \(existing.modified.text)"
        let message =
            isPreview
            ? "would replace \(newer)"
            : "replaced \(newer); `cairn versions \(Self.quoted(file.destination)) "
                + "--restore \(existing.version)` brings it back"
        report(.warning(path, message: message))
    }

    /// Quotes a word for the shell.
    private static func quoted(_ word: String) -> String {
        "'" + word.unicodeScalars.map { $0 == "'" ? "'\\''" : String($0) }.joined() + "'"
    }
}
