internal import Crypto
package import Identity
internal import Schema
internal import World

/// A whole file or an empty folder, for saving many at once.
package struct BatchUploadFile: Sendable {
    let file: UploadRequest
    /// Nil for a folder, which has only a name, a time and a mode.
    let data: ArraySlice<UInt8>?

    package init(_ file: UploadRequest, _ data: ArraySlice<UInt8>?) {
        self.file = file
        self.data = data
    }
}

// Batch uploads.
//
// 1. Each file succeeds or fails alone. Two saves of one file keep their order.
// 2. Neighbouring small files and folders of one drive share a command. Every other file is an
//    upload of its own, and neighbouring uploads run concurrently.
// 3. The commands follow from the batch alone, never from the answers. Each has an id that follows
//    from the batch's id. So a repeated batch sends the same commands, and none is applied twice.
// 4. A batch ends at a command whose id belongs to another request.
extension Uploads {
    /// Saves a batch of files, and returns a result for each, in the same order. The caller has
    /// already accounted for the files' memory.
    package func upload(
        batch files: [BatchUploadFile], for caller: Caller
    ) async throws -> [Result<SavedFile, any Error>] {
        let mayCopy = files.contains(where: \.file.copiesOnConflict)
        let named = mayCopy ? try await namingDevice(of: caller) : caller
        func part(_ number: Int) -> Caller {
            var part = named
            part.request = named.request?.part(number)
            return part
        }
        var results: [Result<SavedFile, any Error>] = []
        var commandCount = 0
        while results.count < files.count {
            let (rest, first) = (files[results.count...], commandCount)
            let writes = smallWrites(from: rest, for: caller)
            let added =
                writes.isEmpty
                ? try await saveAlone(
                    largeFiles(from: rest).enumerated().map { ($1, part(first + $0)) })
                : await save(writes, in: files[results.count].file.drive, part(first))
            commandCount += writes.isEmpty ? added.count : 1
            results += added
            guard added.contains(where: \.isKeyReused) else { continue }
            // Invariant 4: the batch stops at a command whose idempotency key was used for another
            // request.
            let refusal = DriveError(code: .requestReused)
            if results.allSatisfy({ (try? $0.get()) == nil }) { throw refusal }
            results += Array(repeating: .failure(refusal), count: files.count - results.count)
        }
        return results
    }

    /// The leading files that are uploads of their own, as far as their order can't matter. Names
    /// that differ only in normalization are equal as strings.
    private func largeFiles(from files: ArraySlice<BatchUploadFile>) -> [BatchUploadFile] {
        var names: Set<[String]> = []
        let independent = files.prefix(32).prefix { entry in
            guard entry.data?.count ?? 0 > self.files.settings.smallByteCountMax,
                case .name(let name, let folder) = entry.file.target
            else { return false }
            return names.insert([folder.description, name]).inserted
        }
        return Array(independent.isEmpty ? files.prefix(1) : independent)
    }

    /// Returns the operations of the leading files that can share a command (invariant 2).
    private func smallWrites(
        from files: ArraySlice<BatchUploadFile>, for caller: Caller
    ) -> [Result<DriveOperation, any Error>] {
        var writes: [Result<DriveOperation, any Error>] = []
        var byteCount = 0
        for entry in files.prefix(self.files.settings.uploads.batchFileCountMax) {
            guard entry.data?.count ?? 0 <= self.files.settings.smallByteCountMax,
                entry.file.drive == files.first?.file.drive
            else { break }
            let write = Result<DriveOperation, any Error> {
                try entry.file.check(for: caller)
                let write = try operation(saving: entry)
                guard let bytes = try? write.encoded() else { throw DriveError(code: .malformed) }
                byteCount += bytes.count
                return write
            }
            guard byteCount <= self.files.settings.uploads.batchByteCountMax else { break }
            writes.append(write)
        }
        return writes
    }

    private func operation(saving entry: BatchUploadFile) throws -> DriveOperation {
        let file = entry.file
        if let data = entry.data.map(Array.init) {
            let checksum = unsafe SHA256.digest(of: data.span.bytes)
            return file.write(try smallContent(data, checksum, of: file))
        }
        guard case .name(let name, let parent) = file.target else {
            throw DriveError(code: .malformed)
        }
        let create = CreateItem(
            parent: parent.reference, name: name, kind: .folder, onClash: .refuse,
            modified: file.modified?.stored, mode: file.mode)
        return DriveOperation(wantsOutcome: true, action: .create(create))
    }

    /// Saves the files concurrently. If an id was used before, it saves only the first (invariant 4).
    private func saveAlone(_ parts: [(file: BatchUploadFile, caller: Caller)]) async throws
        -> [Result<SavedFile, any Error>]
    {
        var parts = parts
        // The first file's check ends most retries early.
        for checked in [parts.prefix(1), parts.dropFirst()] where parts.count > 1 {
            let areUsed = try await concurrently(Array(checked)) {
                (try? await files.isUsed($1.request, in: $0.file.drive, $1)) != false
            }
            if areUsed.contains(true) { parts = [parts[0]] }
        }
        return try await concurrently(parts) { await saveAlone($0, $1) }
    }

    private func saveAlone(_ entry: BatchUploadFile, _ caller: Caller) async -> Result<
        SavedFile, any Error
    > {
        var (file, data) = (entry.file, Array(entry.data ?? []))
        file.byteCount = data.count
        do {
            try file.check(for: caller)
            let stream = try StreamedUpload(
                files, file.beginning, in: file.drive, caller, chargingMemoryTo: nil)
            return .success(try await stream.save(from: InMemoryByteSource(data)) { file })
        } catch { return .failure(error) }
    }

    private func save(
        _ writes: [Result<DriveOperation, any Error>], in drive: DriveID, _ caller: Caller
    ) async -> [Result<SavedFile, any Error>] {
        let operations = writes.compactMap { try? $0.get() }
        var answered: Result<[DriveResult], any Error> = .success([])
        if !operations.isEmpty {
            do {
                let answer = try await files.change(
                    operations, in: drive, caller, request: caller.request, isIndependent: true)
                guard answer.results.count == operations.count else {
                    throw ServiceError.unexpectedAnswer
                }
                answered = .success(answer.results)
            } catch { answered = .failure(error) }
        }
        var place = 0
        return writes.map { write in
            Result {
                _ = try write.get()
                let result = try answered.get()[place]
                place += 1
                if let refused = result.refused { throw refused }
                if let folder = Item(result, in: drive) { return SavedFile(folder: folder) }
                return try SavedFile([result], in: drive, for: caller)
            }
        }
    }
}

extension Result where Success == SavedFile, Failure == any Error {
    /// Whether the file's command was refused because its idempotency key belongs to another
    /// request.
    fileprivate var isKeyReused: Bool {
        guard case .failure(let error) = self else { return false }
        return (error as? DriveError)?.code == .requestReused
    }
}
