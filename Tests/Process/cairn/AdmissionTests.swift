import Client
import Foundation
import TestSupport
import Testing

/// Tests of how a gateway limits its clients, and of what operators see of them.
@Suite(.ownThread) struct AdmissionTests {
    @Test func `requests are limited for each client, counted and logged`() throws {
        try withFolder { folder in
            let server = try RunningServer(
                ["--access-log", "--connections-max", "800"], folder: folder)
            let (anna, bob) = (try TestUser("anna", of: server), try TestUser("bob", of: server))
            try checkBodies(server, anna)
            try checkTraces(server, anna)
            try checkHistory(server, bob)
            try checkOpenRequests(server, anna, bob)

            let metrics = try server.metricsAnswer(to: "GET /metrics")
            for part in [
                #"cairn_api_requests_total{operation="createFolder",status="400"} 1"#,
                #"cairn_api_request_seconds_count{operation="listGateways",kind="interactive"}"#,
                #"cairn_admission_limit{resource="memory"} 268435456"#,
                #"cairn_admission_used{resource="memory"} 0"#, "cairn_storage_chunks_lost 0",
            ] {
                #expect(metrics.contains(part), "\(part)")
            }
            #expect(!metrics.contains("cairn_api_sent_bytes_total 0\n"))
            #expect(!metrics.contains(#"refusals_total{resource="open_requests"} 0"#))
            #expect(!server.talk.contains(anna.token) && !server.talk.contains("secret-code"))
        }
    }

    private func checkBodies(_ server: RunningServer, _ anna: TestUser) throws {
        let login = try server.begin("POST /api/v1/login", headers: ["Content-Length: 1000000"])()
        #expect(login.hasPrefix("HTTP/1.1 413 "), "\(login)")
        let zeros = "[" + String(repeating: "0,", count: 70_000) + "0]"
        let parsed = try server.begin("POST /api/v1/folders", token: anna.token, body: zeros)()
        #expect(parsed.contains("more than the 65536 values"), "\(parsed)")
    }

    private func checkTraces(_ server: RunningServer, _ anna: TestUser) throws {
        let trace = "0af7651916cd43dd8448eb211c80319c"
        let answer = try server.begin(
            "GET /api/v1/gateways", token: anna.token,
            headers: ["traceparent: 00-\(trace)-b7ad6b7169203331-01"])()
        #expect(answer.contains("Cairn-Trace-Id: \(trace)\r\n"), "\(answer)")
        let line = server.line(
            with: trace, #""operation":"listGateways""#, #""user":"anna""#, #""status":200"#,
            #""address":"127.0.0.1""#)
        #expect(line != nil, "\(server.talk)")
        // The log suppresses other lines that repeat this often.
        for _ in 0..<12 {
            let refusal = try server.answer(to: "GET /api/v1/gateways?link=secret-code&key=k")
            let id = try #require(refusal.firstMatch(of: /Cairn-Trace-Id: ([0-9a-f]{32})/)?.1)
            #expect(server.line(with: String(id), #""code":"#) != nil)
        }
    }

    private func checkHistory(_ server: RunningServer, _ bob: TestUser) throws {
        #expect(try bob.client().status("GET", "admin/history") == 403)
        #expect(try server.cairn("admin", "user", "set", "bob", "--administrator").code == 0)
        let history = try server.answer(
            to: "GET /api/v1/admin/history?period=day", token: bob.token)
        for field in ["requests", "latency_p50_us", "bytes_free"] {
            #expect(try history.contains(Regex("\"\(field)\": ?[1-9]")), "\(history)")
        }
    }

    /// With 800 connections, each client may have 100 open requests.
    private func checkOpenRequests(_ server: RunningServer, _ anna: TestUser, _ bob: TestUser)
        throws
    {
        func status(of user: TestUser) throws -> Substring {
            try server.answer(to: "GET /api/v1/gateways", token: user.token).dropFirst(9).prefix(3)
        }
        func stall(_ count: Int) throws -> [() throws -> String] {
            try (0..<count).map { _ in
                try server.begin(
                    "POST /api/v1/folders", token: anna.token, headers: ["Content-Length: 500000"])
            }
        }
        var stalled = try stall(50)
        // Requests that wait for their bodies hold no slots.
        #expect(try status(of: anna) == "200")
        stalled += try stall(55)
        // A probe may overtake a stalled request, which is then refused in its place.
        let isRefused = try (0..<20).contains { _ in
            stalled += try stall(1)
            return try status(of: anna) == "429"
        }
        #expect(isRefused)
        #expect(try status(of: bob) == "200")
        stalled.removeAll()
        let end = Date() + 10
        while try status(of: anna) != "200" { try #require(Date() < end) }
    }
}
