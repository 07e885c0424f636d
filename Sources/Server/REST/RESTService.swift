package import APIModel
internal import Coding
package import Files
internal import HTTP
package import Identity
package import JSON
package import Thumbnails

/// The REST API. It translates requests into the use cases of `Files` and `Identity`, and their
/// results into responses. It has no rules of its own.
///
/// Its methods run on the loop of the HTTP server that calls them.
package final class RESTService: Sendable {
    /// What the service needs to know about its node and cluster.
    package final class Node: Sendable {
        /// Returns the addresses of all gateways, so that clients can fail over.
        let gateways: @Sendable () async -> [String]
        /// Returns the `--public-url` of each storage node that has one.
        let publicURLs: @Sendable () async -> [UInt64: String]
        let clusterStatus: @Sendable () async throws -> JSONValue
        let history: @Sendable (API.HistoryPeriod) async -> API.NodeHistory
        let isDrained: @Sendable () -> Bool

        package init(
            gateways: @escaping @Sendable () async -> [String],
            publicURLs: @escaping @Sendable () async -> [UInt64: String],
            clusterStatus: @escaping @Sendable () async throws -> JSONValue,
            history: @escaping @Sendable (API.HistoryPeriod) async -> API.NodeHistory,
            isDrained: @escaping @Sendable () -> Bool
        ) {
            self.gateways = gateways
            self.publicURLs = publicURLs
            self.clusterStatus = clusterStatus
            self.history = history
            self.isDrained = isDrained
        }
    }

    let files: Files
    package let authenticator: Authenticator
    let thumbnails: Thumbnails
    let node: Node
    let gate: RequestGate
    let uploads = UploadCounter()

    var directory: UserDirectory { authenticator.directory }

    package init(
        _ files: Files, _ authenticator: Authenticator, _ thumbnails: Thumbnails, node: Node
    ) {
        self.files = files
        self.authenticator = authenticator
        self.thumbnails = thumbnails
        self.node = node
        gate = RequestGate(authenticator.admission)
    }

    /// Rejects requests on a drained node. It is in no Raft group, so they would wait until their
    /// deadline.
    func requireService() throws {
        guard node.isDrained() else { return }
        throw HTTPError(
            status: 503, code: "node_drained",
            message: "this server is out of service; use another server of the cluster")
    }

    /// Rejects an encoded or partial body. No operation supports these, so the body would be
    /// mistaken for the content.
    static func refusal(ofBodyOf request: Request) -> Response? {
        let codings = request.list("Content-Encoding")?.split { $0 == "," || $0 == " " } ?? []
        if let coding = codings.first(where: { $0.lowercased() != "identity" }) {
            var response = HTTPError(
                status: 415, code: "unsupported_encoding",
                message: "the body is encoded as \(coding); send it without `Content-Encoding`"
            ).response
            response.headers.append(HeaderField("Accept-Encoding", "identity"))
            return response
        }
        guard request.header("Content-Range") != nil else { return nil }
        return HTTPError(
            status: 400, code: "bad_range",
            message: "a request can't have a `Content-Range`; send the whole file, or its chunks"
        ).response
    }

    /// Compresses a response. Listings shrink to about a tenth.
    static func compressed(_ response: Response, for request: Request) -> Response {
        guard case .bytes(let bytes) = response.body, bytes.count >= 4_096,
            response.headers.contains(where: { $0.value == "application/json" }),
            !response.headers.contains(where: { $0.name == "Accept-Ranges" }),
            request.header("Accept-Encoding")?.contains("gzip") == true
        else { return response }
        var response = response
        response.body = .bytes(Gzip.compressed(bytes))
        response.headers += [
            HeaderField("Content-Encoding", "gzip"), HeaderField("Vary", "Accept-Encoding"),
        ]
        return response
    }
}
