import NativeClient
import Node
import Replication
import Journal
import Platform
import Raft
import Schema
import Synchronization
import Telemetry
import TestSupport
import Testing
import World

// The count of unauthenticated requests is internal to the module.
@testable import Assembly

/// Tests for the service that native clients and joining nodes connect to.
@Suite struct NativeServiceTests {
    @Test func `unauthenticated requests and connections are limited`() async throws {
        try await withFolder { path in
            let cluster = ClusterID(high: 1, low: 1)
            let now = SystemClock.shared.wallTime()
            let (authority, authorityKey) = try ClusterCertificateAuthority.make(
                for: cluster, at: now)
            let (request, key) = try SigningRequest.make()
            let certificates = DataFolder.Certificates(
                certificate: try authority.issue(for: request, to: 1, at: now).pem, key: key,
                authority: try authority.certificate, authorityKey: authorityKey)
            let folder = try DataFolder(path)
            try folder.write(certificates)
            let record = NodeRecord(
                cluster: cluster, node: 1, incarnation: 1, store: StoreID(high: 1, low: 1),
                isFounder: true)
            try folder.write(record)
            let anyPort = Endpoint(host: "127.0.0.1", port: 0)
            let registry = MetricsRegistry()
            let log = Log(
                clock: SystemClock.shared, metrics: registry,
                to: FileDescriptorLogSink.standardError,
                delivery: .immediate)
            let loop = try EventLoop(name: "native", mayBlock: true)
            let settings = RunningNode.Settings(
                nodeListen: anyPort, adminListen: anyPort, storageListen: anyPort, host: nil)
            let node = try await NodeServer(
                folder, NodeServer.Settings(settings), on: loop, log: log, registry: registry,
                whenReady: {}, whenFailed: { _ in })
            let (service, endpoint) = (node.running.native, node.running.nativeEndpoint)
            let token = AccessToken(
                .join, authority: authority.fingerprint,
                secret: [UInt8](repeating: 0, count: AccessToken.secretByteCount))

            func isSeen(_ text: String) -> Bool {
                var metrics: [UInt8] = []
                registry.write(to: &metrics)
                return String(decoding: metrics, as: UTF8.self).contains(text)
            }
            // Fill the limit for pending requests, until one more request has been refused.
            for _ in 0..<NativeService.unauthenticatedRequestCountMax {
                #expect(service.beginUnauthenticatedRequest())
            }
            let client = try ClusterClient(
                [endpoint], token: token, timeout: .seconds(60), on: loop)
            async let answer = client.ask(.standing(ClientNodeStateQuery(node: 1)))
            while !isSeen("=\"overloaded\"") { try await Task.sleep(for: .milliseconds(5)) }
            service.endUnauthenticatedRequest()
            // The request now reaches the control group, which is still empty.
            do { _ = try await answer } catch {
                #expect("\(error)".contains("there is no cluster here yet"))
            }
            // A new connection displaces the oldest one that has no account.
            service.strangers.withLock { $0.countMax = 1 }
            let first = service.strangers.withLock { $0.links }
            let late = try ClusterClient([endpoint], token: token, timeout: .seconds(60), on: loop)
            _ = try? await late.ask(.standing(ClientNodeStateQuery(node: 1)))
            let second = service.strangers.withLock { $0.links }
            #expect(first.count == 1 && second.count == 1 && first.first !== second.first)
            await late.close()
            await client.close()
            await node.stop()
        }
    }
}
