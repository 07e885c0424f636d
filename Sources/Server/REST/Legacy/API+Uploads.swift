internal import Crypto
internal import Drive
internal import Files
internal import HTTP
internal import JSON
internal import Schema
internal import World

// Handlers for form, chunked and batch uploads.
extension API {
    private static let chunkByteCount = 4 << 20
    /// Limits the size of the response, which describes each file.
    private static let batchFileCountMax = 10_000

    /// Parses the fields that describe a file. They are the same in a form, a batch and a chunked
    /// upload.
    private func order(_ fields: JSONObjectReader, _ call: APICall) throws -> UploadRequest {
        var order: UploadRequest
        if let id = try fields.text("file_id").map(call.item) {
            guard try fields.text("name") == nil, try fields.text("parent_folder_id") == nil else {
                throw HTTPError(
                    status: 400, code: "bad_field",
                    message: "give `file_id`, or `name` and `parent_folder_id`, but not both")
            }
            order = UploadRequest(drive: id.drive, target: .file(id.number))
        } else {
            let folder = try call.item(fields.text("parent_folder_id") ?? "root")
            let name = try fields.required("name")
            // A longer name can't be encoded in a command, so it would fail the other files of a
            // batch.
            guard name.utf8.count <= 1 << 10 else {
                throw DriveError(
                    code: .nameTooLong, value: UInt64(name.utf8.count),
                    limit: UInt64(Limits.nameByteCountMax))
            }
            order = UploadRequest(drive: folder.drive, target: .name(name, in: folder.number))
        }
        order.modified = try fields.time("modified_at")
        order.type = try Self.mediaType(fields.text("mime_type"))
        order.mode = try Self.mode(fields.text("mode"))
        order.checksum = try fields.text("checksum").map { try Digest(stated: $0) }
        order.require(try Preconditions(call, fields))
        return order
    }

    // MARK: Forms

    private static let formFields = [
        "parent_folder_id", "file_id", "name", "description", "modified_at", "mime_type",
        "mode", "checksum", "if_match", "if_none_match", "on_conflict",
    ]

    /// Accepts a form with a file, or JSON that lists the file's chunks. The fields may come in any
    /// order, because the file is saved only after the last field.
    func uploadForm(_ call: APICall) async throws -> Response {
        let type = call.request.header("Content-Type") ?? ""
        guard !type.hasPrefix("application/json") else { return try await beginUpload(call) }
        let form = try FormReader(call.request)
        guard try call.bodyChecksum() == nil else {
            throw Self.badForm("a form states its file's SHA-256 in the field `checksum`")
        }
        var fields = try JSONObjectReader([])
        guard let file = try await read(form, into: &fields) else {
            throw Self.badForm("the form has no field `file`")
        }
        // Until the form ends, a very large file reserves its space at the target known so far.
        let start = try call.item(
            fields.text("file_id") ?? fields.text("parent_folder_id") ?? "root")
        var drive = start.drive
        let made = try await files.upload(
            UploadRequest(drive: drive, target: .file(start.number)), from: FormSource(form: form),
            call.person
        ) { amended in
            guard try await read(form, into: &fields) == nil else {
                throw Self.badForm("the form has several files; send one, or use `files/batch`")
            }
            amended = try order(of: file, fields, call)
            drive = amended.drive
        }
        return try await created(made, drive, call)
    }

    /// Reads fields up to the next file, and returns that file. Returns nil at the end of the form.
    private func read(
        _ form: FormReader, into fields: inout JSONObjectReader
    ) async throws -> FormReader.Part? {
        for _ in 0..<32 {
            guard let part = try await form.next() else { return nil }
            switch part.name {
            case "file": return part
            case "metadata":
                fields.merge(try JSONObjectReader(await form.readAll(byteCountMax: 64 << 10)))
            case let name where Self.formFields.contains(name):
                let bytes = try await form.readAll(byteCountMax: 8 << 10)
                fields.set(name, to: String(decoding: bytes, as: UTF8.self))
            default:
                throw Self.badForm(
                    "the field `\(part.name)` is unknown; a form has `file`, `metadata`, "
                        + Self.formFields.map { "`\($0)`" }.joined(separator: ", "))
            }
        }
        throw Self.badForm("the form has too many fields; send each one once")
    }

