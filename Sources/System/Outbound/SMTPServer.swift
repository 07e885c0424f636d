internal import CCurl

/// Why a mail wasn't accepted.
package struct SMTPError: Error, CustomStringConvertible {
    package enum Kind: Sendable {
        /// No mail can be sent now: the server is down or untrusted, or refuses login or sender.
        case unavailable
        /// This mail may be accepted later.
        case temporary
        case permanent
    }

    package let kind: Kind
    package let description: String
}

/// A server that accepts mail for delivery. Unless it is on this machine, it must offer TLS with a
/// trusted certificate.
package struct SMTPServer: Sendable, CustomStringConvertible {
    package let description: String
    package let isLoopback: Bool

    /// Parses `smtp://HOST:PORT`, which uses STARTTLS, or `smtps://HOST:PORT`, which begins with
    /// TLS. The ports default to 587 and 465.
    package init?(_ url: String) {
        guard let scheme = ["smtp://", "smtps://"].first(where: url.hasPrefix) else { return nil }
        let rest = url.dropFirst(scheme.count).dropLast(url.last == "/" ? 1 : 0).lowercased()
        let isIPv6 = rest.hasPrefix("[")
        let name = isIPv6 ? rest.dropFirst().prefix { $0 != "]" } : rest.prefix { $0 != ":" }
        let allowed = "0123456789abcdef." + (isIPv6 ? ":" : "ghijklmnopqrstuvwxyz-_")
        let host = isIPv6 ? "[\(name)]" : String(name)
        guard (1...200).contains(name.count), name.allSatisfy(allowed.contains),
            rest.hasPrefix(host)
        else { return nil }
        let suffix = rest == host ? (scheme == "smtp://" ? ":587" : ":465") : rest[host.endIndex...]
        guard suffix.first == ":", let port = UInt16(suffix.dropFirst()), port > 0 else {
            return nil
        }
        description = "\(scheme)\(host):\(port)"
        let numbers = name.split(separator: ".", omittingEmptySubsequences: false)
        isLoopback =
            ["localhost", "[::1]"].contains(host)
            || numbers.count == 4 && numbers[0] == "127" && numbers.allSatisfy { UInt8($0) != nil }
    }

    /// Returns the server's reply. `credentials` are a user name, a colon and a password.
    package func send(_ message: MailMessage, credentials: String?, timeout: Duration)
        async throws(SMTPError) -> String
    {
        var transfer: Transfer?
        do throws(OutboundError) {
            transfer = try prepare(message, credentials: credentials, timeout: timeout)
            try await transfer?.run()
        } catch {
            throw Self.failure(error, after: transfer?.headerLines ?? [])
        }
        return Self.replies(in: transfer?.headerLines ?? []).last { $0.hasPrefix("250") } ?? ""
    }

    private func prepare(_ message: MailMessage, credentials: String?, timeout: Duration)
        throws(OutboundError) -> Transfer
    {
        let transfer = try Transfer(
            description, protocols: "smtp,smtps", sending: message.bytes, timeout: timeout,
            responseByteCountMax: 0)
        transfer.set(CURLOPT_UPLOAD, 1)
        transfer.set(CURLOPT_PROXY, "")
        transfer.set(CURLOPT_MAIL_FROM, "<\(message.sender)>")
        try transfer.set(CURLOPT_MAIL_RCPT, lines: ["<\(message.recipient)>"])
        transfer.set(CURLOPT_USE_SSL, Int((isLoopback ? CURLUSESSL_TRY : CURLUSESSL_ALL).rawValue))
        if isLoopback {
            transfer.set(CURLOPT_SSL_VERIFYPEER, 0)
            transfer.set(CURLOPT_SSL_VERIFYHOST, 0)
        }
        if let credentials, let colon = credentials.firstIndex(of: ":") {
            transfer.set(CURLOPT_USERNAME, String(credentials[..<colon]))
            transfer.set(CURLOPT_PASSWORD, String(credentials[colon...].dropFirst()))
        }
        return transfer
    }

    /// The last line of each reply, without the farewell.
    private static func replies(in lines: [String]) -> [String] {
        lines.filter { $0.dropFirst(3).first != "-" && !$0.hasPrefix("221") }
    }

    private static func failure(_ error: OutboundError, after lines: [String]) -> SMTPError {
        let replies = replies(in: lines)
        // After its greeting or STARTTLS, a server accepts our greeting and then the sender. Only a
        // later failure can be the fault of this mail.
        let session = replies.reversed().prefix { !$0.hasPrefix("220") }
        let isAboutMail = session.count { $0.hasPrefix("250") } >= 2
        guard let refusal = replies.last, refusal.first == "4" || refusal.first == "5" else {
            return SMTPError(kind: isAboutMail ? .temporary : .unavailable, description: "\(error)")
        }
        // Some servers wait for the recipient before they demand a login (530).
        let kind: SMTPError.Kind =
            if !isAboutMail || refusal.hasPrefix("530") {
                .unavailable
            } else if refusal.first == "4" { .temporary } else { .permanent }
        return SMTPError(kind: kind, description: refusal)
    }
}
