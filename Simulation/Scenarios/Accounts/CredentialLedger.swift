internal import Identity

/// The credentials that the cluster has handed out, and the revocations that it has acknowledged.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class CredentialLedger: @unchecked Sendable {
    final class Account {
        let id: AccountID
        let name: String
        var passwords: [Credential] = []
        var tokens: [Credential] = []
        /// The requests that may revoke many credentials: all that have begun, and those whose
        /// outcome isn't known.
        var revocationCount = 0
        var pendingRevocationCount = 0

        init(_ invitation: Invitation, name: String) {
            id = invitation.account
            self.name = name
            passwords = [Credential(.temporaryPassword, invitation.password)]
        }
    }

    final class Credential {
        enum Kind: Equatable {
            case temporaryPassword, password, session
            case apiToken(id: UInt64)
        }

        let kind: Kind
        let secret: String
        /// The credential with which this one was obtained.
        let source: Credential?
        /// For a token that nobody has tried to revoke: the account's count of revocations, if none
        /// was pending at its creation.
        var validAtCount: Int?
        private var isRevokedItself = false
        /// An administrator has replaced this password. That ends all that was obtained with it.
        private var isReset = false
        /// The session that has replaced this password. It is the only one that outlives it.
        private weak var replacedBy: Credential?

        init(_ kind: Kind, _ secret: String, from source: Credential? = nil) {
            self.kind = kind
            self.secret = secret
            self.source = source
        }

        /// Also holds for a credential that was created while its source was being revoked.
        var isRevoked: Bool {
            if kind == .session, let keeper = source?.replacedBy, keeper !== self { return true }
            return isRevokedItself
                || sequence(first: self, next: \.source).contains(where: \.isReset)
        }

        func revoke() { isRevokedItself = true }
        func reset() { isReset = true }

        func replace(by session: Credential) {
            isRevokedItself = true
            replacedBy = session
        }
    }

    var gateways: [UInt64: AccountGateway] = [:]
    var accounts: [Account] = []
    var administratorToken: String?
    /// A value that one gateway has sealed, and that all others must open.
    var sealed: [UInt8]?
    /// How often each thing happened, for the report.
    var counts: [String: Int] = [:]
}
