internal import APIModel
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
// 4. For a vault, `SourceFile` supplies the ciphertext, and `slot` its encrypted name.
extension Transfers {
    private typealias File = UploadPlan.File

    /// The server saves neighbouring files up to this size in one command.
    private static let inlineByteCountMax = 16 << 10
    private static let smallByteCountMax = 256 << 10
    /// A new file up to this size is sent in one request, because there is little to resume.
    private static let newWholeByteCountMax = 8 << 20
    /// A single file is compressed only in chunks. Up to this size, that isn't worth two more
    /// requests.
    private static let uncompressedByteCountMax = 256 << 10
    private static let verifiedByteCountMax = 1 << 30
    private static let batchCountMax = 256
    private static let batchByteCountMax = 2 << 20
    /// The maximum number of attempts to read a changing file, or to send a batch.
    private static let attemptCountMax = 3

    package func preview(_ plan: UploadPlan) {
        for folder in plan.missingFolders { report(.folderPlanned(folder.path.text)) }
        for file in plan.touchedFiles { report(.unchanged(file.source.text)) }
        for file in plan.files { reportUploaded(file, file.status, isPreview: true) }
    }

    package func execute(_ plan: UploadPlan) async {
        // Upload pipes first, because the programs that write to them are waiting.
        await inParallel(plan.files.filter { $0.status == nil }) { await self.upload($0) }
        var groups: [[File]] = []
        var (batch, batchByteCount) = ([File](), 0)
        for file in plan.files {
            guard let byteCount = file.status?.byteCount else { continue }
            plannedByteCount.wrappingAdd(byteCount, ordering: .relaxed)
            if byteCount > Self.smallByteCountMax {
                groups.append([file])
                continue
            }
            batch.append(file)
            batchByteCount += byteCount
            if batch.count == Self.batchCountMax || batchByteCount >= Self.batchByteCountMax {
                groups.append(batch)
                (batch, batchByteCount) = ([], 0)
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
                let update = Self.update(of: folder.id, to: folder.status)
                try await self.run { _ = try $0.send(update) }
            } catch { self.report(.failed(folder.source, error)) }
        }
        await inParallel(plan.emptyFolders) { entry in
            do {
                _ = try await entry.folder.target(self)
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
            var prepared: APIClient.Slot?
            do {
                let source = try await run { [key = file.folder.vaultKey] _ in
                    try file.status == nil
                        ? SourceFile(spooling: file.source.openStream(), encryptedWith: key)
                        : SourceFile(file.source, isLink: file.isLink, encryptedWith: key)
                }
                if file.status == nil {
                    plannedByteCount.wrappingAdd(source.status.byteCount, ordering: .relaxed)
                    if !options.uploadsAll, let known = file.existing?.checksum,
                        try await run({ _ in try source.checksum() }) == known
                    {
                        return report(.unchanged(file.source.text))
                    }
                }
                let slot = try await slot(for: file)
                prepared = slot
                let save =
                    try await needsChunks(source, isNew: file.existing == nil)
                    ? try await saveInChunks(file, from: source, in: slot)
                    : try await saveWhole(file, from: source, in: slot)
                return await finish(file, save, in: slot)
            } catch {
                if let prepared { await abandon(prepared, after: error) }
                // A pipe can't be read twice.
                let mayRetry = attempt < Self.attemptCountMax && file.status != nil
                guard error is SourceFile.ChangedWhileReading, mayRetry else {
                    return report(.failed(file.source.text, error))
                }
            }
        }
    }

    private func needsChunks(_ source: SourceFile, isNew: Bool) async throws -> Bool {
        let byteCount = source.byteCount
        guard byteCount > Self.uncompressedByteCountMax else { return false }
        guard byteCount <= (isNew ? Self.newWholeByteCountMax : Self.wholeByteCountMax) else {
            return true
        }
        return try await run { _ in
            let sample = try source.read(byteCount / 2..<byteCount / 2 + 32 << 10)
            return unsafe ContentEncoding.isWorthCompressing(sample.span.bytes)
        }
    }

    /// Returns where the file is saved, and creates its folder if it is missing.
    private func slot(for file: File) async throws -> APIClient.Slot {
        switch try await file.folder.target(self) {
        case .plain(let id): APIClient.Slot(folderID: id, name: file.name.text)
        case .encrypted(let folder):
            try await run {
                try $0.slot(
                    for: file.name.text, in: folder, isLink: file.isLink,
                    replacing: file.existing?.encrypted)
            }
        }
    }

    private func abandon(_ slot: APIClient.Slot, after error: any Error) async {
        if slot.destination != nil { _ = try? await run { $0.abandon(slot, after: error) } }
    }

    /// The content that was sent for a file, and the server's answer.
    private struct UploadResult: Sendable {
        let status: FileStatus
        let checksum: Digest
        /// The checksum that the server confirms.
        let answer: Result<Digest?, any Error>
    }

    private func saveWhole(_ file: File, from source: SourceFile, in slot: APIClient.Slot)
        async throws -> UploadResult
    {
        await budget.acquire(source.byteCount)
        defer { budget.release(source.byteCount) }
        return try await run { client in
            let bytes = try source.readAll()
            let checksum = SHA256.digest(array: bytes)
            let fields = Self.fields(of: file, source.status, checksum, in: slot)
            let request = API.UploadFile(fields, checksum: checksum)
            let headers = fields.mediaType.map { ["Content-Type: \($0.text)"] } ?? []
            do {
                let answer = try client.call(request, body: .bytes(bytes), headers: headers).item
                return UploadResult(
                    status: source.status, checksum: checksum, answer: .success(answer?.checksum))
            } catch let refusal as APIClient.Refused where refusal.status == 412 {
                return UploadResult(
                    status: source.status, checksum: checksum, answer: .failure(refusal))
            }
        }
    }

    private func saveInChunks(_ file: File, from source: SourceFile, in slot: APIClient.Slot)
        async throws -> UploadResult
    {
        let (chunks, checksum) = try await cut(source, like: file.existing)
        let fields = Self.fields(of: file, source.status, checksum, in: slot)
        do {
            let item = try await upload(chunks, of: source, as: fields)
            return UploadResult(
                status: source.status, checksum: checksum, answer: .success(item?.checksum))
        } catch let refusal as APIClient.Refused where refusal.status == 412 {
            return UploadResult(
                status: source.status, checksum: checksum, answer: .failure(refusal))
        }
    }

    private static func fields(
        of file: File, _ status: FileStatus, _ checksum: Digest, in slot: APIClient.Slot
    ) -> API.FileFields {
        var fields = API.FileFields()
        (fields.name, fields.parent) = (slot.name, slot.folderID)
        (fields.checksum, fields.modified) = (checksum, status.modified)
        fields.conditions.ifMatch = file.existing?.etag
        fields.conditions.ifNoneMatch = file.existing == nil ? "*" : nil
        // A pipe has no permissions of its own.
        if file.status != nil { fields.mode = API.Mode(status.permissions) }
        if file.isLink, file.folder.vaultKey == nil {
            fields.mediaType = API.MediaType(RemoteItem.symbolicLinkType)
        }
        return fields
    }

    /// The request that stores a local modification time and permission bits.
    private static func update(of id: String, to status: FileStatus) -> API.UpdateItem {
        API.UpdateItem {
            ($0.id, $0.modified, $0.mode) = (id, status.modified, API.Mode(status.permissions))
        }
    }

    private func updateAttributes(of file: File) async {
        guard let existing = file.existing, let status = file.status else { return }
        do {
            try await run { client in
                var update = Self.update(of: existing.id, to: status)
                update.conditions.ifMatch = existing.etag
                _ = try client.send(update)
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
        guard
            let source = try? SourceFile(
                file.source, isLink: file.isLink, encryptedWith: file.folder.vaultKey),
            source.status.byteCount <= smallByteCountMax, let bytes = try? source.readAll()
        else { return nil }
        return SmallFile(
            file: file, status: source.status, bytes: bytes, checksum: SHA256.digest(array: bytes))
    }

    private func upload(batch files: [File]) async {
        let contents =
            (try? await run { _ in files.map { Self.readSmall($0) } }) ?? files.map { _ in nil }
        var readable = contents.compactMap(\.self)
        _ = readable.partition { $0.bytes.count > Self.inlineByteCountMax }
        var seen: Set<ObjectIdentifier> = []
        let folders = readable.map(\.file.folder).filter {
            seen.insert(ObjectIdentifier($0)).inserted
        }
        // Missing folders are created in parallel here. The loop below reports any errors.
        await withDiscardingTaskGroup { group in
            for folder in folders { group.addTask { _ = try? await folder.target(self) } }
        }
        var sent: [(SmallFile, APIClient.Slot)] = []
        var body: [UInt8] = []
        body.reserveCapacity(readable.reduce(0) { $0 + $1.bytes.count + 512 })
        for small in readable {
            do {
                let slot = try await slot(for: small.file)
                let fields = Self.fields(of: small.file, small.status, small.checksum, in: slot)
                let entry = API.BatchEntry { ($0.file, $0.size) = (fields, small.bytes.count) }
                body += (entry.body.text + "\n").utf8
                body += small.bytes
                sent.append((small, slot))
            } catch { report(.failed(small.file.source.text, error)) }
        }
        for ((small, slot), answer) in zip(sent, await send(batch: body, count: sent.count)) {
            await finish(
                small.file,
                UploadResult(
                    status: small.status, checksum: small.checksum, answer: answer.map(\.checksum)),
                in: slot)
        }
        for (file, content) in zip(files, contents) where content == nil { await upload(file) }
    }

    /// Uploads a batch of `count` files, and returns exactly one result for each.
    func send(batch body: [UInt8], count: Int) async -> [Result<API.BatchResult, any Error>] {
        guard count > 0 else { return [] }
        do {
            let results = try await run { client in
                // Retries reuse the idempotency key, so the server saves no entry twice.
                let key = APIClient.newIdempotencyKey()
                var results: [API.BatchResult] = []
                for attempt in 1...Self.attemptCountMax {
                    if attempt > 1 { usleep(500_000) }
                    let request = API.UploadBatch { $0.preference = "return=minimal" }
                    results = try client.call(request, body: .bytes(body), key: key).results
                    if !results.contains(where: { [429, 503].contains($0.error?.status) }) {
                        break
                    }
                }
                return results
            }
            guard results.count == count else { throw APIClient.Refused.malformed }
            return results.map { result in
                guard let error = result.error else { return .success(result) }
                return .failure(APIClient.Refused(error.json, status: error.status))
            }
        } catch { return Array(repeating: .failure(error), count: count) }
    }

    // MARK: Outcomes

    private func finish(_ file: File, _ save: UploadResult, in slot: APIClient.Slot) async {
        do {
            let confirmed = try save.answer.get()
            // Responses for an upload-only link contain no checksum. In another user's drive, the
            // server stores none for a file that is too large to read back.
            let isTooLarge = confirmed == nil && save.status.byteCount > Self.verifiedByteCountMax
            guard confirmed == save.checksum || pool.isUploadOnly || isTooLarge else {
                throw TransferError(
                    "the server did not confirm the file's checksum; it may need an upgrade")
            }
            if slot.destination != nil { try await run { _ = try $0.publish(slot) } }
            await file.folder.keep()
            reportUploaded(file, save.status, isPreview: false)
        } catch let refusal as APIClient.Refused where refusal.status == 412 {
            // After a conflict, check whether the other client saved the same content.
            let current = try? await run { try $0.item(at: file.destination) }
            let isSame = current?.metadata.checksum == save.checksum
            let path = file.source.text
            report(isSame ? .unchanged(path) : .failed(path, Self.conflict(file)))
        } catch {
            await abandon(slot, after: error)
            report(.failed(file.source.text, error))
        }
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
            : existing.encrypted != nil
                ? "replaced \(newer)"
                : "replaced \(newer); `cairn versions \(Self.quoted(file.destination)) "
                    + "--restore \(existing.version)` brings it back"
        report(.warning(path, message: message))
    }

    /// Quotes a word for the shell.
    private static func quoted(_ word: String) -> String {
        "'" + word.unicodeScalars.map { $0 == "'" ? "'\\''" : String($0) }.joined() + "'"
    }
}
