package import APIModel
package import Administration
package import Files
package import Frontend
package import Identity
package import JSON
package import Office
package import Thumbnails

/// The REST API. It translates requests into the use cases of `Files` and `Identity`, and their
/// results into responses.
package final class RESTService: Sendable {
    /// What the service needs to know about its node and cluster.
    package final class Node: Sendable {
        /// Returns the addresses of all gateways, so that clients can fail over. A drive selects the
        /// gateways that hold it. The list is then empty if this gateway holds the drive.
        let gateways: @Sendable (_ drive: UInt64?) async -> [String]
        /// Returns the `--public-url` of each storage node that has one.
        let publicURLs: @Sendable () async -> [UInt64: String]
        let clusterStatus: @Sendable () async throws -> JSONValue
        let backgroundStatus: @Sendable () async -> JSONValue
        let history: @Sendable (API.HistoryPeriod) async -> API.NodeHistory
        /// The fingerprint of the cluster's certificate authority.
        let authority: [UInt8]
        let relay: Relay
        let backups: any BackupSetup

        /// Passes an encoded request of `cairn admin` to a node, and returns its answer.
        package typealias Relay =
            @Sendable ([UInt8], _ node: String?, Caller, _ site: String) async throws -> [UInt8]

        package init(
            gateways: @escaping @Sendable (_ drive: UInt64?) async -> [String],
            publicURLs: @escaping @Sendable () async -> [UInt64: String],
            clusterStatus: @escaping @Sendable () async throws -> JSONValue,
            backgroundStatus: @escaping @Sendable () async -> JSONValue,
            history: @escaping @Sendable (API.HistoryPeriod) async -> API.NodeHistory,
            authority: [UInt8], relay: @escaping Relay, backups: any BackupSetup
        ) {
            self.gateways = gateways
            self.publicURLs = publicURLs
            self.clusterStatus = clusterStatus
            self.backgroundStatus = backgroundStatus
            self.history = history
            self.authority = authority
            self.relay = relay
            self.backups = backups
        }
    }

    let files: Files
    let administration: Administration
    let admitter: RequestAdmitter
    let thumbnails: Thumbnails
    let office: Office
    let listingPages = ListingPageCache()
    let node: Node

    var authenticator: Authenticator { admitter.authenticator }
    var directory: UserDirectory { authenticator.directory }

    package init(
        _ files: Files, _ administration: Administration, _ admitter: RequestAdmitter,
        _ thumbnails: Thumbnails, _ office: Office, node: Node
    ) {
        self.files = files
        self.administration = administration
        self.admitter = admitter
        self.thumbnails = thumbnails
        self.office = office
        self.node = node
    }
}
