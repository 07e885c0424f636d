internal import CCurl

/// Fetches up to 1 MiB from an outside service, with the rules of `HTTPPost`.
package func httpGet(_ url: String, headers: [String], timeout: Duration)
    async throws(OutboundError) -> HTTPPost.Response
{
    let transfer = try Transfer(
        url, protocols: "http,https", sending: [], timeout: timeout, responseByteCountMax: 1 << 20)
    try transfer.set(CURLOPT_HTTPHEADER, lines: headers + ["User-Agent: Cairn"])
    // HTTP/2 has no upgrades.
    if headers.contains(where: { $0.hasPrefix("Upgrade:") }) {
        transfer.set(CURLOPT_HTTP_VERSION, Int(CURL_HTTP_VERSION_1_1))
    }
    try await transfer.run()
    return HTTPPost.Response(status: transfer.status, body: transfer.received)
}
