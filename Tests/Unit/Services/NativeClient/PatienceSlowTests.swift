import NativeClient
import Platform
import Schema
import TestCertificates
import Testing

@Suite struct PatienceSlowTests {
    /// Like `cairn admin check` on a large shard, which refuses a second request.
    @Test func `a patient client waits for more than a minute without asking again`() async throws {
        let (loop, busy) = (try EventLoop(name: "a"), try EventLoop(name: "b", mayBlock: true))
        defer { for loop in [loop, busy] { loop.stop() } }
        let cluster = try Cluster("a")
        let node = try FirstToAnswerTests.Node(1, cluster, on: busy)
        defer { node.close() }
        let token = AccessToken(
            .join, authority: cluster.fingerprint, secret: [UInt8](repeating: 0, count: 32))
        let client = try ClusterClient(
            [node.endpoint], token: token, timeout: .seconds(100), silenceMax: .seconds(100),
            on: loop)
        var slow = ClientRead(group: 0, query: [])
        slow.wait = ClientWait(key: [], known: [], milliseconds: 63_000)
        #expect(try await client.ask(.read(slow)) == .done(ClientDone(answer: [1])))
        #expect(await client.retryCount == 0)
        await client.close()
    }
}
