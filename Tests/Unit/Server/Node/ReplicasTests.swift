import Assembly
import Journal
import Node
import Platform
import Raft
import Schema
import TestSupport
import Testing
import World

// The test makes the host fail directly, because no real disk can be made to fail on demand.
@testable import Cluster
@testable import Replication

/// Tests for `Replicas`, through which the rest of a process accesses a node's replicas.
@Suite struct ReplicasTests {
    /// Makes the node fail at the first proposal to the map group, which then gets no answer.
    final class Fault: ReplicaObserver {
        private let host: ReplicaHost

        init(in host: ReplicaHost) { self.host = host }

        func stepped(_ group: UInt64, _ core: Replica, after input: Input, _ effects: Effects) {
            guard group == StateMachineFactory.map, case .propose = input else { return }
            host.assumeIsolated { $0.fail(.device, "the disk is gone") }
        }

        func balanced(_ group: UInt64, to node: NodeID) {}
        func held(_ group: UInt64, byteCount: Int) {}
        func took(_ report: ApplierJobResult) {}
    }

    @Test func `pending and later requests to a failed node get the reason`()
        async throws
    {
        try await withFolder { path in
            let folder = try DataFolder(path)
            let cluster = ClusterID(high: 1, low: 1)
            let now = SystemClock.shared.wallTime()
            let (authority, _) = try ClusterCertificateAuthority.make(for: cluster, at: now)
            let (request, key) = try SigningRequest.make()
            try folder.write(
                DataFolder.Certificates(
                    certificate: try authority.issue(for: request, to: 1, at: now).pem, key: key,
                    authority: try authority.certificate, authorityKey: nil))
            let record = NodeRecord(
                cluster: cluster, node: 1, incarnation: 1,
                store: StoreID(high: 1, low: 1), isFounder: true)
            let replicas = try await folder.startUnreachable(record)
            let fault = Fault(in: replicas.host)
            await replicas.look { $0.observer = fault }
            let reason = "node 1: the disk is gone"
            for _ in 0..<2 {
                let deadline = SystemClock.shared.now() + .seconds(60)
                let error = await #expect(throws: Failure.self) {
                    try await replicas.client.mark(group: StateMachineFactory.map, until: deadline)
                }
                #expect(error?.message == reason)
            }
            await #expect(throws: RequestRefusal.refused(reason: reason)) {
                try await replicas.stop()
            }
        }
    }
}
