/// A URL of the page where a new user chooses a password. The account and its temporary password
/// are in the URL's fragment, which browsers never send to a server.
package struct LoginLink: Sendable {
    package let account: UInt64
    package let password: String

    package init(account: UInt64, password: String) {
        self.account = account
        self.password = password
    }

    /// Parses the URL's fragment, the part after `#`.
    package init?(code: String) {
        let parts = code.split(separator: "-", maxSplits: 1)
        guard parts.count == 2, let account = UInt64(parts[0]) else { return nil }
        self.init(account: account, password: String(parts[1]))
    }

    /// Returns the URL. `page` is the base URL of the web page, such as
    /// `https://cairn.example.org`.
    package func address(at page: String) -> String { "\(page)/welcome#\(account)-\(password)" }
}
