internal import Coding
package import World

/// An email address that needs no quoting, so that it can't change a header or an SMTP command.
package struct MailAddress: Sendable, CustomStringConvertible {
    package let description: String
    package let domain: String

    package init?(_ text: String) {
        func isMade(_ part: Substring, of others: String) -> Bool {
            !part.isEmpty
                && part.utf8.allSatisfy {
                    (97...122).contains($0 | 0x20) || (48...57).contains($0)
                        || others.utf8.contains($0)
                }
        }
        let parts = text.split(separator: "@", omittingEmptySubsequences: false)
        guard text.utf8.count <= 254, parts.count == 2,
            isMade(parts[0], of: ".!#$%&'*+-/=?^_`{|}~"), isMade(parts[1], of: ".-")
        else { return nil }
        description = text
        domain = String(parts[1])
    }
}

/// A plain text mail (RFC 5322). Its name, subject and text may contain any characters.
package struct MailMessage: Sendable {
    let senderName: String
    let sender: MailAddress
    let recipient: MailAddress
    let subject: String
    let text: String
    let id: [UInt8]
    let date: WallTime

    /// Mails with the same `id` get the same `Message-ID`, by which mailboxes detect a repeat.
    package init(
        from sender: MailAddress, named senderName: String, to recipient: MailAddress,
        subject: String, text: String, id: [UInt8], date: WallTime
    ) {
        self.sender = sender
        self.senderName = senderName
        self.recipient = recipient
        self.subject = subject
        self.text = text
        self.id = id
        self.date = date
    }

    package var bytes: [UInt8] {
        let headers = [
            "From: \(Self.encoded(senderName, allowing: " "))\r\n <\(sender)>",
            "To: <\(recipient)>",
            "Subject: \(Self.encoded(subject, allowing: " \"'(),-.:%_"))",
            "Date: \(date.httpText.dropLast("GMT".count))+0000",
            "Message-ID: <\(Base64URL.encode(id))@\(sender.domain)>",
            // This keeps out-of-office programs from replying (RFC 3834).
            "Auto-Submitted: auto-generated",
            "MIME-Version: 1.0",
            "Content-Type: text/plain; charset=utf-8",
            "Content-Transfer-Encoding: base64",
        ]
        let body = text.utf8.flatMap { $0 == 0x0a ? [0x0d, 0x0a] : [$0] }
        // 57 bytes make a line of 76 characters.
        let lines = stride(from: 0, to: body.count, by: 57).map {
            Base64.encode(Array(body[$0...].prefix(57)))
        }
        return Array((headers + [""] + lines + [""]).joined(separator: "\r\n").utf8)
    }

    /// Returns a short text of letters, digits and `others` unchanged, and any other text as
    /// encoded words (RFC 2047).
    private static func encoded(_ text: String, allowing others: String) -> String {
        let isPlain = text.utf8.allSatisfy {
            (97...122).contains($0 | 0x20) || (48...57).contains($0) || others.utf8.contains($0)
        }
        if isPlain, text.utf8.count <= 68 { return text }
        var words: [[UInt8]] = [[]]
        for scalar in text.unicodeScalars.prefix(200) {
            // A word must hold whole characters, and its line at most 76 bytes.
            if words[words.count - 1].count + scalar.utf8.count > 39 { words.append([]) }
            words[words.count - 1] += scalar.value < 0x20 ? [0x20] : Array(scalar.utf8)
        }
        return words.map { "=?utf-8?B?\(Base64.encode($0))?=" }.joined(separator: "\r\n ")
    }
}
