internal import APIModel
internal import Files
internal import Frontend
internal import HTTP
internal import Identity

// Handlers with which sync clients change a folder.
extension RESTService {
    static let commitRoutes = [
        Route(commitChanges), Route(startCommitUpload), Route(cancelCommitUploads),
    ]

    private static let commitHeaderByteCountMax = 1 << 20

    private func commitChanges(_: API.CommitChanges, _ call: APICall) async throws
        -> API.CommitOutcomes
    {
        let body = try await files.uploads.read(
            bodyOf: call.request.byteCountDeclared,
            atMost: Self.commitHeaderByteCountMax + Files.commitByteCountMax,
            from: BodySource(request: call.request), encoding: call.request.contentEncoding,
            for: call.caller)
        defer { withExtendedLifetime(body) {} }
        let line = body.bytes.prefix(Self.commitHeaderByteCountMax + 1).prefix { $0 != 10 }
        call.bodyMemory = try await authenticator.admission.memory.acquire(
            2 * body.bytes.count + APICall.parsedByteCount(ofJSON: line.count),
            for: call.caller.client)
        let header = try API.CommitHeader(json: APICall.json(Array(line)), .reject)
        var contents = body.bytes.dropFirst(line.count + 1)
        let changes = try header.changes.enumerated().map { index, change in
            try ConditionalChange(change, at: index, taking: &contents, call)
        }
        guard contents.isEmpty else {
            throw badCommit("the body is longer than the sizes of its changes say")
        }
        let (folder, caller) = (try call.item(header.folder), call.caller)
        let outcomes =
            changes.isEmpty
            ? try await files.closeCommit(in: folder, cursor: header.cursor, for: caller)
            : try await files.commit(changes, in: folder, cursor: header.cursor, for: caller)
        return API.CommitOutcomes { $0.outcomes = outcomes?.map { API.CommitOutcome($0) } }
    }

    private func startCommitUpload(_ input: API.StartCommitUpload, _ call: APICall) async throws
        -> API.ResumableUpload
    {
        try await describe(
            files.beginUpload(
                forCommitIn: call.item(input.folder), replacing: input.replacing.map(call.item),
                byteCount: input.size, digest: input.digest, chunks: DeclaredChunks(input.chunks),
                for: call.caller), call)
    }

    private func cancelCommitUploads(_ input: API.CancelCommitUploads, _ call: APICall) async throws
        -> API.CancelledUploads
    {
        let count = try await files.cancelUploads(
            forCommitsIn: call.item(input.folder), except: Set(input.kept.map(Self.upload)),
            for: call.caller)
        return API.CancelledUploads { $0.count = count }
    }
}

private func badCommit(_ message: String) -> HTTPError {
    HTTPError(status: 400, code: "bad_commit", message: message)
}

extension ConditionalChange {
    /// Converts a change, and takes its content from the start of `contents`.
    fileprivate init(
        _ change: API.CommitChange, at index: Int, taking contents: inout ArraySlice<UInt8>,
        _ call: APICall
    ) throws {
        func required<Value>(_ value: Value?, _ name: String) throws -> Value {
            guard let value else { throw badCommit("change \(index) needs `\(name)`") }
            return value
        }
        func state() throws -> State {
            let kind: SyncedItem.Kind =
                switch try required(change.kind, "type") {
                case .file: .file
                case .folder: .folder
                case .symlink: .symlink
                }
            return State(
                kind: kind, parent: try call.item(required(change.parent, "parent")),
                name: try required(change.name, "name"),
                mode: try required(change.mode, "mode").bits,
                modified: kind == .folder ? .zero : try required(change.modified, "modified_at"))
        }
        var sources: [Source] = []
        if let size = change.size {
            guard size <= contents.count else {
                throw badCommit("the body ends before the content of change \(index) does")
            }
            sources.append(.bytes(contents.prefix(size), checksum: change.checksum))
            contents = contents.dropFirst(size)
        }
        if let id = change.upload { sources.append(.upload(try RESTService.upload(id))) }
        if let id = change.source {
            let version = try required(change.sourceVersion, "source_version")
            sources.append(
                .version(of: try call.item(id), UInt64(version), digest: change.sourceDigest))
        }
        guard sources.count <= (change.action == .trash ? 0 : 1) else {
            throw badCommit("change \(index) has too many of `size`, `upload_id` and `source_id`")
        }
        let id = try change.id.map(call.item)
        let revision = change.revision.map { UInt64($0) }
        let action: Action =
            switch change.action {
            case .create: .create(try state(), source: sources.first, restoring: id)
            case .update:
                .update(
                    try required(id, "id"), revision: try required(revision, "revision"),
                    to: try state(), source: sources.first)
            case .trash:
                .trash(try required(id, "id"), revision: try required(revision, "revision"))
            }
        self.init(action, isJoined: change.isJoined == true)
    }
}

extension API.CommitOutcome {
    fileprivate init(_ outcome: CommitOutcome) {
        self.init()
        switch outcome {
        case .success(let applied): item = applied.map { API.SyncedItem($0) }
        case .failure(let reason):
            error = API.BatchError {
                ($0.status, $0.code, $0.message) = (
                    reason.kind.status, reason.code, reason.description
                )
            }
        }
    }
}
