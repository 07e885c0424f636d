import Schema
import Testing

@testable import Scanner

@Suite struct ClamdReplyTests {
    @Test(arguments: [
        ("stream: OK", ScanState.clean), ("stream: Win.Test.EICAR_HDB-1 FOUND", .infected),
        ("stream: Heuristics.Limits.Exceeded.MaxFileSize FOUND", .notScanned),
        ("INSTREAM size limit exceeded. ERROR", .notScanned),
    ])
    func `a reply of clamd becomes a verdict`(reply: String, state: ScanState) throws {
        let scan = try ClamdConnection.verdict(in: reply)
        #expect(scan.state == state)
        #expect(scan.signature == (state == .infected ? "Win.Test.EICAR_HDB-1" : nil))
    }

    @Test(arguments: ["", "OK", "UNKNOWN COMMAND", "stream: Can't allocate memory ERROR"])
    func `any other reply is a failure, and never clean`(reply: String) {
        #expect(throws: ClamdError.self) { try ClamdConnection.verdict(in: reply) }
    }
}
