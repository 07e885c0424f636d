internal import Crypto
internal import Files
internal import HTTP
internal import JSON
internal import Schema
internal import World

// Uploads in several requests, and several files in one.
extension API {
    private static let chunkByteCount = 4 << 20

    // MARK: Forms

    /// A form with a file; or JSON that names its chunks.
    func uploadForm(_ call: Call) async throws -> Response {
        let type = call.request.header("Content-Type") ?? ""
        guard !type.hasPrefix("application/json") else { return try await beginUpload(call) }
        let form = try FormReader(call.request)
        var parent = "root"
        var details = try Fields([])
        while let part = try await form.next() {
            switch part.name {
            case "parent_folder_id":
                parent = String(
                    decoding: try await form.readAll(byteCountMax: 1_000), as: UTF8.self)
            case "metadata": details = try Fields(await form.readAll(byteCountMax: 64 << 10))
            case "file":
                let folder = try call.node(details.text("parent_folder_id") ?? parent)
                guard let name = try details.text("name") ?? part.fileName else {
                    throw HTTPError(
                        status: 400, code: "bad_form", message: "the file in the form has no name")
                }
                var order = UploadOrder(
                    drive: folder.drive,
                    target: .name(name, in: folder.number, replaces: true, .refuse))
                order.type = part.type
                order.request = call.requestID
                var made = try await files.upload(order, from: FormSource(form: form), call.person)
                if let text = try details.text("description") {
                    let set = SetDetails(
                        node: NodeReference(number: made.node), description: text, tags: [])
                    _ = try await files.change(.setDetails(set), in: folder.drive, call.person)
                }
                made.isConflict = nil
                return try await created(made, folder.drive, call)
            default: break
            }
        }
        throw HTTPError(status: 400, code: "bad_form", message: "the form has no field `file`")
    }

    private struct FormSource: ByteSource {
        let form: FormReader

        nonisolated(nonsending) func read(into buffer: AlignedBuffer) async throws {
            try await form.read(into: buffer)
        }
    }

    // MARK: Named chunks

    func beginUpload(_ call: Call) async throws -> Response {
        let fields = try await call.body()
        let folder = try call.node(fields.text("parent_folder_id") ?? "root")
        var order = UploadOrder(
            drive: folder.drive,
            target: .name(
                try fields.required("name"), in: folder.number, replaces: true, .refuse))
        order.modified = try fields.time("modified_at")
        order.type = try fields.text("mime_type")
        let upload = try await files.begin(order, try chunks(fields), call.person)
        return .json(
            object([
                ("upload_id", .string(NodeID(drive: folder.drive, number: upload.number).text)),
                ("chunk_size", number(Self.chunkByteCount)),
                ("missing_chunks", array(upload.missing.map { JSONValue(.string("\($0)")) })),
            ]))
    }

    private func chunks(_ fields: Fields) throws -> [(id: Digest, byteCount: Int)] {
        let byteCount = try fields.integer("size") ?? 0
        let ids = try (fields.texts("chunk_hashes") ?? []).map(digest)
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

    private func digest(_ text: String) throws(HTTPError) -> Digest {
        guard let digest = Digest(hex: text) else {
            throw HTTPError(
                status: 400, code: "bad_hash", message: "\(text) is no SHA-256 in 64 hex digits")
        }
        return digest
    }

    /// Longer files have several chunks, which `files/upload/init` compares.
    func checkHash(_ call: Call) async throws -> Response {
        let id = try digest(await call.body().required("checksum"))
        let query = KnownChunksQuery(chunks: (0..<32).map { id.bytes[$0] })
        let answer = try await files.ask(
            .knownChunks(query), in: call.person.drive, call.person)
        guard case .knownChunks(let found) = answer else { throw DriveError(code: .malformed) }
        return .json(object([("exists", .boolean(found.areKnown.first == 1))]))
    }

    func receiveChunk(_ call: Call) async throws -> Response {
        let upload = try call.node(call.names[2])
        try await files.receive(
            digest(call.names[4]), for: upload.number, from: BodySource(request: call.request),
            in: upload.drive, call.person)
        return .noContent
    }

    func completeUpload(_ call: Call) async throws -> Response {
        let fields = try await call.body()
        let upload = try call.node(fields.required("upload_id"))
        let order = try fields.texts("chunk_order").map { try $0.map(digest) }
        let made = try await files.complete(
            upload.number, order, in: upload.drive, call.person, request: call.requestID)
        return try await created(made, upload.drive, call)
    }

    // MARK: Many files

    func uploadBatch(_ call: Call) async throws -> Response {
        let body = try await call.request.readAll(byteCountMax: 8 << 20)
        let batch = try files(in: body, call)
        var results = [JSONValue](repeating: JSONValue(.null), count: batch.count)
        for drive in Set(batch.map(\.drive)) {
            let places = batch.indices.filter { batch[$0].drive == drive }
            let made = await files.save(places.map { batch[$0].file }, in: drive, call.person)
            for (place, result) in zip(places, made) {
                results[place] = Self.described(result, drive)
            }
        }
        return .json(object([("results", array(results))]))
    }

    private func files(
        in body: [UInt8], _ call: Call
    ) throws -> [(drive: UInt64, file: BatchFile)] {
        var files: [(drive: UInt64, file: BatchFile)] = []
        var start = 0
        while start < body.count {
            guard let end = body[start...].firstIndex(of: 10) else {
                throw Self.badBatch(files.count)
            }
            let fields = try Fields(Array(body[start..<end]))
            guard let byteCount = try fields.integer("size"), byteCount >= 0,
                byteCount <= body.count - end - 1
            else { throw Self.badBatch(files.count) }
            start = end + 1 + byteCount
            let folder = try call.node(fields.text("parent_folder_id") ?? "root")
            let file = BatchFile(
                try fields.required("name"), in: folder.number, Array(body[(end + 1)..<start]),
                modified: try fields.time("modified_at"), type: try fields.text("mime_type"))
            files.append((folder.drive, file))
        }
        return files
    }

    private static func described(
        _ result: Result<DriveResult, any Error>, _ drive: UInt64
    ) -> JSONValue {
        switch result {
        case .success(let made):
            return object([
                ("file_id", .string(NodeID(drive: drive, number: made.node ?? 0).text)),
                ("version", number(made.version ?? 0)),
            ])
        case .failure(let error):
            let error = explained(error) as? HTTPError
            let members = object([
                ("code", .string(error?.code ?? "failed")),
                ("message", .string(error?.message ?? "the file could not be saved")),
            ])
            return object([("error", members.content)])
        }
    }

    private static func badBatch(_ place: Int) -> HTTPError {
        HTTPError(
            status: 400, code: "bad_batch",
            message: "file \(place) of the batch needs a line of JSON with its `size`, and as many "
                + "bytes behind it")
    }
}
