internal import Files
internal import Frontend
internal import HTTP
internal import Identity

// Uploads in pieces, at `/remote.php/dav/uploads/USER`. An app creates a folder, puts numbered
// pieces into it, and moves the name `.file` to the destination. Each folder is a multipart upload.
extension DAVService {
    private static let wholeFileName = ".file"
    private static let pageCount = 500

    func uploadRoute(for path: [String], _ method: String) throws -> DAVRoute? {
        func route(
            _ name: String, _ access: DAVRoute.Access, isUpload: Bool = false,
            _ run: @escaping ([String], DAVCall) async throws -> Response
        ) -> DAVRoute {
            // Some apps repeat the conditions of the last request with each piece.
            DAVRoute(name: name, access: access, isUpload: isUpload, takesConditions: true) {
                try await run(path, $0)
            }
        }
        return switch (method, path.count) {
        case (_, 3...): nil
        case ("PROPFIND", 0): route("dav_upload_list", .read, listUploads)
        case ("PROPFIND", 1): route("dav_upload_list", .read, listPieces)
        case ("MKCOL", 1): route("dav_upload_begin", .write, beginUpload)
        case ("DELETE", 1): route("dav_upload_delete", .write, abortUpload)
        case ("PUT", 2): route("dav_upload_put", .write, isUpload: true, putPiece)
        case ("DELETE", 2): route("dav_upload_delete", .write, deletePiece)
        case ("MOVE", 2) where path[1] == Self.wholeFileName:
            route("dav_upload_complete", .write, completeUpload)
        default: throw DAVError.methodUnsupported
        }
    }

    /// A piece's place in the file. Its name is a counter, an offset or a range of offsets.
    static func pieceNumber(of name: String) -> UInt64? {
        let numbers = name.split(separator: "-", omittingEmptySubsequences: false)
        guard name.utf8.count <= 64, numbers.count <= 2,
            numbers.allSatisfy({ !$0.isEmpty && $0.utf8.allSatisfy { $0 >= 48 && $0 <= 57 } })
        else { return nil }
        return UInt64(numbers[0])
    }

    private func beginUpload(_ path: [String], _ call: DAVCall) async throws -> Response {
        // Newer apps name the destination now, so they can be refused before they send a byte.
        if files.hasRegions, let destination = try? call.destination(), !destination.isEmpty {
            let file = UploadRequest(
                try await files.uploadTarget(at: destination, for: call.caller))
            try files.requireSameRegion(staging: call.caller.drive, for: file)
        }
        do {
            _ = try await files.uploads.beginMultipartUpload(
                named: path[0], in: .folders, byteCount: try call.totalByteCount(),
                for: call.caller)
        } catch  where ServiceError(error)?.code == "name_taken" {
            throw DAVError.notAllowed("name_taken", "this upload has already begun")
        }
        return Response(status: 201)
    }

    private func putPiece(_ path: [String], _ call: DAVCall) async throws -> Response {
        guard let number = Self.pieceNumber(of: path[1]) else {
            throw DAVError(400, "bad_path", "the name of a piece must be a number")
        }
        let upload = try await files.uploads.multipartUpload(named: path[0], for: call.caller)
        var piece = PartRequest(number: number)
        piece.name = path[1]
        (piece.checksum, piece.declaredHashes) = try call.checksums()
        piece.byteCount = call.request.byteCountDeclared ?? (call.request.hasBody ? nil : 0)
        _ = try await files.uploads.uploadPart(
            piece, of: upload, from: BodySource(request: call.request), for: call.caller)
        return Response(status: 201)
    }

    private func completeUpload(_ path: [String], _ call: DAVCall) async throws -> Response {
        let destination = try call.destination()
        guard !destination.isEmpty else {
            throw DAVError(400, "bad_header", "`Destination` must name a file")
        }
        let upload = try await files.uploads.multipartUpload(named: path[0], for: call.caller)
        do {
            var file = UploadRequest(
                try await files.uploadTarget(at: destination, for: call.caller))
            file.byteCount = try call.totalByteCount()
            (file.modified, file.properties) = (try call.modified(), call.statedProperties)
            (file.checksum, file.declaredHashes) = try call.checksums()
            // The source has no ETag, so a condition without a URL can only mean the destination.
            file.precondition =
                call.destinationPrecondition.isEmpty
                ? try await writePrecondition(of: call, at: destination)
                : call.destinationPrecondition
            if try !call.overwrites() { file.precondition.ifNoneMatch = .any }
            return saved(
                try await files.uploads.completeMultipartUpload(
                    upload.id, .all, as: file, for: call.caller),
                call)
        } catch {
            throw DAVError.translating(errorOfSave: error)
        }
    }

    private func abortUpload(_ path: [String], _ call: DAVCall) async throws -> Response {
        let upload = try await files.uploads.multipartUpload(named: path[0], for: call.caller)
        try await files.uploads.abortMultipartUpload(upload, for: call.caller)
        return Response(status: 204)
    }

    private func deletePiece(_ path: [String], _ call: DAVCall) async throws -> Response {
        guard let number = Self.pieceNumber(of: path[1]) else {
            throw DAVError(404, "no_part", "this upload has no such piece")
        }
        let upload = try await files.uploads.multipartUpload(named: path[0], for: call.caller)
        try await files.uploads.deletePart(number, of: upload, for: call.caller)
        return Response(status: 204)
    }

    // MARK: Listings

    private func listPieces(_ path: [String], _ call: DAVCall) async throws -> Response {
        let upload = try await files.uploads.multipartUpload(named: path[0], for: call.caller)
        var (last, hasMore): (UInt64?, Bool) = (nil, true)
        return try await describe(.folderProperties, call) { [files] in
            guard hasMore else { return nil }
            let page = try await files.uploads.parts(
                of: upload, after: last, limit: Self.pageCount, for: call.caller)
            (last, hasMore) = (page.parts.last?.number, page.hasMore)
            return page.parts.map { part in
                Member(
                    name: part.name ?? "\(part.number)",
                    properties: .fileProperties(
                        byteCount: part.byteCount, type: nil, modified: part.created))
            }
        }
    }

    private func listUploads(_: [String], _ call: DAVCall) async throws -> Response {
        var (last, hasMore): (MultipartUpload?, Bool) = (nil, true)
        return try await describe(.folderProperties, call) { [files] in
            guard hasMore else { return nil }
            let page = try await files.uploads.multipartUploads(
                in: .folders, after: last.map { ($0.name, $0.id) }, limit: Self.pageCount,
                for: call.caller)
            (last, hasMore) = (page.uploads.last, page.hasMore)
            return page.uploads.map {
                Member(name: $0.name, isFolder: true, properties: .folderProperties)
            }
        }
    }
}
