internal import APIModel
internal import Files
internal import Frontend

extension Precondition {
    init(_ headers: API.PreconditionHeaders) throws {
        try self.init(parsingIfMatch: headers.ifMatch, ifNoneMatch: headers.ifNoneMatch)
    }
}