    private func order(
        of file: FormReader.Part, _ fields: JSONObjectReader, _ call: APICall
    ) throws -> UploadRequest {
        try fields.allowOnly(Self.formFields + ["tags"])
        var fields = fields
        if try fields.text("name") == nil, try fields.text("file_id") == nil {
            guard let name = file.fileName else {
                throw Self.badForm("the file in the form has no name")
            }
            fields.set("name", to: name)
        }
        var order = try order(fields, call)
        if order.type == nil { order.type = try Self.mediaType(file.type) }
        order.description = try fields.text("description")
        order.tags = try fields.texts("tags") ?? []
        order.request = call.requestID
        return order
    }

    private static func badForm(_ message: String) -> HTTPError {
        HTTPError(status: 400, code: "bad_form", message: message)
    }

    private struct FormSource: ByteSource {
        let form: FormReader

        nonisolated(nonsending) func read(into buffer: AlignedBuffer) async throws {
            try await form.read(into: buffer)
        }
    }

    // MARK: Named chunks

    func beginUpload(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        try fields.allowOnly(Self.uploadFields.map(\.name))
        let order = try order(fields, call)
        let upload = try await files.begin(order, try chunks(fields), call.person)
        return .json(
            object([
                ("upload_id", .string(ItemID(drive: order.drive, number: upload.number).text)),
                ("chunk_size", number(Self.chunkByteCount)),
                ("missing_chunks", array(upload.missing.map { JSONValue(.string("\($0)")) })),
            ]))
    }

    private func chunks(_ fields: JSONObjectReader) throws -> [(id: Digest, byteCount: Int)] {
        let byteCount = try fields.integer("size") ?? 0
        let ids = try (fields.texts("chunk_hashes") ?? []).map { try Digest(stated: $0) }
        let fullCount = max(0, ids.count - 1)
        let last = max(0, byteCount) - fullCount * Self.chunkByteCount
        let sizes =
            try fields.integers("chunk_sizes")
            ?? [Int](repeating: Self.chunkByteCount, count: fullCount) + (ids.isEmpty ? [] : [last])
        guard sizes.count == ids.count, sizes.allSatisfy({ (1...16 << 20).contains($0) }),
            sizes.reduce(0, +) == byteCount
        else {
            throw HTTPError(
                status: 400, code: "bad_chunks",
                message:
                    "the chunks don't add up to `size`; without `chunk_sizes`, all but the last "
                    + "have \(Self.chunkByteCount) bytes")
        }
        return Array(zip(ids, sizes))
    }

    /// Finds only files of one chunk. `files/upload/init` deduplicates larger files chunk by chunk.
    func checkHash(_ call: APICall) async throws -> Response {
        let id = try Digest(stated: await call.body().required("checksum"))
        let query = KnownChunksQuery(chunks: id.array)
        let answer = try await files.ask(
            .knownChunks(query), in: call.person.drive, call.person)
        guard case .knownChunks(let found) = answer else { throw DriveError(code: .malformed) }
        return .json(object([("exists", .boolean(found.areKnown.first == 1))]))
    }

    func receiveChunk(_ call: APICall) async throws -> Response {
        let upload = try call.item(call.names[2])
        try await files.receive(
            Digest(stated: call.names[4]), for: upload.number,
            from: BodySource(request: call.request),
            in: upload.drive, call.person)
        return .noContent
    }

