internal import APIModel
internal import Coding
internal import Crypto
internal import Files
internal import Frontend
internal import HTTP

// Converts the fields and headers that describe an uploaded file.

extension UploadRequest {
    init(_ fields: API.FileFields, _ conditions: API.PreconditionParameters, _ call: APICall) throws
    {
        if let id = fields.file {
            guard fields.name == nil, fields.parent == nil else {
                throw HTTPError(
                    status: 400, code: "bad_field",
                    message: "give `file_id`, or `name` and `parent_folder_id`, but not both")
            }
            self.init(.file(try call.item(id)))
        } else {
            guard let name = fields.name else {
                throw FieldError("is missing", name: "name", in: .body)
            }
            self.init(.name(name, in: try call.item(fields.parent ?? "root")))
        }
        modified = fields.modified
        mediaType = fields.mediaType?.text
        mode = fields.mode?.bits
        checksum = fields.checksum
        (precondition, copiesOnConflict) = try call.conditions(conditions, fields.conditions)
    }
}

extension APICall {
    /// Merges the conditions from the headers and the query with the equivalent body fields.
    func conditions(
        _ parameters: API.PreconditionParameters,
        _ fields: API.PreconditionFields = API.PreconditionFields()
    ) throws -> (Precondition, copiesOnConflict: Bool) {
        func either<Value: Equatable>(_ first: Value?, _ second: Value?, _ name: String) throws
            -> Value?
        {
            guard first == nil || second == nil || first == second else {
                throw Precondition.invalid(
                    "`\(name)` is given twice, with different values; give it once")
            }
            return first ?? second
        }
        var headers = parameters.headers
        headers.ifMatch = try either(headers.ifMatch, fields.ifMatch, "if_match")
        headers.ifNoneMatch = try either(headers.ifNoneMatch, fields.ifNoneMatch, "if_none_match")
        let onConflict = try either(parameters.onConflict, fields.onConflict, "on_conflict")
        return (try Precondition(headers), onConflict == .copy)
    }
}

extension API.BodyChecksum {
    /// The SHA-256 that the request states for its body. Without content codings and ranges, both
    /// headers cover the same bytes.
    func digest() throws -> Digest? {
        var stated = sha256.map { [$0] } ?? []
        for case (let name, let list?) in [
            ("Repr-Digest", reprDigest), ("Content-Digest", contentDigest),
        ] {
            let members = list.split { $0 == "," || $0 == " " }.filter { $0.hasPrefix("sha-256=") }
            let digests = members.compactMap { member -> Digest? in
                guard member.hasPrefix("sha-256=:"), member.hasSuffix(":"),
                    let bytes = Base64.decode(member.dropFirst(9).dropLast()), bytes.count == 32
                else { return nil }
                return Digest(array: bytes)
            }
            guard !digests.isEmpty, digests.count == members.count else {
                throw HTTPError(
                    status: 400, code: "bad_hash",
                    message: "`\(name)` needs a SHA-256, written as `sha-256=:BASE64:`")
            }
            stated += digests
        }
        guard Set(stated).count <= 1 else {
            throw HTTPError(
                status: 400, code: "checksum_mismatch",
                message: "the request states different checksums; state one")
        }
        return stated.first
    }
}
