package import Schema
internal import Synchronization

/// A node's storage client for each region.
///
/// Only the client of the node's own region uses the node's disks. An unknown region gets a client
/// without a placement, whose requests fail. It never gets another region's client.
package final class RegionalClients: Sendable {
    private struct State {
        var table: RegionTable?
        var own: UInt32?
        var clients: [UInt32?: StorageClient] = [:]
    }

    private let state = Mutex(State())
    private let local: StorageClient
    private let unplaced: StorageClient
    private let makeClient: @Sendable () -> StorageClient

    /// `makeClient` creates a client that writes nothing to this node's disks.
    package init(local: StorageClient, makeClient: @escaping @Sendable () -> StorageClient) {
        self.local = local
        self.makeClient = makeClient
        unplaced = makeClient()
    }

    package func follow(_ table: RegionTable, own: UInt32?) {
        state.withLock { state in
            (state.table, state.own) = (table, own)
            for region in table.numbers where state.clients[region] == nil {
                state.clients[region] = region == own ? local : makeClient()
            }
        }
    }

    /// Nil until the node has read the control group.
    package var table: RegionTable? { state.withLock { $0.table } }

    /// This node's region. Throws until the node has read the control group.
    package var own: UInt32? {
        get throws {
            try state.withLock { state in
                guard state.table != nil else { throw StorageClient.noPlacement }
                return state.own
            }
        }
    }

    package var all: [StorageClient] { (table?.numbers ?? []).map(client(of:)) }

    package func client(of region: UInt32?) -> StorageClient {
        state.withLock { $0.clients[region] } ?? unplaced
    }

    package func client(ofAccount account: UInt64) -> StorageClient {
        state.withLock { $0.clients[$0.table?.region(ofAccount: account)] } ?? unplaced
    }
}
