import S3
import Testing

@Suite struct RoutingTests {
    @Test(arguments: [
        ("/", "", ""), ("/b", "b", ""), ("/b/", "b", ""), ("/b//a/../+", "b", "/a/../+"),
        ("/b/%c3%BC%20%2F", "b", "ü /"), ("/b/%CC%81", "b", "\u{301}"),
    ])
    func `a key is decoded, and otherwise left as it is`(path: String, bucket: String, key: String)
        throws
    {
        let head = try ExampleRequest(path: path).head()
        #expect(head.bucket == bucket && head.key == key)
    }

    @Test(arguments: ["*", "//a", "/b/%", "/b/%f", "/b/%ff", "/b/%00"])
    func `a malformed path is refused`(path: String) {
        #expect(throws: S3Error.self) { try ExampleRequest(path: path).head() }
    }

    @Test(arguments: [
        ("GET /", S3Operation?.some(.listBuckets)), ("GET /b list-type", .listObjects),
        ("GET /b uploads", .listMultipartUploads), ("GET /b/k anything", .getObject),
        ("PUT /b/k x-id", .putObject), ("PUT /b/k partNumber uploadId", .uploadPart),
        ("DELETE /b/k uploadId", .abortMultipartUpload), ("PUT /b/k partNumber", nil),
        ("PUT /b/k tagging", nil), ("PUT /b/k future", nil), ("DELETE /b lifecycle", nil),
        ("DELETE /b policy", nil), ("DELETE /b/k versionId", .deleteObject),
        ("PUT /b/k versionId", nil),
        ("DELETE /b versionId", nil), ("GET /b versions", .listObjectVersions),
        ("GET /b lifecycle", .getBucketConfiguration), ("PUT /b object-lock", nil),
        ("PUT /b/k acl uploadId", nil), ("DELETE /", nil),
    ])
    func `only a plain write is routed to the object or the bucket`(
        text: String, expected: S3Operation?
    ) throws {
        let words = text.split(separator: " ").map(String.init)
        let request = ExampleRequest(
            method: words[0], path: words[1], query: words[2...].map { ($0, "2") })
        let head = try request.head()
        #expect((try? S3Operation(head)) == expected)
    }
}
