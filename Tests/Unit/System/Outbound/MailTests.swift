import Outbound
import Testing
import World

@Suite struct MailTests {
    @Test(arguments: [
        ("smtp://Mail.example.org", "smtp://mail.example.org:587", false),
        ("smtps://mail.example.org/", "smtps://mail.example.org:465", false),
        ("smtp://localhost:25", "smtp://localhost:25", true),
        ("smtp://127.0.0.2:25", "smtp://127.0.0.2:25", true),
        ("smtp://[::1]:25", "smtp://[::1]:25", true),
        ("smtp://127.0.0.1.example.org:25", "smtp://127.0.0.1.example.org:25", false),
        ("smtp://localhost.example.org:25", "smtp://localhost.example.org:25", false),
    ])
    func `only a server on this machine may do without TLS`(
        url: String, name: String, isLocal: Bool
    ) {
        #expect(SMTPServer(url)?.description == name)
        #expect(SMTPServer(url)?.isLoopback == isLocal)
    }

    @Test(arguments: [
        "", "smtp://", "http://a:25", "smtp://a:", "smtp://a:0", "smtp://a:65536", "smtp://a/b",
        "smtp://localhost:25@example.org", "smtp://user:secret@a", "smtp://[::1", "smtp://a\n",
    ])
    func `a server's URL has only a scheme, a host and a port`(url: String) {
        #expect(SMTPServer(url) == nil)
    }

    @Test(arguments: ["a", "@b", "a@", "a@b@c", "a>@b", "a,c@b", "a b@c", "a@b\r\nBcc:c", "ä@b"])
    func `an address can't leave its angle brackets`(text: String) {
        #expect(MailAddress(text) == nil)
    }

    @Test func `names, subjects and texts add no header and no long line`() throws {
        let hostile = "x\r\nBcc: a@b\r\n\r\n.\r\n" + String(repeating: "ü", count: 500)
        let address = try #require(MailAddress("o'neil+x@example.org"))
        let message = MailMessage(
            from: address, named: hostile, to: address, subject: hostile, text: hostile, id: [1],
            date: WallTime(nanosecondsSince1970: 0))
        let lines = String(decoding: message.bytes, as: UTF8.self)
            .split(separator: "\r\n", omittingEmptySubsequences: false)
        #expect(lines.allSatisfy { $0.utf8.count <= 76 && $0 != "." })
        #expect(lines.contains("Date: Thu, 01 Jan 1970 00:00:00 +0000"))
        let names = lines.prefix { !$0.isEmpty }.filter { $0.first != " " }.map {
            $0.prefix { $0 != ":" }
        }
        #expect(
            names == [
                "From", "To", "Subject", "Date", "Message-ID", "Auto-Submitted", "MIME-Version",
                "Content-Type", "Content-Transfer-Encoding",
            ])
    }
}
