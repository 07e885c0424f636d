internal import APIModel
internal import Files
internal import Frontend
internal import HTTP

extension Precondition {
    init(_ headers: API.PreconditionHeaders, of request: Request) throws {
        // `If-Unmodified-Since` isn't supported, but HTTP allows ignoring it if `If-Match` is
        // present.
        if request.header("If-Unmodified-Since") != nil, headers.ifMatch == nil {
            throw Self.invalid("`If-Unmodified-Since` is not supported; send an ETag in `If-Match`")
        }
        try self.init(parsingIfMatch: headers.ifMatch, ifNoneMatch: headers.ifNoneMatch)
    }
}
