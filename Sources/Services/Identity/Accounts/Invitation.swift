internal import Accounts
internal import Coding
package import World

/// A temporary password, with which a user logs in and chooses their own.
package struct Invitation: Sendable {
    package let account: AccountID
    package let password: String

    package init(account: AccountID, password: String) {
        self.account = account
        self.password = password
    }

    /// Follows the expiry in a password that its user has requested. No drawn password has a `~`.
    static let resetMark = "~"

    static func isReset(_ password: String) -> Bool {
        password.utf8.dropFirst(5).starts(with: resetMark.utf8)
    }

    package var isReset: Bool { Self.isReset(password) }
    package var expires: WallTime { WallTime(stored: TemporaryPassword.end(of: password)) }

    /// Returns the invitation's login URL. `page` is the base URL of the web interface.
    package func link(at page: String) -> String {
        LoginLink(account: account.rawValue, password: password).address(at: page)
    }
}