    func completeUpload(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let upload = try call.item(fields.required("upload_id"))
        var completion = UploadCompletion(
            chunks: try fields.texts("chunk_order")?.map { try Digest(stated: $0) })
        completion.checksum = try fields.text("checksum").map { try Digest(stated: $0) }
        let preconditions = try Preconditions(call, fields)
        completion.conditions = preconditions.conditions
        completion.copiesOnConflict = preconditions.copiesOnConflict
        let made = try await files.complete(
            upload.number, completion, in: upload.drive, call.person, request: call.requestID)
        return try await created(made, upload.drive, call)
    }

    // MARK: Many files

    func uploadBatch(_ call: APICall) async throws -> Response {
        guard try Preconditions(call).conditions.isEmpty else {
            throw Preconditions.bad(
                "in a batch, give each file its own `if_match` or `if_none_match`")
        }
        let body = try await call.request.readAll(byteCountMax: 8 << 20)
        if let stated = try call.bodyChecksum() {
            guard unsafe SHA256.digest(of: body.span.bytes) == stated else {
                throw FilesError(
                    .otherContent,
                    "the batch's SHA-256 differs from the declared one; send it again")
            }
        }
        let entries = try entries(in: body, call)
        let request = call.requestID?.including(body)
        var saved = await files.save(
            entries.compactMap { try? $0.file.get() }, call.person, request: request)[...]
        if saved.contains(where: \.isKeyReused), saved.allSatisfy({ (try? $0.get()) == nil }) {
            throw DriveError(code: .requestReused)
        }
        let results = entries.map { entry -> JSONValue in
            let name = entry.name.map { JSONValue.Content.string($0) } ?? .null
            do {
                let drive = try entry.file.get().order.drive
                guard let made = try saved.popFirst()?.get(),
                    let written = ItemInfo(written: made, by: call.person)
                else { throw DriveError(code: .malformed) }
                // The saved name would reveal whether a file of that name existed before.
                if call.session.isUploadOnly { return object([("name", name)]) }
                return JSONValue(.object(info(written, drive) + Self.conflictMark(made)))
            } catch {
                let error = Self.explained(error) as? HTTPError
                let members = object([
                    ("status", number(error?.status ?? 500)),
                    ("code", .string(error?.code ?? "failed")),
                    ("message", .string(error?.message ?? "the file could not be saved")),
                ])
                return object([("name", name), ("error", members.content)])
            }
        }
        return .json(object([("results", array(results))]))
    }

    private struct BatchEntry {
        let name: String?
        let file: Result<BatchUploadFile, any Error>
    }

    /// Parses a batch. Throws only if it is unclear where an entry ends; any other error fails only
    /// its own entry.
    private func entries(in body: [UInt8], _ call: APICall) throws -> [BatchEntry] {
        let known = Self.fileFields.map(\.name) + ["size"]
        var entries: [BatchEntry] = []
        var start = 0
        while start < body.count {
            guard entries.count < Self.batchFileCountMax else {
                throw HTTPError(
                    status: 400, code: "bad_batch",
                    message: "a batch has at most \(Self.batchFileCountMax) files; split it")
            }
            guard let end = body[start...].firstIndex(of: 10),
                let fields = try? JSONObjectReader(Array(body[start..<end])),
                let byteCount = try? fields.integer("size"), byteCount >= 0,
                byteCount <= body.count - end - 1
            else { throw Self.badBatch(entries.count) }
            start = end + 1 + byteCount
            let data = Array(body[(end + 1)..<start])
            let file = Result<BatchUploadFile, any Error> {
                try fields.allowOnly(known)
                return BatchUploadFile(try order(fields, call), data)
            }
            entries.append(BatchEntry(name: try? fields.text("name"), file: file))
        }
        return entries
    }

    private static func badBatch(_ place: Int) -> HTTPError {
        HTTPError(
            status: 400, code: "bad_batch",
            message: "file \(place) of the batch needs a line of JSON with its `size`, and as many "
                + "bytes behind it")
    }
}
