internal import CCurl
internal import Synchronization
package import World

/// Sends requests to an S3 service, signed by libcurl (Signature Version 4). It keeps connections
/// open. Its calls block, and several threads may make them at once.
///
/// libcurl 7.88 signs the URL as it is given, so the caller must encode the path, and encode and
/// sort the query. It must also send the payload's hash as `x-amz-content-sha256`.
package final class SignedHTTPClient: Sendable {
    package struct Response: Sendable {
        package let status: Int
        package let contentLength: Int?
        /// The service's clock.
        package let date: WallTime?
        package let body: [UInt8]
    }

    private let region: String
    private let accessKey: String
    private let secret: String
    private let timeout: Duration
    private let idle = Mutex<[Curl.Connections]>([])

    /// A request fails if less than a kilobyte a second has moved for `timeout`.
    package init(region: String, accessKey: String, secret: String, timeout: Duration) {
        self.region = region
        self.accessKey = accessKey
        self.secret = secret
        self.timeout = timeout
    }

    /// Returns the response, whatever its status. Redirects are not followed.
    package func send(
        _ method: String, _ url: String, headers: [String], body: [UInt8], timeLimit: Duration,
        responseByteCountMax: Int, until isStopped: () -> Bool
    ) throws(OutboundError) -> Response {
        let connections = idle.withLock { $0.popLast() } ?? Curl.Connections()
        let transfer = try Transfer(
            url, protocols: "http,https", sending: body, timeout: timeLimit,
            responseByteCountMax: responseByteCountMax, reusing: connections)
        transfer.set(CURLOPT_AWS_SIGV4, "aws:amz:\(region):s3")
        transfer.set(CURLOPT_USERNAME, accessKey)
        transfer.set(CURLOPT_PASSWORD, secret)
        transfer.set(CURLOPT_USERAGENT, "Cairn")
        transfer.set(CURLOPT_CONNECTTIMEOUT_MS, Int(timeout / .milliseconds(1)))
        transfer.set(CURLOPT_LOW_SPEED_LIMIT, 1000)
        transfer.set(CURLOPT_LOW_SPEED_TIME, max(1, Int(timeout.components.seconds)))
        transfer.set(CURLOPT_CUSTOMREQUEST, method)
        var headers = headers
        if method == "HEAD" { transfer.set(CURLOPT_NOBODY, 1) }
        if method == "PUT" {
            // An upload would wait a round trip for `100 Continue`, and an empty `Expect` header
            // breaks the signature. A POST under another name waits only if it is large.
            transfer.set(CURLOPT_POST, 1)
            transfer.set(CURLOPT_POSTFIELDSIZE, body.count)
            headers.append("Content-Type: application/octet-stream")
        }
        try transfer.set(CURLOPT_HTTPHEADER, lines: headers)
        try transfer.runBlocking(until: isStopped)
        if let connections { idle.withLock { $0.append(connections) } }
        func header(_ name: String) -> String? {
            transfer.headerLines.last { $0.lowercased().hasPrefix(name) }
                .map { String($0.dropFirst(name.count)) }
        }
        return Response(
            status: transfer.status,
            contentLength: header("content-length:").flatMap { Int($0.filter { $0 != " " }) },
            date: header("date:").flatMap { WallTime(httpText: $0) },
            body: transfer.received)
    }
}
