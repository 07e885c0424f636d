internal import Files
internal import HTTP
internal import XML

extension S3Service {
    /// Objects have no tags. Amazon's tools ask for them before they copy a large object.
    func getObjectTagging(_ call: S3Call) async throws -> Response {
        _ = try await files.objectMetadata(
            call.objectKey, version: call.version(), for: call.caller)
        return .xml("Tagging") { $0.empty("TagSet") }
    }
}
