import Foundation
import Glibc
import TestSupport
import Testing

@Suite(.ownThread) struct IdleNodeTests {
    @Test func `an idle node lets all groups rest, and still follows a new setting`() throws {
        try withFolder { folder in
            let server = try RunningServer(folder: folder)
            try #require(
                try eventually {
                    try server.metricsAnswer(to: "GET /metrics")
                        .contains("\ncairn_raft_groups_quiescent 3\n")
                })

            func requiresHTTPS() throws -> Bool {
                let headers = ["X-Forwarded-Host: cairn.example"]
                return try server.begin("GET /health/live", headers: headers)()
                    .contains("Strict-Transport-Security")
            }
            #expect(try !requiresHTTPS())
            for (name, value) in [
                ("cluster.url", "https://cairn.example"), ("cluster.trusted-proxies", "127.0.0.1"),
            ] {
                try #require(try server.cairn("admin", "settings", "set", name, value).code == 0)
            }
            #expect(try eventually(requiresHTTPS))
        }
    }
}
