import Files
import S3
import Testing

@Suite struct BodyTests {
    private static let content = [UInt8](repeating: UInt8(ascii: "a"), count: 66_560)

    /// One of Amazon's two test vectors for signed chunks.
    private static func example(hasTrailer: Bool) -> (request: ExampleRequest, body: [UInt8]) {
        var request = ExampleRequest(method: "PUT", path: "/examplebucket/chunkObject.txt")
        request.headers = [
            "host": "s3.amazonaws.com", "content-encoding": "aws-chunked",
            "x-amz-decoded-content-length": "66560", "x-amz-storage-class": "REDUCED_REDUNDANCY",
        ]
        let form = "STREAMING-AWS4-HMAC-SHA256-PAYLOAD"
        let signatures = hasTrailer ? signaturesWithTrailer : signaturesWithoutTrailer
        request.sign(
            hasTrailer
                ? [
                    "x-amz-content-sha256": form + "-TRAILER",
                    "x-amz-trailer": "x-amz-checksum-crc32c",
                ]
                : ["x-amz-content-sha256": form, "content-length": "66824"], as: signatures[0])
        var text = ""
        for (count, signature) in zip([65_536, 1_024, 0], signatures[1...]) {
            text += "\(String(count, radix: 16));chunk-signature=\(signature)\r\n"
            if count > 0 { text += String(repeating: "a", count: count) + "\r\n" }
        }
        if hasTrailer {
            text += "x-amz-checksum-crc32c:sOO8/Q==\r\nx-amz-trailer-signature:\(signatures[4])\r\n"
        }
        return (request, Array((text + "\r\n").utf8))
    }

    private static let signaturesWithoutTrailer = [
        "4f232c4386841ef735655705268965c44a0e4690baa4adea153f7db9fa80a0a9",
        "ad80c730a21e5b8d04586a2213dd63b9a0e99e0e2307b0ade35a65485a288648",
        "0055627c9e194cb4542bae2aa5492e3c1575bbb81b612b7d234b86a503ef5497",
        "b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9",
    ]
    private static let signaturesWithTrailer = [
        "106e2a8a18243abcf37539882f36619c00e2dfc72633413f02d3b74544bfeb8e",
        "b474d8862b1487a5145d686f57f013e54db672cee1c953b3010fb58501ef5aa2",
        "1c1344b170168f8e65b41376b44b20fe354e373826ccbbe2c1d40a8cae51e5c7",
        "2ca2aba2005185cf7159c6277faf83795951dd77a3a99e6e65d5c9f85863f992",
        "d81f82fc3505edab99d459891051a732e8730629a2e4a59689829ca17fe2e435",
    ]

    private func decode(_ body: [UInt8], of request: ExampleRequest) async throws -> [UInt8] {
        try await S3Body(InMemoryByteSource(body), request.head(), request.verify()).content()
    }

    private func refusal(of text: String, _ payload: Payload, _ headers: [String: String]) async
        -> S3Error.Code?
    {
        await code {
            let head = try ExampleRequest(headers: headers).head()
            let body = try S3Body(InMemoryByteSource(Array(text.utf8)), head, payload)
            #expect(try await body.content() == Array("123456789".utf8))
        }
    }

    @Test(arguments: [false, true])
    func `signed chunks are decoded only if no byte is changed or missing`(hasTrailer: Bool)
        async throws
    {
        let (request, body) = Self.example(hasTrailer: hasTrailer)
        #expect(try await decode(body, of: request) == Self.content)
        // The final line ends mean nothing.
        for index in 0..<body.count - 4 where body[index] != UInt8(ascii: "a") || index % 9_973 == 0
        {
            var damaged = body
            damaged[index] ^= 1
            for wrong in [damaged, Array(body[..<index])] {
                #expect(await code { _ = try await decode(wrong, of: request) } != nil, "\(index)")
            }
        }
    }

    @Test(arguments: [
        ("crc32", "y/Q5Jg=="), ("crc32c", "4waSgw=="), ("crc64nvme", "rosUhgp5mIg="),
        ("sha1", "98O8HYCOBHMq32eZZczDTKeuNEE="),
        ("sha256", "FeKw08M4keuw8e9gnsQZQgwg4yDOlMZfvIwzEkSOsiU="),
    ])
    func `a checksum is verified in the header and in the trailer`(name: String, value: String)
        async
    {
        let name = "x-amz-checksum-\(name)"
        let chunked = ["x-amz-trailer": name, "x-amz-decoded-content-length": "9"]
        for (last, expected) in [("9", nil), ("0", S3Error.Code.badDigest)] {
            #expect(await refusal(of: "12345678\(last)", .unsigned, [name: value]) == expected)
            // minio-go ends the lines of a trailer differently.
            for end in ["\r\n\r\n", "\n\r\n\r\n"] {
                let text = "8\r\n12345678\r\n1\r\n\(last)\r\n0\r\n\(name):\(value)\(end)"
                #expect(
                    await refusal(of: text, .chunked(nil, hasTrailer: true), chunked) == expected)
            }
        }
    }

    @Test(arguments: [
        "", "9\r\n123456789\r\n0\r\n\r\n", "8\r\n12345678\r\n0\r\n", "a\r\n1234567890\r\n0\r\n",
        "-9\r\n", "ffffffffffffffffff\r\n", "7fffffffffffffff\r\n", "9\n123456789\n0\n",
        String(repeating: "0", count: 100_000),
        "9\r\n123456789\r\n0\r\nx-amz-checksum-crc32:y/Q5Jg=="
            + String(repeating: "\n", count: 2_000),
    ])
    func `wrong framing is refused`(text: String) async {
        let headers = [
            "x-amz-trailer": "x-amz-checksum-crc32", "x-amz-decoded-content-length": "9",
        ]
        #expect(await refusal(of: text, .chunked(nil, hasTrailer: true), headers)?.status == 400)
    }

    @Test func `a body that can't be verified or decoded is refused`() async {
        for headers in [
            ["content-encoding": "gzip, aws-chunked"], ["x-amz-checksum-other": "AA=="],
            ["x-amz-trailer": "x-amz-checksum-crc32"],
        ] {
            #expect(await refusal(of: "123456789", .unsigned, headers) == .invalidRequest)
        }
        #expect(
            await refusal(of: "", .chunked(nil, hasTrailer: true), [:]) == .missingContentLength)
    }
}
