internal import APIModel
internal import Files
internal import HTTP
internal import Identity
internal import JSON
internal import World

// The handler for forms.
extension RESTService {
    /// Accepts a form with a file, or a form or JSON that lists the file's chunks. The fields may come in any
    /// order, because the file is saved only after the last field.
    func uploadFromForm(_ input: API.UploadFromForm, _ call: APICall) async throws -> Response {
        let request = call.request
        if request.header("Content-Type")?.hasPrefix("application/json") == true {
            var start = API.StartUpload { $0.conditions = input.conditions }
            let body = try await call.readBody(isAnonymous: false, authenticator)
            try start.read(body: APICall.json(body), .reject)
            return .json(try await startUpload(start, call))
        }
        let form = try Form(call, charging: authenticator.admission.memory)
        guard let part = try await form.nextFile() else {
            var start = API.StartUpload { $0.conditions = input.conditions }
            start.upload = try form.uploadStart()
            return .json(try await startUpload(start, call))
        }
        let known = try form.fields().file
        let place = try (known.file ?? known.parent).map(call.item)
        let saved = try await files.uploads.upload(from: form, reservingAt: place, for: call.caller)
        {
            guard try await form.nextFile() == nil else {
                throw Form.invalid("the form has several files; send one, or use `files/batch`")
            }
            var fields = try form.fields()
            guard fields.size == nil, fields.chunks.hashes.isEmpty, fields.chunks.sizes == nil
            else {
                throw Form.invalid("a form has either `file`, or `size` and `chunk_hashes`")
            }
            if fields.file.name == nil, fields.file.file == nil {
                guard let name = part.fileName else {
                    throw Form.invalid("the file in the form has no name")
                }
                fields.file.name = name
            }
            var file = try UploadRequest(fields.file, input.conditions, call)
            if file.mediaType == nil { file.mediaType = try Self.mediaType(part.type) }
            file.description = fields.description
            file.tags = fields.tags ?? []
            return file
        }
        let file = await describe(saved, call)
        return .json(file, status: 201, call.responseHeaders)
    }
}

/// A multipart form that is being read. As a `ByteSource`, it yields the bytes of its file.
private final class Form: ByteSource {
    private static let names = API.UploadForm.fields.map(\.description.name)
    /// The limit on chunks that a form may list. Longer lists have to come as JSON.
    private static let chunkCountMax = 3_000
    private static let listByteCountMax = 256 << 10
    /// The size limit for all fields together.
    private static let fieldByteCountMax = 512 << 10
    /// Fields up to this total size don't count against the client's memory budget, like a small
    /// JSON body.
    private static let freeByteCount = 16 << 10
    /// The memory that the largest allowed fields take once they are parsed.
    private static let parsedByteCountMax = 3 << 20

    private let call: APICall
    private let memory: FairShare
    private let reader: FormReader
    /// The form fields read so far. A later value of a field replaces an earlier one.
    private var members: [JSONMember] = []
    /// The values of the fields that can be repeated.
    private var lists: [String: [JSONValue]] = [:]
    private var fieldCount = 0
    private var fieldByteCount = 0

    init(_ call: APICall, charging memory: FairShare) throws {
        self.call = call
        self.memory = memory
        reader = try FormReader(call.request)
    }

    nonisolated(nonsending) func read(into buffer: AlignedBuffer) async throws {
        try await reader.read(into: buffer)
    }

