package import Chunking
internal import Crypto

// Requests to signed URLs. They carry no credentials, and are never retried. After any failure, the
// caller moves the chunk through the gateway, whose answer is the one that counts.
extension APIClient {
    /// Returns nil unless the node has delivered exactly the chunk's bytes.
    package func download(_ chunk: ChunkInfo, from url: SignedURL, _ nodes: DirectNodes) -> [UInt8]?
    {
        let request = HTTPConnection.Request("GET", url.text)
        return sendDirectly(request, to: url, nodes, byteCountMax: chunk.byteCount) {
            $0.status == 200 && SHA256.digest(array: $0.body) == chunk.hash
        }?.body
    }

    /// Returns whether the node claims to have stored the chunk. Only the gateway can confirm that.
    package func upload(_ bytes: [UInt8], to url: SignedURL, _ nodes: DirectNodes) -> Bool {
        var request = HTTPConnection.Request("PUT", url.text)
        let body = compressed(bytes)
        request.body = .bytes(body ?? bytes)
        if body != nil { request.headers = [Self.zstdHeader] }
        return sendDirectly(request, to: url, nodes, byteCountMax: 0) { $0.status == 204 } != nil
    }

    private func sendDirectly(
        _ request: HTTPConnection.Request, to url: SignedURL, _ nodes: DirectNodes,
        byteCountMax: Int, isGood: (HTTPConnection.Response) -> Bool
    ) -> HTTPConnection.Response? {
        guard nodes.accepts(url) else { return nil }
        var limits = Supervision(silenceMax: .seconds(3))
        (limits.upLimit, limits.downLimit) = (supervision.upLimit, supervision.downLimit)
        (limits.responseByteCountMax, limits.progressByteCountMin) = (byteCountMax + 1, 64 << 10)
        var request = request
        request.supervision = limits
        if let response = try? connection.send(request), isGood(response) { return response }
        nodes.noteFailure(of: url)
        return nil
    }
}
