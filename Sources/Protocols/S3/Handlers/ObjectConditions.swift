internal import Files
internal import World

/// The conditional headers of a request that reads an object (RFC 9110, section 13).
struct ObjectConditions {
    private let call: S3Call
    private let prefix: String

    /// `prefix` precedes the usual names of the headers, as it does for the source of a copy.
    init(of call: S3Call, prefix: String = "") {
        self.call = call
        self.prefix = prefix
    }

    /// Whether `If-Match` holds, or else `If-Unmodified-Since`.
    func isExpected(_ object: ObjectInfo) -> Bool {
        if let list = call.header(prefix + "if-match") { return object.tag.isAmong(list) }
        return seconds("if-unmodified-since").map { object.saved.secondsSince1970 <= $0 } ?? true
    }

    /// Whether `If-None-Match` holds, or else `If-Modified-Since`.
    func isModified(_ object: ObjectInfo) -> Bool {
        if let list = call.header(prefix + "if-none-match") { return !object.tag.isAmong(list) }
        return seconds("if-modified-since").map { object.saved.secondsSince1970 > $0 } ?? true
    }

    /// A date that can't be parsed is ignored, as the standard demands.
    private func seconds(_ name: String) -> Int64? {
        call.header(prefix + name).flatMap { WallTime(httpText: $0) }?.secondsSince1970
    }
}

extension ObjectTag {
    /// Whether a list of ETags has this one. S3 accepts them with and without quotes.
    func isAmong(_ list: String) -> Bool {
        let own = description.dropFirst().dropLast()
        return list == "*" || list.split { ", \t\"".contains($0) }.contains(own)
    }
}

extension S3Error {
    static let conditionFailed = S3Error(
        .preconditionFailed, "the object doesn't meet the request's conditions; read it again")
}

extension S3Service {
    /// The conditions of a write. The shard knows versions rather than MD5s, so an ETag is replaced
    /// by the version that has it now.
    func precondition(of call: S3Call) async throws -> Precondition {
        let (wanted, unwanted) = (call.header("if-match"), call.header("if-none-match"))
        var precondition = Precondition(ifNoneMatch: unwanted == "*" ? .any : nil)
        guard wanted != nil || unwanted ?? "*" != "*" else { return precondition }
        let object: StoredObject
        do { object = try await files.objectMetadata(call.objectKey, for: call.caller) } catch {
            guard wanted == nil, S3Error(error)?.code == .noSuchKey else { throw error }
            return Precondition(ifNoneMatch: .any)
        }
        let tag = object.info.tag
        guard wanted.map(tag.isAmong) != false, unwanted.map(tag.isAmong) != true else {
            throw S3Error.conditionFailed
        }
        precondition.ifMatch =
            object.content.flatMap { wanted == "*" && unwanted == nil ? nil : .tags([$0.tag]) }
            ?? .any
        return precondition
    }
}
