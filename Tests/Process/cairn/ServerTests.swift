import Foundation
import Glibc
import Platform
import TestCertificates
import TestSupport
import Testing
import World

/// Tests `cairn server` from an operator's point of view.
@Suite(.ownThread) struct ServerTests {
    @Test func `a server reports readiness, serves requests, and stops on request`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let live = try server.answer(to: "GET /health/live")
            #expect(live.hasPrefix("HTTP/1.1 200 ") && live.hasSuffix("ok\n"), "\(live)")
            #expect(try server.answer(to: "GET /health/ready").hasPrefix("HTTP/1.1 200 "))
            #expect(try server.answer(to: "GET /health").contains(#""healthy""#))
            for path in ["/metrics", "/health/deep"] {
                #expect(try server.answer(to: "GET \(path)").hasPrefix("HTTP/1.1 404 "))
            }
            let metrics = try server.metricsAnswer(to: "GET /metrics")
            #expect(metrics.contains(#"cairn_http_events_total{kind="accepted"}"#), "\(metrics)")
            #expect(!metrics.contains("\nprocess_max_fds 256\n"), "\(metrics)")
            let nothing = try server.answer(to: "GET /nothing")
            #expect(nothing.hasPrefix("HTTP/1.1 404 "))
            #expect(nothing.contains(#"{"error": {"code": "not_found""#), "\(nothing)")
            #expect(try server.metricsAnswer(to: "PUT /metrics").hasPrefix("HTTP/1.1 405 "))
            #expect(server.stop() == 0)
            #expect(server.line(with: #""message":"stopped""#) != nil)
        }
    }

    @Test func `a second server on the same folder is refused`() throws {
        try withFolder { folder in
            let first = try RunningServer(folder: folder)
            let second = try RunningServer(folder: folder)
            #expect(second.exitCode() == 1)
            #expect(second.talk.contains("another process uses this folder"), "\(second.talk)")
            #expect(first.stop() == 0)
            let third = try RunningServer(folder: folder)
            #expect(try third.answer(to: "GET /health/live").hasPrefix("HTTP/1.1 200 "))
            #expect(third.stop() == 0)
        }
    }

    @Test func `certificates that can't be used stop the start, and say why`() throws {
        try withFolder { folder in
            _ = try Run(["init", "--data", folder + "/data"])
            let other = try Cluster("mine").credentials("1")
            try other.key.write(
                toFile: folder + "/data/tls/node.key", atomically: true, encoding: .utf8)
            let server = try RunningServer(folder: folder)
            #expect(server.exitCode() == 1)
            #expect(
                server.talk.contains("the key does not belong to the certificate"),
                "\(server.talk)")
        }
    }

    /// A peer that tries to connect without valid credentials.
    final class UnauthenticatedPeer: ConnectionHandler {
        func connectionOpened(_ link: any MessageConnection) {}
        func link(_ link: any MessageConnection, received message: RawSpan) {}
        func connectionDrained(_ link: any MessageConnection) {}
        func connectionClosed(_ link: any MessageConnection, reason: NetworkError) {}
    }

    @Test func `a peer from outside the cluster is refused, with a log line that says why`() throws
    {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let cluster = try Self.cluster(of: server)
            let endpoint = Endpoint(host: "127.0.0.1", port: try server.port(of: "nodes"))
            let loop = try EventLoop(name: "strangers")
            defer { loop.stop() }

            func connect(_ tls: TLS?) {
                let network = FramedNetwork(over: TCPNetwork(tls: tls))
                loop.run {
                    _ = network.connect(
                        to: endpoint, expecting: nil, settings: ConnectionSettings(), on: loop,
                        handler: UnauthenticatedPeer())
                }
            }
            let refused = #""message":"connection rejected""#
            connect(try Cluster("other").tls("2", trusting: cluster))
            #expect(server.line(with: refused, "not signed by this cluster's authority") != nil)
            connect(try cluster.tls("2", from: -3, to: -1))
            #expect(server.line(with: refused, "expired") != nil)
            connect(try cluster.tls("2", from: 1, to: 3))
            #expect(server.line(with: refused, "not valid yet") != nil)
            // Connect without TLS, and so without a certificate.
            connect(nil)
            #expect(server.line(with: refused, "protocol error") != nil, "\(server.talk)")
            #expect(server.stop() == 0)
        }
    }

    @Test func `certificates are reloaded without a restart, unless they are bad`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            let renewed = try Self.cluster(of: server).credentials("1")
            for (name, text) in [("node.crt", renewed.chain), ("node.key", renewed.key)] {
                try text.write(
                    toFile: "\(folder)/data/tls/\(name)", atomically: true, encoding: .utf8)
            }
            server.signal(SIGHUP)
            #expect(server.line(with: #""message":"certificate reloaded""#) != nil)
            try "nonsense".write(
                toFile: folder + "/data/tls/node.crt", atomically: true, encoding: .utf8)
            server.signal(SIGHUP)
            #expect(server.line(with: "certificate not reloaded", "no certificate in") != nil)
            #expect(try server.answer(to: "GET /health/live").hasPrefix("HTTP/1.1 200 "))
            #expect(server.stop() == 0)
        }
    }

    /// Signs with the CA of the server's own cluster.
    private static func cluster(of server: RunningServer) throws -> Cluster {
        let tls = server.folder + "/data/tls/authority"
        return try Cluster(
            server.made("cluster"),
            authority: String(contentsOfFile: tls + ".crt", encoding: .utf8),
            key: String(contentsOfFile: tls + ".key", encoding: .utf8))
    }
}
