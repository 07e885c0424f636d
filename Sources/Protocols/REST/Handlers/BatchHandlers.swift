internal import APIModel
internal import Crypto
internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import JSON

// The handler for batches of small files.
extension RESTService {
    private static let batchByteCountMax = 8 << 20
    /// Limits the size of the response, which describes each file.
    private static let batchFileCountMax = 10_000
    /// The size limit for the JSON line that precedes each file of a batch. The longest valid
    /// fields fit, even with escapes.
    private static let lineByteCountMax = 16 << 10
    /// A line has few fields. Without this limit, a tiny compressed body could take a second to parse.
    private static let lineLimits = JSONLimits(
        byteCountMax: lineByteCountMax, depthMax: 4, valueCountMax: 32, limitsMarks: true)
    /// The memory that one file's parsed fields and its result take.
    private static let byteCountPerFile = 3 << 10

    private struct BatchEntry {
        let name: String?
        let file: Result<BatchUploadFile, any Error>
    }

    func uploadBatch(_ input: API.UploadBatch, _ call: APICall) async throws -> API.BatchResults {
        let request = call.request
        _ = try call.conditions(API.PreconditionParameters())
        let stated = try input.checksum.digest()
        let body = try await files.uploads.read(
            bodyOf: request.byteCountDeclared, atMost: Self.batchByteCountMax,
            from: BodySource(request: request), encoding: request.contentEncoding, for: call.caller)
        defer { withExtendedLifetime(body) {} }
        let bytes = body.bytes
        if let stated, unsafe SHA256.digest(of: bytes.span.bytes) != stated {
            throw HTTPError(
                status: 400, code: "checksum_mismatch",
                message: "the batch's SHA-256 differs from the declared one; send it again")
        }
        let parts = try Self.split(bytes)
        call.bodyMemory = try await authenticator.admission.memory.acquire(
            parts.count * Self.byteCountPerFile, for: call.caller.client)
        let entries = parts.map { entry($0.line, $0.data, call) }
        var caller = call.caller
        caller.request = caller.request?.including(bytes)
        var saved = try await files.uploads.upload(
            batch: entries.compactMap { try? $0.file.get() }, for: caller)[...]
        var answer = API.BatchResults()
        let isMinimal = input.preference?.contains("return=minimal") == true
        for entry in entries {
            var note = API.BatchFileNotice { $0.name = entry.name }
            do {
                _ = try entry.file.get()
                let item = try saved.popFirst()?.get().item
                if let item, !isMinimal {
                    answer.results.append(.saved(await describe(item, call)))
                    continue
                }
                (note.id, note.checksum) = (item?.id.description, item?.file?.checksum)
            } catch {
                let error = HTTPError.translating(error) as? HTTPError
                note.error = API.BatchError {
                    $0.status = error?.status ?? 500
                    $0.code = error?.code ?? "failed"
                    $0.message = error?.message ?? "the file could not be saved"
                }
            }
            answer.results.append(.note(note))
        }
        return answer
    }

    /// Splits a batch's body into entries, each a JSON line and a file's bytes. Only framing errors
    /// fail the whole batch; any other error fails its own entry.
    private static func split(
        _ body: [UInt8]
    ) throws -> [(line: ArraySlice<UInt8>, data: ArraySlice<UInt8>)] {
        var parts: [(line: ArraySlice<UInt8>, data: ArraySlice<UInt8>)] = []
        var start = 0
        while start < body.count {
            guard parts.count < batchFileCountMax else {
                throw HTTPError(
                    status: 400, code: "bad_batch",
                    message: "a batch has at most \(batchFileCountMax) files; split it")
            }
            guard let end = body[start...].prefix(lineByteCountMax).firstIndex(of: 10),
                let byteCount = parse(body[start..<end])?["size"]?.integer,
                byteCount >= 0, byteCount <= body.count - end - 1
            else {
                throw HTTPError(
                    status: 400, code: "bad_batch",
                    message:
                        "file \(parts.count) of the batch needs a line of JSON of up to 16 KiB "
                        + "with its `size`, and as many bytes behind it")
            }
            parts.append((body[start..<end], body[(end + 1)...].prefix(byteCount)))
            start = end + 1 + byteCount
        }
        return parts
    }

    private static func parse(_ line: ArraySlice<UInt8>) -> JSONValue? {
        try? JSONValue(parsing: Array(line), limits: lineLimits)
    }

    private func entry(_ line: ArraySlice<UInt8>, _ data: ArraySlice<UInt8>, _ call: APICall)
        -> BatchEntry
    {
        let json = Self.parse(line) ?? object([])
        let file = Result<BatchUploadFile, any Error> {
            let entry = try API.BatchEntry { try $0.read(body: json, .reject) }
            guard entry.kind != .folder || data.isEmpty else {
                throw FieldError("must be 0 for a folder", name: "size", in: .body)
            }
            return BatchUploadFile(
                try UploadRequest(entry.file, API.PreconditionParameters(), call),
                entry.kind == .folder ? nil : data)
        }
        return BatchEntry(name: json["name"]?.string, file: file)
    }
}
