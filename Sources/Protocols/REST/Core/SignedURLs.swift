internal import APIModel
internal import Crypto
internal import Files
package import HTTP
internal import Identity

// A signed URL is the URL of an ordinary operation, with a `signature` as its last parameter. The
// signature replaces all other credentials, so such a request is open to pages of any origin.
extension Request {
    /// The signature of a signed URL, and the part of the target that it covers.
    var signature: (text: Substring, target: Substring)? {
        guard let query = target.query else { return nil }
        let separator = query.utf8.lastIndex(of: UInt8(ascii: "&")) ?? target.path.endIndex
        let last = target.text[separator...].dropFirst()
        guard last.hasPrefix("signature=") else { return nil }
        return (last.dropFirst("signature=".count), target.text[..<separator])
    }

    /// The headers that let a page of another origin read the response, even if it is an error.
    package var crossOriginHeaders: [HeaderField] {
        guard signature != nil else { return [] }
        return [
            HeaderField("Access-Control-Allow-Origin", "*"),
            HeaderField("Access-Control-Expose-Headers", "*"),
        ]
    }

    /// The response to a browser that asks whether it may use a signed URL. Nil for other requests.
    var preflightResponse: Response? {
        guard method == "OPTIONS", signature != nil else { return nil }
        return Response(
            status: 204,
            headers: [
                HeaderField("Access-Control-Allow-Methods", "GET, PUT"),
                HeaderField("Access-Control-Allow-Headers", "*"),
                HeaderField("Access-Control-Max-Age", "900"),
            ])
    }
}

extension RESTService {
    /// Returns nil unless the request has a signed URL. Throws if its signature isn't valid.
    func signedCredentials(of request: Request, from origin: RequestOrigin) async throws
        -> Credentials?
    {
        guard let (signature, target) = request.signature else { return nil }
        return try await authenticator.credentials(
            signature: String(signature), method: request.method == "HEAD" ? "GET" : request.method,
            target: String(target), from: origin.address)
    }

    /// Signs one operation for each chunk. Its URL is on one of `nodes` that owns the chunk, or else
    /// on this gateway. `isDirect` tells whether any URL is on such a node.
    func signedURLs(
        for chunks: [(hash: Digest, operation: some APIOperation)], in drive: DriveID,
        on nodes: [UInt64: String],
        _ call: APICall
    ) async throws -> (urls: [String], isDirect: Bool) {
        guard !chunks.isEmpty else { return ([], false) }
        let owners = await files.owners(of: chunks.map(\.hash), in: drive, among: Set(nodes.keys))
        let (signer, gateway) = (try await signer(for: call), call.origin.url)
        let urls = try zip(chunks, owners).map { chunk, owner in
            try (owner.flatMap { nodes[$0] } ?? gateway) + signer.target(of: chunk.operation)
        }
        return (urls, owners.contains { $0 != nil })
    }

    /// Redirects to a signed URL for exactly this version of a file.
    func redirect(to content: FileContent, _ call: APICall) async throws -> Response {
        let nodes = await publicURLs(for: call)
        let holder = await files.holder(of: content, among: Set(nodes.keys))
        let download = API.DownloadFile {
            ($0.id, $0.version) = ("\(content.id)", Int(clamping: content.version))
        }
        let target = try await signer(for: call).target(of: download)
        let url = (holder.flatMap { nodes[$0] } ?? call.origin.url) + target
        return Response(
            status: 302,
            headers: [HeaderField("Location", url), HeaderField("Cache-Control", "no-store")])
    }

    /// The public URLs of the storage nodes. A client that uses HTTPS is never sent to plain HTTP.
    func publicURLs(for call: APICall) async -> [UInt64: String] {
        let isSecure = call.origin.isSecure
        return await node.publicURLs().filter { !isSecure || $0.value.hasPrefix("https://") }
    }

    private func signer(for call: APICall) async throws -> URLSigner {
        try await authenticator.signer(
            for: call.caller, presenting: Credentials(of: call.request, from: call.origin))
    }
}

extension URLSigner {
    /// The path and the query of the operation's signed URL.
    fileprivate func target(of operation: some APIOperation) throws -> String {
        let request = EncodedRequest(operation)
        let target = API.prefix + request.target
        let signature = try signature(method: request.method.rawValue, target: target)
        return target + (target.utf8.contains(UInt8(ascii: "?")) ? "&" : "?") + "signature="
            + signature
    }
}