    /// Reads fields up to the next file, and returns that file. Returns nil at the end of the form.
    func nextFile() async throws -> FormReader.Part? {
        for _ in 0..<32 + 2 * Self.chunkCountMax {
            guard let part = try await reader.next() else { return nil }
            if !part.name.hasPrefix("chunk_") { fieldCount += 1 }
            guard fieldCount <= 32 else { break }
            switch part.name {
            case "file": return part
            case "metadata":
                let json = try APICall.json(await readField(byteCountMax: Self.listByteCountMax))
                // Validating the fields here also bounds how many of them are kept in memory.
                _ = try API.FormMetadata { try $0.read(body: json, .reject) }
                if case .object(let added) = json.content {
                    for member in added {
                        if case .array(let values) = member.value.content,
                            values.count > Self.chunkCountMax
                        {
                            throw Self.invalid(
                                "`\(member.name)` is too long for a form; send the request as JSON")
                        }
                        set(member)
                    }
                }
            case "chunk_hashes", "chunk_hashes[]":
                try await append(to: "chunk_hashes", .string())
            case "chunk_sizes", "chunk_sizes[]":
                try await append(to: "chunk_sizes", .integer(0...Int.max))
            case "size":
                let bytes = try await readField(byteCountMax: 32)
                let text = String(decoding: bytes, as: UTF8.self)
                set(JSONMember("size", Int(text)?.json ?? text.json))
            case let name where Self.names.contains(name):
                let bytes = try await readField(byteCountMax: 8 << 10)
                let text = String(decoding: bytes, as: UTF8.self)
                try HTTPError.checkMarks(in: text, of: "the field `\(name)`")
                set(JSONMember(name, text.json))
            default:
                throw Self.invalid(
                    "the field `\(part.name)` is unknown; a form has "
                        + Self.names.map { "`\($0)`" }.joined(separator: ", "))
            }
        }
        throw Self.invalid("the form has too many fields; send each one once")
    }

    /// Reads a field's value. The memory for large fields is reserved in one step, because requests
    /// that each held a part could deadlock. It stays reserved until the request ends.
    private func readField(byteCountMax: Int) async throws -> [UInt8] {
        let bytes = try await reader.readAll(byteCountMax: byteCountMax)
        fieldByteCount += bytes.count
        guard fieldByteCount <= Self.fieldByteCountMax else {
            throw Self.invalid("the form's fields exceed 512 KiB; send the request as JSON")
        }
        if fieldByteCount > Self.freeByteCount, call.bodyMemory == nil {
            call.bodyMemory = try await memory.acquire(
                Self.parsedByteCountMax, for: call.caller.client)
        }
        return bytes
    }

    /// Reads a form field that holds a list, as a JSON array or as comma-separated values.
    private func append(to name: String, _ element: ValueSchema) async throws {
        let bytes = try await readField(byteCountMax: Self.listByteCountMax)
        let words = bytes.split { "[]\", \t\r\n".utf8.contains($0) }
        guard words.count + lists[name, default: []].count <= Self.chunkCountMax,
            words.allSatisfy({ $0.count <= 64 })
        else {
            throw Self.invalid(
                "`\(name)` takes up to \(Self.chunkCountMax) hashes or sizes; send more as JSON")
        }
        lists[name, default: []] += words.map {
            element.json(from: String(decoding: $0, as: UTF8.self))
        }
    }

    /// The fields of a form without a file.
    func uploadStart() throws -> API.StartUploadBody {
        let fields = try fields()
        guard let size = fields.size else {
            throw Self.invalid("the form needs `file`, or `name`, `size` and `chunk_hashes`")
        }
        guard fields.description == nil, fields.tags == nil else {
            throw Self.invalid("a chunked upload takes no description or tags; set them afterwards")
        }
        return API.StartUploadBody {
            ($0.file, $0.size, $0.chunks) = (fields.file, size, fields.chunks)
        }
    }

    private func set(_ member: JSONMember) {
        members.removeAll { $0.name == member.name }
        members.append(member)
    }

    func fields() throws -> API.FormMetadata {
        for (name, values) in lists { set(JSONMember(name, JSONValue(.array(values)))) }
        return try API.FormMetadata { try $0.read(body: JSONValue(.object(members)), .reject) }
    }

    static func invalid(_ message: String) -> HTTPError {
        HTTPError(status: 400, code: "bad_form", message: message)
    }
}
