internal import Accounts
package import Assembly
internal import Cluster
internal import Journal
package import NativeClient
package import Platform
internal import Raft
package import Replication
package import Schema
package import World

/// Sets up an empty folder as a new node of an existing cluster.
///
/// The node's key never leaves the node. Answers are trusted only from a node whose CA has the
/// fingerprint in the token.
package struct ClusterJoin {
    /// The node's name. If nil, a name is generated.
    package var nodeName: String?
    /// The addresses for other nodes and for clients.
    package var addresses: [Endpoint]
    package var roles = NodeRoles.all
    package var versions = FormatVersions.program

    package init(addresses: [Endpoint]) {
        self.addresses = addresses
    }

    package func join(
        _ seeds: [Endpoint], with token: AccessToken, as folder: DataFolder, on loop: EventLoop
    ) async throws -> NodeRecord {
        try folder.requireEmpty()
        let (request, key) = try SigningRequest.make()
        let incarnation = Incarnation(try Secrets.word() | 1)
        // Use a long timeout: the node that handles the join may be waiting for a leader, and a
        // retry would make it sign another certificate.
        let client = try ClusterClient(
            seeds, token: token, timeout: .seconds(60), silenceMax: .seconds(20), on: loop)
        let answer = try await client.ask(
            .join(
                ClientJoin(
                    secret: FixedBytes(array: token.secret), request: try request.der,
                    name: nodeName ?? "node-" + String(incarnation.rawValue & 0xffffff, radix: 16),
                    roles: roles, addresses: addresses.map(NodeAddress.init),
                    incarnation: incarnation.rawValue, versionMin: versions.min,
                    versionMax: versions.max)))
        let cluster = await client.cluster
        await client.close()
        guard case .joined(let joined) = answer, let cluster else {
            throw ClientError.malformed(seeds[0])
        }
        let certificates = DataFolder.Certificates(
            certificate: joined.certificate, key: key, authority: joined.authority,
            authorityKey: joined.authorityKey)
        // Check that the certificates are usable before saving anything.
        _ = try TLS(certificates.credentials)
        try folder.write(certificates)
        let record = NodeRecord(
            joined, ClusterID(cluster), incarnation: incarnation,
            store: StoreID(high: try Secrets.word(), low: try Secrets.word()))
        try folder.write(record)
        return record
    }
}
