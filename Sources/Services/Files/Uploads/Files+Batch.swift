package import Identity
package import Schema

/// A whole file, for saving many at once.
package struct BatchUploadFile: Sendable {
    package let order: UploadRequest
    package let data: [UInt8]

    package init(_ order: UploadRequest, _ data: [UInt8]) {
        self.order = order
        self.data = data
    }
}

// Batch uploads.
//
// 1. Each file succeeds or fails alone, and files are saved in their order.
// 2. Neighbouring small files of one drive share a command. Every other file has its own.
// 3. The commands follow from the batch alone, never from the answers. Each has an id that follows
//    from the batch's id. So a repeated batch sends the same commands, and none is applied twice.
// 4. A batch ends at a command whose id belongs to another request.
extension Files {
    /// Limits on one command: its number of files, and the size of its log entry.
    private static let fileCountOfCommand = 128
    private static let byteCountOfCommand = 256 << 10

    /// Returns a result for each file, in the same order.
    package func save(
        _ files: [BatchUploadFile], _ caller: Caller, request: IdempotencyKey?
    ) async -> [Result<DriveResult, any Error>] {
        var results: [Result<DriveResult, any Error>] = []
        var commandCount = 0
        while results.count < files.count {
            if results.suffix(Self.fileCountOfCommand).contains(where: \.isKeyReused) {
                // Invariant 4: the batch ends at a command whose id belongs to another request.
                let refusal: Result<DriveResult, any Error> = .failure(
                    DriveError(code: .requestReused))
                return results + Array(repeating: refusal, count: files.count - results.count)
            }
            let id = request?.part(commandCount)
            commandCount += 1
            let group = smallFiles(from: files[results.count...])
            guard group.isEmpty else {
                results += await saveTogether(group, caller, request: id)
                continue
            }
            let file = files[results.count]
            var order = file.order
            order.byteCount = file.data.count
            order.request = id
            do {
                results.append(
                    .success(try await upload(order, from: InMemoryByteSource(file.data), caller)))
            } catch { results.append(.failure(error)) }
        }
        return results
    }

    /// Returns the leading files that can share a command (invariant 2).
    private func smallFiles(from files: ArraySlice<BatchUploadFile>) -> [BatchUploadFile] {
        var group: [BatchUploadFile] = []
        var byteCount = 0
        for file in files.prefix(Self.fileCountOfCommand) {
            byteCount += file.data.count
            guard file.data.count <= settings.smallByteCountMax,
                byteCount <= Self.byteCountOfCommand, file.order.drive == files.first?.order.drive
            else { break }
            group.append(file)
        }
        return group
    }

    private func saveTogether(
        _ files: [BatchUploadFile], _ caller: Caller, request: IdempotencyKey?
    ) async -> [Result<DriveResult, any Error>] {
        let writes = files.map { file in
            Result { try file.order.write(smallContent(file.data, file.order)) }
        }
        let operations = writes.compactMap { try? $0.get() }
        var answered: Result<[DriveResult], any Error> = .success([])
        if !operations.isEmpty {
            do {
                let answer = try await change(
                    operations, in: files[0].order.drive, caller, request: request,
                    isIndependent: true)
                guard answer.results.count == operations.count else {
                    throw DriveError(code: .malformed)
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
                return result
            }
        }
    }
}

extension Result where Success == DriveResult, Failure == any Error {
    /// Whether the file's command was refused because its key belongs to another request.
    package var isKeyReused: Bool {
        guard case .failure(let error) = self else { return false }
        return (error as? DriveError)?.code == .requestReused
    }
}
