import S3
import Testing

@Suite struct SignatureTests {
    private var signed = ExampleRequest()
    private var presigned = ExampleRequest()

    init() {
        signed.sign(
            [
                "range": "bytes=0-9",
                "x-amz-content-sha256":
                    "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
            ], as: "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41")
        presigned.query = [
            ("X-Amz-Signature", "aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404"),
            ("X-Amz-Date", "20130524T000000Z"), ("X-Amz-Algorithm", "AWS4-HMAC-SHA256"),
            ("X-Amz-Credential", ExampleRequest.credential), ("X-Amz-Expires", "86400"),
            ("X-Amz-SignedHeaders", "host"),
        ]
    }

    @Test func `a signature covers the method, the path, the query and the headers`() async {
        for request in [signed, presigned] {
            #expect(await request.refusal() == nil)
            #expect(await request.refusal { $0.path = "/test%2etxt" } == nil)
            let changes: [(inout ExampleRequest) -> Void] = [
                { $0.method = "DELETE" }, { $0.path += "/" }, { $0.query.append(("acl", "")) },
                { $0.headers["host"] = "other" }, { $0.headers["host"] = nil },
                { $0.secret += "x" },
                { $0.headers["x-amz-content-sha256"] = "STREAMING-UNSIGNED-PAYLOAD-TRAILER" },
            ]
            for change in changes {
                #expect(await request.refusal(change) == .signatureDoesNotMatch)
            }
            #expect(
                await request.refusal { $0.headers["X-Amz-Copy-Source"] = "a/b" } == .accessDenied)
        }
    }

    @Test func `a signature is valid for 15 minutes, and a URL until it expires`() async {
        for seconds: Int64 in [-900, 900] {
            #expect(await signed.refusal { $0.seconds = seconds } == nil)
        }
        for seconds: Int64 in [-901, 901] {
            #expect(await signed.refusal { $0.seconds = seconds } == .requestTimeTooSkewed)
        }
        #expect(await presigned.refusal { $0.seconds = 86_400 } == nil)
        #expect(await presigned.refusal { $0.seconds = 86_401 } == .accessDenied)
        #expect(await presigned.refusal { $0.seconds = -901 } == .requestTimeTooSkewed)
        #expect(
            await presigned.refusal { $0.query[4].value = "604801" }
                == .authorizationQueryParametersError)
    }

    @Test func `a URL of version 2 is verified, and expires`() async {
        var request = ExampleRequest()
        request.path = "/box/a%20b"
        request.query = [
            ("AWSAccessKeyId", "any"), ("Expires", "1369353660"),
            ("Signature", "xbXFROXDHLhJw4Gp2v4lipdlXw8="),
        ]
        #expect(await request.refusal() == nil)
        #expect(await request.refusal { $0.seconds = 61 } == .accessDenied)
        let changes: [(inout ExampleRequest) -> Void] = [
            { $0.method = "PUT" }, { $0.path += "c" }, { $0.query[1].value += "0" },
            { $0.query[2].value = "" }, { $0.query.append(("uploadId", "1")) },
            { $0.query.append(("x-amz-meta-a", "1")) }, { $0.headers["x-amz-copy-source"] = "a/b" },
        ]
        for change in changes { #expect(await request.refusal(change) == .signatureDoesNotMatch) }
    }

    @Test func `a truncated or damaged header is refused`() async {
        for name in ["Authorization", "x-amz-date"] {
            let text = signed.headers[name] ?? ""
            for index in text.indices.dropFirst() where text[index] != " " {
                #expect(await signed.refusal { $0.headers[name] = String(text[..<index]) } != nil)
                // The key's id only selects the secret, which this test supplies.
                guard !(28..<48).contains(text.distance(from: text.startIndex, to: index)) else {
                    continue
                }
                let damaged = text[..<index] + "\u{301}" + text[text.index(after: index)...]
                #expect(await signed.refusal { $0.headers[name] = String(damaged) } != nil)
            }
        }
    }
}
