internal import Files
internal import HTTP
internal import Identity

/// One request whose signature is verified, with its caller.
final class S3Call {
    let request: Request
    let origin: RequestOrigin
    let ticket: AdmissionTicket
    /// The caller in their own drive, and in the drive of the request's bucket.
    let signer: Caller
    var caller: Caller
    let head: RequestHead
    let payload: Payload
    /// The seconds for which a presigned URL lasts.
    var lifetime: Int64?
    /// All fields, with their names in lower case. They include the `x-amz-` fields of the
    /// query, where a presigned URL has them.
    let headers: [HeaderField]

    /// The decoded bucket and key. Each is empty if the path has none.
    var bucket: String { head.bucket }
    var key: String { head.key }

    init(
        _ request: Request, _ origin: RequestOrigin, _ head: RequestHead, _ payload: Payload,
        _ caller: Caller, _ ticket: AdmissionTicket
    ) throws {
        self.request = request
        self.origin = origin
        self.head = head
        self.payload = payload
        signer = caller
        self.caller = caller
        self.ticket = ticket
        var headers = head.headers
        for (name, value) in head.query {
            let field = HeaderField(name.lowercased(), value)
            guard field.name.hasPrefix("x-amz-"),
                !headers.contains(where: { $0.name == field.name })
            else { continue }
            guard field.isValid else {
                throw S3Error(
                    .invalidArgument, "an x-amz- field in the query is not a valid header")
            }
            headers.append(field)
        }
        self.headers = headers
    }

    /// The name must be in lower case.
    func header(_ name: String) -> String? { headers.first { $0.name == name }?.value }

    /// The decoded value of a query parameter. It is empty if the parameter has no `=`.
    func parameter(_ name: String) -> String? { head.parameter(name) }

    func number(_ name: String) throws -> Int? {
        guard let text = parameter(name) else { return nil }
        guard let number = Int(text), number >= 0 else {
            throw S3Error(.invalidArgument, "\(name) must be a number that isn't negative")
        }
        return number
    }

    /// The version that the request names, if any.
    func version() throws -> ObjectVersion? { try Self.version(parameter("versionId")) }

    /// The id `null` stands for the current version.
    static func version(_ id: String?) throws -> ObjectVersion? {
        guard let id, id != "null" else { return nil }
        guard let version = ObjectVersion(id) else {
            throw S3Error(.invalidArgument, "the version id is not one that this server has made")
        }
        return version
    }

    /// Applies the fields that name the expected owner of a bucket. Responses name the signer as
    /// the owner of every bucket.
    func checkExpectedOwner() throws {
        for name in ["x-amz-expected-bucket-owner", "x-amz-source-expected-bucket-owner"]
        where header(name) ?? signer.name != signer.name {
            throw S3Error(.accessDenied, "the bucket's owner is not the one that \(name) names")
        }
    }

    /// The encoding of the object, without that of its transfer.
    var contentEncoding: String? {
        let codings = head.contentCodings.filter { $0.lowercased() != RequestHead.chunkedCoding }
        return codings.isEmpty ? nil : codings.joined(separator: ", ")
    }

    /// The object that `x-amz-copy-source` names.
    func copySource() throws -> (bucket: String, key: String, version: ObjectVersion?) {
        let text = header("x-amz-copy-source") ?? ""
        let path = Substring(text.utf8.prefix { $0 != UInt8(ascii: "?") })
        let query = text[path.endIndex...]
        let version = try Self.version(
            query.isEmpty ? nil : String(query.trimmingPrefix("?versionId=")))
        let source = try RequestHead.split(path)
        guard !source.bucket.isEmpty, !source.key.isEmpty else {
            throw S3Error(.invalidArgument, "x-amz-copy-source must have the form bucket/key")
        }
        return (source.bucket, source.key, version)
    }
}
