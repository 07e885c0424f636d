internal import CCurl

/// Fetches up to 1 MiB from an outside service, with the rules of `HTTPPost`.
package func httpGet(_ url: String, headers: [String], timeout: Duration)
    async throws(OutboundError) -> HTTPPost.Response
{
    let transfer = try Transfer(
        url, protocols: "http,https", sending: [], timeout: timeout, responseByteCountMax: 1 << 20)
    try transfer.set(CURLOPT_HTTPHEADER, lines: headers + ["User-Agent: Cairn"])
    try await transfer.run()
    return HTTPPost.Response(status: transfer.status, body: transfer.received)
}
