internal import Crypto
package import Identity
internal import Schema

/// A whole file, for saving many at once.
package struct BatchUploadFile: Sendable {
    let file: UploadRequest
    let data: ArraySlice<UInt8>

    package init(_ file: UploadRequest, _ data: ArraySlice<UInt8>) {
        self.file = file
        self.data = data
    }
}

// Batch uploads.
//
// 1. Each file succeeds or fails alone, and files are saved in their order.
// 2. Neighbouring small files of one drive share a command. Every other file is an upload of its own.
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
        var part = mayCopy ? try await namingDevice(of: caller) : caller
        var results: [Result<SavedFile, any Error>] = []
        var commandCount = 0
        while results.count < files.count {
            part.request = caller.request?.part(commandCount)
            commandCount += 1
            let next = files[results.count]
            let writes = smallWrites(from: files[results.count...], for: caller)
            let added =
                writes.isEmpty
                ? [await saveAlone(next, part)] : await save(writes, in: next.file.drive, part)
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

    /// Returns the operations of the leading files that can share a command (invariant 2).
    private func smallWrites(
        from files: ArraySlice<BatchUploadFile>, for caller: Caller
    ) -> [Result<DriveOperation, any Error>] {
        var writes: [Result<DriveOperation, any Error>] = []
        var byteCount = 0
        for entry in files.prefix(self.files.settings.uploads.batchFileCountMax) {
            guard entry.data.count <= self.files.settings.smallByteCountMax,
                entry.file.drive == files.first?.file.drive
            else { break }
            let write = Result<DriveOperation, any Error> {
                try entry.file.check(for: caller)
                let data = Array(entry.data)
                let checksum = unsafe SHA256.digest(of: data.span.bytes)
                let write = entry.file.write(try smallContent(data, checksum, of: entry.file))
                guard let bytes = try? write.encoded() else { throw DriveError(code: .malformed) }
                byteCount += bytes.count
                return write
            }
            guard byteCount <= self.files.settings.uploads.batchByteCountMax else { break }
            writes.append(write)
        }
        return writes
    }

    private func saveAlone(_ entry: BatchUploadFile, _ caller: Caller) async -> Result<
        SavedFile, any Error
    > {
        var file = entry.file
        file.byteCount = entry.data.count
        do {
            try file.check(for: caller)
            let stream = try StreamedUpload(
                files, file.beginning, in: file.drive, caller, chargingMemoryTo: nil)
            let source = InMemoryByteSource(Array(entry.data))
            return .success(try await stream.save(from: source) { file })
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
