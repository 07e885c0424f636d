internal import Files
internal import HTTP
internal import Identity
internal import World

// Handlers for MKCOL, DELETE, COPY and MOVE.
extension DAVService {
    func makeCollection(_ call: DAVCall) async throws -> Response {
        guard try await !hasContent(call) else {
            throw DAVError(415, "unsupported_body", "send MKCOL without a body")
        }
        let exists = DAVError.notAllowed("name_taken", "a file or folder has this name already")
        guard !call.path.isEmpty else { throw exists }
        do {
            let folder = try await files.createFolder(
                at: call.path, modified: try call.modified(), for: call.caller)
            return Response(status: 201, headers: call.headers(describing: folder))
        } catch {
            switch ServiceError(error)?.code {
            case "name_taken": throw exists
            case "no_item", "not_a_folder": throw DAVError.parentMissing
            case "forbidden", "locked":
                // Clients create each folder of a path, also those above a share that they may edit.
                let entry = try? await files.entry(at: call.path, for: call.caller)
                throw entry == nil ? error : exists
            default: throw error
            }
        }
    }

    /// Whether the body has any bytes. A chunked body may be empty.
    private func hasContent(_ call: DAVCall) async throws -> Bool {
        guard call.request.hasBody, call.request.byteCountDeclared == nil else {
            return call.request.hasBody
        }
        let buffer = AlignedBuffer(capacity: AlignedBuffer.alignment)
        try await call.request.read(into: buffer)
        try await call.ticket.beginWork()
        return buffer.byteCount > 0
    }

    /// Moves the item to the trash.
    func delete(_ call: DAVCall) async throws -> Response {
        // A folder always goes with its content. Only a depth such as `infinity,noroot` is refused.
        _ = try call.depth()
        let precondition = try await writePrecondition(of: call)
        try await files.trash(at: call.path, if: precondition, for: call.caller)
        return Response(status: 204)
    }

    func copy(_ call: DAVCall) async throws -> Response {
        var options = try await placementOptions(of: call)
        switch try call.depth() {
        case .zero: options.isShallow = true
        case .one: throw DAVError(400, "bad_header", "the `Depth` of COPY must be 0 or infinity")
        case .infinity, nil: break
        }
        let item = try await files.copy(
            from: call.path, to: try call.destination(), options, for: call.caller)
        return placed(item, call)
    }

    func move(_ call: DAVCall) async throws -> Response {
        _ = try call.depth()
        let options = try await placementOptions(of: call)
        let item = try await files.move(
            from: call.path, to: try call.destination(), options, for: call.caller)
        return placed(item, call)
    }

    private func placementOptions(of call: DAVCall) async throws -> PlacementOptions {
        var options = PlacementOptions()
        options.overwrites = try call.overwrites()
        options.modified = try call.modified()
        options.source = try await writePrecondition(of: call)
        options.target = call.destinationPrecondition
        return options
    }

    private func placed(_ placed: PlacedItem, _ call: DAVCall) -> Response {
        Response(
            status: placed.isReplacement ? 204 : 201, headers: call.headers(describing: placed.item)
        )
    }
}
