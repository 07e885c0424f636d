internal import NativeClient
internal import Raft
internal import Schema
internal import World

/// Requests to other nodes at their client addresses. This node presents no certificate, and checks
/// the certificate of the other node. So it works with an expired certificate, and with peers that
/// have dropped this node.
struct PeerRPCClient: Sendable {
    let node: NodeID
    let dialer: Dialer

    private func ask(
        _ addresses: [Endpoint], _ body: ClientRequestBody
    ) async throws -> ClientAnswerBody {
        let client = ClusterClient(addresses, secret: nil, timeout: .seconds(5), via: dialer)
        let result: Result<ClientAnswerBody, any Error>
        do { result = .success(try await client.ask(body)) } catch { result = .failure(error) }
        await client.close()
        return try result.get()
    }

    /// Requests a certificate, in PEM, for the key that the request is signed with.
    func renew(_ request: [UInt8], at addresses: [Endpoint]) async throws -> String {
        guard !addresses.isEmpty else { throw NoKnownSigner() }
        let renew = ClientRenew(node: node.rawValue, request: request)
        guard case .renewed(let renewed) = try await ask(addresses, .renew(renew)) else {
            throw ClientError.malformed(addresses[0])
        }
        return renewed.certificate
    }

    /// Whether the cluster has removed the node.
    func isRemoved(at addresses: [Endpoint]) async throws -> Bool {
        guard !addresses.isEmpty else { return false }
        let standing = ClientNodeStateQuery(node: node.rawValue)
        guard case .stood(let stood) = try await ask(addresses, .standing(standing)) else {
            throw ClientError.malformed(addresses[0])
        }
        return stood.state == .removed
    }

    private struct NoKnownSigner: Error, CustomStringConvertible {
        let description = "no other node is known that could sign a certificate"
    }
}
