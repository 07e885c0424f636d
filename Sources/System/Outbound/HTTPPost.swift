internal import CCurl

/// An HTTP POST to an outside service. Redirects are not followed.
package struct HTTPPost: Sendable {
    package struct Response: Sendable {
        package let status: Int
        package let body: [UInt8]
    }

    package var url: String
    /// Each header is a line such as `Content-Type: application/json`.
    package var headers: [String]
    package var body: [UInt8]
    /// The limit for the whole request, from resolving the name to the response's last byte.
    package var timeout: Duration
    package var responseByteCountMax = 1 << 20
    /// Refuses to connect to loopback, private and other special addresses. Set it if a user has
    /// chosen the URL.
    package var isPublicOnly = false

    package init(_ url: String, headers: [String], body: [UInt8], timeout: Duration) {
        self.url = url
        self.headers = headers
        self.body = body
        self.timeout = timeout
    }

    /// Returns the response, whatever its status. Each running request has a thread, so the caller
    /// must limit their number.
    package func send() async throws(OutboundError) -> Response {
        let transfer = try Transfer(
            url, protocols: "http,https", sending: body, timeout: timeout,
            responseByteCountMax: responseByteCountMax)
        transfer.set(CURLOPT_POST, 1)
        transfer.set(CURLOPT_POSTFIELDSIZE, body.count)
        try transfer.set(CURLOPT_HTTPHEADER, lines: headers + ["Expect:", "User-Agent: Cairn"])
        if isPublicOnly { transfer.allowOnlyPublicAddresses() }
        try await transfer.run()
        return Response(status: transfer.status, body: transfer.received)
    }
}
